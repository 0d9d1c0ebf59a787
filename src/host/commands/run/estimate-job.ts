/** Estimates one job of `fivenines run` by its incidents, and reports it. */

import type { ChosenMethod, Result, TestedDefaults } from '../../../engine/measure/result.ts';
import { assembleEstimate } from '../../../simulation/assemble-result.ts';
import { testSampledDefaults } from '../../../simulation/compare/defaults/sampled-defaults.ts';
import { isObstacle, USUAL_GOAL } from '../../../simulation/shortcuts/incidents/plan-estimates.ts';
import type { Estimation } from '../../../simulation/shortcuts/incidents/summarize/estimation.ts';
import { planPictures } from '../../../simulation/shortcuts/incidents/summarize/picture-estimate.ts';
import { followOnWorkers } from '../../campaigns/run/estimate-all.ts';
import { writeIncidents } from '../../files/write-incidents.ts';
import { currentBuild } from '../parts/command-line.ts';
import { EXIT } from '../parts/exit.ts';
import { estimateWithProgress } from '../parts/method-option.ts';
import type { EarlyAnswers } from './early-answers.ts';
import { type Job, subjectOfJob } from './plan-jobs.ts';
import { deliverResult, exitOf, type JobOutcome } from './report-runs.ts';

/** Returns the sequential method instead, if the samples show that an estimate would be wrong. */
export async function estimateJob(job: Job, early: EarlyAnswers): Promise<JobOutcome | ChosenMethod> {
  const { scenario, args, folder, jobs, plugins, signal, method } = job;
  const goal = job.precision ? { precision: job.precision.wanted, samplesMax: job.precision.maxRuns } : USUAL_GOAL;
  const build = currentBuild();
  let withPictures!: (result: Result) => Result;
  const estimations = await estimateWithProgress(job, [scenario], {
    ...build,
    goal: { ...goal, onRound: ([estimation]) => early.takeSamples(estimation) },
    jobs,
    plugins,
    signal,
    skip: true,
    async draw([estimation], simulate) {
      await early.end();
      const { tasks, addTo } = planPictures(estimation, args.report);
      const outcomes = await Promise.all(tasks.map(simulate));
      withPictures = (result) => addTo(result, outcomes);
    },
    ...(args.report && { journal: { folder, resume: args.resume } }),
  });
  if (estimations === undefined) return { exit: EXIT.interrupted };
  if (isObstacle(estimations)) return { name: 'sequential', ...estimations };
  const [estimation] = estimations;
  const defaults = await testDefaults(job, estimation);
  const context = {
    ...build,
    interrupted: false,
    text: job.source.text,
    overrides: job.values,
    plugins: job.used,
    warnings: job.warnings,
  };
  const achieved = estimation.precision();
  const reached = achieved !== null && achieved <= goal.precision;
  const estimated: Result = {
    ...withPictures(assembleEstimate(estimation, goal.precision, context)),
    method,
    ...(defaults && { defaults }),
    ...(job.precision && { precision: { wanted: goal.precision, achieved, reached, maxRuns: goal.samplesMax } }),
  };
  const options = { source: job.source, page: args.page && plugins.length === 0 };
  const result = args.report ? await writeIncidents(folder, estimated, estimation, options) : estimated;
  await deliverResult(job, result);
  return { result, exit: exitOf(result) };
}

/** Undefined after an interruption, which keeps the estimate. */
async function testDefaults(job: Job, estimation: Estimation): Promise<TestedDefaults | undefined> {
  const { args, folder, jobs, plugins, signal, progress } = job;
  const { value } = await followOnWorkers(testSampledDefaults([subjectOfJob(job)], [estimation], job.causeBudget), {
    ...currentBuild(),
    jobs,
    plugins,
    signal,
    skip: true,
    ...(args.report && { journal: { folder, resume: args.resume } }),
    onProgress: progress.inRounds(`${job.label}, defaults`),
  }).finally(progress.end);
  return value;
}
