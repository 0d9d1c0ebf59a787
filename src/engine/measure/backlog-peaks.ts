/** What the means of windows hide of a backlog: its maxima, and the exact times at which the largest one rose and fell. */

import { type Micros, toSeconds } from '../../core/time.ts';
import type { BacklogPeaks } from './overview/overview-result.ts';
import type { Windows } from './windows.ts';

/** Each level is about this many times the one below. A report chooses the level at which a backlog has cleared from the whole run. */
const LEVEL_RATIO = 1.2;

interface Level {
  readonly size: number;
  /** While the backlog is at or above it: since when. */
  since: Micros;
  /** The longest time at or above it in which the backlog had its `peak`. */
  longest?: { readonly peak: number; readonly start: Micros; readonly end: Micros };
}

export class BacklogPeakLog {
  private readonly windows: Windows;
  private readonly maxima: Float64Array;
  /** Ascending. The backlog is at or above the first `reached` of them, and below one more at least. */
  private readonly levels: Level[] = [{ size: 1, since: 0 }];
  private reached = 0;
  private size = 0;
  private window = 0;
  private peak = 0;
  /** The last time at which the backlog rose to its peak. */
  private peakAt: Micros = 0;

  constructor(windows: Windows) {
    this.windows = windows;
    this.maxima = new Float64Array(windows.count);
  }

  /** From `time` on the backlog is `size`. Times never go back. Of the warm-up, only the last size counts. */
  set(time: Micros, size: number): void {
    const { windows, maxima } = this;
    if (time >= windows.end) return;
    const now = Math.max(time, windows.start);
    const isWarmUp = time < windows.start;
    this.carryTo(windows.at(now));
    this.passLevels(now, size);
    this.size = size;
    maxima[this.window] = isWarmUp ? size : Math.max(maxima[this.window], size);
    if (!isWarmUp && size < this.peak) return;
    this.peak = size;
    this.peakAt = now;
  }

  /** To be called once, at the end of the period. */
  finish(): BacklogPeaks {
    this.carryTo(this.windows.count - 1);
    this.passLevels(this.windows.end, 0);
    const spans = this.levels.flatMap(({ size, longest }) =>
      longest?.peak === this.peak && size <= this.peak
        ? { level: size, startSeconds: toSeconds(longest.start), endSeconds: toSeconds(longest.end) }
        : [],
    );
    return { maxima: [...this.maxima], spans };
  }

  private carryTo(window: number): void {
    while (this.window < window) this.maxima[++this.window] = this.size;
  }

  private passLevels(now: Micros, size: number): void {
    const { levels, peak } = this;
    while (size >= levels[this.reached].size) {
      const level = levels[this.reached++];
      level.since = now;
      levels[this.reached] ??= { size: Math.ceil(LEVEL_RATIO * level.size), since: now };
    }
    while (this.reached > 0 && size < levels[this.reached - 1].size) {
      const level = levels[--this.reached];
      const { since, longest } = level;
      const isLongest = longest?.peak !== peak || now - since > longest.end - longest.start;
      if (since <= this.peakAt && isLongest) level.longest = { peak, start: since, end: now };
    }
  }
}
