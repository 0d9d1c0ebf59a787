/** How commands end: exit codes, and the failures that are errors of usage. */

import { formatBytes } from '../../../core/units/format-quantity.ts';
import { USE_A_PROGRAM } from '../../../engine/cluster/require-synchronous.ts';
import { QueueUnusable } from '../../campaigns/queue/connection.ts';
import { explain } from '../../files/input.ts';
import { OutOfMemory } from '../../process/memory.ts';
import { UsageError } from '../../process/usage-error.ts';

export const EXIT = { ok: 0, found: 1, usage: 2, undecided: 3, internal: 70, interrupted: 130 } as const;

export const EXIT_MEANINGS: Readonly<Record<ExitCode, string>> = {
  0: 'success',
  1: 'an expectation failed or an invariant was violated',
  2: 'invalid input or usage',
  3: 'inconclusive within the budget of runs or time',
  70: 'internal error',
  130: 'interrupted (finished runs are saved)',
};

export type ExitCode = (typeof EXIT)[keyof typeof EXIT];

const MIB = 1 << 20;

/**
 * Turns a failure that the user can fix into a usage error, and returns any other error unchanged. `folder` is the
 * command's output folder, for errors that name no file; undefined if it writes nothing.
 */
export function explainFailure(error: unknown, folder: string | undefined): unknown {
  if (error instanceof OutOfMemory) {
    const limit = `${formatBytes(error.bytes)} memory limit of a thread`;
    const more = `NODE_OPTIONS=--max-old-space-size=${Math.round((2 * error.bytes) / MIB)}`;
    const kept = folder === undefined ? '' : `. Finished runs are saved in ${folder}: continue with --resume`;
    return new UsageError(
      `${error.message} exceeded the ${limit}: reduce the scenario (fewer queued requests, a shorter duration, ` +
        `fewer runs), or raise the limit with ${more}${kept}`,
    );
  }
  // By its text, because the error comes from another thread.
  if (error instanceof Error && error.message.endsWith(USE_A_PROGRAM)) return new UsageError(error.message);
  if (error instanceof QueueUnusable) return new UsageError(error.message);
  const { syscall, code, path } = error as NodeJS.ErrnoException;
  if (syscall === undefined) return error;
  // On a read-only file system, Node reports that the folder to be created does not exist.
  const reason = syscall === 'mkdir' && code === 'ENOENT' ? 'the folder cannot be created' : explain(error);
  return new UsageError(`cannot write to ${path ?? folder ?? 'a file'}: ${reason}`);
}
