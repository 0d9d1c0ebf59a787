/** What a result says about the statistical fast-forward. */

export interface RunFastForward {
  /** Measured time whose requests were estimated from samples. It does not overlap `skippedSeconds`. */
  readonly extrapolatedSeconds: number;
  /** The simulated requests that the estimates rest on, and the failed ones among them. */
  readonly sampledRequests: number;
  readonly sampledFailures: number;
  /** By client. Absent in results of version 0.2. */
  readonly clients?: Readonly<Record<string, ClientSampling>>;
  /** The regimes that were sampled. */
  readonly regimes: number;
  /** The seconds that were simulated in full, by reason, longest first. */
  readonly simulatedBecause: Readonly<Record<string, number>>;
  /**
   * By latency alert: the extrapolated seconds in which it was so close to its threshold that its firings depend on the error of the
   * sample. Longest first; absent if there are none.
   */
  readonly alertsNearThreshold?: Readonly<Record<string, number>>;
  /** Only in a steady sample of an estimate by incidents: a service that a burst could tip into a retry storm. */
  readonly mayTip?: string;
  /** Only in such a sample, if the objective has a latency. */
  readonly slow?: SlowRequests;
  /** Only in a sample of an estimate by incidents. */
  readonly outages?: SampledOutages;
  /** By batch cluster; absent without any. The values above are those of the clients' requests, unless there are no clients. */
  readonly jobs?: Readonly<Record<string, JobFastForward>>;
}

export interface SampledOutages {
  /** For each simulated request: failed requests, failed attempts, retries, and answers too late for the shortest timeout of any client. */
  readonly failedAttempts: number;
  /** By client: the most requests that one sampled request stands for in a partial outage. */
  readonly weights: readonly number[];
}

/** The simulated requests of a run, and those among them that were too slow for the objective. */
export interface SlowRequests {
  readonly simulated: number;
  /** Those that cache misses may have made slow, and those that would have been slow without any miss. */
  readonly blamed: number;
  readonly background: number;
}

/** What the extrapolated requests of one client rest on. All counts add up over runs. */
export interface ClientSampling {
  readonly probe: boolean;
  /** Its requests, and the extrapolated ones among them. */
  readonly requests: number;
  readonly extrapolated: number;
  /** Its own requests in the samples, extra requests included, and the failed ones among them. */
  readonly sampled: number;
  readonly sampledFailures: number;
  /** A sampled request's *weight* is the number of extrapolated ones that it stands for. This is the sum of the squared weights. */
  readonly weightSquares: number;
  /** The variance of the number of extrapolated failures: that of the sample, and that which the requests would have had themselves. */
  readonly failureVariance: number;
  /** A bound on its failures while a caller has ejected all servers of a pool, where samples have too few such outages. Absent: none. */
  readonly unmeasuredFailures?: number;
}

export interface ClientBound extends ClientSampling {
  /** By how much its share of failed requests may exceed the estimate, with 95 % confidence. */
  readonly bound: number;
}

export interface JobFastForward extends Pick<RunFastForward, 'extrapolatedSeconds' | 'simulatedBecause'> {
  /** The simulated jobs that the estimates rest on. */
  readonly sampledJobs: number;
}

/** Sums over all runs. */
export interface FastForwardSummary extends RunFastForward {
  readonly clients?: Readonly<Record<string, ClientBound>>;
  /**
   * The further unavailability that the samples cannot rule out, by time or by request, whichever is larger. The lower end of each
   * availability's interval includes its own such bound.
   */
  readonly backgroundBound: number;
  /** The metrics that cannot be extrapolated, each with the reason. */
  readonly omitted: Readonly<Record<string, string>>;
}
