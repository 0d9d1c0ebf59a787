/**
 * A service level objective and its error budget. A request is *good* if it is answered, within the latency limit if there is one.
 * The budget is the share of the requests that may be bad, over the whole measured period.
 */

import type { Micros } from '../../../core/time.ts';
import { callName } from '../../kernel/observations/call-name.ts';
import { type CountSampling, rangeOfCount } from '../fast-forward/sampling-error.ts';
import { type MetricMeaning, means } from '../metric-meaning.ts';

export interface ObjectiveSpec {
  /** The share of the requests that must be good, in (0, 1). */
  readonly share: number;
  /** From the call to its answer, over all attempts. Absent: any answer is good. */
  readonly within?: Micros;
  /** The clients whose requests count. */
  readonly clients: readonly string[];
  /** Only their requests to these endpoints count. Absent: all. */
  readonly endpoints?: readonly string[];
}

/** Whether the objective is about the requests `client.operation`. */
export const covers = ({ clients, endpoints }: ObjectiveSpec, name: string): boolean =>
  clients.includes(name.slice(0, name.lastIndexOf('.'))) &&
  (endpoints?.some((endpoint) => name.endsWith(`.${callName(endpoint)}`)) ?? true);

export interface RunObjective {
  readonly share: number;
  readonly withinSeconds?: number;
  /** Skipped and extrapolated requests are included. */
  readonly requests: number;
  readonly unanswered: number;
  readonly slow: number;
  /** Present if some of the counts are estimates. */
  readonly sampling?: ObjectiveSampling;
}

/** `weight` is the largest of any client, and the count is that of the bad requests. */
export type ObjectiveSampling = CountSampling;

/** Counts are means per run. */
export interface ObjectiveSummary extends Omit<RunObjective, 'sampling'> {
  /** The share of all requests that were good. */
  readonly attained: number;
  /** The bad requests that the objective allows, and the share of those that was used: above 1 it is missed. */
  readonly budgetRequests: number;
  readonly budgetUsed: number;
  /** The number of runs with requests, those of them that met the objective, and the largest `budgetUsed` among them. */
  readonly runs: number;
  readonly runsMet: number;
  readonly worstBudgetUsed: number;
  /** Present in an estimate by incidents. `runsMet` is then an expected value, and `worstBudgetUsed` a median. */
  readonly isExpected?: true;
  /** Present if requests were skipped or extrapolated: the requests of all runs behind the estimate, and its 95 % range of `budgetUsed`. */
  readonly estimate?: { readonly sampled: number; readonly budgetUsed: readonly [low: number, high: number] };
}

export const OBJECTIVE_METRICS = {
  attained: means('share', 'higher'),
  budgetUsed: { ...means('share', 'lower'), unbounded: true },
  budgetRequests: means('count', 'neither'),
  badRequests: means('count', 'lower'),
  slowRequests: means('count', 'lower'),
  /** The share of the runs that met the objective. */
  met: means('share', 'higher'),
} as const satisfies Readonly<Record<string, MetricMeaning>>;

export const objectiveMetrics = (summary: ObjectiveSummary): Record<keyof typeof OBJECTIVE_METRICS, number> => ({
  attained: summary.attained,
  budgetUsed: summary.budgetUsed,
  budgetRequests: summary.budgetRequests,
  badRequests: summary.unanswered + summary.slow,
  slowRequests: summary.slow,
  met: summary.runsMet / summary.runs,
});

/** 1 − 99.9 % is not exactly 0.001, and a run that uses exactly its budget has met the objective. */
const ROUNDING = 1e-9;

const budgetUsed = ({ share, requests, unanswered, slow }: RunObjective): number =>
  (unanswered + slow) / ((1 - share) * requests);

/** Undefined if no run has an objective and a request. */
export function summarizeObjective(all: readonly (RunObjective | undefined)[]): ObjectiveSummary | undefined {
  const runs = all.flatMap((run) => (run === undefined || run.requests === 0 ? [] : [run]));
  if (runs.length === 0) return undefined;
  const mean = (count: 'requests' | 'unanswered' | 'slow'): number =>
    runs.reduce((sum, run) => sum + run[count], 0) / runs.length;
  const { sampling: _, ...first } = runs[0];
  const average = { ...first, requests: mean('requests'), unanswered: mean('unanswered'), slow: mean('slow') };
  const used = runs.map(budgetUsed);
  return {
    ...average,
    attained: 1 - (average.unanswered + average.slow) / average.requests,
    budgetRequests: (1 - average.share) * average.requests,
    budgetUsed: budgetUsed(average),
    runs: runs.length,
    runsMet: used.filter((share) => share <= 1 + ROUNDING).length,
    worstBudgetUsed: used.reduce((most, share) => Math.max(most, share)),
    ...estimateOf(runs, average),
  };
}

function estimateOf(runs: readonly RunObjective[], average: RunObjective): Pick<ObjectiveSummary, 'estimate'> {
  const samplings = runs.flatMap(({ sampling }) => sampling ?? []);
  if (samplings.length === 0) return {};
  const budget = (1 - average.share) * average.requests * runs.length;
  const [low, high] = rangeOfCount(budgetUsed(average) * budget, samplings);
  const sampled = samplings.reduce((sum, each) => sum + each.sampled, 0);
  return { estimate: { sampled, budgetUsed: [low / budget, Math.min(1 / (1 - average.share), high / budget)] } };
}

/** Whether the error of the sample leaves open if the objective is met on average. */
export const isUndecided = ({ estimate }: ObjectiveSummary): boolean =>
  estimate !== undefined && estimate.budgetUsed[0] <= 1 && estimate.budgetUsed[1] > 1;

/** The metrics at both ends of the estimate's range; empty without one. */
export function metricsAtBounds(summary: ObjectiveSummary): Partial<ReturnType<typeof objectiveMetrics>>[] {
  return (summary.estimate?.budgetUsed ?? []).map((used, end) => ({
    attained: 1 - used * (1 - summary.share),
    budgetUsed: used,
    ...(isUndecided(summary) && { met: 1 - end }),
  }));
}
