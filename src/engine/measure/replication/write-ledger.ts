/** When the acknowledged writes of a store were made, by key. It counts those that a restored backup holds or lacks. */

import { firstIndex } from '../../../core/first-index.ts';
import { getOrCreate } from '../../../core/get-or-create.ts';
import type { Micros } from '../../../core/time.ts';
import type { Trace } from '../../kernel/trace.ts';
import { subscribeToWrites } from './client-writes.ts';

/** The writes of some keys that were acknowledged from `from` up to `to`. */
export interface WriteWindow {
  has(key: string): boolean;
  readonly from: Micros;
  readonly to: Micros;
}

export class WriteLedger {
  private readonly times = new Map<string, Micros[]>();
  private simulated = 0;
  /** The writes of skipped time. Each entry is spread evenly over its time, and over the keys as the simulated writes are. */
  private readonly skipped: { readonly from: Micros; readonly to: Micros; count: number; readonly before: number }[] =
    [];

  constructor(trace: Pick<Trace, 'subscribe'>, name: string) {
    let last: Micros = 0;
    subscribeToWrites(trace, ({ service, type, key, time }) => {
      if (service !== name || type !== 'ok') return;
      getOrCreate(this.times, key, (): Micros[] => []).push(time);
      this.simulated++;
    });
    for (const kind of ['skip', 'extrapolation'] as const) {
      trace.subscribe(kind, ({ from }) => {
        last = from;
      });
    }
    trace.subscribe('skipped-writes', ({ service, time, count }) => {
      if (service !== name) return;
      const latest = this.skipped.at(-1);
      if (latest?.to === time) latest.count += count;
      else {
        const from = Math.max(last, latest?.to ?? 0);
        this.skipped.push({ from, to: time, count, before: latest === undefined ? 0 : latest.before + latest.count });
      }
    });
  }

  /** A write that is in several windows counts once. */
  count(windows: readonly WriteWindow[]): number {
    if (windows.length === 0) return 0;
    const ordered = windows.toSorted((a, b) => (a.from < b.from ? -1 : Number(a.from > b.from)));
    let count = 0;
    for (const [key, times] of this.times) {
      const before = (time: Micros): number =>
        firstIndex(times, (each) => each >= time) + (this.skippedBefore(time) * times.length) / this.simulated;
      let reached = Number.NEGATIVE_INFINITY;
      for (const { has, from, to } of ordered) {
        if (to <= reached || !has(key)) continue;
        count += before(to) - before(Math.max(from, reached));
        reached = to;
      }
    }
    return Math.round(count);
  }

  private skippedBefore(time: Micros): number {
    const { skipped } = this;
    const entry = skipped[firstIndex(skipped, ({ from }) => from >= time) - 1];
    if (entry === undefined) return 0;
    const { from, to, count, before } = entry;
    return before + (time >= to ? count : (count * (time - from)) / (to - from));
  }
}
