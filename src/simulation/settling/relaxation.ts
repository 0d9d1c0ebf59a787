/**
 * How a queue that starts empty approaches its steady state. The model is reflected Brownian motion, the heavy-traffic limit of a queue,
 * whose approach Abate and Whitt describe (1987, "Transient behavior of regulated Brownian motion, I: Starting at the origin").
 */

import { exp } from '../../core/maths/exp.ts';
import { normalSurvival } from '../../core/maths/normal-survival.ts';

/** The measured period, in seconds since the first arrival. */
export interface MeasuredSpan {
  readonly from: number;
  readonly to: number;
}

/** Each step at least halves the logarithm of the error. */
const STEPS = 30;

/** The variance of the queue's work per second, over the square of its drift. `load` is below 1. */
export const relaxationTime = (steadyWait: number, load: number): number => (2 * steadyWait) / (1 - load);

/**
 * After t relaxation times, the mean wait lacks the share 2 (1 + t) (1 − Φ(√t)) − 2 √t φ(√t) of its steady value.
 * This is the integral of that share from t on.
 */
function shortfallAfter(t: number): number {
  const root = Math.sqrt(t);
  const density = exp(-t / 2) / Math.sqrt(2 * Math.PI);
  return (t + 1) * root * density - (t * t + 2 * t - 1) * normalSurvival(root);
}

/** The share of the steady mean wait that the mean wait of the span lacks. */
export const shortfall = ({ from, to }: MeasuredSpan, relaxation: number): number =>
  ((shortfallAfter(from / relaxation) - shortfallAfter(to / relaxation)) * relaxation) / (to - from);

/** The steady mean wait of a queue whose mean wait in the span is `measuredWait`, which is above 0. */
export function steadyWaitOf(measuredWait: number, load: number, span: MeasuredSpan): number {
  let steady = measuredWait;
  // The relaxation time depends on the steady wait itself, so this is a fixed point.
  for (let step = 0; step < STEPS; step++) steady = measuredWait / (1 - shortfall(span, relaxationTime(steady, load)));
  return steady;
}
