import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, describe, expect, it } from 'vitest';
import { bundleMutant } from '../../bench/mutants/bundle.ts';
import { MUTANTS } from '../../bench/mutants/mutants.ts';
import type { HuntResult } from '../../src/host/campaigns/hunt/hunt-files.ts';
import { until } from './background.ts';
import { fivenines, folderWith, MAIN, PROJECT, temporaryFolder } from './fivenines.ts';

const HUNT = `name: hunted
duration: 10s
topology: {nodes: 3}
services:
  store: {kind: replicated-store, consensus: raft, options: {leaderPreference: none}}
`;

const plugins = new Map<string, string>();

/** A Raft with a planted bug, as a user might load it. */
async function plugIn(id: string): Promise<void> {
  const folder = temporaryFolder();
  const mutant = MUTANTS.find((each) => each.id === id && each.protocol === 'raft');
  await bundleMutant([join(import.meta.dirname, 'raft-plugin.ts')], folder, mutant);
  plugins.set(id, join(folder, 'raft-plugin.js'));
  const needsNode = "import { hostname } from 'node:os'; hostname(); export { default } from './raft-plugin.js';";
  writeFileSync(join(folder, 'needs-node.mjs'), needsNode);
}

/** The plug-in in a form that needs Node. Its findings get no playable page, which takes seconds to bundle. */
function broken(id: string): string[] {
  return ['--plugin', join(dirname(plugins.get(id) ?? ''), 'needs-node.mjs'), '--protocol', 'my-raft'];
}

/** R9 needs no fault. Each further finding would cost a page. */
const onlyR9 = (): string[] => [...broken('R9'), '--faults', 'none', '--properties', 'commit-quorum'];

const resultIn = (folder: string): HuntResult => JSON.parse(readFileSync(join(folder, 'hunt.json'), 'utf8'));

/** The value of a labelled line of the summary. */
const printed = (stdout: string, label: string): string =>
  new RegExp(`^  ${label} +(.*)$`, 'm').exec(stdout)?.[1] ?? 'missing';

function hunt(args: readonly string[], cwd = folderWith({ 'raft.yaml': HUNT })) {
  const { status, stdout, stderr } = fivenines(['hunt', 'raft.yaml', '--json', ...args], { cwd, keepsPlugins: true });
  return { status, stderr, result: (stdout === '' ? undefined : JSON.parse(stdout)) as HuntResult, cwd };
}

const ended = (child: ChildProcess): Promise<number | null> =>
  new Promise((resolve) => child.on('exit', (code) => resolve(code)));

beforeAll(async () => {
  // Shrinking takes the time: R9 needs no fault at all, and E4 a single one.
  await Promise.all(['E6', 'E4', 'R9'].map(plugIn));
});

describe('fivenines hunt', () => {
  it('finds nothing in the correct Raft', () => {
    const { status, stderr, result, cwd } = hunt(['--runs', '80']);
    expect(stderr).toBe('');
    expect(status).toBe(0);
    expect(result).toMatchObject({ protocol: 'raft', runs: 80, failures: {}, findings: [], interrupted: false });
    expect(result.states).toBeGreaterThan(500);
    expect(readdirSync(join(cwd, 'reports/hunts/raft')).sort()).toEqual([
      '.fivenines.files',
      'hunt.json',
      'hunt.jsonl',
    ]);
  });

  it('stops at a planted bug, in TypeScript as well, shrinks it, and prints its pages and a command that replays it in a shell', () => {
    const typed = `import type { Plugin } from 'fivenines';
      import register from '${pathToFileURL(plugins.get('E6') ?? '').href}';
      export default register satisfies Plugin;`;
    const plugin = "it's $mine.ts";
    const cwd = folderWith({ 'raft.yaml': HUNT, [plugin]: typed });
    const args = ['--runs', '100000', '--stop-after', '1', '--plugin', plugin, '--protocol', 'my-raft', '--out=-a b'];
    const { status, stdout } = fivenines(['hunt', 'raft.yaml', ...args], { cwd });
    expect(status).toBe(1);
    const { runs, findings } = resultIn(join(cwd, '-a b'));
    const [{ property, detail, atSeconds, decisions, file }] = findings;
    expect(runs).toBeLessThan(2000);
    expect(['election-safety', 'leader-completeness']).toContain(property);
    expect(decisions).toBeLessThanOrEqual(4);
    const [page, play, replay] = ['page', 'play', 'replay'].map((label) => printed(stdout, label));
    const written = [file, file.replace(/yaml$/, 'txt'), page, play];
    expect(written.filter((name) => !existsSync(join(cwd, name)))).toEqual([]);
    expect(readFileSync(join(cwd, file), 'utf8')).toContain(`Replay: ${replay}\n`);
    const script = `npx() { shift; "$NODE" "$MAIN" "$@" --json --no-report; }; ${replay}`;
    const again = spawnSync('/bin/sh', ['-c', script], {
      cwd,
      env: { NODE: process.execPath, MAIN },
      encoding: 'utf8',
    });
    expect(again.status).toBe(1);
    expect(JSON.parse(again.stdout).violations[0]).toMatchObject({ property, detail, atSeconds });
  });

  it('finds the same, however many threads look', () => {
    // Every vote shows this bug, so most runs fail. The hunt grows until two have, whatever plans the seed gives.
    const crashes = ['--faults', 'crash', '--voters', '3', '--spares', '0', '--no-admin-operations', ...broken('E4')];
    const huntWith = (runs: number, jobs: number) =>
      hunt(['--runs', `${runs}`, '--jobs', `${jobs}`, ...crashes]).result;
    let one = huntWith(3, 1);
    while ((one.failures['durable-promises'] ?? 0) < 2 && one.runs < 64) one = huntWith(2 * one.runs, 1);
    const essence = ({ failures, findings, states }: HuntResult) => ({
      failures,
      states,
      findings: findings.map(({ property, shape, decisions }) => [property, shape, decisions].join()).sort(),
    });
    expect(one.failures['durable-promises']).toBeGreaterThan(1);
    expect(essence(huntWith(one.runs, 2))).toEqual(essence(one));
  });

  it('loses no finding when it is killed, goes on from there, and says why a plug-in that needs Node gets no playable page', async () => {
    const cwd = folderWith({ 'raft.yaml': HUNT });
    const journal = join(cwd, 'reports/hunts/raft/hunt.jsonl');
    const args = ['hunt', 'raft.yaml', '--jobs', '1', '--runs', '100000', '--shrink-time', '0s', ...onlyR9()];
    const child = spawn(process.execPath, [MAIN, ...args], { cwd, stdio: 'ignore' });
    const lines = (): string[] => (existsSync(journal) ? readFileSync(journal, 'utf8').split('\n').slice(1, -1) : []);
    const of = (type: string) => lines().filter((line) => line.startsWith(`{"type":"${type}"`));
    const runs = (): number => (JSON.parse(of('progress').at(-1) ?? '{"runs":0}') as { runs: number }).runs;
    await until(() => of('finding').length > 0 && runs() > 0);
    const end = ended(child);
    child.kill('SIGKILL');
    await end;
    const more = runs() + 4;
    const resume = ['--resume', '--runs', String(more), '--shrink-time', '0s'];
    const { status, stdout } = fivenines(['hunt', 'raft.yaml', ...resume, ...onlyR9()], { cwd });
    const result = resultIn(dirname(journal));
    expect(status).toBe(1);
    expect(result.runs).toBe(more);
    expect(result.findings.map(({ property }) => property)).toContain('commit-quorum');
    expect(printed(stdout, 'play')).toContain('no playable page was written: a plug-in imports node:os');
    expect(readFileSync(join(cwd, printed(stdout, 'page')), 'utf8')).not.toContain('.play.html');
  });

  it('keeps what it found when it is interrupted, and exits with 130', async () => {
    const cwd = folderWith({ 'raft.yaml': HUNT });
    const journal = join(cwd, 'reports/hunts/raft/hunt.jsonl');
    const args = ['hunt', 'raft.yaml', '--jobs', '1', '--time', '10min', ...onlyR9()];
    const child = spawn(process.execPath, [MAIN, ...args], { cwd, stdio: 'ignore' });
    await until(() => existsSync(journal) && readFileSync(journal, 'utf8').includes('"type":"finding"'));
    const end = ended(child);
    child.kill('SIGINT');
    expect(await end).toBe(130);
    const result = resultIn(dirname(journal));
    expect(result.interrupted).toBe(true);
    expect(result.findings.length).toBeGreaterThan(0);
    expect(existsSync(join(cwd, result.findings[0].file))).toBe(true);
  });

  it('leaves the journal of an earlier call alone when it is interrupted before the first run', async () => {
    const raft = pathToFileURL(join(PROJECT, 'dist/algorithms/consensus/raft/raft.js')).href;
    const stuck = `import { writeFileSync } from 'node:fs';
      import { raft } from '${raft}';
      const create = () => { writeFileSync('begun', ''); for (;;); };
      export default ({ registerConsensus }) => registerConsensus({ ...raft, name: 'stuck', create });`;
    const cwd = folderWith({ 'raft.yaml': HUNT, 'stuck.mjs': stuck });
    const journal = join(cwd, 'reports/hunts/raft/hunt.jsonl');
    mkdirSync(dirname(journal), { recursive: true });
    const kept = '{"fivenines":"hunt","journal":4}\n{"type":"progress"}\n';
    writeFileSync(journal, kept);
    const args = ['hunt', 'raft.yaml', '--jobs', '1', '--resume', '--plugin', 'stuck.mjs', '--protocol', 'stuck'];
    const child = spawn(process.execPath, [MAIN, ...args], { cwd, stdio: 'ignore' });
    await until(() => existsSync(join(cwd, 'begun')));
    const end = ended(child);
    child.kill('SIGINT');
    expect(await end).toBe(130);
    expect(readFileSync(journal, 'utf8')).toBe(kept);
  });

  it('says what is wrong with a call', () => {
    const misspelt = hunt(['--protocol', 'raf']);
    expect(misspelt.stderr).toContain('did you mean raft?');
    expect(misspelt.status).toBe(2);
    expect(hunt(['--time', 'soon']).stderr).toContain('--time');
    expect(hunt(['--runs', '0']).stderr).toContain('--runs');
    expect(fivenines(['hunt', 'none.yaml']).status).toBe(2);
  });
});
