/** Prints the settings of a call policy that differ from the caller's defaults. */

import type { CallPolicy, RetrySpec } from '../../algorithms/retry/call-policy.ts';
import type { ServiceSpec } from '../../engine/service-runtime/service.ts';
import type { EndpointMix } from '../../engine/workload/client.ts';
import { standardAttemptTimeout } from '../compile/compile-call-policy.ts';
import { printRecord } from '../decode/record.ts';
import { printWith } from '../decode/shape.ts';
import { callTimeoutShape, circuitBreakerShape, hedgeShape, retryShape } from '../format/call-policy-shape.ts';
import { persistentConnectionsShape, sharedConnectionShape } from '../format/connection-shapes.ts';
import { printQuantity } from './print-quantity.ts';
import { printText } from './print-text.ts';
import { differing, type Mapping, mapping, unlessEmpty, unlessSame, type Written } from './yaml-layout.ts';

/** The kind of every service, by name. */
export type ServiceKinds = ReadonlyMap<string, ServiceSpec['kind']>;

const duration = (value: number): string => printQuantity('duration', value);
const share = (value: number): string => printQuantity('share', value);

const printRetry = (
  { backoff: { jitter, ...backoff }, ...retry }: RetrySpec,
  standard: RetrySpec,
  impliesLateAnswers: boolean,
): Mapping =>
  printRecord(retryShape, {
    ...retry,
    jitter,
    lateAnswers: unlessSame(retry.lateAnswers === true, impliesLateAnswers),
    attempts: unlessSame(retry.attempts, standard.attempts),
    backoff: unlessSame(backoff, standard.backoff),
    budget: retry.policy ? undefined : unlessSame(retry.budget, standard.budget),
  });

/** `target`: what is called. */
export const printCallPolicy = (
  {
    timeout,
    attemptTimeout,
    connectTimeout,
    retry,
    hedge,
    circuitBreaker,
    connections,
    persistentConnections: kept,
    sharedConnection,
  }: CallPolicy,
  standard: CallPolicy,
  target: ServiceSpec['kind'] | undefined,
): [string, Written | undefined][] => {
  // Without the key, a file that asks for such retries gets a warning.
  const retriesOnlyErrors =
    attemptTimeout === timeout &&
    timeout < Infinity &&
    retry.attempts > 1 &&
    retry.attempts !== standard.retry.attempts;
  const isWritten = retriesOnlyErrors || attemptTimeout !== standardAttemptTimeout(timeout, retry, target);
  return [
    ['timeout', timeout === standard.timeout ? undefined : printWith(callTimeoutShape, timeout)],
    ['attemptTimeout', isWritten ? duration(attemptTimeout) : undefined],
    ['connectTimeout', connectTimeout === undefined ? undefined : duration(connectTimeout)],
    ['retry', unlessEmpty(printRetry(retry, standard.retry, !isWritten && attemptTimeout < timeout))],
    ['hedge', hedge && printWith(hedgeShape, hedge)],
    ['circuitBreaker', circuitBreaker && printWith(circuitBreakerShape, circuitBreaker)],
    ['maxConnections', connections?.max.toString()],
    ['connectionTimeout', connections && differing(connections.timeout, Infinity, duration)],
    ['sharedConnection', sharedConnection && printRecord(sharedConnectionShape, { timeout: sharedConnection.timeout })],
    [
      'persistentConnections',
      kept &&
        printRecord(persistentConnectionsShape, {
          ...kept,
          closeOn: kept.closeOn.length === 0 ? undefined : kept.closeOn,
        }),
    ],
  ];
};

export function printEndpointMix(mix: EndpointMix | undefined): Written | undefined {
  if (mix?.length === 1) return printText(mix[0].name);
  return mix && mapping(...mix.map((each) => [each.name, share(each.share)] as const));
}
