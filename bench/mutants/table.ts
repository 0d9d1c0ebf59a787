/** The data file of the mutation benchmark, with a row for each mutant, and the list of its misses for the page. */
import { tabSeparated } from '../validation/tab-separated.ts';
import type { Judged } from './judge.ts';
import type { Mutant } from './mutant.ts';
import { MUTANTS } from './mutants.ts';

const HEAD = [
  'Bug',
  'What the wrong code does',
  'Source',
  'Verdict',
  'Property',
  'Runs',
  'CPU seconds',
  'Shrunk to',
  'Known trigger',
];

const [VERDICT, SECONDS, SHRUNK] = ['Verdict', 'CPU seconds', 'Shrunk to'].map((name) => HEAD.indexOf(name));
const [FOUND, NOT_FOUND, OTHERWISE] = ['found', 'not found', 'not named'];

const rowsOf = (data: string): string[][] => data.split(/\r?\n/).map((line) => line.split('\t'));

const nameOf = ({ id, protocol }: Mutant): string => (protocol === 'raft' ? id : `${id} (${protocol})`);

/** `before`: the previous data file. Its rows stand for the mutants that were not hunted, and its sizes for what was not shrunk. */
export function dataOf(judged: readonly Judged[], before = ''): string {
  const rows = new Map(rowsOf(before).map((cells) => [cells[0], cells]));
  for (const each of judged) rows.set(nameOf(each.mutant), row(each, rows.get(nameOf(each.mutant))?.[SHRUNK]));
  return tabSeparated([
    HEAD,
    ...MUTANTS.map((mutant) => rows.get(nameOf(mutant))).filter((cells) => cells !== undefined),
  ]);
}

/** The score of a data file, as a sentence. */
export function scoreOf(data: string): string {
  const rows = rowsOf(data.trimEnd()).slice(1);
  const found = rows.filter((cells) => cells[VERDICT] === FOUND).length;
  const within = (seconds: number): number => rows.filter((cells) => Number(cells[SECONDS]) <= seconds).length;
  return `${found} of ${rows.length} found and named; ${within(5)} within 5 CPU seconds, ${within(20)} within 20.`;
}

/** The misses of a data file, as a Markdown list. */
export function missesOf(data: string): string {
  const item = (label: string, verdict: string): string => {
    const names = rowsOf(data).flatMap((cells) => (cells[VERDICT] === verdict ? [cells[0]] : []));
    return `- ${label}: ${names.join(', ') || 'none'}.`;
  };
  return [item('Not found', NOT_FOUND), item('Found, but not named', OTHERWISE)].join('\n');
}

function row(judged: Judged, earlierSize = '–'): string[] {
  const { mutant, runs, seconds, decisions, campaigns, found, properties, pass } = judged;
  return [
    nameOf(mutant),
    mutant.wrong,
    mutant.source,
    pass ? FOUND : found === 0 ? NOT_FOUND : OTHERWISE,
    found === 0 ? '–' : `${properties.join(', ')}${found < campaigns ? ` in ${found} of ${campaigns}` : ''}`,
    Number.isFinite(runs) ? String(runs) : '–',
    Number.isFinite(seconds) ? seconds.toFixed(1) : '–',
    Number.isFinite(decisions) ? String(decisions) : earlierSize,
    `${mutant.pattern} (${mutant.decisions} decisions)`,
  ];
}
