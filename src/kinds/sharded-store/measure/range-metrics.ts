/** The metrics and charts of sharded stores, named `ranges.<store>.<metric>`. */
import { groupByName, meanOverRuns } from '../../../measure/aggregate-runs.ts';
import type { DeclaredChart, DeclaredMetric, MetricFamily } from '../../../measure/metric-family.ts';
import { means } from '../../../measure/metric-meaning.ts';
import type { MeanOverRuns } from '../../../measure/result.ts';

const METRICS = {
  count: { title: 'ranges at the end', ...means('count', 'neither') },
  nodes: { title: 'member nodes at the end', ...means('count', 'neither') },
  splits: { title: 'splits', ...means('count', 'neither') },
  merges: { title: 'merges', ...means('count', 'neither') },
  moves: { title: 'replicas moved or replaced', ...means('count', 'lower') },
  leaderTransfers: { title: 'leader transfers ordered', ...means('count', 'lower') },
  bytesMoved: { title: 'data moved', ...means('bytes', 'lower') },
  leastBytesMoved: { title: 'least data that had to move', ...means('bytes', 'neither') },
  movedOverLeast: { title: 'data moved ÷ least', ...means('number', 'lower') },
  timeToConverge: { title: 'longest time to converge', ...means('seconds', 'lower') },
  converged: { title: 'runs that ended converged', ...means('share', 'higher') },
  thrashing: { title: 'operations that undid a recent one', ...means('count', 'lower') },
  replicaImbalance: { title: 'replicas on the fullest member ÷ mean, at the end', ...means('number', 'lower') },
  loadImbalance: { title: 'requests at the busiest node ÷ mean, over time', ...means('number', 'lower') },
  hottestRange: { title: "busiest range's share of the requests, over time", ...means('share', 'lower') },
  fullestDisk: { title: 'use of the fullest disk, at the end', ...means('share', 'lower') },
  replicasWithoutRoom: { title: 'replicas to replace that fit on no disk, at the end', ...means('count', 'lower') },
  refusedOperations: { title: 'admin operations refused', ...means('count', 'lower') },
} satisfies Record<string, DeclaredMetric>;

export type RangeMetric = keyof typeof METRICS;
export type SeriesPoints = DeclaredChart['points'];

export interface RangesRun {
  readonly values: Readonly<Partial<Record<RangeMetric, number>>>;
  /** Only in the run that the report draws. */
  readonly series?: Readonly<Record<keyof typeof CHARTS, SeriesPoints>>;
}

const CHARTS = {
  nodeLoad: {
    name: 'node-load',
    title: 'Load per node',
    caption:
      'Requests answered by each node. Of a large store, the busiest node, the mean and the least busy node at each time.',
    yTitle: 'requests per second',
  },
  rangeLoad: {
    name: 'range-load',
    title: 'Load per range',
    caption:
      'Requests answered by the ranges that had the highest peaks. A line begins with a split and ends with a merge.',
    yTitle: 'requests per second',
  },
  replicas: {
    name: 'replicas-per-node',
    title: 'Replicas per node',
    caption:
      'The lines meet when the store has converged. Of a large store, the fullest node, the mean and the emptiest node.',
    yTitle: 'replicas',
  },
  moved: {
    name: 'data-moved',
    title: 'Data moved',
    caption:
      'Data copied to new replicas so far, and the least that leads to the same amounts on the nodes. The gap is wasted work.',
    yTitle: 'MiB',
  },
} satisfies Record<string, Omit<DeclaredChart, 'points'>>;

/** A disk with less room than this share has refused a write, or is about to. */
const FULL = 0.99;

function notes(
  store: string,
  { replicasWithoutRoom, fullestDisk }: Readonly<Record<string, MeanOverRuns | undefined>>,
): string[] {
  const remedy = 'Add nodes, or raise disk.capacity.';
  if ((replicasWithoutRoom?.mean ?? 0) > 0)
    return [
      `${store} could not replace all replicas of its lost or drained nodes, because no disk had room. ${remedy}`,
    ];
  return (fullestDisk?.mean ?? 0) >= FULL
    ? [`A disk of ${store} is full, and a replica that cannot write halts. ${remedy}`]
    : [];
}

export const rangeFamily: MetricFamily<RangesRun, Readonly<Record<string, MeanOverRuns>>> = {
  section: 'ranges',
  title: 'Sharded stores',
  metrics: METRICS,
  summarize: (runs) =>
    Object.fromEntries(
      [...groupByName(runs.map(({ values }) => values))].map(([name, values]) => [name, meanOverRuns(values)]),
    ),
  values: (summary) => Object.entries(summary).map(([name, { mean }]) => [name, mean]),
  notes,
  charts: ({ series }) =>
    Object.entries(CHARTS)
      .map(([key, chart]) => ({ ...chart, points: series?.[key as keyof typeof CHARTS] ?? [] }))
      .filter(({ points }) => points.some(({ value }) => value > 0)),
};
