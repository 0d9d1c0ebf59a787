/**
 * Watches the batch clusters of a run: what became of jobs, how long they took, what their tasks held and what of it was
 * for nothing. Jobs count if they were submitted in the measured period; cores and memory, while the period lasts.
 *
 * A user's dominant share is the larger of its shares of all cores and of all memory (Ghodsi et al., "Dominant Resource
 * Fairness", NSDI 2011), averaged over time.
 */
import { getOrCreate } from '../../core/get-or-create.ts';
import { createHistogram, type Histogram, type HistogramData } from '../../core/statistics/histogram.ts';
import { createTimeWeightedMean, type TimeWeightedMean } from '../../core/statistics/time-weighted-mean.ts';
import { type Micros, toSeconds } from '../../core/time.ts';
import type { JobObservation, NodeId, TaskObservation } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import { type HeatRows, heatRows } from '../heat-rows.ts';
import { isMeasured } from '../measured-requests.ts';
import { createWindowedSteps, createWindowedTimes, type Windows, windowsOf } from '../windows.ts';
import type { RunBatch } from './batch-result.ts';

export interface ObservedBatch {
  readonly name: string;
  /** Its machines, and how many cores each has. */
  readonly nodes: readonly NodeId[];
  readonly cores: readonly number[];
  /** Of all its machines together, in bytes. */
  readonly memory: number;
}

export interface BatchWatch {
  /** Tasks that a machine was given in the period; undefined if there is no such cluster. */
  started(batch: string, node: NodeId): number | undefined;
  /** By name. To be called once, at the end of the period. */
  finish(): Record<string, RunBatch>;
}

export function watchBatches(
  trace: Trace,
  options: {
    readonly batches: readonly ObservedBatch[];
    /** Of machines, by number. */
    readonly names: readonly string[];
    readonly period: { readonly start: Micros; readonly end: Micros };
    /** Keep what heat maps show. */
    readonly heat: boolean;
  },
): BatchWatch {
  const windows = windowsOf(options.period);
  const logs = new Map(
    options.batches.map((batch) => {
      const rows = heatRows(batch.nodes.map((node) => options.names[node] ?? `node ${node}`));
      return [batch.name, createBatchLog(batch, windows, rows, options.heat)];
    }),
  );
  if (logs.size > 0) {
    trace.subscribe('job', (observation) => logs.get(observation.service)?.job(observation));
    trace.subscribe('task', (observation) => logs.get(observation.service)?.task(observation));
  }
  return {
    started: (batch, node) => logs.get(batch)?.started(node),
    finish: () => Object.fromEntries([...logs].map(([name, log]) => [name, log.finish()])),
  };
}

/** A job that is not over. */
interface LiveJob {
  readonly user: string;
  readonly jobClass: string;
  readonly submittedAt: Micros;
  started: boolean;
}

interface Use {
  cores: number;
  memory: number;
  readonly dominant: TimeWeightedMean;
}

function createBatchLog(batch: ObservedBatch, windows: Windows, rows: HeatRows, heat: boolean) {
  const { start, end } = windows;
  const capacity = { cores: batch.cores.reduce((sum, cores) => sum + cores, 0), memory: batch.memory };
  const machineOf = new Map(batch.nodes.map((node, machine) => [node, machine]));
  const started = new Float64Array(batch.nodes.length);
  /** Cores held, by row of the heat map. */
  const heldBy = heat ? rows.names.map(() => createWindowedSteps(windows, 0)) : [];
  const measured = (submittedAt: Micros): boolean => isMeasured(windows, submittedAt);
  const within = (time: Micros): boolean => time >= start && time <= end;
  const shareOf = (part: number, whole: number): number => (whole > 0 ? part / whole : 0);
  const coresIn = rows.names.map((_, row) =>
    batch.cores.reduce((sum, cores, machine) => (rows.rowOf(machine) === row ? sum + cores : sum), 0),
  );
  const jobs = new Map<number, LiveJob>();
  /** Of tasks that run: since when. */
  const running = new Map<string, Micros>();
  const uses = new Map<string, Use>();
  /** Who runs the tasks of a job, also while copies of them outlast it. */
  const owners = new Map<number, { readonly use: Use; tasks: number }>();
  const cores = createWindowedSteps(windows, 0);
  const memory = createWindowedSteps(windows, 0);
  const waiting = createWindowedSteps(windows, 0);
  const waited = createWindowedTimes(windows);
  const wait = new Map<string, Histogram>();
  const response = new Map<string, Histogram>();
  const counts = { submitted: 0, finished: 0, failed: 0, late: 0, preemptions: 0, copies: 0, taskFailures: 0 };
  let held = 0;
  let wasted = 0;

  const hold = (time: Micros, node: NodeId, use: Use, cpu: number, bytes: number): void => {
    const row = heldBy[rows.rowOf(machineOf.get(node) ?? 0)];
    row?.set(time, row.value + cpu);
    cores.set(time, cores.value + cpu);
    memory.set(time, memory.value + bytes);
    use.cores += cpu;
    use.memory += bytes;
    const share = Math.max(shareOf(use.cores, capacity.cores), shareOf(use.memory, capacity.memory));
    use.dominant.set(Math.max(start, time), share);
  };
  const begin = (time: Micros, of: LiveJob): void => {
    if (of.started) return;
    of.started = true;
    waiting.set(time, waiting.value - 1);
    if (measured(of.submittedAt) && time <= end) {
      const seconds = toSeconds(time - of.submittedAt);
      getOrCreate(wait, of.jobClass, createHistogram).record(seconds);
      waited.record(time, seconds);
    }
  };

  return {
    job(observation: JobObservation): void {
      const { time, job, jobClass, user, change, submittedAt, late } = observation;
      if (change === 'submitted') {
        jobs.set(job, { user, jobClass, submittedAt, started: false });
        waiting.set(time, waiting.value + 1);
        if (measured(time)) counts.submitted++;
        return;
      }
      if (jobs.get(job)?.started === false) waiting.set(time, waiting.value - 1);
      jobs.delete(job);
      if (!measured(submittedAt) || time > end) return;
      counts[change]++;
      if (late) counts.late++;
      if (change === 'finished') getOrCreate(response, jobClass, createHistogram).record(toSeconds(time - submittedAt));
    },
    task(observation: TaskObservation): void {
      const { time, node, job, task, copy, change } = observation;
      // Attempts at one task are never on the same machine at a time; one may outlast the break of its machine's connection.
      const name = `${job}/${task}/${node}`;
      const counted = within(time);
      if (change === 'started') {
        const of = jobs.get(job);
        if (of === undefined) return;
        begin(time, of);
        const use = getOrCreate(uses, of.user, () => ({
          cores: 0,
          memory: 0,
          dominant: createTimeWeightedMean(start, 0),
        }));
        getOrCreate(owners, job, () => ({ use, tasks: 0 })).tasks++;
        running.set(name, time);
        hold(time, node, use, observation.cores, observation.memory);
        if (counted) started[machineOf.get(node) ?? 0]++;
        if (copy && counted) counts.copies++;
        return;
      }
      const since = running.get(name);
      const of = owners.get(job);
      if (since === undefined || of === undefined) return;
      running.delete(name);
      if (--of.tasks === 0) owners.delete(job);
      hold(time, node, of.use, -observation.cores, -observation.memory);
      const coreTime = Math.max(0, Math.min(time, end) - Math.max(since, start)) * observation.cores;
      held += coreTime;
      if (change !== 'finished') wasted += coreTime;
      if (!counted) return;
      if (change === 'preempted') counts.preemptions++;
      if (change === 'failed') counts.taskFailures++;
    },
    started: (node: NodeId): number => started[machineOf.get(node) ?? 0],
    finish(): RunBatch {
      const ofCores = cores.finish();
      const ofMemory = memory.finish();
      const ofWaiting = waiting.finish();
      const times = waited.finish();
      return {
        nodes: rows.names,
        ...(heat ? { heat: heldBy.map((row, i) => row.finish().means.map((held) => rounded(held / coresIn[i]))) } : {}),
        ...counts,
        wait: dataOf(wait),
        response: dataOf(response),
        windows: ofCores.means.map((mean, i) => ({
          startSeconds: toSeconds(windows.bound(i)),
          seconds: toSeconds(windows.bound(i + 1) - windows.bound(i)),
          cores: shareOf(mean, capacity.cores),
          memory: shareOf(ofMemory.means[i], capacity.memory),
          waiting: ofWaiting.means[i],
          ...times[i],
        })),
        cores: shareOf(ofCores.mean, capacity.cores),
        memory: shareOf(ofMemory.mean, capacity.memory),
        wasted: shareOf(wasted, held),
        dominantShare: Object.fromEntries([...uses].map(([user, { dominant }]) => [user, dominant.mean(end)])),
      };
    },
  };
}

/** More digits than a colour shows would only make results longer. */
const rounded = (share: number): number => Number(share.toPrecision(3));

const dataOf = (histograms: ReadonlyMap<string, Histogram>): Record<string, HistogramData> =>
  Object.fromEntries([...histograms].map(([name, histogram]) => [name, histogram.toData()]));
