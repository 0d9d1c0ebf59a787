/** Downtime and lost requests are traced through the tiers to a service, a cause and a fault source. */
import { describe, expect, it } from 'vitest';
import { lookUpMetric } from '../../../../src/engine/measure/metrics.ts';
import { fault, labels, type Parts, run, shop } from './shop.ts';

describe('a failure behind the first tier', () => {
  it.each<[string, Parts]>([
    ['db: leader crash (crash of n5)', { more: fault('crash: n5') }],
    ['db: loss of quorum (crash of n5 and n6)', { more: fault('crash: n5 and n6') }],
    ['web: too few replicas (crash of the web nodes)', { more: fault('crash: nodes of web') }],
    ['web: replica down (crash of n3)', { more: fault('crash: n3') }],
    ['web: release (bad release v1 of web)', { web: 'releases: [{at: 5s, bad: {errors: 100%}}]' }],
  ])('is charged to %s', (label, parts) => {
    const { downtime, lostRequests, summary } = run(shop(parts));
    expect(labels(downtime)).toEqual([label]);
    // The preferred leader takes over again when it is back, which can lose a request too.
    expect(labels(lostRequests).filter((each) => !each.includes('leadership transfer'))).toEqual([label]);
    expect(downtime.total).toBeCloseTo(25 * (1 - (summary.availability.time?.mean ?? 1)), 6);
    expect(lostRequests.total).toBe(lookUpMetric(summary, 'errors'));
  });
});

it('charges calls that a circuit breaker refuses to what opened it, also in the warm-up', () => {
  const { lostRequests } = run(
    shop({ edge: 'concurrency: 50, circuitBreaker: {}', more: fault('crash: nodes of db') }),
  );
  expect(labels(lostRequests)).toEqual(['db: loss of quorum (crash of the db nodes)', 'db: election (no fault)']);
});

it('does not charge those calls to a healthy service that the trial calls of the breaker wait for', () => {
  const { lostRequests } = run(`
duration: 40s
services:
  web: {kind: pool, instances: 1, serviceTime: 1ms, concurrency: 50, calls: [{target: bank}], circuitBreaker: {minimum: 5, open: 2s},
    releases: [{at: 1s, bad: {errors: 100%}}]}
  bank: {kind: external, latency: 300ms}
clients: {users: {target: web, arrivals: {poisson: 30/s}, timeout: 1s, retry: none}}`);
  expect(labels(lostRequests)).toEqual(['web: release (bad release v1 of web)']);
});

describe('a saturated tier', () => {
  it.each<[string, string, string, Parts]>([
    ['edge', 'all slots busy', 'slots', { edge: 'concurrency: 1', rate: 130 }],
    ['web', 'overload', 'cpu', { web: 'concurrency: 8', rate: 260 }],
    ['web', 'overload', 'cpu', { edge: 'concurrency: 16', web: 'concurrency: 4', rate: 260 }],
    ['edge', 'queue full', 'queue', { edge: 'concurrency: 2, queue: 0', rate: 40 }],
  ])('is named: %s, %s', (service, cause, bottleneck, parts) => {
    const { lostRequests, services } = run(shop(parts).replace('25s', '10s'));
    expect(lostRequests.rows[0]).toMatchObject({ service, cause, source: 'no fault' });
    expect(lostRequests.rows[0].share).toBeGreaterThan(0.95);
    const named = Object.entries(services).flatMap(([name, of]) => (of.bottleneck ? [[name, of.bottleneck]] : []));
    expect(named).toEqual([[service, bottleneck]]);
  });
});

it('blames a timeout on the service that was too slow', () => {
  const { lostRequests } = run(shop({ rate: 2, web: 'hiccup: {chance: 3%, time: 1500ms}' }));
  expect(labels(lostRequests)).toEqual(['web: slow response (no fault)']);
  expect(labels(run(shop({ call: 'timeout: 100us' })).lostRequests)).toEqual(['db: slow response (no fault)']);
});

it('knows why requests fail that a client with a short timeout sends to a replica that is switched off', () => {
  const { lostRequests } = run(`
duration: 10s
topology: {nodes: 4}
services: {db: {kind: replicated-store, replication: chain, nodes: n1..n3, operations: [{at: 9s, run-on: n2..n4}]}}
clients: {users: {target: db, arrivals: {poisson: 20/s}, mix: {read: 50%, write: 50%}, timeout: 3ms}}`);
  expect(labels(lostRequests)).toContain('db: replica down (no fault)');
  expect(labels(lostRequests)).not.toContain('db: unknown (no fault)');
});

describe('a request that goes to the wrong replica of a healthy store', () => {
  const web = (timeout: string): string =>
    `web: {kind: pool, nodes: n5, serviceTime: 10us, calls: [{target: db, write: true, timeout: ${timeout}, retry: none}]}`;

  it.each(['target: web', 'target: db, timeout: 5ms, mix: {write: 100%}'])(
    'is charged to the timeout that made the caller try a spare (%s)',
    (client) => {
      const { lostRequests } = run(`
duration: 10s
warmup: 40s
topology: {regions: {eu: {zones: {a: {nodes: 1}}}, us: {zones: {b: {nodes: 1}}}, ap: {zones: {c: {nodes: 3}}}}}
services:
  db: {kind: replicated-store, consensus: raft, voters: n1..n3, spares: [n4]}
  ${web('5ms')}
clients: {users: {${client}, arrivals: {constant: 2/s}, retry: none}}`);
      expect(labels(lostRequests)).toEqual(['db: slow response (no fault)']);
    },
  );

  // The first request after the failover comes so late that the former primary is no longer a member.
  it.each([
    ['web', '2s', '3s'],
    ['web', '3s', '2s'],
    ['web', '500ms', '3s'],
    ['db', '2s', '2s'],
  ])('is charged to the crash of a former member (to %s, timeouts %s and %s)', (target, ofCall, ofUsers) => {
    const { lostRequests } = run(`
duration: 150s
topology: {nodes: 5}
controlPlane: off
services:
  db: {kind: replicated-store, replication: primary-backup, nodes: n1..n3}
  ${web(ofCall)}
clients: {users: {target: ${target}, arrivals: {constant: 0.01/s}, timeout: ${ofUsers}, retry: none}}
faults: [{crash: n1, at: 1s}]`);
    expect(labels(lostRequests)).toEqual(['db: replica down (crash of n1)']);
  });
});

it('tells the outages, the errors and the slow answers of an external service apart', () => {
  const { lostRequests, services } = run(`
duration: 40s
services:
  web: {kind: pool, instances: 1, serviceTime: 1ms, concurrency: 50, calls: [{target: bank}]}
  bank: {kind: external, errors: 10%, latency: {exponential: 300ms}, outages: [{at: 10s, for: 10s}]}
clients: {users: {target: web, arrivals: {constant: 10/s}, timeout: 1s, retry: none}}`);
  expect(labels(lostRequests)).toEqual([
    'bank: dependency (outage of bank)',
    'bank: dependency (no fault)',
    'bank: slow response (no fault)',
  ]);
  expect(lostRequests.rows[0].amount).toBeCloseTo(100, -1);
  expect(services.web.availability).toBe(1);
});

describe('a client of a store', () => {
  const store = (more: string): string => `
duration: 30s
topology: {regions: {eu: {zones: [a, b, c, d]}}}
services: {db: {kind: replicated-store, consensus: raft, instances: 3, zones: [a, b, c]}}
clients:
  users: {target: db, from: zone d, arrivals: {constant: 5/s}, timeout: 2s}
  probes: {kind: probe, target: db, from: zone d, every: 500ms, timeout: 2s}
${more}`;

  it('loses requests to the maintenance for which a slow switchover prepares', () => {
    const text = store('maintenance: {kernel: {at: 10s, nodes: db-1, takes: 2s}}')
      .replace('consensus: raft', 'product: patroni, settings: {synchronous_mode: true}')
      .replace('timeout: 2s}', 'timeout: 2s, retry: none}');
    const transfers = labels(run(text).lostRequests).filter((label) => label.includes('leadership transfer'));
    expect(transfers).toEqual(['db: leadership transfer (maintenance kernel)']);
  });

  it('is cut off by an outage that takes the network of its zone', () => {
    const { lostRequests, downtime } = run(store(fault('outage: zone d, network: true')));
    const label = 'db: partition (outage of zone d with its network)';
    expect([labels(lostRequests), labels(downtime)]).toEqual([[label], [label]]);
  });

  it('is denied after its permissions are revoked, whatever faults there were', () => {
    const access = 'security: {access: {db: {permissions: {users: all, probes: all}, revoke: {probes: 20s}}}}';
    const { downtime } = run(store(`${fault('slow-cpu: db-1, factor: 2')}\n${access}`));
    expect(labels(downtime)).toEqual(['db: access denied (revocation of probes at db)']);
  });
});

it('charges a release with the gap that clients see only after the failover time of a load balancer', () => {
  const { lostRequests } = run(`
duration: 40s
services:
  lb: {kind: load-balancer, instances: 1, target: web, failover: 20s, releases: [{at: 5s, strategy: {rolling: {surge: 0, unavailable: 1}}}]}
  web: {kind: pool, instances: 1, serviceTime: 1ms}
clients: {users: {target: lb, arrivals: {constant: 5/s}, retry: none}}`);
  expect(labels(lostRequests)).toEqual(['lb: release (release v1 of lb)']);
});
