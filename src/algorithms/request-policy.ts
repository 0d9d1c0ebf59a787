/**
 * What the *policies* on the path of a request have in common: queueing disciplines, admission control, and policies for retries and
 * hedges. Each may declare metrics, which results name `policies.<pool or caller>.<metric>`.
 */
import type { CheckedAlgorithmEntry } from '../core/parameters.ts';
import type { Micros } from '../core/time.ts';

export interface PolicyMetric {
  /** What reports call it. */
  readonly title: string;
  /** A run measures the sum or the mean of the values that all servers or callers have recorded in its measured period. */
  readonly measures: 'sum' | 'mean';
  /** Times are recorded in seconds. */
  readonly unit: 'seconds' | 'share' | 'count' | 'number';
  /** Absent: no direction is better. */
  readonly better?: 'lower' | 'higher';
}

/**
 * Long runs skip or extrapolate time only if `memory` is 0. A policy that declares none is taken to remember for ever, because its state
 * usually follows requests and not time.
 */
export interface RequestPolicy extends CheckedAlgorithmEntry {
  /** By name, in camel case. Policies that use the same name must agree in `measures` and `unit`. Absent: none. */
  readonly metrics?: Readonly<Record<string, PolicyMetric>>;
}

/** Records one value of a metric. Throws a RangeError if the policy has not declared the metric, or if the value is not finite. */
export type RecordMetric = (metric: string, value: number) => void;

export interface PolicyEnvironment {
  /** The clock of the server or the caller. */
  now(): Micros;
  /** Uniform in [0, 1). */
  random(): number;
  readonly record: RecordMetric;
}

/** Gives each policy of one pool or caller its `record`. */
export type PolicyRecorder = (policy: RequestPolicy) => RecordMetric;

/** What the environments of one caller's policies are made from. */
export interface PolicySite extends Omit<PolicyEnvironment, 'record'> {
  /** Absent: metrics are discarded. */
  readonly recorder?: PolicyRecorder | undefined;
}
