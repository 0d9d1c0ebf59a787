/** What an estimate claims, read from the fields of result.json. */
import { toSeconds, YEAR } from '../../src/core/time.ts';
import type { Result } from '../../src/measure/result.ts';
import { MONTH_SECONDS } from './generate/scales.ts';

/** A lost share with its 95 % interval. */
export interface ClaimedLoss {
  readonly mean: number;
  readonly low: number;
  readonly high: number;
}

export interface Claims {
  /** Keyed as `RunLosses`. */
  readonly losses: Readonly<Record<string, ClaimedLoss>>;
  /** The chance that a run meets the objective. For a run of 30 days, it is the outlook's chance for a month. */
  readonly chance: number | undefined;
}

export function claimsOf({ summary: { availability, objective, latency, estimate }, scenario }: Result): Claims {
  if (estimate === undefined) throw new TypeError('the result is not an estimate');
  const losses: Record<string, ClaimedLoss> = {};
  const unseen = (estimate.unsimulatedSecondsPerYear + estimate.steady.unseenSecondsPerYear) / toSeconds(YEAR);
  for (const measure of ['time', 'requests'] as const) {
    const { mean = 1, ci95 } = availability[measure] ?? {};
    const [least, most] = ci95 ?? [mean - unseen, mean];
    losses[measure] = { mean: 1 - mean, low: 1 - most, high: 1 - least };
  }
  // A client has no interval in the result, so it must have the precision that the estimate states for its headline.
  const factor = 10 ** Math.max(estimate.precision.wanted, estimate.precision.achieved ?? 0);
  for (const [client, operations] of Object.entries(latency)) {
    const lost = Object.values(operations).reduce((sum, { unanswered = 0 }) => sum + unanswered, 0);
    const mean =
      lost /
      Math.max(
        1,
        Object.values(operations).reduce((sum, { count }) => sum + count, lost),
      );
    losses[`client ${client}`] = { mean, low: mean / factor, high: mean * factor + unseen };
  }
  if (objective === undefined) return { losses, chance: undefined };
  const { budgetUsed, share, runsMet, runs } = objective;
  const [low, high] = (objective.estimate?.budgetUsed ?? [budgetUsed, budgetUsed]).map((used) => used * (1 - share));
  losses.objective = { mean: budgetUsed * (1 - share), low, high };
  const month = estimate.outlook.find(({ measure }) => measure === 'objective')?.month;
  return { losses, chance: scenario.durationSeconds === MONTH_SECONDS ? month : runsMet / runs };
}
