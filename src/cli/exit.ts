/** How commands end: exit codes, errors of usage, and Ctrl-C. */

import { nearestName } from '../core/nearest-name.ts';
import { formatBytes } from '../core/units/format-quantity.ts';
import { USE_A_PROGRAM } from '../engine/cluster/require-synchronous.ts';
import { QueueUnusable } from '../host/campaigns/queue/connection.ts';
import { explain, STANDARD_INPUT } from '../host/files/input.ts';
import { OutOfMemory } from '../host/process/memory.ts';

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

/** The command line asks for something that cannot be done; ends with exit code 2. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

/** An unknown option that was probably meant as a value of the scenario. */
const SCENARIO_PATH = /^(duration|warmup|name|seed|runs|topology|services|clients|faults|alerts|repair|expect)$|\./;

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

/**
 * Improves a usage message of yargs with the nearest known name and with what is missing. `parser` supplies the options
 * that it knew when it failed.
 */
export function explainUsage(message: string, parser: unknown, commands: readonly string[]): string {
  if (message.startsWith('Not enough non-option arguments')) {
    const command = process.argv[2];
    if (command === 'merge') return 'merge needs the folders of all shards: fivenines merge reports/five-nines-*-of-8';
    if (command === 'report')
      return 'report needs the output folder of run or compare: fivenines report reports/five-nines';
    if (command === 'linearizable') return 'linearizable needs a history: fivenines linearizable history.jsonl';
    if (command === 'isolation')
      return 'isolation needs a history: fivenines isolation history.edn --model serializable';
    if (command === 'maelstrom') return 'maelstrom needs an action: fivenines maelstrom test -w echo --bin echo.js';
    if (command === 'go') return 'go needs an action: fivenines go test ./raft --seeds 100';
    if (command === 'load') return 'load needs a recorded file: fivenines load access.log';
    if (command === 'grade') return 'grade needs a lab and a file or a folder: fivenines grade raft-vote mine.js';
    if (command === 'eject') return 'eject needs an algorithm and a new folder: fivenines eject raft my-raft';
    return `${command} needs a scenario file: fivenines ${command} scenarios/five-nines.yaml`;
  }
  const unknown = /^Unknown arguments?: (.+)$/.exec(message)?.[1].split(', ')[0];
  if (unknown === undefined) return message;
  if (unknown === 'set')
    return 'this command has no --set: `fivenines validate --print --set …` prints the changed scenario';
  const known = Object.keys((parser as { getOptions(): { key: Record<string, unknown> } }).getOptions().key);
  const option = nearestName(unknown, known);
  if (option !== undefined) return `unknown option --${unknown}: did you mean --${option}?`;
  // yargs reports a stray word and an unknown option in the same way. Only the command line distinguishes them.
  const written = process.argv
    .map((word) => word.split('=')[0])
    .find((word) =>
      [`--${unknown}`, ...(process.argv[2] === 'go' ? [`-${unknown}`] : []), `--no-${unknown}`].includes(word),
    );
  if (written !== undefined) {
    const hint =
      known.includes('set') && SCENARIO_PATH.test(unknown)
        ? `to override a scenario value, use --set ${unknown}=…`
        : '--help lists the options of this command';
    return `unknown option ${written}: ${hint}`;
  }
  const command = nearestName(unknown, commands);
  return command !== undefined
    ? `unknown command ${unknown}: did you mean ${command}?`
    : `unknown argument: ${unknown}`;
}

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
