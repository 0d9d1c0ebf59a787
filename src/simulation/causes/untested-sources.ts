/** Sources that no experiment has tested are named only by their times: a loss was during them, or began after they had ended. */

import { groupBy } from '../../core/group-by.ts';
import { toSeconds } from '../../core/time.ts';
import type { DisturbanceSpan, SecondsSpan } from '../../engine/measure/overview/overview-result.ts';
import type { PlacedPart } from './describe-cause.ts';
import { episodesOf } from './loss-periods.ts';
import { amountOf, type TimedLoss } from './loss-record.ts';
import { isUnattributed, type LossSource } from './loss-sources.ts';

type Timing = 'during' | 'after' | 'not begun' | 'unknown';

/** `disturbances`: all of the episode's run, if they are known. Only they have the times of a source that recurs or is healed. */
function timingOf(
  source: LossSource,
  episode: SecondsSpan,
  disturbances: readonly DisturbanceSpan[] | undefined,
): Timing {
  const isFault = source.fault !== undefined;
  const observed = disturbances?.filter(({ name, source: label = name }) => label === source.label) ?? [];
  // A random fault may never occur. Other sources may act without a span of their own.
  const isObserved = observed.length > 0 || (disturbances !== undefined && isFault && !isUnattributed(source));
  const planned = { startSeconds: toSeconds(source.start), endSeconds: toSeconds(source.end ?? Infinity) };
  const begun = (isObserved ? observed : [planned]).filter((span) => span.startSeconds <= episode.endSeconds);
  if (begun.length === 0) return 'not begun';
  if (begun.every(({ endSeconds }) => endSeconds < episode.startSeconds)) return 'after';
  return isObserved || (source.recurs === undefined && !isFault) ? 'during' : 'unknown';
}

/**
 * Sets `after` and `isUntimed` of a part of one run. One that no experiment has decided is divided, if its episodes had different
 * sources active.
 */
export function splitByTiming(
  part: PlacedPart & { readonly losses: readonly TimedLoss[] },
  sources: readonly LossSource[],
  disturbances: readonly DisturbanceSpan[] | undefined,
): PlacedPart[] {
  const untested = (part.basis === 'timing' ? part.sets[0] : part.during) ?? [];
  if (untested.length === 0) return [part];
  const losses: readonly TimedLoss[] = part.losses;
  if (losses.length === 0) return [{ ...part, isUntimed: true }];
  const untimed = losses.filter(({ isUntimed }) => isUntimed);
  const episodes = [
    ...episodesOf(losses.filter(({ isUntimed }) => !isUntimed)).map((episode) => ({
      losses: episode.parts,
      timings: untested.map((source) => timingOf(sources[source], episode, disturbances)),
    })),
    ...untimed.map((loss) => ({ losses: [loss], timings: untested.map((): Timing => 'unknown') })),
  ];
  return [...groupBy(episodes, ({ timings }) => (part.basis === 'timing' ? timings.join() : '')).values()].map(
    (group) => {
      const having = (...wanted: Timing[]): number[] =>
        untested.filter((_, i) => group.some(({ timings }) => wanted.includes(timings[i])));
      const active = having('during', 'unknown');
      const begun = having('during', 'unknown', 'after');
      const own = group.flatMap((episode) => episode.losses);
      return {
        ...part,
        ...(part.basis === 'timing'
          ? {
              sets: begun.length > 0 ? [begun] : [],
              losses: own,
              amount: (part.amount * amountOf(own)) / amountOf(losses),
            }
          : { during: active }),
        after: begun.filter((source) => !active.includes(source)),
        isUntimed: having('unknown').length > 0,
      };
    },
  );
}
