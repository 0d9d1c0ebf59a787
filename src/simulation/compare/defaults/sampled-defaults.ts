/** The experiments on the defaults of an estimate: a few samples of its costliest class are simulated again with each alternative. */

import { mean } from '../../../engine/measure/aggregate-runs.ts';
import type { TestedDefaults, TriedDefault } from '../../../engine/measure/defaults-result.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { experimentBudget } from '../../causes/experiment-budget.ts';
import type { DefaultsEvidence } from '../../defaults/evidence.ts';
import { scheduleOf } from '../../shortcuts/fault-schedule/schedule.ts';
import { meanRatesOf } from '../../shortcuts/incidents/count/mean-rates.ts';
import { RecoveryTimes } from '../../shortcuts/incidents/count/recovery-times.ts';
import { inParallel } from '../../shortcuts/incidents/plan-estimates.ts';
import type { Sampling } from '../../shortcuts/incidents/sample/incident-sampler.ts';
import type { SampleOutcome, SampleTask } from '../../shortcuts/incidents/sample/run-sample.ts';
import { episodeTask, firstLengths, steadyTask } from '../../shortcuts/incidents/sample/sample-task.ts';
import type { Estimation, FinishedSample, Stratum } from '../../shortcuts/incidents/summarize/estimation.ts';
import { rankedClasses } from '../../shortcuts/incidents/summarize/incident-classes.ts';
import { sumOf } from '../../shortcuts/incidents/sums.ts';
import type { RemedySubject } from '../remedies/subject.ts';
import { type CountedVariant, chooseDefaults, type DefaultOfVariant } from './choose-defaults.ts';
import { judgeDefaults } from './judge-defaults.ts';

/** The samples that are simulated again for one default. */
const SAMPLES_MAX = 4;
/** The experiments on all defaults take at most this share of the work of the estimates, or else the least budget of experiments. */
const EFFORT = 0.5;

interface SampledVariant extends CountedVariant<FinishedSample> {
  /** The name of the costliest class. */
  readonly name: string;
}

/** The stratum that loses most requests, within the class that does. Steady time counts as a class. */
function costliestStratum(estimation: Estimation): Stratum {
  const lossOf = (strata: readonly Stratum[]): number => estimation.sumOver(strata, 'lost');
  const classes = [...rankedClasses(estimation).map(({ strata }) => strata), estimation.steady];
  const [costliest] = classes.sort((a, b) => lossOf(b) - lossOf(a));
  return costliest.toSorted((a, b) => lossOf([b]) - lossOf([a]))[0];
}

/** The counts of a sample with a part of the load stand for more. */
function atFullLoad(evidence: DefaultsEvidence, share: number): DefaultsEvidence {
  const scaled = (counts: Readonly<Record<string, number>>): Record<string, number> =>
    Object.fromEntries(Object.entries(counts).map(([subject, count]) => [subject, count / share]));
  const { answer, counts } = evidence;
  return {
    ...evidence,
    answer: { requests: answer.requests / share, lost: answer.lost / share },
    counts: Object.fromEntries(Object.entries(counts).map(([id, own]) => [id, scaled(own)])),
    needsMildAlternative: true,
  };
}

function sampledVariant(subject: RemedySubject, estimation: Estimation): SampledVariant {
  const { name, samples } = costliestStratum(estimation);
  const runs = samples.flatMap((sample) => {
    const { defaults } = sample.outcome;
    return defaults === undefined ? [] : { ...sample, defaults: atFullLoad(defaults, sample.task.loadShare) };
  });
  return { subject, name, runs };
}

/** The same disturbances, seeds and share of the load in another scenario. */
function tasksIn(scenario: Scenario, samples: readonly FinishedSample[], eventsMax: number): SampleTask[] {
  const schedule = scheduleOf(scenario);
  const lengths = firstLengths(scenario, schedule);
  const setting = {
    scenario,
    schedule,
    lengths,
    rates: meanRatesOf(scenario),
    times: new RecoveryTimes(scenario, false),
  };
  return samples.map(({ drawn, task: { loadShare, usual, isClean = false, hints } }) => {
    const types = new Map(schedule.draw(drawn.run).map(({ type }) => [type.id, type]));
    const disturbances = drawn.disturbances.map((each) => ({ ...each, type: types.get(each.type.id) ?? each.type }));
    const { task } =
      usual === undefined
        ? steadyTask(setting, drawn, false)
        : episodeTask(
            setting,
            { ...drawn, disturbances },
            { loadShare, usual, isClean, background: hints?.background },
          );
    return { ...task, eventsMax, eventsLimit: 2 * eventsMax };
  });
}

function answerOf(outcomes: readonly SampleOutcome[], isSteady: boolean): TriedDefault['withDefault'] {
  const lost = outcomes.map(({ amounts }) => amounts.lost ?? 0);
  if (!isSteady) return { lost: mean(lost) };
  const answers = outcomes.flatMap(({ defaults }) =>
    defaults?.answer.meanLatency === undefined ? [] : defaults.answer,
  );
  return {
    requests: mean(outcomes.map(({ amounts }) => amounts.requests ?? 0)),
    lost: mean(lost),
    ...(answers.length > 0 && {
      meanLatency: mean(answers.map(({ meanLatency = 0 }) => meanLatency)),
      medianLatency: mean(answers.map(({ medianLatency = 0 }) => medianLatency)),
    }),
  };
}

function* testDefault(
  { active, alternative, scenario, variant }: DefaultOfVariant<SampledVariant>,
  budget: number,
): Sampling<Parameters<typeof judgeDefaults>[0][number]> {
  const work = mean(variant.runs.map(({ outcome }) => outcome.events));
  const samples = variant.runs.slice(0, Math.max(1, Math.min(SAMPLES_MAX, Math.floor(budget / (2 * work)))));
  const eventsMax = Math.ceil(Math.max(budget / samples.length, 2 * work));
  const answers = yield tasksIn(scenario, samples, eventsMax);
  // A sample with a part of the load is void if the alternative brings a resource near its limit.
  const pairs = answers.flatMap((changed, i) =>
    changed === undefined || changed.nearLimit !== undefined ? [] : { unchanged: samples[i].outcome, changed },
  );
  if (pairs.length === 0) return active;
  const isSteady = samples[0].drawn.disturbances.length === 0;
  const changed = pairs.map((pair) => pair.changed);
  const isLowerBound = !isSteady && changed.some(({ isCut, hasReturned }) => isCut || !hasReturned);
  return {
    ...active,
    alternative,
    samples: { of: variant.name, count: pairs.length },
    withDefault: answerOf(
      pairs.map(({ unchanged }) => unchanged),
      isSteady,
    ),
    withAlternative: { ...answerOf(changed, isSteady), ...(isLowerBound && { isLowerBound }) },
  };
}

/** `subjects` and `estimations`: by variant. `effort`: a factor for the budget. */
export function* testSampledDefaults(
  subjects: readonly RemedySubject[],
  estimations: readonly Estimation[],
  effort = 1,
): Sampling<TestedDefaults | undefined> {
  if (effort === 0) return undefined;
  const chosen = chooseDefaults(estimations.map((estimation, i) => sampledVariant(subjects[i], estimation)));
  const work = EFFORT * sumOf(estimations, ({ data }) => data.events);
  const budget = experimentBudget({ effort, runs: 1, meanWork: work, assured: 0 });
  return judgeDefaults(yield* inParallel(chosen.map((each) => testDefault(each, budget / chosen.length))));
}
