/** The unit of a metric, and which direction is better. */
import { byUsualPercentile, isPercentile, type Percentile, USUAL_PERCENTILES } from './percentiles.ts';

export interface MetricMeaning {
  readonly unit: 'seconds' | 'share' | 'bytes' | 'count' | 'per second' | 'money' | 'number';
  /** `neither`: no direction is better. */
  readonly better: 'lower' | 'higher' | 'neither';
  /** A share that can exceed 100 %. */
  readonly unbounded?: true;
}

export const means = (unit: MetricMeaning['unit'], better: MetricMeaning['better']): MetricMeaning => ({
  unit,
  better,
});

/** The metrics of `Quantiles` in a summary. All but the count are in seconds. */
export const QUANTILE_METRICS = {
  count: means('count', 'neither'),
  mean: means('seconds', 'lower'),
  ...byUsualPercentile(() => means('seconds', 'lower')),
  max: means('seconds', 'lower'),
} as const satisfies Readonly<Record<string, MetricMeaning>>;

/** The quantile names, with the most commonly used first. */
export const QUANTILE_NAMES = [...USUAL_PERCENTILES, 'mean', 'max', 'count'] as const;

/** The last part of the name of a metric of a distribution. */
export type QuantileName = Percentile | 'mean' | 'max' | 'count';

export const isQuantileName = (name: string): name is QuantileName =>
  Object.hasOwn(QUANTILE_METRICS, name) || isPercentile(name);

/** Declares a distribution of times. */
export const TIMES = { unit: 'seconds', better: 'lower', over: 'quantiles' } as const;
