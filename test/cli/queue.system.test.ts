/** Campaigns over a real Redis, as users start them: workers, Redis and the coordinator die, and nothing is lost or counted twice. */
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { freePort, type RedisServer, redisInstalled, startRedis } from '../host/campaigns/queue/redis-server.ts';
import { type Started, start, until } from './background.ts';
import { folderWith, MAIN, PROJECT, SMALL, temporaryFolder } from './fivenines.ts';

/** Whatever a URL has to write otherwise. */
const PASSWORD = 'p@ss/w:rd?';

/**
 * `dice`: a Raft that is not deterministic, since how long it waits is drawn from elsewhere. `slow`: one whose runs last long enough for
 * something to happen meanwhile, on any machine, and cost nothing.
 */
const PLUGIN = `import { randomInt } from 'node:crypto';
import { alterEnvironment, raft } from 'fivenines/algorithms';
const clock = new Int32Array(new SharedArrayBuffer(4));
export default ({ registerConsensus, registerSystem }) => {
  registerSystem({
    name: 'forgetful',
    nodes: { node: 1 },
    operations: [1],
    create: (env) => ({ state: { count: 0 }, request(_, call) { env.reply(call, ++this.state.count); } }),
    always: { counts: ({ nodes, history }) => nodes[0].state.count === history.length },
  });
  registerConsensus({
    ...raft,
    name: 'dice',
    create: (environment, ...rest) => raft.create(alterEnvironment(environment, { random: () => randomInt(2 ** 32) / 2 ** 32 }), ...rest),
  });
  registerConsensus({
    ...raft,
    name: 'slow',
    create(...all) {
      Atomics.wait(clock, 0, 0, 100);
      return raft.create(...all);
    },
  });
};
`;
const ON = (protocol: string): string[] => ['--plugin', 'mine.js', '--set', `services.store.consensus=${protocol}`];

/** The two commands of docs/campaigns.md, but for the address. */
const [WORKER, RUN] = [
  ...readFileSync(join(PROJECT, 'docs/campaigns.md'), 'utf8').matchAll(/^npx fivenines (.+) --queue \S+$/gm),
].map(([, words]) => words.split(' '));

const withoutWallTimes = (text: string): string =>
  text.replace(/"(wallSeconds|seconds|runsPerSecond)": ?[\d.e-]+/g, '');

/** What everybody on the machine sees of it, where the system shows it as a file. */
const titleOf = (pid: number): string => (existsSync('/proc/self') ? readFileSync(`/proc/${pid}/cmdline`, 'utf8') : '');

describe.skipIf(!redisInstalled)('campaigns over Redis (redis-server, if it is on the PATH)', () => {
  let server: RedisServer;
  let redis: Redis;
  let queue: string[] = [];
  const cwd = folderWith({ 'mine.yaml': SMALL, 'mine.js': PLUGIN });
  const workers: Started[] = [];
  const startWorker = (main = MAIN): Started => {
    const worker = start([...WORKER, ...queue, '--jobs', '1', '--plugin', 'mine.js'], cwd, main);
    workers.push(worker);
    return worker;
  };
  const call = (...words: string[]) => start([...words, ...queue], cwd).ended;
  const fileOf = (name: string): string => withoutWallTimes(readFileSync(join(cwd, name), 'utf8'));
  /** On this machine alone. */
  const alone = (...words: string[]) => start([...words, '--jobs', '1', '--out', 'alone'], cwd).ended;

  beforeAll(async () => {
    mkdirSync(join(cwd, 'node_modules'));
    symlinkSync(PROJECT, join(cwd, 'node_modules/fivenines'));
    server = await startRedis(PASSWORD);
    queue = ['--queue', `redis://:${encodeURIComponent(PASSWORD)}@127.0.0.1:${server.port}`];
    redis = new Redis({ port: server.port, password: PASSWORD, maxRetriesPerRequest: null });
    redis.on('error', () => {});
    startWorker();
    startWorker();
  });

  afterAll(async () => {
    for (const worker of workers) worker.process.kill('SIGKILL');
    redis?.disconnect();
    await server?.kill();
  });

  it('hunts a system as one machine does', async () => {
    const hunt = ['hunt', 'mine.yaml', '--plugin', 'mine.js', '--protocol', 'forgetful', '--runs', '1100'];
    await alone(...hunt, '--faults', 'none');
    expect((await call(...hunt, '--faults', 'none', '--out', 'system')).status).toBe(0);
    expect(fileOf('system/system-hunt.json')).toBe(fileOf('alone/system-hunt.json'));
    expect((await call(...hunt, '--out', 'system')).stdout).toContain('counts is violated');
  });

  it('come to what one machine comes to, and leave neither keys nor passwords behind', async () => {
    const coordinator = start([...RUN, '--verify-determinism', ...queue], cwd);
    await until(() => readdirSync(cwd).includes('reports'));
    const titles = [coordinator, ...workers].map(({ process: { pid } }) => titleOf(pid!));
    const queued = await coordinator.ended;
    expect(queued).toMatchObject({ status: 0, stderr: '' });
    expect(queued.stdout).toContain('Repeated  3 runs on workers: same fingerprints, messages and results');
    await alone(...RUN);
    expect(fileOf('reports/mine/result.json')).toBe(fileOf('alone/result.json'));
    const page = (name: string) => fileOf(name).replace(/<summary>Seeds and fingerprints.*?<\/details>/s, '');
    expect(page('reports/mine/index.html').replace(' --verify-determinism', '')).toBe(
      page('alone/index.html').replace(' --jobs 1 --out alone', ''),
    );
    const files = readdirSync(join(cwd, 'reports/mine')).map((name) => fileOf(`reports/mine/${name}`));
    const told = [...files, ...titles, ...workers.map(({ said }) => said()), queued.stdout].join('\n');
    expect(files.length).toBeGreaterThan(5);
    for (const secret of [PASSWORD, encodeURIComponent(PASSWORD)]) expect(told.includes(secret)).toBe(false);
    await until(() => workers.every(({ said }) => said().includes('Joined') === said().includes('Done with')));
    for (const key of await redis.keys('*')) expect(await redis.pttl(key), key).toBeGreaterThan(0);
  });

  it('lose nothing when workers are killed, and Redis in the middle, and the coordinator', async () => {
    const words = ['run', 'mine.yaml', '--runs', '12', '--no-page', '--cause-budget', '0', ...ON('slow')];
    const journal = () =>
      existsSync(join(cwd, 'killed/runs.jsonl')) ? fileOf('killed/runs.jsonl').split('\n').length - 2 : 0;
    const first = start([...words, '--out', 'killed', ...queue], cwd);
    await until(() => journal() >= 2);
    workers.shift()?.process.kill('SIGKILL');
    startWorker();
    await until(() => journal() >= 3);
    first.process.kill('SIGKILL');
    await first.ended;
    const second = start([...words, '--out', 'killed', '--resume', ...queue], cwd);
    await until(() => journal() >= 5);
    await server.kill();
    await setTimeout(300);
    await server.start();
    expect(await second.ended).toMatchObject({ status: 0, stderr: '' });
    expect(journal()).toBe(12);
    await alone(...words);
    expect(fileOf('killed/result.json')).toBe(fileOf('alone/result.json'));
  });

  it('notice what is not deterministic', async () => {
    const { status, stderr } = await call(
      'run',
      'mine.yaml',
      '--runs',
      '1',
      '--no-page',
      '--cause-budget',
      '0',
      '--verify-determinism',
      ...ON('dice'),
    );
    expect(stderr).toMatch(/^mine: seed 7.* gave different results on .*: it is not deterministic/);
    expect(status).toBe(70);
  });

  it('are refused by workers of another engine, who leave the work to others', async () => {
    const other = temporaryFolder();
    cpSync(join(PROJECT, 'dist/program'), join(other, 'dist/program'), { recursive: true });
    cpSync(join(PROJECT, 'package.json'), join(other, 'package.json'));
    writeFileSync(join(other, 'dist/program/engine.json'), '{"engine": "other"}');
    symlinkSync(join(PROJECT, 'node_modules'), join(other, 'node_modules'));
    const fitting = [...workers];
    const worker = startWorker(join(other, 'dist/program/main.js'));
    // The fitting workers wait until the other one has refused, however fast the machine is.
    const resume = () => {
      for (const { process } of fitting) process.kill('SIGCONT');
    };
    onTestFinished(resume);
    for (const { process } of fitting) process.kill('SIGSTOP');
    const words = ['compare', 'mine.yaml', '--vary', 'topology.nodes=3,5', '--runs', '1', '--no-page'];
    const coordinator = start([...words, ...queue], cwd);
    await until(() => /cannot join.*\n/.test(coordinator.said()));
    resume();
    const { status, stderr } = await coordinator.ended;
    worker.process.kill('SIGINT');
    expect((await worker.ended).status).toBe(130);
    expect(status).toBe(0);
    expect(stderr).toMatch(
      /^mine: .* cannot join: it needs fivenines .*, and this is fivenines \S+ \(engine other\)$/m,
    );
    expect(worker.said()).toContain('Cannot join the comparison mine: it needs fivenines');
  });

  it('hunt as shards do, and say whether the hunters are awake', async () => {
    const hunt = ['hunt', 'mine.yaml', '--runs', '4'];
    expect(await call(...hunt, '--jobs', '1')).toMatchObject({ status: 0, stderr: '' });
    expect((await start([...hunt, '--jobs', '1', '--shard', '1/1', '--out', 'shard'], cwd).ended).status).toBe(0);
    const [, chunk] = fileOf('shard/hunt.jsonl').split('\n');
    expect(chunk).toContain('"type":"chunk"');
    expect(fileOf('reports/hunts/mine/hunt.jsonl').split('\n')[1]).toBe(chunk);
    expect(JSON.parse(readFileSync(join(cwd, 'reports/hunts/mine/campaign.json'), 'utf8'))).toMatchObject({
      state: 'finished',
      runs: 4,
      canary: true,
    });
  });

  it('do not begin where keys are thrown away, nor where no server listens', async () => {
    await redis.config('SET', 'maxmemory-policy', 'allkeys-lru');
    const evicting = await call('run', 'mine.yaml');
    await redis.config('SET', 'maxmemory-policy', 'noeviction');
    expect(evicting.stderr).toMatch(
      /^fivenines: redis:\/\/127\.0\.0\.1:\d+ evicts keys .* maxmemory-policy noeviction/,
    );
    expect(evicting.status).toBe(2);
    const address = `redis://:${encodeURIComponent(PASSWORD)}@127.0.0.1:${await freePort()}`;
    const nobody = await start(['worker', '--queue', address], cwd).ended;
    expect(nobody).toEqual({
      status: 2,
      stdout: '',
      stderr: `fivenines: no connection to redis://127.0.0.1:${address.split(':').at(-1)}: connection refused\n`,
    });
  });
});
