import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { mean } from '../../../../src/engine/measure/aggregate-runs.ts';
import { answerSentence } from '../../../../src/report/comparison/headline.ts';
import { renderComparison } from '../../../../src/report/text/comparison.ts';
import { measureRun } from '../../../../src/simulation/compare/measure-run.ts';
import { judgeTrial } from '../../../../src/simulation/compare/remedies/judge-trial.ts';
import { IncidentSearch } from '../../../../src/simulation/compare/remedies/search-by-incidents.ts';
import {
  followPlan,
  planEstimates,
  USUAL_GOAL,
} from '../../../../src/simulation/shortcuts/incidents/plan-estimates.ts';
import { assembled, candidatesOf, searched, subjectOf, system } from './search.ts';

/** `system` with a short warm-up, unless `rest` has one. */
const warmed = (services: string, client: string, rest = ''): string =>
  system(services, client, rest.includes('warmup') ? rest : `warmup: 5s\n${rest}`);

/** A search with this budget has a seventh of the usual work for its runs. */
const BUDGET = 2;

const CRASH = warmed(
  'web: {kind: pool, instances: 3, serviceTime: 5ms}',
  'target: web, arrivals: {poisson: 20/s}, timeout: 1s, retry: none',
  'faults: [{crash: web-1, at: 5s, for: 20s}]',
);

const KNOWN: readonly (readonly [remedy: string, scenario: string])[] = [
  ['health checks for web', CRASH],
  [
    'least-connections balancing for web',
    warmed(
      'web: {kind: pool, instances: 4, node: {cores: 1}, serviceTime: 50ms}',
      'target: web, arrivals: {poisson: 40/s}, timeout: 1s, retry: none',
      'faults: [{slow-cpu: web-1, factor: 5, at: 2s, for: 25s}]',
    ),
  ],
  [
    'a retry budget of 10 % for calls to web',
    warmed(
      'web: {kind: pool, instances: 2, node: {cores: 1}, serviceTime: 80ms}',
      'target: web, arrivals: {poisson: 12/s}, attemptTimeout: 1s, retry: {attempts: 4, budget: unlimited, limitLast: true}',
      'faults: [{slow-cpu: nodes of web, factor: 10, at: 2s, for: 4s}]',
    ),
  ],
  [
    'faster failover of db',
    warmed(
      'db: {kind: replicated-store, consensus: raft, instances: 3, options: {electionTimeout: 8s..9s}}',
      'target: db, arrivals: {poisson: 5/s}, timeout: 1s',
      'warmup: 20s\nfaults: [{crash: leader of db, at: 5s, for: 1min}]',
    ),
  ],
  [
    'db spread over zones',
    warmed(
      'db: {kind: replicated-store, consensus: raft, instances: 3, zones: [a]}',
      'target: db, from: [b], arrivals: {poisson: 5/s}',
      'topology: {zones: [a, b, c]}\nfaults: [{outage: zone a, at: 5s, for: 20s}]',
    ),
  ],
  [
    'connection pools for api of 3 times the size',
    warmed(
      'web: {kind: pool, instances: 1, serviceTime: 1ms, concurrency: 99, calls: [{target: api, maxConnections: 1, timeout: 1s}]}, api: {kind: pool, instances: 1, waitTime: 100ms, concurrency: 99}',
      'target: web, arrivals: {poisson: 20/s}, retry: none',
    ),
  ],
  [
    'ten times the capacity of jobs',
    warmed(
      'api: {kind: pool, instances: 1, serviceTime: 3ms, calls: [{target: jobs}]}, jobs: {kind: queue, instances: 1, capacity: 20}, worker: {kind: pool, instances: 2, serviceTime: 20ms, consumes: jobs}',
      'target: api, arrivals: {poisson: 10/s}, timeout: 1s',
      'faults: [{stop: nodes of worker, at: 5s, for: 15s}]',
    ),
  ],
  [
    'a connect timeout of 2 s for calls to db',
    warmed(
      'web: {kind: pool, instances: 1, serviceTime: 1ms, concurrency: 99, calls: [{target: db, write: true, maxConnections: 5, dns: {ttl: 1s}}]}, db: {kind: replicated-store, replication: primary-backup, instances: 2, options: {acknowledge: asynchronous}}',
      'target: web, arrivals: {poisson: 5/s}, retry: none',
      'faults: [{crash: leader of db, at: 2s}]',
    ),
  ],
];

type Yaml = Record<string, unknown>;
const isMapping = (value: unknown): value is Yaml =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const merged = (file: unknown, pasted: unknown): unknown =>
  isMapping(file) && isMapping(pasted)
    ? { ...file, ...Object.fromEntries(Object.entries(pasted).map(([key, value]) => [key, merged(file[key], value)])) }
    : pasted;

describe('the search for remedies by runs', () => {
  it.each(KNOWN)('finds %s, and its YAML gains on other seeds too', (name, text) => {
    const { metric, trials, spent } = searched(text, BUDGET).remedies;
    expect(trials.find((trial) => trial.name === name)?.verdict).toBe('remedy');
    expect(spent).toBeLessThanOrEqual(BUDGET);
    const availability = (file: unknown): number => {
      const { scenario } = subjectOf(stringify(file));
      return mean([77, 78, 79].map((seed) => measureRun(scenario, seed)!.metrics[metric]));
    };
    const before = availability(parse(text));
    for (const { yaml } of trials.filter((trial) => trial.verdict === 'remedy' && trial.gain.mean > 0.2 * trial.loss))
      expect(availability(merged(parse(text), parse(yaml))), yaml).toBeGreaterThan(before);
  });

  it('names a change that does harm, and does not list it as a remedy', () => {
    const comparison = searched(
      warmed(
        'web: {kind: pool, instances: 1, node: {cores: 1}, serviceTime: 100ms, queue: 2}',
        'target: web, arrivals: {poisson: 15/s}, timeout: 1s, retry: none',
      ),
    );
    expect(comparison.remedies.trials.find(({ name }) => name === 'a longer queue at web')?.verdict).toBe('harm');
    expect(answerSentence(comparison)).toMatch(/^Best remedy: .* web servers\./);
    const text = renderComparison(comparison, { color: false, width: 80 });
    expect(text).toMatch(/web servers .* \+\$1,682/);
    expect(text).toMatch(/^Harm.*(\n .*)*\n {2}a longer queue at web/m);
    expect(comparison.changes?.ranked.map(({ name }) => name)).toEqual(
      comparison.remedies.trials.map(({ name }) => name),
    );
  });

  it('keeps what has finished when it is interrupted, and names what it did not try', () => {
    const { trials, untried } = searched(CRASH, 8, 6).remedies;
    expect(trials.map(({ name }) => name)).toEqual(['health checks for web']);
    expect(untried.length).toBeGreaterThan(1);
  });

  it('does not deny that there are remedies if it is interrupted before it has looked for any', () => {
    const comparison = { ...searched(CRASH, 8, 1), interrupted: true };
    expect(answerSentence(comparison)).toContain('No change was tried');
  });

  it('tries nothing if nothing is lost', () => {
    const comparison = searched(CRASH.replace(/faults.*/, ''));
    expect(answerSentence(comparison)).toBe('There is nothing to remedy: success rate is 100 %.');
  });

  it('improves the metric of an expectation that the scenario misses', () => {
    const text = `${KNOWN[1][1].replace('timeout: 1s', 'timeout: 5min')}\nexpect: [latency.users.call.p90 < 1s]`;
    const { metric, trials } = searched(text, BUDGET).remedies;
    expect([metric, trials[0].verdict]).toEqual(['latency.users.call.p90', 'remedy']);
  });
});

describe('the candidates', () => {
  it('never include the balancer in use, nor a change of a probe', () => {
    const text = KNOWN[1][1]
      .replace('50ms', '50ms, balancer: least-connections')
      .replace(/clients: .*/, 'clients: {p: {kind: probe, target: web}}');
    const candidates = candidatesOf(text, ['overload', 'replica down', 'slow response']);
    expect([...candidates.keys()]).toContain('peak-ewma balancing for web');
    expect([...candidates.values()].flat().join()).not.toMatch(/least-connections|clients\./);
  });

  it('give a lifetime to connections that never move', () => {
    const text = KNOWN[5][1].replace('maxConnections: 1', 'persistentConnections: {count: 1}');
    expect(candidatesOf(text, ['overload']).get('a lifetime for the connections to api')).toEqual([
      'services.web.calls.api.persistentConnections.lifetime=5s',
    ]);
  });

  it.each([
    ['topology: {nodes: 2}', '', ['topology.nodes=3']],
    ['topology: {zones: {a: {nodes: 1}, b: {nodes: 1}}}', '', ['topology.zones.b.nodes=2']],
    ['topology: {nodes: 4}', ', nodes: n1..n2', ['services.web.nodes=[n1, n2, n3]']],
    ['', ', instances: 2', ['services.web.instances=3']],
  ])('add a server to %s%s', (topology, placement, settings) => {
    const text = warmed(
      `web: {kind: pool, serviceTime: 1ms${placement}}`,
      'target: web, arrivals: {poisson: 1/s}',
      topology,
    );
    expect(candidatesOf(text, ['overload']).get('3 web servers')).toEqual(settings);
  });

  it.each([
    [
      'cache: {kind: cache, instances: 1, origin: db, capacity: 10, ttl: 1s}, db: {kind: pool, instances: 1, serviceTime: 1ms}',
      'cache',
      'coalesced misses in the cache of cache',
    ],
    ['db: {kind: sharded-store, instances: 3}', 'db', 'splitting and placing the ranges of db by load'],
    [
      'q: {kind: queue, instances: 3}, w: {kind: pool, instances: 1, serviceTime: 1ms, consumes: q}',
      'q',
      'a longer ackTimeout for q',
    ],
    [
      'api: {kind: external, rateLimit: {rate: 5/s}}, w: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: api}]}',
      'w',
      'twice the rate limit of api',
    ],
  ])('come from the kinds of %s', (services, target, name) => {
    const text = system(services, `target: ${target}, arrivals: {poisson: 1/s}`);
    expect([...candidatesOf(text, ['overload', 'rate limit']).keys()]).toContain(name);
  });
});

describe('the verdict on a trial', () => {
  const runs = (...shares: readonly number[]) =>
    shares.map((share, seed) => ({ seed, metrics: { 'availability.requests': share } }));
  const verdict = (baseline: ReturnType<typeof runs>, changed: ReturnType<typeof runs>) =>
    judgeTrial('availability.requests', baseline, changed)?.verdict;

  it('needs a gain beyond what the seeds vary by', () => {
    expect(verdict(runs(0.7, 0.71, 0.69), runs(0.95))).toBe('remedy');
    expect(verdict(runs(0.7, 0.95, 0.5), runs(0.95))).toBe('unconfirmed');
    expect(verdict(runs(0.7), runs(0.95))).toBe('unconfirmed');
    expect(verdict(runs(0.7, 0.95, 0.5), runs(0.7, 0.95, 0.5))).toBe('no gain');
    expect(verdict(runs(0.7, 0.95, 0.5), runs(0.6, 0.84, 0.41))).toBe('harm');
  });

  it('is harm if the gain violates an invariant', () => {
    const changed = runs(1, 1, 1).map((run) => ({ ...run, metrics: { ...run.metrics, violations: 1 } }));
    expect(judgeTrial('availability.requests', runs(0.7, 0.71, 0.69), changed)).toMatchObject({
      verdict: 'harm',
      harms: 'violations',
    });
  });
});

describe('the search for remedies by incidents', () => {
  it('reuses the incidents that a change cannot affect, and agrees with an estimate of the changed scenario', () => {
    const subject = subjectOf(`name: a
duration: 90d
services:
  web: {kind: pool, instances: 1, serviceTime: 1ms}
  api: {kind: pool, instances: 1, serviceTime: 1ms}
clients:
  a: {kind: probe, target: web, every: 10s}
  b: {kind: probe, target: api, every: 10s}
faults: [{crash: each node, mtbf: {exponential: 10d}, repair: 10min}]
`);
    const search = new IncidentSearch(subject, 8, undefined);
    expect(followPlan(search.plan(USUAL_GOAL))).toBeUndefined();
    const { remedies } = assembled(search.outcome(), subject);
    expect(remedies.reusedSamples).toBeGreaterThan(0);
    const name = 'a second web server, with health checks';
    const trial = remedies.trials.find((each) => each.name === name);
    expect([trial?.verdict, Math.round(trial?.costAddedPerYear ?? 0)]).toEqual(['remedy', 1682]);
    const changed = search.outcome()?.trials.find(({ candidate }) => candidate.name === name)?.candidate.scenario;
    const estimations = followPlan(planEstimates([changed ?? subject.scenario], USUAL_GOAL));
    if ('reason' in estimations) throw new Error(estimations.reason);
    const [alone] = estimations;
    expect((1 - (trial?.after ?? 0)) / (alone.total('down') / alone.whole('down'))).toBeCloseTo(1, 1);
  });
});
