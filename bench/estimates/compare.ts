/** Compares the claims of one estimate with its reference, allowing for the sampling error of the reference. */
import { studentTQuantile } from '../../src/core/maths/student-t-quantile.ts';
import { ratioOfSums } from '../validation/statistics.ts';
import type { ClaimedLoss, Claims } from './claims.ts';
import type { Reference } from './reference.ts';

export interface Comparison {
  /** A key of `RunLosses`. */
  readonly measure: string;
  readonly claimed: ClaimedLoss;
  readonly reference: number;
  readonly standardError: number;
  /** `far`: the true loss is more than a factor of two outside the interval. `unresolved`: the reference is too short to tell. */
  readonly verdict: 'covers' | 'misses' | 'far' | 'unresolved';
}

export interface ComparedScenario {
  readonly comparisons: readonly Comparison[];
  /** The claimed chance of meeting the objective, and the share of the reference's runs that met it. */
  readonly chance?: { readonly claimed: number; readonly observed: number };
}

/** One `far` fails a campaign of about a thousand comparisons, so it needs this confidence. */
const FAR_CONFIDENCE = 0.999;
/** The rule of three: the 95 % bound on the expected number of events, if none was seen. */
const UNSEEN_FAULTS = 3;
/** Differences below this are rounding errors. */
const EPSILON = 1e-12;
const NO_LOSS: ClaimedLoss = { mean: 0, low: 0, high: 0 };

/** `faultShare`: the share of a run that one fault usually lasts. */
export function compare({ losses, chance }: Claims, { runs, budget }: Reference, faultShare: number): ComparedScenario {
  const comparisons = [...new Set(runs.flatMap(Object.keys))].flatMap((measure) => {
    const [lost, all] = [0, 1].map((part) => runs.map((run) => run[measure]?.[part] ?? 0));
    if (all.every((count) => count === 0)) return [];
    const { value: reference, standardError = 0 } = ratioOfSums(lost, all);
    const values = { measure, claimed: losses[measure] ?? NO_LOSS, reference, standardError };
    return { ...values, verdict: verdictOf(values, runs.length, faultShare) };
  });
  if (chance === undefined) return { comparisons };
  const met = runs.filter(({ objective: [bad, all] }) => bad <= (budget + EPSILON) * all);
  return { comparisons, chance: { claimed: chance, observed: met.length / runs.length } };
}

function verdictOf(
  { claimed: { mean, low, high }, reference, standardError }: Omit<Comparison, 'verdict'>,
  runs: number,
  faultShare: number,
): Comparison['verdict'] {
  const unseen = (UNSEEN_FAULTS * faultShare) / runs;
  if (reference < EPSILON) return low <= unseen ? 'unresolved' : low <= 2 * unseen ? 'misses' : 'far';
  // The variance of a sum of incidents grows with its mean, so a reference that is too low also understates its own error.
  const margin = (confidence: number, truth: number): number =>
    studentTQuantile(confidence, runs - 1) * standardError * Math.sqrt(Math.max(1, truth / reference)) + EPSILON;
  if (reference - margin(FAR_CONFIDENCE, 2 * high) > 2 * high) return 'far';
  if (reference + Math.max(unseen, margin(FAR_CONFIDENCE, low / 2)) < low / 2) return 'far';
  const own = reference < mean ? mean - low : high - mean;
  if (Math.abs(reference - mean) > Math.hypot(own, margin(0.975, mean))) return 'misses';
  // A reference that agrees with a loss of zero would agree with nearly any claim.
  return margin(0.975, 0) >= reference ? 'unresolved' : 'covers';
}
