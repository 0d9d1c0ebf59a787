/**
 * What a run yields (`RunResult`, plain data that crosses threads) and what a set of runs yields (`Result`, the
 * contents of result.json). Times in seconds, shares in 0..1.
 */

import type { HistogramData } from '../core/statistics/histogram.ts';
import type { BatchSummary, RunBatch } from './batches/batch-result.ts';
import type { DetectionSummary, RunDetection } from './detection/detection-result.ts';
import type { ElectionSummary, RunElection } from './elections/election-result.ts';
import type { PoolSummary, RunPool } from './pools/pool-result.ts';
import type { CycleMoments } from './rare-events/cycle-moments.ts';
import type { RareEventsSummary } from './rare-events/rare-events-summary.ts';
import type { StoreFigures, StoreSummary } from './replication/store-metrics.ts';

export interface Segment {
  readonly cause: string;
  readonly startSeconds: number;
  readonly seconds: number;
}

/** A stretch of calendar in which probes failed from at least one zone. */
export interface Incident {
  readonly startSeconds: number;
  readonly endSeconds: number;
  /** Length weighted by the share of zones that were down: what counts as downtime. */
  readonly downSeconds: number;
  readonly zones: readonly string[];
  /** The first cause; `segments` has all, and they add up to `downSeconds`. */
  readonly cause: string;
  readonly segments: readonly Segment[];
  /** What set it off, as the fault describes itself; absent when no fault was near. */
  readonly trigger?: string;
  /** Seconds from when no leader worked any more to the first suspicion, from there to a leader, from there to the first answered write. */
  readonly detectionSeconds?: number;
  readonly electionSeconds?: number;
  readonly recoverySeconds?: number;
  /** Where there are alerts: seconds from its beginning until one fired, and until none did any more. Absent: not noticed, not resolved. */
  readonly noticedSeconds?: number;
  readonly resolvedSeconds?: number;
  /**
   * Where somebody repairs, seconds of `downSeconds` in which the service waited for a machine to be repaired, by what that
   * waited for itself. Absent: for none.
   */
  readonly repair?: RepairPhases;
  /** Ended by the end of the run. */
  readonly censored: boolean;
}

/** Seconds until somebody knew, until he began, and until it was done. */
export interface RepairPhases {
  readonly noticing: number;
  readonly deciding: number;
  readonly doing: number;
}

/** Actions on machines that were broken, and on machines that were well. */
export interface RepairCounts {
  readonly needed: number;
  readonly needless: number;
}

/** What was repaired in one run. */
export interface RunRepairs {
  /** By action. */
  readonly actions: Readonly<Record<string, RepairCounts>>;
  /** Seconds from the moment when a machine broke until it was well, of those that somebody repaired; and what they add up to. */
  readonly timeToRepair: HistogramData;
  readonly phases: RepairPhases;
  /** Machines that were broken at the end. */
  readonly unrepaired: number;
  /** Seconds of downtime by time: with `otherwise`, in which no repair was waited for, all of it. Absent without probes. */
  readonly downtime?: RepairPhases & { readonly otherwise: number };
}

export type ChangeOutcome = 'done' | 'rolled back' | 'superseded' | 'given up' | 'not over';

/** A planned change in one run: a release, maintenance, or an order that takes a store to other machines. */
export interface RunChange {
  /** As a person would say it: `release 1 of web`. */
  readonly what: string;
  readonly outcome: ChangeOutcome;
  readonly startSeconds: number;
  /** That it took, or had taken by the end of the run. */
  readonly seconds: number;
  /** Of one that cannot go on: why. */
  readonly waitsFor?: string;
  /** Made in that time, and those of them that had no answer. */
  readonly requests: number;
  readonly lostRequests: number;
  /** Downtime by time, as probes saw it. Absent without probes. */
  readonly downSeconds?: number;
  /** Of servers and replicas in addition, or of machines out of service. */
  readonly machineHours: number;
}

/** Leader lost to new leader elected. */
export interface Failover {
  readonly startSeconds: number;
  readonly seconds: number;
  readonly service: string;
  readonly cause: string;
  readonly term: number;
  /** Rounds of voting without a winner on the way. */
  readonly splitVotes: number;
}

export interface Violation {
  readonly property: string;
  readonly seed: number;
  readonly atSeconds: number;
  readonly detail: string;
  /** A run lists the first violations of a property one by one, and then one entry that stands for this many more. Default: 1. */
  readonly count?: number;
}

/** What checking the history of a service's clients came to. */
export interface HistoryVerdict {
  /** Empty: of all services together. */
  readonly service: string;
  /** `unknown`: the search ran out of its budget. No violation, and no proof. */
  readonly verdict: 'linearizable' | 'not-linearizable' | 'unknown';
  readonly operations: number;
  /** Of `unknown`: which key, and what ran out. */
  readonly undecided?: string;
}

export interface RequestCounts {
  readonly attempted: number;
  readonly ok: number;
  readonly failed: number;
  readonly unknown: number;
}

export interface NodeLoad {
  readonly id: string;
  readonly requests: number;
  /** Share of core time in use, over the calendar that was simulated: skipped calendar does not count. */
  readonly busyShare: number;
  /** Mean length of the run queue, over the calendar that was simulated; of servers of a pool, requests that wait. */
  readonly queueMean: number;
  /** Of servers of a pool: share of the measured period in which its machine was on. Absent: not told, always. */
  readonly onShare?: number;
}

/** Answers in one of equal stretches of the measured period, by a client; stretches without any are left out. */
export interface WindowLatency {
  readonly startSeconds: number;
  readonly seconds: number;
  readonly client: string;
  readonly count: number;
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
  readonly max: number;
}

/** An alert in one run, or all that page: see `alerts/judge-alerts.ts`. */
export interface RunAlert {
  /** Times that it began to fire in the measured period. */
  readonly firings: number;
  /** Absent where no client is a probe: then no incident is known. */
  readonly judged?: JudgedAlert;
}

export interface JudgedAlert {
  /** Of the firings, those for a significant incident. */
  readonly justified: number;
  /** Significant ones, and those of them during which it fired. */
  readonly incidents: number;
  readonly noticed: number;
  /** Seconds from the beginning of the incident, and from its end. */
  readonly timeToDetect: HistogramData;
  readonly timeToReset: HistogramData;
}

export interface RunAlerts {
  /** All that page, taken together: who is awake is not woken again. */
  readonly pages: RunAlert;
  readonly byName: Readonly<Record<string, RunAlert>>;
}

export interface WindowedUptime {
  readonly windowSeconds: number;
  /** Minimal cumulative ratio: the worst user-uptime over all windows of this length. */
  readonly mcr: number;
}

export interface RunResult {
  readonly seed: number;
  /** 16 hex digits. */
  readonly fingerprint: string;
  readonly virtualSeconds: number;
  readonly skippedSeconds: number;
  readonly events: number;
  readonly availability: {
    /** undefined without probes. */
    readonly time: number | undefined;
    readonly timeByZone: Readonly<Record<string, number>>;
    readonly requests: number | undefined;
    readonly counts: RequestCounts;
    readonly userUptime: number | undefined;
    readonly windowedUserUptime: readonly WindowedUptime[];
  };
  readonly incidents: readonly Incident[];
  readonly failovers: readonly Failover[];
  /** Keyed `client.operation`, in seconds, ok operations only. */
  readonly latency: Readonly<Record<string, HistogramData>>;
  /** How many of them were simulated, where the others are credited for skipped calendar; absent: all. */
  readonly latencySimulated?: Readonly<Record<string, number>>;
  readonly latencyOverTime: readonly WindowLatency[];
  readonly load: Readonly<Record<string, readonly NodeLoad[]>>;
  readonly violations: readonly Violation[];
  /** One for each service, where histories were checked. */
  readonly histories?: readonly HistoryVerdict[];
  /** Requests that had no answer, keyed as `latency`, from which they are missing; those without any are left out. */
  readonly unanswered?: Readonly<Record<string, number>>;
  /** Reasons of failed and unknown requests, by count; in all, and by the service that they were made to. */
  readonly errors: Readonly<Record<string, number>>;
  readonly errorsByService?: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** By service; absent without any. */
  readonly pools?: Readonly<Record<string, RunPool>>;
  readonly batches?: Readonly<Record<string, RunBatch>>;
  /** By service, of replicated stores: of those with consensus, writes lost alone. Absent without any. */
  readonly stores?: Readonly<Record<string, StoreFigures>>;
  readonly elections?: Readonly<Record<string, RunElection>>;
  readonly detection?: Readonly<Record<string, RunDetection>>;
  /** Absent where nobody watches. */
  readonly alerts?: RunAlerts;
  /** Where somebody repairs. */
  readonly repair?: RunRepairs;
  /** Planned changes that have begun, by name; absent where none are planned. */
  readonly changes?: Readonly<Record<string, RunChange>>;
  /** Sums over cycles simulated beside the run, where rare events are looked for. */
  readonly rareEvents?: CycleMoments;
  /** Kept for one chosen run only. */
  readonly timeline?: Timeline;
}

export interface Timeline {
  /** Set where there was too much to draw: spans shorter than this were swallowed by their neighbours. */
  readonly coarsenedToSeconds?: number;
  /** The one whose nodes are in `spans`; empty where no service has a leader. */
  readonly service: string;
  readonly nodes: readonly string[];
  /** Spans per node: role and term, down, paused. */
  readonly spans: readonly {
    readonly node: string;
    readonly state: string;
    readonly term: number;
    readonly startSeconds: number;
    readonly endSeconds: number;
  }[];
  readonly faults: readonly {
    readonly fault: string;
    readonly description: string;
    readonly nodes: readonly string[];
    readonly startSeconds: number;
    readonly endSeconds: number;
  }[];
  /** Planned changes, step by step; absent without any. */
  readonly changes?: readonly {
    readonly what: string;
    readonly detail: string;
    /** It cannot go on. */
    readonly waits?: true;
    readonly startSeconds: number;
    readonly endSeconds: number;
  }[];
  /** When alerts fired; absent where nobody watches. */
  readonly alerts?: readonly {
    readonly alert: string;
    readonly reason: string;
    readonly startSeconds: number;
    readonly endSeconds: number;
  }[];
  readonly probes: readonly {
    readonly zone: string;
    readonly outcome: 'ok' | 'fail' | 'info';
    readonly startSeconds: number;
    readonly endSeconds: number;
  }[];
}

export interface AvailabilityValue {
  readonly mean: number;
  /** −log10(1 − mean); Infinity is written as null in JSON. */
  readonly nines: number | null;
  readonly downtimeSecondsPerYear: number;
}

/** The mean over the runs, and how well it is known. */
export interface AvailabilityEstimate extends AvailabilityValue {
  /** The 95 % confidence interval (see `intervals/`). Null if the runs cannot support one; `withheld` then says why. */
  readonly ci95: readonly [number, number] | null;
  readonly withheld?: WithheldInterval;
  /** Present if the runs missed failure states that would, or could, at least double the unavailability. */
  readonly unvisitedStates?: readonly UnvisitedState[];
  /** Present if some of those states are outages: the availability with each outage state at its expected time. */
  readonly corrected?: AvailabilityValue;
}

export interface WithheldInterval {
  readonly reason: 'one-run' | 'no-incident' | 'few-incidents' | 'unvisited-states';
  /** The independent incidents in all runs. */
  readonly incidents: number;
  /** About how many further runs an interval needs. Null if nothing suggests that more runs would give one. */
  readonly moreRuns: number | null;
}

/** A failure state in which the runs spent less than half of the time that the fault schedule makes one expect. */
export interface UnvisitedState {
  /** A clause: `store has no quorum`. */
  readonly state: string;
  /** True if the service cannot answer in this state. False if only a simulation can tell what the state costs. */
  readonly outage: boolean;
  /** Shares of the time. The visited share is null where repair rules decide it. */
  readonly expectedShare: number;
  readonly visitedShare: number | null;
}

export interface Quantiles {
  readonly count: number;
  /** Of requests: how many had no answer, and so are not among them; absent: none. */
  readonly unanswered?: number;
  /** How many of them were simulated, where the others are credited after their example; absent: all. */
  readonly simulated?: number;
  readonly mean: number;
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
  readonly p999: number;
  readonly max: number;
}

/** Measures of what each node served; of servers of a pool, served while they were on. */
export interface LoadSummary {
  readonly mean: number;
  readonly stddev: number;
  readonly cv: number;
  readonly peakToMean: number;
  readonly jain: number;
  readonly gini: number;
  /** Share of the load that the least loaded 0, 1/60, …, 1 of the nodes carry: `core/statistics/load-balance.ts`. */
  readonly lorenz: readonly number[];
  readonly nodes: readonly NodeLoad[];
}

/** The mean over runs, with its 95 % interval (Student's t); one run has none. */
export interface MeanOverRuns {
  readonly mean: number;
  readonly ci95: readonly [number, number] | null;
}

/**
 * Requests count if they were made in the measured period, each from when it was made and with the outcome that it has in the
 * end: the run goes on after the period until the last of them is over. The same holds for every figure of them. It does not wait
 * for jobs, which have the outcome that they have by then; and what machines did is counted when they did it.
 */

/** An alert over all runs. */
export interface AlertSummary {
  /** How often it began to fire. */
  readonly perWeek: MeanOverRuns;
  /** Of the times that it fired, the share that was for a significant incident; absent if it never did. */
  readonly precision?: number;
  /** Of the significant incidents, the share that it fired in; absent if there was none. */
  readonly recall?: number;
  readonly timeToDetect?: Quantiles;
  readonly timeToReset?: Quantiles;
}

export interface AlertsSummary {
  /** All that page, taken together. */
  readonly pages: AlertSummary;
  readonly byName: Readonly<Record<string, AlertSummary>>;
}

/** Repairs over all runs. Counts are those of a run, on average. */
export interface RepairSummary {
  readonly needed: MeanOverRuns;
  readonly needless: MeanOverRuns;
  readonly actions: Readonly<Record<string, { readonly needed: MeanOverRuns; readonly needless: MeanOverRuns }>>;
  /** Of all runs together; the phases of a repair, on average, add up to the mean. */
  readonly timeToRepair: Quantiles;
  readonly phases: RepairPhases;
  readonly unrepaired: MeanOverRuns;
  /** Seconds in all runs. */
  readonly downtime?: RepairPhases & { readonly otherwise: number };
}

/** A planned change over all runs in which it has begun. */
export interface ChangeSummary {
  readonly what: string;
  /** In how many runs it came to that. */
  readonly outcomes: Readonly<Partial<Record<ChangeOutcome, number>>>;
  /** Share of the runs in which it was not done. */
  readonly undone: number;
  /** In one of the runs in which it was not over. */
  readonly waitsFor?: string;
  readonly seconds: MeanOverRuns;
  readonly requests: MeanOverRuns;
  readonly lostRequests: MeanOverRuns;
  readonly downSeconds?: MeanOverRuns;
  readonly machineHours: MeanOverRuns;
}

export interface Summary {
  readonly virtualSeconds: number;
  readonly skippedSeconds: number;
  readonly availability: {
    /**
     * Share of the calendar in which a write probed from a zone succeeds within its timeout, averaged over the zones: if one of
     * three is cut off, a third of that time is downtime. `byZone`: the zones themselves, also where several clients probe.
     */
    readonly time?: AvailabilityEstimate & { readonly byZone?: Readonly<Record<string, number>> };
    readonly requests?: AvailabilityEstimate & RequestCounts;
    readonly userUptime?: AvailabilityEstimate;
  };
  readonly windowedUserUptime: readonly WindowedUptime[];
  /**
   * Where the downtime of availability by time comes from: the rows add up to it, and to `incidents`. An incident counts once,
   * for the cause that it began with, its seconds for each of its causes.
   */
  readonly downtime: readonly {
    readonly cause: string;
    readonly incidents: number;
    readonly seconds: number;
    readonly share: number;
  }[];
  readonly incidents: number;
  /** Of all stores together, and of each. */
  readonly failover: Quantiles;
  readonly failoverByStore?: Readonly<Record<string, Quantiles>>;
  readonly latency: Readonly<Record<string, Readonly<Record<string, Quantiles>>>>;
  readonly load: Readonly<Record<string, LoadSummary>>;
  /** Why requests had no answer: adds up to those that failed and those of unknown outcome. In all, and by service. */
  readonly errors: Readonly<Record<string, number>>;
  readonly errorsByService?: Readonly<Record<string, Readonly<Record<string, number>>>>;
  readonly violations: number;
  /** By service; absent without any. */
  readonly pools?: Readonly<Record<string, PoolSummary>>;
  readonly batches?: Readonly<Record<string, BatchSummary>>;
  readonly stores?: Readonly<Record<string, StoreSummary>>;
  readonly elections?: Readonly<Record<string, ElectionSummary>>;
  readonly detection?: Readonly<Record<string, DetectionSummary>>;
  readonly alerts?: AlertsSummary;
  /** Only where somebody repairs. */
  readonly repair?: RepairSummary;
  /** By name; absent where nothing was changed. */
  readonly changes?: Readonly<Record<string, ChangeSummary>>;
  /** Only where rare events were looked for. */
  readonly rareEvents?: RareEventsSummary;
}

export interface ExpectationOutcome {
  readonly expression: string;
  readonly value: number | null;
  readonly pass: boolean;
  /** The runs can neither confirm nor refute it: the interval is withheld, or unvisited states change the answer. `pass` is false. */
  readonly undecided?: true;
}

/** The scenario file that was read, enough to simulate it again. */
export interface ScenarioText {
  readonly sha256: string;
  readonly text: string;
  /** Values that replaced those of the file, as `--set` takes them: `path=value`. */
  readonly overrides: readonly string[];
  /** Where what it names may come from. Absent without any. */
  readonly plugins?: readonly UsedPlugin[];
}

export interface UsedPlugin {
  /** As it was typed. */
  readonly file: string;
  /** Of the module, followed by those that it imports by relative paths. */
  readonly sha256: string;
}

/** In nines: the larger distance from the first availability of the summary to an end of its interval. */
export interface PrecisionOutcome {
  readonly wanted: number;
  /** Null if the interval is withheld, or includes 100 %. */
  readonly achieved: number | null;
  readonly reached: boolean;
  readonly maxRuns: number;
}

export interface Result {
  readonly schema: 1;
  readonly version: string;
  /** Hash of the code that made the runs. Absent in files of version 0.1.0. */
  readonly engine?: string;
  readonly scenario: ScenarioText & {
    readonly name: string;
    readonly durationSeconds: number;
    readonly runs: number;
    /** No fault recurs, so the downtime of a run cannot be extrapolated to a year. */
    readonly scripted?: true;
  };
  /** True when the user stopped it before all runs were done. */
  readonly interrupted: boolean;
  readonly runs: readonly {
    readonly seed: number;
    readonly fingerprint: string;
    readonly virtualSeconds: number;
    readonly skippedSeconds: number;
    readonly wallSeconds: number;
    readonly events: number;
    readonly incidents: readonly Incident[];
    /** Where histories were checked for linearizability. */
    readonly histories?: readonly HistoryVerdict[];
  }[];
  readonly summary: Summary;
  readonly violations: readonly Violation[];
  readonly expectations: readonly ExpectationOutcome[];
  /** Present if runs were added until the number of nines was known well enough. */
  readonly precision?: PrecisionOutcome;
}
