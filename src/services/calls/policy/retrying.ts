/** Repeats a failed call after a back-off, while attempts, the retry budget and the deadline allow. */

import { createRetryBudget, deposit, withdraw } from '../../../algorithms/retry/budgets.ts';
import { type CallPolicy, fullJitter } from '../../../algorithms/retry/call-policy.ts';
import type { RandomStream } from '../../../core/random/random-stream.ts';
import type { CallFailure } from '../../../kernel/call-failure.ts';
import type { InspectCall, PolicyHost, SendCall } from './policy-layer.ts';

/** `onlyIf`: which failures to repeat, if `send` repeats the others itself. Each attempt then has all the time that is left. */
export function retrying(
  send: SendCall,
  { timers, simulatedClock }: PolicyHost,
  { retry, attemptTimeout }: CallPolicy,
  random: RandomStream,
  onlyIf?: (failure: CallFailure | undefined) => boolean,
): SendCall {
  const budget = createRetryBudget(retry.budget);
  const mayRepeat = onlyIf ?? ((failure) => failure?.symptom !== 'breaker-open');
  return (request, done) => {
    const deadline = timers.now() + request.timeout;
    const since = simulatedClock.now;
    let inspect: InspectCall;
    const attempt = (number: number): void => {
      const left = Math.max(1, deadline - timers.now());
      const isLast = number >= retry.attempts;
      const timeout = isLast || onlyIf ? left : Math.min(attemptTimeout, left);
      let isOver = false;
      const inFlight = send({ ...request, timeout }, (ok, failure, end) => {
        isOver = true;
        inspect = () => failure;
        if (!ok && !isLast && mayRepeat(failure)) {
          const pause = fullJitter(number, retry.backoff, random);
          const now = timers.now();
          if (now + pause < deadline && withdraw(budget, now)) {
            timers.after(pause, () => attempt(number + 1));
            return;
          }
        }
        done(ok, failure && { ...failure, since }, end);
      });
      if (!isOver) inspect = inFlight;
    };
    deposit(budget, timers.now());
    attempt(1);
    return () => inspect();
  };
}
