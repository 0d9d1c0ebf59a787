/** Compiles the call policy of a client or a service's call, with defaults filled in. */

import { defaultAttemptTimeout } from '../../algorithms/client-library/late-answers.ts';
import type { CallPolicy, HedgeSpec, RetrySpec } from '../../algorithms/retry/call-policy.ts';
import { isRetried } from '../../algorithms/retry/next-attempt.ts';
import type { Micros } from '../../core/time.ts';
import { serviceKinds } from '../../engine/service-runtime/registry.ts';
import { duration } from '../decode/quantity.ts';
import { decodeDefault, type RecordOf } from '../decode/record.ts';
import type { Located } from '../decode/shape.ts';
import { DEFAULTS } from '../defaults.ts';
import { type callerLimitFields, type RetryDraft, retryShape } from '../format/call-policy-shape.ts';
import { messages } from '../messages.ts';
import type { Reporter } from '../problems/reporter.ts';
import type { Span } from '../problems/source-text.ts';

/** The kinds of caller. Their defaults differ. */
type Caller = 'client' | 'probe' | 'call';

const client = {
  timeout: decodeDefault(duration, DEFAULTS.clientTimeout.text),
  retry: decodeDefault(
    retryShape,
    `{attempts: ${DEFAULTS.attempts.text}, backoff: ${DEFAULTS.backoff.text}, budget: ${DEFAULTS.budget.text}}`,
  ),
};
const STANDARD = {
  client,
  probe: {
    timeout: decodeDefault(duration, DEFAULTS.probeTimeout.text),
    retry: decodeDefault(retryShape, DEFAULTS.probeRetry.text),
  },
  call: { timeout: client.timeout, retry: decodeDefault(retryShape, DEFAULTS.callRetry.text) },
} as const;

interface PolicyDraft extends RecordOf<typeof callerLimitFields> {
  readonly timeout: number | undefined;
  readonly attemptTimeout: Located<number> | undefined;
  readonly connectTimeout?: number | undefined;
  readonly retry: RetryDraft | undefined;
  readonly hedge: Located<HedgeSpec> | undefined;
}

const retryOf = (draft: RetryDraft | undefined, fallback: RetryDraft): RetrySpec => ({
  attempts: draft?.attempts ?? fallback.attempts ?? 1,
  backoff: {
    ...(draft?.backoff ?? fallback.backoff ?? { min: 0, max: 0 }),
    ...(draft?.jitter === false ? { jitter: false } : {}),
  },
  budget: draft?.policy ? Number.POSITIVE_INFINITY : (draft?.budget ?? fallback.budget ?? Number.POSITIVE_INFINITY),
  ...(draft?.policy && { policy: draft.policy }),
  ...(draft?.on === undefined ? {} : { on: draft.on }),
  ...(draft?.server === undefined || draft.server === 'other' ? {} : { server: draft.server }),
  ...(draft?.limitLast === true ? { limitLast: true } : {}),
  ...(draft?.backoffAfter === 'refusal' ? { backoffAfter: 'refusal' } : {}),
  ...(draft?.within === undefined ? {} : { within: draft.within }),
});

const isCalledViaLeader = (kind: string | null | undefined): boolean =>
  serviceKinds.get(kind ?? '')?.callable?.viaLeader === true;

/** `target` is the kind of the called service, or null if it is unknown. `at` is the caller's position in the file. */
export const compileCallPolicy = (
  draft: PolicyDraft,
  caller: Caller,
  target: string | null,
  at: Span,
  reporter: Reporter,
): CallPolicy => {
  const standard = STANDARD[caller];
  const retry = retryOf(draft.retry, standard.retry().value);
  const timeout = draft.timeout ?? standard.timeout().value;
  const attemptTimeout = draft.attemptTimeout?.value ?? standardAttemptTimeout(timeout, retry, target);
  if (attemptTimeout > timeout) reporter.report(draft.attemptTimeout?.node ?? at, messages.attemptBeyondTimeout());
  if (draft.attemptTimeout !== undefined && retry.attempts === 1 && !retry.limitLast && attemptTimeout < timeout) {
    reporter.warn(draft.attemptTimeout.node, messages.onlyAttempt());
  }
  const wantsRetries =
    draft.retry?.on === undefined ? (draft.retry?.attempts ?? 1) > 1 : draft.retry.on.includes('timeout');
  if (
    wantsRetries &&
    // A caller without a timeout waits on purpose, unless it names timeouts among the failures to retry.
    (timeout < Infinity || draft.retry?.on !== undefined) &&
    retry.attempts > 1 &&
    draft.attemptTimeout === undefined &&
    target !== null &&
    attemptTimeout === timeout
  ) {
    reporter.warn(at, messages.timeoutNeverRetried());
  }
  const { hedge, connectTimeout } = draft;
  const takesPlainCalls = serviceKinds.get(target ?? '')?.callable?.makesPlainCalls !== undefined;
  if (hedge !== undefined && caller !== 'call' && isCalledViaLeader(target) && !takesPlainCalls) {
    reporter.report(hedge.node.key ?? hedge.node, messages.hedgeOnStore());
  }
  const takesLateAnswers = draft.retry?.lateAnswers ?? (draft.attemptTimeout === undefined && attemptTimeout < timeout);
  return {
    timeout,
    attemptTimeout,
    ...(connectTimeout === undefined ? {} : { connectTimeout }),
    retry: takesLateAnswers && isCalledViaLeader(target) ? { ...retry, lateAnswers: true } : retry,
    ...(hedge === undefined ? {} : { hedge: hedge.value }),
    ...limitsOf(draft, reporter),
  };
};

function limitsOf(
  { circuitBreaker, maxConnections, connectionTimeout, persistentConnections, sharedConnection }: PolicyDraft,
  reporter: Reporter,
): Pick<CallPolicy, 'circuitBreaker' | 'connections' | 'persistentConnections' | 'sharedConnection'> {
  const max = maxConnections?.value ?? Infinity;
  if (connectionTimeout !== undefined && maxConnections === undefined)
    reporter.warn(connectionTimeout.node, messages.noConnectionPool());
  return {
    ...(circuitBreaker && { circuitBreaker: circuitBreaker.value }),
    ...(max < Infinity && { connections: { max, timeout: connectionTimeout?.value ?? Infinity } }),
    ...(sharedConnection && { sharedConnection: sharedConnection.timeout === undefined ? {} : sharedConnection }),
    ...(persistentConnections && {
      persistentConnections: {
        ...persistentConnections.value,
        count: persistentConnections.value.count ?? (max < Infinity ? max : 1),
        closeOn: persistentConnections.value.closeOn ?? [],
      },
    }),
  };
}

/** The policy of a call that sets nothing, to a target without a leader. */
export function standardCallPolicy(): CallPolicy {
  const timeout = STANDARD.call.timeout().value;
  return { timeout, attemptTimeout: timeout, retry: retryOf(undefined, STANDARD.call.retry().value) };
}

/**
 * The default timeout of one attempt. It is all the remaining time, as in Envoy, gRPC and Finagle, because a slow
 * server may need it. A store's client tries the next replica earlier, because the first may no longer be the leader.
 * That loses nothing, since it then takes late answers.
 */
export const standardAttemptTimeout = (timeout: Micros, retry: RetrySpec, target: string | null | undefined): Micros =>
  isCalledViaLeader(target) && isRetried(retry, 'timeout') ? defaultAttemptTimeout(timeout, retry) : timeout;
