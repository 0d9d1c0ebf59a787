/**
 * A quantile of the latencies that an instance has seen recently: exact over the last 512, and updated every 64.
 *
 * An abandoned attempt counts with the time that it was given. It would have taken longer, but all that matters is that
 * it lies above the quantile. Leaving it out would make hedging lower its own threshold.
 */
import { shareOf } from '../../../core/maths/share-of.ts';
import type { Micros } from '../../../core/time.ts';

export interface LatencyWindow {
  readonly quantile: number;
  readonly latencies: Float64Array;
  readonly sorted: Float64Array;
  /** Seen so far. */
  count: number;
  /** Infinity before the first 64. */
  value: Micros;
}

export const LATENCY_WINDOW = 512;
const REFRESH = 64;

/** `quantile` in 0..1. */
export const createLatencyWindow = (quantile: number): LatencyWindow => ({
  quantile,
  latencies: new Float64Array(LATENCY_WINDOW),
  sorted: new Float64Array(LATENCY_WINDOW),
  count: 0,
  value: Number.POSITIVE_INFINITY,
});

export function see(window: LatencyWindow, latency: Micros): void {
  const { latencies, sorted } = window;
  latencies[window.count % LATENCY_WINDOW] = latency;
  window.count++;
  if (window.count % REFRESH !== 0) return;
  const size = Math.min(window.count, LATENCY_WINDOW);
  sorted.set(latencies);
  sorted.subarray(0, size).sort();
  window.value = sorted[Math.max(0, Math.ceil(shareOf(window.quantile, size)) - 1)];
}
