/**
 * Finds the updates that every backup should have by now, for the option `dropLaggingAfter`. As in Kafka's in-sync replica set, lag is
 * a time and not a number of updates: a backup lags if it lacks an update that the primary could ship that long ago.
 */
import type { Micros } from '../../../core/time.ts';

/** Plain data. */
export interface LagWatch {
  /** The ends of the primary's log at recent heartbeats, oldest first. */
  readonly ends: { readonly index: number; readonly at: Micros }[];
  /** A backup without this update lags. */
  overdue: number;
}

export const newLagWatch = (): LagWatch => ({ ends: [], overdue: 0 });

/** To be called before each heartbeat, with the last update that may be shipped. */
export function noteLogEnd(watch: LagWatch, index: number, now: Micros, lagMax: Micros): void {
  const { ends } = watch;
  if (index > (ends.at(-1)?.index ?? watch.overdue)) ends.push({ index, at: now });
  while (ends.length > 0 && now - ends[0].at >= lagMax) watch.overdue = ends.shift()!.index;
}
