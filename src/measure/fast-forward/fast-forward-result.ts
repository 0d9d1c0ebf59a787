/** What a result says about the statistical fast-forward. */

export interface RunFastForward {
  /** Measured time whose requests were estimated from samples. It does not overlap `skippedSeconds`. */
  readonly extrapolatedSeconds: number;
  /** The simulated requests that the estimates rest on, and the failed ones among them. */
  readonly sampledRequests: number;
  readonly sampledFailures: number;
  /** The regimes that were sampled. */
  readonly regimes: number;
  /** The seconds that were simulated in full, by reason, longest first. */
  readonly simulatedBecause: Readonly<Record<string, number>>;
  /**
   * By latency alert: the extrapolated seconds in which it was so close to its threshold that its firings depend on the error of the
   * sample. Longest first; absent if there are none.
   */
  readonly alertsNearThreshold?: Readonly<Record<string, number>>;
  /** By batch cluster; absent without any. The values above are those of the clients' requests, unless there are no clients. */
  readonly jobs?: Readonly<Record<string, JobFastForward>>;
}

export interface JobFastForward extends Pick<RunFastForward, 'extrapolatedSeconds' | 'simulatedBecause'> {
  /** The simulated jobs that the estimates rest on. */
  readonly sampledJobs: number;
}

/** Sums over all runs. */
export interface FastForwardSummary extends RunFastForward {
  /**
   * The unavailability that the samples cannot rule out: 3 / `sampledRequests`, times the share of extrapolated time. The lower
   * end of each availability's interval includes it.
   */
  readonly backgroundBound: number;
  /** The metrics that cannot be extrapolated, each with the reason. */
  readonly omitted: Readonly<Record<string, string>>;
}
