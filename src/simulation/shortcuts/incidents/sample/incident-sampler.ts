/** The state of one scenario's estimate: its drawn schedules, what has been learnt about the system, and the runs that were made. */

import { murmur3 } from '../../../../core/hash.ts';
import { type Micros, toSeconds } from '../../../../core/time.ts';
import type { Obstacle } from '../../../../engine/measure/estimate-result.ts';
import type { Scenario } from '../../../../scenario/scenario.ts';
import { areMissesSlow } from '../../fast-forward/slow-requests.ts';
import { type Schedule, scheduleOf } from '../../fault-schedule/schedule.ts';
import { type ServiceTrigger, triggerType } from '../../fault-schedule/sources/triggers.ts';
import { materialOverlaps } from '../check/differences.ts';
import { type CountedStratum, EpisodeCounts, GROUPS } from '../count/episode-counts.ts';
import { type LoadLevel, type LoadLevels, loadLevelsOf } from '../count/load-levels.ts';
import { meanRatesOf } from '../count/mean-rates.ts';
import { mergeOverlaps } from '../count/merge-overlaps.ts';
import { RecoveryTimes } from '../count/recovery-times.ts';
import { Stratifier, type StratumLabel } from '../count/stratify.ts';
import { fullLoad, names, obstacles } from '../messages.ts';
import { Estimation, type FinishedSample, type Stratum } from '../summarize/estimation.ts';
import { meanOf, sumOf } from '../sums.ts';
import { fullLoadKey, type SampleSizes } from './allocate.ts';
import { placePhases } from './chain.ts';
import { type DrawnSample, drawCandidates, drawSteady } from './draw-sample.ts';
import { historyOf } from './history.ts';
import { type CallRates, type Failing, loadShareOf, reducibleShare, whyFullLoad } from './reduce-load.ts';
import {
  SAMPLE_EVENTS_LIMIT,
  type SampleAnswer,
  type SampleOutcome,
  type SampleTask,
  SampleTooCostly,
} from './run-sample.ts';
import { hasCaches } from './sample-load.ts';
import {
  chainTask,
  type EpisodeLoad,
  episodeTask,
  firstLengths,
  type PlacedTask,
  reachOf,
  type SampleLengths,
  steadyTask,
} from './sample-task.ts';
import { smallKey } from './small-samples.ts';
import type { UsualLevels } from './watch-recovery.ts';

/** A step of a plan: it hands out runs, takes their outcomes, and returns a value. */
export type Sampling<Value> = Generator<readonly SampleTask[], Value, readonly SampleAnswer[]>;

/** The value of a step, or the obstacle that one of its samples was given up. */
export function* unlessTooCostly<Value>(step: Sampling<Value>): Sampling<Value | Obstacle> {
  try {
    return yield* step;
  } catch (error) {
    if (error instanceof SampleTooCostly) return { reason: obstacles.tooCostly(SAMPLE_EVENTS_LIMIT) };
    throw error;
  }
}

/** The first samples of steady time: of each of several levels, of a single level, and of any level of a busy system. */
const STEADY_PILOT = { ofSeveral: 2, ofOne: 4, ifBusy: 1 };

/** A sample, and how to make it unless it is known by its name. */
interface WantedSample {
  readonly name: string;
  readonly drawn: DrawnSample;
  place(): PlacedTask;
}

/** A chain of incidents that have been drawn, and may have been sampled. */
export interface WantedChain {
  readonly references: readonly (Pick<FinishedSample, 'drawn'> & Partial<FinishedSample>)[];
  /** Distinguishes repetitions. */
  readonly seed: number;
  /** The start of its first phase. Default: as drawn. */
  readonly at?: Micros;
  /** The least quiet time after each phase. Default: what the system needs to recover. */
  readonly gaps?: readonly Micros[];
  readonly eventsMax?: number;
}

export class IncidentSampler {
  readonly scenario: Scenario;
  readonly schedule: Schedule;
  readonly rates: SampleTask['rates'];
  readonly times: RecoveryTimes;
  readonly outcomes: SampleOutcome[] = [];
  /** Those of all runs, with the ones that were cut short. */
  events = 0;
  lengths: SampleLengths;
  episodes: EpisodeCounts;
  private readonly isRough: boolean;
  private readonly levels: LoadLevels;
  private readonly stratifier: Stratifier;
  private readonly finished = new Map<string, Omit<FinishedSample, 'drawn'>>();
  /** By the key of a stratum: the limit that a reduced sample has come near. One that has not may only have missed it, so none is kept. */
  private readonly needFullLoad = new Map<string, string>();
  /**
   * Callers that count failures need the full load. Routine changes and overlaps are reduced *on trial* all the same. These are the keys of
   * the strata that have failed it: an attempt has failed in the change, or the overlap matters to the result.
   */
  private readonly failedTrial = new Set<string>();
  /** The first samples of steady time. Later ones must not change how incidents are sampled. */
  pilot: readonly SampleOutcome[] = [];

  /** `rough`: the sampler is for a rough answer, and its schedules have these triggers. */
  constructor(scenario: Scenario, rough?: { readonly triggers: readonly ServiceTrigger[] }) {
    this.isRough = rough !== undefined;
    this.scenario = scenario;
    this.schedule = scheduleOf(scenario, rough?.triggers);
    this.rates = meanRatesOf(scenario);
    this.times = new RecoveryTimes(scenario, this.isRough);
    this.lengths = firstLengths(scenario, this.schedule, this.isRough);
    this.levels = loadLevelsOf(scenario);
    this.stratifier = new Stratifier(scenario, this.levels, this.times);
    this.episodes = this.newCounts();
  }

  /** Takes note of samples of single incidents. Returns whether a recovery time has grown; the episodes then have to be counted again. */
  learnRecoveries(samples: readonly FinishedSample[]): boolean {
    const hasGrown = samples.map(({ drawn, outcome }) => this.times.learn(drawn.disturbances, outcome)).includes(true);
    if (hasGrown) this.episodes = this.newCounts();
    return hasGrown;
  }

  /** What it costs to count one run, in disturbances. Each node has a stream to start, even if it never fails. */
  workOfRun(): number {
    return this.schedule.draw(0).length + this.scenario.topology.nodes.length / 4;
  }

  private newCounts(): EpisodeCounts {
    return new EpisodeCounts(this.schedule, this.scenario.duration, this.times, this.stratifier);
  }

  /** Throws SampleTooCostly. */
  *run(tasks: readonly SampleTask[]): Sampling<readonly SampleOutcome[]> {
    const outcomes =
      tasks.length === 0 ? [] : yield tasks.map((task) => (this.isRough ? { ...task, isRough: true } : task));
    if (!outcomes.every((outcome) => outcome !== undefined)) throw new SampleTooCostly();
    this.events += sumOf(outcomes, ({ events }) => events);
    // A sample that was cut short is made again, unless the answer is to be rough.
    this.outcomes.push(...outcomes.filter(({ isCut, phases }) => this.isRough || phases !== undefined || !isCut));
    return outcomes;
  }

  /** Makes the first samples of steady time, and returns them by level. */
  *samplePilot(eventsMax?: number): Sampling<FinishedSample[][]> {
    const samples = yield* this.make(
      this.levels.all.map((level) => this.wantedSteady(level, new Map())),
      eventsMax,
    );
    this.pilot = samples.flat().map(({ outcome }) => outcome);
    return samples;
  }

  /** Makes the samples that are missing for these sizes. With `eventsMax`, costly ones are cut short. */
  *sample(sizes: SampleSizes, eventsMax?: number): Sampling<Estimation> {
    const counted = mergeOverlaps([...this.episodes.strata.values()], sizes);
    const steady = this.levels.all.map((level) => this.wantedSteady(level, sizes));
    const isDeferred = ({ key, order }: StratumLabel): boolean =>
      order > 1 && this.needFullLoad.has(key) && !sizes.has(fullLoadKey(key));
    const sizeOf = ({ label }: CountedStratum): number =>
      isDeferred(label) ? 0 : (sizes.get(label.key) ?? Number(label.order === 1));
    for (;;) {
      const estimation = this.estimationOf(counted, yield* this.sampleStrata(counted, sizeOf, eventsMax, steady));
      const onTrial = estimation.strata.filter(
        ({ order, samples }) => order > 1 && samples.some((each) => this.isOnTrial(each)),
      );
      const failed = materialOverlaps(estimation, onTrial);
      if (failed.length === 0) return estimation;
      for (const { key } of failed) this.failedTrial.add(key);
    }
  }

  /** Returns the samples of `others`, and then those of each stratum. */
  *sampleStrata(
    strata: readonly CountedStratum[],
    sizeOf: (stratum: CountedStratum) => number,
    eventsMax: number | undefined,
    others: readonly WantedSample[][] = [],
  ): Sampling<FinishedSample[][]> {
    for (;;) {
      const wanted = strata.map((stratum) =>
        drawCandidates(stratum.candidates, sizeOf(stratum), this.scenario.seed).map((drawn) =>
          this.wantedEpisode(drawn, stratum.label),
        ),
      );
      const samples = yield* this.make([...others, ...wanted], eventsMax);
      const areVoid = strata.map(({ label }, i) => this.learnLoad(label, samples[others.length + i]));
      if (!areVoid.includes(true)) return samples;
    }
  }

  /** Returns whether these samples show that their stratum needs the full load. */
  private learnLoad({ key, order }: StratumLabel, samples: readonly FinishedSample[]): boolean {
    const limit = samples.map(({ outcome }) => outcome.nearLimit).find(Boolean);
    if (limit !== undefined) this.needFullLoad.set(key, limit);
    const hasFailed =
      order === 1 && samples.some((each) => each.outcome.outages?.failedAttempts !== 0 && this.isOnTrial(each));
    if (hasFailed) this.failedTrial.add(key);
    return limit !== undefined || hasFailed;
  }

  private isOnTrial({ drawn, task }: FinishedSample): boolean {
    return task.loadShare < 1 && loadShareOf(this.scenario, drawn.disturbances, this.failing(), this.callRates()) === 1;
  }

  private whyFull({ key }: StratumLabel, samples: readonly FinishedSample[]): string | undefined {
    const limit = this.needFullLoad.get(key);
    if (limit !== undefined) return fullLoad.nearLimit(limit);
    const full = samples.find(({ task }) => task.loadShare === 1);
    return full && whyFullLoad(this.scenario, full.drawn.disturbances, this.failing(), this.callRates());
  }

  private failing(): Failing {
    return this.pilot.some(({ outages }) => outages?.failedAttempts !== 0) ? 'all' : 'involved';
  }

  private callRates(): CallRates {
    const { scenario, pilot } = this;
    if (pilot.length === 0 || !hasCaches(scenario)) return {};
    return Object.fromEntries(
      scenario.services.map(({ name }) => [name, meanOf(pilot, ({ calls }) => calls[name] ?? 0)]),
    );
  }

  /** From the first samples of steady time, and these by the key of their stratum. */
  *estimateFrom(samples: ReadonlyMap<string, FinishedSample[]>, eventsMax: number): Sampling<Estimation> {
    const counted = [...this.episodes.strata.values()];
    const steady = yield* this.samplePilot(eventsMax);
    return this.estimationOf(counted, [...steady, ...counted.map(({ label }) => samples.get(label.key) ?? [])]);
  }

  /** Returns the phases of each chain. Their `drawn.moment` is their time in it. */
  *sampleChains(chains: readonly WantedChain[], mayReduce = true): Sampling<FinishedSample[][]> {
    const { scenario, lengths, times } = this;
    const placed = chains.map(({ references, seed, gaps = [], eventsMax, at = references[0].drawn.moment }) => {
      const wanted = references.map(({ drawn: { disturbances } }, i) => ({
        disturbances,
        gap: Math.max(lengths.tail, gaps[i] ?? 0, ...disturbances.map(({ type }) => times.of(type).memory)),
      }));
      const phases = placePhases(wanted, at).map((phase, i) => ({
        ...phase,
        hasWaited: references[i].outcome?.hasWaited,
      }));
      const shares = references
        .filter(({ drawn }) => drawn.disturbances.length > 0)
        .map(({ drawn, task }) => task?.loadShare ?? this.loadOf(drawn).loadShare);
      const loadShare = mayReduce && shares.length > 0 ? Math.max(...shares) : 1;
      const own = murmur3(`${scenario.seed}/chain/${seed}`) >>> 0;
      const { task, shift } = chainTask(this, phases, own, { ...this.loadOf(references[0].drawn), loadShare });
      return { task: { ...task, eventsMax }, shift, phases };
    });
    const outcomes = yield* this.run(placed.map(({ task }) => task));
    if (outcomes.some(({ nearLimit }) => nearLimit !== undefined)) {
      // A check has to reach its end. A rough answer keeps its budget.
      const inFull = chains.map(({ eventsMax, ...chain }, i) => ({
        ...chain,
        eventsMax: eventsMax && (this.isRough ? eventsMax : eventsMax / placed[i].task.loadShare),
      }));
      return yield* this.sampleChains(inFull, false);
    }
    return placed.map(({ task, shift, phases }, i) =>
      (outcomes[i].phases ?? []).map((outcome, at) => ({
        ...this.finish({ task, shift }, outcome),
        drawn: { ...chains[i].references[at].drawn, moment: phases[at].start },
      })),
    );
  }

  /** Forces each at the highest load. The time of the forcing itself is not measured. */
  *sampleTriggers(triggers: readonly ServiceTrigger[]): Sampling<FinishedSample[]> {
    const { scenario, lengths, rates, times } = this;
    const setting = { scenario, lengths, rates, times, schedule: scheduleOf(scenario, triggers) };
    const peak = this.levels.all[this.levels.all.length - 1].times;
    const wanted = triggers.map((trigger): WantedSample => {
      const [moment] = peak.toSorted((a, b) => a - b);
      const disturbances = [{ type: triggerType(trigger), start: moment, end: moment + trigger.length }];
      const drawn = {
        seed: murmur3(`${scenario.seed}/${trigger.name}`) >>> 0,
        run: 0,
        moment,
        disturbances,
        parts: [],
        size: 1,
      };
      return {
        name: trigger.name,
        drawn,
        place: () => {
          const { task, shift } = episodeTask(setting, drawn, { ...this.loadOf(drawn), loadShare: 1 });
          const start = task.end + reachOf(scenario);
          const endless = {
            scenario: { ...task.scenario, duration: start + lengths.tail },
            horizon: Number.MAX_SAFE_INTEGER,
          };
          return { task: { ...task, ...endless, start, end: start, repeatsMax: 1 }, shift };
        },
      };
    });
    return (yield* this.make([wanted]))[0];
  }

  /** `samples`: those of each level of steady time, and then those of each stratum. */
  private estimationOf(counted: readonly CountedStratum[], samples: readonly FinishedSample[][]): Estimation {
    const { scenario, schedule, episodes } = this;
    const levels = this.levels.all;
    const steady = levels.map(
      ({ key, share }, i): Stratum => ({
        key,
        name: names.steady,
        sort: names.steady,
        order: 0,
        count: share * toSeconds(scenario.duration),
        size: 1,
        length: 1,
        shared: 0,
        outage: 0,
        byGroup: new Array<number>(GROUPS).fill(1),
        samples: samples[i],
      }),
    );
    const ofEpisodes = counted.map(({ label, count, length, shared, outage, sizes: byGroup }, i): Stratum => {
      const size = byGroup.reduce((sum, each) => sum + each);
      return {
        ...label,
        needsFullLoad: this.needFullLoad.has(label.key),
        fullLoadBecause: this.whyFull(label, samples[levels.length + i]),
        count: count / episodes.runs,
        size: size / count,
        length: toSeconds(length / count),
        shared: toSeconds(shared / count),
        outage: toSeconds(outage / count),
        byGroup: [...byGroup].map((each) => (GROUPS * each) / size),
        samples: samples[levels.length + i],
      };
    });
    return new Estimation({
      scenario,
      schedule,
      episodes,
      strata: [...steady, ...ofEpisodes],
      outcomes: [...this.outcomes],
      events: this.events,
    });
  }

  private *make(wanted: readonly (readonly WantedSample[])[], eventsMax?: number): Sampling<FinishedSample[][]> {
    const isMissing = ({ name }: WantedSample): boolean =>
      !this.finished.has(name) || (eventsMax === undefined && this.finished.get(name)?.outcome.isCut === true);
    const missing = wanted.flat().filter(isMissing);
    const placed = missing.map(({ place }) => place());
    const outcomes = yield* this.run(
      placed.map(({ task }) => (eventsMax === undefined ? task : { ...task, eventsMax })),
    );
    for (const [i, { name }] of missing.entries()) this.finished.set(name, this.finish(placed[i], outcomes[i]));
    return wanted.map((own) =>
      own.map(({ name, drawn }) => ({ ...(this.finished.get(name) as FinishedSample), drawn })),
    );
  }

  /** It is part of a sample's name, since a sample is void if it began before the system had recovered from its history. */
  private historyStart(drawn: DrawnSample): number | undefined {
    return historyOf(this, drawn, 0, this.lengths.tail)[0]?.start;
  }

  private wantedSteady(level: LoadLevel, sizes: SampleSizes): WantedSample[] {
    const { scenario, lengths, levels } = this;
    const isBusy = reducibleShare(scenario) < 1;
    const first = STEADY_PILOT[isBusy ? 'ifBusy' : levels.all.length > 1 ? 'ofSeveral' : 'ofOne'];
    // All samples of a busy system are large.
    const small = Math.max(first, isBusy ? 0 : (sizes.get(smallKey(level.key)) ?? 0));
    return drawSteady(level, Math.max(first, sizes.get(level.key) ?? 0), scenario.seed).map((drawn, i) => ({
      name: `${level.key} ${i} ${i < small} ${lengths.lead} ${this.historyStart(drawn)}`,
      drawn: first <= i && i < small ? { ...drawn, staysSmall: true } : drawn,
      place: () => steadyTask(this, drawn, i >= small),
    }));
  }

  private finish({ task, shift }: PlacedTask, outcome: SampleOutcome): Omit<FinishedSample, 'drawn'> {
    return { task, outcome, levels: this.levels.sharesIn(shift + outcome.window.from, shift + outcome.window.to) };
  }

  private wantedEpisode(drawn: DrawnSample, stratum: StratumLabel): WantedSample {
    const needsFullLoad = [stratum, ...drawn.parts].some(({ key }) => this.needFullLoad.has(key));
    const hasTrial = stratum.order > 1 || drawn.disturbances.every(({ type }) => type.isRoutine);
    const failing = hasTrial && !this.failedTrial.has(stratum.key) ? 'none' : this.failing();
    const load = { ...this.loadOf(drawn, failing), ...(needsFullLoad && { loadShare: 1 }) };
    return {
      name: `${drawn.seed} ${drawn.moment} ${drawn.disturbances.length} ${load.loadShare} ${this.historyStart(drawn)}`,
      drawn,
      place: () => episodeTask(this, drawn, load),
    };
  }

  private loadOf(drawn: DrawnSample, failing = this.failing()): EpisodeLoad {
    const { scenario, pilot } = this;
    const loadShare = loadShareOf(scenario, drawn.disturbances, failing, this.callRates());
    // A cache that has not settled after the boot loses no request, but may make too many or too few slow.
    const isClean = pilot.every((outcome) => outcome.isClean) && !(hasCaches(scenario) && mayHaveSlowMisses(pilot));
    const background = meanOf(pilot, ({ outages }) => outages?.failedAttempts ?? 0);
    return { loadShare, isClean, background, usual: highestLevels(pilot) };
  }
}

/** Whether these samples of steady time miss the objective, and cache misses may be the reason. */
function mayHaveSlowMisses(outcomes: readonly SampleOutcome[]): boolean {
  if (!outcomes.some(({ amounts }) => amounts.bad > 0)) return false;
  const counts = outcomes.flatMap(({ slow }) => slow ?? []);
  if (counts.length < outcomes.length) return true;
  return areMissesSlow({
    simulated: sumOf(counts, ({ simulated }) => simulated),
    blamed: sumOf(counts, ({ blamed }) => blamed),
    background: sumOf(counts, ({ background }) => background),
  });
}

function highestLevels(outcomes: readonly SampleOutcome[]): UsualLevels {
  const ratios = outcomes.flatMap(({ levels }) => Object.entries(levels.ratios)).sort((a, b) => a[1] - b[1]);
  return { ratios: Object.fromEntries(ratios), backlog: Math.max(...outcomes.map(({ levels }) => levels.backlog)) };
}
