/** Blame goes to the fault that keeps a service down, and not to one that only happens to be there. */
import { describe, expect, it } from 'vitest';
import type { CauseGroup } from '../../../../src/engine/measure/causes/attribution.ts';
import { resultOfText } from '../../../simulation/run-text.ts';

function tablesOf(service: string, faults: string, load = 'arrivals: {constant: 5/s}', topology = '') {
  const { causes } = resultOfText(`name: overlap
duration: 70s
warmup: 5s
topology: {nodes: 3, ${topology}}
services: {s: {${service}}}
clients: {users: {target: s, timeout: 1s, ${load}}, probes: {kind: probe, target: s, every: 1s, timeout: 1s}}
faults: [${faults}]`).summary;
  return [causes!.downtime, causes!.lostRequests];
}

const shareOf = (groups: readonly CauseGroup[], name: string): number =>
  groups.find((group) => group.name === name)?.share ?? 0;

const STORES = ['consensus: raft', 'consensus: multi-paxos', 'replication: primary-backup', 'replication: quorum'].map(
  (how) => `kind: replicated-store, ${how}`,
);

describe.each([
  ...STORES,
  'kind: pool, serviceTime: 1ms',
  'kind: sharded-store, ranges: 2',
  'kind: file-system, blocks: 10',
])('with %s', (service) => {
  it('a fault within the outage of another gets no blame', () => {
    const faults = '{name: first, crash: nodes of s, at: 5s, for: 40s}, {name: idle, stop: n1, at: 10s, for: 25s}';
    for (const { bySource } of tablesOf(service, faults)) expect(shareOf(bySource, 'first')).toBeGreaterThan(0.95);
  });

  it('a fault that has ended passes the blame to the one that remains', () => {
    const faults =
      '{name: first, crash: nodes of s, at: 5s, for: 10s}, {name: second, crash: nodes of s, at: 10s, for: 45s}';
    for (const { bySource } of tablesOf(service, faults)) expect(shareOf(bySource, 'second')).toBeGreaterThan(0.7);
  });
});

const WRITES = 'arrivals: {constant: 40/s}, mix: {write: 100%}, keys: {uniform: 300}, valueSize: 10kB';

it.each(STORES.slice(0, 3))('disks that fill up are not blamed on a stopped follower (%s)', (service) => {
  for (const { byCause, bySource } of tablesOf(
    service,
    '{stop: a follower of s, at: 1s}',
    WRITES,
    'node: {disk: {capacity: 12MB}}',
  )) {
    expect(shareOf(byCause, 'disk full')).toBeGreaterThan(0.9);
    expect(shareOf(bySource, 'no fault')).toBeGreaterThan(0.9);
  }
});

// n3 returns 1 s before n2 stops, and its snapshot of 3 MB takes 3 s.
it('a majority that needs a replica that still gets its snapshot has the cause replica lag', () => {
  const service = `${STORES[0]}, options: {snapshotEvery: 40, snapshotKeep: 10, leaderPreference: voter-order}`;
  const faults = '{stop: n3, at: 30s, for: 9s}, {stop: n2, at: 40s}';
  for (const { byCause } of tablesOf(service, faults, WRITES, 'links: {same-zone: {bandwidth: 1MB/s}}'))
    expect([byCause[0].name, shareOf(byCause, 'unknown')]).toEqual(['replica lag', 0]);
});

describe.each([
  'kind: pool, waitTime: 700ms, concurrency: 1',
  'kind: pool, serviceTime: 700ms',
  `${STORES[0]}, cpu: {request: 300ms}`,
  'kind: sharded-store, ranges: 1, cpu: {request: 300ms}',
])('the overload of %s', (service) => {
  it.each([
    'clock-skew: n1, by: 1ms, at: 0s',
    'clock-jump: n1, by: 1ms, at: 0s',
    'clock-drift: nodes of s, at: 0s',
    'delay: [nodes of s], by: 1ms, at: 0s',
    'delay: [nodes of s], by: 20ms, at: 30s',
    'link-loss: [nodes of s], share: 0.01%, at: 30s',
    ...(service.includes('pool') ? ['slow-disk: nodes of s, at: 0s'] : []),
  ])('is not blamed on {%s}', (fault) => {
    for (const { bySource } of tablesOf(service, `{${fault}}`, undefined, 'node: {cores: 1}'))
      expect(shareOf(bySource, 'no fault')).toBe(1);
  });
});

it.each([
  ['pushes responses past their timeout', 'waitTime: 990ms', '10ms'],
  ['exceeds the timeout', 'waitTime: 1ms', '2s'],
])('a delay that %s is blamed', (_, time, by) => {
  const fault = `{name: slow, delay: [nodes of s], by: ${by}, at: 30s, for: 20s}`;
  const [, { bySource }] = tablesOf(
    `kind: pool, concurrency: 100, ${time}`,
    fault,
    'arrivals: {constant: 5/s}, retry: none',
  );
  expect(shareOf(bySource, 'slow')).toBe(1);
});

describe.each(['pause: nodes of db', 'partition: [nodes of db]'])('{%s} two tiers down', (fault) => {
  it.each([
    ['a tier that works', 'waitTime: 200ms, concurrency: 100', false],
    ['a tier whose slots are taken', 'serviceTime: 1ms, concurrency: 1', false],
    ['a parallel call', 'serviceTime: 1ms, concurrency: 100', true],
  ])('is blamed through %s, and an optional call is not', (_, api, parallel) => {
    const { causes } = resultOfText(`name: optional
duration: 30s
services:
  web: {kind: pool, instances: 1, serviceTime: 1ms, concurrency: 100, calls: [{target: ads, required: false, timeout: 700ms, retry: none}, {target: api, parallel: ${parallel}}]}
  ads: {kind: pool, instances: 1, serviceTime: 1ms}
  api: {kind: pool, instances: 1, ${api}, calls: [{target: db}]}
  db: {kind: pool, instances: 1, serviceTime: 1ms}
clients: {users: {target: web, arrivals: {constant: 5/s}, timeout: 1s, retry: none}}
faults: [{name: optional, pause: nodes of ads, at: 1s}, {name: required, ${fault}, at: 5s}]`).summary;
    expect(shareOf(causes!.lostRequests.bySource, 'required')).toBeGreaterThan(0.95);
  });
});

describe.each(['kind: pool, waitTime: 20ms', STORES[0]])('after an optional call has timed out, with %s', (db) => {
  const sourcesOf = (timeout: string, faults: string): readonly CauseGroup[] =>
    resultOfText(`name: optional
duration: 30s
services:
  web: {kind: pool, instances: 1, serviceTime: 1ms, concurrency: 100, calls: [{target: ads, required: false, timeout: ${timeout}, retry: none}, {target: db}]}
  ads: {kind: pool, instances: 1, serviceTime: 1ms}
  db: {instances: 1, ${db}}
clients: {users: {target: web, arrivals: {constant: 5/s}, timeout: 1s, retry: none}}
faults: [{name: optional, pause: nodes of ads, at: 1s}, ${faults}]`).summary.causes!.lostRequests.bySource;

  it('a required service that is down gets the blame', () => {
    const sources = sourcesOf('700ms', '{name: required, pause: nodes of db, at: 5s}');
    expect(shareOf(sources, 'required')).toBeGreaterThan(0.95);
  });

  it('a required service that is only left too little time gets none', () => {
    expect(shareOf(sourcesOf('998ms', ''), 'optional')).toBe(1);
  });
});

it('the loss of a leader that cannot be replaced keeps the blame when its backups fail too', () => {
  const faults = '{name: leader, crash: n1, at: 10s}, {pause: n2 and n3, at: 12s}';
  for (const { bySource } of tablesOf(`${STORES[2]}, options: {failover: manual}`, faults))
    expect(shareOf(bySource, 'leader')).toBe(1);
});

it('a caller that is cut off does not blame an isolated backup', () => {
  const { causes } = resultOfText(`name: cut
duration: 30s
topology: {zones: {a: {nodes: 1}, b: {nodes: 1}, c: {nodes: 1}}}
services: {db: {kind: replicated-store, product: patroni, settings: {synchronous_mode: false}}}
clients: {probes: {kind: probe, target: db, every: 1s, timeout: 1s}}
faults: [{isolate: n3, at: 6s}, {name: cut, partition: zone c, at: 9s, for: 8s}]`).summary;
  expect(shareOf(causes!.downtime.bySource, 'cut')).toBe(1);
});

describe('a fault that joins an overload', () => {
  const lossesWith = (service: string, fault: string) =>
    resultOfText(`name: standing
duration: 1min
services:
  s: {kind: pool, instances: 1, node: {cores: 1}, ${service}, calls: [{target: db}]}
  db: {instances: 3, ${STORES[0]}}
clients: {users: {target: s, arrivals: {poisson: 20/s}, timeout: 1s, retry: none}}
faults: [${fault && `{name: joins, ${fault}}`}]`).summary.causes!.lostRequests;

  describe.each(['serviceTime: 200ms', 'waitTime: 200ms, concurrency: 1', 'serviceTime: 1ms, rateLimit: 5/s'])(
    'of %s',
    (service) => {
      it.each([
        'crash: a follower of db, at: 0s',
        'pause: s-1, at: 20s, for: 10ms',
        'bandwidth: [s-1], rate: 100MB/s, at: 20s',
        'slow-cpu: s-1, factor: 2, at: 20s',
      ])('gets almost no blame if it adds nothing: {%s}', (fault) => {
        expect(shareOf(lossesWith(service, fault).bySource, 'no fault')).toBeGreaterThan(0.95);
      });
    },
  );

  it('is blamed for what it adds', () => {
    const service = 'serviceTime: 55ms, concurrency: 1, queue: {limit: 2}';
    const { total, bySource } = lossesWith(service, 'slow-cpu: s-1, factor: 4, at: 20s');
    const added = total - lossesWith(service, '').total;
    expect(Math.abs((total * shareOf(bySource, 'joins')) / added - 1)).toBeLessThan(0.25);
  });
});

it.each([
  ['partition: [n1]', 'kill: n1'],
  ['partition: [n1]', 'partition: [n1], for: 20s'],
  ['crash: n1', 'rolling-restart: n1, down: 10s, gap: 10s'],
])('{%s} keeps the blame for one server when {%s} joins it', (first, second) => {
  const faults = `{name: first, ${first}, at: 5s}, {${second}, at: 15s}`;
  const [, { bySource }] = tablesOf('kind: pool, serviceTime: 1ms', faults, 'arrivals: {constant: 5/s}, retry: none');
  expect(shareOf(bySource, 'first')).toBe(1);
});

it('a configuration store that is cut off gets the blame once a paused leader has resumed', () => {
  const { causes } = resultOfText(`name: keeper
duration: 70s
services:
  keeper: {instances: 3, ${STORES[0]}, stateMachine: lock-service}
  db: {kind: replicated-store, instances: 3, replication: chain, configuration: keeper}
clients: {probes: {kind: probe, target: db, every: 1s, timeout: 1s}}
faults: [{name: cut, partition: nodes of keeper, at: 5s}, {pause: leader of db, at: 6s, for: 15s}]`).summary;
  expect(shareOf(causes!.downtime.bySource, 'cut')).toBeGreaterThan(0.7);
});

it('denied probes are not blamed on a replica that is down', () => {
  const { causes } = resultOfText(`name: denied
duration: 40s
services: {db: {instances: 3, ${STORES[3]}}}
clients: {probes: {kind: probe, target: db, every: 1s, timeout: 5s}}
security: {access: {db: {permissions: {probes: all}, revoke: {probes: 20s}}}}
faults: [{stop: db-3, at: 5s}]`).summary;
  expect(shareOf(causes!.downtime.bySourceKind, 'revocation')).toBe(1);
});

it.each(['pause: leader of s, at: 10s, for: 30s', 'bridge: n3, at: 12s, for: 2s'])(
  'stalled disks of a sharded store are blamed rather than {%s}',
  (other) => {
    const faults = `{name: disks, slow-disk: nodes of s, factor: 1000, stall: 5s, at: 10s}, {${other}}`;
    for (const { bySource } of tablesOf(
      'kind: sharded-store, ranges: 2',
      faults,
      'arrivals: {constant: 5/s}, mix: {write: 100%}',
    ))
      expect(shareOf(bySource, 'disks')).toBeGreaterThan(0.85);
  },
);

it('a disk stall during a backup is blamed on the slow disks, and not on a later fault', () => {
  const { causes } = resultOfText(`name: backup
duration: 1min
services: {db: {kind: sharded-store, instances: 3, ranges: 1, node: {disk: {bandwidth: 50MB/s}}}}
clients: {users: {target: db, arrivals: {constant: 2/s}, mix: {write: 100%}, timeout: 1s}}
backups: {db: {size: 200MB, full: 10s}}
faults: [{name: disks, slow-disk: nodes of db, factor: 1000, stall: 5s, at: 5s}, {bridge: db-3, at: 7s, for: 100ms}]`).summary;
  expect(shareOf(causes!.lostRequests.bySource, 'disks')).toBeGreaterThan(0.95);
});

describe('of several faults that take replicas away', () => {
  const lostBy = (text: string) =>
    resultOfText(`name: overlap\nduration: 40s\nruns: 1\n${text}`).summary.causes!.lostRequests.bySource;

  it('each is blamed for the requests to its own ranges', () => {
    const bySource = lostBy(`services: {db: {kind: sharded-store, instances: 7, ranges: 21, replicas: 7}}
clients: {users: {target: db, arrivals: {poisson: 60/s}, keys: {uniform: 10000}, timeout: 1s, retry: none}}
faults: [{name: a, crash: db-1, at: 10s}, {name: b, pause: db-2, at: 10s}, {name: c, isolate: db-3, at: 10s}]`);
    for (const name of ['a', 'b', 'c']) expect(shareOf(bySource, name)).toBeGreaterThan(0.15);
  });

  it.each(['disk-full', 'isolate'])('the one that ends the quorum is blamed, also if it is %s', (fault) => {
    const bySource = lostBy(`services:
  api: {kind: pool, instances: 1, serviceTime: 1ms, concurrency: 500, calls: [{target: db, write: true}]}
  db: {kind: replicated-store, instances: 3, replication: quorum, options: {handoff: strict}}
clients: {users: {target: api, arrivals: {poisson: 10/s}, timeout: 3s, retry: none}}
faults: [{pause: db-1, at: 1s}, {name: last, ${fault}: db-2, at: 15s}]`);
    expect(shareOf(bySource, 'last')).toBeGreaterThan(0.8);
  });

  it('the one that ends the quorum of the configuration store is blamed, and not one of a former member', () => {
    const bySource = lostBy(`services:
  etcd: {kind: replicated-store, instances: 3, consensus: raft}
  db: {kind: replicated-store, instances: 3, replication: chain, configuration: etcd, options: {heartbeatInterval: 500ms, failureTimeout: 2s}}
clients: {users: {target: db, arrivals: {poisson: 10/s}, timeout: 1s, retry: none}}
faults: [{pause: etcd-1, at: 1s}, {pause: db-3, at: 5s}, {name: last, crash: etcd-2, at: 15s}]`);
    expect(shareOf(bySource, 'last')).toBeGreaterThan(0.8);
  });
});

it.each(['disk-full', 'lost-fsync'])('%s gets no blame for the restart of a pool, which uses no disk', (fault) => {
  const { causes } = resultOfText(`name: shared
duration: 40s
topology: {nodes: 3}
services:
  db: {kind: replicated-store, consensus: raft}
  web: {kind: pool, serviceTime: 1ms, startUp: {readiness: 8s}}
clients:
  writer: {kind: probe, target: db, every: 1s}
  users: {target: web, timeout: 1s, arrivals: {constant: 5/s}}
faults: [{${fault}: all nodes, at: 5s}, {name: restart, kill: all nodes, at: 10s, for: 5s}]`).summary;
  expect(shareOf(causes!.lostRequests.bySource, 'restart')).toBe(1);
});
