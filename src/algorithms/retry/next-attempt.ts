/**
 * The rule for attempts. Every caller asks here, and only chooses where an attempt goes, so a policy means the same for any target.
 *
 * 1. An attempt times out at `endOfAttempt`. An answer after that is ignored, unless the policy takes `lateAnswers`.
 * 2. After a failure or a timeout, `nextAttempt` gives the back-off, or says why the call gets no further attempt.
 * 3. The call then fails at once with `finalFailure`, unless it `awaitsLateAnswer`.
 */
import { blame } from '../../core/blame.ts';
import type { RandomStream } from '../../core/random/random-stream.ts';
import type { Micros } from '../../core/time.ts';
import { environmentOf } from '../policy-registry.ts';
import type { PolicySite } from '../request-policy.ts';
import { inFull } from './budgets.ts';
import { type CallPolicy, fullJitter, type RetryCondition, type RetrySpec } from './call-policy.ts';
import { retryPolicyNamed } from './registry.ts';
import { retryBudget } from './retry-budget.ts';
import type { EndedAttempt, Retrier } from './retry-policy.ts';

/** `excluded`: `retry.on` does not list the failure. `used-up`: no attempt or no time is left. `retry-budget`: only the retry policy forbids it. */
export type NoRetry = 'excluded' | 'used-up' | 'retry-budget';

/** `error` includes `overload`. */
export const includesCondition = (conditions: readonly RetryCondition[], condition: RetryCondition): boolean =>
  conditions.includes(condition) || (condition === 'overload' && conditions.includes('error'));

export const isRetried = ({ on }: Pick<RetrySpec, 'on'>, condition: RetryCondition): boolean =>
  on === undefined || includesCondition(on, condition);

export const RETRY_COUNTERS = { retried: 'retried calls', refused: 'refused retries' } as const;

/** For one incarnation of a caller. Throws a RangeError for an unknown policy. */
export function createRetrier({ policy: chosen, budget }: RetrySpec, site: PolicySite): Retrier {
  const policy = chosen === undefined ? retryBudget : retryPolicyNamed(chosen.name);
  const retrier = policy.create(environmentOf(policy, site), chosen?.options ?? { ...inFull(budget) });
  const count = site.recorder?.countLimit;
  if (count === undefined) return retrier;
  return {
    called: retrier.called?.bind(retrier),
    succeeded: retrier.succeeded?.bind(retrier),
    failed: retrier.failed?.bind(retrier),
    retry(attempt, backoff) {
      const delay = retrier.retry(attempt, backoff);
      if (delay === undefined) count(RETRY_COUNTERS.refused);
      else if (attempt.number === 1) count(RETRY_COUNTERS.retried);
      return delay;
    },
  };
}

/**
 * When the attempt with this number, counted from 1, times out if it starts now. The last one has all the time left, unless the policy
 * limits it too. A caller that takes late answers loses nothing by a timeout, and learns from it to avoid the server.
 */
export function endOfAttempt(
  { attemptTimeout, retry }: Pick<CallPolicy, 'attemptTimeout' | 'retry'>,
  number: number,
  now: Micros,
  deadline: Micros,
): Micros {
  const isLimited = number < retry.attempts || retry.limitLast === true || retry.lateAnswers === true;
  return isLimited ? Math.min(deadline, now + attemptTimeout) : deadline;
}

/** A call succeeds if its first attempt is answered within this time. Shortcuts must not assume more. */
export function safeLatency(policy: Pick<CallPolicy, 'timeout' | 'attemptTimeout' | 'retry'>): Micros {
  const { timeout, retry } = policy;
  return retry.lateAnswers && !retry.limitLast ? timeout : endOfAttempt(policy, 1, 0, timeout);
}

/**
 * The back-off before the next attempt, or why there is no further attempt. `startedAt`: the start of the call, on the clock of `ended`.
 * Throws a RangeError if the retry policy returns no time.
 */
export function nextAttempt(
  retry: RetrySpec,
  retrier: Retrier,
  random: RandomStream,
  ended: EndedAttempt,
  startedAt: Micros,
): Micros | NoRetry {
  const { number, condition, timedOut, now, deadline } = ended;
  const tooLate = retry.within === undefined ? deadline : Math.min(deadline, startedAt + retry.within);
  retrier.failed?.(ended);
  if (!isRetried(retry, condition)) return 'excluded';
  const backsOff = retry.backoffAfter === undefined || (condition === 'refused' && !timedOut);
  const delay = backsOff ? fullJitter(number, retry.backoff, random) : 0;
  if (number >= retry.attempts || now + delay >= tooLate) return 'used-up';
  const chosen = retrier.retry(ended, delay);
  if (chosen === undefined) return 'retry-budget';
  if (typeof chosen !== 'number' || !(chosen >= 0))
    throw blame(
      retry.policy?.name,
      new RangeError(`the retry policy ${retry.policy?.name} returns ${chosen}, and not a back-off or undefined`),
    );
  return now + Math.ceil(chosen) >= tooLate ? 'used-up' : Math.ceil(chosen);
}

/** Whether a call that gets no further attempt waits until its deadline for the attempts that it has made. */
export const awaitsLateAnswer = (
  { lateAnswers, limitLast }: RetrySpec,
  { condition, now, deadline }: EndedAttempt,
): boolean => lateAnswers === true && limitLast === undefined && condition === 'timeout' && now < deadline;

/** Why a call has failed. A timeout stays a timeout, whatever has prevented its retry. */
export const finalFailure = <Failure extends string>(failure: Failure, why: NoRetry): Failure | 'retry-budget' =>
  why === 'retry-budget' && failure !== 'timeout' ? why : failure;
