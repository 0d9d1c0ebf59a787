/** The metrics of a group of workers by name (`elections.<service>.<name>`), over runs. */

import { createHistogram } from '../../../core/statistics/histogram.ts';
import { meanOverRuns, quantilesOf } from '../../../measure/aggregate-runs.ts';
import type { MetricFamily } from '../../../measure/metric-family.ts';
import { quantileMeaning } from '../../../measure/metric-family.ts';
import { type MetricMeaning, means } from '../../../measure/metric-meaning.ts';
import type { MeanOverRuns } from '../../../measure/result.ts';
import type { ElectionSummary, RunElection } from './election-result.ts';

/** Every name that a group has; further `takeover.<quantile>`. */
export const ELECTION_METRICS = {
  elections: means('count', 'lower'),
  leaderless: means('seconds', 'lower'),
  twoLeaders: means('seconds', 'lower'),
  writes: means('count', 'higher'),
  refusedWrites: means('count', 'neither'),
  staleWrites: means('count', 'lower'),
} as const satisfies Readonly<Record<string, MetricMeaning>>;

/** Without quantiles where no leader crashed. */
export function electionMetrics(election: ElectionSummary): Map<string, number> {
  const metrics = new Map<string, number>();
  for (const name of Object.keys(ELECTION_METRICS) as (keyof typeof ELECTION_METRICS)[]) {
    metrics.set(name, election[name].mean);
  }
  const { takeover } = election;
  if (takeover.count === 0) metrics.set('takeover.count', 0);
  else for (const [name, value] of Object.entries(takeover)) metrics.set(`takeover.${name}`, value);
  return metrics;
}

/** Means over independent runs with their 95 % intervals, take-overs of all runs together. */
export function summarizeElection(runs: readonly RunElection[]): ElectionSummary {
  const over = (of: (run: RunElection) => number): MeanOverRuns => meanOverRuns(runs.map(of));
  const takeover = createHistogram();
  for (const run of runs) takeover.merge(run.takeover);
  return {
    elections: over(({ elections }) => elections),
    leaderless: over(({ leaderlessSeconds }) => leaderlessSeconds),
    twoLeaders: over(({ twoLeadersSeconds }) => twoLeadersSeconds),
    writes: over(({ writes }) => writes),
    refusedWrites: over(({ refusedWrites }) => refusedWrites),
    staleWrites: over(({ staleWrites }) => staleWrites),
    takeover: quantilesOf(takeover),
  };
}

export const electionFamily: MetricFamily<RunElection, ElectionSummary> = {
  section: 'elections',
  metrics: ELECTION_METRICS,
  summarize: summarizeElection,
  values: electionMetrics,
  meaning: (name) => quantileMeaning(/\.takeover\.(\w+)$/, name),
};
