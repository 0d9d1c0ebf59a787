/** What the simulator predicts for a case. */
import type { Override } from '../../../src/scenario/parse-scenario.ts';
import { type Prediction, predictionOf } from '../prediction.ts';
import { simulateFile } from '../simulate-file.ts';
import type { Case } from './cases.ts';
import { FOLDER } from './measurements.ts';
import { METRICS } from './metrics.ts';

/** The scenarios ask for few runs, and for more where a result varies much. With so few, the choice of seeds would decide verdicts. */
const RUNS_FACTOR = 4;

/** `runs`: by default, those of the full validation. */
export function simulate({ name, measurement, changes }: Case, runs?: number): Prediction {
  const overrides = Object.entries(changes).map(([path, value]): Override => [path, JSON.stringify(value)]);
  const file = `${FOLDER}/scenarios/${measurement.scenario}.yaml`;
  const results = simulateFile(file, (written) => runs ?? RUNS_FACTOR * written, overrides);
  const values = results.map(METRICS[measurement.metric].read);
  if (!values.every(Number.isFinite)) throw new Error(`a run of ${name} lacks the metric "${measurement.metric}"`);
  return predictionOf(values);
}
