/** The overview of one run, as results store it: disturbances, lost requests, latency and every server on one time axis. */

export interface SecondsSpan {
  readonly startSeconds: number;
  readonly endSeconds: number;
}

/** A fault, or a step of a planned change. */
export interface DisturbanceSpan extends SecondsSpan {
  /** Its name in the scenario, or else its description. */
  readonly name: string;
  /** For a fault with a name: its name and its description, as in `fibre cut: partition of zone a from the rest`. */
  readonly title?: string;
  /** The label of its source in the causes, if that is not `name`. */
  readonly source?: string;
  /** The kind of the fault, or `change`. */
  readonly kind: string;
  /** For a fault without a name: what it shares with like faults of other machines, as in `crash of a node of web`. */
  readonly category?: string;
}

/** The requests of the measured period that ended in a span. Extrapolated counts need not be whole numbers. */
export interface RequestBin extends SecondsSpan {
  readonly ended: number;
  readonly lost: number;
  /** In the last bin of a run: the part of both that ended only after the run. Absent if none of those was lost, and before 0.8.0. */
  readonly late?: Pick<RequestBin, 'ended' | 'lost'>;
}

/** Lost requests with one attribution that followed each other closely. */
export interface LossBurst extends SecondsSpan {
  readonly service: string;
  readonly cause: string;
  /** Absent if no fault or change was behind them. */
  readonly source?: string;
  readonly sourceKind?: string;
  readonly count: number;
}

/** The requests that ended in each of `LOSS_SLOTS` equal parts of a run, those of them that were lost, and how they were lost. */
export interface LostOverTime {
  readonly ended: readonly number[];
  readonly lost: readonly number[];
  /** The part of `lost` that was extrapolated from samples. Absent: none. */
  readonly extrapolated?: readonly number[];
  readonly bursts: readonly LossBurst[];
}

/** `starting` includes draining. Only a row of several servers can be `partly down`. A server that is switched off has no span. */
export type ShownState = 'ready' | 'leader' | 'starting' | 'down' | 'partly down';

export interface ServerStateSpan extends SecondsSpan {
  readonly state: ShownState;
}

/** A time in which a fault or a bad change degraded servers. */
export interface DegradedSpan extends SecondsSpan {
  /** Such as `slow`, `stalled`, `cut off` or `bad version`. */
  readonly word: string;
  /** How many servers of the row it affected. */
  readonly servers: number;
}

/** What limits the servers of a service. `requests` stands in where no simulated resource comes near its limit. */
export type LoadResource = 'CPU' | 'slots' | 'disk' | 'bandwidth' | 'requests';

/** One server, or several together. */
export interface ServerRow {
  readonly name: string;
  /** The zone of all its servers, if they share one. */
  readonly zone?: string;
  /** The same for the region, in a service that has several. */
  readonly region?: string;
  readonly servers: number;
  readonly states: readonly ServerStateSpan[];
  readonly degraded?: readonly DegradedSpan[];
  /** By equal window: the mean share of the resource in use, or the requests a second of a server. Null while no server is on. */
  readonly use?: readonly (number | null)[];
  /** By window: the mean number of requests that wait at its most overloaded server, or 0 if none is overloaded. Absent: all 0. */
  readonly waiting?: readonly number[];
}

/** The backlog of simulated time, from each of its changes. */
export interface BacklogPeaks {
  /** By equal window: the largest backlog. */
  readonly maxima: readonly number[];
  /** When the largest backlog of the run was at or above each of some levels, ascending by level. */
  readonly spans: readonly (SecondsSpan & { readonly level: number })[];
}

/** A value of a whole service in equal windows, such as a backlog. */
export interface ServiceSeries {
  readonly title: string;
  readonly unit: 'count' | 'share';
  /** It counts work that waits. Absent before version 0.7.0. */
  readonly isBacklog?: true;
  /** The means of the windows. */
  readonly values: readonly (number | null)[];
  /** For a backlog. Absent in the results of version 0.8.0 and before. */
  readonly peaks?: BacklogPeaks;
}

export interface ServiceRows {
  readonly name: string;
  /** Absent if the rows have no `use`. */
  readonly resource?: LoadResource;
  /** It has one leader at a time, so its rows are about roles. */
  readonly hasRoles?: true;
  /** A row for each server. With many servers: a row for each zone, and for the few servers that stand out. */
  readonly rows: readonly ServerRow[];
  /** All servers in one row. */
  readonly all: ServerRow;
  readonly series?: ServiceSeries;
}

export interface HarmBin extends SecondsSpan {
  readonly amount: number;
  /** For a harm that is a share: what the amount is a share of, in one of `SHARE_BINS` equal parts of the run. */
  readonly of?: number;
  /** Such a bin ends with its part. This is the time of its last harm. Absent before 0.9.0. */
  readonly lastSeconds?: number;
}

/** A share needs enough events. */
export const SHARE_BINS = 100;

/** A harm other than failed requests, such as lost writes or late messages, by the time at which it was done. */
export interface HarmRow {
  /** The name of its metric. */
  readonly metric: string;
  /** Such as `Lost writes`. */
  readonly title: string;
  /** The spans that have any harm, in order. Each begins with its first harm. */
  readonly bins: readonly HarmBin[];
  /** The amount that is in no bin, because its time is not known. Absent: none. */
  readonly untimed?: number;
}

/** A part of a run on one time axis. */
export interface TimeView extends SecondsSpan {
  readonly disturbances: readonly DisturbanceSpan[];
  /** The bins tile the view, and no bin has the losses of a disturbance before that began. Empty without clients. */
  readonly requests: readonly RequestBin[];
  /** The bins count probes, because there are no other clients or because only probes failed. */
  readonly countsProbes?: true;
  /** The bins of the probes, if they lost any and `requests` counts the other clients. */
  readonly probes?: readonly RequestBin[];
  readonly services: readonly ServiceRows[];
}

/** In seconds. A request that timed out counts with its wait, except in the results of releases without `LatencyCourse.overall`. */
export interface CourseQuantiles {
  readonly p50: number;
  readonly p99: number;
  /** The share of the requests that timed out, if `p99` is one of them. */
  readonly timedOut?: number;
}

/** The answers and timeouts of the client with the most requests, by the time at which they ended. Other failures have no latency. */
export interface LatencyCourse {
  readonly client: string;
  readonly windows: readonly (SecondsSpan & CourseQuantiles)[];
  readonly overall?: CourseQuantiles;
}

export interface Overview extends TimeView {
  readonly seed: number;
  readonly latency?: LatencyCourse;
  /** The requests that clients other than probes made, in equal windows. Absent before version 0.6.0. */
  readonly arrivals?: readonly number[];
  /** The worst first. */
  readonly harms?: readonly HarmRow[];
  /** The largest first. */
  readonly bursts: readonly LossBurst[];
  /** The same for the downtime, with seconds as `count`. */
  readonly outages: readonly LossBurst[];
  /** The time around the costliest incident, with states but without load. Absent if nothing was lost and nothing disturbed the run. */
  readonly incident?: TimeView;
}
