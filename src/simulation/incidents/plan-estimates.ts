/**
 * The control flow of an estimate by incidents, as a generator that hands out rounds of runs and takes their outcomes. It is pure, so the
 * result does not depend on how or in which order the runs of a round are made. docs/design/incidents.md has the method.
 *
 *   list-incidents.ts ─▶ pilot ─▶ add the overlaps that can matter ─▶ allocate by variance and cost ─▶ until precise enough
 */

import { toSeconds } from '../../core/time.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { pilotSize, reviewOverlaps, wantedSizes, wantsPeak } from './allocate.ts';
import {
  AT_PEAK,
  type DrawnSample,
  drawOverlap,
  drawSingle,
  drawSteady,
  onsetOf,
  probeInterval,
  taskOf,
} from './draw-sample.ts';
import { Estimation, type FinishedSample, type Stratum } from './estimation.ts';
import { listIncidents } from './list-incidents.ts';
import { obstacles } from './messages.ts';
import { agreeInOnset, classesToCheck, isReduced, loadShareOf } from './reduce-load.ts';
import { runSample, type SampleOutcome, type SampleTask } from './run-sample.ts';
import type { SingleClass } from './single-classes.ts';
import { sumOf } from './sums.ts';
import { unseenTimeouts } from './unseen-timeouts.ts';

export interface EstimateGoal {
  /** The wanted margin in nines. */
  readonly precision: number;
  /** No round begins after this many samples of a scenario. */
  readonly samplesMax: number;
  /** The first scenario is a baseline. The others need not be known more closely than it is, in seconds of downtime. */
  readonly hasBaseline?: boolean;
}

export const USUAL_GOAL: EstimateGoal = { precision: 0.1, samplesMax: 400 };

/** One estimation for each scenario, or why the method does not apply, as a clause. */
export type Estimations = readonly Estimation[] | string;

export type EstimatePlan = Generator<readonly SampleTask[], Estimations, readonly SampleOutcome[]>;

/** Several scenarios are variants of one. Classes with the same key get the same samples in all of them. */
export function* planEstimates(scenarios: readonly Scenario[], goal: EstimateGoal): EstimatePlan {
  const { precision, samplesMax, hasBaseline } = goal;
  const estimations: Estimation[] = [];
  for (const scenario of scenarios) {
    const singles = listIncidents(scenario);
    if (typeof singles === 'string') return singles;
    estimations.push(new Estimation(scenario, singles, hasBaseline ? estimations[0] : undefined));
  }
  const sizes = new Map<string, number>();
  const want = (key: string, size: number): void => void sizes.set(key, Math.max(size, sizes.get(key) ?? 0));
  const grow = (pick: (estimation: Estimation) => readonly Stratum[]): PlannedSample[] => {
    for (const estimation of estimations)
      for (const stratum of pick(estimation)) want(stratum.key, pilotSize(estimation, stratum));
    return estimations.flatMap((each) => pick(each).flatMap((stratum) => missingSamples(each, stratum, sizes)));
  };

  // The steady state shows how near each incident comes to saturation.
  const unsteady = (yield* makeSamples(grow(({ steady }) => [steady]))) ?? estimations.map(tippingOf).find(Boolean);
  if (unsteady !== undefined) return unsteady;
  for (;;) {
    const round = grow(({ strata }) => strata);
    if (round.length === 0) return estimations;
    const obstacle = yield* makeSamples(round);
    if (obstacle !== undefined) return obstacle;
    if (!(yield* checkReductions(estimations))) continue;

    for (const estimation of estimations) estimation.unseenShare = unseenTimeouts(estimation);
    const reviews = estimations.map((estimation) => reviewOverlaps(estimation, precision));
    if (estimations.some(({ strata }) => sumOf(strata, ({ samples }) => samples.length) >= samplesMax))
      return estimations;
    const added = new Set(reviews.flatMap(({ wanted }) => wanted.map(({ key }) => key)));
    estimations.forEach((estimation, i) => {
      for (const loss of added.size === 0 ? estimation.losses : [])
        for (const [key, size] of wantedSizes(estimation, loss, precision)) want(key, size);
      for (const overlap of reviews[i].all) {
        const { key, name, count } = overlap;
        if (added.has(key) && !estimation.classes.has(key))
          estimation.classes.set(key, { key, name, count, overlap, samples: [] });
      }
    });
  }
}

type Round = Generator<readonly SampleTask[], string | undefined, readonly SampleOutcome[]>;

/** Adds the samples to their strata. Returns an obstacle if one has not returned to the steady state. */
function* makeSamples(round: readonly PlannedSample[]): Round {
  if (round.length === 0) return undefined;
  const outcomes = yield round.flatMap(({ runs }) => runs.map(({ task }) => task));
  let next = 0;
  for (const { estimation, stratum, index, runs, ...sample } of round) {
    const finished = { ...sample, runs: runs.map((run) => ({ ...run, outcome: outcomes[next++] })) };
    if (!finished.runs.every(({ outcome }) => outcome.hasReturned))
      return sample.parts.length === 0 ? obstacles.unsteady : obstacles.noReturn(stratum.name);
    if (index === AT_PEAK) stratum.atPeak = finished;
    else stratum.samples.push(finished);
    estimation.changed();
  }
  return undefined;
}

/** The prediction from one small sample is rough, so a share of them must agree. */
const TIPPING_SHARE = 1 / 4;

function tippingOf({ steady: { samples } }: Estimation): string | undefined {
  const services = samples.flatMap(({ runs }) => runs[0].outcome.mayTip ?? []);
  return services.length >= TIPPING_SHARE * samples.length ? obstacles.mayTip(services[0]) : undefined;
}

/** Checks each estimation once, and returns whether all passed. One that fails loses its reduced samples, and gets no further ones. */
function* checkReductions(
  estimations: readonly Estimation[],
): Generator<readonly SampleTask[], boolean, readonly SampleOutcome[]> {
  const checks = estimations
    .filter(({ strata }) => strata.every(({ onsets }) => onsets === undefined))
    .flatMap((estimation) =>
      classesToCheck(estimation).map((stratum) => {
        const single = stratum.single as SingleClass;
        const tasks = [loadShareOf(estimation, [single]), 1].map((share) =>
          onsetOf(estimation.scenario, single, share),
        );
        return { estimation, stratum, single, tasks };
      }),
    );
  if (checks.length === 0) return true;
  const outcomes = yield checks.flatMap(({ tasks }) => tasks);
  const failed = checks.filter(({ estimation, stratum, single, tasks: [reduced] }, i) => {
    stratum.onsets = outcomes.slice(2 * i, 2 * i + 2);
    const units = { down: toSeconds(probeInterval(reduced.scenario)), lost: 1 / reduced.loadShare };
    return !agreeInOnset(estimation.scenario, single, stratum.onsets, units);
  });
  for (const { estimation } of failed) {
    estimation.isReducible = false;
    for (const stratum of estimation.strata.filter(isReduced))
      Object.assign(stratum, { samples: [], atPeak: undefined });
    estimation.changed();
  }
  return failed.length === 0;
}

/** Makes the runs of a plan one by one, in this thread. */
export function followPlan(plan: EstimatePlan): Estimations {
  let step = plan.next([]);
  while (!step.done) step = plan.next(step.value.map(runSample));
  return step.value;
}

interface PlannedSample extends Omit<FinishedSample, 'runs'> {
  readonly estimation: Estimation;
  readonly stratum: Stratum;
  readonly index: number;
  readonly runs: readonly { readonly sign: number; readonly task: SampleTask }[];
}

function missingSamples(estimation: Estimation, stratum: Stratum, sizes: ReadonlyMap<string, number>): PlannedSample[] {
  const { key, samples, single, overlap } = stratum;
  const atPeak = samples.length === 0 && (overlap ?? single) && wantsPeak(estimation, single);
  const indices = Array.from({ length: (sizes.get(key) ?? 0) - samples.length }, (_, i) => samples.length + i);
  return [...(atPeak ? [AT_PEAK] : []), ...indices].map((index) => planSample(estimation, stratum, index));
}

/** Up to this share of the time in its parts, the overlaps inside an overlap are too rare to need subtracting. */
const NESTED_SHARE_MAX = 0.02;

function planSample(estimation: Estimation, stratum: Stratum, index: number): PlannedSample {
  const { scenario } = estimation;
  const { single, overlap } = stratum;
  const drawn = single
    ? drawSingle(scenario, single, index, estimation.singles)
    : overlap
      ? drawOverlap(scenario, overlap, index, (part) => estimation.lengthOf(part))
      : drawSteady(scenario, index);
  const parts = drawn.parts.map(({ of }) => of);
  const load = { loadShare: loadShareOf(estimation, parts), involved: parts, isClean: estimation.isClean };
  const activeShare = (): number =>
    sumOf([...new Set(parts)], (part) => (part.count * estimation.lengthOf(part)) / scenario.duration);
  // Incidents in an overlap are longer than others, unless all have the same length. The means would then be too small.
  const needsSubsets =
    overlap !== undefined &&
    (parts.some(({ lengths }) => !lengths.isConstant) || (parts.length > 2 && activeShare() > NESTED_SHARE_MAX));
  const amounts = ['lost', 'slow', ...estimation.losses.map(({ amount }) => amount)];
  const losesNothing = ({ runs: [{ outcome }] }: FinishedSample): boolean =>
    amounts.every((amount) => !outcome.amounts[amount]);
  const isHarmless = ({ parts: [{ of }, other] }: DrawnSample): boolean =>
    other === undefined && estimation.strataOf(of).every(({ samples }) => samples.every(losesNothing));
  const runs = (needsSubsets ? subsetsOf(drawn).filter((subset) => !isHarmless(subset)) : [drawn]).map((subset) => ({
    sign: (parts.length - subset.parts.length) % 2 === 0 ? 1 : -1,
    task: taskOf(scenario, subset, index, load),
  }));
  return {
    estimation,
    stratum,
    index,
    runs,
    drawn,
    parts,
    weight: drawn.weight,
    subtractsMeans: overlap !== undefined && !needsSubsets,
  };
}

/** The terms of inclusion and exclusion, with the whole sample first. */
function subsetsOf(sample: DrawnSample): DrawnSample[] {
  const all = (1 << sample.parts.length) - 1;
  return Array.from({ length: all }, (_, i) => ({
    ...sample,
    parts: sample.parts.filter((_, part) => ((all - i) >> part) & 1),
  }));
}
