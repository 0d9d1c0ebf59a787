/** Windows refuses a rename while another process, such as a virus scanner or an indexer, has either file open. */
import { renameSync } from 'node:fs';

/** They are retried on every platform, because Linux can mount a Windows disk. */
const BUSY_CODES = ['EBUSY', 'EPERM', 'EACCES'];
/** 2.55 s in all. A missing permission has the same codes, and is reported only after that time. */
const BACKOFF_MS = [10, 20, 40, 80, 160, 320, 640, 1280];

/**
 * As `renameSync`, but blocks and retries while a file is busy. Throws the system's last error.
 * `check` runs before each attempt, and refuses it by throwing.
 */
export function renameFile(from: string, to: string, check?: () => void): void {
  for (let retries = 0; ; retries++) {
    check?.();
    try {
      renameSync(from, to);
      return;
    } catch (error) {
      const isBusy = BUSY_CODES.includes((error as NodeJS.ErrnoException).code ?? '');
      if (!isBusy || retries === BACKOFF_MS.length) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, BACKOFF_MS[retries]);
    }
  }
}
