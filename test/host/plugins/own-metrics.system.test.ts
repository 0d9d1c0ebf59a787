/** The metrics that balancers, autoscalers, protocols and replication schemes declare, wherever these algorithms run. */
import { describe, expect, it } from 'vitest';
import type { AutoscalingAlgorithm } from '../../../src/algorithms/autoscaling/autoscaler.ts';
import { fixed } from '../../../src/algorithms/autoscaling/fixed.ts';
import { registerAutoscaling } from '../../../src/algorithms/autoscaling/registry.ts';
import type { BalancingAlgorithm } from '../../../src/algorithms/balancing/balancer.ts';
import { random } from '../../../src/algorithms/balancing/random.ts';
import { registerBalancing } from '../../../src/algorithms/balancing/registry.ts';
import type { ConsensusProtocol } from '../../../src/algorithms/consensus/consensus.ts';
import { raft } from '../../../src/algorithms/consensus/raft/raft.ts';
import { registerConsensus } from '../../../src/algorithms/consensus/registry.ts';
import { quorum } from '../../../src/algorithms/replication/quorum/quorum.ts';
import { registerReplication } from '../../../src/algorithms/replication/registry.ts';
import type { ReplicationScheme } from '../../../src/algorithms/replication/replication.ts';
import { adoptStoredFamily, storedFamilies } from '../../../src/engine/measure/metric-families.ts';
import { metricsOf } from '../../../src/engine/measure/metrics.ts';
import { summarize } from '../../../src/engine/measure/summarize.ts';
import { formatOutcome } from '../../../src/report/expectation-value.ts';
import { withRunNotes } from '../../../src/simulation/compare/run-notes.ts';
import { evaluateAll } from '../../../src/simulation/expectation.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import {
  checkAutoscaler,
  checkBalancer,
  checkCluster,
  checkSystem,
  exploreCluster,
  runTranscript,
  systemOfAlgorithm,
} from '../../../src/testing/index.ts';
import { compiled, messagesOf } from '../../scenario/describe-system.ts';

const COUNT = { title: 'events', measures: 'sum', unit: 'count' } as const;

const balancer = (name: string, metric = 'picks', value = 1): BalancingAlgorithm => ({
  ...random,
  name,
  metrics: { picks: COUNT, sends: COUNT, replies: COUNT },
  create(environment, options) {
    const inner = random.create(environment, options);
    return {
      ...inner,
      pick(request) {
        environment.record!(metric, value);
        return inner.pick(request);
      },
      sent: () => environment.record!('sends', 1),
      replied: () => environment.record!('replies', 1),
    };
  },
});
const autoscaler: AutoscalingAlgorithm = {
  ...fixed,
  name: 'watching',
  decides: undefined,
  metrics: { size: { title: 'size', measures: 'mean', unit: 'number', better: 'lower' } },
  create: (_, { min, max }, environment) => ({
    decide({ replicas }) {
      environment!.record('size', replicas);
      return { replicas: Math.max(min, Math.min(max, replicas)), reason: 'unchanged' };
    },
  }),
};
const protocol = (name: string, metric = 'starts'): ConsensusProtocol => ({
  ...raft,
  name,
  metrics: { [metric]: COUNT },
  create(environment, ...rest) {
    environment.record!(metric, 1);
    return raft.create(environment, ...rest);
  },
});
const scheme: ReplicationScheme = {
  ...quorum,
  name: 'my-quorum',
  metrics: { starts: COUNT },
  create(environment, ...rest) {
    environment.record!('starts', 1);
    return quorum.create(environment, ...rest);
  },
};
for (const each of [balancer('counting'), balancer('typo', 'pick'), balancer('nan', 'picks', Number.NaN)])
  registerBalancing(each);
registerAutoscaling(autoscaler);
registerAutoscaling({ ...autoscaler, name: 'picky', metrics: { picks: COUNT } });
registerConsensus(protocol('mine'));
registerConsensus({ ...protocol('mine-2', 'newStarts'), succeeds: { of: 'mine' } });
registerConsensus({ ...protocol('silent'), metrics: undefined });
registerReplication(scheme);

/** Through `expect`, so that the scenario must know the names too. */
function measure(text: string, ...metrics: string[]): (number | null)[] {
  const scenario = compiled(`${text}\nexpect: [${metrics.map((name) => `policies.${name} > 0`)}]`);
  return evaluateAll(scenario.expect, summarize([runScenario(scenario, 1, { skip: false })!]), 1).map(
    ({ value }) => value,
  );
}

const POOL = 'kind: pool, instances: 6, serviceTime: 1ms';
const loaded = (services: string, target = 'web', duration = '20s'): string =>
  `duration: ${duration}\nservices: {${services}}\nclients: {users: {target: ${target}, arrivals: {constant: 50/s}}}`;
const counted = (name = 'counting', duration?: string): string =>
  loaded(`web: {${POOL}, balancer: ${name}}`, 'web', duration);
const stored = (store: string, rest = ''): string =>
  `duration: 60s\nwarmup: 0s\nservices: {db: {instances: 3, ${store}}}\n${rest}`;

describe('a balancer', () => {
  const canary = 'releases: [{at: 1s, strategy: {canary: {trafficRouting: true, steps: [{share: 50%, for: 1min}]}}}]';
  it.each([
    ['at a client', counted()],
    [
      'at a proxy',
      loaded(`lb: {kind: load-balancer, instances: 2, target: web, balancer: counting}, web: {${POOL}}`, 'lb'),
    ],
    ['at a calling pool', loaded(`api: {${POOL}, calls: [{target: web}]}, web: {${POOL}, balancer: counting}`, 'api')],
    ['during a canary', counted(`counting, startUp: {readiness: 1s}, ${canary}`)],
    ...['zone-aware', 'sticky-sessions', 'nearest'].map((name) => [
      `in ${name}`,
      counted(`{${name}: {over: counting}}`),
    ]),
  ])('counts each of 1,000 requests once %s', (_, text) => {
    expect(measure(text, 'web.sends', 'web.replies')).toEqual([1000, 1000]);
  });
});

describe('an autoscaler', () => {
  const scaled = 'instances: 4, autoscaler: watching, scaling: {min: 3, max: 6}';
  it.each([
    `web: {kind: pool, serviceTime: 1ms, ${scaled}}`,
    `jobs: {kind: queue, instances: 3}, web: {kind: pool, serviceTime: 1ms, consumes: jobs, ${scaled}}`,
    `web: {kind: sharded-store, ranges: 2, ${scaled}}`,
  ])('records a mean in %s', (services) => {
    expect(measure(`duration: 60s\nservices: {${services}}`, 'web.size')).toEqual([4]);
  });
});

describe('a protocol or scheme', () => {
  it.each([
    ['kind: replicated-store, consensus: mine', 3],
    ['kind: replicated-store, consensus: mine, shards: 2', 6],
    ['kind: replicated-store, replication: my-quorum', 3],
    ['kind: queue, replication: mine', 3],
    ['kind: file-system, blocks: 10, metadata: {consensus: mine}', 3],
    // The placement driver is a third group.
    ['kind: sharded-store, ranges: 2, consensus: mine', 9],
  ])('counts the replicas of %s', (store, starts) => {
    expect(measure(stored(store), 'db.starts')).toEqual([starts]);
  });

  it('counts across a restart and an upgrade', () => {
    const changes =
      'faults: [{crash: db-1, at: 3s, for: 1s}]\nmaintenance: {upgrade: {at: 15s, takes: 1s, version: mine-2}}';
    const text = stored('kind: replicated-store, consensus: mine', changes).replace('60s', '10min');
    expect(measure(text, 'db.starts', 'db.newStarts')).toEqual([4, 3]);
  });
});

describe('a result', () => {
  it.each([
    ['fast-forward', `${counted('counting', '1h').replace('constant', 'poisson')}\nfastForward: always`, 'web.picks'],
    [
      'idle skipping',
      'duration: 1d\nservices: {db: {instances: 3, kind: replicated-store, consensus: mine}}',
      'db.starts',
    ],
  ])('has an expected metric in spite of %s, or says why it is absent', (_, text, metric) => {
    const scenario = compiled(`${text}\nexpect: [policies.${metric} >= 0]`);
    const outcomeOf = (run: typeof scenario) => evaluateAll(scenario.expect, summarize([runScenario(run, 1)]), 1)[0];
    expect(outcomeOf({ ...scenario, duration: 10_000_000 }).pass).toBe(true);
    const outcome = outcomeOf({ ...scenario, wholeRunsFor: undefined });
    expect([outcome.pass, formatOutcome(outcome, {} as never)]).toEqual([false, 'needs --no-skip']);
  });

  it('says so in a comparison too', () => {
    const comparison = {
      variants: [{ name: 'a' }],
      metrics: [{ name: 'policies.web.picks', asked: true }],
      scenario: {},
    };
    const runs = [{ variant: 0, seed: 1, metrics: { skippedSeconds: 5 } }];
    const { warnings } = withRunNotes(comparison as never, runs, new Map(), [compiled(counted())]).scenario;
    expect(warnings).toEqual([expect.stringContaining('policies.web.picks is left out where time was skipped')]);
  });

  it('has no mean of only those runs that skipped nothing', () => {
    const run = runScenario(compiled(counted()), 1);
    const skipping = { ...run, policies: { web: { withoutTotals: 1 } } };
    expect(metricsOf(summarize([run, skipping])).has('policies.web.picks')).toBe(false);
  });

  it('can be read without the plug-in', () => {
    const summary = summarize([runScenario(compiled(counted()), 1)]);
    const file = JSON.parse(
      JSON.stringify({ summary, families: storedFamilies(summary) }).replaceAll('picks', 'foreign'),
    );
    adoptStoredFamily(file.families[0]);
    expect(metricsOf(file.summary).get('policies.web.foreign')).toBe(1000);
  });
});

describe('mistakes', () => {
  it.each([
    [counted('typo'), 'typo records "pick", which is not among its `metrics`'],
    [counted('nan'), 'nan records NaN as "picks"'],
    [stored('kind: replicated-store, consensus: silent'), 'records "starts", which is not among its `metrics`'],
  ])('end a run (%#)', (text, message) => {
    expect(() => runScenario(compiled(text), 1)).toThrow(message);
  });

  it.each([
    [{ size: COUNT }, 'is a mean with the unit number in another algorithm'],
    [{ size: { ...autoscaler.metrics?.size, better: 'higher' } }, 'is better when lower in another algorithm'],
    [['picks'], 'must be an object'],
  ])('are refused in the declaration %j', (metrics, message) => {
    expect(() => registerBalancing({ ...balancer('wrong'), metrics: metrics as never })).toThrow(message);
  });

  it('include two algorithms of one service with the same metric', () => {
    expect(messagesOf(counted('counting, autoscaler: picky, scaling: {min: 1, max: 6}'))).toEqual([
      'counting and picky would both record policies.web.picks',
    ]);
  });
});

it('lets algorithms record in the testing library, also without a registration', async () => {
  const unregistered = protocol('unregistered', 'boots');
  checkBalancer(balancer('counting'), { numRuns: 5 });
  expect(() => checkBalancer(balancer('typo', 'pick'), { numRuns: 5 })).toThrow('records "pick"');
  checkAutoscaler(autoscaler, { numRuns: 5 });
  runTranscript('boot 3\n', unregistered);
  for (const algorithm of [unregistered, scheme]) {
    checkCluster(algorithm, { numRuns: 2 });
    await checkSystem(systemOfAlgorithm(algorithm), { numRuns: 2 });
  }
  await exploreCluster(unregistered, { replicas: 1 });
});
