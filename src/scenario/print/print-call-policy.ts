/** Prints the settings of a call policy that differ from the caller's defaults. */

import { STANDARD_BUDGET } from '../../algorithms/retry/budgets.ts';
import type { CallPolicy, HedgeSpec, RetrySpec } from '../../algorithms/retry/call-policy.ts';
import type { ServiceSpec } from '../../services/service.ts';
import type { EndpointMix } from '../../workload/client.ts';
import { standardAttemptTimeout } from '../compile/compile-call-policy.ts';
import { decodeDefault } from '../decode/record.ts';
import { printWith } from '../decode/shape.ts';
import { circuitBreakerShape, hedgeShape } from '../format/call-policy-shape.ts';
import { printLimit, printQuantity } from './print-quantity.ts';
import { printText } from './print-text.ts';
import { differing, type Mapping, mapping, unlessEmpty, type Written } from './yaml-layout.ts';

/** The kind of every service, by name. */
export type ServiceKinds = ReadonlyMap<string, ServiceSpec['kind']>;

const duration = (value: number): string => printQuantity('duration', value);
const share = (value: number): string => printQuantity('share', value);

const printBudget = (budget: RetrySpec['budget']): Written => {
  if (typeof budget === 'number') return printLimit('share', budget);
  const { share: part, minimum, ttl } = budget;
  return mapping(
    ['share', share(part)],
    ['minimum', differing(minimum, STANDARD_BUDGET.minimum, (value) => printQuantity('rate', value))],
    ['ttl', differing(ttl, STANDARD_BUDGET.ttl, duration)],
  );
};

const printRetry = (
  { attempts, backoff: { jitter, ...backoff }, budget, on, server, limitLast, backoffAfter }: RetrySpec,
  standard: RetrySpec,
): Mapping =>
  mapping(
    ['attempts', differing(attempts, standard.attempts, (value) => printQuantity('integer', value))],
    ['backoff', differing(backoff, standard.backoff, ({ min, max }) => `${duration(min)}..${duration(max)}`)],
    ['jitter', jitter?.toString()],
    ['budget', differing(budget, standard.budget, printBudget)],
    ['on', on],
    ['server', server],
    ['limitLast', limitLast?.toString()],
    ['backoffAfter', backoffAfter],
  );

/** A share with its %, which tells it from a time. RangeError if that does not give the same number again. */
const printAfter = (after: HedgeSpec['after']): string => {
  if ('time' in after) return duration(after.time);
  const text = share(after.quantile);
  if (text.endsWith('%')) return text;
  throw new RangeError(`the quantile ${after.quantile} cannot be written in per cent`);
};

const standardHedge = decodeDefault(hedgeShape, '{}');

const printHedge = ({ after, budget }: HedgeSpec): Mapping => {
  const standard = standardHedge().value;
  return mapping(
    ['after', differing(after, standard.after, printAfter)],
    ['budget', differing(budget, standard.budget, share)],
  );
};

/** `target`: what is called. */
export const printCallPolicy = (
  { timeout, attemptTimeout, connectTimeout, retry, hedge, circuitBreaker, connections }: CallPolicy,
  standard: CallPolicy,
  target: ServiceSpec['kind'] | undefined,
): [string, Written | undefined][] => [
  ['timeout', differing(timeout, standard.timeout, duration)],
  [
    'attemptTimeout',
    // Without it, a file that asks for such retries gets a warning.
    attemptTimeout === timeout && retry.attempts > 1 && retry.attempts !== standard.retry.attempts
      ? duration(attemptTimeout)
      : differing(attemptTimeout, standardAttemptTimeout(timeout, retry.attempts, target), duration),
  ],
  ['connectTimeout', connectTimeout === undefined ? undefined : duration(connectTimeout)],
  ['retry', unlessEmpty(printRetry(retry, standard.retry))],
  ['hedge', hedge && printHedge(hedge)],
  ['circuitBreaker', circuitBreaker && printWith(circuitBreakerShape, circuitBreaker)],
  ['maxConnections', connections?.max.toString()],
  ['connectionTimeout', connections && differing(connections.timeout, Infinity, duration)],
];

export function printEndpointMix(mix: EndpointMix | undefined): Written | undefined {
  if (mix?.length === 1) return printText(mix[0].name);
  return mix && mapping(...mix.map((each) => [each.name, share(each.share)] as const));
}
