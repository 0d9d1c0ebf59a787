/** Random settings of a consensus store whose load stays within its capacity. */
import fc from 'fast-check';

const oneOf = fc.constantFrom;

const drawn = fc.record({
  replicas: oneOf(3, 3, 5),
  hopMs: oneOf(0.5, 5, 40, 100),
  fsyncMs: oneOf(0.5, 5),
  rate: oneOf(30, 300, 1500),
  valueBytes: oneOf(100, 10_000),
  reads: oneOf(0, 50),
  /** The share of the leader's port, and of each disk, that the values take. 0: no limit. */
  portLoad: oneOf(0, 0, 0.5),
  diskLoad: oneOf(0, 0, 0.3),
  transport: oneOf('stream', 'datagram'),
  fault: oneOf('none', 'loss', 'returning follower', 'slow follower', 'membership change'),
  options: fc.record(
    {
      batchDelay: oneOf('0s', '2ms', '20ms'),
      maxInflight: oneOf(512, 512, 4),
      readMode: oneOf('read-index', 'lease', 'log', 'stale'),
      snapshotEvery: oneOf(10_000, 200),
      snapshotKeep: oneOf(5000, 50),
    },
    { noNullPrototype: true },
  ),
});

export type ConsensusSetting = typeof drawn extends fc.Arbitrary<infer T> ? T : never;

export const drawSettings = (count: number, seed: number): ConsensusSetting[] =>
  fc.sample(drawn, { numRuns: count, seed, unbiased: true });

/** n1 leads, and the clients are beside it. */
export function scenarioOf(setting: ConsensusSetting, consensus: string): object {
  const { replicas, hopMs, fsyncMs, rate, valueBytes, reads, portLoad, diskLoad, transport, fault, options } = setting;
  const voters = Array.from({ length: replicas }, (_, i) => `n${i + 1}`);
  // 1 kB stands for the headers and heartbeats of each request.
  const bandwidthFor = (load: number, copies: number) =>
    load === 0 ? undefined : `${Math.round((copies * rate * (valueBytes + 1000)) / load)}B/s`;
  const faults = {
    loss: voters.slice(1).map((node) => ({ 'link-loss': ['n1', node], share: '5%', at: '0s' })),
    'returning follower': [{ kill: 'n2', at: '0s', for: '1s' }],
    'slow follower': [{ 'slow-disk': 'n2', factor: 20, at: '0s' }],
  };
  return {
    duration: `${Math.max(3, 900 / rate)}s`,
    warmup: '10s',
    topology: {
      zones: Object.fromEntries(voters.map((node) => [`of-${node}`, { nodes: 1 }])),
      node: {
        bandwidth: bandwidthFor(portLoad, replicas),
        disk: { fsync: `${fsyncMs}ms`, bandwidth: bandwidthFor(diskLoad, 1) },
      },
      links: { 'cross-zone': { latency: `${hopMs}ms` } },
    },
    services: {
      store: {
        kind: 'replicated-store',
        consensus,
        transport,
        options: { ...options, leaderPreference: 'voter-order', leaderPreferenceDelay: '1s' },
        operations: fault === 'membership change' ? [{ at: '500ms', remove: 'n2' }] : [],
      },
    },
    clients: {
      users: {
        target: 'store',
        from: 'zone of-n1',
        arrivals: { schedule: [{ rate: '5/s' }, { at: '1ms', rate: `${rate}/s` }] },
        mix: { read: `${reads}%`, write: `${100 - reads}%` },
        valueSize: `${valueBytes}B`,
        keys: { uniform: 100 },
        timeout: '3s',
      },
    },
    faults: faults[fault as keyof typeof faults] ?? [],
  };
}
