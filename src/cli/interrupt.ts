/** Ctrl-C and SIGTERM. */

import { EXIT } from '../host/commands/parts/exit.ts';
import { STANDARD_INPUT } from '../host/files/input.ts';

/** `timeout` signals the process and then its group: so soon after the first, a second is the same one. */
const SAME_MS = 500;

/**
 * Handles Ctrl-C and SIGTERM. The first aborts the returned signal, so that finished work is saved and reported (runs
 * that do not stop are abandoned: `host/campaigns/threads/run-on-workers.ts`). A second ends the process at once. Call this
 * before any slow work: until then, both signals kill the process silently.
 */
export function interruptSignal(): AbortSignal {
  const interrupt = new AbortController();
  let first = 0;
  const onSignal = () => {
    if (!interrupt.signal.aborted) {
      first = performance.now();
      interrupt.abort();
    } else if (performance.now() - first >= SAME_MS) process.exit(EXIT.interrupted);
  };
  process.on('SIGINT', onSignal).on('SIGTERM', onSignal);
  return interrupt.signal;
}

/**
 * `interruptSignal` for a command that is about to read `files`. Call the returned function once they are read. No handler can run while
 * standard input is awaited, so the signals go on killing the process until then.
 */
export function interruptSignalAfterReading(files: readonly string[]): () => AbortSignal {
  if (files.includes(STANDARD_INPUT)) return interruptSignal;
  const signal = interruptSignal();
  return () => signal;
}
