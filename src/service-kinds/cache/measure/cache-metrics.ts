/** The metrics `caches.<name>.*` of a cache, or of the local caches of a pool. */
import { type DeclaredChart, type MetricFamily, sectionOf, titled } from '../../../engine/measure/metric-family.ts';
import type { RunResult, ServiceSeries } from '../../../engine/measure/result.ts';

/** `sourceCalls` reach the first service behind the cache that is no cache. `staleSeconds` adds up the ages of the stale reads. */
export const CACHE_COUNTS = [
  ...(['reads', 'hits', 'writes', 'originCalls', 'sourceCalls', 'coalesced'] as const),
  ...(['evictions', 'expiredReads', 'staleReads', 'staleSeconds'] as const),
] as const;

export type CacheCount = (typeof CACHE_COUNTS)[number];

export interface RunCache {
  /** Not whole numbers if time was extrapolated. */
  readonly counts: Readonly<Record<CacheCount, number>>;
  /** The most calls to the origin in one simulated second. */
  readonly originPeak: number;
  readonly maxStaleAge: number;
  readonly coldStarts: number;
  /** The cold starts that were not over at the end. They count in `warmUpSeconds`, a sum, with their time so far. */
  readonly stillCold: number;
  readonly warmUpSeconds: number;
  /** Present if the cache was to start warm, and the replayed traffic did not fill it. */
  readonly isPartlyWarm?: true;
  /** Present if that traffic filled it, but its contents had not settled. */
  readonly isUnsettled?: true;
  readonly timeline?: readonly Readonly<Record<'seconds' | 'length' | 'reads' | 'hits' | 'originCalls', number>>[];
}

const METRICS = {
  hitRate: { ...titled('hit rate', 'share', 'higher'), summaryLabel: 'Hit rate' },
  offload: titled('kept from the origin', 'share', 'higher'),
  readRate: titled('reads', 'per second', 'neither'),
  originRate: titled('origin load', 'per second', 'lower'),
  originPeak: titled('origin load, peak', 'per second', 'lower'),
  evictionRate: titled('evictions', 'per second', 'lower'),
  coalesced: titled('coalesced misses', 'share', 'neither'),
  expiredReads: titled('served after expiry', 'share', 'neither'),
  staleReads: { ...titled('stale reads', 'share', 'lower'), summaryLabel: 'Stale reads' },
  staleAge: titled('staleness, mean', 'seconds', 'lower'),
  maxStaleAge: titled('staleness, worst', 'seconds', 'lower'),
  coldStarts: titled('cold starts', 'count', 'lower'),
  warmUp: titled('time to warm up', 'seconds', 'lower'),
  stillCold: titled('still cold at the end', 'count', 'lower'),
} as const;

type CacheSummary = Partial<Record<keyof typeof METRICS, number>> & Pick<RunCache, 'isPartlyWarm' | 'isUnsettled'>;

function summarize(runs: readonly RunCache[], lengths: readonly number[]): CacheSummary {
  const sum = (of: (run: RunCache) => number): number => runs.reduce((all, run) => all + of(run), 0);
  const most = (of: (run: RunCache) => number): number => runs.reduce((all, run) => Math.max(all, of(run)), 0);
  const total = (name: CacheCount): number => sum(({ counts }) => counts[name]);
  const seconds = lengths.reduce((all, length) => all + length, 0);
  const reads = total('reads');
  const stale = total('staleReads');
  const coldStarts = sum((run) => run.coldStarts);
  // A call or an answer at the start of the period may belong to a request from before it.
  const share = (name: CacheCount, of = reads): number => Math.min(1, total(name) / of);
  return {
    ...(reads > 0 && { hitRate: share('hits'), offload: 1 - share('sourceCalls', reads + total('writes')) }),
    readRate: reads / seconds,
    originRate: total('originCalls') / seconds,
    originPeak: most((run) => run.originPeak),
    evictionRate: total('evictions') / seconds,
    ...(reads > 0 && {
      coalesced: share('coalesced'),
      expiredReads: share('expiredReads'),
      staleReads: share('staleReads'),
    }),
    staleAge: stale > 0 ? total('staleSeconds') / stale : 0,
    maxStaleAge: most((run) => run.maxStaleAge),
    coldStarts: coldStarts / runs.length,
    warmUp: coldStarts > 0 ? sum((run) => run.warmUpSeconds) / coldStarts : 0,
    stillCold: sum((run) => run.stillCold) / runs.length,
    ...(runs.some((run) => run.isPartlyWarm) && { isPartlyWarm: true }),
    ...(runs.some((run) => run.isUnsettled) && { isUnsettled: true }),
  };
}

function charts({ timeline = [] }: RunCache): DeclaredChart[] {
  const used = timeline.filter(({ reads }) => reads > 0);
  if (used.length === 0) return [];
  return [
    {
      name: 'cache-hit-rate',
      title: 'Hit rate',
      yTitle: 'hit rate (%)',
      caption:
        'The share of the reads that were answered without waiting for the origin. It drops when a server comes back empty.',
      points: used.map(({ seconds, reads, hits }) => ({ series: 'hit rate', seconds, value: (100 * hits) / reads })),
    },
    {
      name: 'cache-origin-load',
      title: 'Load on the origin',
      yTitle: 'requests per second',
      caption:
        'The reads that reach the cache, and its calls to the origin, writes included. Retries of those calls are not counted.',
      points: timeline.flatMap(({ seconds, length, reads, originCalls }) => [
        { series: 'reads', seconds, value: reads / length },
        { series: 'calls to the origin', seconds, value: originCalls / length },
      ]),
    },
  ];
}

/** Shares and rates are over all runs, counts are means per run, and peaks are those of the worst run. */
export const cacheFamily: MetricFamily<RunCache, CacheSummary> = {
  section: 'caches',
  position: 20,
  title: 'Caches',
  metrics: METRICS,
  summarize,
  censored: ({ stillCold }) => (stillCold > 0 ? ['warmUp'] : []),
  notes: (cache, { stillCold = 0, isPartlyWarm, isUnsettled }) => [
    ...(stillCold > 0
      ? [`A server of ${cache} was still warming up at the end, so the time to warm up is a lower bound.`]
      : []),
    ...(isPartlyWarm
      ? [`${cache} was too large to be filled before the run, so its hit rate may be too low. Use a longer warmup.`]
      : []),
    ...(isUnsettled
      ? [
          `${cache} was full before the run, but its contents had not settled, so it may have too few hits or stale reads. Use a longer warmup.`,
        ]
      : []),
  ],
  charts,
};

/** Undefined for a service without a cache, and in a run without a timeline. */
export function hitRateSeries(run: RunResult, service: string): ServiceSeries | undefined {
  const measured = sectionOf(run, cacheFamily)?.[service] as RunCache | undefined;
  const values = measured?.timeline?.map(({ hits, reads }) =>
    reads > 0 ? Number((hits / reads).toPrecision(3)) : null,
  );
  return values && { title: 'hit rate', unit: 'share', values };
}
