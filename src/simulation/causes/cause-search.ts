/**
 * The search for the causes of a result's losses. It hands out rounds of experiments, and its choices depend only on their results.
 * `docs/design/causes.md` has the method.
 */

import { toSeconds } from '../../core/time.ts';
import { mean } from '../../engine/measure/aggregate-runs.ts';
import {
  availabilityOfMeasure,
  type LossMeasure,
  type MeasuredCauses,
} from '../../engine/measure/causes/measured-causes.ts';
import type { RunResult } from '../../engine/measure/result.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { isScripted } from '../shortcuts/fault-schedule/interval-context.ts';
import { untouchedInAll } from '../untouched-faults.ts';
import { CauseAssembly } from './assemble-causes.ts';
import { earlyEndOf } from './early-end.ts';
import { CauseEvidence, type Removed, URGENCY, type WantedExperiment } from './evidence.ts';
import { experimentBudget, HEADROOM, WORK } from './experiment-budget.ts';
import {
  attributedLosses,
  type ExaminedRun,
  examinedPartOf,
  lossRecordOf,
  type RunLossTimes,
  untimedLossesOf,
} from './loss-record.ts';
import { type LossSource, lossSourcesOf } from './loss-sources.ts';
import type { ExperimentOutcome, ExperimentSearch, ExperimentTask } from './run-experiment.ts';
import { idleAutoscalersOf, SettingTrials, type SuspectFinder } from './setting-causes.ts';
import { TIPPING_SEEDS } from './tipping-point.ts';

export interface Experiment extends ExperimentTask {
  readonly removed: Removed;
}

/** However long a run is, the budget allows an experiment for this many sources, and for each suspected setting. */
const SOURCES_IN_BUDGET = 5;
/** A violation is no chance, unlike one lost request. With this unit, a single one is three standard deviations. */
const UNIT_OF_VIOLATIONS = 0.1;

export class CauseSearch implements ExperimentSearch<Experiment> {
  readonly sources: readonly LossSource[];
  private readonly scenario: Scenario;
  private readonly measure: LossMeasure;
  private readonly evidence: CauseEvidence;
  private readonly assembly: CauseAssembly;
  private readonly effort: number;
  private readonly findSuspects: SuspectFinder | undefined;
  /** Undefined until the run that its suspects are chosen from is known. */
  private trials: SettingTrials | undefined;
  /** The work of each seed's run with all sources, and the mean of them. */
  private readonly workOfSeed: ReadonlyMap<number, number>;
  private readonly meanWork: number;
  private runs = 0;
  private work = 0;
  private charged = 0;
  /** An experiment was stopped at its share of the budget. */
  private hasStopped = false;

  /** `runs`: at least one. `effort`: a factor for the budget. Without `findSuspects`, no setting is tried. */
  constructor(
    scenario: Scenario,
    runs: readonly ExaminedRun[],
    measure: LossMeasure,
    effort = 1,
    findSuspects?: SuspectFinder,
  ) {
    const { rareEvents: _, ...plain } = scenario;
    const untouched = new Set(untouchedInAll(runs).map(({ name }) => name));
    const sources = lossSourcesOf(scenario).filter(({ fault }) => fault === undefined || !untouched.has(fault));
    const probes = scenario.clients.flatMap((client) => (client.kind === 'probe' ? toSeconds(client.every) : []));
    const last = runs.reduce((most, { seed }) => Math.max(most, seed), 0);
    const seeds = [
      ...runs.map(({ seed }) => seed),
      ...Array.from({ length: TIPPING_SEEDS.counted }, (__, i) => last + 1 + i),
    ];
    const unit =
      availabilityOfMeasure(measure) === 'time'
        ? Math.min(...probes)
        : measure === 'violations'
          ? UNIT_OF_VIOLATIONS
          : 1;
    this.sources = sources;
    this.scenario = plain;
    this.measure = measure;
    this.evidence = new CauseEvidence({ sources, unit, seeds, isScripted: isScripted(scenario) });
    for (const run of runs) {
      const record = lossRecordOf(run, measure);
      if (record !== undefined) this.evidence.add(run.seed, [], record);
    }
    this.assembly = new CauseAssembly(this.evidence, {
      losses: new Map(runs.map((run) => [run.seed, attributedLosses(run, measure)])),
      disturbances: new Map(runs.map(({ seed, disturbances }) => [seed, disturbances])),
      shownSeed: (runs.find(({ isShown }) => isShown) ?? runs[0]).seed,
      isAttributed: measure === availabilityOfMeasure(measure),
    });
    this.workOfSeed = new Map(runs.map(({ seed, events }) => [seed, events + WORK.simulation]));
    this.meanWork = mean([...this.workOfSeed.values()]);
    this.effort = effort;
    this.findSuspects = effort > 0 ? findSuspects : undefined;
    // No source needs the times of its losses, so it is run again only if a setting does.
    const unexplained = runs.find(({ seed }) => seed === this.assembly.tellingSeed && this.assembly.seeds.length === 0);
    if (unexplained !== undefined) this.trials = this.trialsOf(untimedLossesOf(unexplained, measure));
  }

  private get budget(): number {
    const { effort, meanWork } = this;
    const ofSettings = Math.max(this.trials?.suspects.length ?? 0, this.charged / (HEADROOM * meanWork));
    const assured = Math.min(SOURCES_IN_BUDGET, this.sources.length) + ofSettings;
    return experimentBudget({ effort, runs: this.workOfSeed.size, meanWork, assured });
  }

  /** Takes the work of the experiments on defaults out of the budget, before the first round. They displace settings, and never sources. */
  charge(work: number): void {
    this.charged = work;
    this.work += work;
  }

  *rounds(): Generator<readonly Experiment[], void, void> {
    for (let round = this.nextRound(); round.length > 0; round = this.nextRound()) yield round;
  }

  record({ seed, removed }: Experiment, { events, record }: ExperimentOutcome): void {
    this.runs++;
    this.hasStopped ||= record === undefined;
    this.work += events + WORK.simulation;
    this.evidence.add(seed, removed, record);
  }

  /** What the experiments so far show. Undefined if nothing was lost. */
  causes(): MeasuredCauses | undefined {
    this.evidence.takeWanted();
    const found = this.assemble();
    const { measure, runs, work, budget } = this;
    const isCutShort = this.hasStopped || this.evidence.takeWanted().length > 0;
    if (found.causes.length === 0) return undefined;
    const sources = this.sources.map(({ kind, target, name, label }) => ({
      kind,
      ...(target && { target }),
      ...(name && { name }),
      label,
    }));
    return { measure, sources, ...found, experiments: { runs, work, budget, ...(isCutShort && { isCutShort }) } };
  }

  private assemble(): Omit<MeasuredCauses, 'measure' | 'sources' | 'experiments'> {
    const { evidence, assembly } = this;
    const found = assembly.assemble();
    const run = this.trials?.hasAny
      ? evidence.run(assembly.tellingSeed, [], URGENCY.suspect)
      : evidence.known(assembly.tellingSeed, []);
    if (run === undefined || run.loss === 0) return found;
    this.trials ??= this.trialsOf(run);
    const settings = this.trials.causes(run);
    const idleAutoscalers = idleAutoscalersOf(run, settings);
    return {
      ...found,
      ...(settings.length > 0 && { settings }),
      ...(idleAutoscalers.length > 0 && { idleAutoscalers }),
    };
  }

  private trialsOf(run: RunLossTimes): SettingTrials {
    const runsLeft = (): number => Math.floor((this.budget - this.work) / (HEADROOM * this.meanWork));
    return new SettingTrials(this.findSuspects?.(run), this.evidence, runsLeft);
  }

  private scenarioWithout(removed: Removed): Scenario {
    const relaxed = this.trials?.scenarioAt(removed[0]);
    if (relaxed === undefined)
      return removed.reduce((scenario, source) => this.sources[source].without(scenario), this.scenario);
    return { ...relaxed, rareEvents: undefined };
  }

  /** The most urgent of the wanted experiments, as far as the budget reaches. They share it, and each is stopped at its share. */
  private nextRound(): Experiment[] {
    this.evidence.takeWanted();
    this.assemble();
    const left = this.budget - this.work;
    const workOf = (seed: number): number => this.workOfSeed.get(seed) ?? this.meanWork;
    const wanted = this.evidence.takeWanted().filter(({ seed }) => workOf(seed) <= left);
    // One seed is explained fully before the next, and all before any effect is repeated.
    const rankOf = ({ seed, urgency }: WantedExperiment): number =>
      urgency === URGENCY.repetition ? Infinity : URGENCY.repetition * this.assembly.seeds.indexOf(seed) + urgency;
    const first = Math.min(...wanted.map(rankOf));
    const round: typeof wanted = [];
    let predicted = 0;
    for (const each of wanted) {
      const fits = round.length === 0 || HEADROOM * (predicted + workOf(each.seed)) <= left;
      if (rankOf(each) > first || !fits) continue;
      round.push(each);
      predicted += workOf(each.seed);
    }
    return round.map(({ seed, removed }) => {
      const scenario = this.scenarioWithout(removed);
      const baseline = this.evidence.known(seed, []);
      return {
        seed,
        removed,
        measure: this.measure,
        scenario,
        eventsMax: Math.floor((left * workOf(seed)) / predicted) - WORK.simulation,
        earlyEnd: baseline && earlyEndOf(scenario, this.sources, baseline, this.measure),
      };
    });
  }
}

/** The last two are as for `CauseSearch`. */
export function searchOfRuns(
  scenario: Scenario,
  runs: readonly RunResult[],
  measure: LossMeasure,
  effort?: number,
  findSuspects?: SuspectFinder,
): CauseSearch {
  const examined = runs.map((run) => examinedPartOf(run, measure, scenario.expect));
  return new CauseSearch(scenario, examined, measure, effort, findSuspects);
}
