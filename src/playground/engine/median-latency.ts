/** Measures the typical message latency, from which the page chooses a playback speed. */
import { MILLISECOND, type Micros } from '../../core/time.ts';
import type { TraceSegment } from './trace-segment.ts';

/**
 * The median latency of delivered messages, between machines that run a service if there are any. Control machines may
 * be nearer.
 */
export function medianLatency({ flights, views }: Pick<TraceSegment, 'flights' | 'views'>): Micros {
  const serves = views.map(([first]) => first.value.parts.length > 0);
  const arrived = flights.filter(({ ended, lost }) => ended !== undefined && lost === undefined);
  const between = arrived.filter(({ from, to }) => serves[from] && serves[to]);
  const times = (between.length > 0 ? between : arrived)
    .map(({ sent, ended = sent }) => ended - sent)
    .sort((a, b) => a - b);
  return times[times.length >> 1] ?? MILLISECOND;
}
