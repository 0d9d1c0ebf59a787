/** Expiry as in RFC 5861, and leases as in Nishtala et al., NSDI 2013, §3.2.1. */
import { describe, expect, it } from 'vitest';
import { BoundedCache } from '../../../src/algorithms/caching/bounded-cache.ts';
import {
  CacheClient,
  type CacheRequest,
  type ClientRules,
  type Outcome,
} from '../../../src/algorithms/caching/cache-client.ts';
import { CacheNode, LEASE_TAKEN, type NodeRules } from '../../../src/algorithms/caching/cache-node.ts';
import { lru } from '../../../src/algorithms/caching/lru.ts';

const key = 1;

function cacheWith(rules: Partial<NodeRules & ClientRules> = {}) {
  const clock = { now: 0 };
  const random = () => 0.5;
  let leases = 0;
  const node = new CacheNode(
    { ttl: 100, jitter: 0, staleWhileRevalidate: 10, staleIfError: 50, leases: true, leaseInterval: 0, ...rules },
    {
      now: () => clock.now,
      random,
      newLease: () => ++leases,
      sizeOf: () => 1,
      createKeys: () => new BoundedCache(lru, {}, { capacity: 4, random }),
    },
  );
  /** The requests to the origin, for the test to answer. */
  const origin: ((outcome: Outcome<string>) => void)[] = [];
  const client = new CacheClient<CacheRequest, string>(
    { writes: 'invalidate', coalesce: true, ...rules },
    {
      get: (_request, _delay, done) => done(node.get(key)),
      mayWait: () => false,
      fill: (_request, version, lease) => node.fill(key, version, lease),
      update(_request, version, done) {
        if (version === undefined) node.invalidate(key);
        else node.put(key, version);
        done(undefined);
      },
      readOrigin: (_request, _isBackground, done) => origin.push(done),
      writeOrigin: (_request, done) => done({ ok: true, version: 2 }),
      lookedUp() {},
      joined() {},
      servedExpired() {},
    },
  );
  const answers: (number | string)[] = [];
  const read = () => client.read({ key }, (outcome) => answers.push(outcome.ok ? outcome.version : outcome.failure));
  return { clock, node, origin, answers, read, write: () => client.write({ key }, () => {}) };
}

describe('an entry with a TTL of 100', () => {
  it.each([
    [99, 0, 'fresh', 1],
    [100, 0, 'revalidate', 1],
    [110, 0, 'fallback', 1],
    [150, 0, 'absent', 'down'],
    [75, 0.5, 'revalidate', 1],
  ])('at %i with a jitter of %d is %s, and with a failing origin reads as %s', (now, jitter, state, answer) => {
    const { clock, node, origin, answers, read } = cacheWith({ jitter });
    node.put(key, 1);
    clock.now = now;
    expect(node.find(key).state).toBe(state);
    read();
    expect(origin).toHaveLength(state === 'fresh' ? 0 : 1);
    origin[0]?.({ ok: false, failure: 'down' });
    expect(answers).toEqual([answer]);
  });

  it.each([
    ['invalidate', { state: 'absent' }],
    ['through', { version: 2 }],
    ['around', { version: 1 }],
  ] as const)('after a write in the mode %s has %j', (writes, found) => {
    const { node, write } = cacheWith({ writes });
    node.put(key, 1);
    write();
    expect(node.find(key)).toMatchObject(found);
  });
});

it.each([
  [true, 1],
  [false, 2],
])('two misses and a hit with coalesce: %s read the origin %i times', (coalesce, reads) => {
  const { origin, answers, read } = cacheWith({ coalesce });
  read();
  read();
  for (const answer of origin) answer({ ok: true, version: 1 });
  read();
  expect(origin).toHaveLength(reads);
  expect(answers).toEqual([1, 1, 1]);
});

it('a fill that began before a write is neither stored nor shared with a later read', () => {
  const { node, origin, answers, read, write } = cacheWith();
  read();
  write();
  read();
  origin[0]({ ok: true, version: 1 });
  expect(node.find(key).state).toBe('absent');
  origin[1]({ ok: true, version: 2 });
  expect(answers).toEqual([1, 2]);
});

it('a key has one lease per interval', () => {
  const { clock, node } = cacheWith({ leaseInterval: 10 });
  expect(node.get(key).lease).toBe(1);
  clock.now = 9;
  expect(node.get(key).lease).toBe(LEASE_TAKEN);
  clock.now = 10;
  expect(node.get(key).lease).toBe(2);
});
