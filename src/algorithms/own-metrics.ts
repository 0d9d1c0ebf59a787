/**
 * The metrics that an algorithm declares and records itself. Results name them `policies.<owner>.<metric>`. The owner is the service that
 * the algorithm balances, scales, replicates or queues for, or the caller whose retries or hedges it decides.
 */

export interface PolicyMetric {
  /** What reports call it. */
  readonly title: string;
  /** A run measures the sum or the mean of the values that all instances of the algorithm have recorded in its measured period. */
  readonly measures: 'sum' | 'mean';
  /** Times are recorded in seconds. */
  readonly unit: 'seconds' | 'share' | 'count' | 'number';
  /** Absent: no direction is better. */
  readonly better?: 'lower' | 'higher';
}

export interface MeteredAlgorithm {
  readonly name: string;
  /** By name, in camel case. Algorithms that use the same name must agree in `measures`, `unit` and `better`. Absent: none. */
  readonly metrics?: Readonly<Record<string, PolicyMetric>>;
}

/** Records one value of a metric. Throws a RangeError if the algorithm has not declared the metric, or if the value is not finite. */
export type RecordMetric = (metric: string, value: number) => void;
