/**
 * The search for remedies by sequential runs. It hands out rounds of runs, and its choices depend only on their results.
 *
 *   run the scenario ─▶ find its causes ─▶ derive candidates ─▶ screen them on the first seeds ─▶ give those that gain more seeds
 *     ─▶ leave out the parts of combinations ─▶ screen the rest ─▶ if none helps much, screen those against other causes
 *     ─▶ shrink the remedies that have a size ─▶ screen variations of single settings, and add the best
 *
 * If the scenario does not meet its goal, the steps of `goal/goal-steps.ts` follow each screening.
 */

import { firstOf } from '../../../core/first-of.ts';
import { getOrCreate } from '../../../core/get-or-create.ts';
import type { CauseTable, CauseTables } from '../../../engine/measure/causes/attribution.ts';
import type { LossMeasure, MeasuredCauses } from '../../../engine/measure/causes/measured-causes.ts';
import { causeTable } from '../../../engine/measure/causes/summarize-causes.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { CauseSearch } from '../../causes/cause-search.ts';
import { GOOD_PART, SCREENING } from '../../causes/setting-causes.ts';
import { commonShortages } from '../../core-shortages.ts';
import { metricsNamedBy } from '../../expectation.ts';
import { sequentialCpuSeconds } from '../../sequential-cost.ts';
import type { ComparedRun } from '../assemble-comparison.ts';
import { availabilitiesOf } from '../availability-intervals.ts';
import type { JudgedTrial } from '../comparison.ts';
import type { RunMeasurement } from '../measure-run.ts';
import { addingPercentiles } from '../pooling/run-percentiles.ts';
import { partGains } from './combinations.ts';
import {
  deriveCandidates,
  type InvalidCandidate,
  leaveOutNext,
  type ReadyCandidate,
  variedCandidate,
} from './derive-candidates.ts';
import { asSaturated, chooseMetric, diagnose, type LossDiagnosis, withMeasuredWays } from './diagnose.ts';
import { GoalSearch, type RemedyProgress } from './goal/goal-search.ts';
import type { GoalStage } from './goal/goal-steps.ts';
import { causeSearchFor, type ExaminedRunWithHarms } from './harm-causes.ts';
import { GAIN_MIN, judgeTrial, lossOf, PAIRS_MIN } from './judge-trial.ts';
import { isOfMachines } from './machines.ts';
import { withMeasuredSources } from './measured-losses.ts';
import { allowedWork, asUntried, ENOUGH_SEEDS, type RemedyOutcome, WORK } from './search.ts';
import { shrinkRemedy } from './shrink-remedy.ts';
import { identityOf, type RemedySubject } from './subject.ts';
import { isOwnSetting, STAGES, variationsAt } from './varied-settings.ts';

/** Variant 0 is the unchanged scenario. */
export interface WantedRun {
  readonly variant: number;
  readonly seed: number;
  readonly scenario: Scenario;
  /** It is one of the runs of `fivenines run`: see `MeasureOptions`. */
  readonly isExamined: boolean;
  /** It only serves to pick variations, and belongs to no variant. */
  readonly isScreening?: true;
}

/** A search for causes is to be completed before the next round is taken. */
type RoundOfSearch = readonly WantedRun[] | CauseSearch;
type Rounds = Generator<RoundOfSearch, void, void>;

/** The numbers of seeds with which a candidate is judged. The search ends at `ENOUGH_SEEDS` or later, once no gain is in doubt. */
const LOOKS = [PAIRS_MIN, 5, 10, 20, 40];
/** The share of the budget for the first screening; the rest confirms gains. */
const SCREENING_SHARE = 0.6;
/** The cost of runs is only predicted, so rounds are small. This many still keep several threads busy. */
const RUNS_IN_ROUND = 8;

export class RunSearch {
  private readonly subject: RemedySubject;
  private readonly budget: number;
  private readonly asked: string | undefined;
  private readonly goalSearch: GoalSearch;
  /** By variant and seed. */
  private readonly runs = new Map<number, Map<number, ComparedRun>>();
  /** Variant 1 is the first. */
  private candidates: ReadyCandidate[] = [];
  /** The variants that only served to test a part or a size, and the combinations that had a part without a gain. */
  private readonly unlisted = new Set<number>();
  /** The latter alone. */
  private readonly pruned = new Set<number>();
  /** The variants that were picked from many guesses. They are listed only with a confirmed gain. */
  private readonly varied = new Set<number>();
  /** By variant. A judgement holds until that variant or the unchanged scenario gets another run. */
  private readonly judgements = new Map<number, JudgedTrial | undefined>();
  private readonly screenings = new Map<Scenario, RunMeasurement>();
  private invalid: readonly InvalidCandidate[] = [];
  private metric = '';
  private diagnosis: LossDiagnosis = { losses: [], services: {} };
  private readonly examined: ExaminedRunWithHarms[] = [];
  private causeSearch: CauseSearch | undefined;
  private causes: MeasuredCauses | undefined;
  private spent = 0;
  /** The work of the scenario's own runs. */
  private baselineWork = 0;

  /** `asked`: the metric to improve. Default: see `chooseMetric`. */
  constructor(subject: RemedySubject, budget: number, asked: string | undefined) {
    this.subject = subject;
    this.budget = budget;
    this.asked = asked;
    this.goalSearch = new GoalSearch(subject);
  }

  /** Every run of a round must be recorded before the next round is taken. */
  record({ variant, seed, scenario, isScreening }: WantedRun, run: RunMeasurement): void {
    const named = metricsNamedBy(this.subject.scenario.expect).concat(this.asked ?? []);
    const { examined, ...measured } = addingPercentiles(named)(run);
    this.spent += workOf(measured);
    if (isScreening) return void this.screenings.set(scenario, measured);
    if (examined !== undefined) this.examined.push(examined);
    if (variant === 0) this.judgements.clear();
    else this.judgements.delete(variant);
    const own = this.runs.get(variant) ?? new Map<number, ComparedRun>();
    this.runs.set(variant, own.set(seed, { ...measured, variant, seed }));
  }

  *rounds(): Rounds {
    const { scenario } = this.subject;
    yield this.missing(0, scenario.runs);
    this.baselineWork = this.spent;
    const examined = this.examined.toSorted((a, b) => a.seed - b.seed);
    yield this.missing(0, PAIRS_MIN);
    this.causeSearch = causeSearchFor(this.chooseMetric(), scenario, examined);
    if (this.causeSearch !== undefined) yield this.causeSearch;
    this.examine();
    ({ ready: this.candidates, invalid: this.invalid } = deriveCandidates(this.subject, this.diagnosis));
    const listed = (): number[] => this.candidates.flatMap((_, i) => (this.unlisted.has(i + 1) ? [] : i + 1));
    const allowed = allowedWork(this.budget, this.baselineWork);
    const screening = this.spent + SCREENING_SHARE * (allowed - this.spent);
    const first = this.screeningSeeds(screening - this.spent);
    yield* this.extend(listed(), first, screening);
    yield* this.pursueGoal('grow', first, allowed);
    yield* this.confirm(allowed, ENOUGH_SEEDS);
    yield* this.testParts(allowed);
    yield* this.extend(listed(), first, allowed);
    yield* this.widen(first, allowed);
    yield* this.shrink(allowed);
    for (let stage = 0; stage < STAGES; stage++) yield* this.vary(stage, allowed);
    yield* this.pursueGoal('finish', first, allowed);
    yield* this.confirm(allowed, Infinity);
    yield* this.testParts(allowed);
    yield* this.extend(listed(), PAIRS_MIN, allowed);
    yield* this.confirm(allowed, Infinity);
    yield* this.testParts(allowed);
    yield* this.pursueGoal('finish', first, allowed);
  }

  /** As `outcome`, but undefined until the search has examined the unchanged scenario itself, so that asking changes nothing. */
  outcomeSoFar(): RemedyOutcome | undefined {
    return this.metric === '' ? undefined : this.outcome();
  }

  /** Undefined until the unchanged scenario has a run. */
  outcome(): RemedyOutcome | undefined {
    const baseline = this.runsOf(0);
    if (baseline.length === 0) return undefined;
    if (this.metric === '') this.examine();
    // `fivenines run` makes the same experiments.
    const common = WORK.command + (this.causes?.experiments.work ?? 0);
    const progress = this.progress();
    const untried = this.candidates.filter(
      (candidate, i) =>
        !this.unlisted.has(i + 1) &&
        !this.varied.has(i + 1) &&
        progress.trials.every((trial) => trial.candidate !== candidate),
    );
    return {
      ...progress,
      diagnosis: this.diagnosis,
      causes: this.causes,
      coreShortages: commonShortages(this.examined.toSorted((a, b) => a.seed - b.seed)),
      trials: this.goalSearch.listed(progress),
      untried: [...untried.map((candidate) => ({ candidate })), ...this.invalid.map(asUntried)],
      screened: Math.max(0, this.screenings.size - 1),
      spent: (this.spent + common) / ((this.baselineWork || this.spent) + common),
    };
  }

  private progress(): RemedyProgress {
    const trials = this.candidates.flatMap((candidate, i) => {
      const runs = this.runsOf(i + 1).filter(({ seed }) => this.runs.get(0)?.has(seed));
      const isAuxiliary = this.unlisted.has(i + 1) || (this.varied.has(i + 1) && !this.isConfirmed(i + 1));
      return runs.length === 0 ? [] : { candidate, runs, isAuxiliary };
    });
    return { metric: this.metric, baseline: { runs: this.runsOf(0) }, trials };
  }

  /** A new candidate begins with `first` seeds. */
  private *pursueGoal(stage: GoalStage, first: number, allowed: number): Rounds {
    for (let before = -1; before < this.spent;) {
      before = this.spent;
      for (const [variant, seeds] of this.runsForGoal(stage, first)) {
        yield* this.extend([variant], seeds, allowed);
        if (this.spent > before) break;
      }
    }
  }

  /** The most urgent first. */
  private *runsForGoal(stage: GoalStage, first: number): Generator<readonly [variant: number, seeds: number]> {
    const progress = this.progress();
    const looks = [...LOOKS, this.subject.scenario.runs].sort((a, b) => a - b);
    const nextLook = (variant: number): number => looks.find((look) => look > this.runsOf(variant).length) ?? 0;
    const isOpen = this.goalSearch.ofUnchanged(progress.baseline).verdict === 'undecided';
    if (isOpen) yield [0, ENOUGH_SEEDS];
    for (const { kind, candidate } of this.goalSearch.steps(progress, stage)) {
      const variant = this.variantOf(candidate);
      yield [variant, kind === 'new' ? first : nextLook(variant)];
    }
    if (isOpen && stage === 'finish') yield [0, nextLook(0)];
  }

  private chooseMetric(): string {
    const runs = this.runsOf(0);
    const { scenario } = this.subject;
    // Changes of clients do not affect probes, so requests show more remedies.
    const usual = scenario.clients.every(({ kind }) => kind === 'probe')
      ? 'availability.time'
      : 'availability.requests';
    return this.asked ?? chooseMetric(scenario, runs, availabilitiesOf(scenario, runs), usual);
  }

  private examine(): void {
    const runs = this.runsOf(0);
    const metric = this.chooseMetric();
    const measured = this.causeSearch?.causes();
    const rowsOf = (table: keyof CauseTables, measure: LossMeasure): CauseTable['rows'] => {
      const { rows } = causeTable(runs.flatMap(({ causes }) => causes?.[table] ?? []));
      return measured?.measure === measure
        ? withMeasuredSources(rows, measured, this.causeSearch?.sources ?? [])
        : rows;
    };
    const causes = { downtime: rowsOf('downtime', 'time'), lostRequests: rowsOf('lostRequests', 'requests') };
    this.causes = measured;
    const worst = runs.reduce((a, b) => (lossIn(b, metric) > lossIn(a, metric) ? b : a));
    this.metric = metric;
    this.diagnosis = {
      ...withMeasuredWays(diagnose(this.subject.scenario, metric, runs, causes, worst.services ?? {}), measured),
      activity: this.examined.flatMap(({ activity = [] }) => activity),
    };
  }

  /** As many as let all candidates be screened, but enough to include half the loss of an average seed: with rare faults, most seeds have none. */
  private screeningSeeds(work: number): number {
    const losses = this.runsOf(0).map((run) => lossIn(run, this.metric));
    const average = losses.reduce((a, b) => a + b) / losses.length;
    let needed = 0;
    let sum = 0;
    while (needed < losses.length && 2 * sum < average) sum += losses[needed++];
    const affordable = Math.floor(work / (this.predictedWork(0) * this.candidates.length));
    return Math.max(1, needed, Math.min(affordable, Math.max(PAIRS_MIN, Math.ceil(losses.length / 2))));
  }

  private judge(variant: number): JudgedTrial | undefined {
    const scenarios = { baseline: this.subject.scenario, changed: this.scenarioOf(variant) };
    return getOrCreate(this.judgements, variant, () =>
      judgeTrial(this.metric, this.runsOf(0), this.runsOf(variant), false, scenarios),
    );
  }

  private isConfirmed(variant: number): boolean {
    const trial = this.judge(variant);
    return trial?.verdict === 'remedy' && trial.gain.mean >= GOOD_PART * trial.loss;
  }

  /** The largest share of the loss that a remedy removes by changing settings that the user has chosen. */
  private gainOfOwnSettings(): number {
    const shares = this.gaining().flatMap(({ variant, verdict, gain, loss }) => {
      const { settings, caveat } = this.candidates[variant - 1];
      const isOwn =
        settings.some(([path]) => isOwnSetting(this.subject, path)) && !settings.some(([path]) => isOfMachines(path));
      return verdict === 'remedy' && isOwn && !caveat ? gain.mean / loss : [];
    });
    return Math.max(0, ...shares);
  }

  /** Screens variations on a seed that no trial has, so that the trials of the best are not favoured by their pick. */
  private *vary(stage: number, allowed: number): Rounds {
    const { subject, metric } = this;
    const affordable = Math.floor((allowed - this.spent) / this.predictedWork(0)) - 1 - PAIRS_MIN;
    if (affordable < 1 || this.diagnosis.losses.length === 0) return;
    const charged = this.diagnosis.losses.map(({ service }) => service);
    const known = new Set(this.candidates.map(({ scenario }) => identityOf(scenario)));
    const variations = firstOf(
      variationsAt(subject, stage, this.gainOfOwnSettings(), charged),
      Math.min(SCREENING.changes, affordable),
    ).filter(({ scenario }) => !known.has(identityOf(scenario)));
    if (variations.length === 0) return;
    const seed = subject.scenario.seed + Math.max(...LOOKS, subject.scenario.runs);
    const runOf = (scenario: Scenario): WantedRun => ({
      variant: 0,
      seed,
      scenario,
      isExamined: false,
      isScreening: true,
    });
    const lossWith = (scenario: Scenario): number => {
      const value = this.screenings.get(scenario)?.metrics[metric];
      return value === undefined ? Number.NaN : lossOf(metric, value);
    };
    if (!this.screenings.has(subject.scenario)) yield [runOf(subject.scenario)];
    const usual = lossWith(subject.scenario);
    for (let i = 0; i < variations.length && usual > 0 && this.spent < allowed; i += RUNS_IN_ROUND)
      yield variations.slice(i, i + RUNS_IN_ROUND).map(({ scenario }) => runOf(scenario));
    const gaining = variations
      .filter(({ scenario }) => lossWith(scenario) <= (1 - GOOD_PART) * usual)
      .sort((a, b) => lossWith(a.scenario) - lossWith(b.scenario));
    const best = gaining
      .filter(({ settings: [[path]] }, i) => gaining.findIndex(({ settings }) => settings[0][0] === path) === i)
      .slice(0, SCREENING.confirmed)
      .map((variation) => this.candidates.push(variedCandidate(variation)));
    for (const variant of best) this.varied.add(variant);
    yield* this.extend(best, PAIRS_MIN, allowed);
    yield* this.confirm(allowed, ENOUGH_SEEDS);
  }

  /** The listed variants that may gain, the largest gain first. */
  private gaining(): (JudgedTrial & { readonly variant: number })[] {
    return this.candidates
      .flatMap((_, i) => {
        const trial = this.unlisted.has(i + 1) ? undefined : this.judge(i + 1);
        return trial && mayGain(trial) ? { ...trial, variant: i + 1 } : [];
      })
      .sort((a, b) => b.gain.mean / b.loss - a.gain.mean / a.loss);
  }

  /** Runs each combination that gains without its parts, one after another, and goes on without those that add nothing. */
  private *testParts(allowed: number): Rounds {
    for (let { variant } of this.gaining()) {
      if (this.goalSearch.decidesParts(this.progress(), this.candidates[variant - 1])) continue;
      while (!this.unlisted.has(variant) && this.candidates[variant - 1].combination.untested.length > 0) {
        const { kept, reduced } = leaveOutNext(this.subject, this.candidates[variant - 1]);
        const other = reduced && this.variantOf(reduced);
        if (other === undefined) {
          this.candidates[variant - 1] = kept;
          continue;
        }
        const seeds = this.screenedSeeds(variant);
        yield* this.extend([other], seeds, allowed);
        if (this.runsOf(other).length < seeds) break;
        const runs = { baseline: this.runsOf(0), whole: this.runsOf(variant), reduced: this.runsOf(other) };
        this.candidates[variant - 1] = kept;
        if (partGains(this.metric, runs, kept.combination.parts.length)) continue;
        this.pruned.add(variant);
        this.unlisted.add(variant);
        // What is left of an equal combination is listed already.
        if (!this.pruned.has(other)) this.unlisted.delete(other);
        variant = other;
      }
    }
  }

  /** A loss can be charged to a symptom, such as a full connection pool in front of a slow database. */
  private *widen(seeds: number, allowed: number): Rounds {
    const helpsMuch = ({ variant, gain, loss }: JudgedTrial & { variant: number }): boolean =>
      !this.candidates[variant - 1].caveat && 2 * gain.mean >= loss;
    if (this.diagnosis.losses.length === 0 || this.gaining().some(helpsMuch)) return;
    const known = new Set(this.candidates.map(({ scenario }) => identityOf(scenario)));
    const added = deriveCandidates(this.subject, asSaturated(this.diagnosis))
      .ready.filter(({ scenario, caveat }) => !caveat && !known.has(identityOf(scenario)))
      .slice(0, RUNS_IN_ROUND)
      .map((candidate) => this.candidates.push(candidate));
    for (const variant of added) this.varied.add(variant);
    yield* this.extend(added, Math.min(seeds, this.screeningSeeds(0)), this.spent + (allowed - this.spent) / 2);
    yield* this.confirm(allowed, ENOUGH_SEEDS);
  }

  /** Lists each remedy in its smallest size that is as good. */
  private *shrink(allowed: number): Rounds {
    const { subject, metric } = this;
    if (this.goalSearch.ofUnchanged({ runs: this.runsOf(0) }).verdict !== 'met') return;
    for (const { variant, verdict } of this.gaining()) {
      if (verdict !== 'remedy' || this.unlisted.has(variant)) continue;
      const seeds = this.screenedSeeds(variant);
      const remedy = { candidate: this.candidates[variant - 1], runs: this.runsOf(variant) };
      const measure = (candidate: ReadyCandidate) => this.measured(this.variantOf(candidate), seeds, allowed);
      const smallest = yield* shrinkRemedy(remedy, { subject, metric, baseline: this.runsOf(0), measure });
      this.unlisted.add(variant);
      this.unlisted.delete(this.variantOf(smallest.candidate));
    }
    yield* this.confirm(allowed, ENOUGH_SEEDS);
  }

  /** Returns undefined if the budget does not allow that many seeds. */
  private *measured(
    variant: number,
    seeds: number,
    allowed: number,
  ): Generator<RoundOfSearch, ComparedRun[] | undefined, void> {
    yield* this.extend([variant], seeds, allowed);
    return this.runsOf(variant).length < seeds ? undefined : this.runsOf(variant);
  }

  /** The seeds on which a part or a size is tested: few, but enough to include half the loss of an average seed. */
  private screenedSeeds(variant: number): number {
    return Math.min(this.runsOf(variant).length, Math.max(PAIRS_MIN, this.screeningSeeds(0)));
  }

  /** That of an equal candidate, or else a new one that is not listed. */
  private variantOf(candidate: ReadyCandidate): number {
    const identity = identityOf(candidate.scenario);
    const known = this.candidates.findIndex(({ scenario }) => identityOf(scenario) === identity);
    if (known >= 0) return known + 1;
    this.unlisted.add(this.candidates.push(candidate));
    return this.candidates.length;
  }

  /** Gives more seeds to the candidates that gain. */
  private *confirm(allowed: number, seedsMax: number): Rounds {
    for (const seeds of LOOKS.filter((look) => look <= seedsMax)) {
      const open = this.gaining();
      if (seeds > ENOUGH_SEEDS && open.every(({ verdict }) => verdict === 'remedy')) return;
      yield* this.extend(
        open.map(({ variant }) => variant),
        seeds,
        allowed,
      );
    }
  }

  /** Brings the variants, in their order, to this many seeds. It leaves out those whose runs would take the work beyond `limit`. */
  private *extend(variants: readonly number[], seeds: number, limit: number): Rounds {
    let round: WantedRun[] = [];
    const costOf = (runs: readonly WantedRun[]): number =>
      runs.reduce((sum, { variant }) => sum + this.predictedWork(variant), 0);
    for (const variant of variants) {
      const own = this.missing(variant, seeds);
      const wanted = [...(round.length === 0 && variant > 0 && own.length > 0 ? this.missing(0, seeds) : []), ...own];
      if (this.spent + costOf(round) + costOf(wanted) > limit) continue;
      round.push(...wanted);
      if (round.length < RUNS_IN_ROUND && costOf(round) < (limit - this.spent) / 2) continue;
      yield round;
      round = [];
    }
    if (round.length > 0) yield round;
  }

  private scenarioOf(variant: number): Scenario {
    return variant === 0 ? this.subject.scenario : this.candidates[variant - 1].scenario;
  }

  private runsOf(variant: number): ComparedRun[] {
    return [...(this.runs.get(variant)?.values() ?? [])].sort((a, b) => a.seed - b.seed);
  }

  private missing(variant: number, seeds: number): WantedRun[] {
    const scenario = this.scenarioOf(variant);
    const all = Array.from({ length: seeds }, (_, i) => ({
      variant,
      seed: scenario.seed + i,
      scenario,
      isExamined: variant === 0 && i < scenario.runs,
    }));
    return all.filter(({ seed }) => !this.runs.get(variant)?.has(seed));
  }

  /** The work of one run. A change can rule out the shortcuts that make the unchanged scenario cheap. */
  private predictedWork(variant: number): number {
    const runs = this.runsOf(variant);
    if (runs.length > 0) return runs.reduce((sum, run) => sum + workOf(run), 0) / runs.length;
    const ratio = sequentialCpuSeconds(this.scenarioOf(variant)) / sequentialCpuSeconds(this.subject.scenario);
    return this.predictedWork(0) * Math.max(1, ratio || 1);
  }
}

const workOf = ({ events = 0 }: RunMeasurement): number => events + WORK.simulation;

const lossIn = ({ metrics }: ComparedRun, metric: string): number =>
  metric in metrics ? lossOf(metric, metrics[metric]) : 0;

/** A few noisy seeds without a gain may be chance. */
const mayGain = ({ verdict, gain, loss }: JudgedTrial): boolean =>
  verdict === 'remedy' ||
  verdict === 'unconfirmed' ||
  (verdict === 'no gain' &&
    gain.runs >= PAIRS_MIN &&
    gain.runs < ENOUGH_SEEDS &&
    (gain.ci95?.[1] ?? Infinity) > 10 * GAIN_MIN * loss);
