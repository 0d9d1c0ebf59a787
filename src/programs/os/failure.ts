import type { SystemFailure } from '../system-calls.ts';

/** What a system call throws: `ENOENT`, `EADDRINUSE` and so on. */
export const failure = (errorCode: string): SystemFailure => ({ errorCode });
