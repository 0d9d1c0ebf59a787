/** Adds what needs experiments to the result of a job: the defaults that decide it, and the causes of its losses. */

import type { Result } from '../../../engine/measure/result.ts';
import { searchOfRuns } from '../../../simulation/causes/cause-search.ts';
import { DefaultTrials } from '../../../simulation/compare/defaults/default-trials.ts';
import type { InvalidCandidate } from '../../../simulation/compare/remedies/derive-candidates.ts';
import { suspectSettings } from '../../../simulation/compare/remedies/suspect-settings.ts';
import { defaultsEvidenceOf } from '../../../simulation/defaults/evidence.ts';
import { type ExperimentOptions, runExperiments } from '../../campaigns/run/run-experiments.ts';
import type { Simulated } from '../../campaigns/run/simulate-all.ts';
import { currentBuild } from '../parts/command-line.ts';
import { type EarlyAnswer, EarlyReports } from '../parts/early-reports.ts';
import { resultFiles } from '../parts/result-folders.ts';
import { earlyAnswerOf, WAIT_EVENTS } from './early-answers.ts';
import { type Job, subjectOfJob } from './plan-jobs.ts';

/** Returns the function to call with the size of each round of experiments. It shows the result once they add up to a wait. */
function offerAnswer(job: Job, result: Result, early: EarlyReports, eventsOfRun: number): (count: number) => void {
  const answer = (): EarlyAnswer => earlyAnswerOf(job, result);
  let events = 0;
  early.offer(answer);
  return (count) => {
    if (events >= WAIT_EVENTS) return;
    events += count * eventsOfRun;
    if (events >= WAIT_EVENTS) early.offer(answer, true);
  };
}

/** An interruption, or a plug-in that fails only in an experiment, keeps the result and the experiments that have finished. */
export async function withCauses(job: Job, { runs }: Simulated, result: Result): Promise<Result> {
  const { scenario, args, folder, jobs, plugins, signal, progress, causeBudget } = job;
  const subject = subjectOfJob(job);
  const results = runs.map((run) => run.result);
  const warnings = [...(result.warnings ?? [])];
  const warnOfInvalid = ({ name, problem }: InvalidCandidate): void =>
    void warnings.push(`The change “${name}” could not be tried: ${problem}`);
  const counted = results
    .toSorted((a, b) => Number(b.seed === job.timelineSeed) - Number(a.seed === job.timelineSeed))
    .map((run) => ({ seed: run.seed, events: run.events, defaults: defaultsEvidenceOf(run) }));
  const defaults = new DefaultTrials([{ subject, runs: counted }], causeBudget);
  const measure = result.causes?.measure;
  const search =
    measure === undefined
      ? undefined
      : searchOfRuns(scenario, results, measure, {
          effort: causeBudget,
          findSuspects: (run) => suspectSettings(subject, run, measure, result.summary.system?.services, warnOfInvalid),
          // A plug-in can react to the number of requests without declaring it.
          thins: args.skip && args.plugin.length === 0,
        });
  const finished = (): Result => {
    const tested = defaults.results();
    return {
      ...result,
      ...(search && { causes: search.causes() }),
      ...(tested && { defaults: tested }),
      ...(warnings.length > 0 && { warnings }),
    };
  };
  const hasExperiments = defaults.trials.length > 0 || search?.rounds().next().done === false;
  if (!hasExperiments || signal.aborted) return finished();
  const early = new EarlyReports(job.label, folder, resultFiles('run'));
  const beforeExperiments = offerAnswer(job, result, early, results[0].events);
  const optionsOf = (stage: string): ExperimentOptions => ({
    ...currentBuild(),
    jobs,
    plugins,
    signal,
    skip: args.skip,
    ...(args.report && { journal: { folder, resume: args.resume } }),
    onRound: beforeExperiments,
    onProgress: progress.inRounds(`${job.label}, ${stage}`),
  });
  const warnOf =
    (subjectOfSearch: string) =>
    (error: unknown): void => {
      const [reason] = (error instanceof Error ? error.message : String(error)).split('\n');
      warnings.push(`The search for ${subjectOfSearch} stopped early: ${reason}`);
    };
  try {
    if (defaults.trials.length > 0)
      await runExperiments(defaults, optionsOf('defaults')).catch(warnOf('deciding defaults'));
    search?.charge(defaults.work);
    if (search !== undefined) await runExperiments(search, optionsOf('causes')).catch(warnOf('causes'));
    return finished();
  } finally {
    await early.end();
    progress.end();
  }
}
