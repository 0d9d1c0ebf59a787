/** Warns of times outside the run, which are valid but probably unintended. */
import type { Micros } from '../../core/time.ts';
import { formatDuration } from '../../core/units/format-quantity.ts';
import { messages } from '../messages.ts';
import type { Reporter } from '../problems/reporter.ts';
import type { Span } from '../problems/source-text.ts';

/** The simulated period of a run, counted from the end of the warm-up. */
export interface RunPeriod {
  readonly end: Micros;
}

/** Warns about a time after the end of the run. */
export const warnIfOutside = (time: Micros, at: Span, { end }: RunPeriod, reporter: Reporter) => {
  if (time >= end) reporter.warn(at, messages.neverHappens(formatDuration(time), formatDuration(end)));
};
