/** The metrics of a pool by name (`pools.<service>.<name>`), over runs: means, quantiles of all runs together. */
import type { MetricFamily } from '../../../measure/metric-family.ts';
import { type MetricMeaning, means, QUANTILE_METRICS } from '../../../measure/metric-meaning.ts';
import type { MeanOverRuns, Quantiles } from '../../../measure/result.ts';
import type { PoolCounts, PoolSummary, RunPool } from './pool-result.ts';
import { summarizePool } from './summarize-pool.ts';

const ESTIMATES = {
  goodput: means('per second', 'higher'),
  unanswered: means('per second', 'lower'),
  failures: means('per second', 'lower'),
  retryShare: means('share', 'lower'),
  lateShare: means('share', 'lower'),
  utilization: means('share', 'neither'),
  readyMean: means('number', 'lower'),
  queueMean: means('number', 'lower'),
  cost: means('money', 'lower'),
  serverHours: means('number', 'lower'),
  scalingDecisions: means('count', 'lower'),
  keysMoved: means('share', 'lower'),
  affinity: means('share', 'higher'),
  sessionAffinity: means('share', 'higher'),
} as const satisfies Readonly<Record<string, MetricMeaning>>;

const COUNTS: Readonly<Record<keyof PoolCounts, MetricMeaning>> = {
  calls: means('count', 'neither'),
  answered: means('count', 'higher'),
  arrived: means('count', 'neither'),
  ok: means('count', 'higher'),
  late: means('count', 'lower'),
  refused: means('count', 'lower'),
  dropped: means('count', 'lower'),
  expired: means('count', 'lower'),
  cancelled: means('count', 'lower'),
  failed: means('count', 'lower'),
  lost: means('count', 'lower'),
  unfinished: means('count', 'lower'),
  retries: means('count', 'lower'),
  hedges: means('count', 'lower'),
  noBackend: means('count', 'lower'),
  breakerRefused: means('count', 'lower'),
  breakerOpened: means('count', 'lower'),
  ejections: means('count', 'neither'),
  degraded: means('count', 'lower'),
};

const TIMES = ['wait', 'sojourn'] as const;

/** Every name that a pool may have, and what it means. */
export const POOL_METRICS: Readonly<Record<string, MetricMeaning>> = {
  ...ESTIMATES,
  ...COUNTS,
  degradedShare: means('share', 'lower'),
  ...Object.fromEntries(
    TIMES.flatMap((time) => Object.entries(QUANTILE_METRICS).map(([name, meaning]) => [`${time}.${name}`, meaning])),
  ),
};

/** Those that this pool has: no quantiles where nothing was answered, no share of keys where no list changed. */
export function poolMetrics(pool: PoolSummary): Map<string, number> {
  const metrics = new Map<string, number>();
  for (const name of Object.keys(ESTIMATES) as (keyof typeof ESTIMATES)[]) {
    const value: MeanOverRuns | undefined = pool[name];
    if (value !== undefined) metrics.set(name, value.mean);
  }
  for (const name of Object.keys(COUNTS) as (keyof PoolCounts)[]) metrics.set(name, pool.counts[name] ?? 0);
  metrics.set('degradedShare', degradedShare(pool.counts));
  for (const time of TIMES) addQuantiles(metrics, time, pool[time]);
  return metrics;
}

/** The degraded share of the responses that were in time. */
export const degradedShare = ({ degraded = 0, ok, late }: PoolCounts): number =>
  degraded === 0 ? 0 : degraded / Math.max(degraded, ok - late);

function addQuantiles(metrics: Map<string, number>, name: string, quantiles: Quantiles): void {
  if (quantiles.count === 0) metrics.set(`${name}.count`, 0);
  else for (const [figure, value] of Object.entries(quantiles)) metrics.set(`${name}.${figure}`, value);
}

export const poolFamily: MetricFamily<RunPool, PoolSummary> = {
  section: 'pools',
  metrics: POOL_METRICS,
  summarize: summarizePool,
  values: poolMetrics,
};
