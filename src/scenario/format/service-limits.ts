/** The keys with which a service of any kind limits its callers: shape, compile step and printer. */

import type { CircuitBreakerSpec } from '../../algorithms/retry/call-policy.ts';
import type { RateLimitSpec } from '../../algorithms/retry/token-bucket.ts';
import type { ServiceLimits } from '../../services/calls/service-limits.ts';
import { either, optionalPart } from '../decode/alternatives.ts';
import { quantity, unlimitedOr } from '../decode/quantity.ts';
import { optional, type RecordOf, record, required } from '../decode/record.ts';
import { printWith, refine } from '../decode/shape.ts';
import { printQuantity } from '../print/print-quantity.ts';
import { mapping, type Written } from '../print/yaml-layout.ts';
import { circuitBreakerShape } from './call-policy-shape.ts';

const rate = quantity('rate', { above: 0, max: 1e9 });

const standardBurst = (perSecond: number): number => Math.ceil(perSecond);

const rateLimitShape = refine(
  either(
    refine(rate, (perSecond) => ({ rate: perSecond, burst: undefined })),
    record('a rate limit such as {rate: 100/s, burst: 20}', {
      rate: required(rate, 'the sustained rate of requests that the rate limit admits'),
      burst: optional(
        quantity('integer', { min: 1, max: 1e9 }),
        'the size of the token bucket: how many requests are admitted at once after a quiet time (default: as many as the rate admits in one second)',
      ),
    }),
  ),
  ({ rate: perSecond, burst = standardBurst(perSecond) }): RateLimitSpec => ({ perSecond, burst }),
);

export const limitFields = {
  rateLimit: optionalPart(
    rateLimitShape,
    'a rate limit: one token bucket for the whole service and all its callers. Requests beyond it are refused at once (default: none)',
  ),
  maxConnections: optional(
    unlimitedOr('integer', { min: 1, max: 1e9 }),
    'the limit on the connections of all callers together; a call that needs a further one is refused. Idle connections that a caller keeps in its connection pool count too (default: unlimited)',
  ),
};

/** For a kind whose client library has no breaker. */
export const breakerField = {
  circuitBreaker: optionalPart(
    circuitBreakerShape,
    'the circuit breaker that the callers of this service use, unless they configure their own; off by default',
  ),
};

export function compileLimits(
  { rateLimit, maxConnections = Infinity }: RecordOf<typeof limitFields>,
  circuitBreaker?: CircuitBreakerSpec,
): { readonly limits?: ServiceLimits } {
  const limits = {
    ...(rateLimit && { rate: rateLimit }),
    ...(maxConnections < Infinity && { maxConnections }),
    ...(circuitBreaker && { circuitBreaker }),
  };
  return Object.keys(limits).length === 0 ? {} : { limits };
}

function printRateLimit({ perSecond, burst }: RateLimitSpec): Written {
  const written = printQuantity('rate', perSecond);
  return burst === standardBurst(perSecond) ? written : mapping(['rate', written], ['burst', String(burst)]);
}

export const printLimits = ({
  rate,
  maxConnections,
  circuitBreaker,
}: ServiceLimits = {}): [string, Written | undefined][] => [
  ['rateLimit', rate && printRateLimit(rate)],
  ['maxConnections', maxConnections?.toString()],
  ['circuitBreaker', circuitBreaker && printWith(circuitBreakerShape, circuitBreaker)],
];
