import { describe, expect, it } from 'vitest';
import { BoundedCache } from '../../../src/algorithms/caching/bounded-cache.ts';
import { CacheClient, type CachePaths, type CacheRequest } from '../../../src/algorithms/caching/cache-client.ts';
import { ABSENT, CacheNode, LEASE_TAKEN, type Lookup } from '../../../src/algorithms/caching/cache-node.ts';
import type { CachePolicy } from '../../../src/algorithms/caching/cache-policy.ts';
import { lfu } from '../../../src/algorithms/caching/lfu.ts';
import { FrequencySketch } from '../../../src/algorithms/caching/parts/frequency-sketch.ts';
import { s3Fifo } from '../../../src/algorithms/caching/s3-fifo.ts';
import { sieve } from '../../../src/algorithms/caching/sieve.ts';
import { wTinylfu } from '../../../src/algorithms/caching/w-tinylfu.ts';

const cacheOf = (policy: CachePolicy) =>
  new BoundedCache(policy, { small: 0.25, promoteAfter: 2, window: 0.25 }, { capacity: 4, random: () => 0 });

it.each([
  ['W-TinyLFU refuses an equally frequent key', wTinylfu, 'abcde', 'abce'],
  ['W-TinyLFU admits a more frequent key, and protects one that was hit', wTinylfu, 'abcdade', 'acde'],
  ['W-TinyLFU remembers the frequency of an evicted key', wTinylfu, 'abcdedf', 'bcdf'],
  ['S3-FIFO promotes after two hits', s3Fifo, 'aaabbcde', 'acde'],
  ['S3-FIFO remembers three ghosts', s3Fifo, 'abcdefaghij', 'ahij'],
  ['S3-FIFO forgets the fourth ghost', s3Fifo, 'abcdefgahijk', 'hijk'],
  ['S3-FIFO counts hits in the main queue from zero', s3Fifo, 'aaabbbcccdeaeef', 'acef'],
  ['SIEVE keeps its hand between evictions', sieve, 'abcdaef', 'adef'],
  ['LFU evicts a new key before those with hits', lfu, 'aabbccddef', 'bcdf'],
])('with four entries, %s', (_, policy, requests, kept) => {
  const cache = cacheOf(policy);
  for (const key of requests) if (cache.lookup(key.charCodeAt(0)) < 0) cache.insert(key.charCodeAt(0), 1);
  expect([...'abcdefghijk'].filter((key) => cache.peek(key.charCodeAt(0)) >= 0).join('')).toBe(kept);
});

it('a sketch counts to 15, halves after ten requests per entry and then every five, and grows without loss', () => {
  const sketch = new FrequencySketch();
  for (const entries of [2, 1]) sketch.reserve(entries);
  const estimates = [3, 16, 1, 9, 1].map((requests) => {
    for (let i = 0; i < requests; i++) sketch.add(42);
    return sketch.estimate(42);
  });
  sketch.reserve(100);
  expect([...estimates, sketch.estimate(42), sketch.estimate(43)]).toEqual([3, 15, 7, 15, 7, 7, 0]);
});

it('a node shortens a TTL by its jitter, and revokes leases at a write and at a flush', () => {
  let now = 20;
  const node = new CacheNode(
    { ttl: 800, jitter: 0.5, staleWhileRevalidate: 0, staleIfError: 0, leases: true, leaseInterval: 0 },
    { now: () => now, random: () => 0.25, newLease: () => now, sizeOf: () => 1, createKeys: () => cacheOf(sieve) },
  );
  const first = node.get(1);
  for (const version of [4, 5]) node.put(1, version);
  now = 719;
  expect([node.fill(1, 3, first.lease), node.find(1), node.insertions]).toEqual([
    false,
    { state: 'fresh', version: 5 },
    1,
  ]);
  now = 720;
  const { state, lease } = node.get(1);
  node.flush();
  expect([state, node.fill(1, 5, lease), node.keys.entries]).toEqual(['absent', false, 0]);
});

describe('a cache client', () => {
  const VALUE = { ok: true, version: 7 } as const;
  function clientFinding(
    found: Lookup | undefined,
    changes: Partial<CachePaths<CacheRequest, string>> = {},
    coalesce = true,
  ) {
    const steps: string[] = [];
    const client = new CacheClient<CacheRequest, string>(
      { writes: 'invalidate', coalesce },
      {
        get(_, delay, done) {
          if (delay > 0) steps.push(`wait ${delay}`);
          done(found);
        },
        mayWait: (_, delay) => delay <= 20_000,
        fill: () => steps.push('fill'),
        update(_, version, done) {
          steps.push(`update ${version}`);
          done('down');
        },
        readOrigin(_, isBackground, done) {
          steps.push(isBackground ? 'refresh' : 'read');
          done(VALUE);
        },
        writeOrigin: (_, done) => done(VALUE),
        lookedUp: () => steps.push('look'),
        joined: () => steps.push('join'),
        servedExpired: () => steps.push('expired'),
        ...changes,
      },
    );
    return { client, steps };
  }

  it.each<[Lookup | undefined, string[]]>([
    [undefined, ['read']],
    [{ ...ABSENT, state: 'fallback' }, ['read', 'fill']],
    [{ ...ABSENT, lease: LEASE_TAKEN }, ['join', 'wait 5000', 'wait 10000', 'wait 20000', 'read']],
    [{ ...ABSENT, state: 'revalidate' }, ['refresh', 'fill', 'expired']],
    [{ state: 'revalidate', version: 1, lease: LEASE_TAKEN }, ['expired']],
  ])('that finds %j goes on with %j, each time', (found, expected) => {
    const { client, steps } = clientFinding(found);
    for (let i = 0; i < 2; i++) client.read({ key: 1 }, () => {});
    expect(steps).toEqual(['look', ...expected, 'look', ...expected]);
  });

  it.each([
    ['absent', true, 1],
    ['absent', false, 2],
    ['revalidate', false, 1],
  ] as const)(
    'with two concurrent reads in the state %s and coalesce %s reads the origin %i times',
    (state, coalesce, count) => {
      let reads = 0;
      const { client } = clientFinding({ ...ABSENT, state }, { readOrigin: () => reads++ }, coalesce);
      for (let i = 0; i < 2; i++) client.read({ key: 1 }, () => {});
      expect(reads).toBe(count);
    },
  );

  it('fails a write whose update of the cache fails', () => {
    const { client, steps } = clientFinding(ABSENT);
    for (const writes of [undefined, 'through', 'around'] as const)
      client.write({ key: 1, writes }, ({ ok }) => steps.push(ok ? 'ok' : 'failed'));
    expect(steps).toEqual(['update undefined', 'failed', 'update 7', 'failed', 'ok']);
  });
});
