/** Real measurements beside their predictions. */
import type { Prediction } from '../validation/prediction.ts';
import { mean } from '../validation/statistics.ts';
import type { RealMeasurement } from './experiment.ts';
import { GROUPS } from './groups.ts';
import { readStored } from './stored.ts';

export const TOLERANCE = 0.2;

/** Within 20 % of the mean of the real trials, or within their range. */
export const isHit = (predicted: number, trials: readonly number[]): boolean =>
  Math.abs(predicted - mean(trials)) <= TOLERANCE * mean(trials) ||
  (predicted >= Math.min(...trials) && predicted <= Math.max(...trials));

export interface Comparison extends RealMeasurement {
  readonly current: Prediction;
  /** Undefined unless it was made before the first measurement. */
  readonly blind: number | undefined;
}

/** All committed measurements. Throws if one has no prediction. */
export const readComparisons = (): Comparison[] =>
  GROUPS.map(readStored).flatMap(({ measured, predicted, simulated }) =>
    measured.map((measurement) => {
      const { id, predictedBeforeMeasuring } = measurement;
      if (simulated[id] === undefined) throw new Error(`${id} has no prediction: run validate:real with --predict`);
      return { ...measurement, current: simulated[id], blind: predictedBeforeMeasuring ? predicted[id] : undefined };
    }),
  );
