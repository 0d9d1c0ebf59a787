/**
 * The metrics of one batch cluster in a run. Jobs count if they were submitted in the measured period, and cores and memory while the
 * period lasts. In a gap of the fast-forward, the jobs that are still simulated do not count: estimates take their place.
 */

import { getOrCreate } from '../../../core/get-or-create.ts';
import { createHistogram, type Histogram, type HistogramData } from '../../../core/statistics/histogram.ts';
import { HistogramMixture, type WeightedHistogram } from '../../../core/statistics/histogram-mixture.ts';
import { createTimeWeightedMean, type TimeWeightedMean } from '../../../core/statistics/time-weighted-mean.ts';
import { type Micros, toSeconds } from '../../../core/time.ts';
import type { NodeId } from '../../../engine/kernel/observation.ts';
import { groupByName } from '../../../engine/measure/aggregate-runs.ts';
import { BacklogPeakLog } from '../../../engine/measure/backlog-peaks.ts';
import { recordInFlight } from '../../../engine/measure/censoring.ts';
import type { HarmLog } from '../../../engine/measure/harm-log.ts';
import type { HeatRows } from '../../../engine/measure/heat-rows.ts';
import { isMeasured } from '../../../engine/measure/measured-requests.ts';
import {
  createWindowedSteps,
  createWindowedTimes,
  splitOver,
  type WindowedSteps,
  type WindowedTimes,
  type Windows,
} from '../../../engine/measure/windows.ts';
import type {
  ExtrapolatedJobs,
  ExtrapolatedJobsObservation,
  JobLevels,
  JobObservation,
  TaskObservation,
} from '../observations.ts';
import type { RunBatch } from './batch-result.ts';
import {
  JobFollower,
  type JobListener,
  type LiveJob,
  type ObservedBatch,
  shareOfWhole,
  type UserHoldings,
} from './job-follower.ts';

/** Seconds by class of job. */
class TimesByClass {
  private readonly simulated = new Map<string, Histogram>();
  private readonly extrapolated = new Map<string, HistogramMixture>();

  record(jobClass: string, seconds: number): void {
    getOrCreate(this.simulated, jobClass, createHistogram).record(seconds);
  }

  extrapolate(jobClass: string, histogram: Histogram, count: number): void {
    if (count > 0)
      getOrCreate(this.extrapolated, jobClass, () => new HistogramMixture()).add([whole(histogram)], count);
  }

  /** `inFlight`: the jobs whose time has not ended by `end`. */
  finish(inFlight: readonly LiveJob[], end: Micros): Record<string, HistogramData> {
    const { simulated, extrapolated } = this;
    for (const [jobClass, mixture] of extrapolated) mixture.moveTo(getOrCreate(simulated, jobClass, createHistogram));
    const ages = groupByName(
      inFlight.map(({ jobClass, submittedAt }) => ({ [jobClass]: toSeconds(end - submittedAt) })),
    );
    for (const [jobClass, each] of ages) recordInFlight(getOrCreate(simulated, jobClass, createHistogram), each);
    return Object.fromEntries([...simulated].map(([jobClass, histogram]) => [jobClass, histogram.toData()]));
  }
}

export class BatchLog implements JobListener {
  readonly follower: JobFollower;
  /** By machine: the tasks that it was given in the period. Not whole numbers after a fast-forward. */
  private readonly started: Float64Array;
  private readonly batch: ObservedBatch;
  private readonly harms: HarmLog | undefined;
  private readonly windows: Windows;
  private readonly rows: HeatRows;
  /** The cores held, by row of the heat map; empty if none is kept. `shown`: the part of each machine in that. */
  private readonly heldBy: readonly WindowedSteps[];
  private readonly shown: Float64Array;
  private readonly cores: WindowedSteps;
  private readonly memory: WindowedSteps;
  private readonly waiting: WindowedSteps;
  private readonly peaks: BacklogPeakLog | undefined;
  private readonly dominant = new Map<string, TimeWeightedMean>();
  private readonly waited: WindowedTimes;
  private readonly wait = new TimesByClass();
  private readonly response = new TimesByClass();
  private readonly counts = {
    submitted: 0,
    finished: 0,
    failed: 0,
    late: 0,
    preemptions: 0,
    copies: 0,
    taskFailures: 0,
  };
  /** Core-microseconds of the tasks that have ended, and of those among them whose work was discarded. */
  private held = 0;
  private wasted = 0;
  private finishedFromWarmup = 0;
  private isInGap = false;

  constructor(
    batch: ObservedBatch,
    windows: Windows,
    rows: HeatRows,
    { heat, harms }: { readonly heat: boolean; readonly harms?: HarmLog },
  ) {
    this.harms = harms;
    this.follower = new JobFollower(batch, this);
    this.started = new Float64Array(batch.nodes.length);
    this.batch = batch;
    this.windows = windows;
    this.rows = rows;
    this.heldBy = heat ? rows.names.map(() => createWindowedSteps(windows, 0)) : [];
    this.shown = new Float64Array(batch.nodes.length);
    this.cores = createWindowedSteps(windows, 0);
    this.memory = createWindowedSteps(windows, 0);
    this.waiting = createWindowedSteps(windows, 0);
    this.peaks = heat ? new BacklogPeakLog(windows) : undefined;
    this.waited = createWindowedTimes(windows);
  }

  job({ time, jobClass, change, submittedAt, late }: JobObservation): void {
    if (this.isInGap) return;
    this.showWaiting(time, this.follower.waiting);
    const { windows } = this;
    if (change === 'finished' && submittedAt < windows.start && isMeasured(windows, time)) this.finishedFromWarmup++;
    if (!this.isCounted(submittedAt, time)) return;
    this.counts[change]++;
    if (change === 'failed') this.noteHarm('failed', time, time, 1);
    if (late && change !== 'submitted') {
      this.counts.late++;
      this.noteHarm('late', time, time, 1);
    }
    if (change === 'finished') this.response.record(jobClass, toSeconds(time - submittedAt));
  }

  private noteHarm(metric: 'failed' | 'late', from: Micros, to: Micros, count: number): void {
    const { name: service } = this.batch;
    this.harms?.of(`batches.${service}.${metric}`).addOver(from, to, count, { service, cause: '' });
  }

  began(time: Micros, { jobClass, submittedAt }: LiveJob): void {
    if (this.isInGap) return;
    this.showWaiting(time, this.follower.waiting);
    if (!this.isCounted(submittedAt, time)) return;
    this.wait.record(jobClass, toSeconds(time - submittedAt));
    this.waited.record(time, toSeconds(time - submittedAt));
  }

  task({ time, copy, change, cores }: TaskObservation, machine: number, holdings: UserHoldings, since: Micros): void {
    if (this.isInGap) return;
    const { follower, counts } = this;
    const { start, end } = this.windows;
    this.showMachine(time, machine, follower.coresOn[machine]);
    this.showUser(time, holdings.user, holdings.dominantShare);
    this.cores.set(time, follower.cores);
    this.memory.set(time, follower.memory);
    const coreTime = Math.max(0, Math.min(time, end) - Math.max(since, start)) * cores;
    this.held += coreTime;
    if (change !== 'finished') this.wasted += coreTime;
    if (time < start || time > end) return;
    if (change === 'started') this.started[machine]++;
    if (change === 'started' && copy) counts.copies++;
    if (change === 'preempted') counts.preemptions++;
    if (change === 'failed') counts.taskFailures++;
  }

  extrapolate({ time, estimate, isInGap }: ExtrapolatedJobsObservation): void {
    this.isInGap = isInGap;
    if (estimate !== undefined) this.addEstimate(estimate, time);
    if (isInGap) return;
    const { cores, memory, waiting, coresOn, users } = this.follower;
    const dominantShares = new Map([...users].map(([user, { dominantShare }]) => [user, dominantShare]));
    this.show(time, { cores, memory, waiting, coresOn, dominantShares });
  }

  startedOn(node: NodeId): number {
    return Math.round(this.started[this.batch.nodes.indexOf(node)] ?? 0);
  }

  /** To be called once, at the end of the period. */
  finish(): RunBatch {
    const { windows, rows, heldBy, batch } = this;
    const { capacity } = this.follower;
    const cores = this.cores.finish();
    const memory = this.memory.finish();
    const waiting = this.waiting.finish();
    const live = [...this.follower.jobs.values()].filter(
      ({ submittedAt }) => !this.isInGap && isMeasured(windows, submittedAt),
    );
    const overdue = live.filter(({ dueAt }) => dueAt < windows.end);
    for (const { dueAt } of overdue) this.noteHarm('late', dueAt, dueAt, 1);
    const times = this.waited.finish();
    const heat = heldBy.map((steps, row) => {
      const all = batch.cores.reduce((sum, each, machine) => (rows.rowOf(machine) === row ? sum + each : sum), 0);
      return steps.finish().means.map((held) => rounded(Math.max(0, held) / all));
    });
    return {
      nodes: rows.names,
      ...(heat.length > 0 ? { heat } : {}),
      ...this.counts,
      late: this.counts.late + overdue.length,
      ...(this.finishedFromWarmup > 0 ? { finishedFromWarmup: this.finishedFromWarmup } : {}),
      wait: this.wait.finish(
        live.filter(({ started }) => !started),
        windows.end,
      ),
      response: this.response.finish(live, windows.end),
      windows: cores.means.map((mean, i) => ({
        startSeconds: toSeconds(windows.bound(i)),
        seconds: toSeconds(windows.bound(i + 1) - windows.bound(i)),
        cores: shareOfWhole(mean, capacity.cores),
        memory: shareOfWhole(memory.means[i], capacity.memory),
        waiting: waiting.means[i],
        ...times[i],
      })),
      ...(this.peaks && { backlogPeaks: this.peaks.finish() }),
      cores: shareOfWhole(cores.mean, capacity.cores),
      memory: shareOfWhole(memory.mean, capacity.memory),
      wasted: shareOfWhole(this.wasted, this.held),
      dominantShare: Object.fromEntries([...this.dominant].map(([user, share]) => [user, share.mean(windows.end)])),
    };
  }

  private isCounted(submittedAt: Micros, time: Micros): boolean {
    return isMeasured(this.windows, submittedAt) && time <= this.windows.end;
  }

  private addEstimate(estimate: ExtrapolatedJobs, time: Micros): void {
    const { counts, windows } = this;
    const { from } = estimate;
    this.show(from, estimate.levels);
    for (const name of ['preemptions', 'copies', 'taskFailures'] as const) counts[name] += estimate[name];
    this.held += estimate.held;
    this.wasted += estimate.wasted;
    estimate.started.forEach((tasks, machine) => {
      this.started[machine] += tasks;
    });
    for (const each of estimate.classes) {
      for (const name of ['submitted', 'finished', 'failed', 'late'] as const) counts[name] += each[name];
      for (const name of ['failed', 'late'] as const) this.noteHarm(name, from, time, each[name]);
      this.wait.extrapolate(each.jobClass, each.wait, each.began);
      this.response.extrapolate(each.jobClass, each.response, each.finished);
    }
    splitOver(windows, from, time, (window, share) => {
      for (const { wait, began } of estimate.classes) this.waited.addScaled(window, wait, Math.round(share * began));
    });
  }

  private show(time: Micros, { cores, memory, waiting, coresOn, dominantShares }: JobLevels): void {
    this.cores.set(time, cores);
    this.memory.set(time, memory);
    this.showWaiting(time, waiting);
    coresOn.forEach((held, machine) => {
      this.showMachine(time, machine, held);
    });
    for (const user of new Set([...this.dominant.keys(), ...dominantShares.keys()]))
      this.showUser(time, user, dominantShares.get(user) ?? 0);
  }

  private showWaiting(time: Micros, jobs: number): void {
    this.waiting.set(time, jobs);
    this.peaks?.set(time, jobs);
  }

  private showMachine(time: Micros, machine: number, cores: number): void {
    const row = this.heldBy[this.rows.rowOf(machine)];
    row?.set(time, row.value + cores - this.shown[machine]);
    this.shown[machine] = cores;
  }

  private showUser(time: Micros, user: string, share: number): void {
    const { start } = this.windows;
    getOrCreate(this.dominant, user, () => createTimeWeightedMean(start, 0)).set(Math.max(start, time), share);
  }
}

const whole = (histogram: Histogram): WeightedHistogram => ({ histogram, weight: 1 });

/** More digits than a colour shows would only make results longer. */
const rounded = (share: number): number => Number(share.toPrecision(3));
