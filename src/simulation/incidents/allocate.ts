/** Decides which classes get further samples. */

import { ln } from '../../core/maths/ln.ts';
import { hasLoadCycle } from './draw-sample.ts';
import type { Estimation, Stratum, WatchedLoss } from './estimation.ts';
import { type OverlapClass, overlapClasses } from './overlap-classes.ts';
import { reducibleShare, strainsOf } from './reduce-load.ts';
import type { SingleClass } from './single-classes.ts';
import { meanOf, sumOf } from './sums.ts';
import { steadyRequests } from './unseen-timeouts.ts';

/** The first samples of a class. Among `many` peers, the others show how much a sample varies. */
const PILOT = {
  usual: 3,
  amongMany: 1,
  many: 5,
  overlap: 2,
  overlapOfPlaces: 12,
  steady: 4,
  steadyIfBusy: 1,
  steadyInCycle: 8,
};
/** An incident that leaves servers this busy may start a retry storm only now and then, so its class gets more samples. */
const STRAINED = { utilization: 0.7, samples: 16 };
/** A class with this share of the loss gets that many samples, since fewer may all have the same of two outcomes. */
const DOMINANT = { share: 0.25, samples: 6 };
/** The steady state is sampled for timeouts that its latencies suggest, up to these sizes, and down to this share of the requests. */
const UNSEEN = { samples: 32, requests: 250_000, share: 1e-9 };
/** A class grows by at most this factor in a round, since its variance was itself estimated. */
const GROWTH_MAX = 3;
/** The allocation aims at this share of the allowed variance, so that few rounds end just short of it. */
const AIM = 0.85;
/** The overlaps that are not simulated may cost this share of the estimate at worst, and this share of the wanted margin. */
const UNSIMULATED = { ofEstimate: 0.04, ofMargin: 1 / 3 };
/** The misses of an objective are measured as precisely as if they used at least this share of its budget. */
const BUDGET_SHARE = 0.1;
/** Overlaps are added in rounds, since one of them may raise the estimate so far that the others do not matter. */
const OVERLAPS = { inRound: 4, all: 48 };

/** Whether a class gets a sample at the peak of the load. A periodic class never meets other loads than its own. */
export const wantsPeak = ({ scenario }: Estimation, single: SingleClass | undefined): boolean =>
  hasLoadCycle(scenario) && single?.times === undefined;

/** Zones and racks are not interchangeable: only some of their combinations may be fatal, so the pilot goes through them. */
function overlapPilot({ combinations }: OverlapClass): number {
  const sizes = combinations.map(({ parts }) =>
    parts.some(({ reach, members }) => members > 1 && reach.machines !== 'one')
      ? parts.reduce((product, { members }) => product * members, 1)
      : 0,
  );
  return Math.min(
    PILOT.overlapOfPlaces,
    sizes.reduce((a, b) => Math.max(a, b), PILOT.overlap),
  );
}

export function pilotSize(estimation: Estimation, stratum: Stratum): number {
  const { single, overlap } = stratum;
  const { scenario } = estimation;
  if (overlap !== undefined) return overlapPilot(overlap);
  if (single === undefined) {
    if (hasLoadCycle(scenario)) return PILOT.steadyInCycle;
    // The start of a sample of a busy system alone has many thousands of requests.
    const amounts = ['lost', ...estimation.losses.map(({ amount }) => amount)];
    const isClean = stratum.samples.every(({ runs }) => amounts.every((amount) => !runs[0].outcome.amounts[amount]));
    return reducibleShare(scenario) < 1 && isClean ? PILOT.steadyIfBusy : PILOT.steady;
  }
  const strains = strainsOf(estimation, [single]);
  if (strains.some(({ lost, utilization }) => lost > 0 && utilization >= STRAINED.utilization)) return STRAINED.samples;
  if (estimation.peersOf(stratum).length >= PILOT.many) return PILOT.amongMany;
  return wantsPeak(estimation, single) ? PILOT.usual - 1 : PILOT.usual;
}

/** The loss that errors are relative to. One that is far below its budget, or below that of the baseline, need not be known precisely. */
function scaleOf(estimation: Estimation, { amount, budget, whole }: WatchedLoss): number {
  const { baseline } = estimation;
  const before = baseline?.losses.find((loss) => loss.amount === amount);
  const ofBaseline = baseline && before ? (baseline.total(amount) / before.whole) * whole : 0;
  return Math.max(estimation.total(amount), BUDGET_SHARE * budget, ofBaseline);
}

/** The share of the time that may go unmeasured, by overlaps and by unseen timeouts each. */
function toleratedShare(estimation: Estimation, loss: WatchedLoss, precision: number): number {
  const ofEstimate = Math.min(UNSIMULATED.ofEstimate, UNSIMULATED.ofMargin * precision * ln(10));
  return (ofEstimate * scaleOf(estimation, loss)) / loss.whole;
}

/** Updates the exposure that is not simulated, and returns all overlaps, and those of them that have to be simulated next. */
export function reviewOverlaps(
  estimation: Estimation,
  precision: number,
): { readonly all: readonly OverlapClass[]; readonly wanted: readonly OverlapClass[] } {
  const { singles, scenario, classes } = estimation;
  const all = overlapClasses(singles, scenario.duration, (single) => estimation.lengthOf(single));
  const open = all.filter(({ key }) => !classes.has(key));
  estimation.unsimulatedExposure = sumOf(open, ({ exposure }) => exposure);
  const tolerated = Math.min(...estimation.losses.map((loss) => toleratedShare(estimation, loss, precision)));
  let excess = estimation.unsimulatedExposure - tolerated;
  const room = Math.min(OVERLAPS.inRound, OVERLAPS.all - (all.length - open.length));
  const wanted: OverlapClass[] = [];
  for (const overlap of open) {
    if (excess <= 0 || wanted.length >= room) break;
    wanted.push(overlap);
    excess -= overlap.exposure;
  }
  return { all, wanted };
}

/**
 * Neyman's allocation with costs: the samples of a class are in proportion to count × standard deviation / √cost, and as many as the
 * precision needs. The cost is in events, so that the result does not depend on the machine. None grows once the precision is reached.
 */
export function wantedSizes(estimation: Estimation, loss: WatchedLoss, precision: number): Map<string, number> {
  const { headline, strata, steady } = estimation;
  const { amount, whole, budget, unseenShare } = loss;
  const sizes = new Map<string, number>();
  const maySampleSteady = steady.samples.length < UNSEEN.samples && steadyRequests(estimation) < UNSEEN.requests;
  const mayBeUnseen = Math.max(
    toleratedShare(estimation, loss, precision),
    (BUDGET_SHARE * budget) / whole,
    UNSEEN.share,
  );
  // Behind a queue, clients often lose nothing. There is then no interval of theirs to narrow, and the question is the queue's objective.
  const isMoot = amount === headline && estimation.losses.length > 1 && estimation.total(amount) === 0;
  if (maySampleSteady && !isMoot && unseenShare > mayBeUnseen)
    return sizes.set(steady.key, Math.min(UNSEEN.samples, 2 * steady.samples.length));
  const { mean, high, quantile, margin: reached } = estimation.interval(amount);
  const scale = scaleOf(estimation, loss);
  for (const stratum of estimation.classes.values())
    if (stratum.count * estimation.mean(stratum, amount) > DOMINANT.share * scale)
      sizes.set(stratum.key, DOMINANT.samples);
  const margin = precision * ln(10);
  const isPrecise =
    amount === headline && scale === mean
      ? (estimation.precision() ?? Infinity) <= precision
      : (amount === headline ? high - mean : reached) <= margin * scale;
  if (mean === 0 || isPrecise) return sizes;
  const unsimulated = amount === headline ? ((estimation.unsimulatedExposure + unseenShare) * whole) / scale : 0;
  // More samples raise the degrees of freedom, which lowers the quantile.
  const error = (scale * Math.max(margin / 2, margin - unsimulated)) / Math.min(quantile, 2.4);
  const terms = strata.map((stratum) => ({
    stratum,
    deviation: stratum.count * Math.sqrt(estimation.variance(stratum, amount)),
    root: Math.sqrt(meanOf(stratum.samples, ({ runs }) => sumOf(runs, ({ outcome }) => outcome.events))),
  }));
  // Classes that have more than their share leave a part of the variance to the others.
  let [open, allowed] = [terms, AIM * error * error];
  const sizeOf = ({ deviation, root }: (typeof terms)[number]): number =>
    ((deviation / root) * sumOf(open, (term) => term.deviation * term.root)) / allowed;
  for (;;) {
    const full = open.filter((term) => !(sizeOf(term) > term.stratum.samples.length));
    if (full.length === 0) break;
    allowed -= sumOf(full, ({ deviation, stratum }) => (deviation * deviation) / stratum.samples.length);
    open = open.filter((term) => !full.includes(term));
  }
  const grow = ({ key, samples }: Stratum, size: number): void =>
    void sizes.set(key, Math.max(sizes.get(key) ?? 0, Math.min(GROWTH_MAX * samples.length, Math.ceil(size))));
  for (const term of open) grow(term.stratum, sizeOf(term));
  if (open.length === 0 && unsimulated < margin / 2) {
    // The variance is small enough, but rests on too few samples.
    const weightOf = ({ deviation, stratum }: (typeof terms)[number]): number => deviation / stratum.samples.length;
    const { stratum } = terms.reduce((a, b) => (weightOf(b) > weightOf(a) ? b : a));
    grow(stratum, 1.5 * stratum.samples.length);
  }
  return sizes;
}
