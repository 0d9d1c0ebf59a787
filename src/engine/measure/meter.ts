/**
 * Records the metrics of one service or client as its family declares them, so that a kind or an algorithm needs no observer of its own.
 * `record` takes the values of a metric that declares what it `measures`, or has quantiles. Any other metric is a counter (`add`) or a
 * gauge (`set`). Only the measured period counts.
 */

import { createHistogram, HISTOGRAM_RANGE, type Histogram } from '../../core/statistics/histogram.ts';
import { type Micros, toSeconds } from '../../core/time.ts';
import { isMeasured, type Period } from './measured-requests.ts';
import { type DeclaredChart, type DeclaredMetric, type MetricFamily, WITHOUT_TOTALS } from './metric-family.ts';
import { type ValueWatcher, valueWatcherOf } from './recorded-values.ts';
import { createWindowedTimes, type WindowedTimes, type Windows, windowLength, windowsOf } from './windows.ts';

export interface MeteredSeries {
  readonly type: 'counter' | 'gauge' | 'mean' | 'histogram';
  readonly points: DeclaredChart['points'];
}

/** One number or histogram for each metric. `series` is kept for the run that the report draws. */
export interface MeteredRun extends Readonly<Record<string, unknown>> {
  readonly series?: Readonly<Record<string, MeteredSeries>>;
}

interface Instrument {
  readonly type: MeteredSeries['type'];
  /** By window: the sum of the values, or the integral of a gauge over time. A declared sum or mean without a series has one window. */
  readonly sums: Float64Array;
  /** By window: the number of values of a mean. */
  readonly counts?: Float64Array;
  /** A gauge has had `level` from `since` on. */
  level: number;
  since: Micros;
  peak: number;
  readonly histogram?: Histogram;
  readonly windowed?: WindowedTimes;
}

const METHODS = { counter: 'add', gauge: 'set', mean: 'record', histogram: 'record' } as const;

const TYPES = { sum: 'counter', mean: 'mean', quantiles: 'histogram' } as const;

/** Undefined if the first use decides between a counter and a gauge. */
const declaredType = ({ measures, over }: DeclaredMetric): Instrument['type'] | undefined =>
  measures ? TYPES[measures] : over === 'quantiles' ? 'histogram' : undefined;

/** Beside a value of this size, one below the histogram's range is less than a thousandth. Without one, the unit is too coarse. */
const SMALLEST_SCALE = 1000 * HISTOGRAM_RANGE.least;

const total = (values: Float64Array): number => values.reduce((all, each) => all + each, 0);

/** Its methods throw a RangeError for a metric that is not declared or is recorded in another way, and for a value that is not finite. */
export class MetricMeter {
  readonly family: MetricFamily;
  private readonly clock: { readonly now: Micros };
  private readonly windows: Windows;
  private readonly instruments = new Map<string, Instrument>();
  private readonly owner: string;
  private readonly watcher: ValueWatcher | undefined;
  private isExtrapolated = false;

  constructor(family: MetricFamily, clock: { readonly now: Micros }, period: Period, owner = '') {
    this.family = family;
    this.clock = clock;
    this.windows = windowsOf(period);
    this.owner = owner;
    this.watcher = valueWatcherOf(clock);
  }

  /** Counts events or amounts. A run measures their sum, or their rate if the unit is `per second`. */
  add(name: string, amount = 1): void {
    this.take(name, this.instrument(name, 'counter', amount), amount);
  }

  /** Sets a level, such as a backlog, which is 0 at first. A run measures its mean over time, or its peak with `over: 'max'`. */
  set(name: string, level: number): void {
    const gauge = this.instrument(name, 'gauge', level);
    this.hold(gauge, this.clock.now);
    gauge.level = level;
    if (!isMeasured(this.windows, this.clock.now)) return;
    gauge.peak = Math.max(gauge.peak, level);
    this.watcher?.(this.owner, name, level);
  }

  /** Records one value of a sum, a mean or quantiles. Times are in seconds, and the values of quantiles are not negative. */
  record(name: string, value: number): void {
    const { metrics } = this.family;
    const type = (Object.hasOwn(metrics, name) && declaredType(metrics[name])) || 'histogram';
    this.take(name, this.instrument(name, type, value), value);
  }

  /** The sum of each declared metric so far, in their order; 0 if it is no counter. */
  counters(): number[] {
    return Object.keys(this.family.metrics).map((name) => this.counter(name));
  }

  counter(name: string): number {
    const instrument = this.instruments.get(name);
    return instrument?.type === 'counter' ? total(instrument.sums) : 0;
  }

  /** Adds the amounts, in the order of `counters`, evenly from `from` until now. The run then leaves out its other metrics. */
  extrapolate(from: Micros, amounts: ArrayLike<number>): void {
    const { now } = this.clock;
    this.isExtrapolated = true;
    Object.keys(this.family.metrics).forEach((name, i) => {
      const instrument = this.instruments.get(name);
      if (instrument?.type !== 'counter') return;
      if (instrument.sums.length < this.windows.count) instrument.sums[0] += amounts[i];
      else this.windows.addOver(instrument.sums, from, now, amounts[i] / (now - from));
    });
  }

  /** To be called once, at the end of the run. A mean of no values is left out, and another unused metric is 0. */
  finish(run: { readonly timeline: boolean; readonly isSkipped: boolean }): MeteredRun {
    const values: Record<string, unknown> = {};
    const series: Record<string, MeteredSeries> = {};
    for (const [name, metric] of Object.entries(this.family.metrics)) {
      if (metric.of !== undefined || metric.from !== undefined) continue;
      const used = this.instruments.get(name);
      const hasGaps = this.isExtrapolated ? used !== undefined && used.type !== 'counter' : run.isSkipped;
      if (hasGaps && !metric.coversSkippedTime) {
        values[WITHOUT_TOTALS] = 1;
        continue;
      }
      const instrument = used ?? this.instrument(name, declaredType(metric) ?? 'counter', 0);
      if (instrument.counts && total(instrument.counts) === 0) continue;
      if (instrument.type === 'gauge') this.hold(instrument, this.windows.end);
      values[name] = instrument.histogram?.toData() ?? this.measured(instrument, metric);
      if (run.timeline && metric.series && used) series[name] = { type: used.type, points: this.points(used) };
    }
    return Object.keys(series).length === 0 ? values : { ...values, series };
  }

  private take(name: string, instrument: Instrument, value: number): void {
    const { now } = this.clock;
    if (!isMeasured(this.windows, now)) return;
    const { sums, counts, histogram, windowed } = instrument;
    if (histogram === undefined) {
      const window = sums.length === 1 ? 0 : this.windows.at(now);
      sums[window] += value;
      if (counts) counts[window]++;
    } else {
      histogram.record(value);
      windowed?.record(now, value);
      if (value > 0 && value < HISTOGRAM_RANGE.least) this.checkUnderflow(name, histogram, value);
    }
    this.watcher?.(this.owner, name, value);
  }

  /** The histogram has counted the value as 0. So short a time is a rounding error, because the clock counts microseconds. */
  private checkUnderflow(name: string, { max }: Histogram, value: number): void {
    if (max < SMALLEST_SCALE && this.family.metrics[name].unit !== 'seconds') this.refuseRange(name, value);
  }

  private instrument(name: string, type: Instrument['type'], value: number): Instrument {
    const instrument = this.instruments.get(name) ?? this.create(name, type);
    if (instrument.type !== type) this.refuse(name, `is already recorded with ${METHODS[instrument.type]}`);
    if (!Number.isFinite(value)) this.refuse(name, `needs a finite number, and not ${value}`);
    if (type === 'histogram' && value < 0) this.refuse(name, `cannot record the negative value ${value}`);
    if (type === 'histogram' && value >= HISTOGRAM_RANGE.limit) this.refuseRange(name, value);
    return instrument;
  }

  private create(name: string, type: Instrument['type']): Instrument {
    const { metrics } = this.family;
    if (!Object.hasOwn(metrics, name))
      this.refuse(name, `is unknown: the declared metrics are ${Object.keys(metrics).join(', ')}`);
    const declared = declaredType(metrics[name]);
    const isHistogram = type === 'histogram';
    if (declared === undefined && isHistogram) this.refuse(name, "needs over: 'quantiles', or `measures`");
    if (declared !== undefined && declared !== type)
      this.refuse(name, `has ${declared === 'histogram' ? 'quantiles' : `a ${metrics[name].measures}`}: use record`);
    const { measures, series } = metrics[name];
    const windows = measures && !series ? 1 : this.windows.count;
    const instrument = {
      type,
      sums: new Float64Array(windows),
      counts: type === 'mean' ? new Float64Array(windows) : undefined,
      level: 0,
      since: this.windows.start,
      peak: -Infinity,
      histogram: isHistogram ? createHistogram() : undefined,
      windowed: isHistogram && series ? createWindowedTimes(this.windows) : undefined,
    };
    this.instruments.set(name, instrument);
    return instrument;
  }

  private refuse(name: string, problem: string): never {
    throw new RangeError(`the metric "${name}" of ${this.family.section} ${problem}`);
  }

  private refuseRange(name: string, value: number): never {
    this.refuse(
      name,
      `has quantiles of 0 and of values from 6e-8 to 1.7e13, and not of ${value}: scale or round its values`,
    );
  }

  private hold(gauge: Instrument, time: Micros): void {
    const until = Math.min(time, this.windows.end);
    if (until <= gauge.since) return;
    this.windows.addOver(gauge.sums, gauge.since, until, gauge.level);
    gauge.peak = Math.max(gauge.peak, gauge.level);
    gauge.since = until;
  }

  private measured({ type, sums, counts, peak }: Instrument, { over, unit }: DeclaredMetric): number {
    const sum = total(sums);
    if (counts) return sum / total(counts);
    const length = this.windows.end - this.windows.start;
    if (type === 'gauge') return over === 'max' ? peak : sum / length;
    return unit === 'per second' ? sum / toSeconds(length) : sum;
  }

  private points({ type, sums, counts, windowed }: Instrument): MeteredSeries['points'] {
    const { windows } = this;
    const point = (series: string, i: number, value: number) => ({
      series,
      seconds: toSeconds(windows.bound(i)),
      value,
    });
    if (windowed !== undefined)
      return windowed
        .finish()
        .flatMap(({ p50, p99, max }, i) => (max > 0 ? [point('p50', i, p50), point('p99', i, p99)] : []));
    if (counts) return [...counts].flatMap((count, i) => (count > 0 ? point('mean', i, sums[i] / count) : []));
    return Array.from(sums, (sum, i) => {
      const length = windowLength(windows, i);
      return type === 'gauge' ? point('mean', i, sum / length) : point('rate', i, sum / toSeconds(length));
    });
  }
}
