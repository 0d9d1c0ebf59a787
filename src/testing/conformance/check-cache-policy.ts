/** Conformance tests for the eviction policies of caches. The built-in policies pass the same tests. */
import * as fc from 'fast-check';
import { BoundedCache } from '../../algorithms/caching/bounded-cache.ts';
import type { CachePolicy, Evictor } from '../../algorithms/caching/cache-policy.ts';
import { detachedEnvironment } from '../../algorithms/inert-environment.ts';
import type { ParameterValues } from '../../core/parameters.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import { optionValues } from './option-values.ts';
import { type ConformanceOptions, demand, runConformanceTests } from './run-conformance-tests.ts';

interface Step {
  readonly op: 'read' | 'invalidate';
  readonly key: number;
}

const steps: fc.Arbitrary<Step[]> = fc.array(
  fc.record({ op: fc.constantFrom('read', 'read', 'read', 'invalidate'), key: fc.nat(24) }),
  { maxLength: 150, size: 'max' },
);
const caches = fc.record({ capacity: fc.integer({ min: 1, max: 20 }), largestEntry: fc.constantFrom(1, 6) });

/** Returns the evicted entries. At the end, one entry of the size of the whole cache displaces all others. */
function drive(
  policy: CachePolicy,
  options: ParameterValues,
  capacity: number,
  largestEntry: number,
  all: readonly Step[],
): number[] {
  const present = new Set<number>();
  const evicted: number[] = [];
  const checked = (inner: Evictor): Evictor => ({
    insert(entry, key, size) {
      present.add(entry);
      inner.insert(entry, key, size);
    },
    hit: (entry) => inner.hit(entry),
    remove(entry) {
      present.delete(entry);
      inner.remove(entry);
    },
    evict() {
      const entry = inner.evict();
      demand(present.delete(entry), `it evicts ${entry}, but the cache holds the entries ${[...present].join(', ')}`);
      evicted.push(entry);
      return entry;
    },
  });
  const watched: CachePolicy = {
    ...policy,
    create: (environment, values) => checked(policy.create(environment, values)),
  };
  const cache = new BoundedCache(watched, options, {
    ...detachedEnvironment(policy),
    capacity,
    random: randomStream(1, 'cache'),
  });
  for (const { op, key } of all) {
    if (op === 'invalidate') cache.delete(key);
    else if (cache.lookup(key) < 0) cache.insert(key, 1 + (key % largestEntry));
  }
  cache.insert(0xffff_ffff, capacity);
  return evicted;
}

/** Throws an Error that names the failed test and its smallest case. */
export function checkCachePolicy(policy: CachePolicy, settings: ConformanceOptions = {}): void {
  const options = optionValues(policy.options, settings.options);
  const tests = {
    eviction: fc.property(options, caches, steps, (values, { capacity, largestEntry }, all) => {
      drive(policy, values, capacity, largestEntry, all);
    }),
    determinism: fc.property(options, caches, steps, (values, { capacity, largestEntry }, all) => {
      const [first, second] = [0, 1].map(() => drive(policy, values, capacity, largestEntry, all).join());
      demand(first === second, 'the same requests and random draws led to other evictions');
    }),
  };
  runConformanceTests(policy.name, tests, settings);
}
