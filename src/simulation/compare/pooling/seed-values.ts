/** One metric of one variant, from its runs or from a finished comparison. */

import { isConstant } from '../../../core/statistics/weighted-mean.ts';
import type { RunValues } from '../../../engine/measure/combine/combine-runs.ts';
import type { TimesByRun } from '../../../engine/measure/combine/run-times.ts';
import { isPercentile } from '../../../engine/measure/percentiles.ts';
import type { Comparison, Interval } from '../comparison.ts';
import { type PackedTimes, packTimes, tailOf, unpackTimes } from './packed-times.ts';

/** The lists are by seed. */
export interface SeedValues extends RunValues {
  readonly mean: Interval | null;
  /** `values` and `mean` have been multiplied by this, and `times` have not. Default: 1. */
  readonly factor?: number;
}

/** What a comparison stores besides the values, so that its tests can be repeated. It is empty for a plain mean. */
export interface Pooling extends Pick<RunValues, 'over' | 'weights'> {
  readonly times?: readonly (PackedTimes | null)[];
}

/** `floor`: no test needs the times below it. */
export function poolingOf({ over, weights, times }: RunValues, floor: number): Pooling {
  if (over === 'max') return { over };
  if (times && isPercentile(over)) return { over, times: times.map((run) => run && packTimes(tailOf(run, floor))) };
  return weights && !isConstant(weights) ? { weights } : {};
}

const unpackedLists = new WeakMap<object, TimesByRun>();

export function storedValues(
  mean: Interval | null,
  values: RunValues['values'],
  { times: packed, ...pooling }: Pooling = {},
): SeedValues {
  if (packed === undefined) return { mean, values, ...pooling };
  const times = unpackedLists.get(packed) ?? packed.map((run) => run && unpackTimes(run));
  unpackedLists.set(packed, times);
  return { mean, values, ...pooling, times };
}

export const seedValues = (
  { metrics, variants, values, pooling }: Pick<Comparison, 'metrics' | 'variants' | 'values' | 'pooling'>,
  metric: number,
  variant: number,
): SeedValues =>
  storedValues(
    variants[variant].means[metric],
    values[variant].map((run) => run[metric]),
    pooling?.[metrics[metric].name]?.[variant],
  );

/** `factor` must be positive. */
export const multiplied = (own: SeedValues, factor: number): SeedValues => ({
  ...own,
  mean: own.mean && { ...own.mean, mean: factor * own.mean.mean },
  values: own.values.map((value) => value && factor * value),
  factor: factor * (own.factor ?? 1),
});
