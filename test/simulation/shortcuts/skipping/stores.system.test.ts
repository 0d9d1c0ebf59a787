/** Every kind of store is skipped, and the state that grows with skipped writes grows as it does without skipping. */
import { describe, expect, it } from 'vitest';
import { metricsOf } from '../../../../src/engine/measure/metrics.ts';
import { summarize } from '../../../../src/engine/measure/summarize.ts';
import { runText } from '../../run-text.ts';

const REGIONS = '{regions: {r1: {nodes: 1}, r2: {nodes: 1}, r3: {nodes: 1}}}';
const PROBES = 'probes: {kind: probe, target: store, every: 1s}';
const ETCD = 'etcd: {kind: replicated-store, consensus: raft, options: {heartbeatInterval: 300ms}}';
const users = (keys: string, rate = '4/s'): string =>
  `users: {target: store, arrivals: {poisson: ${rate}}, mix: {read: 50%, write: 50%}, keys: {${keys}}}`;

interface Parts {
  readonly store: string;
  readonly services?: string;
  readonly topology?: string;
  readonly clients?: string;
  readonly faults?: string;
  readonly duration?: string;
  readonly more?: string;
}

const textOf = ({
  store,
  services = '',
  topology = '{nodes: 3}',
  clients = PROBES,
  faults = '',
  duration = '10min',
  more = '',
}: Parts) => `
name: stores
duration: ${duration}
topology: ${topology}
services: {store: {kind: replicated-store, ${store}}, ${services}}
clients: {${clients}}
faults: [${faults}]
${more}`;

/** Expects each metric to be positive and to agree within its relative tolerance, while skipping saves most events. */
function expectAgreement(parts: Parts, tolerances: Readonly<Record<string, number>>): void {
  const runs = [true, false].map((skip) => runText(textOf(parts), 1, { skip }));
  const [skipped, simulated] = runs.map((run) => metricsOf(summarize([run])));
  for (const [name, tolerance] of Object.entries(tolerances)) {
    const [value, expected] = [skipped.get(name) ?? Number.NaN, simulated.get(name) ?? Number.NaN];
    expect(Math.abs(value / expected - 1), `${name}: ${value} for ${expected}`).toBeLessThanOrEqual(tolerance);
  }
  expect(runs[0].events).toBeLessThan(0.6 * runs[1].events);
}

describe('a month with crashes', () => {
  it.each<[string, string?]>([
    ['consensus: multi-paxos, shards: 8'],
    ['replication: primary-backup, options: {acknowledge: semi-synchronous, reads: any}'],
    ['replication: chain'],
    ['replication: quorum'],
    ['replication: epaxos'],
    ['replication: craq, configuration: etcd', ETCD],
    ['replication: primary-backup, configuration: etcd, options: {failsafeMode: false}', ETCD],
    ['consensus: raft, stateMachine: lock-service', 'workers: {kind: worker-group, store: store, election: zookeeper}'],
  ])('is skipped across regions: %s', (store, services) => {
    const faults = '{crash: a random node, every: 10d, for: 1h}';
    const run = runText(textOf({ store, services, topology: REGIONS, faults, duration: '30d' }));
    expect(run.violations).toEqual([]);
    expect(run.virtualSeconds - run.skippedSeconds).toBeLessThan(600);
  });
});

describe('a replica that returns', () => {
  const faults = '{crash: n2, at: 1min, for: 8min}';

  it.each([
    ['log entries', 'replication: chain'],
    // The bytes drop at each snapshot, so the random number of writes, about 1,140, must not be near a multiple of the interval.
    ['a snapshot', 'replication: craq, options: {snapshotEvery: 700, logKept: 10}'],
    ['hints', 'replication: quorum'],
    ['a merged snapshot', 'replication: epaxos, options: {snapshotEvery: 200, logKept: 10}'],
    ['hints within their window', 'replication: quorum, options: {handoff: strict, hintWindow: 3min}'],
  ])('catches up on as many bytes: %s', (_, store) => {
    const bytes = [true, false].map((skip) => {
      let sum = 0;
      runText(textOf({ store, clients: users('uniform: 1000'), faults }), 1, {
        skip,
        watch: (trace) =>
          trace.subscribe('protocol', ({ event }) => {
            if (event.type === 'caught-up') sum += event.bytes;
          }),
      });
      return sum;
    });
    expect(Math.abs(bytes[0] / bytes[1] - 1)).toBeLessThan(0.12);
  });

  it('gets a snapshot of the full size if the log is compacted during its catch-up', () => {
    const clients = `${PROBES}, users: {target: store, arrivals: {constant: 1/s}, mix: {write: 100%}, keys: {uniform: 1000}}`;
    const store = 'replication: chain, options: {snapshotEvery: 20, logKept: 2}';
    const faults = '{partition: [n1, n2], at: 484s, for: 16s}';
    expectAgreement({ store, topology: REGIONS, clients, faults }, { 'stores.store.catchUpBytes': 0.05 });
  });

  it('needs as many round trips for the chunks of a snapshot', () => {
    const store = 'replication: primary-backup, options: {snapshotEvery: 600, logKept: 10, copyChunk: 16KiB}';
    const parts = {
      store,
      topology: REGIONS,
      clients: users('uniform: 1000'),
      faults: faults.replace('n2', 'a follower of store'),
    };
    expectAgreement(parts, { 'stores.store.catchUpSeconds': 0.1 });
  });

  it('serves stale reads of the keys that it has missed', () => {
    const store =
      'replication: quorum, options: {readQuorum: 1, handoff: off, antiEntropyInterval: 0, readRepair: false}';
    const parts = {
      store,
      clients: users('uniform: 1000'),
      faults: '{crash: n2, at: 1min, for: 17min}',
      duration: '20min',
    };
    expectAgreement(parts, { 'stores.store.staleReads': 0.25, 'stores.store.secondsBehind': 0.25 });
  });
});

it.each([
  'consensus: raft, options: {heartbeatInterval: 300ms}',
  'consensus: raft, shards: 2, options: {heartbeatInterval: 300ms}',
  'replication: quorum',
  'replication: epaxos',
])('the loss of all disks loses the skipped writes too: %s', (store) => {
  const parts = { store, clients: users('uniform: 1000'), faults: '{wipe: all nodes, at: 9min, for: 1s}' };
  expectAgreement(parts, { 'stores.store.lostWrites': 0.1 });
});

it('the slow syncs that a run stops for are not taken as typical latencies', () => {
  const clients = PROBES.replace('1s', '1s, timeout: 200ms');
  const metrics = metricsOf(
    summarize([runText(textOf({ store: 'replication: primary-backup', clients, duration: '30d' }))]),
  );
  expect(metrics.get('latency.probes.write.max')).toBeGreaterThan(0.1);
  expect(metrics.get('latency.probes.write.p99')).toBeLessThan(0.04);
});

it('utilization is sampled anew after maintenance has changed the speed of the cores', () => {
  const parts = {
    store:
      'consensus: raft, options: {heartbeatInterval: 300ms, leaderPreference: voter-order, leaderPreferenceDelay: 3s}',
    more: 'maintenance: {swap: {at: 3min, nodes: n1..n3, takes: 2s, speed: 4}}',
  };
  expectAgreement(parts, { 'services.store.utilization': 0.05 });
});

it('a replica that has left its store has no idle core time in skipped time', () => {
  const store = 'consensus: raft, options: {heartbeatInterval: 300ms}, nodes: n1, operations: [{at: 22s, run-on: n2}]';
  const text = textOf({
    store,
    topology: '{nodes: 2}',
    clients: `${PROBES.replace('1s', '7s')}, ${users('uniform: 10', '12/min')}`,
  });
  const [skipped, simulated] = [true, false].map((skip) => runText(text, 1, { skip }));
  expect(skipped.skippedSeconds).toBeGreaterThan(300);
  expect(skipped.load.store[0].busyShare / simulated.load.store[0].busyShare).toBeCloseTo(1, 1);
});

it('a worker group writes as often, and causes as much load', () => {
  const parts = {
    store: 'consensus: raft, options: {heartbeatInterval: 300ms}',
    services: 'workers: {kind: worker-group, store: store, election: client-go}',
    clients: PROBES.replace('1s', '5s'),
    faults: '{crash: leader of workers, at: 2min, for: 4min}',
  };
  const tolerances = {
    'elections.workers.writes': 0.02,
    'elections.workers.leaderless': 0.3,
    'load.store.mean': 0.05,
  };
  expectAgreement(parts, tolerances);
});

it.each([
  ['while a key has too few copies', { faults: '{crash: n1 and n2, at: 10s, for: 1h}' }],
  ['while wall clocks drift apart', { topology: '{nodes: 3, node: {clock: {drift: 100ppm}}}' }],
])('a quorum store is not skipped %s', (_, parts) => {
  const run = runText(textOf({ store: 'replication: quorum', clients: users('uniform: 10', '1/s'), ...parts }));
  expect(run.skippedSeconds).toBeLessThan(10);
});

describe('the load of a chain', () => {
  const chain = {
    store: 'replication: chain, nodes: [n1, n2]',
    clients: 'users: {target: store, arrivals: {constant: 2/s}, mix: {read: 50%, write: 50%}}',
  };

  it('does not count the requests of an outage for the steady state before it', () => {
    // The detector takes a while to notice the crash. Meanwhile the clients are held back in vain, and the head serves everything.
    const services = 'members: {kind: membership, detector: {phi-accrual: {estimate: exponential}}}';
    const text = textOf({
      ...chain,
      services,
      faults: '{crash: n2, at: 1min, for: 2min}',
      more: 'controlPlane: kubernetes',
    });
    const states: string[] = [];
    const { load } = runText(text, 1, { watch: (trace) => trace.subscribe('skip', ({ state }) => states.push(state)) });
    expect(states).toContain('');
    expect(load.store.map(({ requests }) => Math.round(requests / 20))).toEqual([12, 48]);
  });

  it('counts a write once, although a tail that has caught up may answer it again', () => {
    const text = textOf({
      ...chain,
      topology: '{zones: {a: {nodes: 1}, b: {nodes: 1}}}',
      clients: 'users: {target: store, arrivals: {constant: 2/s}, mix: {write: 100%}}',
      faults: [1, 2, 3].map((minute) => `{crash: n2, at: ${minute}min, for: 40s}`).join(),
      duration: '4min',
    });
    for (const seed of [1, 2, 3]) {
      const [head, tail] = runText(text, seed, { skip: false }).load.store;
      expect((head.requests + tail.requests) / (2 * 240)).toBeCloseTo(1, 1);
    }
  });
});
