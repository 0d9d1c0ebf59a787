/**
 * What the *policies* on the path of a request have in common: queueing disciplines, admission control, and policies for retries and
 * hedges. Each may declare metrics (`own-metrics.ts`).
 */
import type { CheckedAlgorithmEntry } from '../core/parameters.ts';
import type { AlgorithmEnvironment } from './algorithm-environment.ts';
import type { MeteredAlgorithm, RecordMetric } from './own-metrics.ts';

/**
 * Long runs skip or extrapolate time only if `memory` is 0. A policy that declares none is taken to remember for ever, because its state
 * usually follows requests and not time.
 */
export interface RequestPolicy extends CheckedAlgorithmEntry, MeteredAlgorithm {}

/** Its clock is that of the server or the caller. */
export interface PolicyEnvironment extends AlgorithmEnvironment {}

/** Gives each policy of one pool or caller its `record`. */
export interface PolicyRecorder {
  (policy: RequestPolicy): RecordMetric;
  /** Counts that a limit of the pool or the caller has acted. Such a count is no metric. */
  readonly countLimit?: (counter: string) => void;
}

/** What the environments of one caller's policies are made from. */
export interface PolicySite extends Omit<PolicyEnvironment, 'record'> {
  /** Absent: metrics are discarded. */
  readonly recorder?: PolicyRecorder | undefined;
}
