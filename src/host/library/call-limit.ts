/** Limits how many calls work at once, so that `Promise.all` over a large sweep does not exhaust the memory. */

/** Even on a small machine, a short call need not wait for a few long ones. */
const LIMIT_MIN = 4;

const waiting = new Set<() => void>();
let working = 0;

/** Calls start in their order. `signal` ends the wait with its reason. */
export async function inTurn<Value>(work: () => Promise<Value>, signal: AbortSignal | undefined): Promise<Value> {
  signal?.throwIfAborted();
  if (working < Math.max(LIMIT_MIN, process.getBuiltinModule('node:os').availableParallelism())) working++;
  else await nextTurn(signal);
  try {
    return await work();
  } finally {
    const [next] = waiting;
    if (next === undefined) working--;
    else next();
  }
}

const nextTurn = (signal: AbortSignal | undefined): Promise<void> =>
  new Promise((resolve, reject) => {
    const wake = (): void => {
      waiting.delete(wake);
      signal?.removeEventListener('abort', wake);
      if (signal?.aborted) reject(signal.reason);
      else resolve();
    };
    waiting.add(wake);
    signal?.addEventListener('abort', wake);
  });
