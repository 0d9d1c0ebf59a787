/** Far from any limit, ten times the request rate at most doubles the events of an estimate. An exception tells the user its reason. */

import { describe, expect, it } from 'vitest';
import { consensusProtocols } from '../../../../src/algorithms/consensus/registry.ts';
import { replicationSchemes } from '../../../../src/algorithms/replication/registry.ts';
import { serviceKinds } from '../../../../src/engine/service-runtime/registry.ts';
import { chooseMethod } from '../../../../src/simulation/shortcuts/choose-method.ts';
import { planEstimates } from '../../../../src/simulation/shortcuts/incidents/plan-estimates.ts';
import { whyFullLoad } from '../../../../src/simulation/shortcuts/incidents/sample/reduce-load.ts';
import { runSample, trySample } from '../../../../src/simulation/shortcuts/incidents/sample/run-sample.ts';
import { breadth } from '../../../full.ts';
import { estimate, reasonOf, sampleOf, samplerOf, samplesIn, system } from './estimated.ts';

const RATE = 300;
/** Each of these takes half a minute or more, or is much like another. */
const SLOW =
  /^(cache|queue|autoscaler|quorum|epaxos|craq|chain|multi-paxos|raft.|shard|diurnal|closed loop at a store)/;
const POOL = { kind: 'pool', instances: 6, serviceTime: { exponential: '1ms' }, concurrency: 100 };
const BALANCER = { kind: 'load-balancer', instances: 2, target: 'web' };
const store = (replication: string, more = {}) => ({ kind: 'replicated-store', instances: 3, replication, ...more });
const AUTOSCALED = { ...POOL, autoscaler: { horizontal: { cpu: '50%' } }, scaling: { min: 6, max: 9 } };
const REGIONS = { regions: { us: { zones: ['a'] }, eu: { zones: ['b'] }, ap: { zones: ['c'] } } };

interface Case {
  /** Clients call `front`, and its machines crash. */
  readonly services: Record<string, { kind: string; [key: string]: unknown }>;
  readonly topology?: object;
  readonly users?: (rate: number) => object;
}

const SCHEMES = [...consensusProtocols.keys(), ...replicationSchemes.keys()];
const ofPool = (users: Case['users']): Case => ({ services: { front: POOL }, users });

const CASES: Record<string, Case> = {
  pool: { services: { front: POOL } },
  'load balancer': { services: { front: BALANCER, web: POOL } },
  cache: { services: { front: { kind: 'cache', instances: 2, origin: 'web', capacity: 5000 }, web: POOL } },
  'external service': {
    services: { front: { ...POOL, calls: [{ target: 'pay' }] }, pay: { kind: 'external', latency: '5ms' } },
  },
  'queue behind the fault': {
    services: {
      front: { ...POOL, calls: [{ target: 'orders' }] },
      orders: { kind: 'queue', instances: 3 },
      worker: { ...POOL, consumes: 'orders' },
    },
  },
  'autoscaler behind the fault': { services: { front: BALANCER, web: AUTOSCALED } },
  ...Object.fromEntries(SCHEMES.map((name) => [name, { services: { front: store(name) } }])),
  'raft across regions': { services: { front: store('raft') }, topology: REGIONS },
  'quorum across regions': { services: { front: store('quorum') }, topology: REGIONS },
  shards: { services: { front: store('raft', { shards: 4 }) } },
  'sharded store': {
    services: { front: { kind: 'sharded-store', instances: 4, ranges: 4, partitioning: 'hash' } },
    users: (rate) => ({ arrivals: { poisson: `${rate}/s` }, keys: { uniform: 10_000 } }),
  },
  'constant arrivals': ofPool((rate) => ({ arrivals: { constant: `${rate}/s` } })),
  'diurnal arrivals': ofPool((rate) => ({ arrivals: { diurnal: { low: `${rate / 2}/s`, high: `${1.5 * rate}/s` } } })),
  'closed loop': ofPool((rate) => ({ concurrency: 2 * rate, think: { exponential: '2s' } })),
  'closed loop at a store': {
    services: { front: store('raft') },
    users: (rate) => ({ concurrency: 2 * rate, think: '2s' }),
  },
};

const EXCEPTIONS: Record<string, Case & { readonly reason: string }> = {
  autoscaler: { services: { front: AUTOSCALED }, reason: 'the effect of "autoscaler" on front depends on the number' },
  'queue with partitions': {
    services: { front: { kind: 'queue', instances: 3, partitions: 12 } },
    reason: 'the effect of "partitions" on front depends on the number',
  },
  'file system': {
    services: { front: { kind: 'file-system', instances: 5, blocks: 100 } },
    reason: 'front is a file-system, which cannot be scaled down',
  },
  'worker group': {
    services: {
      front: store('raft'),
      workers: { kind: 'worker-group', instances: 2, store: 'front', election: 'client-go' },
    },
    reason: 'workers',
  },
  membership: {
    services: { front: POOL, members: { kind: 'membership', instances: 3, detector: 'swim' } },
    reason: 'members',
  },
  batch: {
    services: { front: POOL, grid: { kind: 'batch', instances: 3, scheduler: 'least-allocated' } },
    reason: 'grid',
  },
  bursts: {
    ...ofPool((rate) => ({ arrivals: { 'on-off': { rate: `${rate}/s`, on: '1h', off: '1h' } } })),
    reason: 'the arrivals of users cannot be thinned',
  },
  'few callers': { ...ofPool((rate) => ({ concurrency: 30, think: `${30_000 / rate}ms` })), reason: 'too few callers' },
};

const yearOf = ({ services, topology = { zones: ['a', 'b', 'c'] }, users }: Case, rate: number) =>
  system({
    topology,
    services,
    clients: {
      users: { target: 'front', timeout: '1s', ...(users?.(rate) ?? { arrivals: { poisson: `${rate}/s` } }) },
    },
    faults: [{ crash: 'each node of front', mtbf: { exponential: '90d' }, repair: '1min' }],
  });

function eventsOf(each: Case, rate: number): number {
  const estimations = estimate(yearOf(each, rate));
  expect(reasonOf(estimations)).toBeUndefined();
  return estimations[0].data.events;
}

describe('ten times the request rate', () => {
  const cases = Object.entries(CASES);

  it.each(breadth({ ci: cases.filter(([name]) => !SLOW.test(name)), full: cases }))(
    'at most doubles the events: %s',
    (_, each) => {
      expect(eventsOf(each, 10 * RATE) / eventsOf(each, RATE)).toBeLessThanOrEqual(2);
    },
  );

  it.each(Object.keys(EXCEPTIONS))('costs more for a reason that the user is told: %s', (name) => {
    const year = yearOf(EXCEPTIONS[name], 10 * RATE);
    const method = chooseMethod(year);
    const ofSamples = () => whyFullLoad(year, samplesIn(samplerOf(year, 20), /crash/)[0].disturbances, 'involved');
    expect(method.name === 'sequential' ? method.reason : ofSamples()).toContain(EXCEPTIONS[name].reason);
  });

  it('is tested for every kind of service that runs no plug-in', () => {
    const tested = Object.values({ ...CASES, ...EXCEPTIONS }).flatMap((each) => yearOf(each, RATE).services);
    const untested = [...serviceKinds.keys()].filter((name) => !tested.some(({ kind }) => kind === name));
    expect(untested).toEqual(['program']);
  });
});

describe('the limit of a sample', () => {
  it('also holds before the sample measures anything', () => {
    const task = sampleOf(
      system({ clients: { users: { target: 'web', arrivals: { poisson: '100/s' } } } }),
      /crash/,
      1,
    );
    const everyRequest = { ...task, scenario: { ...task.scenario, fastForward: 'never' as const } };
    expect(trySample({ ...everyRequest, eventsLimit: 1000 })).toBeUndefined();
    expect(trySample({ ...task, eventsLimit: 2 * runSample(task).events })).toEqual(runSample(task));
  });

  it('rules out the estimate with a reason', () => {
    const plan = planEstimates([system()], { precision: 0.1, samplesMax: 1 });
    const tasks = plan.next([]).value as readonly unknown[];
    expect(plan.next(tasks.map(() => undefined)).value).toEqual({
      reason: 'a sample needs more than 100,000,000 events',
    });
  });
});
