/** What the simulator predicts for an experiment with a real program. Starts no such program. */
import { type Prediction, predictionOf } from '../validation/prediction.ts';
import { simulateFile } from '../validation/simulate-file.ts';
import type { RealMeasurement } from './experiment.ts';

/** The sum of the simulator's metrics whose names match. */
const METRICS: Readonly<Record<string, RegExp>> = {
  downtime: /^downtime\.seconds$/,
  'lost writes': /^stores\.\w+\.lostWrites$/,
  'lost requests': /^lostRequests\.service\..+\.count$/,
};

/** Simulates the seeds from 1 to `runs`, by default as many as the scenario says. Throws if the scenario is refused or violates an invariant. */
export function predict({ scenario, metric }: Pick<RealMeasurement, 'scenario' | 'metric'>, runs?: number): Prediction {
  const values = simulateFile(scenario, (written) => runs ?? written).map((run) =>
    Object.entries(run).reduce((sum, [name, value]) => sum + (METRICS[metric].test(name) ? value : 0), 0),
  );
  return predictionOf(values);
}
