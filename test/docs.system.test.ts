/**
 * What the README and the pages under docs/ say is what happens: every command and every snippet is run.
 *
 * @overBudget It runs every command of the manual, and most of those with a plug-in need a new process.
 */

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
// @ts-expect-error: a plain module
import { slug } from '../docs/generator/markdown.mjs';
// @ts-expect-error: a plain module
import { COMMAND_AND_OUTPUT, withOutputs } from '../docs/write-docs.mjs';
import { HISTORY_BYTES_MAX } from '../src/host/files/read-history.ts';
import { NODES_MAX } from '../src/scenario/compile/compile-topology.ts';
import { fivenines, PROJECT, temporaryFolder } from './cli/fivenines.ts';
import { breadth } from './full.ts';

const pagesIn = (folder: string): string[] =>
  readdirSync(join(PROJECT, folder))
    .filter((name) => name.endsWith('.md'))
    .map((name) => `${folder}/${name}`);
const MANUAL_PAGES = [...pagesIn('docs'), ...pagesIn('docs/guides')];
const DESIGN_PAGES = pagesIn('docs/design');
const PAGES = ['README.md', 'ARCHITECTURE.md', ...MANUAL_PAGES, ...DESIGN_PAGES];
const textOf = (page: string): string => readFileSync(join(PROJECT, page), 'utf8');

const blocks = (page: string, language: string): string[] =>
  [...textOf(page).matchAll(new RegExp(`\`\`\`${language}\n([\\s\\S]*?)\`\`\``, 'g'))].map(([, text]) => text);

/** Files that the page shows: their names stand in their first lines. */
const filesOf = (page: string): [name: string, text: string][] => [
  ...blocks(page, 'yaml').flatMap((text): [string, string][] => {
    const [, name] = /^# (\S+\.yaml)\n/.exec(text) ?? [];
    return name === undefined ? [] : [[name, text]];
  }),
  ...blocks(page, 'js').flatMap((text): [string, string][] => {
    const [, name] = /^\/\/ (\S+\.js)\n/.exec(text) ?? [];
    return name === undefined ? [] : [[name, text]];
  }),
  // JSON has no comments, so the command that follows names the file.
  ...[...textOf(page).matchAll(/```jsonl\n([^`]*)```\s+```sh\n.*? (\S+\.jsonl)/g)].map(
    ([, text, name]): [string, string] => [name, text],
  ),
];

/** The same in less time. */
const SHORTER: readonly (readonly [RegExp, string])[] = [
  // The repair has to end within the run, or its expectation is undecided.
  [/duration: 2h([\s\S]*)blocks: 20000/, 'duration: 15min$1blocks: 200'],
  [/duration: (2h|20min)/, 'duration: 2min'],
  [/files-5, at: 10min/, 'files-5, at: 10s'],
  [/at: 1h, for: 3min([\s\S]*)at: 10min, for: 1min/, 'at: 1min, for: 3s$1at: 10s, for: 1s'],
  [/duration: 30d/, 'duration: 1min'],
  [/at: 30min, for: 1h/, 'at: 20s, for: 1min'],
  [/at: 5min\n( +strategy)/, 'at: 20s\n$1'],
  [/at: 2min, takes: 10s(.*)rollback: 5min/, 'at: 10s, takes: 2s$1rollback: 40s'],
  [/at: 12min, takes: 10s/, 'at: 70s, takes: 2s'],
  [/duration: (1h|10min(?=\nruns))/, 'duration: 10s'],
  [/duration: 5min([\s\S]*)at: 1min/, 'duration: 30s$1at: 5s'],
  [/duration: 3min([\s\S]*)at: 1min/, 'duration: 1min$1at: 15s'],
  [/duration: 10min/, 'duration: 125s'],
  [/duration: 30s([\s\S]*)at: 10s, for: 15s/, 'duration: 6s$1at: 2s, for: 3s'],
  [/(?<=^# size\.yaml\n.*\n)duration: 30s/, 'duration: 6s'],
  [/(?<=^# consensus\.yaml\n[\s\S]*)poisson: 50\/s/, 'poisson: 10/s'],
  [/(?<=^# balancers\.yaml\n.*\n)duration: 10s\nwarmup: 5s/, 'duration: 2s\nwarmup: 1s'],
  [/duration: 1min\nwarmup: 10s/, 'duration: 3s\nwarmup: 500ms'],
  [/duration: 1min(?=\ntopology.*nodes: 10)/, 'duration: 3s'],
  [/at: 20s, for: 20s/, 'at: 1s, for: 1s'],
];
const shorter = (text: string): string => SHORTER.reduce((short, [long, by]) => short.replace(long, by), text);

/** Shrinking takes most of the time of a hunt that finds a bug. `cli/hunt.system.test.ts` and `search/hunt/shrink/` test it. */
const WITHOUT_SHRINKING = ['--shrink-time', '0s'];

/** The shortened values of a shipped scenario with a plug-in. It keeps its faults. `shipped-scenarios` checks its expectations. */
const SHORTER_WITH_PLUGIN: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^run examples\/plugins\/keep-alive/, ['duration=1h', 'warmup=1min', 'expect=[]']],
  [/^compare my-raft\//, ['duration=30s']],
  [/^compare examples\/plugins\//, ['duration=1s', 'warmup=500ms']],
  [/^compare (examples\/mencius|scenarios\/labs)\/.*--plugin/, ['duration=10s', 'warmup=2s']],
];

const HUNT_RUNS = breadth({ ci: 2, full: 4 });
const setting = (values: readonly string[]): string[] => values.flatMap((value) => ['--set', value]);

/** The command with fewer and shorter runs. `isShipped`: its file is not shown on the page, and so was not shortened there. */
const fewer = (command: string, hasPage: boolean, isShipped: boolean): string[] => {
  const short = command
    .replace(/(?<=^hunt .*)--runs (100|20)\b/, `--runs ${HUNT_RUNS}`)
    .replace(/--runs (100|20000)\b/, '--runs 4')
    .replace('--budget 20', '--budget 2')
    .replace('tau=10ms,50ms,100ms,200ms,400ms', 'tau=10ms,400ms')
    .replace('2min --trace-to 3min', '2s --trace-to 3s');
  const quotedOrPlain = short.matchAll(/'([^']*)'|(\S+)/g);
  const words = [...quotedOrPlain].map(([, quoted, plain]) => quoted ?? plain);
  if (words[0] === 'run' && !hasPage && !/--(charts|shard)/.test(command)) words.push('--no-report');
  if (words[0] === 'run') words.push('--no-auto-rare-events');
  if (words[0] === 'hunt') words.push(...WITHOUT_SHRINKING);
  if (/^compare (nines\.yaml$|crash\.yaml --metrics)/.test(command)) words.push('--budget', '2');
  if (command.includes('nine-nines')) words.push('--rare-events', '5', '--set', 'expect=[]');
  else if (isShipped && /^(run|compare) /.test(command) && !command.includes('--plugin')) {
    words.push(...setting(['duration=5s', 'warmup=1s', 'expect=[]', 'faults=[]']));
  }
  words.push(...setting(SHORTER_WITH_PLUGIN.find(([pattern]) => pattern.test(command))?.[1] ?? []));
  if (words[0] === 'run') return [...words, '--runs', '1', '--jobs', '1'];
  return words[0] === 'compare' ? [...words, '--runs', '1', '--jobs', '1'] : words;
};

const commandsOf = (page: string): string[] =>
  blocks(page, 'sh')
    .flatMap((text) => [...text.matchAll(/^npx fivenines (.*?)(?: +#.*)?$/gm)])
    .map(([, words]) => words.split(/ [|>] /)[0].trim())
    .filter((words) => !words.includes('broken-raft') && !shown(page).has(words));

/** Commands with their output below, which is compared. */
const shown = (page: string): ReadonlySet<string> =>
  new Set([...textOf(page).matchAll(COMMAND_AND_OUTPUT)].map(([, command]) => command));

/** A folder like the one that a reader stands in. */
function readersFolder(page: string): string {
  const cwd = temporaryFolder();
  for (const name of ['scenarios', 'examples', 'node_modules']) symlinkSync(join(PROJECT, name), join(cwd, name));
  for (const [name, text] of filesOf(page)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), shorter(text));
  }
  return cwd;
}

/**
 * The first call of each command gets a new process, where it cannot rely on a module that another command has loaded.
 * The warm process of hunts runs no other command.
 */
const calledCommands = new Set(['hunt']);

/** A hunt of a shipped example does the same on every page, so it runs only for the first page that has it. */
const ownCommandsOf = (page: string): string[] =>
  commandsOf(page).filter(
    (command) =>
      !command.startsWith('hunt examples/') || PAGES.find((each) => commandsOf(each).includes(command)) === page,
  );

describe.each(PAGES.filter((page) => ownCommandsOf(page).length > 0))('%s', (page) => {
  const cwd = readersFolder(page);
  const commands = ownCommandsOf(page);
  const shownFiles = filesOf(page).map(([name]) => name);
  // Drawing a report takes a second, and other tests look at reports.
  const hasPage = page === 'README.md';
  it.each(commands)('fivenines %s', (command) => {
    const words = fewer(command, hasPage, !shownFiles.includes(command.split(' ')[1]));
    const fresh = !calledCommands.has(words[0]);
    calledCommands.add(words[0]);
    // Only this plug-in has many commands in a row.
    const keepsPlugins = command.includes('--plugin examples/mencius/');
    const { status, stdout, stderr } = fivenines(words, { cwd, page: hasPage, causes: hasPage, fresh, keepsPlugins });
    const finds = /^hunt .*--stop-after|^maelstrom .*--test-count/.test(command);
    // A weekly release does not happen in a shortened run, a random fault may not, and new machines come too late for it.
    const expected =
      /^.*: --resume reuses them\n|^.* in any run: it was never due\n|^.*warning: 7 d is after the end of the run.*\n.*\n.*\n+|^.*warning: autoscaler can have little effect.*\n.*\n.*\n.*\n+/gm;
    // A long scenario says its method first, and a rough answer if the machine is slow.
    const said = stderr.replace(
      /^.*(: estimating by incidents|: making sequential runs|no rough answer|the remaining samples|: So far|: A first remedy|records has the rows).*\n/gm,
      '',
    );
    const rest = finds ? said.replace(/^Seed \d+ fails with .*\nShrinking it.*\n/, '') : said;
    expect({ status, stderr: rest.replace(expected, '') }).toEqual({
      status: finds ? 1 : 0,
      stderr: '',
    });
    expect(stdout).not.toBe('');
  });
});

/** A project that has fivenines installed. */
function usersProject(): string {
  const cwd = temporaryFolder();
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(PROJECT, join(cwd, 'node_modules/fivenines'));
  writeFileSync(join(cwd, 'package.json'), '{"name": "mine", "type": "module"}');
  return cwd;
}

const asReader = (command: string, cwd: string) => fivenines(command.split(' '), { cwd, page: true, causes: true });

describe('the docs', () => {
  it('start with the two commands', () => {
    const [script] = blocks('README.md', 'sh');
    expect(script).toContain('npm ci && npm start ');
    expect(script).toContain('npm ci && npm test ');
  });

  it.each(PAGES.filter((page) => /```\n\n```text/.test(textOf(page))))('%s shows what its commands print', (page) => {
    expect(textOf(page), 'npm run docs writes it').toBe(withOutputs(textOf(page), asReader));
  });

  it('name files that exist, and that the package carries', () => {
    const { files } = JSON.parse(readFileSync(join(PROJECT, 'package.json'), 'utf8')) as { files: string[] };
    const links = PAGES.flatMap((page) =>
      [...textOf(page).matchAll(/\]\(([^)#:]+)(?:#[^)]*)?\)/g)].map(([, target]) => join(dirname(page), target)),
    );
    expect(links.length).toBeGreaterThan(20);
    for (const link of links) {
      expect(existsSync(join(PROJECT, link)), link).toBe(true);
      expect(
        files.map((name) => name.split('/')[0]),
        link,
      ).toContain(link.split('/')[0]);
    }
  });

  it('have the same headline numbers in the README as where they were measured', () => {
    const readme = textOf('README.md').replace(/\s+/g, ' ');
    for (const [page, pattern] of [
      ['docs/validation.md', /(\d+ of \d+) values are within/],
      ['docs/mutants.md', /(\d+ of \d+) found and named/],
      ['docs/mutants.md', /finds and names (\d+ of the \d+) within/],
    ] as const) {
      expect(readme).toContain(` ${pattern.exec(textOf(page).replace(/\s+/g, ' '))?.[1]}`);
    }
  });

  it('state the limits of size that the code has', () => {
    expect(textOf('docs/model.md')).toContain(`${NODES_MAX.toLocaleString('en')} nodes`);
    expect(textOf('docs/model.md')).toContain(`a history ${HISTORY_BYTES_MAX / 2 ** 20} MiB`);
  });

  it('are all named in the index of the manual', () => {
    const index = 'docs/README.md';
    expect(textOf('README.md')).toContain(`(${index})`);
    for (const page of MANUAL_PAGES.filter((each) => each !== index))
      expect(textOf(index)).toContain(`(${page.replace('docs/', '')})`);
  });

  it('list every design page in ARCHITECTURE.md', () => {
    expect(DESIGN_PAGES).not.toEqual([]);
    for (const page of DESIGN_PAGES) expect(textOf('ARCHITECTURE.md')).toContain(`(${page})`);
  });

  it('lead to a bug that was planted in Raft, and replay it', () => {
    const cwd = temporaryFolder();
    const page = textOf('docs/hunting.md');
    const [eject, hunt, replay] = [...page.matchAll(/^npx fivenines (.*broken-raft.*)$/gm)].map(([, words]) =>
      words.split(' '),
    );
    expect(fivenines(eject, { cwd }).status).toBe(0);
    const [plant] = /^sed -i .*$/m.exec(page) ?? [];
    expect(spawnSync('sh', ['-c', plant ?? 'false'], { cwd }).status).toBe(0);

    const hunted = fivenines([...hunt, '--seed', '1', ...WITHOUT_SHRINKING], { cwd });
    expect(hunted.stdout).toContain('leader-completeness');
    expect(hunted.status).toBe(1);
    const replayed = fivenines(replay, { cwd });
    expect(replayed.stdout).toContain('leader-completeness, seed');
    expect(replayed.status).toBe(1);
  });

  it('show a search for a goal in the README, with its output in comments', () => {
    const cwd = usersProject();
    const [script] = blocks('README.md', 'js');
    writeFileSync(join(cwd, 'size.js'), script);
    const { status, stdout, stderr } = spawnSync(process.execPath, ['size.js'], { cwd, encoding: 'utf8' });
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    const comments = [...script.matchAll(/^console\.log.*?; \/\/ (.*)$/gm)].map(([, line]) => line);
    expect(stdout.trim().split('\n')).toEqual(comments);
  });

  it('show a test of async code in the README, with its shrunk failure and its fix', () => {
    const cwd = usersProject();
    const files = Object.fromEntries(filesOf('README.md'));
    writeFileSync(join(cwd, 'lock.test.js'), files['lock.test.js']);
    const test = (script: string) => {
      writeFileSync(join(cwd, 'lock.js'), script);
      return spawnSync(process.execPath, ['--test', 'lock.test.js'], { cwd, encoding: 'utf8' });
    };
    const withoutIndents = (text: string): string => text.replace(/\s+/g, ' ');
    const script = files['lock.js'];
    const broken = test(script);
    expect(withoutIndents(broken.stdout)).toContain(withoutIndents(blocks('README.md', 'console')[0]));
    expect(broken.status).toBe(1);
    expect(test(script.replace(/env.*the fix: /, '')).status).toBe(0);
  });

  it('show a complete protocol definition that fails, and its fix', () => {
    const cwd = usersProject();
    const [[name, script]] = filesOf('docs/own-protocols.md');
    const test = (text: string) => {
      writeFileSync(join(cwd, name), text);
      return spawnSync(process.execPath, ['--test', name], { cwd, encoding: 'utf8' });
    };
    expect(test(script).stdout).toContain('one-holder is violated');
    expect(test(script.replace(/env.*the fix: /, '')).status).toBe(0);
  });

  it('link only to headings that exist', () => {
    const anchorsOf = (page: string): string[] =>
      [...textOf(page).matchAll(/^#+ (.+)$/gm)].map(([, heading]) => slug(heading));
    const broken = [...PAGES, 'CHANGELOG.md', 'CONTRIBUTING.md', ...pagesIn('docs/reference')].flatMap((page) =>
      [...textOf(page).matchAll(/\]\(([^)#:]*\.md)?#([^)]+?)(?:-\d)?\)/g)]
        .filter(
          ([, file, anchor]) =>
            !anchorsOf(file ? join(dirname(page), file) : page).some((each) => each.replace(/-\d$/, '') === anchor),
        )
        .map(([link]) => `${page}: ${link}`),
    );
    expect(broken).toEqual([]);
  });

  it('show a run in steps, which have all of its requests', () => {
    const cwd = usersProject();
    writeFileSync(join(cwd, 'failovers.yaml'), filesOf('docs/records.md')[0][1]);
    writeFileSync(join(cwd, 'steps.js'), blocks('docs/records.md', 'ts')[0]);
    const { stdout } = spawnSync(process.execPath, ['steps.js'], { cwd, encoding: 'utf8' });
    const counts = stdout.trim().split('\n').map(Number);
    expect(counts).toHaveLength(5);
    expect(counts.pop()).toBe(counts.reduce((sum, count) => sum + count));
  });

  it('show how to test a protocol and how to run a scenario from a program', () => {
    const cwd = usersProject();
    writeFileSync(join(cwd, 'mine.yaml'), shorter(filesOf('docs/scenarios.md')[0][1]));
    const run = (script: string) => {
      writeFileSync(join(cwd, 'mine.js'), script);
      const { status, stdout, stderr } = spawnSync(process.execPath, ['mine.js'], { cwd, encoding: 'utf8' });
      // On a slow machine, a check lasts long enough to print its progress.
      const errors = stderr.replace(/^.* so far \(.*\n/gm, '');
      expect({ status, errors }).toEqual({ status: 0, errors: '' });
      return stdout;
    };
    expect(run(blocks('docs/library.md', 'js')[0].replace('numRuns: 50', 'numRuns: 5'))).toBe('');
    const lines = run(blocks('docs/library.md', 'ts')[0]).trim().split('\n');
    expect(lines.map((line) => Number(line.split(' ').at(-1)) > 0.5)).toEqual([true, true, true]);
  });
});
