/** Prepares a thread of the command line for plug-ins. The library makes no lasting change to the globals of its caller's process. */
import { Worker } from 'node:worker_threads';
import { loopLimitSeconds, offerSamples, SAMPLE_INTERVAL_MS } from './endless-loop.ts';
import type { WatchdogData } from './main-thread-watchdog.ts';
import { isolateOneFunctions } from './one-function-files.ts';
import { seedMathRandom } from './seed-math-random.ts';
import { watchWallClock } from './watch-wall-clock.ts';

/** Call it before `plugins` (absolute paths) are loaded. Further calls change nothing. */
export function guardPlugins(plugins: readonly string[]): void {
  if (plugins.length === 0) return;
  seedMathRandom();
  watchWallClock(plugins);
  offerSamples();
  isolateOneFunctions();
}

/** A plug-in that loops for ever on this thread ends the process with `exitCode`. Throws a RangeError for a bad limit. */
export function watchMainThread(plugins: readonly string[], exitCode: number): void {
  if (loopLimitSeconds() === 0 || !process.features.inspector) return;
  const turns = new Int32Array(new SharedArrayBuffer(4));
  setInterval(() => turns[0]++, SAMPLE_INTERVAL_MS).unref();
  const workerData: WatchdogData = { plugins, turns, exitCode };
  new Worker(new URL('./main-thread-watchdog.js', import.meta.url), { workerData }).unref();
}
