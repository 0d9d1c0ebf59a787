/** A command changes only the files that fivenines wrote. */
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { getOrCreate } from '../../src/core/get-or-create.ts';
import { run } from '../../src/index.ts';
import { start, until } from './background.ts';
import { fivenines, folderWith, PROJECT, SMALL } from './fivenines.ts';

const POOL = `duration: 5s
warmup: 1s
runs: 2
services: {web: {kind: pool, instances: 2, serviceTime: 10ms}}
clients: {users: {target: web, arrivals: {poisson: 5/s}, timeout: 1s, retry: none}}
faults: [{pause: web-1, at: 1s, for: 2s}]
`;
const PICK = 'export const pick = (servers) => servers[0];';
const FILES = {
  'x.yaml': POOL,
  'y.yaml': POOL,
  'small.yaml': SMALL,
  'year.yaml': readFileSync(join(PROJECT, 'test/released/stored/year.yaml'), 'utf8'),
  'map.yaml': `${POOL}compare: {tipping: {load: {clients.users.arrivals.poisson: [5/s]}, trigger: {faults.0.for: [1s, 2s]}}}`,
  'class/ada.js': PICK,
  'class/bob.js': "export function pick() { throw new Error('broken'); }",
  'votes/ada.js': 'export const grantVote = () => true;',
};
const VARY = '--vary services.web.balancer=random,round-robin';
const COMMIT =
  'examples/systems/two-phase-commit.yaml --plugin examples/systems/plugin.ts --protocol broken-two-phase-commit';
const LIMITER = 'examples/plugins/rate-limiter-full.yaml --plugin examples/plugins/rate-limiter.ts';
const LIST = '.fivenines.files';

function call(command: string, cwd: string) {
  const words = command.split(' ').map((word) => (word.startsWith('examples/') ? join(PROJECT, word) : word));
  return fivenines(words, { cwd, page: true, causes: true, keepsPlugins: true });
}

/** The tests that only need the output of a command share one call of it. */
const firstCalls = new Map<string, { readonly cwd: string; readonly status: number; readonly stderr: string }>();

/** Returns a project in which the command has written to `clean/`, and which has no folder `o/`. */
function afterFirstCall(command: string, before: readonly string[] = []) {
  const first = getOrCreate(firstCalls, command, () => {
    const cwd = folderWith(FILES);
    for (const each of before) call(each, cwd);
    return { cwd, ...call(`${command} --out ${join(cwd, 'clean')}`, cwd) };
  });
  rmSync(join(first.cwd, 'o'), { recursive: true, force: true });
  return first;
}

function filesIn(folder: string): Record<string, string> {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort();
  const files = names.filter((name) => statSync(join(folder, name)).isFile());
  return Object.fromEntries(files.map((name) => [name, readFileSync(join(folder, name), 'latin1')]));
}

function put(folder: string, names: readonly string[]): void {
  for (const name of names) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), 'mine');
  }
}

const usersFilesIn = (folder: string): string[] =>
  Object.entries(filesIn(folder)).flatMap(([name, text]) => (text === 'mine' ? name : []));

describe("a folder with the user's files under every name that a command writes", () => {
  it.each([
    ['run x.yaml --charts svg,csv,spec --records --trace t.jsonl', []],
    ['run year.yaml --precision 1 --charts csv', []],
    ['run x.yaml --shard 1/1', []],
    ['merge s', ['run x.yaml --shard 1/1 --no-page --out s']],
    ['report r --charts pdf,png', ['run x.yaml --no-page --out r']],
    [`compare x.yaml ${VARY} --records`, []],
    ['compare x.yaml --budget 2', []],
    ['compare map.yaml', []],
    ['compare x.yaml y.yaml --algorithms class --no-page', []],
    ['play x.yaml', []],
    [`hunt ${COMMIT} --shrink-time 0s`, []],
    [`explore ${COMMIT} --operations 1 --crashes 1`, []],
    [`hunt ${LIMITER} --stop-after 1 --shrink-time 0s`, []],
    ['maelstrom test -w txn-list-append --bin examples/maelstrom/txn.ts --time-limit 1', []],
    ['grade raft-vote votes --runs 100', []],
  ])('loses no byte to %s', (command, before) => {
    const { cwd, ...clean } = afterFirstCall(command, before);
    expect(clean.status, clean.stderr).toBeLessThan(2);
    const written = filesIn(join(cwd, 'clean'));
    for (const [name, text] of Object.entries(written).filter(([name]) => name.endsWith('.html')))
      expect(
        [cwd, PROJECT].filter((path) => text.includes(path)),
        name,
      ).toEqual([]);

    const folder = join(cwd, 'o');
    const names = Object.keys(written);
    const renamed = names.flatMap((name) =>
      ['previous', 'partial'].map((each) => name.replace(/\.\w+$/, `.${each}$&`)),
    );
    put(folder, [...names, ...renamed, '.fivenines.lock', 'charts/mine/figure.svg', 'charts/latency-final.svg']);
    // Each refusal names files and changes nothing, so it came before the simulation. The user then moves those files.
    for (;;) {
      const own = usersFilesIn(folder);
      const { status, stderr } = call(`${command} --out o`, cwd);
      expect(usersFilesIn(folder)).toEqual(own);
      if (status === clean.status) break;
      const inTheWay = stderr.match(/\S+(?= is in the way)/g) ?? [];
      expect([status, inTheWay.length > 0, Object.keys(filesIn(folder))], stderr).toEqual([2, true, own]);
      for (const path of inTheWay) rmSync(join(cwd, path));
    }
    expect(usersFilesIn(folder)).toEqual(
      expect.arrayContaining(['charts/mine/figure.svg', 'charts/latency-final.svg']),
    );
  });

  it.each([
    ['init', 'scenario.yaml'],
    ['init --from compose.yaml draft.yaml', 'draft.yaml'],
    ['init --from compose.yaml draft.yaml', 'draft.imported.yaml'],
    ['eject balancing/random o', 'o/index.ts'],
  ])('loses no byte to %s, with %s', (command, name) => {
    const cwd = folderWith({ 'compose.yaml': 'services: {web: {image: app, ports: ["80:80"]}}', [name]: 'mine' });
    const before = filesIn(cwd);
    expect(call(command, cwd)).toMatchObject({ status: 2, stderr: expect.stringContaining(name.split('/')[0]) });
    expect(filesIn(cwd)).toEqual(before);
  });

  it('loses no byte to a library call', async () => {
    const cwd = folderWith({ ...FILES, 'o/result.json': 'mine' });
    await expect(run(join(cwd, 'x.yaml'), { out: join(cwd, 'o') })).rejects.toThrow('result.json is in the way');
    expect(filesIn(join(cwd, 'o'))).toEqual({ 'result.json': 'mine' });
  });
});

describe('a second command', () => {
  const RUN = 'run x.yaml --cause-budget 0 --no-page';

  it('writes a finding beside one that the user has edited', () => {
    const cwd = folderWith({});
    const hunt = () =>
      JSON.parse(call(`hunt ${LIMITER} --stop-after 1 --shrink-time 0s --json`, cwd).stdout).findings[0].file;
    const first = hunt();
    put(cwd, [first]);
    expect([hunt(), usersFilesIn(cwd)]).toEqual([first.replace('.yaml', '-new.yaml'), [first]]);
  });

  it("removes the charts, records and redrawn report of the result that it replaces, and not the user's", () => {
    const cwd = folderWith(FILES);
    call(`${RUN} --charts csv --records`, cwd);
    call('report reports/x --no-page --charts csv', cwd);
    const folder = join(cwd, 'reports/x');
    const own = ['charts/latency.csv', 'charts/mine.csv', 'records/requests/notes.csv', 'report/charts/latency.csv'];
    put(folder, own);
    expect(call(`${RUN} --seed 5`, cwd).status).toBe(0);
    expect(Object.keys(filesIn(folder)).filter((name) => name.includes('/') && !name.endsWith(LIST))).toEqual(own);
  });

  it("leaves the charts and records of another command's result", () => {
    const cwd = folderWith(FILES);
    call(`compare x.yaml ${VARY} --no-page --charts csv --records --out o`, cwd);
    const inSubfolders = () => Object.keys(filesIn(join(cwd, 'o'))).filter((name) => name.includes('/'));
    const before = inSubfolders();
    for (const seed of [1, 2]) call(`${RUN} --seed ${seed} --out o`, cwd);
    expect(inSubfolders()).toEqual(before);
    expect(before).toEqual(expect.arrayContaining(['charts/captions.txt', 'records/index.jsonl']));
  });

  it('of report keeps the charts of another result in a folder that the user names', () => {
    const cwd = folderWith(FILES);
    call(`compare x.yaml ${VARY} --no-page --out p`, cwd);
    call(`${RUN} --out q`, cwd);
    const draw = (words: string): string[] => {
      call(`report ${words} --no-page --out figures`, cwd);
      return Object.keys(filesIn(join(cwd, 'figures')));
    };
    const first = draw('p --charts csv');
    expect(draw('q --charts csv')).toEqual(expect.arrayContaining([...first, 'charts/latency.csv']));
    const last = draw('q --charts spec');
    expect(last).toEqual(expect.arrayContaining([...first, 'charts/latency.vl.json']));
    expect(last).not.toContain('charts/latency.csv');
  });

  it('knows its files after Git has converted the ends of their lines', () => {
    const cwd = folderWith(FILES);
    call(`${RUN} --charts csv --out o`, cwd);
    for (const [name, text] of Object.entries(filesIn(join(cwd, 'o'))))
      writeFileSync(join(cwd, 'o', name), text.replace(/\r?\n/g, '\r\n'), 'latin1');
    expect(call(`${RUN} --resume --out o`, cwd)).toMatchObject({ status: 0, stderr: '' });
    expect(existsSync(join(cwd, 'o/charts'))).toBe(false);
  });

  it('refuses a trace in the place of its journal', () => {
    const cwd = folderWith(FILES);
    call(`${RUN} --out o`, cwd);
    const { 'runs.jsonl': journal } = filesIn(join(cwd, 'o'));
    expect(call(`${RUN} --out o --trace o/runs.jsonl`, cwd).status).toBe(2);
    expect(filesIn(join(cwd, 'o'))['runs.jsonl']).toBe(journal);
  });

  it('refuses to replace a file that the user has edited, and changes nothing', () => {
    const cwd = folderWith(FILES);
    call(`${RUN} --charts csv`, cwd);
    put(cwd, ['reports/x/charts/latency.csv']);
    const before = filesIn(cwd);
    expect(call(`${RUN} --charts csv`, cwd)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('reports/x/charts/latency.csv is in the way: it has changed'),
    });
    expect(filesIn(cwd)).toEqual(before);
  });

  it.each([
    ['run', '--cause-budget 0 --no-page', 'reports'],
    ['compare', `${VARY} --no-page`, 'reports/compare'],
    ['play', '--seed 1', 'reports/play'],
  ])('of %s keeps the output of another file with the same name', (command, flags, parent) => {
    const cwd = folderWith({ 'a/x.yaml': POOL, 'b/x.yaml': `${POOL}name: b`, 'c/b/x.yaml': `${POOL}name: c` });
    call(`${command} a/x.yaml ${flags}`, cwd);
    const first = filesIn(join(cwd, parent, 'x'));
    expect(call(`${command} b/x.yaml ${flags}`, cwd).stderr).toContain(`writes to ${parent}/b-x`);
    for (const file of ['c/b/x.yaml', join(cwd, 'b/x.yaml'), 'missing/x.yaml'])
      call(`${command} ${file} ${flags}`, cwd);
    expect(filesIn(join(cwd, parent, 'x'))).toEqual(first);
    expect(call(`${command} x.yaml ${flags} --out ../${parent}/x`, join(cwd, 'a')).status).toBe(0);
    expect(call(`${command} a/x.yaml ${flags}`, cwd).stderr).not.toContain('another file');
    expect(readdirSync(join(cwd, parent)).sort()).toEqual(['b-x', 'b-x-2', 'x']);
  });

  it('keeps the output of a file named with dots within reports/', () => {
    const cwd = folderWith({ '...yaml': POOL });
    call(RUN.replace('x.yaml', './...yaml'), cwd);
    expect(Object.keys(filesIn(cwd))).toContain('reports/...yaml/result.json');
  });

  it('knows the files of a command that was killed, and removes its temporary ones', async () => {
    const cwd = folderWith({ 'x.yaml': POOL.replace('5s', '100d') });
    const killed = start('run x.yaml --records --records-limit unlimited --force --out o'.split(' '), cwd);
    await until(() => existsSync(join(cwd, 'o/records/requests')) || killed.process.exitCode !== null);
    killed.process.kill('SIGKILL');
    await killed.ended;
    expect(Object.keys(filesIn(cwd)).join()).toContain('.tmp');
    expect(call(`${RUN} --set duration=5s --out o`, cwd).status).toBe(0);
    expect(Object.keys(filesIn(join(cwd, 'o')))).toEqual([LIST, 'result.json', 'runs.jsonl']);
  });
});

describe('a folder without a list, as earlier releases wrote it', () => {
  it.each([
    'run x.yaml --charts svg,csv,spec --records --trace t.jsonl',
    'run year.yaml --precision 1 --charts csv',
    `compare x.yaml ${VARY} --records`,
    'compare x.yaml --budget 2',
    'compare map.yaml',
    'compare x.yaml y.yaml --algorithms class --no-page',
    'maelstrom test -w txn-list-append --bin examples/maelstrom/txn.ts --time-limit 1',
    'grade raft-vote votes --runs 100',
  ])('is used again by %s, which keeps what it replaces', (command) => {
    const { cwd, status } = afterFirstCall(command);
    const folder = join(cwd, 'o');
    cpSync(join(cwd, 'clean'), folder, { recursive: true, filter: (path) => !path.endsWith(LIST) });
    const own = ['charts/mine.svg', 'charts/latency.png', 'incidents/mine.yaml', 'notes.html'];
    put(folder, own);
    const before = filesIn(folder);
    const again = call(`${command} --out o`, cwd);
    expect(again.status, again.stderr).toBe(status);
    const after = filesIn(folder);
    expect(usersFilesIn(folder)).toEqual(own.toSorted());
    const kept = new Set(
      Object.entries(after).flatMap(([name, text]) => (name.includes('earlier-report/') ? text : [])),
    );
    const isJournal = (text: string): boolean => text.startsWith('{"fivenines"');
    expect(Object.keys(before).filter((name) => !kept.has(before[name]) && !isJournal(before[name]))).toEqual(
      own.toSorted(),
    );
  });
});
