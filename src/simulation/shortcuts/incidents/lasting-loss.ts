/** A link of a chain after which the system goes on losing, as after a collapse or a fault without an end, counts for the rest of its run. */

import { toSeconds } from '../../../core/time.ts';
import { FIXED_TIMES } from '../fault-schedule/disturbance.ts';
import { endOf } from './episodes.ts';
import type { FinishedSample } from './estimation.ts';
import { countBeyond } from './poisson-counts.ts';
import type { FinishedLink } from './rough-links.ts';
import type { Amounts } from './sample-amounts.ts';
import { wholeOf } from './sample-amounts.ts';
import { sumOf } from './sums.ts';
import type { Survey } from './survey.ts';

/** The system goes on losing if the end of a gap loses this factor of what the time before the link lost, plus this share. */
const STILL_LOSING = { factor: 3, share: 0.02 };

const lostShare = ({ lost = 0, made }: Amounts): number => lost / made || 0;

export function isStillLosing({ outcome: { around } }: FinishedSample): boolean {
  if (around === undefined) return false;
  const { factor, share } = STILL_LOSING;
  return (
    lostShare(around.after) > Math.min(factor * lostShare(around.before), 0.5 + lostShare(around.before) / 2) + share
  );
}

/** Adds what the end of its gap has lost beyond the time before it, for that many further seconds. */
export function withLastingLoss(link: FinishedSample, seconds: number): FinishedSample {
  const { amounts, around } = link.outcome;
  const { before, after } = around as NonNullable<typeof around>;
  const raised = Object.entries(after).flatMap(([name, amount]) => {
    const added = seconds * (amount / after.seconds - (before[name] ?? 0) / before.seconds);
    return isLoss(name) ? [[name, (amounts[name] ?? 0) + Math.max(0, added)]] : [];
  });
  return { ...link, outcome: { ...link.outcome, amounts: { ...amounts, ...Object.fromEntries(raised) } } };
}

const isLoss = (amount: string): boolean => wholeOf(amount) !== undefined || /^(failed|unanswered|down\n)/.test(amount);

/**
 * The seconds for which a link's lasting loss counts in its sample. If it is the kth of its stratum in its chain, the loss lasts for the
 * time in which a run has had k of them. That is divided by the link's weight, and among the chains, each of which starts afresh.
 */
export function lastingSeconds(
  { scenario, census }: Survey,
  chains: readonly (readonly FinishedLink[])[],
  chain: readonly FinishedLink[],
  link: FinishedLink,
): number {
  const { stratum, drawn } = link;
  const isPeer = (other: FinishedLink): boolean => other.stratum === stratum;
  const count = stratum.count / census.runs;
  const isFixed = drawn.disturbances[0].type.family === FIXED_TIMES;
  const lasting = isFixed
    ? scenario.duration - endOf(drawn.disturbances)
    : (scenario.duration * countBeyond(count, chain.filter(isPeer).indexOf(link) + 1)) / count;
  const weight =
    sumOf([...stratum.sizes], (size) => size) / census.runs / drawn.size / chains.flat().filter(isPeer).length;
  return toSeconds(lasting) / weight / chains.filter((each) => each.some(isPeer)).length;
}
