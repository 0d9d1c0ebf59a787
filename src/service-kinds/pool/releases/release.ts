/** How a new software version is rolled out to the servers of a pool, and its defects: plain data. */
import type { Micros } from '../../../core/time.ts';
import type { Timing } from '../../../engine/service-runtime/recurrence.ts';
import type {
  CanaryStep,
  ReleaseAnalysis,
  ServerAmount,
} from '../../../engine/service-runtime/rollouts/rollout-spec.ts';

export type ReleaseSpec = BatchRelease | GuidedRelease;

/**
 * Servers are drained, restarted and awaited, `batch` at a time, with `pause` between batches. No extra servers are
 * started.
 */
export interface BatchRelease extends Timing {
  readonly batch: number;
  readonly pause: Micros;
  readonly bad?: DefectSpec;
}

/** The new server is started beside the old one, on the same machine, and takes over when it is available. */
export interface GuidedRelease extends Timing {
  readonly strategy: ReleaseStrategy;
  /** A new server is available once it has been ready for so long. */
  readonly minReady: Micros;
  /**
   * A release is stalled if no new server becomes available for this long. As in Kubernetes, that is only reported,
   * unless there is an analysis.
   */
  readonly progressDeadline: Micros;
  /**
   * The time from a server's removal from service discovery until it refuses requests, so that callers can learn of it.
   */
  readonly preStop: Micros;
  /** Absent: the release is not analysed and never rolled back. */
  readonly analysis?: ReleaseAnalysis;
  readonly bad?: DefectSpec;
}

export interface ReplacementLimits {
  /** The maximum number of extra servers. */
  readonly surge: ServerAmount;
  /** The maximum number of unavailable servers. */
  readonly unavailable: ServerAmount;
}

export type ReleaseStrategy =
  | ({ readonly kind: 'rolling' } & ReplacementLimits)
  /** All new servers are started, then all requests go to them at once; the old ones stand by for `keep`. */
  | { readonly kind: 'blue-green'; readonly keep: Micros }
  | CanaryStrategy;

/** A rolling update that pauses at each step. After the last step all servers are updated. */
export interface CanaryStrategy extends ReplacementLimits {
  readonly kind: 'canary';
  readonly steps: readonly CanaryStep[];
  /** A router sends each step's share of the requests to the canary, and all stable servers stay until the last step is over. */
  readonly trafficRouting?: true;
}

/** Servers of a bad version fail requests when all of these conditions hold. */
export interface DefectSpec {
  /** The share of the affected requests that fail, in 0..1. */
  readonly errors: number;
  /** The server has at least this many requests, including this one. */
  readonly load: number;
  /** The server has run for at least this long. */
  readonly after: Micros;
  /** The share of the keys that are affected, in 0..1. */
  readonly keys: number;
  /** The CPU time of a request that fails, which skips its usual work, its wait and its calls. Absent: it fails after all of them. */
  readonly takes?: Micros;
  /** The chance that a release has this defect, in 0..1. Absent: it always has. */
  readonly chance?: number;
  /** An operator rolls the release back this long after the defect can first show, if it is still there. Absent: never. */
  readonly revertAfter?: Micros;
}

/** Whether its occurrences are drawn, and counted in place of being listed. */
export const isSeries = ({ recurrence, bad }: ReleaseSpec): boolean =>
  recurrence !== undefined || bad?.chance !== undefined;

export const isGuided = (release: ReleaseSpec): release is GuidedRelease => 'strategy' in release;

export const routesTraffic = (release: ReleaseSpec): boolean =>
  isGuided(release) && release.strategy.kind === 'canary' && release.strategy.trafficRouting === true;
