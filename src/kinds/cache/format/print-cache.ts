/** A `kind: cache` or the `cache` of a pool, as far as it differs from the defaults. */

import { deepEqual } from '../../../core/deep-equal.ts';
import { defaultValues } from '../../../core/parameters.ts';
import { decodeDefault } from '../../../scenario/decode/record.ts';
import { printAlgorithm } from '../../../scenario/print/print-algorithm.ts';
import { printCallPolicy } from '../../../scenario/print/print-call-policy.ts';
import { printDistribution, printRandom } from '../../../scenario/print/print-distribution.ts';
import { printLimit, printQuantity } from '../../../scenario/print/print-quantity.ts';
import { printText } from '../../../scenario/print/print-text.ts';
import { differing, type Mapping, mapping, same, type Written } from '../../../scenario/print/yaml-layout.ts';
import type { PrintContext } from '../../../scenario/service-format.ts';
import type { Vocabulary } from '../../../scenario/vocabulary.ts';
import type { PoolSpec } from '../../pool/pool.ts';
import type { CacheSpec } from '../cache.ts';
import type { CacheDraft } from './cache-fields.ts';
import { CACHE, cacheShape } from './cache-shape.ts';

type Field = [string, Written | undefined];

const duration = (value: number): string => printQuantity('duration', value);

const standardOf = (vocabulary: Vocabulary) =>
  decodeDefault(cacheShape(vocabulary), '{kind: cache, origin: db, capacity: 1}')().value;

export function printCache(cache: CacheSpec, vocabulary: Vocabulary): Field[] {
  const standard = standardOf(vocabulary).cache?.value as CacheDraft;
  const { name, options } = cache.policy;
  const isStandard = name === standard.policy.name && deepEqual(options, standard.policy.options);
  const plain = (key: 'coalesce' | 'writes' | 'leases' | 'rejoin' | 'start'): Field => [
    key,
    differing(cache[key], standard[key], String),
  ];
  return [
    ['origin', printText(cache.origin)],
    ['capacity', printQuantity(cache.unit === 'bytes' ? 'size' : 'integer', cache.capacity)],
    ['entrySize', differing(cache.entrySize, standard.entrySize, (spec) => printRandom('size', spec))],
    ['policy', isStandard ? undefined : printAlgorithm('cache policy', name, options, vocabulary.cachePolicies)],
    ['ttl', differing(cache.ttl, standard.ttl, (value) => printLimit('duration', value))],
    ['jitter', differing(cache.jitter, 0, (value) => printQuantity('share', value))],
    ['staleWhileRevalidate', differing(cache.staleWhileRevalidate, 0, duration)],
    ['staleIfError', differing(cache.staleIfError, 0, duration)],
    ...(['coalesce', 'writes', 'leases', 'rejoin', 'start'] as const).map(plain),
  ];
}

/** `asPool`: the service as `printPool` writes it. `standardPool`: the defaults of pools. */
export function printCacheService(
  pool: PoolSpec,
  cache: CacheSpec,
  asPool: Mapping,
  standardPool: PoolSpec,
  { vocabulary, kinds }: PrintContext,
): Mapping {
  const standard = standardOf(vocabulary);
  const { balancer, options } = pool.routing;
  const { name: usual } = standard.balancer;
  const isUsual =
    balancer === usual && deepEqual(options, defaultValues(vocabulary.balancing.get(usual)?.options ?? {}));
  const standardCall = { ...standardPool.calls[0], timeout: standard.calls[0].value.timeout ?? 0 };
  const own = mapping(
    ['kind', CACHE],
    ['mode', differing(cache.mode, standard.cache?.value.mode, String)],
    ...printCache(cache, vocabulary),
    ...printCallPolicy(pool.calls[0], standardCall, kinds.get(cache.origin)),
    ['lookupTimeout', differing(cache.lookupTimeout, standard.cache?.value.lookupTimeout ?? 0, duration)],
    ['leaseInterval', differing(cache.leaseInterval, 0, duration)],
    ['serviceTime', same(pool.serviceTime, standard.serviceTime) ? undefined : printDistribution(pool.serviceTime)],
    ['concurrency', differing(pool.concurrency, standard.concurrency ?? 0, (value) => printQuantity('integer', value))],
    ['balancer', isUsual ? undefined : printAlgorithm('balancer', balancer, options, vocabulary.balancing)],
  );
  const replaced = ['kind', 'calls', 'cache', 'serviceTime', 'concurrency', 'balancer'];
  return { fields: [...own.fields, ...asPool.fields.filter(([key]) => !replaced.includes(key))] };
}
