/** The contents with which a cache starts: drawn in the samples of an estimate where that is exact, and otherwise replayed. */

import { describe, expect, it } from 'vitest';
import { scenarioOf } from '../../../bench/validation/fast-forward/agreement.ts';
import { BoundedCache } from '../../../src/algorithms/caching/bounded-cache.ts';
import { NO_ENTRY } from '../../../src/algorithms/caching/parts/entry-queue.ts';
import { cachePolicies } from '../../../src/algorithms/caching/registry.ts';
import { getOrCreate } from '../../../src/core/get-or-create.ts';
import { randomStream } from '../../../src/core/random/random-stream.ts';
import type { Service } from '../../../src/engine/service-runtime/service.ts';
import { createKeyChooser } from '../../../src/engine/workload/keys/create-key-chooser.ts';
import { keyHash } from '../../../src/engine/workload/request-source.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import { cacheFamily, type RunCache } from '../../../src/service-kinds/cache/measure/cache-metrics.ts';
import { drawContents } from '../../../src/service-kinds/cache/runtime/draw-contents.ts';
import type { PoolCache } from '../../../src/service-kinds/cache/runtime/pool-cache.ts';
import type { Pool } from '../../../src/service-kinds/pool/install-pool.ts';
import { runMetrics } from '../../../src/simulation/run-metrics.ts';
import { type RunOptions, runScenario } from '../../../src/simulation/run-scenario.ts';
import { isDecidedByEstimate } from '../../../src/simulation/shortcuts/choose-method.ts';
import { runText } from '../../engine/service-runtime/run-text.ts';

const KEYS = 2000;
const PICTURE = { requests: 1000, isPicture: true };

interface Parts {
  readonly cache?: string;
  readonly capacity?: string;
  readonly call?: string;
  readonly writeShare?: string;
  readonly web?: string;
  readonly keys?: string;
  readonly services?: string;
  readonly clients?: string;
  readonly rest?: string;
}

const ZIPF = `zipf: 0.9, count: ${KEYS}`;

const system = (parts: Parts, duration = '1s'): string => `duration: ${duration}
fastForward: always
services:
  web: {kind: pool, instances: 2, serviceTime: 1ms, calls: [${parts.call ?? '{target: cache, share: 60%}'}, {target: db, share: ${parts.writeShare ?? '10%'}, write: true}], ${parts.web ?? ''}}
  cache: {kind: cache, instances: 2, capacity: ${parts.capacity ?? 100}, ${parts.cache ?? 'origin: db'}}
  db: {kind: external, latency: 1ms}
  ${parts.services ?? ''}
clients:
  users: {target: web, arrivals: {poisson: 5/s}, keys: {${parts.keys ?? ZIPF}}}
  ${parts.clients ?? ''}
${parts.rest ?? ''}`;

const scenarios = new Map<string, Scenario>();

/** Reads the cache of `service` right after its warm start. */
function atStart<T>(
  text: string,
  seed: number,
  sample: RunOptions['sample'],
  read: (cache: PoolCache) => T,
  service = 'cache',
): T {
  const found: T[] = [];
  const scenario = getOrCreate(scenarios, text, () => scenarioOf(`name: test\nwarmup: 0s\n${text}`));
  runScenario(scenario, seed, {
    sample,
    inspector: {
      get nextLook() {
        return found.length === 0 ? 0 : Number.POSITIVE_INFINITY;
      },
      look({ services }) {
        if (found.length > 0) return;
        const cache = ((services.get(service) as Service).groups[0] as Pool).cache as PoolCache;
        cache.world.catchUp();
        found.push(read(cache));
      },
    },
  });
  return found[0];
}

/** A replay fills a server only by evicting. */
const isDrawn = (cache: PoolCache): boolean =>
  cache.nodes().every(({ keys }) => keys.evictions === 0 && keys.used > 0.8 * cache.spec.capacity);

const BANDS = [0, 10, 40, 160, 640, KEYS];

/** For each server, how many keys of each band of popularity it holds: at first, and once its older half has been evicted. */
function bandsOf(cache: PoolCache): number[] {
  return cache.nodes().flatMap(({ keys }) => {
    const count = (): number[] =>
      BANDS.slice(1).map((end, band) => {
        const numbers = Array.from({ length: end - BANDS[band] }, (_, i) => BANDS[band] + i);
        return numbers.filter((number) => keys.peek(keyHash(number)) !== NO_ENTRY).length;
      });
    const whole = count();
    keys.insert(keyHash(KEYS), cache.spec.capacity / 2);
    return [...whole, ...count()];
  });
}

const SEEDS = Array.from({ length: 40 }, (_, i) => i + 1);
/** Student's t with 39 degrees of freedom exceeds this once in 17,000 times, and the tests make about 200 comparisons. */
const T_MAX = 4.5;

/** The largest paired t of a band. The two sides of a pair have the same seed, and so the same hash of keys to servers. */
function largestDifference(drawn: string, replayed: string, service?: string): number {
  const differences = SEEDS.map((seed) => {
    const [a, b] = [true, false].map((isSample) => {
      const read = (cache: PoolCache): number[] => {
        expect(isDrawn(cache)).toBe(isSample);
        return bandsOf(cache);
      };
      return atStart(isSample ? drawn : replayed, seed, isSample ? PICTURE : undefined, read, service);
    });
    return a.map((count, band) => count - b[band]);
  });
  const meanOf = (values: number[]): number => values.reduce((sum, each) => sum + each, 0) / values.length;
  const scores = differences[0].map((_, band) => {
    const values = differences.map((each) => each[band]);
    const mean = meanOf(values);
    return Math.abs(mean) / Math.sqrt(meanOf(values.map((each) => (each - mean) ** 2)) / (values.length - 1)) || 0;
  });
  return Math.max(...scores);
}

describe('the drawn contents of a cache', () => {
  it.each<[string, Parts, string?]>([
    ['keys by Zipf', {}],
    [
      'a hot set, looked up aside',
      { keys: `hot-set: {hot: 40, share: 70%, count: ${KEYS}}`, cache: 'origin: db, mode: look-aside' },
    ],
    ['servers that are chosen at random', { cache: 'origin: db, balancer: random' }],
    ['entries of different sizes', { capacity: '100kB', cache: 'origin: db, entrySize: {exponential: 1kB}' }],
    ['two clients', { clients: `others: {target: cache, arrivals: {poisson: 9/s}, keys: {${ZIPF}}}` }],
    [
      'writes that go around it',
      { call: '{target: cache}, {target: cache, write: true}', cache: 'origin: db, writes: around' },
    ],
    [
      'a local cache beside another',
      {
        call: '{target: cache}, {target: files}',
        cache: 'origin: db, writes: around',
        web: 'cache: {origin: files, capacity: 100}',
        services: 'files: {kind: external, latency: 1ms}',
      },
      'web',
    ],
  ])('are those of a long replay, in the same order: %s', (_, parts, service) => {
    expect(largestDifference(system(parts), system(parts), service)).toBeLessThan(T_MAX);
  });

  it('differ from those of a replay with slightly other keys', () => {
    expect(largestDifference(system({}), system({ keys: `zipf: 0.8, count: ${KEYS}` }))).toBeGreaterThan(T_MAX);
  });

  it.each<[string, Parts]>([
    ['a TTL', { cache: 'origin: db, ttl: 1h' }],
    ['another policy', { cache: 'origin: db, policy: sieve' }],
    ['invalidations', { call: '{target: cache}, {target: cache, share: 5%, write: true}' }],
    [
      'writes of a client',
      { clients: `others: {target: cache, arrivals: {poisson: 1/s}, keys: {${ZIPF}}, mix: {write: 100%}}` },
    ],
    ['a second tier', { cache: 'origin: back', services: 'back: {kind: cache, origin: db, capacity: 100}' }],
    [
      'clients with different keys',
      { clients: 'others: {target: web, arrivals: {poisson: 1/s}, keys: {uniform: 5000}}' },
    ],
    ['sequential keys', { keys: `sequential: ${KEYS}` }],
    ['a fan-out', { call: '{target: cache, count: 3}' }],
    ['a choice by key', { call: '{oneOf: [{target: cache, share: 50%}, {target: db, share: 50%}], by: key}' }],
    ['access control', { rest: 'security: {access: {cache: {permissions: {web: all}}}}' }],
    ['room for all keys', { keys: 'uniform: 100' }],
  ])('give way to a replay with %s', (_, parts) => {
    const isReplayed = (cache: PoolCache): boolean =>
      !isDrawn(cache) && cache.nodes().every(({ keys }) => keys.entries > 0);
    expect(atStart(system(parts), 1, PICTURE, isReplayed)).toBe(true);
  });

  it('give way to a replay if the balancer spreads a key although it hashes', () => {
    const random = randomStream(1, 'test');
    const lookups = { keys: { kind: 'uniform', count: KEYS }, random, drawsMax: 1e5 } as const;
    const draw = (route: (key: number) => number): boolean =>
      atStart(system({}), 1, undefined, (cache) => drawContents(cache, { ...lookups, route }));
    expect(draw((key) => key & 1)).toBe(true);
    expect(draw(() => Number(random() < 0.5))).toBe(false);
  });

  it('leave a cache empty that no request reaches', () => {
    const parts = { call: '{target: db}', clients: 'probes: {kind: probe, target: cache, every: 1s}' };
    expect(atStart(system(parts), 1, PICTURE, (cache) => cache.nodes().map(({ keys }) => keys.entries))).toEqual([
      0, 0,
    ]);
  });
});

describe('a cache without a TTL whose origin is written', () => {
  it('is replayed and simulated in full where its stale reads are measured', () => {
    for (const sample of [undefined, { requests: 1000 }]) {
      expect(atStart(system({}), 1, sample, isDrawn)).toBe(false);
      const run = runText(system({}, '1h'), 1, { sample });
      expect(runMetrics(run)['caches.cache.staleReads']).toBeGreaterThan(0.1);
      expect(run.fastForward?.extrapolatedSeconds).toBe(0);
    }
    expect(isDecidedByEstimate('caches.cache.staleReads')).toBe(false);
  });

  it('is extrapolated in a picture, which shows no stale reads', () => {
    const run = runText(system({}, '1h'), 1, { sample: PICTURE });
    expect(run.fastForward?.extrapolatedSeconds).toBeGreaterThan(1800);
  });
});

describe('a replay that ends at its limit', () => {
  /** The limit counts requests. Of those 2 million, 120,000 look up a key, and the others cost little. */
  const RARELY = { call: '{target: cache, share: 6%}', writeShare: '1%' };

  it.each([
    ['a full LRU cache', { keys: 'zipf: 0.99, count: 10000', capacity: '2500' }, []],
    [
      'a full cache with another policy',
      { keys: 'zipf: 0.99, count: 10000', capacity: '3000', cache: 'origin: db, policy: sieve' },
      [expect.stringContaining('was full before the run, but its contents had not settled')],
    ],
    [
      'an LRU cache that is only just full, so that few of its entries are stale yet',
      { keys: 'uniform: 40000', capacity: '18000' },
      [expect.stringContaining('its contents had not settled')],
    ],
    [
      'a full LRU cache whose entries are too young to expire',
      { keys: 'zipf: 0.99, count: 10000', capacity: '2500', cache: 'origin: db, ttl: 30d' },
      [expect.stringContaining('its contents had not settled')],
    ],
    [
      'a cache that is not full',
      { keys: 'uniform: 500000', capacity: '200000' },
      [expect.stringContaining('too large to be filled')],
    ],
  ])('has the right note for %s', (_, parts, notes) => {
    const { caches } = runText(system({ ...RARELY, ...parts })) as unknown as { caches: { cache: RunCache } };
    expect(cacheFamily.notes?.('cache', cacheFamily.summarize?.([caches.cache], [1]) ?? {})).toEqual(notes);
  });
});

describe.each([...cachePolicies])('the warm start of %s', (name, policy) => {
  /** The hit rate of the policy alone in the second half of 200 reads for each entry. The clients take turns. */
  function steadyHitRate(capacity: number, { clients }: Scenario): number {
    const random = randomStream(1, 'steady');
    const options = Object.entries(policy.options).map(([key, option]) => [key, option.default]);
    const cache = new BoundedCache(policy, Object.fromEntries(options), { capacity, random });
    const choosers = clients.map(({ keys }) => createKeyChooser(keys, random));
    const reads = 100 * capacity;
    let hits = 0;
    for (let read = 0; read < 2 * reads; read++) {
      const key = keyHash(choosers[read % choosers.length]());
      if (cache.lookup(key) === NO_ENTRY) cache.insert(key, 1);
      else if (read >= reads) hits++;
    }
    return hits / reads;
  }

  // A client makes 2,500 reads, so the standard error with random keys is at most 1 %.
  it.each([
    [['sequential: 160'], 200, 0.001],
    [['sequential: 250'], 200, 0.02],
    [['sequential: 625'], 200, 0.02],
    [['sequential: 250', 'zipf: 0.99, count: 1000'], 200, 0.04],
    [['zipf: 0.99, count: 1000'], 200, 0.04],
    [['hot-set: {count: 100000, hot: 900, share: 50%}'], 1000, 0.04],
  ])('agrees with a long warm-up for the keys %j', (clients, capacity, tolerance) => {
    const scenario = scenarioOf(`name: test
duration: 10s
warmup: 0s
services:
  cache: {kind: cache, origin: db, capacity: ${capacity}, policy: ${name}}
  db: {kind: external, latency: 100us}
clients: {${clients.map((keys, index) => `c${index}: {target: cache, arrivals: {constant: 250/s}, keys: {${keys}}}`)}}`);
    const warm = runMetrics(runScenario(scenario, 1))['caches.cache.hitRate'];
    expect(Math.abs(warm - steadyHitRate(capacity, scenario))).toBeLessThan(tolerance);
  });
});
