/**
 * Tells the files of fivenines from the user's in a folder that has no list: one of version 0.9.0 or earlier, or a copy without its hidden files.
 * A file counts only if its content shows that fivenines wrote it, or if such a file names it. A name alone is no evidence.
 */
import { closeSync, existsSync, openSync, readdirSync, readFileSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseJson } from '../json.ts';
import { entryAt } from '../write-file.ts';
import { staysInFolder } from './file-list.ts';
import { partialName, previousName } from './previous-results.ts';

/** How every journal begins. */
const JOURNAL_START = '{"fivenines":"';

/** The header of a table, or the head of a page, ends within this many bytes. */
const START_BYTES = 4096;

/** The files of results, each with a key that it has besides its `version` and the number of its format. */
const RESULTS: Readonly<Record<string, string>> = {
  'result.json': 'summary',
  'comparison.json': 'variants',
  'tipping.json': 'panels',
  'hunt.json': 'findings',
  'system-hunt.json': 'verdict',
  'explore.json': 'verdict',
  'results.json': 'workload',
  'shard.json': 'keys',
  'campaign.json': 'course',
};

/** The tables, by their headers in all releases. A teacher may have saved the verdicts with another separator. */
const TABLES: Readonly<Record<string, RegExp>> = {
  'values.csv': /^variant,.*seed,metric,value/,
  'means.csv': /^variant,.*metric,unit,mean,low,high/,
  'changes.csv': /^(rank,)?change,.*gain_low,gain_high/,
  'tipping.csv': /^panel,load,trigger_seconds,/,
  'ranking.csv': /^rank,submission,mean_place/,
  'verdicts.csv': /name.+file.+verdict.+property.+runs.+seed.+reason/,
  'charts/metrics.csv': /^metric,value/,
};

const PAGES = ['index.html', 'play.html', 'campaign.html', 'isolation.html', 'incidents/play.html', 'play/index.html'];
const MAELSTROM_LOGS = ['operations.jsonl', 'nodes.log', 'history.jsonl'];
const FINDING_ENDINGS = ['.yaml', '.txt', '.html', '.play.html'];
const CHART_ENDINGS = ['.svg', '.png', '-1col.pdf', '-2col.pdf', '.csv', '.vl.json'];

const SPELLINGS = [(name: string): string => name, previousName, partialName];

const isFile = (path: string): boolean => entryAt(path)?.isFile() === true;

const namesIn = (folder: string, recursive = false): string[] =>
  existsSync(folder) && statSync(folder).isDirectory()
    ? readdirSync(folder, { recursive, encoding: 'utf8' }).map((name) => name.replaceAll('\\', '/'))
    : [];

/** Undefined unless it is a file that can be read. */
function startOf(path: string): string | undefined {
  try {
    if (!statSync(path).isFile()) return undefined;
    const handle = openSync(path, 'r');
    const bytes = Buffer.alloc(START_BYTES);
    const length = readSync(handle, bytes);
    closeSync(handle);
    return bytes.toString('utf8', 0, length);
  } catch {
    return undefined;
  }
}

/** A kill can leave less than the first line of a journal, or an empty file. Only the journals of fivenines have these names. */
const JOURNAL_NAME = /(^|[/\\])(runs|samples|causes|remedies|hunt|system-hunt|grades|index)\.jsonl$/;

/** Commands add to a journal and lose none of its lines, so it needs no checksum. */
export function isJournal(path: string): boolean {
  const start = JOURNAL_NAME.test(path) ? startOf(path) : undefined;
  return start !== undefined && JOURNAL_START.startsWith(start.slice(0, JOURNAL_START.length));
}

const isJournalOf = (path: string, command: string): boolean =>
  startOf(path)?.startsWith(`${JOURNAL_START}${command}"`) === true;

const isPage = (path: string): boolean =>
  startOf(path)?.includes('content="default-src &#39;none&#39;') === true &&
  readFileSync(path, 'utf8').includes('<footer>Written by fivenines ');

type Stored = Readonly<Record<string, unknown>>;

function readResult(path: string, key: string): Stored | undefined {
  try {
    const stored = (isFile(path) ? parseJson(readFileSync(path)) : undefined) as Stored;
    return typeof stored.version === 'string' && Number.isInteger(stored.schema ?? stored.format) && key in stored
      ? stored
      : undefined;
  } catch {
    return undefined;
  }
}

/** The results, and the files that they name or always have beside them. */
function resultFiles(folder: string): string[] {
  return Object.entries(RESULTS).flatMap(([name, key]) =>
    SPELLINGS.flatMap((spell) => {
      const stored = readResult(join(folder, spell(name)), key);
      if (stored === undefined) return [];
      if (name === 'results.json') return [name, ...MAELSTROM_LOGS].map(spell);
      if (name === 'tipping.json') return [spell(name), ...tippingCharts(folder)];
      return [spell(name), ...(name === 'hunt.json' ? findingFiles(stored) : [])];
    }),
  );
}

function findingFiles({ findings }: Stored): string[] {
  const stems = [findings].flat().flatMap((each) => /[^/\\]+(?=\.yaml$)/.exec(`${(each as Stored)?.file}`) ?? []);
  return stems.flatMap((stem) => FINDING_ENDINGS.map((ending) => stem + ending));
}

/** A command draws all its charts in the same formats. A format that only some have is the user's conversion. */
function filesOfCharts(folder: string, charts: readonly string[]): string[] {
  const byFormat = CHART_ENDINGS.map((ending) => charts.map((chart) => `charts/${chart}${ending}`));
  const counts = byFormat.map((files) => files.filter((file) => isFile(join(folder, file))).length);
  return byFormat.filter((_, format) => 2 * counts[format] > Math.max(...counts)).flat();
}

const chartsMatching = (folder: string, name: RegExp): string[] => [
  ...new Set(namesIn(join(folder, 'charts')).flatMap((file) => name.exec(file)?.[0] ?? [])),
];

const tippingCharts = (folder: string): string[] => filesOfCharts(folder, chartsMatching(folder, /^tipping-\d+/));

/** `captions.txt` names the charts. Version 0.1.0 wrote none, and its charts are known by their specifications. */
function chartFiles(folder: string, hasResult: boolean): string[] {
  const captions = join(folder, 'charts', 'captions.txt');
  if (isFile(captions) && startOf(join(folder, 'charts', 'methods.txt'))?.includes('simulator fivenines')) {
    const charts = readFileSync(captions, 'utf8').match(/^[a-z0-9-]+$/gm) ?? [];
    return ['charts/captions.txt', 'charts/methods.txt', ...filesOfCharts(folder, charts)];
  }
  const withSpec = hasResult ? chartsMatching(folder, /^[a-z0-9-]+(?=\.vl\.json$)/) : [];
  const isOurs = (chart: string): boolean =>
    readFileSync(join(folder, 'charts', `${chart}.vl.json`), 'utf8').includes('IBM Plex Sans');
  return filesOfCharts(folder, withSpec.filter(isOurs));
}

/** An estimate numbers its incidents from 1. */
function incidentFiles(folder: string): string[] {
  const files: string[] = [];
  const next = (): string => `incidents/${files.length + 1}.yaml`;
  if (isJournalOf(join(folder, 'samples.jsonl'), 'samples')) while (isFile(join(folder, next()))) files.push(next());
  return files;
}

function recordFiles(folder: string): string[] {
  const index = join(folder, 'records', 'index.jsonl');
  if (!isJournalOf(index, 'records')) return [];
  const indexed = new Set(readFileSync(index, 'utf8').match(/(?<="file":")[^"]+/g));
  const tables = namesIn(join(folder, 'records'), true).filter((name) => indexed.has(name.replace(/^[^/]+\//, '')));
  return ['index.jsonl', ...tables].map((name) => `records/${name}`);
}

function goTestFiles(folder: string): string[] {
  if (!isJournalOf(join(folder, 'runs.jsonl'), 'go test')) return [];
  return namesIn(folder).flatMap((name) => {
    if (!/-seed-\d+-files$/.test(name)) return /-seed-\d+\.log$/.test(name) ? name : [];
    return namesIn(join(folder, name), true).map((file) => `${name}/${file}`);
  });
}

/** The names of the files, without the journals. */
export function recogniseFiles(folder: string): string[] {
  const spelled = (name: string): string[] => SPELLINGS.map((spell) => spell(name));
  const results = resultFiles(folder);
  const tables = Object.entries(TABLES).flatMap(([name, header]) =>
    spelled(name).filter((each) => header.test(startOf(join(folder, each)) ?? '')),
  );
  const hasGrades = tables.includes('verdicts.csv') || isJournalOf(join(folder, 'grades.jsonl'), 'grade');
  const ofStudents = hasGrades ? namesIn(folder).filter((name) => name.endsWith('.html')) : [];
  const pages = [...PAGES.flatMap(spelled), ...ofStudents].filter((name) => isPage(join(folder, name)));
  const all = [
    ...results,
    ...tables,
    ...pages,
    ...chartFiles(folder, results.length > 0),
    ...incidentFiles(folder),
    ...recordFiles(folder),
    ...goTestFiles(folder),
  ];
  return [...new Set(all)].filter((name) => staysInFolder(name) && isFile(join(folder, name)));
}
