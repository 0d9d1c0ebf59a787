/** A condition that counts only after it has held at every evaluation for some time, like a CloudWatch alarm. */
import type { Micros } from '../../../core/time.ts';

export interface Alarm {
  /**
   * Whether `breached` has been true at every evaluation for at least `after`. An unknown value (undefined) resets
   * that.
   */
  look(now: Micros, breached: boolean | undefined): boolean;
}

export function createAlarm(after: Micros): Alarm {
  let since: Micros | undefined;
  return {
    look(now, breached) {
      since = breached === true ? (since ?? now) : undefined;
      return since !== undefined && now - since >= after;
    },
  };
}
