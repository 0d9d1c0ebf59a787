/** An external service in the statistical fast-forward. It is up or down, and counts nothing: its callers do. */
import { type Extrapolator, type ExtrapolatorContext, NO_PRESSURE } from '../../services/extrapolation/extrapolator.ts';
import type { Outages } from './outages.ts';

export function externalExtrapolator(outages: Outages, { disturb }: ExtrapolatorContext): Extrapolator {
  outages.listeners.push(disturb);
  return {
    reactionTimes: { fault: 0, step: 0 },
    regime: () => (outages.isDown ? 'down' : 'up'),
    needsRequests: () => undefined,
    isIdle: () => true,
    isSettled: () => true,
    backlog: () => 0,
    pressure: () => NO_PRESSURE,
    beginWindow() {},
    endWindow: () => ({ counts: new Float64Array(0), histograms: [] }),
    extrapolate: () => ({ finish() {} }),
  };
}
