/** The metrics of stores, named `stores.<service>.<name>`. A run has those that apply to its protocol or scheme. */

import type { HistogramData } from '../../../core/statistics/histogram.ts';
import { sum } from '../aggregate-runs.ts';
import { aggregateMetrics } from '../combine/aggregate-metrics.ts';
import { type CountSampling, rangeOfCount } from '../fast-forward/sampling-error.ts';
import { type MetricFamily, titled } from '../metric-family.ts';
import type { MeanOverRuns } from '../result.ts';

/** What the shares and percentiles of a run are of. */
interface StoreCases {
  readonly reads?: number;
  /** Present if the stale reads of skipped time are estimated from simulated ones. */
  readonly staleSampling?: CountSampling;
  readonly commit?: HistogramData;
  readonly execution?: HistogramData;
}

const COPY_METRICS = {
  lostWrites: {
    ...titled('acknowledged writes lost', 'count', 'lower'),
    isLostData: true,
    loses: 'acknowledged write',
  },
  snapshotLag: {
    ...titled('lag of a replica in a snapshot loop', 'count', 'lower'),
    of: (run: { readonly snapshotLag?: number }): number => run.snapshotLag ?? 0,
  },
  staleReads: {
    ...titled('reads that missed an acknowledged write', 'share', 'lower'),
    weight: ({ reads = 0 }: StoreCases): number => reads,
    summaryLabel: 'Stale reads',
    perKey: true,
  },
  versionsBehind: { ...titled('most writes that a read missed', 'count', 'lower'), over: 'max' },
  secondsBehind: { ...titled('largest staleness of a read', 'seconds', 'lower'), over: 'max' },
  singleCopySeconds: titled('time with one copy at most', 'seconds', 'lower'),
  catchUpBytes: titled('data missed by a returning replica', 'bytes', 'lower'),
  catchUpSeconds: titled('time to catch up', 'seconds', 'lower'),
} as const;

/** Only a scheme that orders commands by dependencies has these. */
export const ORDERING_METRICS = {
  fastPathShare: {
    ...titled('commands committed on the fast path', 'share', 'higher'),
    weight: ({ commit }: StoreCases): number => commit?.count ?? 0,
    perKey: true,
  },
  commitP50: {
    ...titled('median time to commit', 'seconds', 'lower'),
    statistic: { of: 'commit', name: 'p50' },
    perKey: true,
  },
  commitP99: {
    ...titled('p99 of the time to commit', 'seconds', 'lower'),
    statistic: { of: 'commit', name: 'p99' },
    perKey: true,
  },
  executionP50: {
    ...titled('median time to execute', 'seconds', 'lower'),
    statistic: { of: 'execution', name: 'p50' },
    perKey: true,
  },
  executionP99: {
    ...titled('p99 of the time to execute', 'seconds', 'lower'),
    statistic: { of: 'execution', name: 'p99' },
    perKey: true,
  },
} as const;

export const STORE_METRICS = { ...COPY_METRICS, ...ORDERING_METRICS } as const;

export type StoreFigure = keyof typeof STORE_METRICS;

/** The metrics that every store has. Those of reads need at least one read. */
export const COMMON_STORE_METRICS: readonly StoreFigure[] = [
  'lostWrites',
  'staleReads',
  'versionsBehind',
  'secondsBehind',
];

export type StoreFigures = Readonly<Partial<Record<StoreFigure, number>>> &
  StoreCases & {
    /** A replica that had returned had not caught up by the end of the run. */
    readonly isCatchingUp?: true;
  };

/** A fast-forward omits the stale share of the worst runs, so the mean of the others would be too low. */
const withComparableShares = (runs: readonly StoreFigures[]): readonly StoreFigures[] =>
  runs.some(({ versionsBehind, staleReads }) => versionsBehind !== undefined && staleReads === undefined)
    ? runs.map(({ staleReads: _, ...others }) => others)
    : runs;

function summarize(runs: readonly StoreFigures[], seconds: readonly number[]): StoreSummary {
  const summary = aggregateMetrics<StoreFigures, StoreSummary>(STORE_METRICS, withComparableShares(runs), seconds, {
    form: 'intervals',
  });
  const samplings = runs.flatMap(({ staleSampling }) => staleSampling ?? []);
  if (samplings.length === 0 || summary.staleReads === undefined) return summary;
  const reads = sum(runs.map((run) => run.reads ?? 0));
  const stale = sum(runs.map((run) => (run.staleReads ?? 0) * (run.reads ?? 0)));
  const [low, high] = rangeOfCount(stale, samplings);
  const sampled = sum(samplings.map((each) => each.sampled));
  const estimate: SampledShare = { sampled, share: [low / reads, Math.min(1, high / reads)] };
  return { ...summary, staleReads: { ...summary.staleReads, estimate } };
}

export const storeFamily: MetricFamily<StoreFigures> = {
  section: 'stores',
  position: 50,
  metrics: STORE_METRICS,
  summarize,
  censored: ({ isCatchingUp }) => (isCatchingUp ? ['catchUpSeconds'] : []),
};

/** The simulated reads behind an estimate, and the 95 % range that they leave for the share. */
interface SampledShare {
  readonly sampled: number;
  readonly share: readonly [low: number, high: number];
}

/** Over the runs that have the metric. The stale reads have an `estimate` if those of skipped time come from a sample. */
export type StoreSummary = Readonly<Partial<Record<StoreFigure, MeanOverRuns & { readonly estimate?: SampledShare }>>>;
