/** The times of harms other than failed requests, such as lost writes or late messages. Their totals are metrics, which others count. */

import { getOrCreate } from '../../core/get-or-create.ts';
import { type Micros, toSeconds } from '../../core/time.ts';
import { type Attribution, NO_SOURCE } from './causes/attribution.ts';
import type { Period } from './measured-requests.ts';
import { LOSS_SLOTS } from './overview/loss-bursts.ts';
import type { LossBurst } from './overview/overview-result.ts';
import { type Windows, windowsOf } from './windows.ts';

/** It can have less than the metric, since not every loss has a known time. */
export interface HarmOverTime {
  readonly bursts: readonly LossBurst[];
  /** For a harm that is a share: all events that could have had it, in each of `LOSS_SLOTS` equal parts of the run. */
  readonly of?: readonly number[];
}

/** The service that had the harm and how. Few observers know a source. */
export type HarmOrigin = Pick<Attribution, 'service' | 'cause'> & Partial<Attribution>;

/** The mechanism of data that is lost with its disks. */
export const LAST_COPY = 'last copy lost';
/** How a queue loses the messages that outlast its retention. */
export const EXPIRY = 'messages expired';

export class HarmSeries {
  private readonly slots: Windows;
  private readonly bursts = new Map<string, { origin: HarmOrigin; start: Micros; end: Micros; count: number }>();
  private of: number[] | undefined;

  constructor(period: Period) {
    this.slots = windowsOf(period, LOSS_SLOTS);
  }

  /** A time outside the period counts at its nearest end. */
  add(at: Micros, count: number, origin: HarmOrigin): void {
    if (count <= 0) return;
    const time = Math.max(this.slots.start, Math.min(at, this.slots.end));
    const key = `${this.slots.at(time)}\n${origin.service}\n${origin.cause}\n${origin.source}`;
    const burst = getOrCreate(this.bursts, key, () => ({ origin, start: time, end: time, count: 0 }));
    burst.start = Math.min(burst.start, time);
    burst.end = Math.max(burst.end, time);
    burst.count += count;
  }

  /** Counts one event that the harm is a share of. */
  judge(at: Micros): void {
    this.of ??= new Array<number>(LOSS_SLOTS).fill(0);
    this.of[this.slots.at(at)]++;
  }

  finish(): HarmOverTime | undefined {
    const bursts = [...this.bursts.values()].map(({ origin: { service, cause, source, sourceKind }, ...span }) => ({
      service,
      cause,
      ...(sourceKind !== undefined && sourceKind !== NO_SOURCE.sourceKind && { source, sourceKind }),
      startSeconds: toSeconds(span.start),
      endSeconds: toSeconds(span.end),
      count: span.count,
    }));
    return bursts.length === 0 ? undefined : { bursts, ...(this.of && { of: this.of }) };
  }
}

export class HarmLog {
  private readonly period: Period;
  private readonly series = new Map<string, HarmSeries>();

  constructor(period: Period) {
    this.period = period;
  }

  /** `metric`: the whole name of the metric that counts the harm. */
  of(metric: string): HarmSeries {
    return getOrCreate(this.series, metric, () => new HarmSeries(this.period));
  }

  /** By metric. Undefined without any harm. */
  finish(): Record<string, HarmOverTime> | undefined {
    const entries = [...this.series].flatMap(([metric, series]) => {
      const finished = series.finish();
      return finished === undefined ? [] : [[metric, finished] as const];
    });
    return entries.length === 0 ? undefined : Object.fromEntries(entries);
  }
}
