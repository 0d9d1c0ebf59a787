/** The warnings of a result that follow from its runs. */
import type { RunResult } from '../engine/measure/result.ts';
import { neverAnsweredWarnings } from './never-answered.ts';
import { untouchedFaultWarnings } from './untouched-faults.ts';

export type WarnedRun = Pick<
  RunResult,
  'untouchedFaults' | 'blindSafeguards' | 'neverAnswered' | 'pluginWarnings' | 'rareEvents'
>;

/** Sentences without a full stop. */
export const runWarnings = (runs: readonly WarnedRun[]): string[] => [
  ...untouchedFaultWarnings(runs, runs.some(({ rareEvents }) => rareEvents !== undefined) ? 'rare events' : 'runs'),
  ...blindSafeguardsOf(runs),
  ...neverAnsweredWarnings(runs),
  ...pluginWarningsOf(runs),
];

export const blindSafeguardsOf = (runs: readonly Pick<RunResult, 'blindSafeguards'>[]): string[] => [
  ...new Set(runs.flatMap(({ blindSafeguards = [] }) => blindSafeguards).sort()),
];

export const pluginWarningsOf = (runs: readonly Pick<RunResult, 'pluginWarnings'>[]): string[] => [
  ...new Set(runs.flatMap(({ pluginWarnings = [] }) => pluginWarnings).sort()),
];
