/** Lets the handlers and properties of a system be refused if they leave work for later. An `async` function or a saved reference touches no global. */
import { createHook } from 'node:async_hooks';
import { promiseHooks } from 'node:v8';
import { noteDeferredWork, notePromise } from '../../../search/protocols/host/user-code.ts';

const CALLS_BY_RESOURCE: Readonly<Record<string, string>> = {
  Microtask: 'queueMicrotask',
  TickObject: 'process.nextTick',
  Timeout: 'setTimeout',
  Immediate: 'setImmediate',
};

const deferredWork = createHook({
  init(_id, type) {
    if (Object.hasOwn(CALLS_BY_RESOURCE, type)) noteDeferredWork(CALLS_BY_RESOURCE[type]);
  },
});

/** `work` is synchronous. The hooks slow down every promise, so a system whose nodes are all async runs without them. */
export function refusingPromises<T>(work: () => T, isAllAsync = false): T {
  if (isAllAsync) return work();
  const stop = promiseHooks.onInit(notePromise);
  deferredWork.enable();
  try {
    return work();
  } finally {
    deferredWork.disable();
    stop();
  }
}
