/**
 * The samples that the monitoring system has collected for one service, and the queries that rules run on them.
 * Requests are counted at their callers (clients and the servers of pools), when they end: a call that times out has
 * failed by then, and not before. Latencies cover all requests, as a duration histogram without a filter on the status does.
 *
 * As in Prometheus, a rate has no value unless its window holds two samples (`extrapolatedRate` in
 * promql/functions.go), and a sample on the window's left edge is outside it. This applies to errors, requests,
 * latencies and utilization.
 *
 * The cluster is idle in skipped time, and counters advance by the extrapolated requests. Utilization and latency are
 * then the same as in *calm* time, that is, simulated time without a disturbance. Calm samples therefore represent all
 * time skipped since, and only other samples expire from a window.
 */

import type { MonitoredService } from '../../../algorithms/alerting/alerting.ts';
import type { RandomStream } from '../../../core/random/random-stream.ts';
import { createHistogram, type Histogram } from '../../../core/statistics/histogram.ts';
import type { WeightedHistogram } from '../../../core/statistics/histogram-mixture.ts';
import { type Micros, SECOND, toSeconds } from '../../../core/time.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { NodeId } from '../../kernel/observation.ts';
import { clusteredCount } from '../extrapolation/burstiness.ts';
import { noisyCount } from '../extrapolation/sampling-noise.ts';
import type { Tally } from '../extrapolation/tally.ts';
import { type ExcessByRank, LatencyBurstMeter } from './latency-bursts.ts';
import { RequestCounters } from './request-counters.ts';
import { type KnownHistory, RequestHistory } from './request-history.ts';

export interface MonitoredTarget {
  readonly name: string;
  /** The names under which it is called: those of its shards, if it has any. */
  readonly calledAs: readonly string[];
  /** All machines that it may ever use. */
  readonly nodes: readonly NodeId[];
  /** The machines that should answer scrapes now. */
  machines(): readonly NodeId[];
  /** Servers that take requests now, on machines that answer scrapes. Absent: all those machines. */
  ready?(answers: (node: NodeId) => boolean): number;
  /** The total queueing time so far, in request-microseconds. Absent: that of the run queues of its machines. */
  waited?(): number;
  /** Its requests before monitoring began. Absent for a canary, which has had none. */
  readonly history?: KnownHistory;
  /** Whether a canary has a server that takes requests. Its request rate is measured from the first scrape at which it has. */
  isServing?(): boolean;
}

/** How far back the rules of a service look, at counts and at how hard servers work. 0: at none. */
export interface Horizon {
  readonly requests: Micros;
  readonly load: Micros;
  readonly scrapeInterval: Micros;
}

export interface ExpectedRequests {
  readonly answered: number;
  readonly failed: number;
}

/** The layout of a monitor's tally. If a rule reads load, it also has the latencies: a histogram, and the counts of a `LatencyBurstMeter`. */
export const MONITOR_COUNTS = {
  answered: 0,
  failed: 1,
  time: 2,
  busy: 3,
  available: 4,
  waited: 5,
  bursts: 6,
} as const;

/** The load since the previous sample. */
interface LoadSample {
  readonly time: Micros;
  /** The simulated time that was not skipped: in total, and since the previous sample. */
  readonly simulated: Micros;
  readonly length: Micros;
  /** Nothing befell the cluster, then or shortly before. */
  readonly calm: boolean;
  /** Core-microseconds used, and that there were; request-microseconds waited. */
  readonly busy: number;
  readonly available: number;
  readonly waited: number;
  /** Microseconds. */
  readonly latencies: Histogram;
}

/** What is counted since the run began. */
type Totals = Pick<LoadSample, 'busy' | 'available' | 'waited'>;

interface MachineSample {
  readonly time: Micros;
  readonly ready: number;
  readonly silent: readonly NodeId[];
  readonly answering: readonly NodeId[];
}

const sameMachines = (a: readonly NodeId[], b: readonly NodeId[]): boolean =>
  a.length === b.length && a.every((node, i) => node === b[i]);

/** Draws the counts of a histogram's buckets, in ascending order. Their expected values add up to `total`. */
function drawBuckets(total: number, excess: ExcessByRank, random: RandomStream): (expected: number) => number {
  let below = 0;
  return (expected) => {
    below += expected;
    return clusteredCount(expected, excess((below - expected / 2) / total), random);
  };
}

export class ServiceMonitor implements MonitoredService {
  readonly name: string;
  private readonly target: MonitoredTarget;
  private readonly cluster: Cluster;
  private readonly kernel: Kernel;
  private readonly horizon: Horizon;
  /** Whether a machine is up and would answer in time. */
  private readonly answers: (node: NodeId) => boolean;
  private readonly start: Micros;
  /** The time before `start` that the first sample's totals include. */
  private readonly warmup: Micros;

  /** A rule has asked for utilization or queue length, which depend on the time between requests. */
  readsCpu = false;

  private readonly history: RequestHistory;
  private readonly counters: RequestCounters;
  /** Since when it has been able to take requests; undefined while a canary has no server. */
  private servingSince: Micros | undefined;
  private ended = 0;
  private failed = 0;
  private latencies = createHistogram();
  private readonly loads: LoadSample[] = [];
  private totals: Totals = { busy: 0, available: 0, waited: 0 };
  private readonly machines: MachineSample[] = [];
  private skipped: Micros = 0;
  /** The time of the newest sample that rules may see. */
  private newest: Micros;
  /** How long after that sample the windows end. */
  private age: Micros = 0;
  private calmOnly = false;
  /** The open window of a fast-forward. */
  private window: { readonly before: Float64Array; readonly latencies: Histogram; squares: number } | undefined;
  private readonly bursts = new LatencyBurstMeter();
  private seen:
    | { readonly last: LoadSample; readonly window: Micros; readonly calmOnly: boolean; readonly load: LoadSample }
    | undefined;

  constructor(
    target: MonitoredTarget,
    cluster: Cluster,
    kernel: Kernel,
    horizon: Horizon,
    answers: (node: NodeId) => boolean,
    start: Micros,
  ) {
    this.name = target.name;
    this.target = target;
    this.cluster = cluster;
    this.kernel = kernel;
    this.horizon = horizon;
    this.answers = answers;
    this.start = start;
    this.warmup = start - kernel.now;
    this.newest = start;
    this.history = new RequestHistory(target.history, start);
    this.counters = new RequestCounters(start, (span) => this.history.requests(span));
    if (target.history !== undefined) this.servingSince = Number.NEGATIVE_INFINITY;
    if (horizon.load > 0) this.totals = this.totalsNow();
  }

  /** A request has ended after so long. */
  count(answered: boolean, took: Micros): void {
    this.ended++;
    if (!answered) this.failed++;
    if (this.horizon.load > 0) {
      this.latencies.record(took);
      if (this.window === undefined) return;
      this.window.latencies.record(toSeconds(took));
      this.window.squares += toSeconds(took) * toSeconds(took);
    }
  }

  /** Counts extrapolated requests. `latencies` are in seconds, and include the failed ones. With `random` they have sampling noise. */
  extrapolate(
    { answered, failed }: ExpectedRequests,
    latencies: readonly WeightedHistogram[],
    random?: RandomStream,
    excess: ExcessByRank = () => 0,
  ): void {
    const failures = random === undefined ? failed : noisyCount(failed, random);
    this.ended += failures + (random === undefined ? answered : noisyCount(answered, random));
    this.failed += failures;
    if (this.horizon.load === 0) return;
    for (const { histogram, weight } of latencies) {
      const count = weight * (answered + failed);
      const draw = random && drawBuckets(count, excess, random);
      this.latencies.addScaled(histogram, count, { draw, unit: SECOND });
    }
  }

  /** See `Meter`. */
  beginWindow(): void {
    this.window = { before: this.readCounts(), latencies: createHistogram(), squares: 0 };
    this.bursts.begin(this.kernel.now);
  }

  endWindow(): Tally {
    const { before, latencies, squares } = this.window as NonNullable<ServiceMonitor['window']>;
    this.window = undefined;
    const counts = this.readCounts().map((count, i) => count - before[i]);
    return {
      counts: Float64Array.of(...counts, ...this.bursts.end(this.kernel.now, latencies, squares)),
      histograms: this.horizon.load > 0 ? [latencies] : [],
    };
  }

  private readCounts(): Float64Array {
    const { ended, failed, kernel, horizon } = this;
    const { busy, available, waited } = horizon.load > 0 ? this.totalsNow() : this.totals;
    return Float64Array.of(ended - failed, failed, kernel.now, busy, available, waited);
  }

  /** Takes a sample out of turn, and shows it to the rules. */
  scrapeNow(): void {
    this.scrape(false);
    this.showAt(this.kernel.now);
  }

  /** What a scrape would find. */
  machinesNow(): MachineSample {
    this.lookAtMachines();
    return this.machines[this.machines.length - 1];
  }

  /** Records skipped time from `from` to now, in which `requests` were answered. */
  credit(from: Micros, requests: number): void {
    const { now } = this.kernel;
    this.counters.add(from, this.ended, this.failed);
    this.ended += requests;
    this.counters.add(now, this.ended, this.failed);
    this.skipped += now - from;
  }

  /** `calm`: see `LoadSample`. */
  scrape(calm: boolean): void {
    const { now } = this.kernel;
    this.counters.add(now, this.ended, this.failed);
    this.counters.forget(now - 2 * this.horizon.requests);
    this.history.observe(now, this.ended, this.failed);
    if (this.servingSince === undefined && this.target.isServing?.() !== false) this.servingSince = now;
    this.lookAtMachines();
    if (this.horizon.load > 0) this.lookAtLoad(calm);
  }

  /** Rules see the sample that was taken then, and those before. They are evaluated `age` later. */
  showAt(sample: Micros, age: Micros = 0): void {
    this.newest = sample;
    this.age = age;
  }

  /**
   * As if all went on like this up to `until`: every request that is due is answered, and machines are as they are. `act` may
   * show samples of that time.
   */
  supposingRest<T>(until: Micros, act: () => T): T {
    const { now } = this.kernel;
    const { counters, ended, failed } = this;
    const { length } = counters;
    this.lookAtMachines();
    counters.add(now, ended, failed);
    // Time is skipped only under a constant load, so the future is like the history.
    counters.add(until, ended + this.history.requests(until - now), failed);
    const result = act();
    counters.truncate(length);
    return result;
  }

  errors(window: Micros): number {
    return this.hasRate(window) ? this.counters.errors(this.newest - window, this.newest) : Number.NaN;
  }

  requests(window: Micros): number {
    const { newest } = this;
    const span = Math.min(window, newest - (this.servingSince ?? newest));
    if (span <= 0 || !this.hasRate(window) || !this.history.isKnown(this.horizon.scrapeInterval)) return Number.NaN;
    return (this.counters.count(newest - span, newest) * SECOND) / span;
  }

  latency(quantile: number, window: Micros): number {
    if (!this.hasRate(window)) return Number.NaN;
    return this.loadOver(window)?.latencies.quantile(quantile) ?? Number.NaN;
  }

  utilization(window: Micros): number {
    this.readsCpu = true;
    if (!this.hasRate(window)) return Number.NaN;
    const load = this.loadOver(window);
    return load !== undefined && load.available > 0 ? load.busy / load.available : Number.NaN;
  }

  queue(window: Micros): number {
    this.readsCpu = true;
    const load = this.loadOver(window);
    return load !== undefined && load.length > 0 ? load.waited / load.length : Number.NaN;
  }

  /**
   * Whether `isTrue`, which reads the load over a window, will keep its value while the cluster is idle. It will if it
   * has the same value over calm time alone, and enough calm time has been sampled.
   */
  staysIdle(window: Micros, isTrue: () => boolean): boolean {
    const now = isTrue();
    this.calmOnly = true;
    const isKnown = (this.loadOver(window)?.length ?? 0) >= window / 2;
    const stays = isKnown && isTrue() === now;
    this.calmOnly = false;
    return stays;
  }

  ready(): number {
    return this.machinesThen().ready;
  }

  silent(): readonly NodeId[] {
    return this.machinesThen().silent;
  }

  answering(): readonly NodeId[] {
    return this.machinesThen().answering;
  }

  nameOf(machine: NodeId): string {
    return this.cluster.topology.nodes[machine].name;
  }

  /** Whether the window holds the newest sample and the one before it. */
  private hasRate(window: Micros): boolean {
    return this.age + this.horizon.scrapeInterval < window;
  }

  private lookAtMachines(): void {
    const { now } = this.kernel;
    const all = this.target.machines();
    const answering = all.filter(this.answers);
    const silent = answering.length === all.length ? [] : all.filter((node) => !this.answers(node));
    const ready = this.target.ready?.(this.answers) ?? answering.length;
    const { machines } = this;
    const last = machines.at(-1);
    if (
      last !== undefined &&
      last.ready === ready &&
      sameMachines(last.silent, silent) &&
      sameMachines(last.answering, answering)
    )
      return;
    machines.push({ time: now, ready, silent, answering });
    // The one that rules see now is the oldest that they will ever see.
    while (machines.length > 1 && machines[1].time <= this.newest) machines.shift();
  }

  private machinesThen(): MachineSample {
    const { machines, newest } = this;
    let at = machines.length - 1;
    while (at > 0 && machines[at].time > newest) at--;
    return machines[at] ?? { time: newest, ready: 0, silent: [], answering: [] };
  }

  private totalsNow(): Totals {
    let busy = 0;
    let available = 0;
    let queued = 0;
    for (const node of this.target.nodes) {
      const use = this.cluster.statistics(node);
      busy += use.busy;
      available += use.available;
      queued += use.queueIntegral;
    }
    return { busy, available, waited: this.target.waited?.() ?? queued };
  }

  private lookAtLoad(calm: boolean): void {
    const { now } = this.kernel;
    const { loads, latencies, horizon, totals } = this;
    this.totals = this.totalsNow();
    const { busy, available, waited } = this.totals;
    this.latencies = createHistogram();
    const simulated = now - this.skipped;
    const length = simulated - (loads.at(-1)?.simulated ?? this.start);
    const measured = loads.length === 0 && this.warmup > 0 ? length / (length + this.warmup) : 1;
    loads.push({
      time: now,
      simulated,
      length,
      calm,
      busy: busy - totals.busy,
      available: available - totals.available,
      waited: measured * (waited - totals.waited),
      latencies,
    });
    const seen = this.lastLoad()?.simulated ?? simulated;
    while (loads[0].simulated <= seen - horizon.load) loads.shift();
  }

  private lastLoad(): LoadSample | undefined {
    const { loads, newest } = this;
    let at = loads.length - 1;
    while (at >= 0 && loads[at].time > newest) at--;
    return loads[at];
  }

  /** The samples of a window taken together. Several rules ask for the same. */
  private loadOver(window: Micros): LoadSample | undefined {
    const last = this.lastLoad();
    const { loads, calmOnly, seen } = this;
    if (last === undefined) return undefined;
    if (seen?.last === last && seen.window === window && seen.calmOnly === calmOnly) return seen.load;
    const latencies = createHistogram();
    let length = 0;
    let busy = 0;
    let available = 0;
    let waited = 0;
    for (const load of loads) {
      const age = load.calm ? last.simulated - load.simulated : last.time - load.time;
      if (age < 0 || age >= window || (calmOnly && !load.calm)) continue;
      // A sample that was taken while monitoring dozed can reach back beyond the window.
      const share = load.length > 2 * this.horizon.scrapeInterval ? Math.min(1, (window - age) / load.length) : 1;
      length += share * load.length;
      busy += share * load.busy;
      available += share * load.available;
      waited += share * load.waited;
      if (share === 1) latencies.merge(load.latencies);
      else latencies.addScaled(load.latencies, share * load.latencies.count);
    }
    const load = { ...last, length, busy, available, waited, latencies };
    this.seen = { last, window, calmOnly, load };
    return load;
  }
}
