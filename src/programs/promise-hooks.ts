/**
 * Tells the running guest about its promises, so that its `AsyncLocalStorage` follows `await`. V8's hooks slow down every promise of
 * the thread, and Node sets them for all contexts at once, so they are installed only when a program may need them.
 */
import { promiseHooks } from 'node:v8';
import type { PromiseHooks } from './system-calls.ts';

/** `hooks`: those of the guest whose event is running. */
export const running: { hooks: PromiseHooks | undefined } = { hooks: undefined };

let isInstalled = false;

export function installPromiseHooks(): void {
  if (isInstalled) return;
  isInstalled = true;
  promiseHooks.createHook({
    init: (promise) => running.hooks?.created(promise),
    before: (promise) => running.hooks?.before(promise),
    after: () => running.hooks?.after(),
  });
}
