/** Counts what a cache does, and turns that into the metrics of a run. It never influences the run. */

import { type Micros, SECOND, toSeconds } from '../../core/time.ts';
import { isMeasured, type Period } from '../../engine/measure/measured-requests.ts';
import { splitOver, type Windows, windowsOf } from '../../engine/measure/windows.ts';
import type { ColdStart } from './cold-start.ts';
import { CACHE_COUNTS, type CacheCount, type RunCache } from './measure/cache-metrics.ts';

const WINDOWS = 120;
const TENTHS = 10;

const INDEX = Object.fromEntries(CACHE_COUNTS.map((name, i) => [name, i])) as Record<CacheCount, number>;

/** A simulated read has one time, and extrapolated reads have a span. */
type StaleReadWatcher = (from: Micros, to: Micros, count: number) => void;

export class CacheMeter {
  /** The counts of simulated requests since the start, in the order of `CACHE_COUNTS`. */
  readonly totals = new Float64Array(CACHE_COUNTS.length);
  private readonly clock: { readonly now: Micros };
  private readonly counts = CACHE_COUNTS.map(() => new Float64Array(WINDOWS));
  private readonly coldStarts: ColdStart[] = [];
  private measured: { readonly period: Period; readonly windows: Windows } | undefined;
  private onStaleReads: StaleReadWatcher | undefined;
  private maxStaleAge: Micros = 0;
  private originPeak = 0;
  private second = { number: 0, calls: 0 };

  constructor(clock: { readonly now: Micros }) {
    this.clock = clock;
  }

  /** Without it, only `totals` are counted. */
  measure(period: Period, onStaleReads?: StaleReadWatcher): void {
    this.onStaleReads = onStaleReads;
    this.measured = { period, windows: windowsOf(period, WINDOWS) };
  }

  add(name: CacheCount, amount = 1): boolean {
    const { measured, clock } = this;
    this.totals[INDEX[name]] += amount;
    if (measured === undefined || !isMeasured(measured.period, clock.now)) return false;
    this.counts[INDEX[name]][measured.windows.at(clock.now)] += amount;
    return true;
  }

  calledOrigin(): void {
    if (!this.add('originCalls')) return;
    const number = Math.floor(this.clock.now / SECOND);
    if (number !== this.second.number) this.second = { number, calls: 0 };
    this.originPeak = Math.max(this.originPeak, ++this.second.calls);
  }

  servedStale(age: Micros): void {
    this.add('staleSeconds', toSeconds(age));
    if (!this.add('staleReads')) return;
    this.maxStaleAge = Math.max(this.maxStaleAge, age);
    this.onStaleReads?.(this.clock.now, this.clock.now, 1);
  }

  lookedUp(start: ColdStart, isHit: boolean): void {
    if (start.from === undefined) this.coldStarts.push(start);
    start.lookedUp(this.clock.now, isHit);
  }

  /** The rest of the warm-up is extrapolated. */
  cutShort(start: ColdStart): void {
    if (start.from === undefined) this.coldStarts.push(start);
    start.from ??= this.clock.now;
    start.isCutShort = true;
  }

  /** `amounts` are in the order of `CACHE_COUNTS`. */
  extrapolate(from: Micros, amounts: Float64Array): void {
    if (this.measured === undefined || from < this.measured.period.start) return;
    splitOver(this.measured.windows, from, this.clock.now, (window, share) => {
      for (let i = 0; i < this.counts.length; i++) this.counts[i][window] += share * amounts[i];
    });
    this.onStaleReads?.(from, this.clock.now, amounts[INDEX.staleReads]);
  }

  /** `measure` must have been called. */
  result(hasTimeline: boolean): RunCache {
    const { period, windows } = this.measured as NonNullable<CacheMeter['measured']>;
    const of = (name: CacheCount): Float64Array => this.counts[INDEX[name]];
    const sum = (values: Float64Array): number => values.reduce((all, value) => all + value, 0);
    const part = (name: CacheCount, i: number): number =>
      sum(of(name).subarray((i * WINDOWS) / TENTHS, ((i + 1) * WINDOWS) / TENTHS));
    const best = Math.max(...Array.from({ length: TENTHS }, (_, i) => part('hits', i) / part('reads', i) || 0));
    const seen = this.coldStarts.flatMap((start) => (start.warmAt(best) ?? NaN) - (start.from ?? 0) || []);
    const usual = seen.reduce((all, length) => all + length / seen.length, 0);
    const warmUps = this.coldStarts.flatMap((start) => {
      const { from = 0, hasEnded, isCutShort } = start;
      const until = start.warmAt(best) ?? (isCutShort ? from + usual : undefined);
      if (from >= period.end || (until === undefined && hasEnded)) return [];
      return { seconds: toSeconds((until ?? period.end) - from), isWarm: until !== undefined };
    });
    const timeline = Array.from({ length: hasTimeline ? windows.count : 0 }, (_, i) => ({
      seconds: toSeconds(windows.bound(i) + windows.bound(i + 1)) / 2,
      length: toSeconds(windows.bound(i + 1) - windows.bound(i)),
      reads: of('reads')[i],
      hits: of('hits')[i],
      originCalls: of('originCalls')[i],
    }));
    return {
      counts: Object.fromEntries(CACHE_COUNTS.map((name) => [name, sum(of(name))])) as RunCache['counts'],
      originPeak: this.originPeak,
      maxStaleAge: toSeconds(this.maxStaleAge),
      coldStarts: warmUps.length,
      stillCold: warmUps.filter(({ isWarm }) => !isWarm).length,
      warmUpSeconds: warmUps.reduce((all, { seconds }) => all + seconds, 0),
      ...(hasTimeline && { timeline }),
    };
  }
}
