/** Repeats a failed call after a back-off, while its conditions, attempts, the retry policy and the deadline allow. */

import type { PolicyRecorder } from '../../../../algorithms/request-policy.ts';
import type { CallPolicy, RetryCondition } from '../../../../algorithms/retry/call-policy.ts';
import { createRetrier, endOfAttempt, nextAttempt } from '../../../../algorithms/retry/next-attempt.ts';
import type { RandomStream } from '../../../../core/random/random-stream.ts';
import type { CallFailure, Symptom } from '../../../kernel/observations/call-failure.ts';
import type { InspectCall, PolicyHost, SendCall } from './policy-layer.ts';

/** Any other failure that comes before the timeout is an error reply. */
export const CONDITION_OF_SYMPTOM: Readonly<Partial<Record<Symptom, RetryCondition>>> = {
  'no-connection': 'refused',
  'connection-limit': 'refused',
  'no-instance': 'refused',
  'not-ready': 'refused',
  'instance-down': 'reset',
  'rate-limit': 'overload',
  slots: 'overload',
  cpu: 'overload',
  queue: 'overload',
  'queue-timeout': 'overload',
};

function conditionOf(failure: CallFailure | undefined, target: string, timedOut: boolean): RetryCondition {
  // A failure further downstream reaches the caller as an error reply.
  const own = failure?.service === target ? failure : undefined;
  if (timedOut && own?.symptom !== 'no-connection') return 'timeout';
  if (own?.reason === 'disconnected') return 'reset';
  if (own?.reason === 'overload') return 'overload';
  return (own && CONDITION_OF_SYMPTOM[own.symptom]) ?? 'error';
}

/** `onlyIf`: which failures to repeat, if `send` repeats the others itself. Each attempt then has all the time that is left. */
export function retrying(
  send: SendCall,
  { timers, simulatedClock }: PolicyHost,
  policy: CallPolicy & { readonly target: string },
  random: RandomStream,
  recorder: PolicyRecorder,
  onlyIf?: (failure: CallFailure | undefined) => boolean,
): SendCall {
  const { retry, target } = policy;
  const retrier = createRetrier(retry, { now: () => timers.now(), random, recorder });
  const mayRepeat = onlyIf ?? ((failure) => failure?.symptom !== 'breaker-open');
  return (request, done) => {
    const startedAt = timers.now();
    const deadline = startedAt + request.timeout;
    const since = simulatedClock.now;
    let inspect: InspectCall;
    let isDone = false;
    /** Returns whether a further attempt follows. */
    const retries = (number: number, condition: RetryCondition, timedOut: boolean): boolean => {
      const ended = { number, condition, timedOut, now: timers.now(), deadline };
      const pause = nextAttempt(retry, retrier, random, ended, startedAt);
      if (typeof pause === 'number') timers.after(pause, () => attempt(number + 1));
      return typeof pause === 'number';
    };
    const attempt = (number: number): void => {
      if (isDone) return;
      const now = timers.now();
      const expiresAt = onlyIf ? deadline : endOfAttempt(policy, number, now, deadline);
      const closesAt = retry.lateAnswers && (number < retry.attempts || !retry.limitLast) ? deadline : expiresAt;
      let state: 'awaited' | 'replaced' | 'ended' = 'awaited';
      const overdue =
        expiresAt < closesAt
          ? timers.after(expiresAt - now, () => {
              if (!isDone && state === 'awaited' && retries(number, 'timeout', true)) state = 'replaced';
            })
          : undefined;
      const inFlight = send({ ...request, timeout: Math.max(1, closesAt - now) }, (ok, failure, end) => {
        if (overdue !== undefined && timers.now() < expiresAt) timers.cancel(overdue);
        if (isDone || (state === 'replaced' && !ok)) return;
        state = 'ended';
        inspect = () => failure;
        const timedOut = timers.now() >= closesAt;
        if (ok) retrier.succeeded?.(number);
        else if (mayRepeat(failure) && retries(number, conditionOf(failure, target, timedOut), timedOut)) return;
        isDone = true;
        done(ok, failure && { ...failure, since }, end);
      });
      if (state === 'awaited') inspect = inFlight;
    };
    retrier.called?.(timers.now());
    attempt(1);
    return () => inspect();
  };
}
