/** The backlog of a queue as monitoring reads it. Like Kafka's consumer lag, it includes the messages that consumers are processing. */
import { createTimeWeightedMean } from '../../../core/statistics/time-weighted-mean.ts';
import type { Micros } from '../../../core/time.ts';
import type { MessageLedger } from '../message-ledger.ts';

/** Returns the function that gives the integral of the backlog so far, in message-microseconds. */
export function watchBacklogTime(ledger: MessageLedger, clock: { readonly now: Micros }): () => number {
  const backlog = createTimeWeightedMean(clock.now, 0);
  const changed = (): void => backlog.set(clock.now, ledger.open.size);
  ledger.watchers.push({ opened: changed, closed: changed, extrapolating: (open) => backlog.set(clock.now, open) });
  return () => backlog.integral(clock.now);
}
