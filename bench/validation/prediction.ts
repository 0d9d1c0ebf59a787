/** The mean and the standard deviation of a metric over simulated runs. */
import { mean } from './statistics.ts';

export interface Prediction {
  readonly mean: number;
  readonly deviation: number;
  readonly runs: number;
}

const rounded = (value: number): number => Math.round(100 * value) / 100;

export function predictionOf(values: readonly number[]): Prediction {
  const centre = mean(values);
  const deviation = Math.sqrt(mean(values.map((value) => (value - centre) ** 2)));
  return { mean: rounded(centre), deviation: rounded(deviation), runs: values.length };
}
