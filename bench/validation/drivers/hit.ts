/** Whether a prediction agrees with a measurement. */

/** Most measurements are single trials. */
const TOLERANCE = 0.2;
/** A trial has about 600 requests. If none fails, the true share is below 3 ÷ 600 = 0.5 % with a confidence of 95 %. A count rounds to 0 below it too. */
const ZERO_BELOW = 0.5;

/** `slack` widens the tolerance, in the metric's unit. */
export const isHit = (predicted: number, real: number, slack = 0): boolean =>
  real === 0 ? predicted < ZERO_BELOW + slack : Math.abs(predicted - real) <= TOLERANCE * real + slack;
