import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, describe, expect, it } from 'vitest';
import { bundleMutant } from '../../bench/zoo/bundle.ts';
import { MUTANTS } from '../../bench/zoo/mutants.ts';
import type { HuntResult } from '../../src/campaigns/hunt/hunt-files.ts';
import { type Finished, fivenines, folderWith, MAIN, PROJECT, temporaryFolder } from './fivenines.ts';

const HUNT = `name: hunted
duration: 10s
topology: {nodes: 3}
services:
  store: {kind: replicated-store, consensus: raft, options: {leaderPreference: none}}
`;

const plugins = new Map<string, string>();

/** A Raft with a bug of the zoo, as somebody might load it. */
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

/** For the tests that do not read the shrunk plan: shrinking takes most of the time. */
const FIRST_UNSHRUNK = ['--runs', '100000', '--stop-after', '1', '--shrink-time', '0s'];

function hunt(args: readonly string[], cwd = folderWith({ 'raft.yaml': HUNT })) {
  const { status, stdout, stderr } = fivenines(['hunt', 'raft.yaml', '--json', ...args], { cwd });
  return { status, stderr, result: (stdout === '' ? undefined : JSON.parse(stdout)) as HuntResult, cwd };
}

const ended = (child: ChildProcess): Promise<number | null> =>
  new Promise((resolve) => child.on('exit', (code) => resolve(code)));

/** Looks now and then until it is so. */
async function until(so: () => boolean): Promise<void> {
  while (!so()) await new Promise((resolve) => setTimeout(resolve, 50));
}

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
    expect(readdirSync(join(cwd, 'reports/hunts/raft')).sort()).toEqual(['hunt.json', 'hunt.jsonl']);
  });

  it('finds a planted bug, in TypeScript as well, shrinks it, and writes a scenario that says how to replay it', () => {
    const typed = `import type { Plugin } from 'fivenines';
      import register from '${pathToFileURL(plugins.get('E6') ?? '').href}';
      export default register satisfies Plugin;`;
    const cwd = folderWith({ 'raft.yaml': HUNT, 'my raft.ts': typed });
    const args = ['--runs', '2000', '--stop-after', '1', '--plugin', 'my raft.ts', '--protocol', 'my-raft'];
    const { status, result } = hunt(args, cwd);
    expect(status).toBe(1);
    const [finding] = result.findings;
    expect(['election-safety', 'leader-completeness']).toContain(finding.property);
    expect(finding.decisions).toBeLessThanOrEqual(4);
    for (const end of ['yaml', 'txt', 'html']) {
      expect(existsSync(join(cwd, finding.file.replace(/yaml$/, end)))).toBe(true);
    }
    const [, replay] = /Replay: npx fivenines (.*)/.exec(readFileSync(join(cwd, finding.file), 'utf8')) ?? [];
    expect(replay).toBe(`run ${finding.file} --plugin 'my raft.ts'`);
    const again = fivenines(['run', finding.file, '--json', '--no-report', '--plugin', 'my raft.ts'], { cwd });
    expect(again.status).toBe(1);
    expect(JSON.parse(again.stdout).violations[0]).toMatchObject({
      ...{ property: finding.property, detail: finding.detail, atSeconds: finding.atSeconds },
    });
  });

  it('prints the pages of a finding, and a command that replays it in a shell', () => {
    const plugin = "it's $mine.js";
    const cwd = folderWith({ 'raft.yaml': HUNT, [plugin]: readFileSync(plugins.get('R9') ?? '', 'utf8') });
    const args = [...FIRST_UNSHRUNK, '--plugin', plugin, '--protocol', 'my-raft', '--out=-a b'];
    const { stdout } = fivenines(['hunt', 'raft.yaml', ...args], { cwd });
    const [page, play, replay] = ['page', 'play', 'replay'].map(
      (label) => new RegExp(`^  ${label} +(.*)$`, 'm').exec(stdout)?.[1] ?? 'missing',
    );
    expect([page, play].map((file) => existsSync(join(cwd, file)))).toEqual([true, true]);
    const script = `npx() { shift; "$NODE" "$MAIN" "$@" --no-report; }; ${replay}`;
    const replayed = spawnSync('/bin/sh', ['-c', script], {
      cwd,
      env: { NODE: process.execPath, MAIN },
      encoding: 'utf8',
    });
    expect(replayed).toMatchObject({ status: 1, stdout: expect.stringContaining('commit-quorum') });
  });

  describe('with --stop-after 1 and a plug-in that needs Node', () => {
    const cwd = folderWith({ 'raft.yaml': HUNT });
    let finished: Finished;
    beforeAll(() => {
      finished = fivenines(['hunt', 'raft.yaml', ...FIRST_UNSHRUNK, ...broken('R9')], { cwd });
    });

    it('says why it wrote no playable page', () => {
      const { status, stdout } = finished;
      expect(status).toBe(1);
      expect(stdout).toContain('no playable page was written: a plug-in imports node:os');
      expect(readFileSync(join(cwd, /^ {2}page +(.*)$/m.exec(stdout)?.[1] ?? ''), 'utf8')).not.toContain('.play.html');
    });

    it('stops after the first finding', () => {
      const result = JSON.parse(readFileSync(join(cwd, 'reports/hunts/raft/hunt.json'), 'utf8')) as HuntResult;
      expect(result.runs).toBeLessThan(2000);
      expect(result.findings.length).toBeGreaterThanOrEqual(1);
    });
  });

  it('finds the same, however many threads look', () => {
    // Every restart shows this bug, so most runs fail. The hunt grows until two have, whatever plans the seed gives.
    const crashes = ['--faults', 'crash', '--voters', '3', '--spares', '0', '--no-admin-operations', ...broken('E4')];
    const huntWith = (runs: number, jobs: number) =>
      hunt(['--runs', `${runs}`, '--jobs', `${jobs}`, ...crashes]).result;
    let one = huntWith(3, 1);
    while ((one.failures['monotonic-term'] ?? 0) < 2 && one.runs < 64) one = huntWith(2 * one.runs, 1);
    const essence = ({ failures, findings, states }: HuntResult) => ({
      ...{ failures, states },
      findings: findings.map(({ property, shape, decisions }) => [property, shape, decisions].join()).sort(),
    });
    expect(one.failures['monotonic-term']).toBeGreaterThan(1);
    expect(essence(huntWith(one.runs, 2))).toEqual(essence(one));
  });

  it('loses no finding when it is killed, and goes on from there', async () => {
    const cwd = folderWith({ 'raft.yaml': HUNT });
    const journal = join(cwd, 'reports/hunts/raft/hunt.jsonl');
    const args = ['hunt', 'raft.yaml', '--jobs', '1', '--runs', '100000', ...broken('R9')];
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
    const { status, result } = hunt([...resume, ...broken('R9')], cwd);
    expect(status).toBe(1);
    expect(result.runs).toBe(more);
    expect(result.findings.map(({ property }) => property)).toContain('commit-quorum');
  });

  it('keeps what it found when it is interrupted, and exits with 130', async () => {
    const cwd = folderWith({ 'raft.yaml': HUNT });
    const journal = join(cwd, 'reports/hunts/raft/hunt.jsonl');
    const args = ['hunt', 'raft.yaml', '--jobs', '1', '--time', '10min', ...broken('R9')];
    const child = spawn(process.execPath, [MAIN, ...args], { cwd, stdio: 'ignore' });
    await until(() => existsSync(journal) && readFileSync(journal, 'utf8').includes('"type":"finding"'));
    const end = ended(child);
    child.kill('SIGINT');
    expect(await end).toBe(130);
    const result = JSON.parse(readFileSync(join(cwd, 'reports/hunts/raft/hunt.json'), 'utf8')) as HuntResult;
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
    writeFileSync(journal, 'kept');
    const args = ['hunt', 'raft.yaml', '--jobs', '1', '--resume', '--plugin', 'stuck.mjs', '--protocol', 'stuck'];
    const child = spawn(process.execPath, [MAIN, ...args], { cwd, stdio: 'ignore' });
    await until(() => existsSync(join(cwd, 'begun')));
    const end = ended(child);
    child.kill('SIGINT');
    expect(await end).toBe(130);
    expect(readFileSync(journal, 'utf8')).toBe('kept');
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
