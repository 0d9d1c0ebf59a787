/** The last intervals between heartbeats of one peer, with their mean and standard deviation. O(1) each. */
import type { Micros } from '../../../core/time.ts';

export class ArrivalWindow {
  private readonly size: number;
  private readonly intervals: Micros[] = [];
  private oldest = 0;
  private sum = 0;
  private squares = 0;

  /** `first`: the intervals to assume before any has been measured. */
  constructor(size: number, first: readonly Micros[]) {
    this.size = size;
    for (const interval of first) this.add(interval);
  }

  add(interval: Micros): void {
    const { intervals, size } = this;
    if (intervals.length < size) intervals.push(interval);
    else {
      const gone = intervals[this.oldest];
      this.sum -= gone;
      this.squares -= gone * gone;
      intervals[this.oldest] = interval;
      this.oldest = (this.oldest + 1) % size;
    }
    this.sum += interval;
    this.squares += interval * interval;
  }

  get mean(): Micros {
    return this.sum / this.intervals.length;
  }

  get deviation(): Micros {
    const { mean, squares, intervals } = this;
    return Math.sqrt(Math.max(0, squares / intervals.length - mean * mean));
  }
}
