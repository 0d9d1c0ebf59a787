/** Counts the requests that nodes and ranges answer, in consecutive windows of the measured period. */
import { type Micros, SECOND, toSeconds } from '../../../core/time.ts';
import type { Period } from '../../../engine/measure/measured-requests.ts';
import { hottestOf } from '../../../engine/measure/overview/shard-requests.ts';
import type { HottestPart } from '../../../engine/measure/result.ts';
import type { SeriesPoints } from './range-metrics.ts';

const WINDOWS = 60;
/** Shorter windows would mostly show random variation. */
const WINDOW_MIN = 5 * SECOND;
/** More lines than this cannot be distinguished in a chart. */
const LINES_MAX = 8;

export interface WindowEnd {
  /** The nodes that are members or are being drained. */
  readonly nodes: readonly number[];
  /** By node. */
  readonly replicas: readonly number[];
  readonly bytesMoved: number;
  readonly leastBytes: number;
}

export interface LoadWindow extends WindowEnd {
  readonly from: Micros;
  readonly to: Micros;
  readonly byNode: Map<number, number>;
  readonly byRange: Map<number, number>;
}

export class LoadWindows {
  readonly closed: LoadWindow[] = [];
  private readonly period: { readonly start: Micros; readonly end: Micros };
  private readonly count: number;
  private readonly state: () => WindowEnd;
  private endsAt: Micros;
  private byNode = new Map<number, number>();
  private byRange = new Map<number, number>();

  constructor(period: LoadWindows['period'], state: () => WindowEnd) {
    this.period = period;
    this.count = Math.max(1, Math.min(WINDOWS, Math.floor((period.end - period.start) / WINDOW_MIN)));
    this.state = state;
    this.endsAt = this.startOf(1);
  }

  private startOf(window: number): Micros {
    const { start, end } = this.period;
    return start + Math.round(((end - start) * window) / this.count);
  }

  /** Closes the windows that have ended by `time`. Call it before anything changes that `state` returns. */
  advance(time: Micros): void {
    while (time >= this.endsAt && this.closed.length < this.count) {
      const { byNode, byRange } = this;
      this.closed.push({ ...this.state(), from: this.startOf(this.closed.length), to: this.endsAt, byNode, byRange });
      this.byNode = new Map();
      this.byRange = new Map();
      this.endsAt = this.startOf(this.closed.length + 1);
    }
  }

  served(time: Micros, range: number, node: number): void {
    if (time >= this.endsAt) this.advance(time);
    this.byNode.set(node, (this.byNode.get(node) ?? 0) + 1);
    this.byRange.set(range, (this.byRange.get(range) ?? 0) + 1);
  }

  /** Spreads requests evenly over the skipped time from `from` to `to`. */
  spread(from: Micros, to: Micros, requests: readonly { range: number; node: number; count: number }[]): void {
    const add = (window: Pick<LoadWindow, 'byNode' | 'byRange'>, share: number): void => {
      for (const { range, node, count } of share > 0 ? requests : []) {
        window.byNode.set(node, (window.byNode.get(node) ?? 0) + count * share);
        window.byRange.set(range, (window.byRange.get(range) ?? 0) + count * share);
      }
    };
    const shareOf = (start: Micros, end: Micros): number => (Math.min(to, end) - Math.max(from, start)) / (to - from);
    this.advance(to);
    for (const window of this.closed) add(window, shareOf(window.from, window.to));
    if (this.closed.length === this.count || to < this.period.start) return;
    add(
      { byNode: this.byNode, byRange: this.byRange },
      to === from ? 1 : shareOf(this.startOf(this.closed.length), this.endsAt),
    );
  }
}

const sum = (values: Iterable<number>): number => [...values].reduce((total, value) => total + value, 0);
const most = (values: Iterable<number>): number => [...values].reduce((best, value) => Math.max(best, value), 0);

/** Means over the windows, weighted by their requests. Empty if no request was answered. */
export function loadMetrics(windows: readonly LoadWindow[]): { loadImbalance?: number; hottestRange?: number } {
  const requests = sum(windows.map(({ byNode }) => sum(byNode.values())));
  if (requests === 0) return {};
  return {
    loadImbalance:
      sum(windows.map(({ byNode, nodes }) => most(byNode.values()) * Math.max(nodes.length, byNode.size))) / requests,
    hottestRange: sum(windows.map(({ byRange }) => most(byRange.values()))) / requests,
  };
}

/** A window counts by the share of it that lies in the period. */
export function hottestRangeIn(windows: readonly LoadWindow[], { start, end }: Period): HottestPart | undefined {
  const requests = new Map<string, number>();
  for (const { from, to, byRange } of windows) {
    const share = (Math.min(to, end) - Math.max(from, start)) / (to - from);
    if (share <= 0) continue;
    for (const [range, count] of byRange) requests.set(`${range}`, (requests.get(`${range}`) ?? 0) + share * count);
  }
  return hottestOf('range', requests);
}

/** A line for each node, or for the highest, mean and lowest value if there are too many nodes. */
export function nodeSeries(
  windows: readonly LoadWindow[],
  names: readonly string[],
  valueOn: (window: LoadWindow, node: number) => number,
): SeriesPoints {
  return windows.flatMap((window) => {
    const seconds = toSeconds(window.to);
    if (names.length <= LINES_MAX)
      return names.map((series, node) => ({ series, seconds, value: valueOn(window, node) }));
    const values = window.nodes.map((node) => valueOn(window, node));
    const lines = { highest: most(values), mean: sum(values) / values.length, lowest: Math.min(...values) };
    return values.length === 0 ? [] : Object.entries(lines).map(([series, value]) => ({ series, seconds, value }));
  });
}

export const perSecond = ({ from, to }: LoadWindow, requests = 0): number => requests / toSeconds(to - from);

export function rangeSeries(windows: readonly LoadWindow[]): SeriesPoints {
  const peaks = new Map<number, number>();
  for (const { byRange } of windows)
    for (const [range, count] of byRange) peaks.set(range, Math.max(count, peaks.get(range) ?? 0));
  const shown = [...peaks].sort((a, b) => b[1] - a[1]).slice(0, LINES_MAX);
  return shown.flatMap(([range]) => {
    const isActive = ({ byRange }: LoadWindow): boolean => byRange.has(range);
    return windows.slice(windows.findIndex(isActive), windows.findLastIndex(isActive) + 1).map((window) => ({
      series: `range ${range}`,
      seconds: toSeconds(window.to),
      value: perSecond(window, window.byRange.get(range)),
    }));
  });
}
