/** `run`, for the command line and the library. */

import { resolve } from 'node:path';
import type { Result } from '../../../engine/measure/result.ts';
import type { QueueConnection } from '../../campaigns/queue/connection.ts';
import { UsageError } from '../../process/usage-error.ts';
import type { CommandCaller } from '../parts/caller.ts';
import { EXIT, type ExitCode } from '../parts/exit.ts';
import { openQueue } from '../parts/queueing.ts';
import { withoutSkippingForRecords } from '../parts/record-options.ts';
import { completeResult, holdResultFolders } from '../parts/result-folders.ts';
import type { MadeRuns } from './make-runs.ts';
import { type Job, namesOfJob, planJobs } from './plan-jobs.ts';
import { type RunArguments, readRunRequest } from './run-arguments.ts';
import { runJob } from './run-job.ts';

export interface RunCaller extends CommandCaller {
  /** Called for each file, before its report is written. */
  onResult?(result: Result): void;
  onReport?(report: JobReport): void;
}

export interface JobReport {
  readonly job: Job;
  readonly result: Result;
  /** Undefined for an estimate. */
  readonly made: MadeRuns | undefined;
  /** The file to look at. Undefined with --no-report. */
  readonly path: string | undefined;
}

/** Throws a UsageError for bad input. */
export async function runFiles(given: RunArguments, caller: RunCaller): Promise<{ results: Result[]; exit: ExitCode }> {
  const args = withoutSkippingForRecords(given);
  const request = readRunRequest(args);
  const jobs = await planJobs(args, request, caller);
  const signal = caller.signal();
  const results: Result[] = [];
  let exit: ExitCode = EXIT.ok;
  const outputs = args.report ? jobs.map((job) => ({ folder: job.folder, names: namesOfJob(job) })) : [];
  for (const { folder, names } of outputs) {
    const same = names.find((name) => typeof name === 'string' && resolve(folder.pathOf(name)) === request.trace?.file);
    if (same !== undefined) throw new UsageError(`--trace names the ${same} of the report: choose another name`);
  }
  const release = await holdResultFolders('run', outputs, signal);
  let connection: QueueConnection | undefined;
  try {
    if (request.queue !== undefined) connection = await openQueue(request.queue);
    for (const [i, job] of jobs.entries()) {
      if (i > 0 && signal.aborted) break;
      const outcome = await runJob({ ...job, signal }, connection, request.seconds);
      if (outcome.result !== undefined) results.push(outcome.result);
      if (args.report && !signal.aborted) completeResult('run', job.folder);
      exit = worse(exit, outcome.exit);
    }
  } finally {
    release();
    connection?.close();
  }
  return { results, exit: signal.aborted ? EXIT.interrupted : exit };
}

/** The more severe of two exit codes. */
const worse = (a: ExitCode, b: ExitCode): ExitCode => (SEVERITY.indexOf(b) > SEVERITY.indexOf(a) ? b : a);

const SEVERITY: readonly ExitCode[] = [
  EXIT.ok,
  EXIT.undecided,
  EXIT.found,
  EXIT.usage,
  EXIT.internal,
  EXIT.interrupted,
];
