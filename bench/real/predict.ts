/** What the simulator predicts for an experiment with a real program. Starts no such program. */
import '../../src/service-kinds/registry.ts';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { RunResult } from '../../src/engine/measure/result.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runMetrics } from '../../src/simulation/compare/run-metrics.ts';
import { runScenario } from '../../src/simulation/run-scenario.ts';
import { projectRoot } from '../validation/project-root.ts';
import { mean } from '../validation/statistics.ts';
import type { RealMeasurement } from './experiment.ts';
import type { Prediction } from './stored.ts';

/** The sum of the simulator's metrics whose names match. */
const METRICS: Readonly<Record<string, RegExp>> = {
  downtime: /^downtime\.seconds$/,
  'lost writes': /^stores\.\w+\.lostWrites$/,
  'lost requests': /^lostRequests\.service\..+\.count$/,
};

const rounded = (value: number): number => Math.round(100 * value) / 100;

/** Simulates the seeds from 1 to `runs`, by default as many as the scenario says. Throws if the scenario is refused or violates an invariant. */
export function predict({ scenario, metric }: Pick<RealMeasurement, 'scenario' | 'metric'>, runs?: number): Prediction {
  const path = join(projectRoot(), scenario);
  const parsed = parseScenario({
    name: scenario,
    sha256: '',
    text: readFileSync(path, 'utf8'),
    readFile: (file) => ({ ok: true, text: readFileSync(join(dirname(path), file), 'utf8') }),
  });
  if (!parsed.ok) throw new Error(`${scenario}: ${parsed.problems[0].message}`);
  const values = Array.from({ length: runs ?? parsed.scenario.runs }, (_, index) => {
    const run = runScenario(parsed.scenario, index + 1) as RunResult;
    if (run.violations.length > 0) throw new Error(`${scenario} violates an invariant with seed ${index + 1}`);
    return Object.entries(runMetrics(run)).reduce(
      (sum, [name, value]) => sum + (METRICS[metric].test(name) ? value : 0),
      0,
    );
  });
  const centre = mean(values);
  const deviation = Math.sqrt(mean(values.map((value) => (value - centre) ** 2)));
  return { mean: rounded(centre), deviation: rounded(deviation), runs: values.length };
}
