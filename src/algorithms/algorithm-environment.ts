/**
 * What the environment of every kind of algorithm has: a clock, a random stream and the recording of its metrics. Each kind adds its
 * own members. State machines and block repair orders have no environment, because they must be pure functions.
 */
import type { Micros } from '../core/time.ts';
import type { RecordMetric } from './own-metrics.ts';

export interface AlgorithmEnvironment {
  /** A monotonic clock: that of the algorithm's machine, if it has one. Only differences have a meaning. */
  now(): Micros;
  /** Uniform in [0, 1), from a stream that the seed decides. */
  random(): number;
  /** For the `metrics` of the algorithm. Never influences the run. */
  readonly record: RecordMetric;
}

/**
 * The simulator, hunts and conformance tests always provide all three members. A test's own environment needs only the `Needed`
 * ones, so the others are optional in the type.
 */
export type EnvironmentWith<Needed extends keyof AlgorithmEnvironment> = Pick<AlgorithmEnvironment, Needed> &
  Partial<Omit<AlgorithmEnvironment, Needed>>;
