/**
 * M/M/c queues whose requests leave if their service has not begun in time. Times are in mean service times, and λ is the arrival rate.
 * With H(x) = ∫₀ˣ P(timeout > u) du, J = ∫₀^∞ exp(λH(x) − cx) dx and E = Σ_{j<c} (λ^j / j!) ÷ (λ^(c−1) / (c−1)!), a request leaves with the probability
 *
 *     (1 + (λ − c) J) / (E + λJ)
 *
 * Source: F. Baccelli, G. Hébuterne, "On queues with impatient customers" (1981). An exponential timeout gives Palm's Erlang A.
 */
import { buildSimulation } from '../../../src/simulation/build-simulation.ts';
import type { Check, Measured } from '../check.ts';
import { loadScenario } from '../load-scenario.ts';
import { poolOverrides } from '../pool-run.ts';
import { estimate } from '../statistics.ts';

interface Station {
  readonly cores: number;
  /** The offered load of each core. */
  readonly load: number;
  /** The mean. */
  readonly timeout: number;
  readonly isExponential: boolean;
}

const STEP = 0.0005;
const WAIT_MAX = 100;
const SERVICE_MS = 10;
const RUNS = 20;

/** J is integrated by the midpoint rule. */
export function renegingShare({ cores, load, timeout, isExponential }: Station): number {
  const rate = cores * load;
  let integral = 0;
  for (let wait = STEP / 2; wait < WAIT_MAX; wait += STEP) {
    const waited = isExponential ? timeout * (1 - Math.exp(-wait / timeout)) : Math.min(wait, timeout);
    integral += Math.exp(rate * waited - cores * wait) * STEP;
  }
  let withFreeCore = 1;
  for (let busy = 1; busy < cores; busy++) withFreeCore = 1 + (withFreeCore * busy) / rate;
  return (1 + (rate - cores) * integral) / (withFreeCore + rate * integral);
}

/** The share of the clients' requests that fail, over independent runs. */
function failedShare({ cores, load, timeout, isExponential }: Station, requests: number): Measured {
  const time = `${timeout * SERVICE_MS}ms`;
  const overrides = poolOverrides({
    servers: 1,
    cores,
    load,
    balancer: 'random',
    // A plan lasts for twice its requests.
    requests: requests / RUNS / 2,
    overrides: [
      ['services.web.queue.timeout', isExponential ? `{exponential: ${time}}` : time],
      ['warmup', '2s'],
    ],
  });
  const scenario = loadScenario('pool', overrides);
  const shares = Array.from({ length: RUNS }, (_, run) => {
    const { kernel, trace, end } = buildSimulation(scenario, 1 + run);
    let ended = 0;
    let failed = 0;
    trace.subscribe('operation', ({ type, time: endedAt }) => {
      if (type === 'invoke' || endedAt < 0) return;
      ended++;
      if (type !== 'ok') failed++;
    });
    kernel.run(end);
    return failed / ended;
  });
  return estimate(shares);
}

function check(station: Station): Check {
  const { cores, load, timeout, isExponential } = station;
  const letter = isExponential ? 'M' : 'D';
  return {
    name: `pools/reneging-mm${cores}-${letter.toLowerCase()}`,
    title: `M/M/${cores}+${letter}, ρ = ${load}, a queue timeout of ${timeout} × the mean service time`,
    source: 'closed form (Baccelli and Hébuterne)',
    exercised: 'whole simulator: pool.yaml, as clients see it',
    nullModel: 'no request leaves the queue',
    figures: [
      {
        quantity: 'share that leaves',
        expected: renegingShare(station),
        nullValue: 0,
        tolerance: { kind: 'sigma', by: 3 },
      },
    ],
    trials: { full: 1_000_000, short: 50_000 },
    simulate: (requests) => [failedShare(station, requests)],
  };
}

export const reneging: readonly Check[] = [
  check({ cores: 1, load: 0.9, timeout: 3, isExponential: false }),
  check({ cores: 4, load: 1.2, timeout: 1, isExponential: false }),
  check({ cores: 8, load: 1, timeout: 2, isExponential: true }),
];
