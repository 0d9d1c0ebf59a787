/**
 * Notices a plug-in that uses promises or real timers during a simulation. Its continuations would run after the run has ended, so
 * the result would describe other code than the user's.
 */
import { createHook } from 'node:async_hooks';
import { USE_A_PROGRAM } from '../../engine/cluster/require-synchronous.ts';
import { programs } from '../../engine/service-runtime/programs.ts';
import { pluginFrames } from './plugin-frames.ts';

const RESOURCES: Readonly<Record<string, string>> = {
  PROMISE: 'creates a promise',
  Microtask: 'calls queueMicrotask',
  Timeout: 'sets a real timer',
  Immediate: 'calls setImmediate',
};

/** `plugins`: absolute paths. Throws a TypeError after `work` if one of them has started asynchronous work in it. */
export function forbidAsync<T>(plugins: readonly string[], work: () => T): T {
  // The hook would also see every promise of a simulated program.
  if (plugins.length === 0 || programs.size > 0) return work();
  let found: string | undefined;
  const hook = createHook({
    init(_id, type, _trigger, resource) {
      if (found !== undefined || !(type in RESOURCES)) return;
      // An async node makes very many promises in its own realm, and a stack trace costs more than the promise.
      if (type === 'PROMISE' && !(resource instanceof Promise)) return;
      const place = pluginFrames(plugins, new Error().stack ?? '')[0]?.place;
      if (place !== undefined) found = `${place}: a plug-in ${RESOURCES[type]} during a run`;
    },
  }).enable();
  try {
    const result = work();
    if (found === undefined) return result;
  } catch (error) {
    if (found === undefined) throw error;
  } finally {
    hook.disable();
  }
  throw new TypeError(`${found}, but handlers must do their work before they return. ${USE_A_PROGRAM}`);
}
