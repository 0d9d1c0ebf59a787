/**
 * Tests whether an incident costs the same after others as it does from a fresh start. It needs no declaration of the state that would
 * make the difference. A chain repeats incidents that have been sampled, in passes through their classes, and ends with quiet time.
 *
 *   a phase is far from all fresh samples of its class ─▶ also from fresh runs at its own time ─▶ again with another seed ─▶ no estimate
 */

import { getOrCreate } from '../../../../core/get-or-create.ts';
import { regularizedGamma } from '../../../../core/maths/regularized-gamma.ts';
import type { Obstacle } from '../../../../engine/measure/estimate-result.ts';
import { successorsOf } from '../../../../engine/service-runtime/registry.ts';
import { names, obstacles } from '../messages.ts';
import { endsByItself } from '../sample/chain.ts';
import type { IncidentSampler, Sampling } from '../sample/incident-sampler.ts';
import type { Estimation, FinishedSample, Stratum } from '../summarize/estimation.ts';
import { meanOf, sumOf, varianceOf } from '../sums.ts';
import { checkedLosses, isMaterial, resolutionOf } from './differences.ts';

/** The share of the estimate's events that the samples of the chain's phases had. The chain and its follow-up are to stay below a third. */
const COST_SHARE = 0.18;
const PHASES = { min: 6, max: 24 };
/** Two passes put every class after every other one. */
const PASSES_MIN = 2;
/** A class leads if it has this share of the loss. */
const LEADING_SHARE = 0.1;
/** A chain that costs this many times its plan is cut short. */
const OVERRUN = 2;
/** A class comes up another time only if a run has that many of it with this chance. */
const PLAUSIBLE = 0.05;
/** A phase is far from fresh samples if it lies outside their range by this share of its end, and by this many standard deviations. */
const FAR = { share: 0.5, deviations: 3 };
/** Fresh samples count if their size is within this factor of the phase's. */
const SIZE_FACTOR = 2;
/** The phases that are followed up, and the runs of each kind for each. */
const FOLLOW_UP = { phases: 3, runs: 3 };

/** The incidents of one name, whichever role or place they hit. Those move, so only the class as a whole has to keep its costs. */
interface IncidentGroup {
  readonly name: string;
  readonly services: ReadonlySet<string>;
  /** The costliest first. */
  readonly strata: readonly Stratum[];
  readonly count: number;
  /** The samples of each stratum that a chain can repeat. */
  readonly references: ReadonlyMap<Stratum, readonly FinishedSample[]>;
}

interface PlannedPhase {
  readonly group: IncidentGroup;
  readonly reference: FinishedSample;
  /** The incidents of a run, or its seconds of steady time, that come at least this late in their class. */
  readonly weight: number;
}

interface Suspicion {
  readonly index: number;
  readonly amount: string;
  readonly error: number;
}

/** The chance that a run has at least that many incidents of a class, whose number has a Poisson distribution with this `mean`. */
const poissonTail = (mean: number, least: number): number => regularizedGamma(least, mean).lower;

/** Returns an obstacle, or the number of incidents that agreed with their samples. */
export function* checkChain(sampler: IncidentSampler, estimation: Estimation): Sampling<Obstacle | number> {
  const phases = planPhases(estimation);
  if (phases.length === 1) return 0;
  const references = phases.map(({ reference }) => reference);
  const eventsMax = OVERRUN * costOf(phases);
  const [chain] = yield* sampler.sampleChains([{ references, seed: 0, eventsMax }]);
  const suspicions = chain.flatMap((sample, index) => {
    const all = checkedLosses(estimation).map((amount): Suspicion => {
      const error = errorOf(estimation, phases[index], amount, sample, []);
      return { index, amount, error: Math.abs(error) / estimation.whole(amount) };
    });
    return all.find(({ error }) => error > 0) ?? [];
  });
  const seeds = Array.from({ length: FOLLOW_UP.runs }, (_, i) => i + 1);
  let repeated: FinishedSample[][] | undefined;
  const followed = suspicions.toSorted((a, b) => b.error - a.error).slice(0, FOLLOW_UP.phases);
  const last = Math.max(...followed.map(({ index }) => index));
  // The earliest difference is nearest to its cause.
  for (const { index, amount } of followed.toSorted((a, b) => a.index - b.index)) {
    const { reference, group } = phases[index];
    const at = chain[index].drawn.moment;
    const fresh = (yield* sampler.sampleChains(seeds.map((seed) => ({ references: [reference], seed, at })))).flat();
    const errorIn = (run: readonly FinishedSample[]): number =>
      index < run.length ? errorOf(estimation, phases[index], amount, run[index], fresh) : 0;
    const error = errorIn(chain);
    if (error === 0) continue;
    repeated ??= yield* sampler.sampleChains(
      seeds.map((seed) => ({ references: references.slice(0, last + 1), seed, eventsMax })),
    );
    if (!repeated.some((other) => errorIn(other) * error > 0)) continue;
    const lossOf = ({ outcome }: FinishedSample): number => outcome.amounts[amount] ?? 0;
    const reason = obstacles.differs(group.name, amount, {
      earlier: index,
      chained: lossOf(chain[index]),
      fresh: meanOf(fresh, lossOf),
    });
    return { reason };
  }
  return chain.filter(({ drawn }) => drawn.disturbances.length > 0).length;
}

/** In events. A chain has the load of its least reduced incident throughout. */
function costOf(phases: readonly PlannedPhase[]): number {
  const samples = phases.map(({ reference }) => reference);
  const share = Math.max(...samples.map(({ drawn, task }) => (drawn.disturbances.length > 0 ? task.loadShare : 0)));
  return sumOf(samples, ({ outcome, task }) => outcome.events * Math.max(1, share / task.loadShare));
}

/** What the phase would add to the total of a run. 0 if it agrees with the fresh samples, or if that would not matter. */
function errorOf(
  estimation: Estimation,
  { group, reference, weight }: PlannedPhase,
  amount: string,
  phase: FinishedSample,
  more: readonly FinishedSample[],
): number {
  const { size } = reference.drawn;
  const alike = group.strata
    .flatMap(({ samples }) => samples)
    .filter(({ drawn }) => drawn.size <= SIZE_FACTOR * size && size <= SIZE_FACTOR * drawn.size);
  const values = [...alike, ...more].map((sample) => estimation.excess(sample, amount));
  const least = Math.min(...values);
  const most = Math.max(...values);
  const value = estimation.excess(phase, amount);
  const nearest = Math.min(most, Math.max(least, value));
  // An unfinished phase can only show that it costs more.
  if (phase.outcome.isCut && value < nearest) return 0;
  const deviation = Math.sqrt(varianceOf(values));
  const tolerance = Math.max(FAR.share * Math.abs(Math.min(nearest, value)), FAR.deviations * deviation);
  if (Math.abs(value - nearest) <= tolerance + resolutionOf(estimation, phase, amount)) return 0;
  const error = weight * (value - nearest);
  return isMaterial(estimation, amount, error) ? error : 0;
}

/** Classes that a run seldom has come last, so that they disturb no other. */
function planPhases(estimation: Estimation): PlannedPhase[] {
  const budget = COST_SHARE * sumOf(estimation.data.outcomes, ({ events }) => events);
  const groups = affordableGroups(estimation, budget);
  const rare = groups.filter(({ count }) => poissonTail(count, 1) < PLAUSIBLE);
  const last = rare.map((group) => phaseOf(group, 0));
  const phases: PlannedPhase[] = [];
  const hasRoom = (next: PlannedPhase): boolean => {
    const all = [...phases, ...last, next];
    const isAffordable = all.length <= PHASES.max && costOf(all) <= budget;
    return all.length <= PHASES.min || isAffordable;
  };
  for (let pass = 0; pass < PHASES.max; pass++) {
    for (const group of groups.filter(({ count }) => poissonTail(count, pass + 1) >= PLAUSIBLE)) {
      const phase = phaseOf(group, pass);
      if (pass < PASSES_MIN || hasRoom(phase)) phases.push(phase);
    }
  }
  const { steady } = estimation;
  const quiet: PlannedPhase = {
    group: { name: names.steady, services: new Set(), strata: steady, count: 1, references: new Map() },
    reference: steady[0].samples[0],
    weight: estimation.total('seconds') / 2,
  };
  return [...phases, ...last, quiet];
}

function phaseOf(group: IncidentGroup, pass: number): PlannedPhase {
  const { strata, count, references } = group;
  const samples = references.get(strata[pass % strata.length]) ?? [];
  const reference = samples[Math.floor(pass / strata.length) % samples.length];
  const meanSize = sumOf(strata, (stratum) => stratum.count * stratum.size) / count;
  const later = count - sumOf(Array.from({ length: pass }), (_, i) => poissonTail(count, i + 1));
  return { group, reference, weight: Math.max(0, later) * Math.min(1, meanSize / reference.drawn.size) };
}

/** As many as two passes allow. Each leading class is followed by those that hit the same services, their callers or their targets. */
function affordableGroups(estimation: Estimation, budget: number): IncidentGroup[] {
  const { services } = estimation.scenario;
  const ranked = rankedGroups(estimation);
  const isCalledBy = (a: IncidentGroup, b: IncidentGroup): boolean =>
    services.some(
      (spec) =>
        b.services.has(spec.name) && [spec.name, ...successorsOf(spec, services)].some((name) => a.services.has(name)),
    );
  const leading = ranked.filter(
    ({ strata }) =>
      estimation.sumOver(strata, estimation.headline) > LEADING_SHARE * estimation.total(estimation.headline),
  );
  const related = leading.flatMap((lead) =>
    ranked.filter((other) => isCalledBy(lead, other) || isCalledBy(other, lead)),
  );
  const ordered = [...new Set([...leading, ...related, ...ranked])];
  return ordered.filter((_, i) => {
    const cost = costOf(ordered.slice(0, i + 1).flatMap((group) => [phaseOf(group, 0), phaseOf(group, 1)]));
    const earlierPhases = PASSES_MIN * i;
    const isRequired = earlierPhases < PHASES.min;
    const isAffordable = earlierPhases < PHASES.max && cost <= budget;
    return isRequired || isAffordable;
  });
}

/** By their loss, and those without one by the time that they take. */
function rankedGroups(estimation: Estimation): IncidentGroup[] {
  const byName = new Map<string, Stratum[]>();
  const references = new Map<Stratum, readonly FinishedSample[]>();
  for (const stratum of estimation.strata.filter(({ order }) => order === 1)) {
    const types = stratum.samples[0].drawn.disturbances.map(({ type }) => type);
    const samples = stratum.samples.filter(({ drawn }) => endsByItself(drawn, estimation.scenario.duration));
    if (types.some(({ isImmovable }) => isImmovable) || samples.length === 0) continue;
    references.set(stratum, samples);
    getOrCreate(byName, types.length === 1 ? types[0].name : stratum.name, (): Stratum[] => []).push(stratum);
  }
  const lossOf = (strata: readonly Stratum[]): number => estimation.sumOver(strata, estimation.headline);
  const timeOf = (strata: readonly Stratum[]): number => sumOf(strata, ({ count, size }) => count * size);
  const compare = (a: readonly Stratum[], b: readonly Stratum[]): number =>
    lossOf(b) - lossOf(a) || timeOf(b) - timeOf(a);
  return [...byName]
    .map(([name, strata]) => ({
      name,
      services: new Set(
        strata.flatMap(({ samples }) => samples[0].drawn.disturbances.flatMap(({ type }) => type.services)),
      ),
      strata: strata.toSorted((a, b) => compare([a], [b])),
      count: sumOf(strata, ({ count }) => count),
      references,
    }))
    .sort((a, b) => compare(a.strata, b.strata));
}
