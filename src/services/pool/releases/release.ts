/** How a new version of the software gets onto the servers of a pool, and what may be wrong with it: plain data. */
import type { Micros } from '../../../core/time.ts';
import type { AlertSpec } from '../../monitoring/monitoring.ts';

/** Of the servers: a share, or so many. */
export type ServerAmount = { readonly share: number } | { readonly value: number };

export type ReleaseSpec = BatchRelease | GuidedRelease;

/** Servers are drained, restarted and awaited, `batch` at a time, with `pause` between batches. None is there in addition. */
export interface BatchRelease {
  readonly at: Micros;
  readonly batch: number;
  readonly pause: Micros;
  readonly bad?: DefectSpec;
}

/** The new server is started beside the old one, on the same machine, and takes over when it is available. */
export interface GuidedRelease {
  readonly at: Micros;
  readonly strategy: ReleaseStrategy;
  /** A new server is available once it has been ready for so long. */
  readonly minReady: Micros;
  /** With nothing new available for so long a release is stalled: without an analysis that is only said, as in Kubernetes. */
  readonly progressDeadline: Micros;
  /** From when a server is off the lists until it refuses requests: callers have to hear of it. */
  readonly preStop: Micros;
  /** Absent: nobody looks, and nothing is rolled back. */
  readonly analysis?: ReleaseAnalysis;
  readonly bad?: DefectSpec;
}

export interface ReplacementLimits {
  /** Servers that there may be in addition. */
  readonly surge: ServerAmount;
  /** Servers that may be missing. */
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

export interface CanaryStep {
  /** In 0..1: of the servers (see `canary-size.ts`), or of the requests with traffic routing. */
  readonly share: number;
  readonly for: Micros;
}

/** One of the alerts fires for the new servers: the release is rolled back. */
export interface ReleaseAnalysis {
  readonly every: Micros;
  /** Share of the requests that are to be answered, where an alert has none. */
  readonly objective: number;
  readonly alerts: readonly AlertSpec[];
}

/** Servers of a bad version fail requests, as far as all of this holds. */
export interface DefectSpec {
  /** Share of the requests concerned that fail, in 0..1. */
  readonly errors: number;
  /** Only while so many requests, this one included, are at the server. */
  readonly load: number;
  /** Only once the server has run for so long. */
  readonly after: Micros;
  /** Share of the keys that are concerned, in 0..1. */
  readonly keys: number;
}

export const isGuided = (release: ReleaseSpec): release is GuidedRelease => 'strategy' in release;

export const routesTraffic = (release: ReleaseSpec): boolean =>
  isGuided(release) && release.strategy.kind === 'canary' && release.strategy.trafficRouting === true;
