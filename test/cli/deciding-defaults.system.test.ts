/**
 * The defaults that decide an answer, through the command line. Expected values follow from queueing theory or from the file.
 *
 * @overBudget The experiments on defaults are what it tests.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Result } from '../../src/engine/measure/result.ts';
import type { Comparison } from '../../src/simulation/compare/comparison.ts';
import { fivenines, folderWith } from './fivenines.ts';

function call<Stored>(command: string, text: string, flags: readonly string[], files = {}, page = false) {
  const cwd = folderWith({ 's.yaml': text, ...files });
  const { stdout, stderr, status } = fivenines([command, 's.yaml', '--out', 'out', ...flags], {
    cwd,
    page,
    causes: true,
  });
  expect(status, stderr).toBe(0);
  const read = (name: string): string => readFileSync(join(cwd, 'out', name), 'utf8');
  const stored = JSON.parse(read(command === 'run' ? 'result.json' : 'comparison.json')) as Stored;
  return { stored, printed: stdout.replace(/\s+/g, ' '), read, cwd };
}

const run = (text: string, ...flags: string[]) => call<Result>('run', text, flags);
const compare = (text: string, ...flags: string[]) => call<Comparison>('compare', text, flags);

const scenario = (services: string, client: string, rest = 'duration: 1min'): string =>
  `runs: 1\nservices: {${services}}\nclients: {users: {target: web, ${client}}}\n${rest}\n`;

const ONE_CORE = 'kind: pool, instances: 1, node: {cores: 1}';
/** M/M/1 at half load. The time in the system is exponential with a mean of 4 s, so 28.7 % take over 5 s. */
const TEXTBOOK = scenario(
  `web: {${ONE_CORE}, serviceTime: {exponential: 2s}}`,
  'arrivals: {poisson: 0.25/s}',
  'duration: 10h',
);
/** Half of the requests find the queue full. */
const OVERLOAD = (queue = ''): string =>
  scenario(`web: {${ONE_CORE}, serviceTime: 10ms${queue}}`, 'arrivals: {constant: 200/s}, timeout: 1h, retry: none');
const CRASH = (rest: string): string =>
  scenario(
    'web: {kind: pool, instances: 2, serviceTime: 1ms}',
    'arrivals: {poisson: 20/s}, timeout: 1s, retry: none',
    rest,
  );
const RARE_CRASHES = CRASH('duration: 1y\nfaults: [{crash: web-1, every: {exponential: 30d}, for: 10min}]').replace(
  'runs: 1\n',
  '',
);

const DECIDING: [string, string, Record<string, string>][] = [
  ['timeout', TEXTBOOK, { 'clients.users.timeout': '5s' }],
  [
    'timeout',
    scenario(
      `web: {kind: pool, instances: 1, serviceTime: 1ms, concurrency: 99, calls: [{target: db}]}, db: {${ONE_CORE}, serviceTime: 6s}`,
      'arrivals: {constant: 0.1/s}',
      'duration: 10min',
    ),
    { 'clients.users.timeout': '5s', 'services.web.calls.db.timeout': '5s' },
  ],
  [
    'retry budget',
    scenario(
      'web: {kind: pool, instances: 2, waitTime: 100ms, concurrency: 6}',
      'arrivals: {schedule: [{rate: 60/s}, {at: 10s, for: 5s, rate: 240/s}]}, timeout: 3.3s, attemptTimeout: 1s, retry: {attempts: 3, limitLast: true}',
      'duration: 100s',
    ),
    { 'clients.users.retry.budget': '20%' },
  ],
  [
    'attempts',
    scenario(`web: {${ONE_CORE}, serviceTime: 100ms, queue: 0}`, 'arrivals: {poisson: 3/s}', 'duration: 5min'),
    { 'clients.users.retry.attempts': '3' },
  ],
  ['queue limit', OVERLOAD(), { 'services.web.queue.limit': '1024' }],
  [
    'queue limit',
    scenario(
      'web: {kind: replicated-store, consensus: raft, instances: 3, node: {cores: 1}, cpu: {request: 1ms}}',
      'arrivals: {schedule: [{rate: 10/s}, {at: 1s, for: 2s, rate: 4000/s}]}, timeout: 30s, retry: none',
      'duration: 5s\nwarmup: 5s',
    ),
    { 'services.web.queueLimit': '5000' },
  ],
  [
    'concurrency',
    scenario('web: {kind: pool, instances: 1, waitTime: {exponential: 100ms}}', 'arrivals: {poisson: 34/s}'),
    { 'services.web.concurrency': '4' },
  ],
  [
    'provisioning time',
    scenario(
      'web: {kind: pool, node: {cores: 1}, serviceTime: 100ms, queue: 5, autoscaler: {horizontal: {cpu: 50%}}, scaling: {min: 2, max: 10}}',
      'arrivals: {schedule: [{rate: 8/s}, {at: 10s, rate: 35/s}]}, retry: none',
      'duration: 4min',
    ),
    { 'services.web.scaling.provisioning': '97s' },
  ],
  [
    'count of attacked messages',
    CRASH('duration: 3min\nfaults: [{alter: web-1, at: 0s}]'),
    { 'faults.0.count': '1000' },
  ],
  ['control plane', CRASH('duration: 2min\nfaults: [{crash: web-1, at: 10s}]'), { controlPlane: 'kubernetes' }],
];

describe('run', () => {
  it.each(DECIDING)('names a deciding %s, until the file states it (%#)', (name, text, values) => {
    const { stored } = run(text);
    expect(stored.defaults?.deciding).toMatchObject([{ name, values }]);
    const stated = run(text, ...Object.entries(values).flatMap((each) => ['--set', each.join('=')])).stored;
    expect(stated.defaults?.deciding ?? []).toEqual([]);
    expect(stated.runs[0].fingerprint).toBe(stored.runs[0].fingerprint);
    expect(stated.summary).toEqual(stored.summary);
  });

  it('gives both results of M/M/1, in the terminal, on the page and in result.json', () => {
    const { stored, printed, read } = call<Result>('run', TEXTBOOK, [], {}, true);
    const [{ withDefault, withAlternative }] = stored.defaults?.deciding ?? [];
    expect(withDefault.lost / (withDefault.requests ?? 0)).toBeCloseTo(Math.exp(-5 / 4), 1);
    expect(withAlternative.lost).toBe(0);
    expect(withAlternative.meanLatency).toBeCloseTo(4, 0);
    expect(printed).toMatch(
      /Default timeout 5 s \(users\.timeout\): with “timeout: none”, none fail instead of \d\d %/,
    );
    expect(read('index.html')).toMatch(/<b>Default<\/b> timeout 5\ss \(users\.timeout\)/);
  });

  it('finds the limit behind the short form of a discipline, and takes a number as stated', () => {
    expect(run(OVERLOAD(', queue: fifo')).stored.defaults?.deciding).toMatchObject([{ name: 'queue limit' }]);
    expect(run(OVERLOAD(', queue: 1024')).stored.defaults).toBeUndefined();
  });

  it('shows the count of a default without an effect only with --full', () => {
    const text = scenario(
      'web: {kind: replicated-store, consensus: raft, instances: 3}',
      'arrivals: {poisson: 50/s}, timeout: 2s',
      'duration: 2min\nfaults: [{kill: web-1 and web-2, at: 20s, for: 1min}]',
    );
    const { stored, printed } = run(text);
    expect(stored.defaults?.deciding).toEqual([]);
    expect(stored.defaults?.others).toMatchObject([
      { name: 'retry budget', alternative: 'unlimited' },
      { name: 'attempts', alternative: '1' },
    ]);
    expect(printed).not.toContain('Default');
    expect(run(text, '--full').printed).toMatch(
      /refused retries Mean count [\d,]+ Experiment with “budget: unlimited”/,
    );
  });

  it('lifts two deciding defaults together', () => {
    // Each server does 100 requests a second. At a, the last 800 requests of the burst wait over 5 s. At b, about 1,000 find the queue full.
    const burst = (rate: string) =>
      `arrivals: {schedule: [{rate: 10/s}, {at: 5s, for: 9s, rate: ${rate}}]}, retry: none`;
    const { stored, printed } = run(`runs: 1
duration: 1min
services: {a: {${ONE_CORE}, serviceTime: 10ms}, b: {${ONE_CORE}, serviceTime: 10ms}}
clients: {first: {target: a, ${burst('200/s')}}, second: {target: b, timeout: 1h, ${burst('325/s')}}}`);
    expect(stored.defaults?.deciding.map(({ withAlternative }) => withAlternative.lost > 500)).toEqual([true, true]);
    expect(stored.defaults?.together?.withAlternative.lost).toBe(0);
    expect(printed).toContain('With both none fail instead of');
  });

  it('makes no experiment if no default acted, or without a budget', () => {
    const healthy = run(CRASH('duration: 20s'));
    expect(healthy.stored.defaults).toBeUndefined();
    expect(() => healthy.read('causes.jsonl')).toThrow(/ENOENT/);
    expect(run(TEXTBOOK, '--cause-budget', '0').stored.defaults).toBeUndefined();
  });

  it('tries a longer timeout in an outage, which no timeout would always outlast', () => {
    const text = scenario(
      'web: {kind: pool, instances: 1, serviceTime: 1ms}',
      'arrivals: {poisson: 10/s}',
      'duration: 1min\nfaults: [{pause: web-1, at: 10s, for: 20s}]',
    );
    expect(run(text).stored.defaults?.deciding).toMatchObject([{ alternative: '60s', withAlternative: { lost: 0 } }]);
  });

  it('uses the samples of the costliest class of an estimate', () => {
    const [row] = run(RARE_CRASHES).stored.defaults?.deciding ?? [];
    expect(row).toMatchObject({ name: 'control plane', samples: { of: expect.stringContaining('crash') } });
    // Half of 20 requests a second fail until the node leaves discovery: after about 50 s with Kubernetes, and 15 s with Swarm.
    expect(row.withDefault.lost / 10).toBeGreaterThan(40);
    expect(row.withDefault.lost / 10).toBeLessThan(62);
    expect(row.withAlternative.lost / 10).toBeGreaterThan(9);
    expect(row.withAlternative.lost / 10).toBeLessThan(20);
  });
});

describe('compare', () => {
  /** At 90 % load, LIFO answers more requests within 5 s, and FIFO has the shorter tail. */
  const ORDER = `duration: 10min
services: {web: {${ONE_CORE}, serviceTime: {exponential: 500ms}}}
clients: {users: {target: web, arrivals: {poisson: 1.8/s}}}
`;

  it('says that the winner changes, in the terminal and on the page', () => {
    const flags = ['--vary', 'services.web.queue=fifo,lifo'];
    const { stored, printed, read } = call<Comparison>('compare', ORDER, flags, {}, true);
    expect(stored.defaults?.deciding).toMatchObject([{ variant: 0, leaders: { before: [1], after: [0] } }]);
    for (const text of [printed, read('index.html')])
      expect(text).toContain('The winner changes: the best is then FIFO, and not LIFO');
  });

  it('says that the winner stays', () => {
    const { printed } = compare(ORDER, '--vary', 'services.web.instances=1,3');
    expect(printed).toMatch(/Default timeout 5 s .* The best is still 3 instances/);
  });

  it('is silent if every variant states the key', () => {
    expect(compare(ORDER, '--vary', 'clients.users.timeout=5s,10s').stored.defaults).toBeUndefined();
  });

  it('tests the values beside the boundary of a search', () => {
    const { stored } = compare(
      `${ORDER}expect: [availability.requests > 95%]`,
      '--vary',
      'services.web.instances=1..20',
    );
    const [{ variant = -1 }] = stored.defaults?.deciding ?? [];
    expect(stored.variants[variant].name).toBe('instances=1');
  });

  it('tests any value of a search that timeouts leave without a boundary', () => {
    const slow = `${ORDER.replace('500ms', '1min').replace('1.8/s', '2/min')}expect: [latency.users.call.mean < 2min]`;
    const cwd = folderWith({ 's.yaml': slow });
    const { stdout } = fivenines(['compare', 's.yaml', '--vary', 'services.web.instances=3..9'], { cwd });
    expect(stdout).toContain('Default timeout 5 s (users.timeout)');
  });

  it('tests the unchanged scenario of a search for remedies', () => {
    expect(compare(ORDER).printed).toContain('Default timeout 5 s (users.timeout)');
  });

  it('tests the samples of variants that are estimated', () => {
    const { stored } = compare(RARE_CRASHES, '--vary', 'services.web.instances=2,4');
    expect(stored.defaults?.deciding).toMatchObject([{ name: 'control plane', variant: 0, samples: {} }]);
  });
});

describe("a plug-in's option", () => {
  const plugin = (limits: string): string => `export default ({ registerAdmission }) =>
  registerAdmission({
    name: 'every-nth', summary: 'refuses every nth request', source: 'a test', memory: 0,
    metrics: { refusals: { title: 'refused requests', measures: 'sum', unit: 'count' } },
    options: { n: { type: 'integer', doc: 'the period', default: 2, limits: ${limits} } },
    create(environment, { n }) {
      let seen = 0;
      return { admits: () => ++seen % n !== 0 || (environment.record('refusals', 1), false) };
    },
  });
`;
  const text = (admission: string): string =>
    scenario(
      `web: {${ONE_CORE}, serviceTime: 1ms, admission: ${admission}}`,
      'arrivals: {constant: 10/s}, retry: none',
    );
  const files = { 'p.mjs': plugin("{ counter: 'refusals', alternative: 10 }") };

  it('declares a counter and an alternative', () => {
    const { stored } = call<Result>('run', text('every-nth'), ['--plugin', 'p.mjs'], files);
    expect(stored.defaults?.deciding).toMatchObject([
      {
        values: { 'services.web.admission.every-nth.n': '2' },
        count: 300,
        withDefault: { lost: 300 },
        withAlternative: { lost: 60 },
      },
    ]);
    expect(
      call<Result>('run', text('{every-nth: {n: 2}}'), ['--plugin', 'p.mjs'], files).stored.defaults,
    ).toBeUndefined();
  });

  it.each([
    ["{ counter: 'refused', alternative: 10 }", 'a `counter` that names one of its `metrics`'],
    ["{ counter: 'refusals', alternative: '10' }", 'an `alternative` of the same type'],
  ])('is refused with the limits %s', (limits, message) => {
    const cwd = folderWith({ 's.yaml': text('every-nth'), 'p.mjs': plugin(limits) });
    const { status, stderr } = fivenines(['run', 's.yaml', '--plugin', 'p.mjs'], { cwd });
    expect([status, stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});
