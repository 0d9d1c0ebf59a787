/** When a prediction counts as a hit. */
import { mean } from '../truth/statistics.ts';

const TOLERANCE = 0.2;

/** Within 20 % of the mean of the real trials, or within their range. */
export const isHit = (predicted: number, trials: readonly number[]): boolean =>
  Math.abs(predicted - mean(trials)) <= TOLERANCE * mean(trials) ||
  (predicted >= Math.min(...trials) && predicted <= Math.max(...trials));
