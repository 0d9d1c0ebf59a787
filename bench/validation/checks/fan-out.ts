/**
 * A request that waits for k of n independent answers takes the k-th order statistic of their times. For exponential times with the
 * mean 1, its mean is 1/n + … + 1/(n − k + 1), and it is over by t if at least k of the n times are: a binomial tail.
 *
 * Source: closed forms, as in any text on order statistics. The tolerances are three to four standard errors of 20,000 requests.
 */
import { buildSimulation } from '../../../src/simulation/build-simulation.ts';
import type { Check } from '../check.ts';
import { loadScenario } from '../load-scenario.ts';
import { meanOf } from '../pool-run.ts';

/** As in the scenario; the service time in microseconds. */
const [CALLS, SERVICE] = [20, 10_000];
const SINGLE_P99 = Math.log(100);

/** The probability that at least `k` calls have been answered by `time`. */
function isOverBy(k: number, time: number): number {
  const odds = Math.expm1(time);
  let [term, fewer] = [Math.exp(-CALLS * time), 0];
  for (let answered = 0; answered < k; answered++) {
    fewer += term;
    term *= (odds * (CALLS - answered)) / (answered + 1);
  }
  return 1 - fewer;
}

function exactP99(k: number): number {
  let [low, high] = [0, 20];
  while (high - low > 1e-9) {
    const middle = (low + high) / 2;
    if (isOverBy(k, middle) < 0.99) low = middle;
    else high = middle;
  }
  return low;
}

const exactMean = (k: number): number =>
  Array.from({ length: k }, (_, i) => 1 / (CALLS - i)).reduce((sum, each) => sum + each);

/** Ascending, in mean service times. */
function latencies(waitFor: number, requests: number): Float64Array {
  const scenario = loadScenario('fan-out', [
    ['services.root.calls.0.waitFor', String(waitFor)],
    ['duration', `${requests}s`],
  ]);
  const { kernel, trace, end } = buildSimulation(scenario, 1);
  const times = new Float64Array(requests);
  let answered = 0;
  trace.subscribe('operation', ({ type, time, invokedAt }) => {
    if (type === 'invoke' || invokedAt < 0) return;
    if (type !== 'ok') throw new Error(`a request ended with ${type}`);
    times[answered] = (time - invokedAt) / SERVICE;
    if (++answered === requests) kernel.stop();
  });
  kernel.run(end);
  return times.sort();
}

export const fanOuts: readonly Check[] = [CALLS, CALLS - 2].map((k) => ({
  name: `calls/fan-out-${k}-of-${CALLS}`,
  title: `A fan-out that waits for ${k} of ${CALLS} servers`,
  source: 'closed form (order statistics)',
  exercised: 'whole simulator: fan-out.yaml, as clients see it',
  nullModel: 'a request waits for one call',
  figures: [
    { quantity: 'mean latency', expected: exactMean(k), nullValue: 1, tolerance: { kind: 'relative', by: 0.01 } },
    { quantity: 'p99', expected: exactP99(k), nullValue: SINGLE_P99, tolerance: { kind: 'relative', by: 0.03 } },
  ],
  trials: { full: 20_000, short: 500 },
  simulate(requests) {
    const times = latencies(k, requests);
    return [{ value: meanOf(times) }, { value: times[Math.floor(0.99 * requests)] }];
  },
}));
