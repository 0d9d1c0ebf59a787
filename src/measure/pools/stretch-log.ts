/** Remembers when something happened, as stretches of simulated time. Stretches less than a second apart are joined. */
import { firstIndex } from '../../core/first-index.ts';
import { type Micros, SECOND } from '../../core/time.ts';
import type { Stretch } from '../availability/by-time.ts';

export interface StretchLog {
  /** Calls come in the order of `end`. */
  add(start: Micros, end: Micros): void;
  overlaps(stretch: Stretch): boolean;
}

export function createStretchLog(): StretchLog {
  const stretches: Stretch[] = [];
  return {
    add(from, end) {
      let start = from;
      while (stretches.length > 0 && stretches[stretches.length - 1].end + SECOND >= start) {
        start = Math.min(start, (stretches.pop() as Stretch).start);
      }
      stretches.push({ start, end });
    },
    overlaps: ({ start, end }) =>
      (stretches[firstIndex(stretches, (each) => each.end >= start)]?.start ?? Number.POSITIVE_INFINITY) <= end,
  };
}
