/** The experiments on the defaults of sequential runs: one seed runs again with each alternative, and with the two that decide. */

import { mean, sum } from '../../../engine/measure/aggregate-runs.ts';
import type {
  ActiveDefault,
  RepeatedLeaders,
  TestedDefaults,
  TriedDefault,
} from '../../../engine/measure/defaults-result.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { experimentBudget, HEADROOM, WORK } from '../../causes/experiment-budget.ts';
import type { ExperimentOutcome, ExperimentSearch, ExperimentTask } from '../../causes/run-experiment.ts';
import type { DefaultsEvidence } from '../../defaults/evidence.ts';
import {
  type ChosenDefault,
  type CountedVariant,
  chooseDefaults,
  type DefaultOfVariant,
  OFTEN,
  scenarioWith,
} from './choose-defaults.ts';
import { isTested, judgeDefaults, movesAnswer } from './judge-defaults.ts';

export interface CountedRun {
  readonly seed: number;
  readonly events: number;
  readonly defaults: DefaultsEvidence;
}

interface Rerun {
  /** The unchanged run that is repeated. */
  readonly run: CountedRun;
  outcome?: ExperimentOutcome;
}

export interface DefaultTrial extends Rerun {
  readonly chosen: DefaultOfVariant<CountedVariant<CountedRun>>;
  /** A comparison sets it after the experiments. */
  leaders?: RepeatedLeaders | undefined;
}

interface DefaultExperiment extends ExperimentTask {
  readonly rerun: Rerun;
}

/** However long a run is, the budget allows this many experiments, as it does for the likely settings among the causes. */
const ASSURED = 3;

/** The first in which the default acted about as often as in the others. The run with the highest count would be no typical one. */
function runToRepeat({ counts }: ChosenDefault, runs: readonly CountedRun[]): CountedRun {
  return runs[counts.findIndex((count) => count >= Math.max(OFTEN.count, mean(counts) / 2))];
}

const workOf = ({ events }: Pick<CountedRun, 'events'>): number => events + WORK.simulation;

/** `work`: the most that it may take. */
const experimentOf = (rerun: Rerun, scenario: Scenario, work: number): DefaultExperiment => ({
  rerun,
  scenario: { ...scenario, rareEvents: undefined },
  seed: rerun.run.seed,
  // This measure needs no overview of the run.
  measure: 'time',
  eventsMax: Math.floor(work) - WORK.simulation,
});

/** Without the two answers if its experiment has not finished. */
function resultOf({ chosen, run, outcome, leaders }: DefaultTrial): ActiveDefault | TriedDefault {
  if (outcome?.answer === undefined) return chosen.active;
  return {
    ...chosen.active,
    alternative: chosen.alternative,
    seed: run.seed,
    withDefault: run.defaults.answer,
    withAlternative: outcome.answer,
    ...(leaders && { leaders }),
  };
}

export class DefaultTrials implements ExperimentSearch<DefaultExperiment> {
  readonly trials: readonly DefaultTrial[];
  private readonly budget: number;
  private joint: (Rerun & { readonly pair: readonly DefaultTrial[] }) | undefined;

  /** The runs of each variant begin with the one that a report draws. `effort`: a factor for the budget. */
  constructor(variants: readonly CountedVariant<CountedRun>[], effort = 1) {
    const chosen = effort > 0 ? chooseDefaults(variants) : [];
    this.trials = chosen.map((each) => ({ chosen: each, run: runToRepeat(each, each.variant.runs) }));
    const budgets = chosen.map(({ variant: { runs } }) =>
      experimentBudget({ effort, runs: runs.length, assured: ASSURED, meanWork: mean(runs.map(workOf)) }),
    );
    this.budget = Math.max(0, ...budgets);
  }

  *rounds(): Generator<readonly DefaultExperiment[], void, void> {
    const single = this.singleExperiments();
    if (single.length > 0) yield single;
    const joint = this.jointExperiment();
    if (joint !== undefined) yield [joint];
  }

  record({ rerun }: DefaultExperiment, outcome: ExperimentOutcome): void {
    rerun.outcome = outcome;
  }

  /** That of the experiments so far. */
  get work(): number {
    return sum([...this.trials, this.joint].map((rerun) => (rerun?.outcome === undefined ? 0 : workOf(rerun.outcome))));
  }

  /** The trials whose alternatives move the answer. */
  moving(): DefaultTrial[] {
    return this.trials.filter((trial) => {
      const result = resultOf(trial);
      return isTested(result) && movesAnswer(result);
    });
  }

  /** What the experiments so far show. Undefined if no default was chosen. */
  results(): TestedDefaults | undefined {
    const judged = judgeDefaults(this.trials.map(resultOf));
    const { joint } = this;
    const answer = joint?.outcome?.answer;
    // A changed winner can have moved another default into the two rows.
    if (judged === undefined || answer === undefined || !joint?.pair.every((trial) => this.deciding().includes(trial)))
      return judged;
    const { seed, defaults } = joint.run;
    return { ...judged, together: { seed, withDefault: defaults.answer, withAlternative: answer } };
  }

  private deciding(): DefaultTrial[] {
    const results = this.trials.map(resultOf);
    return (judgeDefaults(results)?.deciding ?? []).map((row) => this.trials[results.indexOf(row)]);
  }

  /** Those that the budget allows. They share it, and each is stopped at its share. */
  private singleExperiments(): DefaultExperiment[] {
    const round: DefaultTrial[] = [];
    let predicted = 0;
    for (const trial of this.trials) {
      if (HEADROOM * (predicted + workOf(trial.run)) > this.budget) continue;
      round.push(trial);
      predicted += workOf(trial.run);
    }
    return round.map((trial) =>
      experimentOf(trial, trial.chosen.scenario, (this.budget * workOf(trial.run)) / predicted),
    );
  }

  /** One limit that is lifted alone can look harmful, as when a longer queue only gives more timeouts. */
  private jointExperiment(): DefaultExperiment | undefined {
    const pair = this.deciding();
    const [first, second] = pair;
    const left = this.budget - this.work;
    if (second?.chosen.variant !== first?.chosen.variant || second === undefined || workOf(first.run) > left)
      return undefined;
    const scenario = scenarioWith(
      first.chosen.variant.subject,
      pair.flatMap(({ chosen }) => chosen.settings),
    );
    if (scenario === undefined) return undefined;
    this.joint = { run: first.run, pair };
    return experimentOf(this.joint, scenario, left);
  }
}
