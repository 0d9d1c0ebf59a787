/** Whatever a real deployment gets by chance must differ between seeds, or a comparison takes one accident for an effect. */

import { describe, expect, it } from 'vitest';
import { alertingRules } from '../../../src/algorithms/alerting/registry.ts';
import { autoscalingAlgorithms } from '../../../src/algorithms/autoscaling/registry.ts';
import { balancingAlgorithms } from '../../../src/algorithms/balancing/registry.ts';
import { blockPlacements } from '../../../src/algorithms/block-placement/registry.ts';
import { blockRepairs } from '../../../src/algorithms/block-repair/registry.ts';
import { cachePolicies } from '../../../src/algorithms/caching/registry.ts';
import { clientLibraries } from '../../../src/algorithms/client-library/registry.ts';
import { consensusProtocols } from '../../../src/algorithms/consensus/registry.ts';
import { detectionAlgorithms } from '../../../src/algorithms/detection/registry.ts';
import { electionRecipes } from '../../../src/algorithms/election/registry.ts';
import { rangePlacements } from '../../../src/algorithms/range-placement/registry.ts';
import { replicationSchemes } from '../../../src/algorithms/replication/registry.ts';
import { schedulingAlgorithms } from '../../../src/algorithms/scheduling/registry.ts';
import { stateMachines } from '../../../src/algorithms/state-machine/registry.ts';
import { regularizedBeta } from '../../../src/core/maths/regularized-beta.ts';
import { pairedDifference } from '../../../src/simulation/compare/paired-difference.ts';
import { LEVEL } from '../../../src/simulation/compare/rank.ts';
import { runMetrics } from '../../../src/simulation/run-metrics.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { breadth, sampled } from '../../full.ts';
import { runText, scenarioOf } from '../run-text.ts';

const SEEDS = 5;
const TRIALS = breadth({ ci: 3, full: 20 });

/** `NAME` stands for the name of the service, which also names its nodes and its random streams. */
const scenario = (duration: string, service: string, ...rest: string[]): string =>
  [`name: chance\nduration: ${duration}\nwarmup: 1s\nservices:\n  NAME: {${service}}`, ...rest].join('\n');

const users = (rate: number, keys = '{uniform: 1000}'): string =>
  `clients: {users: {target: NAME, arrivals: {poisson: ${rate}/s}, keys: ${keys}}}`;

const CRASH = 'faults: [{crash: 1 random nodes of NAME, at: 1s}]';

type Family = readonly [registry: ReadonlyMap<string, unknown>, metric: string, text: (algorithm: string) => string];

const FAMILIES: readonly Family[] = [
  [
    balancingAlgorithms,
    'load.NAME.cv',
    (name) =>
      scenario('1s', `kind: pool, instances: 4, serviceTime: 1ms, balancer: ${name}`, users(200, '{uniform: 8}')),
  ],
  [
    autoscalingAlgorithms,
    'latency.users.call.mean',
    (name) =>
      scenario(
        '1min',
        `kind: pool, serviceTime: 100ms, autoscaler: ${name === 'scheduled' ? "{scheduled: {plan: '00:00 2'}}" : name}, scaling: {min: 1, max: 3}`,
        users(3),
      ),
  ],
  [
    cachePolicies,
    'load.NAME.cv',
    (name) =>
      scenario(
        '1s',
        `kind: cache, instances: 3, origin: db, capacity: 4, policy: ${name}`,
        '  db: {kind: pool, instances: 1, serviceTime: 1ms}',
        users(100, '{uniform: 16}'),
      ),
  ],
  [
    consensusProtocols,
    'latency.users.read.mean',
    (name) => scenario('3s', `kind: replicated-store, instances: 3, consensus: ${name}`, users(10)),
  ],
  [
    replicationSchemes,
    'latency.users.read.mean',
    (name) => scenario('3s', `kind: replicated-store, instances: 5, replication: ${name}`, users(10)),
  ],
  [
    rangePlacements,
    'load.NAME.cv',
    (name) => scenario('3s', `kind: sharded-store, instances: 4, ranges: 2, placement: ${name}`, users(10)),
  ],
  [
    detectionAlgorithms,
    'detection.NAME.firstSuspicion.mean',
    (name) => scenario('30s', `kind: membership, instances: 4, detector: ${name}`, CRASH),
  ],
  [
    electionRecipes,
    'elections.NAME.leaderless',
    (name) =>
      scenario(
        '4s',
        `kind: worker-group, instances: 2, store: db, election: ${name}`,
        '  db: {kind: replicated-store, instances: 3, consensus: raft, stateMachine: lock-service}',
      ),
  ],
  [
    blockPlacements,
    'files.NAME.underReplicatedTime',
    (name) => scenario('20min', `kind: file-system, instances: 6, blocks: 30, placement: ${name}`, CRASH),
  ],
  [
    blockRepairs,
    'files.NAME.underReplicatedTime',
    (name) => scenario('20min', `kind: file-system, instances: 6, blocks: 30, repair: {order: ${name}}`, CRASH),
  ],
  [
    schedulingAlgorithms,
    'batches.NAME.response.all.mean',
    (name) =>
      scenario(
        '20s',
        `kind: batch, instances: 2, scheduler: ${name}`,
        'jobs: {all: {target: NAME, arrivals: {poisson: 1/s}, runtime: {exponential: 2s}}}',
      ),
  ],
  [
    clientLibraries,
    'latency.users.read.mean',
    (name) =>
      scenario('3s', `kind: replicated-store, instances: 3, consensus: raft, clientLibrary: ${name}`, users(10)),
  ],
  [
    stateMachines,
    'latency.users.read.mean',
    (name) => scenario('3s', `kind: replicated-store, instances: 3, consensus: raft, stateMachine: ${name}`, users(10)),
  ],
  [
    alertingRules,
    'alerts.NAME.timeToDetect.mean',
    (name) =>
      scenario(
        '15min',
        'kind: pool, instances: 1, serviceTime: 1ms',
        'clients: {users: {target: NAME, arrivals: {poisson: 0.2/s}}, probes: {kind: probe, target: NAME, every: 10s}}',
        `alerts: {NAME: ${alertingRules.get(name)?.example}}`,
        CRASH,
      ),
  ],
];

function valuesOf(text: string, metric: string, name: string, firstSeed: number, seeds = SEEDS): number[] {
  const parsed = scenarioOf(text.replaceAll('NAME', name));
  return Array.from({ length: seeds }, (_, i) => {
    const metrics = runMetrics(runScenario(parsed, firstSeed + i));
    expect(Object.keys(metrics).filter((each) => each.includes(name) || each.includes('users'))).toContain(
      metric.replace('NAME', name),
    );
    return metrics[metric.replace('NAME', name)];
  });
}

/** The chance of at least `count` significant trials if each is significant with the chance `LEVEL`. */
const chanceOf = (count: number, trials: number): number =>
  count === 0 ? 1 : regularizedBeta(LEVEL, count, trials - count + 1);

describe('two variants that differ only in names', () => {
  const all: boolean[] = [];
  const cases = FAMILIES.flatMap(([registry, metric, text]) =>
    [...registry.keys()].map((name) => [name, metric, text(name)]),
  );

  it.each(sampled(cases, 4))('are rarely significantly different with %s (%s)', (_, metric, text) => {
    const first = SEEDS * TRIALS * cases.findIndex((each) => each[2] === text);
    const trials = Array.from({ length: TRIALS }, (_, trial) => {
      const [a, b] = ['one', 'other'].map((name) => valuesOf(text, metric, name + trial, first + trial * SEEDS));
      return pairedDifference(a, b)!.p <= LEVEL;
    });
    all.push(...trials);
    expect(chanceOf(trials.filter(Boolean).length, TRIALS)).toBeGreaterThan(0.05 / cases.length);
  });

  it('are significantly different in no more than about 5% of all trials', () => {
    expect(chanceOf(all.filter(Boolean).length, all.length)).toBeGreaterThan(0.01);
  });
});

describe('the seed decides', () => {
  it.each([
    ...[...balancingAlgorithms.values()]
      .filter(({ hashesKey }) => hashesKey)
      .map(({ name }) => `kind: pool, serviceTime: 10us, balancer: ${name}`),
    'kind: replicated-store, replication: quorum, options: {copies: 1, writeQuorum: 1, readQuorum: 1}',
  ])('which node has the only key (%s)', (service) => {
    const text = scenario('2s', `${service}, instances: 5`, users(50, '{uniform: 1}')).replaceAll('NAME', 'db');
    const busiest = [1, 2, 3, 4, 5, 6].map(
      (seed) => runText(text, seed).load.db.reduce((a, b) => (b.busyShare > a.busyShare ? b : a)).id,
    );
    expect(new Set(busiest).size).toBeGreaterThan(1);
  });

  it('which alternative of a call has the only key', () => {
    const pool = 'kind: pool, instances: 1, serviceTime: 1ms';
    const router = `${pool}, calls: [{oneOf: [{target: a}, {target: b}], by: key}]`;
    const text = scenario('1s', router, `  a: {${pool}}\n  b: {${pool}}`, users(20, '{uniform: 1}'));
    const isCalled = [1, 2, 3, 4, 5, 6, 7, 8].map(
      (seed) => runMetrics(runText(text, seed))['services.a.throughput'] > 0,
    );
    expect(new Set(isCalled).size).toBe(2);
  });

  it('the phase of the evaluation of alerts', () => {
    const [, metric, text] = FAMILIES.find(([registry]) => registry === alertingRules)!;
    const times = valuesOf(text('expr').replace('every: 10s', 'every: 1s'), metric, 'db', 1, 8);
    expect(new Set(times.map((time) => Math.round(time / 3) % 5)).size).toBeGreaterThan(2);
  });

  it('the phase of the beacons of a replication scheme', () => {
    const service =
      'kind: replicated-store, instances: 3, replication: primary-backup, options: {heartbeatInterval: 200ms}';
    const times = valuesOf(
      scenario('40s', service, 'faults: [{crash: leader of NAME, at: 5s}]'),
      'failover.NAME.max',
      'db',
      1,
      10,
    );
    expect(Math.max(...times) - Math.min(...times)).toBeGreaterThan(0.1);
  });
});
