/** The metrics `regions.<region>.*`: what the users in each region get from an edge. */

import { getOrCreate } from '../../core/get-or-create.ts';
import { createHistogram, type HistogramData } from '../../core/statistics/histogram.ts';
import { HistogramMixture } from '../../core/statistics/histogram-mixture.ts';
import { toSeconds } from '../../core/time.ts';
import { ANSWERED, type Caller, INVOKED } from '../kernel/observations/observation-columns.ts';
import type { Trace } from '../kernel/trace.ts';
import { aggregateMetrics } from './combine/aggregate-metrics.ts';
import { isMeasured, type Period } from './measured-requests.ts';
import { type MetricFamily, titled } from './metric-family.ts';
import { byUsualPercentile, percentileLabel } from './percentiles.ts';

export interface RunRegion {
  readonly requests: number;
  readonly answered: number;
  /** The latency of the answered requests, in seconds. */
  readonly latency: HistogramData;
}

const METRICS = {
  requests: { ...titled('requests', 'count', 'neither'), over: 'sum' },
  availability: {
    ...titled('answered', 'share', 'higher'),
    of: ({ answered, requests }: RunRegion): number | undefined => (requests > 0 ? answered / requests : undefined),
    weight: ({ requests }: RunRegion): number => requests,
  },
  ...byUsualPercentile((name) => ({
    ...titled(`latency, ${percentileLabel(name)}`, 'seconds', 'lower'),
    statistic: { of: 'latency', name },
  })),
  max: { ...titled('latency, worst', 'seconds', 'lower'), statistic: { of: 'latency', name: 'max' } },
} as const;

export const regionFamily: MetricFamily<RunRegion, Partial<Record<keyof typeof METRICS, number>>> = {
  section: 'regions',
  position: 30,
  title: 'Users by region',
  metrics: METRICS,
  summarize: (runs, seconds) => aggregateMetrics(METRICS, runs, seconds, { form: 'numbers' }),
};

/** `regionOf`: the region of a client's machine; undefined if its requests do not count. */
export function watchRegions(
  trace: Trace,
  period: Period,
  regionOf: (caller: Caller) => string | undefined,
): () => Record<string, RunRegion> {
  const create = () => ({
    requests: 0,
    answered: 0,
    latency: createHistogram(),
    mixture: new HistogramMixture(),
    limit: 0,
  });
  const regions = new Map<string, ReturnType<typeof create>>();
  const countsOf = (caller: Caller) => {
    const region = regionOf(caller);
    return region === undefined ? null : getOrCreate(regions, region, create);
  };
  /** The last extrapolated time that in-flight requests were carried over. */
  let gap = { from: Number.NEGATIVE_INFINITY, length: 0 };
  const bySubject = trace.operations.bySubject(countsOf);
  trace.operations.take(({ count, subjects, changes, times, madeAt }) => {
    for (let i = 0; i < count; i++) {
      const of = isMeasured(period, madeAt[i]) ? bySubject.get(subjects[i]) : null;
      if (of !== null && changes[i] === INVOKED) of.requests++;
      if (of === null || changes[i] !== ANSWERED) continue;
      of.answered++;
      of.latency.record(toSeconds(times[i] - madeAt[i] - (madeAt[i] <= gap.from ? gap.length : 0)));
    }
  });
  trace.subscribe('extrapolation', ({ time, requests, carriedSince }) => {
    if (carriedSince !== undefined) gap = { from: carriedSince, length: time - carriedSince };
    for (const { caller, answered, latencies, latencyLimit, failures } of requests) {
      const of = countsOf(caller);
      if (of === null) continue;
      of.requests += failures.reduce((sum, { count }) => sum + count, answered);
      of.answered += answered;
      of.mixture.add(latencies, answered);
      of.limit = Math.max(of.limit, latencyLimit);
    }
  });
  return () => {
    trace.operations.flush();
    const sorted = [...regions].sort(([a], [b]) => (a < b ? -1 : 1));
    return Object.fromEntries(
      sorted.map(([name, { requests, answered, latency, mixture, limit }]) => {
        mixture.moveTo(latency, limit);
        return [name, { requests, answered, latency: latency.toData() }];
      }),
    );
  };
}
