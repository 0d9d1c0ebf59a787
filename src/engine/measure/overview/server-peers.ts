/** Sums and ratios of the use of a server against the servers that were ready in the same windows. It judges nothing. */

import { toSeconds } from '../../../core/time.ts';
import type { SecondsSpan } from './overview-result.ts';
import type { Grid, ServiceUse } from './server-use.ts';

/** A server is compared in the windows in which it was ready for this share of the time. */
export const READY_MIN = 0.9;

/** The windows from `from` up to, but without, `to`. */
export interface WindowRange {
  readonly from: number;
  readonly to: number;
}

/** The range with the largest sum, by Kadane's algorithm. Its sum is 0 if no value is positive. */
export function largestSum(count: number, valueAt: (window: number) => number): WindowRange & { readonly sum: number } {
  let best = { from: 0, to: 0, sum: 0 };
  let from = 0;
  let sum = 0;
  for (let window = 0; window < count; window++) {
    if (sum <= 0) {
      from = window;
      sum = 0;
    }
    sum += valueAt(window);
    if (sum > best.sum) best = { from, to: window + 1, sum };
  }
  return best;
}

export const mean = (values: readonly number[]): number =>
  values.reduce((sum, each) => sum + each, 0) / values.length || 0;

export function largest(values: ArrayLike<number>, least: number): number {
  let most = least;
  for (let i = 0; i < values.length; i++) most = Math.max(most, values[i]);
  return most;
}

/** The servers of a service, window by window, beside those that were ready with them. */
export class Peers {
  readonly use: ServiceUse;
  readonly servers: readonly number[];
  readonly whole: WindowRange;
  /** By window. */
  readonly ready: readonly (readonly number[])[];
  readonly meanUse: readonly number[];
  private readonly meanRequests: readonly number[];
  /** By server and window: 1 if it was ready together with another server. */
  private readonly compared: readonly Uint8Array[];

  constructor(use: ServiceUse) {
    this.use = use;
    this.servers = use.use.map((_, server) => server);
    this.whole = { from: 0, to: use.windows.count };
    this.ready = Array.from({ length: use.windows.count }, (_, w) => this.servers.filter((s) => this.isReady(s, w)));
    this.compared = this.servers.map(() => new Uint8Array(use.windows.count));
    for (const [window, servers] of this.ready.entries())
      if (servers.length > 1) for (const server of servers) this.compared[server][window] = 1;
    this.meanUse = this.means(use.use);
    this.meanRequests = this.means(use.requests);
  }

  private isReady(server: number, window: number): boolean {
    return this.use.ready[server][window] >= READY_MIN && !Number.isNaN(this.use.use[server][window]);
  }

  isCompared(server: number, window: number): boolean {
    return this.compared[server][window] === 1;
  }

  /** By window: the mean over the ready servers. */
  means(grid: Grid): number[] {
    return this.ready.map((servers, window) => mean(servers.map((server) => grid[server][window])));
  }

  /** The sum over the windows of the range in which the server is compared. */
  sum(server: number, { from, to }: WindowRange, values: ArrayLike<number> | 1): number {
    const compared = this.compared[server];
    let sum = 0;
    for (let w = from; w < to; w++) if (compared[w] === 1) sum += values === 1 ? 1 : values[w];
    return sum;
  }

  average(server: number, range: WindowRange, grid: Grid): number {
    return this.sum(server, range, grid[server]) / this.sum(server, range, 1) || 0;
  }

  /** Its use, divided by the mean use in the same windows. */
  ratio(server: number, range: WindowRange): number {
    return this.sum(server, range, this.use.use[server]) / this.sum(server, range, this.meanUse) || 1;
  }

  /**
   * The standard deviation that chance gives to a server's excess over the mean in one window. It comes from the differences of successive
   * blocks of `size` windows, which a lasting excess hardly changes. Longer blocks also show the noise that outlasts a window.
   */
  noise(servers: readonly number[], size: number): number {
    let squares = 0;
    let count = 0;
    for (const server of servers) {
      let before = Number.NaN;
      for (let from = 0; from + size <= this.whole.to; from += size) {
        const block = { from, to: from + size };
        const excess = this.sum(server, block, 1) === size ? this.excess(server, block) : Number.NaN;
        if (!Number.isNaN(excess - before)) {
          squares += (excess - before) * (excess - before);
          count++;
        }
        before = excess;
      }
    }
    return count === 0 ? 0 : Math.sqrt(squares / count / 2 / size);
  }

  /** The sum of its use beyond the mean. */
  excess(server: number, range: WindowRange): number {
    return this.sum(server, range, this.use.use[server]) - this.sum(server, range, this.meanUse);
  }

  /** The requests that a server had on average, in the windows in which this one is compared. */
  usualRequests(server: number, range: WindowRange): number {
    return this.sum(server, range, this.meanRequests);
  }

  span({ from, to }: WindowRange): SecondsSpan {
    return { startSeconds: toSeconds(this.use.windows.bound(from)), endSeconds: toSeconds(this.use.windows.bound(to)) };
  }
}
