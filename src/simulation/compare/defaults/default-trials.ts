/** The experiments on the defaults of sequential runs: one seed runs again with each alternative. */

import { mean, sum } from '../../../engine/measure/aggregate-runs.ts';
import type { ActiveDefault, DecidingDefault } from '../../../engine/measure/defaults-result.ts';
import { experimentBudget, HEADROOM, WORK } from '../../causes/experiment-budget.ts';
import type { ExperimentOutcome, ExperimentSearch, ExperimentTask } from '../../causes/run-experiment.ts';
import type { DefaultsEvidence } from '../../defaults/evidence.ts';
import { type ChosenDefault, type CountedVariant, chooseDefaults, OFTEN } from './choose-defaults.ts';

export interface CountedRun {
  readonly seed: number;
  readonly events: number;
  readonly defaults: DefaultsEvidence;
}

export interface DefaultTrial {
  readonly chosen: ChosenDefault;
  /** The unchanged run that is repeated. */
  readonly run: CountedRun;
  outcome?: ExperimentOutcome;
}

interface DefaultExperiment extends ExperimentTask {
  readonly trial: DefaultTrial;
}

/** However long a run is, the budget allows this many experiments, as it does for the likely settings among the causes. */
const ASSURED = 3;

/** The first in which the default acted about as often as in the others. The run with the highest count would be no typical one. */
function runToRepeat({ counts }: ChosenDefault, runs: readonly CountedRun[]): CountedRun {
  return runs[counts.findIndex((count) => count >= Math.max(OFTEN.count, mean(counts) / 2))];
}

const workOf = ({ events }: Pick<CountedRun, 'events'>): number => events + WORK.simulation;

export class DefaultTrials implements ExperimentSearch<DefaultExperiment> {
  readonly trials: readonly DefaultTrial[];
  private readonly budget: number;

  /** The runs of each variant begin with the one that a report draws. `effort`: a factor for the budget. */
  constructor(variants: readonly CountedVariant<CountedRun>[], effort = 1) {
    const chosen = effort > 0 ? chooseDefaults(variants) : [];
    this.trials = chosen.map((each) => ({ chosen: each, run: runToRepeat(each, each.variant.runs) }));
    const budgets = chosen.map(({ variant: { runs } }) =>
      experimentBudget({ effort, runs: runs.length, assured: ASSURED, meanWork: mean(runs.map(workOf)) }),
    );
    this.budget = Math.max(0, ...budgets);
  }

  /** One round, with those that the budget allows. They share it, and each is stopped at its share. */
  *rounds(): Generator<readonly DefaultExperiment[], void, void> {
    const round: DefaultTrial[] = [];
    let predicted = 0;
    for (const trial of this.trials) {
      if (HEADROOM * (predicted + workOf(trial.run)) > this.budget) continue;
      round.push(trial);
      predicted += workOf(trial.run);
    }
    if (round.length === 0) return;
    yield round.map((trial) => ({
      trial,
      scenario: { ...trial.chosen.scenario, rareEvents: undefined },
      seed: trial.run.seed,
      // This measure needs no overview of the run.
      measure: 'time',
      eventsMax: Math.floor((this.budget * workOf(trial.run)) / predicted) - WORK.simulation,
    }));
  }

  record({ trial }: DefaultExperiment, outcome: ExperimentOutcome): void {
    trial.outcome = outcome;
  }

  /** That of the experiments so far. */
  get work(): number {
    return sum(this.trials.map(({ outcome }) => (outcome === undefined ? 0 : workOf(outcome))));
  }
}

/** Without the two answers if its experiment has not finished. */
export function resultOfTrial({ chosen, run, outcome }: DefaultTrial): ActiveDefault | DecidingDefault {
  if (outcome?.answer === undefined) return chosen.active;
  return {
    ...chosen.active,
    alternative: chosen.alternative,
    seed: run.seed,
    withDefault: run.defaults.answer,
    withAlternative: outcome.answer,
  };
}
