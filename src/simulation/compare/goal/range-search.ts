/**
 * Searches a range for the boundary of the goal, once for each setting of the other axes. It bisects, adds seeds to an
 * undecided value, and tries its neighbours if it stays undecided. The caller makes the runs of each round.
 */

import type { Obstacle } from '../../../engine/measure/estimate-result.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { valuesOfRange } from '../../../scenario/search-range.ts';
import { metricsNamedBy } from '../../expectation.ts';
import { assembleComparison, type ComparedRun, type ComparisonContext } from '../assemble-comparison.ts';
import { rareFaultsIn } from '../availability-intervals.ts';
import type { Comparison } from '../comparison.ts';
import { withoutSeedsNeeded } from '../estimated-runs.ts';
import { type GridPoint, gridOf } from '../grid.ts';
import { messages } from '../messages.ts';
import { addingPercentiles } from '../pooling/run-percentiles.ts';
import { levelOf } from '../rank.ts';
import { withRunNotes } from '../run-notes.ts';
import { budgetOf, stageAfter, workOf } from '../seed-stages.ts';
import { SEED_STAGES } from '../sequential.ts';
import { valuesToConfirm, valuesToLocate } from './bisection.ts';
import { type GoalEvidence, goalOf, type JudgedGoal, judgeGoal, needsSeeds } from './goal.ts';

export interface RangeTrial {
  /** By axis. On the searched one, it is an index into all values of the range. */
  readonly at: GridPoint;
  scenario: Scenario;
  /** The runs that it is to have. Undefined for an estimate by incidents. */
  seeds: number | undefined;
  /** Why it has no estimate, although the other values do. */
  obstacle?: Obstacle;
  measured?: Omit<GoalEvidence, 'runs'> & { readonly runs: readonly ComparedRun[] };
}

type SearchContext = Omit<ComparisonContext, 'interrupted'>;

/** A value right at the limit stays undecided with any number of seeds. It must leave its neighbours a part of the budget. */
const LATE_STAGES = { from: 40, share: 0.6 };

/** A search tests many values near the limit, and five seeds of one of them can agree by chance. */
const SEEDS_AT_BOUNDARY = 20;

const inGridOrder = (a: RangeTrial, b: RangeTrial): number =>
  a.at.map((value, i) => value - b.at[i]).find(Boolean) ?? 0;

export class RangeSearch {
  private readonly context: SearchContext;
  private readonly load: (values: readonly string[]) => Scenario;
  private readonly axis: number;
  private readonly values: readonly string[];
  private readonly lines: readonly { readonly at: GridPoint; readonly trials: RangeTrial[] }[];
  private addedWork = 0;

  /** `load`: the scenario with these values of the axes. */
  constructor(context: SearchContext, load: (values: readonly string[]) => Scenario) {
    const { axes } = context;
    this.context = context;
    this.load = load;
    this.axis = axes.findIndex(({ isSearched }) => isSearched);
    this.values = valuesOfRange(axes[this.axis].values);
    this.lines = gridOf(axes.map(({ values, isSearched }) => (isSearched ? 1 : values.length))).map((at) => ({
      at,
      trials: [],
    }));
  }

  /** The trials whose `measured` the caller is to set next. Empty at the end of the search. */
  nextRound(): RangeTrial[] {
    const locating = this.addTrials(valuesToLocate);
    if (locating.length > 0) return locating;
    const repeated = this.addSeeds(this.trials().filter((trial) => needsSeeds(this.judge(trial))));
    if (repeated.length > 0) return repeated;
    const confirming = this.addTrials(valuesToConfirm);
    if (confirming.length > 0) return confirming;
    return this.addSeeds(this.besideBoundaries().filter(({ seeds = 0 }) => seeds < SEEDS_AT_BOUNDARY));
  }

  /** Compares the trials that were measured. Undefined without any. */
  comparison(interrupted: boolean): Comparison | undefined {
    const { context, axis } = this;
    const trials = this.trials()
      .flatMap(({ measured, ...trial }) => (measured ? { ...trial, ...measured } : []))
      .sort(inGridOrder);
    if (trials.length === 0) return undefined;
    const indices = [...new Set(trials.map(({ at }) => at[axis]))].sort((a, b) => a - b);
    const scenarios = trials.map(({ scenario }) => scenario);
    const runs = trials.flatMap((trial, variant) => trial.runs.map((run) => ({ ...run, variant })));
    const unestimated = trials.flatMap(({ at, obstacle }) =>
      obstacle ? messages.notEstimated(this.valuesAt(at), obstacle.reason) : [],
    );
    const warnings = [...unestimated, ...(context.scenario.warnings ?? [])];
    const comparison = assembleComparison(runs, {
      ...context,
      scenario: { ...context.scenario, ...(warnings.length > 0 && { warnings }) },
      axes: context.axes.with(axis, { ...context.axes[axis], values: indices.map((index) => this.values[index]) }),
      points: trials.map(({ at }) => at.with(axis, indices.indexOf(at[axis]))),
      scenarios,
      availabilities: trials.map(({ availabilities }) => availabilities),
      interrupted,
    });
    return withRunNotes(withoutSeedsNeeded(comparison), runs, new Map(), scenarios);
  }

  /** By variant of a finished search. If it has a boundary, only the values beside that decide its answer, so the others have no runs here. */
  decidingRuns(): { readonly scenario: Scenario; readonly values: string[]; readonly runs: ComparedRun[] }[] {
    const beside = this.besideBoundaries();
    const deciding = beside.length > 0 ? beside : this.trials();
    return this.trials()
      .sort(inGridOrder)
      .map((trial, variant) => ({
        scenario: trial.scenario,
        values: this.valuesAt(trial.at),
        runs: deciding.includes(trial) ? (trial.measured?.runs ?? []).map((run) => ({ ...run, variant })) : [],
      }));
  }

  private trials(): RangeTrial[] {
    return this.lines.flatMap(({ trials }) => trials);
  }

  private valuesAt(at: GridPoint): string[] {
    return this.context.axes.map(({ values }, axis) => (axis === this.axis ? this.values : values)[at[axis]]);
  }

  private judge({ scenario, measured }: RangeTrial): JudgedGoal {
    const { expect = [] } = this.context;
    const runs = (measured?.runs ?? []).map(addingPercentiles(metricsNamedBy(expect)));
    const evidence = { ...(measured as GoalEvidence), runs, rareFaults: rareFaultsIn(scenario, runs) };
    return judgeGoal(goalOf(expect, [scenario]), evidence, levelOf(this.context));
  }

  private addTrials(choose: typeof valuesToLocate): RangeTrial[] {
    return this.lines.flatMap((line) => {
      const tried = line.trials.map((trial) => ({ index: trial.at[this.axis], goal: this.judge(trial) }));
      const added = choose(this.values.length, tried).map((index): RangeTrial => {
        const at = line.at.with(this.axis, index);
        const scenario = this.load(this.valuesAt(at));
        return { at, scenario, seeds: this.context.method?.name === 'incidents' ? undefined : scenario.runs };
      });
      line.trials.push(...added);
      return added;
    });
  }

  private besideBoundaries(): RangeTrial[] {
    return this.lines.flatMap(({ trials }) => {
      const sorted = trials.toSorted((a, b) => a.at[this.axis] - b.at[this.axis]);
      const verdicts = sorted.map((trial) => this.judge(trial).verdict);
      return sorted.filter((_, i) => new Set(verdicts.slice(Math.max(0, i - 1), i + 2)).size > 1);
    });
  }

  /** A goal is judged for each value alone, so values can differ in their seeds. Those with the fewest go first. */
  private addSeeds(wanted: readonly RangeTrial[]): RangeTrial[] {
    const open = wanted.filter((trial) => this.context.isStaged || trial.obstacle);
    const repeated: RangeTrial[] = [];
    for (const trial of open.sort((a, b) => (a.seeds ?? 0) - (b.seeds ?? 0))) {
      const runs = trial.measured?.runs ?? [];
      const seeds = stageAfter(runs.length);
      if (seeds === undefined) continue;
      const work = (workOf(runs) / runs.length) * (seeds - Math.max(runs.length, SEED_STAGES[0]));
      const waits = repeated.length > 0 && repeated[0].seeds !== seeds;
      const allowed = budgetOf(this.context) * (seeds < LATE_STAGES.from ? 1 : LATE_STAGES.share);
      if (waits || (work > 0 && this.addedWork + work > allowed)) continue;
      this.addedWork += work;
      trial.seeds = seeds;
      repeated.push(trial);
    }
    return repeated;
  }
}
