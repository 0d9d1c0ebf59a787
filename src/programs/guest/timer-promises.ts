/** `node:timers/promises`. */
import { abortError } from './errors.ts';
import type { Handle } from './event-loop.ts';
import * as timers from './timers.ts';

interface TimerOptions {
  readonly signal?: AbortSignal;
  readonly ref?: boolean;
}

function wait<T>(start: (done: () => void) => Handle, value: T, { signal, ref }: TimerOptions = {}): Promise<T> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) return reject(abortError(signal.reason));
    const abort = (): void => {
      timers.clearTimeout(timer);
      timers.clearImmediate(timer);
      reject(abortError(signal?.reason));
    };
    const timer = start(function sleep() {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    });
    if (ref === false) timer.unref();
    signal?.addEventListener('abort', abort, { once: true });
  });
}

export const setTimeout = <T>(delay?: number, value?: T, options?: TimerOptions) =>
  wait((done) => timers.setTimeout(done, delay), value, options);

export const setImmediate = <T>(value?: T, options?: TimerOptions) => wait(timers.setImmediate, value, options);

export async function* setInterval<T>(delay?: number, value?: T, { signal, ref }: TimerOptions = {}) {
  let due = 0;
  let wake = (): void => {};
  const interval = timers.setInterval(() => {
    due++;
    wake();
  }, delay);
  if (ref === false) interval.unref();
  signal?.addEventListener('abort', () => wake(), { once: true });
  try {
    while (!signal?.aborted) {
      if (due === 0)
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      for (; due > 0; due--) yield value;
    }
    throw abortError(signal.reason);
  } finally {
    interval.close();
  }
}

export const scheduler = {
  wait: (delay: number, options?: TimerOptions) => setTimeout(delay, undefined, options),
  yield: () => setImmediate(),
};
