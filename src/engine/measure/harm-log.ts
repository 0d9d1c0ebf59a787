/**
 * The times of harms other than failed requests, such as lost writes or late messages. Their totals are metrics, which others count.
 * An observer whose metric counts skipped or extrapolated events adds those here too, spread over the time in which they fell.
 */

import { getOrCreate } from '../../core/get-or-create.ts';
import { type Micros, toSeconds } from '../../core/time.ts';
import { type Attribution, NO_SOURCE } from './causes/attribution.ts';
import type { Period } from './measured-requests.ts';
import { LOSS_SLOTS } from './overview/loss-bursts.ts';
import type { LossBurst } from './overview/overview-result.ts';
import { splitOver, type Windows, windowsOf } from './windows.ts';

/** It can have less than the metric, since not every loss has a known time. */
export interface HarmOverTime {
  readonly bursts: readonly LossBurst[];
  /** For a harm that is a share: all events that could have had it, in each of `LOSS_SLOTS` equal parts of the run. */
  readonly of?: readonly number[];
  /** The part of the bursts that is derived from samples, for skipped or extrapolated time. Absent: none. */
  readonly estimated?: number;
}

/** The service that had the harm and how. Few observers know a source. */
export type HarmOrigin = Pick<Attribution, 'service' | 'cause'> & Partial<Attribution>;

/** The mechanism of data that is lost with its disks. */
export const LAST_COPY = 'last copy lost';
/** How a queue loses the messages that outlast its retention. */
export const EXPIRY = 'messages expired';

interface Burst {
  start: Micros;
  end: Micros;
  count: number;
}

/** Events by slot, with the times of the first and the last. A time outside the period counts at its nearest end. */
export class TimedEvents {
  readonly bySlot = new Map<number, Burst>();
  count = 0;
  private readonly slots: Windows;

  constructor(slots: Windows) {
    this.slots = slots;
  }

  /** Spreads the events evenly from `from` to `to`, which may be the same time. */
  add(from: Micros, to: Micros, count: number): void {
    const { slots } = this;
    if (count <= 0) return;
    const start = Math.max(slots.start, Math.min(from, slots.end));
    const end = Math.min(to, slots.end);
    if (end <= start) this.addIn(slots.at(start), start, start, count);
    else this.spread(start, end, count);
  }

  private spread(start: Micros, end: Micros, count: number): void {
    const { slots } = this;
    splitOver(slots, start, end, (slot, share) =>
      this.addIn(slot, Math.max(start, slots.bound(slot)), Math.min(end, slots.bound(slot + 1)) - 1, share * count),
    );
  }

  addIn(slot: number, start: Micros, end: Micros, count: number): void {
    const burst = this.bySlot.get(slot);
    this.count += count;
    if (burst === undefined) {
      this.bySlot.set(slot, { start, end, count });
      return;
    }
    burst.start = Math.min(burst.start, start);
    burst.end = Math.max(burst.end, end);
    burst.count += count;
  }
}

export class HarmSeries {
  private readonly slots: Windows;
  private readonly byOrigin = new Map<string, { origin: HarmOrigin; events: TimedEvents }>();
  private of: Float64Array | undefined;
  private estimated = 0;

  constructor(period: Period) {
    this.slots = windowsOf(period, LOSS_SLOTS);
  }

  add(at: Micros, count: number, origin: HarmOrigin): void {
    this.addOver(at, at, count, origin);
  }

  /** A harm that spans some time is one of skipped or extrapolated time. */
  addOver(from: Micros, to: Micros, count: number, origin: HarmOrigin): void {
    if (count <= 0) return;
    this.eventsOf(origin).add(from, to, count);
    if (to > from) this.estimated += count;
  }

  /** Holds events of which only the end of the run shows how many had the harm. They count once they are passed to `addShare`. */
  undecidedEvents(): TimedEvents {
    return new TimedEvents(this.slots);
  }

  addShare(events: TimedEvents, share: number, origin: HarmOrigin): void {
    if (!(share > 0)) return;
    const harmed = this.eventsOf(origin);
    this.estimated += share * events.count;
    for (const [slot, { start, end, count }] of events.bySlot) harmed.addIn(slot, start, end, share * count);
  }

  /** Counts one event that the harm is a share of. */
  judge(at: Micros): void {
    this.of ??= new Float64Array(LOSS_SLOTS);
    this.of[this.slots.at(at)]++;
  }

  /** The same for the events of skipped or extrapolated time. They fall into the slots that `addOver` uses. */
  judgeOver(from: Micros, to: Micros, count: number): void {
    const { slots } = this;
    const start = Math.max(slots.start, from);
    const end = Math.min(to, slots.end);
    this.of ??= new Float64Array(LOSS_SLOTS);
    if (end <= start) this.of[slots.at(start)] += count;
    else slots.addOver(this.of, start, end, count / (end - start));
  }

  finish(): HarmOverTime | undefined {
    const bursts = [...this.byOrigin.values()].flatMap(({ origin: { service, cause, source, sourceKind }, events }) =>
      Array.from(events.bySlot.values(), ({ start, end, count }) => ({
        service,
        cause,
        ...(sourceKind !== undefined && sourceKind !== NO_SOURCE.sourceKind && { source, sourceKind }),
        startSeconds: toSeconds(start),
        endSeconds: toSeconds(end),
        count,
      })),
    );
    if (bursts.length === 0) return undefined;
    const { of, estimated } = this;
    return { bursts, ...(of && { of: [...of] }), ...(estimated > 0 && { estimated }) };
  }

  private eventsOf(origin: HarmOrigin): TimedEvents {
    const key = `${origin.service}\n${origin.cause}\n${origin.source}`;
    return getOrCreate(this.byOrigin, key, () => ({ origin, events: new TimedEvents(this.slots) })).events;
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
