/** Makes the runs or the estimates of a search for the boundary of a goal. */

import { availabilitiesOf } from '../../../simulation/compare/availability-intervals.ts';
import type { Comparison } from '../../../simulation/compare/comparison.ts';
import { estimatedAvailabilities, estimatedRuns } from '../../../simulation/compare/estimated-runs.ts';
import { RangeSearch, type RangeTrial } from '../../../simulation/compare/goal/range-search.ts';
import { afterObstacle } from '../../../simulation/shortcuts/choose-method.ts';
import {
  inParallel,
  isObstacle,
  planEstimates,
  USUAL_GOAL,
} from '../../../simulation/shortcuts/incidents/plan-estimates.ts';
import { sumOf } from '../../../simulation/shortcuts/incidents/sums.ts';
import { compareAll } from '../../campaigns/compare/compare-all.ts';
import { type JournaledRun, throughJournal } from '../../campaigns/compare/run-comparison.ts';
import { type FinishedRuns, openFinishedRuns, scenarioKeys } from '../../campaigns/journal/finished-runs.ts';
import { followOnWorkers } from '../../campaigns/run/estimate-all.ts';
import { limitHeapGrowth } from '../../process/heap-growth.ts';
import { sayAside } from '../../process/line-aside.ts';
import { currentBuild } from '../parts/command-line.ts';
import { reportJournaledRuns } from '../parts/journal-notices.ts';
import { refuseIfAsked } from '../parts/method-option.ts';
import { PORTIONS } from '../parts/progress.ts';
import { earlyComparison } from './early-comparisons.ts';
import { subjectOfVariant } from './plan-comparison.ts';
import { type CompareCall, workerOptions } from './run-variants.ts';
import { withDefaultsOfRuns } from './test-defaults.ts';

/** A value without an estimate is usually overloaded, which two long runs show. It gets more if they do not decide. */
const SEEDS_WITHOUT_ESTIMATE = 2;

/** Undefined if it was interrupted before its first round had ended. */
export async function searchRange(call: CompareCall): Promise<Comparison | undefined> {
  const { plan, signal, progress, early } = call;
  const search = new RangeSearch(plan.context, plan.load);
  let journal: FinishedRuns<JournaledRun> | undefined;
  let comparison = (): Comparison | undefined => undefined;
  try {
    for (let round = search.nextRound(); round.length > 0; round = search.nextRound()) {
      const estimated = round.filter(({ seeds }) => seeds === undefined);
      if (estimated.length > 0) await estimateTrials(call, estimated);
      const simulated = round.filter(({ seeds }) => seeds !== undefined);
      if (simulated.length > 0) {
        journal ??= openJournal(call);
        await runTrials(call, simulated, journal);
      }
      if (signal.aborted) return comparison();
      comparison = () => search.comparison(true);
      if (plan.context.method !== undefined) early.offer(() => earlyComparison(call, comparison()));
    }
    const finished = search.comparison(false);
    return finished && (await withDefaultsAtBoundary(call, finished, search));
  } finally {
    progress.end();
  }
}

function withDefaultsAtBoundary(call: CompareCall, comparison: Comparison, search: RangeSearch): Promise<Comparison> {
  const variants = search.decidingRuns();
  const subjects = variants.map(({ scenario, values }) =>
    subjectOfVariant(
      call.plan,
      scenario,
      values.map((value, axis) => [comparison.axes[axis].path, value]),
    ),
  );
  return withDefaultsOfRuns(
    call,
    comparison,
    subjects,
    variants.flatMap(({ runs }) => runs),
  );
}

function openJournal({ args: { report, resume }, folder }: CompareCall): FinishedRuns<JournaledRun> {
  const name = 'runs.jsonl';
  const journal = openFinishedRuns<JournaledRun>({
    folder: report ? folder : undefined,
    name,
    keys: undefined,
    resume,
    about: { fivenines: 'compare', ...currentBuild() },
    nameOf: ({ seed }) => seed,
  });
  reportJournaledRuns({ ...journal, file: folder.pathOf(name), there: 0, wanted: 0 }, currentBuild(), resume);
  return journal;
}

async function runTrials(
  call: CompareCall,
  trials: readonly RangeTrial[],
  journal: FinishedRuns<JournaledRun>,
): Promise<void> {
  const {
    args: { skip },
    plan: { jobs, plugins },
    label,
    signal,
    progress,
  } = call;
  const scenarios = trials.map(({ scenario }) => scenario);
  const seedCounts = trials.map(({ seeds = 0 }) => seeds);
  progress.nextStage(`${label}, search`, sumOf(seedCounts, Number), PORTIONS.ofSearchRound);
  const { runs, interrupted } = await compareAll({
    scenarios,
    seeds: Array.from({ length: Math.max(...seedCounts) }, (_, i) => scenarios[0].seed + i),
    seedCounts,
    jobs,
    plugins,
    skip,
    signal,
    ...throughJournal(journal, scenarioKeys(scenarios, { ...currentBuild(), plugins, skip })),
    onProgress: progress.update,
  });
  if (interrupted) return;
  for (const [variant, trial] of trials.entries()) {
    const own = runs.filter((run) => run.variant === variant).sort((a, b) => a.seed - b.seed);
    trial.measured = { runs: own, availabilities: availabilitiesOf(trial.scenario, own) };
  }
}

/** Each is estimated alone, so that an overloaded end of the range does not rule out the estimates of the others. */
async function estimateTrials(call: CompareCall, trials: readonly RangeTrial[]): Promise<void> {
  const { precision = USUAL_GOAL.precision } = call.plan;
  limitHeapGrowth();
  const plans = inParallel(trials.map(({ scenario }) => planEstimates([scenario], { ...USUAL_GOAL, precision })));
  const { value: outcomes = [] } = await followOnWorkers(plans, workerOptions(call, 'search'));
  for (const [variant, outcome] of outcomes.entries()) {
    const trial = trials[variant];
    if (isObstacle(outcome)) {
      refuseIfAsked(call.args, outcome.reason);
      sayAside(`${call.label}: one value gets sequential runs, because ${outcome.reason}.`);
      trial.obstacle = outcome;
      trial.scenario = afterObstacle(trial.scenario, outcome);
      trial.seeds = SEEDS_WITHOUT_ESTIMATE;
    } else {
      trial.measured = {
        runs: estimatedRuns(outcome[0], variant),
        availabilities: estimatedAvailabilities(outcome[0]),
      };
    }
  }
}
