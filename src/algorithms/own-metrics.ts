/**
 * The metrics that an algorithm declares and records itself. Results name them `policies.<owner>.<metric>`. The owner is the service that
 * the algorithm balances, scales, replicates or queues for, or the caller whose retries or hedges it decides.
 */

export interface PolicyMetric {
  /** What reports call it. */
  readonly title: string;
  /**
   * What a run makes of the values that all instances of the algorithm have recorded in its measured period. `quantiles` gives the
   * metrics `<name>.p50` and so on, for values that are 0 or lie between 6·10⁻⁸ and 1.7·10¹³.
   */
  readonly measures: 'sum' | 'mean' | 'quantiles';
  /** Times are recorded in seconds. */
  readonly unit: 'seconds' | 'share' | 'bytes' | 'count' | 'number';
  /** Absent: no direction is better. */
  readonly better?: 'lower' | 'higher';
  /** The report also draws it over time. Default: false. */
  readonly series?: boolean;
}

export interface MeteredAlgorithm {
  readonly name: string;
  /** By name, in camel case. Algorithms that use the same name must agree in `measures`, `unit` and `better`. Absent: none. */
  readonly metrics?: Readonly<Record<string, PolicyMetric>>;
}

/** Records one value of a metric. Throws a RangeError if the algorithm has not declared the metric, or if the value is not finite. */
export type RecordMetric = (metric: string, value: number) => void;
