/**
 * A comparison that states no number of runs adds seeds in stages, until it can decide or the next stage would exceed its budget.
 * The budget is counted in events, so the number of seeds depends on neither the machine nor `--jobs`.
 */

import { isMaximum } from '../../engine/measure/combine/combining-rules.ts';
import { sumOf } from '../shortcuts/incidents/sums.ts';
import type { ComparedRun } from './assemble-comparison.ts';
import type { ChangeRanking, Comparison, RankedChange } from './comparison.ts';
import { answersByRank, findingsOf, isDecisive, metricIndex } from './findings/findings.ts';
import { keepsUp, marginOf } from './findings/margins.ts';
import {
  type ConditionStandings,
  hasBest,
  isSame,
  leadersOf,
  standingsOf,
  variantsWith,
} from './findings/standings.ts';
import type { VariantVerdict } from './findings/verdicts.ts';
import { needsSeeds } from './goal/goal.ts';
import type { Variants } from './load-variants.ts';
import { seedValues } from './pooling/seed-values.ts';
import { WORK } from './remedies/search.ts';
import { SEED_STAGES } from './sequential.ts';

/** For the seeds after the first stage. It takes about as long as `npm start`. */
export const STAGE_BUDGET = 10_000_000;
export const budgetOf = ({ budget = 1 }: Pick<Comparison, 'budget'>): number => budget * STAGE_BUDGET;
/** Fewer seeds often miss a rare incident. Before that many, only a sole best ends the stages, and never by an availability. */
const SEEDS_FOR_RARE_LOSSES = 20;

export const workOf = (runs: readonly Pick<ComparedRun, 'events'>[]): number =>
  sumOf(runs, ({ events = 0 }) => events + WORK.simulation);

export const stageAfter = (seeds: number): number | undefined => SEED_STAGES.find((stage) => stage > seeds);

/** An expectation about a maximum covers all runs, and would mean something else with more of them. */
export const mayAddSeeds = ({ statesRuns, scenarios }: Pick<Variants, 'statesRuns' | 'scenarios'>): boolean =>
  !statesRuns && scenarios[0].expect.every(({ metric, value }) => value === 0 || !isMaximum(metric));

function hasEnoughSeeds({ seeds, metrics }: Comparison, metric: number, isClear: boolean): boolean {
  const isAvailability = /^(availability|objective|downtime)\./.test(metrics[metric].name);
  return seeds.length >= SEEDS_FOR_RARE_LOSSES || (isClear && !isAvailability);
}

/** Whether random faults suggest that more seeds would meet a loss which these have not. */
const awaitsIncidents = ({ variants }: Comparison, metric: number): boolean =>
  variants.some(({ means }) => means[metric]?.withheld?.moreRuns);

function isRanked(comparison: Comparison, metric: number, standings: readonly ConditionStandings[]): boolean {
  if (!hasBest(comparison, metric) && isDecisive(standings)) return hasEnoughSeeds(comparison, metric, true);
  // A condition has no leader if its values are lower bounds or missing, which more seeds do not change.
  const led = standings.filter((each) => leadersOf(each).length > 0);
  const occurs = (verdict: VariantVerdict): boolean => led.some((each) => variantsWith(each, verdict).length > 0);
  if (occurs('undecided') || (occurs('no loss') && awaitsIncidents(comparison, metric))) return false;
  return hasEnoughSeeds(comparison, metric, !occurs('tie') && !occurs('no loss'));
}

function areChangesRanked(comparison: Comparison, { ranked }: ChangeRanking): boolean {
  const [info] = comparison.metrics;
  const baseline = seedValues(comparison, 0, 0);
  const open = ranked.filter(({ significant, gain }) => !significant && gain !== null);
  const isSmall = ({ variant, gain }: RankedChange): boolean =>
    (isSame(gain ?? undefined) && !awaitsIncidents(comparison, 0)) ||
    keepsUp(info, marginOf(comparison, 0, [0, variant]), baseline, seedValues(comparison, 0, variant));
  return open.every(isSmall) && hasEnoughSeeds(comparison, 0, open.length === 0);
}

function isDecided(comparison: Comparison): boolean {
  const { goal, changes } = comparison;
  const { metrics, pictured, standings, claims = [] } = findingsOf(comparison);
  if (claims.some(({ verdict }) => verdict === 'undecided') || goal?.variants.some(needsSeeds)) return false;
  if (changes) return areChangesRanked(comparison, changes);
  if (!answersByRank(comparison)) return true;
  return metrics.every(({ metric: name, outcome }) => {
    const metric = metricIndex(comparison, name);
    if (outcome === 'same' && !awaitsIncidents(comparison, metric) && name !== pictured) return true;
    return isRanked(comparison, metric, name === pictured ? standings : standingsOf(comparison, metric));
  });
}

/** The seeds of the next stage, counted from the first. Undefined if the comparison ends with these `runs`. */
export function nextStage(comparison: Comparison, runs: readonly ComparedRun[]): number | undefined {
  const seeds = comparison.seeds.length;
  const next = comparison.isStaged && stageAfter(seeds);
  if (next === undefined || (workOf(runs) / seeds) * (next - SEED_STAGES[0]) > budgetOf(comparison)) return undefined;
  return isDecided(comparison) ? undefined : next;
}
