/**
 * The control flow of an estimate by incidents, as a generator that hands out rounds of runs and takes their outcomes. It is pure, so the
 * result does not depend on how or in which order the runs of a round are made. docs/design/incidents.md has the method.
 *
 *   list-incidents.ts ─▶ pilot ─▶ add the overlaps that can matter ─▶ allocate by variance and cost ─▶ until precise enough
 */

import type { Scenario } from '../../scenario/scenario.ts';
import { pilotSize, reviewOverlaps, wantedSizes, wantsPeak } from './allocate.ts';
import { AT_PEAK, type DrawnSample, drawOverlap, drawSingle, drawSteady, taskOf } from './draw-sample.ts';
import { Estimation, type FinishedSample, type Stratum } from './estimation.ts';
import { listIncidents } from './list-incidents.ts';
import { obstacles } from './messages.ts';
import { agreesWithWhole, classesToCheck, loadShareOf, reducibleShare } from './reduce-load.ts';
import { runSample, type SampleOutcome, type SampleTask } from './run-sample.ts';
import { sumOf } from './sums.ts';

export interface EstimateGoal {
  /** The wanted margin in nines. */
  readonly precision: number;
  /** No round begins after this many samples of a scenario. */
  readonly samplesMax: number;
}

export const USUAL_GOAL: EstimateGoal = { precision: 0.1, samplesMax: 400 };

/** One estimation for each scenario, or why the method does not apply, as a clause. */
export type Estimations = readonly Estimation[] | string;

export type EstimatePlan = Generator<readonly SampleTask[], Estimations, readonly SampleOutcome[]>;

/** Several scenarios are variants of one. Classes with the same key get the same samples in all of them, and at least two. */
export function* planEstimates(scenarios: readonly Scenario[], { precision, samplesMax }: EstimateGoal): EstimatePlan {
  const estimations: Estimation[] = [];
  for (const scenario of scenarios) {
    const singles = listIncidents(scenario);
    if (typeof singles === 'string') return singles;
    estimations.push(new Estimation(scenario, singles));
  }
  const sizes = new Map<string, number>();
  const want = (key: string, size: number): void => void sizes.set(key, Math.max(size, sizes.get(key) ?? 0));
  const grow = (pick: (estimation: Estimation) => readonly Stratum[]): PlannedSample[] => {
    for (const estimation of estimations)
      for (const stratum of pick(estimation))
        want(stratum.key, Math.max(scenarios.length > 1 ? 2 : 1, pilotSize(estimation, stratum)));
    return estimations.flatMap((each) => pick(each).flatMap((stratum) => missingSamples(each, stratum, sizes)));
  };

  // The steady state shows which classes are far enough from saturation for reduced samples.
  const reducing = new Set(estimations.filter(({ scenario }) => reducibleShare(scenario) < 1));
  const unsteady = yield* makeSamples(grow((each) => (reducing.has(each) ? [each.steady] : [])));
  if (unsteady !== undefined) return unsteady;
  for (;;) {
    for (const estimation of reducing)
      for (const stratum of estimation.classes.values())
        if (stratum.samples.length === 0) stratum.loadShare = loadShareOf(estimation, stratum);
    const round = grow(({ strata }) => strata);
    if (round.length === 0) return estimations;
    const obstacle = (yield* makeSamples(round)) ?? (yield* checkReductions(reducing));
    if (obstacle !== undefined) return obstacle;
    if (estimations.some(({ strata }) => strata.some(({ samples }) => samples.length === 0))) continue;

    const reviews = estimations.map((estimation) => reviewOverlaps(estimation, precision));
    if (estimations.some(({ strata }) => sumOf(strata, ({ samples }) => samples.length) >= samplesMax))
      return estimations;
    const added = new Set(reviews.flatMap(({ wanted }) => wanted.map(({ key }) => key)));
    estimations.forEach((estimation, i) => {
      if (added.size === 0) for (const [key, size] of wantedSizes(estimation, precision)) want(key, size);
      for (const overlap of reviews[i].all) {
        const { key, name, count } = overlap;
        if (added.has(key) && !estimation.classes.has(key))
          estimation.classes.set(key, { key, name, count, overlap, samples: [], loadShare: 1 });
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
    else if (runs[0].task.loadShare > stratum.loadShare) stratum.whole = finished;
    else stratum.samples.push(finished);
    estimation.changed();
  }
  return undefined;
}

/** Checks each estimation once. One whose check fails loses its reduced samples, and leaves `reducing`. */
function* checkReductions(reducing: Set<Estimation>): Round {
  const open = [...reducing].filter(({ strata }) => strata.every(({ whole }) => whole === undefined));
  const obstacle = yield* makeSamples(
    open.flatMap((estimation) => classesToCheck(estimation).map((stratum) => planSample(estimation, stratum, 0, 1))),
  );
  for (const estimation of obstacle === undefined ? open : []) {
    const { strata } = estimation;
    if (strata.every((stratum) => !stratum.whole || agreesWithWhole(estimation, stratum, stratum.whole))) continue;
    reducing.delete(estimation);
    for (const stratum of strata.filter(({ loadShare }) => loadShare < 1))
      Object.assign(stratum, { loadShare: 1, samples: [], atPeak: undefined, whole: undefined });
    estimation.changed();
  }
  return obstacle;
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
  const { key, samples, single, overlap, loadShare } = stratum;
  const atPeak = samples.length === 0 && (overlap ?? single) && wantsPeak(estimation, single);
  const indices = Array.from({ length: (sizes.get(key) ?? 0) - samples.length }, (_, i) => samples.length + i);
  return [...(atPeak ? [AT_PEAK] : []), ...indices].map((index) => planSample(estimation, stratum, index, loadShare));
}

/** Up to this share of the time in its parts, the overlaps inside an overlap are too rare to need subtracting. */
const NESTED_SHARE_MAX = 0.02;

function planSample(estimation: Estimation, stratum: Stratum, index: number, loadShare: number): PlannedSample {
  const { scenario } = estimation;
  const { single, overlap } = stratum;
  const drawn = single
    ? drawSingle(scenario, single, index)
    : overlap
      ? drawOverlap(scenario, overlap, index, (part) => estimation.lengthOf(part))
      : drawSteady(scenario, index);
  const parts = drawn.parts.map(({ of }) => of);
  const activeShare = (): number =>
    sumOf([...new Set(parts)], (part) => (part.count * estimation.lengthOf(part)) / scenario.duration);
  // Incidents in an overlap are longer than others, unless all have the same length. The means would then be too small.
  const needsSubsets =
    overlap !== undefined &&
    (parts.some(({ lengths }) => !lengths.isConstant) || (parts.length > 2 && activeShare() > NESTED_SHARE_MAX));
  const runs = (needsSubsets ? subsetsOf(drawn) : [drawn]).map((subset) => ({
    sign: (parts.length - subset.parts.length) % 2 === 0 ? 1 : -1,
    task: taskOf(scenario, subset, index, loadShare),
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
