/** What an estimate by incidents adds to a result, and which metrics it has. */

import type { AvailabilityEstimate } from './availability/availability-result.ts';
import { findMetric } from './metric-families.ts';
import type { TimeView } from './overview/overview-result.ts';

/** How a result was obtained, and why that method was used. */
export interface ChosenMethod {
  readonly name: 'sequential' | 'incidents';
  /** A clause that follows "because". */
  readonly reason: string;
  /** The reason is a rare trigger, which extrapolated time would hide from sequential runs too. */
  readonly rulesOutFastForward?: true;
}

/** Why a shortcut does not apply. */
export type Obstacle = Omit<ChosenMethod, 'name'>;

/** Results of version 0.3.0 lack `schedules`, `clients`, `requestShare`, `load` and `ifDoubled`. */
export interface IncidentEstimate {
  /** The availability whose loss `downtimeSecondsPerYear` means in the classes and the sensitivities. */
  readonly measure: 'time' | 'requests';
  /** The margin in nines that was wanted, and the one that was reached. Null: no loss was seen. */
  readonly precision: { readonly wanted: number; readonly achieved: number | null };
  /** The short runs behind the estimate, their events, and a hash of their fingerprints. */
  readonly samples: number;
  readonly events: number;
  readonly fingerprint: string;
  /** The runs whose schedules were drawn, and the share of their incidents and overlaps that lies in strata without a sample. */
  readonly schedules?: { readonly runs: number; readonly unsampledShare: number };
  /** The incidents that cost the same in a chained run as from a fresh start, and the triggers that were forced. Absent in a rough answer. */
  readonly checked?: { readonly incidents: number; readonly triggers: number };
  readonly steady: SteadyLoss;
  /** The availability by request of each client and probe. */
  readonly clients?: Readonly<Record<string, AvailabilityEstimate>>;
  /** The costliest first. With `steady`, they add up to the downtime. */
  readonly classes: readonly IncidentClassSummary[];
  /** What the overlaps that were too rare to be simulated could cost at most. It is part of the interval. */
  readonly unsimulatedSecondsPerYear: number;
  readonly outlook: readonly TargetOutlook[];
  /** The largest effect first. */
  readonly sensitivities: readonly Sensitivity[];
  /** The sections of the summary that this method cannot estimate. They are absent or empty, and have no metrics. */
  readonly leftOut: readonly { readonly metrics: string; readonly reason: string }[];
}

/** The loss while nothing is disturbed. */
export interface SteadyLoss {
  readonly downtimeSecondsPerYear: number;
  /** The simulated requests behind it. */
  readonly requests: number;
  /** Without a failure among them: what the tail of their latencies could cost. It is part of the interval. */
  readonly unseenSecondsPerYear: number;
  /** Its share of the lost requests. */
  readonly requestShare?: number;
  readonly harmShares?: HarmShares;
  readonly load?: LoadByService;
}

/** The shares of lost data and of the misses of objectives, by the metric that counts them. Absent without such a harm. */
export type HarmShares = Readonly<Record<string, number>>;

export type LoadByService = Readonly<Record<string, ServiceLoad>>;

export interface ServiceLoad {
  /** `busyShare`: the CPU utilization while the node was on. Absent if the sample had a part of the load. */
  readonly nodes: readonly {
    readonly id: string;
    readonly zone: string;
    readonly requestsPerSecond: number;
    readonly busyShare?: number;
  }[];
  readonly zones: readonly { readonly zone: string; readonly requestsPerSecond: number }[];
}

export interface IncidentClassSummary {
  readonly name: string;
  /** The number of disturbances at a time. The loss of an overlap is what it adds to the losses of its parts. */
  readonly order: number;
  readonly perYear: number;
  /** The mean time from the start of an incident until its cause has ended. */
  readonly lengthSeconds: number;
  /** The mean downtime of one incident. */
  readonly downSeconds: number;
  readonly downtimeSecondsPerYear: number;
  readonly standardErrorSecondsPerYear: number;
  /** Its share of the loss by `measure`, and of the lost requests. */
  readonly share: number;
  readonly requestShare?: number;
  readonly harmShares?: HarmShares;
  /** For the leading classes: the load of the services that a typical incident hits, until its cause ends. */
  readonly load?: LoadByService;
  /** For the leading classes, in a result with a report: the typical incident over time. */
  readonly typical?: TimeView;
  readonly samples: number;
  /** Present if the samples had a part of the load: that share. */
  readonly loadShare?: number;
  /** Present if samples of a busy system needed its whole load: the reason, as a clause. */
  readonly fullLoadBecause?: string;
  /** Where the report has a typical incident, relative to its folder: a scenario file, and a page that plays it. */
  readonly replay?: { readonly file: string; readonly page?: string };
}

export interface TargetOutlook {
  /** `objective`: the share of good requests. */
  readonly measure: 'time' | 'requests' | 'objective';
  readonly target: number;
  /** The chances that 30 days and that 365 days reach the target. */
  readonly month: number;
  readonly year: number;
}

export interface Sensitivity {
  /** The fault, change or external service. */
  readonly source: string;
  readonly parameter: 'rate' | 'repair time';
  /** The relative change of the downtime for a small relative change of the parameter. */
  readonly elasticity: number;
  /** The same if the parameter doubles. It is larger where overlaps matter. */
  readonly ifDoubled?: number;
}

const ESTIMATED =
  /^(availability\.(time|requests|userUptime)\b|objective\.|downtime\.|lostRequests\.|errors\b|latency\.(?!.*\.max$)|failover\.(?!(.*\.)?max$)|services\..*\.availability$|cost\.|incidents$|violations$|virtualSeconds$)/;

/** Whether an estimate by incidents has the metric. Its counts and sums are expected values. */
export const isEstimated = (metric: string): boolean =>
  ESTIMATED.test(metric) || findMetric(metric)?.metric.estimated !== undefined;

/** What a rough answer comes from: the unchecked samples of an estimate, or incidents that follow each other in one run. */
export type RoughBasis = 'first samples' | 'chained run';

export interface RoughAnswer {
  readonly basis: RoughBasis;
  readonly assumptions: readonly string[];
  /** The lowest and the highest plausible availability. Absent in the results of earlier releases. */
  readonly range?: { readonly [Measure in 'time' | 'requests']?: readonly [lowest: number, highest: number] };
  /** Some classes are not fully measured. The range then begins at 0, and each availability of the summary is its upper end. */
  readonly isBound?: true;
}
