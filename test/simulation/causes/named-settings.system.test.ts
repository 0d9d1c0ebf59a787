/** Settings that no candidate relaxes as the file writes them: defaults, tunable keys and the settings of products. */

import { describe, expect, it } from 'vitest';
import { causeTables } from '../../../src/report/findings/cause-tables.ts';
import { variationsAt } from '../../../src/simulation/compare/remedies/varied-settings.ts';
import { candidatesOf, searched, subjectOf, system } from '../compare/remedies/search.ts';
import { causesOf } from './causes-of.ts';

/** `rows`: each setting with its tested fix, its result and its price. */
function named(text: string) {
  const { findings, result, experiments } = causesOf(text, { triesSettings: true });
  const table = causeTables(findings, result, false).find(({ columns }) => columns[0].title === 'Contributing setting');
  return { settings: findings.settings, experiments, rows: table?.rows ?? [] };
}

const store = (keys: string, fault: string, client = 'arrivals: {constant: 10/s}'): string => `duration: 15s
warmup: 5s
services: {db: {kind: replicated-store, instances: 3, ${keys}}}
clients: {users: {target: db, ${client}, timeout: 200ms, retry: none}}
faults: [${fault}]`;

const CRASH = '{crash: leader of db, at: 3s}';
const SENTINEL = store('product: redis-sentinel, settings: {down-after-milliseconds: 6000}', CRASH);

/** Three tenths of the optional calls take longer than their timeout, and under 1 % longer than four times that. */
const SLOW_ADS = `duration: 10s
warmup: 1s
services:
  web: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: ads, required: false, timeout: 50ms, retry: none}]}
  ads: {kind: pool, instances: 1, waitTime: {exponential: 40ms}}
clients: {users: {target: web, arrivals: {constant: 20/s}}}`;

describe('run names', () => {
  it('a key at its default as it names the same value in the file', () => {
    const [unwritten, written] = ['', ', options: {electionTimeout: 1s..2s}'].map((options) =>
      named(store(`consensus: raft${options}`, CRASH)),
    );
    expect(unwritten.rows[0][0]).toBe('db.options.electionTimeout: 1s..2s (default)');
    expect(unwritten.settings[0]).toEqual({
      ...written.settings[0],
      unwritten: ['services.db.options.electionTimeout'],
    });
  });

  it('a mechanism that is off', () => {
    const { rows } = named(`duration: 20s
warmup: 1s
controlPlane: off
services: {web: {kind: pool, instances: 2, serviceTime: 1ms}}
clients: {users: {target: web, arrivals: {constant: 10/s}, timeout: 1s, retry: none}}
faults: [{kill: web-1, at: 2s}]`);
    expect(rows.map(([setting]) => setting)).toContain('web.healthChecks: off');
  });

  it('a written limit of waiting calls', () => {
    // In the 5 s of the start, 50 calls arrive.
    const { rows } = named(`duration: 20s
warmup: 0s
topology: {nodes: 1}
services:
  fn: {kind: pool, initial: 0, serviceTime: 1ms, startUp: {readiness: 5s}, waitForServer: {limit: 10},
    autoscaler: queue-length, scaling: {min: 0, max: 1, every: 1s, provisioning: 0s}}
clients: {users: {target: fn, arrivals: {constant: 10/s}, timeout: 10s, retry: none}}`);
    expect(rows).toContainEqual(['fn.waitForServer.limit: 10', 'set to none', 'no failures', 'loosens a safeguard']);
  });

  it('a tunable key without a candidate, with its gain on other seeds and within the budget', () => {
    const { rows, settings, experiments } = named(SLOW_ADS);
    expect(rows).toContainEqual([
      'web.calls.ads.timeout: 50ms',
      'set to 200ms',
      expect.stringMatching(/ in 3 other seeds$/),
      expect.stringContaining('detects real failures later'),
    ]);
    const { relaxed, confirmation } = settings.find((each) => each.confirmation) ?? {};
    expect(confirmation?.seeds).not.toContain(relaxed?.seed);
    expect(confirmation?.lossRatio).toBeLessThan(0.1);
    expect(experiments?.work).toBeLessThanOrEqual(experiments?.budget ?? 0);
  });

  it('the setting of a product as its file spells it', () => {
    expect(named(SENTINEL).rows[0].slice(0, 2)).toEqual([
      'down-after-milliseconds 6000 (db)',
      expect.stringMatching(/^down-after-milliseconds \d{3,4}$/),
    ]);
  });

  it('a single copy of each key', () => {
    const keys = 'replication: quorum, options: {copies: 1, readQuorum: 1, writeQuorum: 1, handoff: strict}';
    const { settings } = named(store(keys, '{stop: db-2, at: 3s}', 'arrivals: {constant: 10/s}, keys: {uniform: 999}'));
    expect(settings[0]).toMatchObject({ values: { 'services.db.options.copies': '1' }, relaxed: { lossRatio: 0 } });
  });

  it('the reads behind stale values', () => {
    const keys = 'replication: primary-backup, options: {acknowledge: asynchronous, reads: any}';
    const lag = '{delay: [db-1, db-2 and db-3], by: 150ms, at: 1s}';
    const { settings } = named(
      store(keys, lag, 'arrivals: {constant: 40/s}, keys: {uniform: 2}').replace('200ms', '2s'),
    );
    expect(settings.map(({ values }) => values)).toContainEqual({ 'services.db.options.reads': 'any' });
  });

  it('the deliveries behind dead letters', () => {
    const { settings } = named(`duration: 20s
warmup: 5s
services:
  orders: {kind: queue, instances: 1, maxDeliveries: 2, retryDelay: 1s}
  worker: {kind: pool, instances: 1, serviceTime: 1ms, consumes: orders, calls: [{target: billing}]}
  billing: {kind: pool, instances: 1, serviceTime: 1ms}
clients: {users: {target: orders, arrivals: {constant: 3/s}}}
faults: [{kill: billing-1, at: 2s, for: 10s}]`);
    expect(settings.map(({ values }) => values)).toContainEqual({ 'services.orders.maxDeliveries': '2' });
  });
});

describe('compare advises', () => {
  it('the setting of a product, also in its YAML', () => {
    const [best] = searched(`name: a\n${SENTINEL}`, 2).remedies.trials;
    expect(best.name).toMatch(/^down-after-milliseconds \d+ for db$/);
    expect(best.yaml).toMatch(/^services:\n {2}db:\n {4}settings:\n {6}down-after-milliseconds: \d+$/);
  });

  it('a tunable key without a candidate', () => {
    const { trials, screened } = searched(`name: a\n${SLOW_ADS}`, 3).remedies;
    expect(screened).toBeGreaterThan(0);
    expect(trials).toContainEqual(expect.objectContaining({ name: 'web.calls.ads.timeout: 200ms', verdict: 'remedy' }));
  });

  const proxy = (product: string): string =>
    `front: {kind: load-balancer, instances: 1, target: web, product: ${product}}, web: {kind: pool, instances: 2, serviceTime: 1ms}`;
  const replicas = (product: string): string => `front: {kind: replicated-store, instances: 3, product: ${product}}`;

  it.each([
    [proxy('haproxy'), 'check, inter 1s, fall 2 for front'],
    [proxy('haproxy, settings: {inter: 4s}'), 'option httpchk for front'],
    [proxy('nginx'), 'least_conn for front'],
    [replicas('etcd, settings: {pre-vote: false}'), 'pre-vote: true for front'],
    [replicas('patroni'), 'ttl: 20, loop_wait: 5, retry_timeout: 7 for front'],
  ])('no key that a setting of the product decides: %s', (services, expected) => {
    const text = system(services, 'target: front, arrivals: {poisson: 1/s}');
    const candidates = candidatesOf(text, ['replica down', 'leader crash']);
    expect([...candidates.keys()]).toContain(expected);
    const translated = /^services\.front\.(options|retry|attemptTimeout)|^services\.web\.balancer=least/;
    expect([...candidates.values()].flat().filter((setting) => translated.test(setting))).toEqual([]);
  });
});

it('variations change only tunable keys, and no workload, fault, timeout of a client or guarantee', () => {
  const text = system(
    'web: {kind: pool, instances: 2, serviceTime: 1ms, queue: {timeout: 1s}, calls: [{target: db}]}, db: {kind: replicated-store, instances: 3, replication: quorum, options: {readQuorum: 2, hintWindow: 1h}}',
    'target: web, arrivals: {poisson: 4/s}, timeout: 2s',
    'faults: [{crash: web-1, at: 8s, for: 4s}]',
  );
  expect([...variationsAt(subjectOf(text), 0, 0, [])].map(({ name }) => name)).toEqual([
    'web.queue.timeout: 4s',
    'web.queue.timeout: 250ms',
    'db.options.hintWindow: 4h',
    'db.options.hintWindow: 15min',
  ]);
});
