/** How a caller makes its attempts, from what a client or a call says and what holds otherwise. */

import type { CallPolicy, HedgeSpec, RetrySpec } from '../../algorithms/retry/call-policy.ts';
import type { Micros } from '../../core/time.ts';
import { serviceKinds } from '../../services/registry.ts';
import { quantity } from '../decode/quantity.ts';
import { decodeDefault } from '../decode/record.ts';
import type { Located } from '../decode/shape.ts';
import { DEFAULTS } from '../defaults.ts';
import { type RetryDraft, retryShape } from '../format/call-policy-shape.ts';
import { storeMessages } from '../kinds/replicated-store/messages.ts';
import { messages } from '../messages.ts';
import type { Reporter } from '../problems/reporter.ts';
import type { Span } from '../problems/source-text.ts';

/** Who makes the attempts: they differ in what they do unless told otherwise. */
type Caller = 'client' | 'probe' | 'call';

const duration = quantity('duration');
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

interface PolicyDraft {
  readonly timeout: number | undefined;
  readonly attemptTimeout: Located<number> | undefined;
  readonly retry: RetryDraft | undefined;
  readonly hedge: Located<HedgeSpec> | undefined;
}

const retryOf = (draft: RetryDraft | undefined, fallback: RetryDraft): RetrySpec => ({
  attempts: draft?.attempts ?? fallback.attempts ?? 1,
  backoff: draft?.backoff ?? fallback.backoff ?? { min: 0, max: 0 },
  budget: draft?.budget ?? fallback.budget ?? Number.POSITIVE_INFINITY,
});

const isCalledViaLeader = (kind: string | null | undefined): boolean =>
  serviceKinds.get(kind ?? '')?.callable?.viaLeader === true;

/** `target`: the kind that is called, null where that is not known. `at` stands for the caller as a whole. */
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
  const attemptTimeout = draft.attemptTimeout?.value ?? standardAttemptTimeout(timeout, retry.attempts, target);
  if (attemptTimeout > timeout) reporter.report(draft.attemptTimeout?.node ?? at, messages.attemptBeyondTimeout());
  if (draft.attemptTimeout !== undefined && retry.attempts === 1 && attemptTimeout < timeout) {
    reporter.warn(draft.attemptTimeout.node, messages.onlyAttempt());
  }
  const { hedge } = draft;
  if (hedge !== undefined && isCalledViaLeader(target)) {
    reporter.report(hedge.node.key ?? hedge.node, storeMessages.hedgeOnStore());
  }
  return { timeout, attemptTimeout, retry, ...(hedge === undefined ? {} : { hedge: hedge.value }) };
};

/** So many replicas are asked within the timeout at least, that a lost leader does not cost the whole of it. */
const REPLICAS_WITHIN_TIMEOUT = 3;

/**
 * What one attempt is given unless the file says it: all the time that is left, as with Envoy, gRPC and Finagle; a server that
 * is slow and not dead may need it. Clients of a store ask the next replica earlier, since whom they asked may have lost its
 * lead; nothing is given up by that, the first answer counts.
 */
export const standardAttemptTimeout = (timeout: Micros, attempts: number, target: string | null | undefined): Micros =>
  isCalledViaLeader(target) ? Math.ceil(timeout / Math.min(attempts, REPLICAS_WITHIN_TIMEOUT)) : timeout;
