/**
 * Tells the main thread, while a run is in progress, that its worker thread is simulating a long period without
 * skipping.
 */
import { performance } from 'node:perf_hooks';
import { BroadcastChannel } from 'node:worker_threads';
import type { UnskippedTime } from '../../../simulation/shortcuts/skipping/unskipped-time.ts';

export interface SlowRunNotice extends UnskippedTime {
  readonly seed: number;
  /** The estimated time until the slow period may end, at the speed of the last simulated hours. */
  readonly secondsLeft: number;
}

/** Shorter waits are not reported. */
const WORTH_TELLING_SECONDS = 5;

let channels = 0;

/** Calls `tell` with the first notice for each reason. Returns the name of the channel for `sendSlowRunNotices`. */
export function onSlowRunNotice(tell: (notice: SlowRunNotice) => void): { readonly name: string; close(): void } {
  const name = `slowRuns/${++channels}`;
  const told = new Set<string>();
  const channel = new BroadcastChannel(name);
  channel.unref();
  channel.onmessage = (event) => {
    const notice = (event as { readonly data: SlowRunNotice }).data;
    if (told.has(notice.reason)) return;
    told.add(notice.reason);
    tell(notice);
  };
  return { name, close: () => channel.close() };
}

/** The first hours include JIT compilation, so they do not predict the speed of later ones. */
const HOURS_OF_WARMUP = 3;
/** The speed is measured over at least this long. An hour without events takes microseconds, and predicts nothing. */
const MEASURED_MIN_MS = 1000;

/** Returns the function to call after every simulated hour without a skip. */
export function sendSlowRunNotices(
  name: string,
  seed: number,
  clockMs = (): number => performance.now(),
): (notice: UnskippedTime) => void {
  let hours = 0;
  let last = { since: -1, now: 0, at: 0 };
  return (notice) => {
    const { since, now, until } = notice;
    const before = last;
    const at = clockMs();
    hours = since === before.since ? hours + 1 : 1;
    if (hours > HOURS_OF_WARMUP && at - before.at < MEASURED_MIN_MS) return;
    last = { since, now, at };
    if (hours <= HOURS_OF_WARMUP) return;
    const secondsLeft = (((until - now) / (now - before.now)) * (at - before.at)) / 1000;
    if (secondsLeft < WORTH_TELLING_SECONDS) return;
    const channel = new BroadcastChannel(name);
    channel.postMessage({ ...notice, seed, secondsLeft } satisfies SlowRunNotice);
    channel.close();
  };
}
