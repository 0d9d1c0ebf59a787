/** The short version of `npm run validate -- programs`: the Raft example, simulated and for real. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
// @ts-expect-error: a plain module
import { Connection } from '../../examples/programs/raft/rpc.mjs';
import { BrokenProgram, checkProgram } from '../../src/testing/index.ts';
import { fivenines, folderWith, PROJECT } from '../cli/fivenines.ts';
import { breadth } from '../full.ts';
import { inFolder } from './simulate.ts';

const RAFT = join(PROJECT, 'examples/programs/raft');
const FIXTURES = ['--plugin', join(import.meta.dirname, 'fixtures/adapters.mjs')];
const RUNS = '8';
const oneNode = (program: string): string =>
  `name: one\nduration: 1s\ntopology: {nodes: 1}\nservices: {app: {kind: program, program: ${program}}}`;

describe('the Raft example', () => {
  const plugin = join(RAFT, 'adapter.mjs');

  it('passes a short hunt', () => checkProgram({ plugin, runs: breadth({ ci: 3, full: 12 }) }));

  it('passes no check that was stopped before its first run', async () => {
    await expect(checkProgram({ plugin, signal: AbortSignal.abort() })).rejects.toThrow(/0 of 100 runs.* aborted/);
    await expect(checkProgram({ plugin, seconds: 0, seed: 9 })).rejects.toThrow('no violation in 0 runs of seed 9');
  });

  it('gives the same result twice if its adapter calls Math.random, and restores that function', async () => {
    const files = Object.fromEntries(readdirSync(RAFT).map((name) => [name, readFileSync(join(RAFT, name), 'utf8')]));
    const adapter = files['adapter.mjs'].replace(
      "'tcp-raft',",
      "'dice', check() { throw new Error(String(Math.random())); },",
    );
    const dice = join(folderWith({ ...files, 'adapter.mjs': adapter }), 'adapter.mjs');
    const { random } = Math;
    const check = () =>
      checkProgram({ plugin: dice, runs: 1, endOnFailure: true }).catch((error) => error.violation.detail);
    const first = await check();
    expect([first, await check(), Math.random]).toEqual([expect.stringMatching(/0\.\d+/), first, random]);
  });

  it('is caught without its fsync', async () => {
    const broken = await checkProgram({ plugin, options: { fsync: false } }).catch((error) => error);
    expect(broken).toBeInstanceOf(BrokenProgram);
    expect(broken.message).toMatch(/^(linearizability|election-safety)[\s\S]* s: n\d crashes[\s\S]*\| leader in term/);
    expect(broken.scenario).toContain('fsync: false');
  });

  it('is caught if a new leader answers reads before it has applied its log', () => {
    const files = Object.fromEntries(readdirSync(RAFT).map((name) => [name, readFileSync(join(RAFT, name), 'utf8')]));
    const planted = "if (command.f === 'read' && this.role === 'leader') return { result: this.apply(command) };";
    const cwd = folderWith({ ...files, 'raft.mjs': files['raft.mjs'].replace('#propose(command) {', `$& ${planted}`) });
    // Without partitions and pauses no former leader answers, so the bug shows for only one round trip after an election.
    const hunt =
      'hunt raft.yaml --plugin adapter.mjs --faults crash,delay --runs 20 --stop-after 1 --shrink-time 0s --jobs 1 --json';
    const { findings } = JSON.parse(fivenines(hunt.split(' '), { cwd }).stdout);
    expect(findings).toMatchObject([{ property: 'linearizability' }]);
  });

  it('is caught if a vote prefers a longer log to a newer term', () => {
    const files = Object.fromEntries(readdirSync(RAFT).map((name) => [name, readFileSync(join(RAFT, name), 'utf8')]));
    const planted = files['raft.mjs'].replace(
      /const isUpToDate = .*/,
      'const isUpToDate = lastIndex >= log.length - 1;',
    );
    const hunt = 'hunt raft.yaml --plugin adapter.mjs --runs 20 --stop-after 1 --shrink-time 0s --jobs 1 --json';
    const { stdout } = fivenines(hunt.split(' '), { cwd: folderWith({ ...files, 'raft.mjs': planted }) });
    expect(JSON.parse(stdout).findings[0]).toMatchObject({ property: 'linearizability' });
  });

  it('runs for real on loopback, and keeps a write when its leader is killed', async () => {
    const probes = [0, 1, 2].map(() => createServer().listen(0, '127.0.0.1'));
    await Promise.all(probes.map((probe) => once(probe, 'listening')));
    const peers = probes.map((probe) => `127.0.0.1:${(probe.address() as AddressInfo).port}`);
    await Promise.all(probes.map((probe) => once(probe.close(), 'close')));
    /** Asks the nodes in turn until one leads. Repeating is safe for these commands. */
    const perform = async (command: object): Promise<{ result: unknown; node: number }> => {
      for (let node = 0; ; node = (node + 1) % peers.length) {
        const connection = new Connection(peers[node]);
        const reply = await connection.call({ type: 'command', command }, 5000).catch(() => ({ rejected: true }));
        connection.close();
        if (!reply.rejected) return { result: reply.result, node };
        await sleep(50);
      }
    };
    await inFolder({}, async (folder) => {
      const nodes: ChildProcess[] = peers.map((_, id) => {
        const args = ['--id', `${id}`, '--peers', peers.join(), '--data', join(folder, `${id}`)];
        return spawn(process.execPath, [join(RAFT, 'server.mjs'), ...args], { stdio: 'ignore', timeout: 170_000 });
      });
      const exits = nodes.map((node) => once(node, 'exit'));
      try {
        const { node: leader } = await perform({ f: 'write', key: 'x', value: 7 });
        nodes[leader].kill('SIGKILL');
        await exits[leader];
        expect((await perform({ f: 'read', key: 'x' })).result).toBe(7);
      } finally {
        for (const node of nodes) node.kill('SIGKILL');
        await Promise.all(exits);
      }
    });
  });
});

describe('fivenines hunt of a program', () => {
  it('shrinks a finding that replays, and makes the same runs on any threads, resumed or as a shard', () => {
    const cwd = folderWith({ 'one.yaml': oneNode('{file-store: {sync: false}}') });
    const options = { cwd, keepsPlugins: true };
    // The resumed hunt has its own process, so it shares no thread with the runs that it is compared with.
    const hunt = (...args: string[]) =>
      fivenines(['hunt', 'one.yaml', ...FIXTURES, ...args], { ...options, fresh: args.includes('--resume') });
    const summary = ({ status, stdout }: { status: number | null; stdout: string }) => {
      const { fingerprint, runs, states, failures, findings } = JSON.parse(stdout);
      return { status, fingerprint, runs, states, failures, findings };
    };
    hunt('--runs', '3', '--jobs', '1', '--shrink-time', '0s');
    const resumed = summary(hunt('--runs', RUNS, '--jobs', '2', '--resume', '--shrink-time', '0s', '--json'));
    expect(resumed).toMatchObject({ status: 1, runs: Number(RUNS) });
    expect(resumed.states).toBeGreaterThan(20);
    expect(hunt('--runs', RUNS, '--jobs', '1', '--shard', '1/1', '--out', 'shard').status).toBe(0);
    const merged = summary(fivenines(['merge', 'shard', '--json'], { cwd, fresh: true }));
    expect({ ...merged, findings: [] }).toEqual({ ...resumed, findings: [] });
    const [{ file, property, decisions, atSeconds, replayed }] = merged.findings;
    expect([property, replayed]).toEqual(['linearizability', true]);
    expect(decisions).toBeLessThanOrEqual(4);
    const beside = (ending: string): string => readFileSync(join(cwd, file.replace('.yaml', ending)), 'utf8');
    expect(beside('.txt')).toMatch(/n1 \| started[\s\S]*calls n1: write[\s\S]*linearizability is violated/);
    expect(beside('.html')).toContain('<svg');
    const replay = fivenines(['run', file, ...FIXTURES, '--json', '--trace', 'trace.jsonl'], options);
    expect([replay.status, replay.stderr.includes('warning')]).toEqual([1, false]);
    expect(JSON.parse(replay.stdout).violations).toMatchObject([{ property, atSeconds }]);
    expect(readFileSync(join(cwd, 'trace.jsonl'), 'utf8')).toContain('"stream":"stdout","text":"started"');
  });

  it('starts all services of the scenario, and finds that the one behind the called one forgets its data', () => {
    const cwd = folderWith({
      'two.yaml': `name: two
duration: 1s
topology: {nodes: 1}
services:
  back: {kind: program, program: back, instances: 1}
  front: {kind: program, program: front}
clients: {users: {target: front, arrivals: {poisson: 1/s}}}`,
      'front.cjs': `require('node:http').createServer((request, response) =>
        fetch('http://back' + request.url).then((answer) => answer.text()).then(
          (text) => response.end(text), () => response.writeHead(503).end())).listen(80);`,
      'back.cjs': `const values = {};
        require('node:http').createServer(({ url }, response) => {
          const [, key, value] = url.split('/');
          response.end(value ? (values[key] = value) : (values[key] ?? 'null'));
        }).listen(80);`,
      'plugin.mjs': `const perform = async ({ f, key, value }, { node, signal }) =>
          (await fetch('http://' + node + '/' + key + (f === 'write' ? '/' + value : ''), { signal })).json();
        export default ({ registerProgram }) => {
          for (const name of ['front', 'back']) registerProgram({ name, entry: name + '.cjs', perform });
        };`,
    });
    const only = ['--faults', 'crash', '--stop-after', '1', '--jobs', '1', '--json'];
    const { protocol, findings } = JSON.parse(
      fivenines(['hunt', 'two.yaml', '--plugin', 'plugin.mjs', ...only], { cwd }).stdout,
    );
    expect([protocol, findings]).toMatchObject(['front', [{ property: 'linearizability', replayed: true }]]);
    expect(readFileSync(join(cwd, findings[0].file), 'utf8')).toMatch(/crash: (back-1|.* of back)/);
  });

  it('runs no code without --plugin, and says why a program cannot be tested', () => {
    const cwd = folderWith({
      'one.yaml': oneNode('shell'),
      'shell.cjs': "require('node:child_process').exec('true');",
      'plugin.mjs':
        "export default (r) => r.registerProgram({ name: 'shell', entry: 'shell.cjs', async perform() { throw 1; } });",
    });
    const refusal = (...args: string[]) => fivenines(['hunt', 'one.yaml', ...args], { cwd });
    expect(refusal()).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('a scenario file alone runs no code'),
    });
    expect(refusal('--plugin', 'plugin.mjs')).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('node:child_process (exec) is not simulated; shell.cjs imports it'),
    });
  });
});

describe('an asynchronous plug-in of the synchronous contract', () => {
  const plugin = (start: string): string => `export default ({ registerConsensus }) => registerConsensus({
    ...view.viewLog, name: 'late',
    create(...args) { const replica = view.viewLog.create(...args); return Object.assign(replica, { ${start} }); },
  });
  import * as view from ${JSON.stringify(join(PROJECT, 'examples/your-own-protocol/view-log.js'))};`;

  it.each([
    ['hunt', 'start() { setInterval(() => {}, 10); }', 'late.mjs:3:\\d+: a plug-in sets a real timer'],
    ['run', 'start() { Promise.resolve().then(() => {}); }', 'a plug-in creates a promise'],
    ['run', 'async start() {}', 'start is async'],
  ])('ends %s with a pointer to programs: %s', (command, start, message) => {
    const cwd = folderWith({
      'late.mjs': plugin(start),
      'late.yaml':
        'name: late\nduration: 1s\ntopology: {nodes: 3}\nservices: {store: {kind: replicated-store, consensus: late}}',
    });
    const { status, stderr } = fivenines([command, 'late.yaml', '--plugin', 'late.mjs', '--runs', '1'], { cwd });
    expect(stderr).toMatch(new RegExp(`${message}.*kind: program`));
    expect(status).toBe(2);
  });
});

describe('a program that saves its state in two files', () => {
  const cwd = join(import.meta.dirname, 'fixtures/two-files');

  it('is crashed between them during its first start, and its last output is in the finding', async () => {
    const broken = await checkProgram({ plugin: join(cwd, 'adapter.mjs'), nodes: 1, runs: 100 }).catch(
      (error) => error,
    );
    expect(broken.message).toMatch(/^exit[\s\S]*Its last output:\n +\| found a term and no log/);
    expect(broken.scenario).toMatch(/trigger: n\d/);
  });
});
