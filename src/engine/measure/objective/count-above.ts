/** Reads the slow requests off a histogram. A bucket with values on both sides of the limit is divided as its simulated requests were. */

import type { HistogramData } from '../../../core/statistics/histogram.ts';
import { toSeconds } from '../../../core/time.ts';

/** The simulated latencies near the limit: how often each was seen, by microseconds. */
export type NearLimit = Map<number, number>;

/** The share above the limit of a bucket that holds it. Without simulated requests, the bucket counts as evenly filled. */
function shareAbove(least: number, greatest: number, limit: number, simulated: NearLimit): number {
  let inside = 0;
  let over = 0;
  for (const [micros, times] of simulated) {
    const latency = toSeconds(micros);
    if (latency >= least && latency <= greatest) inside += times;
    if (latency > limit && latency <= greatest) over += times;
  }
  return inside > 0 ? over / inside : (greatest - limit) / (greatest - least);
}

/** `limit` is in seconds. */
export function countAbove({ buckets }: HistogramData, limit: number, simulated: NearLimit = new Map()): number {
  let above = 0;
  for (const [count, least, greatest] of buckets) {
    if (least > limit) above += count;
    else if (greatest > limit) above += count * shareAbove(least, greatest, limit, simulated);
  }
  return above;
}
