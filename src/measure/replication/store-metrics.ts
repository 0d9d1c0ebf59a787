/**
 * The metrics of stores that use a replication scheme instead of consensus, named `stores.<service>.<name>`. A run has
 * those that apply to its scheme, and a summary has their means over runs.
 */

import type { MetricFamily } from '../metric-family.ts';
import { scalarFamily } from '../metric-family.ts';
import { type MetricMeaning, means } from '../metric-meaning.ts';
import type { MeanOverRuns } from '../result.ts';

export interface StoreMetric extends MetricMeaning {
  /** What reports call it. */
  readonly title: string;
}

const figure = (title: string, ...meaning: Parameters<typeof means>): StoreMetric => ({ title, ...means(...meaning) });

export const STORE_METRICS = {
  lostWrites: figure('acknowledged writes lost', 'count', 'lower'),
  staleReads: figure('reads that missed an acknowledged write', 'share', 'lower'),
  versionsBehind: figure('most writes that a read missed', 'count', 'lower'),
  secondsBehind: figure('largest staleness of a read', 'seconds', 'lower'),
  catchUpBytes: figure('data missed by a returning replica', 'bytes', 'lower'),
  catchUpSeconds: figure('time to catch up', 'seconds', 'lower'),
  singleCopySeconds: figure('time with one copy at most', 'seconds', 'lower'),
} as const satisfies Readonly<Record<string, StoreMetric>>;

export type StoreFigure = keyof typeof STORE_METRICS;
export type StoreFigures = Readonly<Partial<Record<StoreFigure, number>>>;

export const storeFamily: MetricFamily = scalarFamily({ section: 'stores', metrics: STORE_METRICS });

/** Means over the runs that have the metric. */
export type StoreSummary = Readonly<Partial<Record<StoreFigure, MeanOverRuns>>>;
