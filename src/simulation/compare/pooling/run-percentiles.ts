/** A run of a comparison keeps its histograms, so it can give any percentile later, also when it comes from a journal or a shard. */

import { type NamedPercentile, otherPercentilesAmong } from '../../../engine/measure/combine/other-percentiles.ts';
import { percentileOf, poolTimes } from '../../../engine/measure/combine/run-times.ts';
import { unpackTimes } from './packed-times.ts';
import type { CombinableRun } from './variant-values.ts';

/** Returns a function that adds the other percentiles among `metrics` to those of a run. */
export function addingPercentiles(metrics: readonly string[]): <Run extends CombinableRun>(run: Run) => Run {
  const wanted = otherPercentilesAmong(metrics);
  return (run) => wanted.reduce(withPercentile, run);
}

function withPercentile<Run extends CombinableRun>(
  run: Run,
  { name, percentile, sibling, times }: NamedPercentile,
): Run {
  const packed = run.parts?.times[times];
  if (packed === undefined || name in run.metrics || !(sibling in run.metrics)) return run;
  const { value, isCensored } = percentileOf(poolTimes([unpackTimes(packed)]), percentile);
  return {
    ...run,
    metrics: { ...run.metrics, [name]: value },
    ...(isCensored && { censored: [...(run.censored ?? []), name] }),
  };
}
