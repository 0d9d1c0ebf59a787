/**
 * How much of a loss another run could lack by chance. Leaving a source out shifts the later draws of the services that it touched, such
 * as their election timeouts. All requests of an outage depend on those few draws, so their number varies far more than a Poisson count.
 */

import { sum } from '../../engine/measure/aggregate-runs.ts';
import { traitsOfCause } from '../../engine/measure/incidents/causes.ts';
import { LOSS_SLOTS } from '../../engine/measure/overview/loss-bursts.ts';
import { episodesOf } from './loss-periods.ts';
import { type LossRecord, spreadOverSlots, type TimedLoss } from './loss-record.ts';

/** The standard deviation of the length of an episode, in seconds. It is never more than that length. */
const DRAWN_SECONDS = {
  /** Chance decides whether the fault hits the leader, and how many rounds an election takes. A longer failover has another reason. */
  failover: 10,
  /** The faults decide its length, but an election or a retry ends it. Election timeouts have a range of a second by default. */
  other: 0.5,
};

function drawnSecondsOf({ cause }: TimedLoss): number {
  const { isOvercome, arises } = traitsOfCause(cause);
  return isOvercome || arises === 'by chance' ? DRAWN_SECONDS.failover : DRAWN_SECONDS.other;
}

/** The variance by slot, beyond that of Poisson counts. Empty for a harm that is no outage. */
export function reseedingVarianceOf(run: LossRecord): number[] {
  if (run.isUnattributed) return [];
  const variance = new Array<number>(LOSS_SLOTS).fill(0);
  for (const episode of episodesOf(run.losses)) {
    const seconds = episode.endSeconds - episode.startSeconds;
    const deviation = sum(episode.parts.map((loss) => loss.amount * Math.min(1, drawnSecondsOf(loss) / seconds)));
    spreadOverSlots(episode, run, (slot, share) => {
      variance[slot] += share * deviation * deviation;
    });
  }
  return variance;
}
