/** The fixes that `run` and `compare` show, with their prices and caveats. */

import { describe, expect, it } from 'vitest';
import { renderComparison } from '../../../src/report/text/comparison.ts';
import { renderSummary } from '../../../src/report/text/summary.ts';
import { risksOf } from '../../../src/simulation/compare/remedies/risks.ts';
import { changedScenario } from '../../../src/simulation/compare/remedies/subject.ts';
import { variationsAt } from '../../../src/simulation/compare/remedies/varied-settings.ts';
import { causesOf } from '../causes/causes-of.ts';
import { candidatesOf, searched, subjectOf, system } from '../compare/remedies/search.ts';

const STYLE = { color: false, width: 80, isBrief: true };

const ofRun = (text: string): string => renderSummary(causesOf(text, { triesSettings: true }).result, STYLE);
const ofCompare = (text: string): string => renderComparison(searched(`name: a\n${text}`, 2), STYLE);

/** Each fix of a summary as one line. */
function fixesIn(summary: string): string[] {
  const [, block = ''] = /Tested fix(?:es)?\n(.*?)\n\n/s.exec(summary) ?? [];
  const fixes = block.split(/\n(?! {4})/);
  expect(fixes.length).toBeLessThanOrEqual(3);
  for (const fix of fixes) expect(fix.split('\n').length, fix).toBeLessThanOrEqual(2);
  return fixes.map((fix) => fix.trim().replace(/\n +/, ' | '));
}

/** The most frequent of four keys has 12/25 of the 30 requests a second, which need 100 ms each: 1.44 cores. */
const HOT_KEY = `duration: 20s
warmup: 5s
runs: 1
services: {web: {kind: pool, instances: 8, node: {cores: 1}, serviceTime: 100ms, balancer: ring-hash}}
clients: {users: {target: web, arrivals: {poisson: 30/s}, keys: {zipf: 1, count: 4}, timeout: 2s, retry: none}}`;

/** The burst needs 3.8 cores, and ends before a new server is ready. */
const BURST = `duration: 2min
warmup: 5s
runs: 1
services:
  web:
    kind: pool
    instances: 1
    node: {cores: 1}
    serviceTime: 380ms
    queue: 20
    autoscaler: {horizontal: {cpu: 60%}}
    scaling: {min: 1, max: 20}
clients: {users: {target: web, arrivals: {schedule: [{rate: 1/s}, {at: 20s, rate: 10/s, for: 30s}]}, retry: none}}`;

const TWO_ZONES = `duration: 30s
warmup: 5s
runs: 1
topology: {zones: [a, b]}
services: {db: {kind: replicated-store, consensus: raft, instances: 3}}
clients: {users: {target: db, from: b, arrivals: {constant: 5/s}, timeout: 3s}}
faults: [{outage: zone a, at: 5s, for: 20s}]`;

const LONG_JOBS = `duration: 1h
runs: 1
services:
  jobs: {kind: queue, instances: 1, ackTimeout: 1h, objective: 99% within 9min}
  worker:
    kind: pool
    instances: 3
    node: {cores: 1}
    serviceTime: {uniform: 4min..6min}
    consumes: jobs
    autoscaler: {queue-length: {target: 1, downWindow: 30s}}
    scaling: {min: 1, max: 20, provisioning: 1s}
clients: {submit: {target: jobs, arrivals: {poisson: 1/min}}}`;

describe.each([
  ['run', ofRun],
  ['compare', ofCompare],
])('%s', (_, summaryOf) => {
  it('keeps the hash for a hot key, and says what the hot server is offered and what affinity is left', () => {
    const summary = summaryOf(HOT_KEY);
    expect(summary).toMatch(/one server of web is offered (1\.[3-9]|2(\.\d)?) cores/);
    expect(fixesIn(summary)[0]).toMatch(/^web\.balancer: bounded-load-hash.*key affinity 100 % → \d\d %/);
  });

  it('gives the fewest servers that lose nothing, with their cost', () => {
    const fix = fixesIn(summaryOf(BURST)).find((each) => each.includes('scaling.min'));
    expect(fix).toMatch(/scaling\.min: 4\b.*no failures; \+\$[\d,]+ a year/);
  });

  it('gives a quorum in two zones a third', () => {
    expect(fixesIn(summaryOf(TWO_ZONES))[0]).toMatch(/^topology\.zones: \[a, b, c\]/);
  });

  it('names a scale-in that cuts off jobs, and the time to drain', () => {
    const summary = summaryOf(LONG_JOBS);
    expect(summary).toContain('worker: scale-in cut off work in progress');
    expect(fixesIn(summary)[0]).toMatch(/^worker\.drain: 8min/);
  });

  it('puts a third replica before a weaker guarantee', () => {
    const fixes = fixesIn(
      summaryOf(`duration: 40s
warmup: 5s
runs: 1
services: {db: {kind: replicated-store, instances: 2, replication: primary-backup, options: {minBackups: 1}}}
clients: {probes: {kind: probe, target: db, every: 500ms}}
faults: [{stop: a follower of db, at: 2s}]`),
    );
    // A machine costs $0.192 an hour.
    expect(fixes[0]).toMatch(/^db\.instances: 3.*\+\$1,682 a year/);
    expect(fixes[1]).toMatch(/^db\.options\.minBackups: 0.*weakens a guarantee/);
  });
});

const CLIENT = 'target: front, arrivals: {poisson: 1/s}';
const store = (keys: string, rest = ''): string =>
  system(`front: {kind: replicated-store, instances: 3, ${keys}}`, CLIENT, rest);
const pool = (keys: string): string => system(`front: {kind: pool, instances: 2, serviceTime: 1ms, ${keys}}`, CLIENT);
const proxy = (product: string): string =>
  system(
    `front: {kind: load-balancer, instances: 1, target: web, product: ${product}}, web: {kind: pool, instances: 2, serviceTime: 1ms}`,
    CLIENT,
  );

it.each([
  ['front.options.electionTimeout=500ms..1s', store('consensus: raft'), ['false alarms']],
  ['front.options.electionTimeout=4s..8s', store('consensus: raft'), ['late detection']],
  ['front.settings.election-timeout=500', store('product: etcd'), ['false alarms']],
  ['front.settings.down-after-milliseconds=60000', store('product: redis-sentinel'), ['late detection']],
  ['front.settings.fall=1', proxy('haproxy, settings: {inter: 2s}'), ['false alarms']],
  ['web.healthChecks={every: 1s}', proxy('nginx'), ['outside the product']],
  ['front.circuitBreaker=none', pool('circuitBreaker: {open: 1min}'), ['weaker safeguard']],
  ['front.queue=5', pool('queue: 50'), ['shorter queue']],
  ['front.queue={discipline: lifo, limit: 50}', pool('queue: 50'), ['unfair queue']],
  ['front.options.copies=3', store('replication: quorum, options: {copies: 2}'), ['more storage']],
  ['front.healthChecks={every: 1s}', pool('queue: 50'), []],
  ['front.node={cores: 16}', pool('queue: 50'), []],
])('the change %s has its risks', (change, text, risks) => {
  const subject = subjectOf(text);
  const [path, value] = change.split('=');
  const settings = [[`services.${path}`, value] as const];
  const changed = changedScenario(subject, settings);
  expect(changed && risksOf(subject, changed, settings)).toEqual(risks);
});

describe('advice for a product', () => {
  it('keeps the election timeout of etcd at ten round trips', () => {
    const text = store('product: etcd', 'topology: {zones: [a, b, c], links: {cross-zone: {latency: 40ms}}}');
    const declared = [...candidatesOf(text, ['leader crash']).values()].flat();
    const varied = [0, 1].flatMap((stage) =>
      [...variationsAt(subjectOf(text), stage, 0, [])].map(({ settings }) => settings[0].join('=')),
    );
    const timeouts = [...declared, ...varied].flatMap((setting) => /election-timeout=(\d+)/.exec(setting)?.[1] ?? []);
    expect(Math.min(...timeouts.map(Number))).toBe(800);
  });

  it('gives Redis no synchronous mode, which Patroni has', () => {
    const [redis, patroni] = ['redis-sentinel', 'patroni'].map((product) =>
      [...candidatesOf(store(`product: ${product}`), ['data loss']).values()].join(),
    );
    expect(redis).not.toContain('synchronous');
    expect(redis).toContain('min-replicas-to-write');
    expect(patroni).toContain('synchronous_mode=true');
  });
});

it.each([
  [
    'an autoscaler for front',
    system('front: {kind: pool, instances: 4, serviceTime: 1ms, operations: [{at: 1s, scale: 1}]}', CLIENT),
    'overload',
  ],
  [
    'retries of calls to front at another server',
    system('front: {kind: pool, instances: 2, serviceTime: 1ms}', `${CLIENT}, retry: {attempts: 3, server: same}`),
    'replica down',
  ],
  [
    'no retries of calls to front',
    system('front: {kind: pool, instances: 2, serviceTime: 1ms}', `${CLIENT}, retry: {attempts: 3}`),
    'overload',
  ],
])('%s is a candidate', (name, text, cause) => {
  expect([...candidatesOf(text, [cause]).keys()]).toContain(name);
});

it('compare looks behind a full connection pool, and finds the cores of the slow service', () => {
  const fixes = fixesIn(
    ofCompare(`duration: 30s
warmup: 5s
runs: 1
services:
  web: {kind: pool, instances: 1, serviceTime: 1ms, concurrency: 200, calls: [{target: db, maxConnections: 4, connectionTimeout: 1s}]}
  db: {kind: pool, instances: 1, node: {cores: 2}, concurrency: 100, serviceTime: 300ms}
clients: {users: {target: web, arrivals: {constant: 10/s}, retry: none}}`),
  );
  expect(fixes[0]).toMatch(/^db\.(instances: 2|node \(cores: 4).*no failures; \+\$1,682 a year/);
});

it('compare does not shrink a fix to the size that only just recovers', () => {
  // The burst needs 5.6 cores. Six servers lose nothing, and two work off their queues before the end.
  const { trials } = searched(`name: a
duration: 80s
warmup: 5s
runs: 1
services: {web: {kind: pool, instances: 1, node: {cores: 1}, serviceTime: 400ms, queue: 100, autoscaler: {horizontal: {cpu: 60%}}, scaling: {min: 1, max: 15}}}
clients: {users: {target: web, arrivals: {schedule: [{rate: 2.4/s}, {at: 10s, rate: 14/s, for: 15s}]}, timeout: 2s, retry: none}}`).remedies;
  const counts = trials.flatMap(
    ({ name, requests }) => ((requests?.after ?? 0) > 0.99 && /^at least (\d+)/.exec(name)?.[1]) || [],
  );
  expect(Math.min(...counts.map(Number))).toBeGreaterThanOrEqual(6);
  expect(counts).not.toEqual([]);
});
