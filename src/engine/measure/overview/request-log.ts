/**
 * When the requests of the measured period ended, and how many of them were lost. A loss counts at the request's end, so that a picture never
 * shows a loss before its cause. The log is fine enough to enlarge an incident of a second in a run of a year.
 */

import { MILLISECOND, type Micros, toSeconds } from '../../../core/time.ts';
import { ANSWERED, INVOKED } from '../../kernel/observations/observation-columns.ts';
import type { Trace } from '../../kernel/trace.ts';
import { isMeasured, type Period } from '../measured-requests.ts';
import { splitOver, windowsOf } from '../windows.ts';
import type { LostOverTime, RequestBin } from './overview-result.ts';

const TICK_MAX: Micros = 100 * MILLISECOND;
const TICKS_MIN = 2000;
/** Beyond the first size, entries without a loss are merged within a window. Beyond the second, all are. */
const ENTRIES = { quiet: 20_000, all: 200_000 };
/** A bin has about this many requests at least, or one lost request would look like an outage. */
const REQUESTS_PER_BIN = 5;
const BINS = { least: 10, most: 200 };
const NEGLIGIBLE_LOSS = 0.01;

interface Entry {
  readonly start: Micros;
  end: Micros;
  ended: number;
  lost: number;
}

export class RequestLog {
  lost = 0;
  /** The requests that ended after the period. */
  private readonly late = { ended: 0, lost: 0 };
  private readonly entries: Entry[] = [];
  /** The extrapolated segments that have losses. */
  private readonly extrapolated: Omit<Entry, 'ended'>[] = [];
  private readonly period: Period;
  private readonly windows: ReturnType<typeof windowsOf>;
  private readonly tick: Micros;
  /** No entry reaches across this time, at which a fault began. */
  private cutAt: Micros;
  /** The requests that were made in each window. */
  private readonly made: Float64Array;

  /** Counts either the probes or the other clients. */
  constructor(trace: Trace, period: Period, ofProbes: boolean) {
    this.period = period;
    this.windows = windowsOf(period, BINS.most);
    this.tick = Math.max(1, Math.min(TICK_MAX, Math.floor((period.end - period.start) / TICKS_MIN)));
    this.cutAt = period.start;
    this.made = new Float64Array(this.windows.count);
    const isCounted = trace.operations.bySubject(({ probe }) => probe === ofProbes);
    trace.operations.take(({ count, subjects, changes, times, madeAt }) => {
      for (let i = 0; i < count; i++) {
        if (!isMeasured(period, madeAt[i]) || !isCounted.get(subjects[i])) continue;
        if (changes[i] === INVOKED) this.made[this.windows.at(madeAt[i])]++;
        else this.addAt(times[i], 1, changes[i] === ANSWERED ? 0 : 1);
      }
    });
    trace.subscribe('fault', ({ time, phase }) => {
      if (phase === 'start' && time < period.end) this.cutAt = Math.max(this.cutAt, time);
    });
    trace.subscribe('skip', ({ from, time, credits }) => {
      for (const { probe, count } of credits) if (probe === ofProbes) this.addSkipped(from, time, count, 0);
    });
    trace.subscribe('extrapolation', ({ from, time, requests }) => {
      for (const { caller, answered, failures } of requests) {
        const lost = failures.reduce((sum, { count }) => sum + count, 0);
        if (caller.probe !== ofProbes) continue;
        this.addSkipped(from, time, answered + lost, lost);
        if (lost > 0) this.extrapolated.push({ start: from, end: time, lost });
      }
    });
  }

  get lostShare(): number {
    return this.lost && this.lost / this.entries.reduce((sum, { ended }) => sum + ended, 0);
  }

  /** Requests that end after the period count at its last instant. */
  addAt(at: Micros, ended: number, lost: number): void {
    const { period, tick, windows } = this;
    const time = Math.min(at, period.end - 1);
    if (at >= period.end) {
      this.late.ended += ended;
      this.late.lost += lost;
    }
    const last = this.entries[this.entries.length - 1];
    if (last !== undefined && time < last.end && last.start >= this.cutAt && last.end - last.start <= tick) {
      last.ended += ended;
      last.lost += lost;
      this.lost += lost;
      return;
    }
    const window = windows.at(time);
    this.addOver(time, Math.min(windows.bound(window + 1), time + tick), ended, lost);
  }

  /** The requests that were made in each of the equal windows of the period. */
  arrivals(): number[] {
    return Array.from(this.made, (count) => Number(count.toPrecision(6)));
  }

  private addSkipped(from: Micros, until: Micros, ended: number, lost: number): void {
    this.windows.addOver(this.made, from, until, ended / (until - from));
    this.addOver(from, until, ended, lost);
  }

  private addOver(start: Micros, until: Micros, ended: number, lost: number): void {
    if (ended === 0) return;
    const { entries, windows, period } = this;
    const from = Math.max(period.start, Math.min(start, period.end - 1));
    const end = Math.max(from + 1, Math.min(until, period.end));
    const last = entries[entries.length - 1];
    this.lost += lost;
    const isSameSpan = last?.start === from && last.end === end;
    const isCrowded = entries.length > (lost === 0 && last?.lost === 0 ? ENTRIES.quiet : ENTRIES.all);
    if (isSameSpan || (isCrowded && last.start >= this.cutAt && windows.at(last.start) === windows.at(end - 1))) {
      last.end = Math.max(last.end, end);
      last.ended += ended;
      last.lost += lost;
    } else entries.push({ start: from, end, ended, lost });
  }

  /** The requests that ended, and those that were lost, in each of `count` equal parts of the period. */
  bySlot(count: number): Omit<LostOverTime, 'bursts'> {
    const slots = windowsOf(this.period, count);
    const ended = new Array<number>(count).fill(0);
    const lost = new Array<number>(count).fill(0);
    const extrapolated = new Array<number>(count).fill(0);
    for (const entry of this.entries)
      splitOver(slots, entry.start, entry.end, (slot, share) => {
        ended[slot] += share * entry.ended;
        lost[slot] += share * entry.lost;
      });
    for (const segment of this.extrapolated)
      splitOver(slots, segment.start, segment.end, (slot, share) => {
        extrapolated[slot] += share * segment.lost;
      });
    return { ended, lost, ...(this.extrapolated.length > 0 && { extrapolated }) };
  }

  /** Bins that tile `[start, end)`. Each of `cuts` within it begins a bin. */
  bins(view: Period, cuts: readonly Micros[]): RequestBin[] {
    const within = this.entries.filter(({ start, end }) => start < view.end && end > view.start);
    const partOf = (entry: Entry, from: Micros, to: Micros): number =>
      (Math.min(entry.end, to) - Math.max(entry.start, from)) / (entry.end - entry.start);
    const requests = within.reduce((sum, entry) => sum + entry.ended * partOf(entry, view.start, view.end), 0);
    const most = Math.min(BINS.most, requests / REQUESTS_PER_BIN, (view.end - view.start) / this.tick);
    // A divisor of the number of windows keeps the edges of a whole run on those of its windows.
    const count = [200, 100, 50, 40, 25, 20].find((each) => each <= most) ?? BINS.least;
    const edges = edgesOf(view, count, cuts);
    const bins = edges.slice(1).map((end, i) => ({ start: edges[i], end, ended: 0, lost: 0 }));
    let first = 0;
    for (const entry of within.sort((a, b) => a.start - b.start)) {
      while (bins[first].end <= entry.start) first++;
      for (let i = first; i < bins.length && bins[i].start < entry.end; i++) {
        const part = partOf(entry, bins[i].start, bins[i].end);
        bins[i].ended += part * entry.ended;
        bins[i].lost += part * entry.lost;
      }
    }
    return withoutSlivers(bins, (view.end - view.start) / count / 2).map(({ start, end, ended, lost }) => ({
      startSeconds: toSeconds(start),
      endSeconds: toSeconds(end),
      ended: Number(ended.toPrecision(10)),
      lost: Number(lost.toPrecision(10)),
      ...(end === this.period.end && this.late.lost > 0 && { late: { ...this.late } }),
    }));
  }
}

/** Two close cuts leave a narrow bin, in which a loss would look larger than in the others. It takes in the next bin if that lost much less. */
function withoutSlivers(bins: readonly Entry[], leastWidth: Micros): Entry[] {
  const kept: Entry[] = [];
  for (const bin of bins) {
    const last = kept.at(-1);
    if (last === undefined || last.end - last.start >= leastWidth || bin.lost >= last.lost * NEGLIGIBLE_LOSS) {
      kept.push(bin);
      continue;
    }
    last.end = bin.end;
    last.ended += bin.ended;
    last.lost += bin.lost;
  }
  return kept;
}

/**
 * Equal bins, in which each cut replaces the edges that are less than half a bin away, so that it leaves no sliver. With very many
 * cuts the bins stay equal.
 */
function edgesOf(view: Period, count: number, allCuts: readonly Micros[]): Micros[] {
  const grid = windowsOf(view, count);
  const inside = allCuts.filter((time) => time > view.start && time < view.end);
  const cuts = inside.length > BINS.most / 4 ? [] : inside;
  const half = (view.end - view.start) / grid.count / 2;
  const regular = Array.from({ length: grid.count - 1 }, (_, i) => grid.bound(i + 1));
  const kept = regular.filter((edge) => cuts.every((cut) => Math.abs(cut - edge) >= half));
  return [...new Set([view.start, ...kept, ...cuts, view.end])].sort((a, b) => a - b);
}
