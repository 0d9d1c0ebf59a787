/** The word that a picture puts beside the value of a variant. */

import { splitPercentile } from '../../engine/measure/percentiles.ts';
import { isCensoredByTimeouts } from '../../engine/measure/timed-out-latency.ts';
import type { Variant } from '../../simulation/compare/comparison.ts';
import type { GoalVerdict } from '../../simulation/compare/goal/goal.ts';
import { formatAvailability } from '../format.ts';
import type { PictureEntry } from '../pictures/picture.ts';
import type { ChartData } from './chart-data.ts';
import { lowerCased } from './picture-view.ts';

const GOAL_MARKS: Readonly<Record<GoalVerdict, string>> = {
  met: 'meets goal',
  undecided: 'undecided',
  missed: 'fails',
};
/** The mark of a percentile that lies among the timeouts. */
export const TIMEOUTS = 'times out';
/** The mark of a variant whose queues were still filling. */
export const UNSETTLED = 'not settled';

/** Empty unless the variant's queues had not settled. A price does not depend on them. */
export const unsettledMark = (data: ChartData, metric: number, variant: number): string =>
  data.variants[variant].isUnsettled && data.metrics[metric].unit !== 'money' ? UNSETTLED : '';

/** `verdict` of a change, with the mark of its variant. */
export const withUnsettled = (verdict: string, { unsettled }: Pick<Variant, 'unsettled'>): string =>
  unsettled ? `${verdict}, ${UNSETTLED}` : verdict;

/** A value that lacks failure states which the runs missed also gets the one that includes them. */
export function markOf(data: ChartData, metric: number, variant: number): Pick<PictureEntry, 'mark' | 'emphasis'> {
  const { mark, emphasis } = verdictMark(data, metric, variant);
  const corrected = data.metrics[metric].means[variant]?.corrected;
  const correction = corrected && `really about ${formatAvailability(corrected.mean)}`;
  return { mark: [mark, correction, unsettledMark(data, metric, variant)].filter(Boolean).join(', '), emphasis };
}

export function verdictMark(data: ChartData, metric: number, variant: number): Pick<PictureEntry, 'mark' | 'emphasis'> {
  const { name, better, means, standings } = data.metrics[metric];
  const { goal, isUnmet } = data.variants[variant];
  const missed =
    goal === 'missed' ? data.metrics.filter(({ bad, limits }) => limits.length > 0 && bad.includes(variant)) : [];
  if (missed.length > 0 && missed.every((each) => each.name !== name))
    return { mark: `fails on ${lowerCased(missed[0].title)}`, emphasis: 'plain' };
  if (goal !== undefined) return { mark: GOAL_MARKS[goal], emphasis: goal === 'met' ? 'bold' : 'plain' };
  if (isUnmet) return { mark: 'ruled out', emphasis: 'grey' };
  const verdict = data.isRanked && better !== 'neither' ? standings?.[variant].verdict : undefined;
  switch (verdict) {
    case 'best':
    case 'tie':
      return { mark: verdict, emphasis: 'bold' };
    case 'no loss':
      return { mark: '', emphasis: 'bold' };
    case 'leads':
    case 'undecided':
      return { mark: means.filter(Boolean).length > 1 ? verdict : '', emphasis: 'plain' };
    default: {
      const timesOut =
        verdict === 'worse' && means[variant]?.censored && isCensoredByTimeouts(name) && splitPercentile(name);
      return { mark: timesOut ? TIMEOUTS : '', emphasis: 'plain' };
    }
  }
}
