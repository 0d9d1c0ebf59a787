/** Single comparisons of the estimate by incidents with a reference. Downtimes are seconds in a run. */

import type { RunResult } from '../../../src/engine/measure/result.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import {
  followPlan,
  isObstacle,
  planEstimates,
  USUAL_GOAL,
} from '../../../src/simulation/shortcuts/incidents/plan-estimates.ts';
import { drawCandidates } from '../../../src/simulation/shortcuts/incidents/sample/draw-sample.ts';
import { IncidentSampler } from '../../../src/simulation/shortcuts/incidents/sample/incident-sampler.ts';
import { runSample } from '../../../src/simulation/shortcuts/incidents/sample/run-sample.ts';
import { episodeTask } from '../../../src/simulation/shortcuts/incidents/sample/sample-task.ts';
import type { EstimatedTotal, Estimation } from '../../../src/simulation/shortcuts/incidents/summarize/estimation.ts';
import { scenarioOf } from '../fast-forward/agreement.ts';
import { estimate } from '../statistics.ts';
import type { SolvedSystem } from './closed-forms.ts';
import { drawSystem } from './generated-systems.ts';

export interface Trial {
  readonly downtime: number;
  readonly reference: number;
  readonly covers: boolean;
}

function estimationOf(scenario: Scenario, goal = USUAL_GOAL): Estimation {
  const estimations = followPlan(planEstimates([scenario], goal));
  if (isObstacle(estimations)) throw new Error(`${scenario.name} has no estimate, because ${estimations.reason}`);
  return estimations[0];
}

/** `error`: the standard error of the reference, which is added to the interval in quadrature. */
function trial(name: string, { mean, low, high }: EstimatedTotal, reference: number, error: number): Trial {
  const [a, b, c, d, e] = [mean, low, high, reference, error].map(Math.round);
  process.stderr.write(`${name}: ${a} s (${b} to ${c}), reference ${d} ± ${e}\n`);
  const margin = Math.hypot(reference < mean ? mean - low : high - mean, 1.96 * error);
  return { downtime: mean, reference, covers: Math.abs(reference - mean) <= margin };
}

export const solvedTrial = ({ name, scenario, unavailability }: SolvedSystem, seed: number): Trial =>
  trial(name, estimationOf(scenarioOf({ name, seed, ...scenario })).interval('down'), 8760 * 3600 * unavailability, 0);

const BATCHES = 12;
const ESTIMATES_PER_SYSTEM = 2;
/** The steady states of these systems lose nothing, or a plain share, so the reference needs no larger samples of them. */
const SAMPLE = { requests: 3000 };

export function generatedTrials(number: number): Trial[] {
  const scenario = scenarioOf(drawSystem(number));
  const options = { fastForward: 'always', sample: SAMPLE } as const;
  const { incidents, virtualSeconds } = runScenario(scenario, scenario.seed, options) as RunResult;
  const batches = new Array<number>(BATCHES).fill(0);
  for (const { startSeconds, downSeconds } of incidents)
    batches[Math.floor((startSeconds / virtualSeconds) * BATCHES)] += BATCHES * downSeconds;
  const { value, standardError = 0 } = estimate(batches);
  return Array.from({ length: ESTIMATES_PER_SYSTEM }, (_, i) => {
    const total = estimationOf({ ...scenario, seed: scenario.seed + i }).interval('down');
    return trial(scenario.name, total, value, standardError);
  });
}

const tier = { kind: 'pool', concurrency: 200, serviceTime: { exponential: '10ms' }, healthChecks: { every: '3s' } };

const BUSY_SYSTEM = {
  name: 'busy',
  duration: '1y',
  warmup: '10s',
  topology: { zones: ['a', 'b', 'c'] },
  services: {
    web: { ...tier, instances: 8, calls: [{ target: 'api', share: '50%' }, { target: 'cache' }] },
    api: { ...tier, instances: 8, calls: [{ target: 'db', share: '20%' }] },
    cache: { kind: 'cache', instances: 3, origin: 'db', capacity: 1000, ttl: '10s', healthChecks: { every: '3s' } },
    db: { kind: 'replicated-store', replication: 'primary-backup', instances: 3 },
  },
  clients: { users: { target: 'web', arrivals: { poisson: '200/s' }, timeout: '2s' } },
  faults: [{ crash: 'each node', mtbf: { exponential: '180d' }, repair: '5min' }],
};

/** The lost requests of a year by the reduced samples of single incidents, over those by the same samples with the whole system. */
export function reducedOverWhole(samples: number): number {
  const estimation = estimationOf(scenarioOf(BUSY_SYSTEM), { ...USUAL_GOAL, samplesMax: 1 });
  const { scenario, episodes } = estimation.data;
  const sampler = new IncidentSampler(scenario);
  const lost = { reduced: 0, whole: 0 };
  for (const {
    key,
    name,
    count,
    order,
    samples: [{ task: first }],
  } of estimation.strata) {
    if (order !== 1 || first.usual === undefined) continue;
    const { usual } = first;
    const [reduced, whole] = [first.loadShare, 1].map((loadShare) => {
      // The whole system also gets none of the shortcuts that rest on a clean steady state.
      const load = { loadShare, usual, isClean: loadShare < 1 && first.isClean === true };
      let sum = 0;
      for (const drawn of drawCandidates(episodes.strata.get(key)?.candidates ?? [], samples, scenario.seed))
        sum += runSample(episodeTask(sampler, drawn, load).task).amounts.lost ?? 0;
      return sum / samples;
    });
    if (first.loadShare === 1) throw new Error(`"${name}" was not reduced`);
    process.stderr.write(`${name}: ${Math.round(reduced)} requests lost if reduced, ${Math.round(whole)} if whole\n`);
    lost.reduced += count * reduced;
    lost.whole += count * whole;
  }
  return lost.reduced / lost.whole;
}
