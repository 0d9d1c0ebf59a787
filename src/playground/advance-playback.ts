/** Advances the playback position. Playback follows the recorded simulated time and never drives the simulation. */

import { lastIndex } from '../core/first-index.ts';
import type { Micros } from '../core/time.ts';
import type { TraceSegment } from './engine/trace-segment.ts';
import type { Moment } from './frame-at.ts';

/** Seconds of the watcher that a wait takes at most: between two heartbeats nothing happens for a thousand messages' time. */
const LONGEST_WAIT = 0.8;

export interface PlayOptions {
  /** Microseconds of the run that pass in a second. */
  readonly rate: number;
  /** Waits in which nothing happens are shortened. */
  readonly shorten: boolean;
}

/** The simulated time after this many events; undefined if no segment covers it. */
export function timeAfter(event: number, segmentOf: (event: number) => TraceSegment | undefined): Micros | undefined {
  const segment = segmentOf(event);
  return segment?.times[event - segment.first];
}

/** The playback position `seconds` later. It stops where the segments end. */
export function advancePlayback(
  moment: Moment,
  seconds: number,
  { rate, shorten }: PlayOptions,
  segmentOf: (event: number) => TraceSegment | undefined,
): Moment {
  let { event, time } = moment;
  let left = seconds;
  for (;;) {
    const before = timeAfter(event, segmentOf);
    const next = timeAfter(event + 1, segmentOf);
    if (before === undefined || next === undefined) return { event, time };
    const gap = next - before;
    const whole = shorten ? Math.min(gap / rate, LONGEST_WAIT) : gap / rate;
    const rest = gap === 0 ? 0 : ((next - time) / gap) * whole;
    if (rest > left) return { event, time: time + (gap * left) / whole };
    left -= rest;
    event++;
    time = next;
  }
}

/** The last event at or before `time`, among those of a segment. */
export function eventAt({ times, first }: TraceSegment, time: Micros): number {
  return first + lastIndex(times, (each) => each <= time);
}
