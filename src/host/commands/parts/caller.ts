import type { ProgressDisplay } from './progress.ts';

/**
 * The caller of `run` or `compare`: the command line, or the process of a library call. A command has its process to itself, and writes
 * its notices to standard error. Everything else goes to the caller.
 */
export interface CommandCaller {
  /** The text of the scenario, if the command is not to read it from its file. */
  readonly text?: string;
  /** Called once the input has been read. The signal stops the work, and keeps what is finished. */
  signal(): AbortSignal;
  readonly progress: ProgressDisplay;
  onShard?(summary: string): void;
}
