/**
 * The control flow of an estimate by incidents, as a generator that hands out rounds of runs and takes their outcomes. It is pure, so the
 * result does not depend on how or in which order the runs of a round are made. docs/design/incidents.md has the method.
 *
 *   find the steady state ─▶ count the episodes ─▶ sample incidents ─▶ add the overlaps that can matter ─▶ allocate by variance and cost ─▶ check
 *                                  ▲                                                                              │
 *                                  └────────── a recovery took longer, or the counts are too rough ───────────────┘
 */

import type { Obstacle } from '../../../engine/measure/estimate-result.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { findSteadyState, whyBurstsAreMissed, whyNoReturn } from './check/check-assumptions.ts';
import { checkChain } from './check/check-chain.ts';
import { checkTriggerCosts, checkTriggerRecovery } from './check/check-triggers.ts';
import { whyCrowded, whyNoEpisodes } from './check/obstacles.ts';
import { GROUPS } from './count/episode-counts.ts';
import {
  fullLoadKey,
  needsMoreRuns,
  overlapSizes,
  pilotSizes,
  type SampleSizes,
  wantedSizes,
} from './sample/allocate.ts';
import { IncidentSampler, type Sampling, unlessTooCostly } from './sample/incident-sampler.ts';
import { trySample } from './sample/run-sample.ts';
import { smallAsIn } from './sample/small-samples.ts';
import { Estimation } from './summarize/estimation.ts';
import { meanOf, sumOf } from './sums.ts';

export interface EstimateGoal {
  /** The wanted margin in nines. */
  readonly precision: number;
  /** No round begins after this many samples of a scenario. */
  readonly samplesMax: number;
  /** No samples are added for precision after this many events of a scenario. Absent: no limit. */
  readonly eventsMax?: number;
  /** The first scenario is a baseline. The others need not be known more closely than it is, in seconds of downtime. */
  readonly hasBaseline?: boolean;
  /** Gets the unchecked estimates after each round. With it, a single scenario begins with a round that cuts its costly samples short. */
  onRound?(estimations: readonly Estimation[]): void;
}

export const USUAL_GOAL: EstimateGoal = { precision: 0.1, samplesMax: 400 };

/** One estimation for each scenario, or why the method does not apply. */
export type Estimations = readonly Estimation[] | Obstacle;

export const isObstacle = (outcome: Estimations | Estimation): outcome is Obstacle => 'reason' in outcome;

export type EstimatePlan = Sampling<Estimations>;

/** The disturbances that are drawn: the range of the first count, the factor from one count to the next, and the limit. */
const DRAWS = { firstMin: 40_000, firstMax: 160_000, growth: 4, most: 3_000_000 };
/** A sample of the first round may take this many events, or this many times those of a sample of steady time. It has at most so many overlaps. */
const FIRST_ROUND = { events: 300_000, ofSteady: 30, overlaps: 6 };
/** If steady time costs this many events a sample, the first round is made in parts. The first has that many strata, and each doubles them. */
const COSTLY = { events: 100_000, strata: 2 };
/** The chance of reaching a target needs this many runs. */
const RUNS_MIN = 100;

/** Several scenarios are variants of one. They have the same drawn runs, and strata with the same key get the same number of samples. */
export const planEstimates = (scenarios: readonly Scenario[], goal: EstimateGoal): EstimatePlan =>
  unlessTooCostly(estimateAll(scenarios, goal));

function* estimateAll(scenarios: readonly Scenario[], goal: EstimateGoal): EstimatePlan {
  const refusal = scenarios.map(whyNoEpisodes).find(Boolean);
  if (refusal !== undefined) return { reason: refusal };
  const samplers = scenarios.map((scenario) => new IncidentSampler(scenario));
  const unsteady = (yield* inParallel(samplers.map(prepare))).find(Boolean);
  if (unsteady !== undefined) return unsteady;

  const estimations = yield* sampleToPrecision(samplers, goal);
  if (isObstacle(estimations)) return estimations;
  const checked = yield* inParallel(samplers.map((sampler, i) => check(sampler, estimations[i])));
  return checked.find(isObstacle) ?? (checked as Estimation[]);
}

/** Returns an obstacle if the system has no steady state, or leaves it by chance. */
function* prepare(sampler: IncidentSampler): Sampling<Obstacle | undefined> {
  const reason = yield* findSteadyState(sampler);
  return reason === undefined ? yield* checkTriggerRecovery(sampler) : { reason };
}

function* sampleToPrecision(samplers: readonly IncidentSampler[], goal: EstimateGoal): EstimatePlan {
  const { precision, samplesMax, eventsMax = Infinity, hasBaseline, onRound } = goal;
  const work = Math.max(...samplers.map((sampler) => sampler.workOfRun()));
  // A disturbance costs about as much as an event. Where samples are dear, a large first count saves choosing them again.
  const spent = sumOf(samplers[0].outcomes, ({ events }) => events);
  const first = Math.max(DRAWS.firstMin, Math.min(DRAWS.firstMax, spent));
  const runs = [GROUPS * Math.ceil(first / work / GROUPS)];
  const sizes: SampleSizes = new Map();
  if (onRound !== undefined && samplers.length === 1) yield* sampleFirstRound(samplers[0], runs[0], onRound);
  for (;;) {
    const sampled = yield* inParallel(samplers.map((sampler) => sampleSoundly(sampler, runs, sizes)));
    const obstacle = sampled.find(isObstacle);
    if (obstacle !== undefined) return obstacle;
    const estimations = sampled as Estimation[];
    onRound?.(estimations);
    const baseline = hasBaseline ? estimations[0] : undefined;
    const grows = (wanted: typeof wantedSizes): boolean =>
      estimations.map((estimation) => raise(sizes, wanted(estimation, precision, baseline))).includes(true);
    if (grows(pilotSizes)) continue;
    if (estimations.some(({ strata }) => sumOf(strata, ({ samples }) => samples.length) >= samplesMax))
      return estimations;
    if (grows(overlapSizes)) continue;
    const isSpent = samplers.some(({ outcomes }) => sumOf(outcomes, ({ events }) => events) >= eventsMax);
    const drawn = runs[runs.length - 1];
    const isRough =
      drawn < RUNS_MIN || estimations.some((estimation) => needsMoreRuns(estimation, precision, baseline));
    const affordsMoreRuns = DRAWS.growth * drawn * work <= DRAWS.most;
    if (isRough && affordsMoreRuns) runs.push(DRAWS.growth * drawn);
    else if (isSpent || !grows(wantedSizes)) return estimations;
  }
}

/**
 * Estimates a variant of `baseline` from the same drawn runs and as many samples of each stratum, so that the two are paired. Only strata
 * that the baseline lacks get further samples. Returns why the method does not apply, if it does not. An estimate that is not
 * to be reported needs no `isChecked`.
 */
export const planEstimateLike = (...given: Parameters<typeof estimateLike>): Sampling<Estimation | Obstacle> =>
  unlessTooCostly(estimateLike(...given));

function* estimateLike(
  scenario: Scenario,
  baseline: Estimation,
  goal: EstimateGoal,
  isChecked = true,
): Sampling<Estimation | Obstacle> {
  const refusal = whyNoEpisodes(scenario);
  if (refusal !== undefined) return { reason: refusal };
  const sampler = new IncidentSampler(scenario);
  const unsteady = yield* prepare(sampler);
  if (unsteady !== undefined) return unsteady;
  const sampled = baseline.strata.filter(({ samples }) => samples.length > 0);
  const sizes: SampleSizes = new Map(sampled.map(({ key, samples }) => [key, samples.length]));
  for (const { key } of sampled) sizes.set(fullLoadKey(key), 1);
  raise(sizes, new Map(baseline.steady.map(smallAsIn)));
  for (;;) {
    const estimation = yield* sampleSoundly(sampler, baseline.data.episodes.steps, sizes);
    if (isObstacle(estimation)) return estimation;
    if (raise(sizes, pilotSizes(estimation))) continue;
    const isSpent = sumOf(estimation.strata, ({ samples }) => samples.length) >= goal.samplesMax;
    if (isSpent || !raise(sizes, overlapSizes(estimation, goal.precision, baseline)))
      return isChecked ? yield* check(sampler, estimation) : estimation;
  }
}

/** One sample of each stratum of incidents, and of the overlaps whose predicted outage could be most of the loss. */
function* sampleFirstRound(
  sampler: IncidentSampler,
  runs: number,
  onRound: NonNullable<EstimateGoal['onRound']>,
): Sampling<void> {
  sampler.episodes.extend(runs);
  const ofSteady = meanOf(sampler.outcomes, ({ events }) => events);
  const eventsMax = Math.max(FIRST_ROUND.events, FIRST_ROUND.ofSteady * ofSteady);
  const incidents = [...sampler.episodes.strata.values()]
    .filter(({ label }) => label.order === 1)
    .sort((a, b) => b.count - a.count);
  const handOver = (estimation: Estimation): void => {
    if (whyNoReturn(estimation) === undefined) onRound([estimation]);
  };
  for (let part = COSTLY.strata; ofSteady >= COSTLY.events && part < incidents.length; part *= 2)
    handOver(yield* sampler.sample(new Map(incidents.slice(part).map(({ label }) => [label.key, 0])), eventsMax));
  const first = yield* sampler.sample(new Map(), eventsMax);
  const seconds = (first.total(first.headline) / first.whole(first.headline)) * first.total('seconds');
  const overlaps = first.unsampled
    .filter(({ count, outage }) => count * outage > seconds / FIRST_ROUND.overlaps)
    .sort((a, b) => b.count * b.outage - a.count * a.outage)
    .slice(0, FIRST_ROUND.overlaps);
  handOver(yield* sampler.sample(new Map(overlaps.map(({ key }) => [key, 1])), eventsMax));
}

/** The experiments that need no declarations. Returns an obstacle if one fails. */
function* check(sampler: IncidentSampler, estimation: Estimation): Sampling<Estimation | Obstacle> {
  const missed = whyBurstsAreMissed(estimation);
  if (missed !== undefined) return { reason: missed, rulesOutFastForward: true };
  const [triggers, incidents] = yield* inParallel([
    checkTriggerCosts(sampler, estimation),
    checkChain(sampler, estimation),
  ]);
  if (typeof triggers !== 'number') return triggers;
  if (typeof incidents !== 'number') return incidents;
  return new Estimation({ ...estimation.data, outcomes: sampler.outcomes, checked: { incidents, triggers } });
}

/** Returns whether a size has grown. */
function raise(sizes: SampleSizes, wanted: SampleSizes): boolean {
  const larger = [...wanted].filter(([key, size]) => size > (sizes.get(key) ?? 0));
  for (const [key, size] of larger) sizes.set(key, size);
  return larger.length > 0;
}

/** Samples again until no sample contradicts the recovery times. `runs`: the steps in which the number of drawn runs grows. */
function* sampleSoundly(
  sampler: IncidentSampler,
  runs: readonly number[],
  sizes: SampleSizes,
): Sampling<Estimation | Obstacle> {
  for (;;) {
    for (const count of runs) if (count > sampler.episodes.runs) sampler.episodes.extend(count);
    const estimation = yield* sampler.sample(sizes);
    const reason = whyNoReturn(estimation);
    if (reason !== undefined) return { reason };
    const incidents = estimation.strata.flatMap(({ order, samples }) => (order === 1 ? samples : []));
    if (!sampler.learnRecoveries(incidents)) return estimation;
    const crowded = whyCrowded(sampler.scenario, sampler.times);
    if (crowded !== undefined) return { reason: crowded };
  }
}

/** Hands out the runs of several steps in common rounds. */
export function* inParallel<Value>(all: readonly Sampling<Value>[]): Sampling<Value[]> {
  let steps = all.map((each) => each.next([]));
  while (steps.some(({ done }) => !done)) {
    const outcomes = [...(yield steps.flatMap((step) => (step.done ? [] : step.value)))];
    steps = steps.map((step, i) => (step.done ? step : all[i].next(outcomes.splice(0, step.value.length))));
  }
  return steps.map(({ value }) => value as Value);
}

/** Makes the runs of a plan one by one, in this thread. */
export function followPlan<Value>(plan: Sampling<Value>): Value {
  let step = plan.next([]);
  while (!step.done) step = plan.next(step.value.map(trySample));
  return step.value;
}
