/** Measures queues from their ledgers. */

import { createHistogram } from '../../../core/statistics/histogram.ts';
import { HistogramMixture } from '../../../core/statistics/histogram-mixture.ts';
import { type Micros, toSeconds } from '../../../core/time.ts';
import { BacklogPeakLog } from '../../../engine/measure/backlog-peaks.ts';
import { recordInFlight } from '../../../engine/measure/censoring.ts';
import { EXPIRY, type HarmLog, LAST_COPY } from '../../../engine/measure/harm-log.ts';
import { isMeasured } from '../../../engine/measure/measured-requests.ts';
import type { ServiceObserver } from '../../../engine/measure/observe-options.ts';
import {
  createWindowedSteps,
  splitOver,
  type WindowedSteps,
  type Windows,
  windowLength,
  windowsOf,
} from '../../../engine/measure/windows.ts';
import type { ObserveContext } from '../../../engine/service-runtime/service-kind.ts';
import type { Queue } from '../install-queue.ts';
import {
  type ExtrapolatedMessages,
  type Fate,
  type MessageWatcher,
  measuredPart,
  type QueueEvent,
} from '../message-ledger.ts';
import { ObjectiveLog } from './objective-log.ts';
import { queueFamily, type RunQueue } from './queue-metrics.ts';

/** A backlog has drained when this share of its peak is left, or no more than the consumers can process at once. */
export const DRAINED_SHARE = 0.01;
/** With more of its peak left, a backlog has not begun to drain: a growing one also dips between two arrivals. */
const DRAINING_SHARE = 0.9;

const HARM_OF_FATE = {
  lost: { metric: 'lost', cause: LAST_COPY },
  expired: { metric: 'expired', cause: EXPIRY },
  dead: { metric: 'deadLetters', cause: 'every delivery failed' },
} as const;

class QueueLog implements MessageWatcher {
  private readonly objective: ObjectiveLog | undefined;
  private readonly queue: Queue;
  private readonly harms: HarmLog | undefined;
  private readonly windows: Windows;
  private readonly counts: Record<Fate | QueueEvent | 'enqueued', number> = {
    enqueued: 0,
    processed: 0,
    dead: 0,
    expired: 0,
    lost: 0,
    redelivery: 0,
    duplicate: 0,
    rejection: 0,
    rebalance: 0,
  };
  private readonly latency = createHistogram();
  private readonly backlog: WindowedSteps;
  /** Only in the run that the report draws. */
  private readonly peaks: BacklogPeakLog | undefined;
  /** By window: the largest age. */
  private readonly ages: Float64Array;
  /** By window: the integral of the backlog over extrapolated time. */
  private readonly extrapolatedAreas: Float64Array;
  private readonly mixture = new HistogramMixture();
  private extrapolatedMessages = 0;
  private initialBacklog = 0;
  private peak = { backlog: 0, time: 0, drainedAt: 0 as Micros | undefined };
  /** When a consumer took the first message that was processed after the peak. */
  private workedFrom: Micros | undefined;
  /** The ages of the unprocessed messages at the end, in seconds. */
  private finalAges: number[] = [];
  private isOver = false;

  constructor(queue: Queue, context: ObserveContext) {
    const { objective } = queue.spec;
    this.queue = queue;
    this.harms = context.harms;
    this.windows = windowsOf(context.period);
    this.backlog = createWindowedSteps(this.windows, 0);
    this.peaks = context.timeline ? new BacklogPeakLog(this.windows) : undefined;
    this.ages = new Float64Array(this.windows.count);
    this.extrapolatedAreas = new Float64Array(this.windows.count);
    this.objective = objective && new ObjectiveLog(queue, objective, context);
    queue.ledger.watchers.push(this, ...(this.objective ? [this.objective] : []));
  }

  private get now(): Micros {
    return this.queue.simulatedClock.now;
  }

  opened(): void {
    this.happened('enqueued');
    this.changed(1);
  }

  closed(_id: number, sentAt: Micros, fate: Fate, inConsumer: Micros): void {
    if (fate === 'processed' && this.peak.drainedAt === undefined) this.workedFrom ??= this.now - inConsumer;
    this.happened(fate);
    this.changed(-1);
    if (!isMeasured(this.windows, this.now)) return;
    this.noteAge(sentAt);
    if (fate === 'processed') this.latency.record(toSeconds(this.now - sentAt));
    else this.noteHarm(fate, this.now, 1);
  }

  private noteHarm(fate: keyof typeof HARM_OF_FATE, from: Micros, count: number): void {
    const { name: service } = this.queue.spec;
    const { metric, cause } = HARM_OF_FATE[fate];
    this.harms?.of(`queues.${service}.${metric}`).addOver(from, this.now, count, { service, cause });
  }

  happened(event: keyof QueueLog['counts']): void {
    if (isMeasured(this.windows, this.now)) this.counts[event]++;
  }

  /** The backlog of extrapolated time follows from Little's law. Peaks are those of simulated time. */
  extrapolated(messages: ExtrapolatedMessages): void {
    const { counts, windows, now } = this;
    if (now <= windows.start) return;
    const { from, latency, counts: measured } = measuredPart(messages, windows.start, now);
    const { late: _, ...added } = measured;
    const processed = Math.max(0, added.enqueued - added.dead - added.expired);
    const all = { ...added, processed, enqueued: processed + added.dead + added.expired };
    for (const [name, count] of Object.entries(all)) counts[name as keyof typeof all] += count;
    this.extrapolatedMessages += all.enqueued;
    for (const fate of ['dead', 'expired'] as const) this.noteHarm(fate, from, added[fate]);
    this.mixture.add(latency, processed);
    const mean = latency.reduce((sum, { histogram, weight }) => sum + weight * histogram.mean, 0);
    windows.addOver(this.extrapolatedAreas, from, now, (processed * mean) / toSeconds(now - from));
    splitOver(windows, from, now, (window) => {
      this.ages[window] = Math.max(this.ages[window], ...latency.map(({ histogram }) => histogram.max));
    });
  }

  look(): void {
    if (this.isOver) return;
    this.isOver = this.now >= this.windows.end;
    const [oldest] = this.queue.ledger.open.values();
    if (oldest !== undefined && this.now >= this.windows.start) this.noteAge(oldest);
    if (!this.isOver) return;
    this.objective?.end();
    this.finalAges = Array.from(this.queue.ledger.open.values(), (sentAt) => toSeconds(this.now - sentAt));
  }

  finish(): RunQueue {
    const { counts, peak, ages, windows, initialBacklog } = this;
    const means = this.backlog
      .finish()
      .means.map((mean, i) => mean + this.extrapolatedAreas[i] / windowLength(windows, i));
    const mean =
      means.reduce((sum, each, i) => sum + each * windowLength(windows, i), 0) / (windows.end - windows.start);
    this.mixture.moveTo(this.latency);
    // If older messages were dropped and none was completed, the ages of the latest ones say nothing about a completion.
    const dropsAll = counts.processed === 0 && this.finalAges[0] < Math.max(...ages);
    if (!dropsAll) recordInFlight(this.latency, this.finalAges);
    const { drainedAt = windows.end } = peak;
    const drainFrom = Math.max(peak.time, this.workedFrom ?? (peak.drainedAt === undefined ? windows.end : peak.time));
    const hasBegun = peak.drainedAt !== undefined || this.backlog.value < DRAINING_SHARE * peak.backlog;
    const overTime = means.map((backlog, i) => ({ seconds: toSeconds(windows.bound(i)), backlog, age: ages[i] }));
    return {
      enqueued: counts.enqueued,
      processed: counts.processed,
      deadLetters: counts.dead,
      expired: counts.expired,
      lost: counts.lost,
      rejected: counts.rejection,
      redeliveries: counts.redelivery,
      duplicates: counts.duplicate,
      initialBacklog,
      finalBacklog: this.backlog.value,
      meanBacklog: mean,
      maxBacklog: peak.backlog,
      maxAge: Math.max(...ages),
      latency: this.latency.toData(),
      drainTime: hasBegun ? toSeconds(Math.max(0, drainedAt - drainFrom)) : 0,
      ...(peak.drainedAt === undefined && { isUndrained: true }),
      ...(this.queue.spec.partitions !== undefined && { rebalances: counts.rebalance }),
      ...(this.objective && { objective: this.objective.finish() }),
      ...(this.extrapolatedMessages > 0 && { extrapolated: this.extrapolatedMessages }),
      ...(this.peaks && { overTime, backlogPeaks: this.peaks.finish() }),
    };
  }

  private changed(by: number): void {
    const { now, windows } = this;
    if (now >= windows.end) return;
    const backlog = this.backlog.value + by;
    this.backlog.set(now, backlog);
    this.peaks?.set(now, backlog);
    if (now < windows.start) this.initialBacklog = backlog;
    if (now < windows.start || backlog >= this.peak.backlog) {
      this.peak = { backlog, time: Math.max(now, windows.start), drainedAt: undefined };
      this.workedFrom = undefined;
    }
    const { peak } = this;
    if (peak.drainedAt !== undefined) return;
    if (backlog <= Math.max(DRAINED_SHARE * peak.backlog, this.queue.slots()))
      peak.drainedAt = Math.max(now, peak.time);
  }

  private noteAge(sentAt: Micros): void {
    const window = this.windows.at(this.now);
    this.ages[window] = Math.max(this.ages[window], toSeconds(this.now - sentAt));
  }
}

export function observeQueues(queues: readonly Queue[], context: ObserveContext): ServiceObserver {
  const logs = new Map(queues.map((queue) => [queue.spec.name, new QueueLog(queue, context)]));
  return {
    look() {
      for (const log of logs.values()) log.look();
    },
    finish: () => ({
      [queueFamily.section]: Object.fromEntries([...logs].map(([name, log]) => [name, log.finish()])),
    }),
  };
}
