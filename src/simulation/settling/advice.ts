/** The times that a warning about unsettled queues advises, and its words. */

import type { UnsettledQueues } from '../../engine/measure/result.ts';

const SECOND = { seconds: 1, name: 's' };
const UNITS = [{ seconds: 86_400, name: 'd' }, { seconds: 3600, name: 'h' }, { seconds: 60, name: 'min' }, SECOND];

/** An advised time is an estimate, so it is rounded up to one significant digit of its unit. */
export function roundedUp(seconds: number): number {
  let step = (UNITS.find((unit) => unit.seconds <= seconds) ?? SECOND).seconds;
  while (10 * step <= seconds) step *= 10;
  return Math.ceil(seconds / step) * step;
}

function setting(key: string, seconds: number): string {
  const unit = UNITS.find((each) => seconds % each.seconds === 0) ?? SECOND;
  return `\`${key}: ${seconds / unit.seconds}${unit.name}\``;
}

/** The keys to write, with values that are long enough for each of `all`. */
export function advisedSettings(all: readonly UnsettledQueues[]): string {
  const warmup = all.reduce((most, { warmupSeconds }) => Math.max(most, warmupSeconds), 0);
  const duration = all.reduce((most, { durationSeconds = 0 }) => Math.max(most, durationSeconds), 0);
  return duration === 0
    ? `${setting('warmup', warmup)} or more`
    : `${setting('warmup', warmup)} and ${setting('duration', duration)}, or more`;
}

/** A sentence without a full stop. */
export const unsettledWarning = (unsettled: UnsettledQueues): string =>
  `the queues of ${unsettled.services.join(', ')} had not settled after the warm-up, so latencies are probably too low: set ${advisedSettings([unsettled])}`;
