/** Takes one job of `fivenines run` through its methods: an estimate, sequential runs, and a rough answer if it is stopped early. */

import type { Result } from '../../../engine/measure/result.ts';
import { afterObstacle } from '../../../simulation/shortcuts/choose-method.ts';
import type { QueueConnection } from '../../campaigns/queue/connection.ts';
import { sayAside } from '../../process/line-aside.ts';
import { EXIT, explainFailure } from '../parts/exit.ts';
import { announceMethod } from '../parts/method-option.ts';
import { trackProgress } from '../parts/progress.ts';
import { EarlyAnswers } from './early-answers.ts';
import { estimateJob } from './estimate-job.ts';
import { makeRuns } from './make-runs.ts';
import type { Job } from './plan-jobs.ts';
import type { JobOutcome } from './report-runs.ts';
import { deliverResult, exitOf, reportRuns } from './report-runs.ts';

/** Timers hold at most this many milliseconds, which is 24 days. */
const TIMER_MAX_MS = 0x7fff_ffff;

/** `seconds`: its limit of wall-clock time. */
export async function runJob(
  given: Omit<Job, 'progress'>,
  connection: QueueConnection | undefined,
  seconds: number | undefined,
): Promise<JobOutcome> {
  const stop = new AbortController();
  const timer =
    seconds === undefined
      ? undefined
      : setTimeout(
          () => {
            sayAside(`${given.label}: the time limit is reached`);
            stop.abort();
          },
          Math.min(TIMER_MAX_MS, 1000 * seconds),
        );
  const job = {
    ...given,
    progress: trackProgress(given.label, 0, given.caller.progress),
    signal: AbortSignal.any([given.signal, stop.signal]),
  };
  const early = new EarlyAnswers(job);
  try {
    const outcome = await simulate(job, connection, early);
    if (outcome.exit !== EXIT.interrupted) return outcome;
    await early.end();
    const result = outcome.result ?? (await reportRough(job, early.roughResult(given.signal.aborted)));
    if (given.signal.aborted) return { result, exit: EXIT.interrupted };
    return { result, exit: result === undefined ? EXIT.undecided : exitOf(result) };
  } catch (error) {
    await early.withdraw();
    throw explainFailure(error, job.args.report ? job.folder.path : undefined);
  } finally {
    clearTimeout(timer);
    await early.end();
  }
}

async function simulate(job: Job, connection: QueueConnection | undefined, early: EarlyAnswers): Promise<JobOutcome> {
  const { label, scenario, method } = job;
  if (method !== undefined) {
    announceMethod(label, [scenario], method);
    if (method.name === 'incidents') {
      const estimated = await estimateJob(job, early);
      if ('exit' in estimated) return estimated;
      return simulate({ ...job, scenario: afterObstacle(scenario, estimated), method: estimated }, connection, early);
    }
  }
  await early.prepareRuns(method, scenario);
  const made = await makeRuns(job, connection, (run, isResumed) => early.takeRun(run, isResumed));
  await early.end();
  return reportRuns(job, made);
}

async function reportRough(job: Job, result: Result | undefined): Promise<Result | undefined> {
  if (result !== undefined) await deliverResult(job, result);
  return result;
}
