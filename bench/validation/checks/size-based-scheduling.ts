/**
 * M/M/1 under shortest remaining processing time (SRPT), and without preemption under shortest job first (SJF). ρ(x) is the load of the
 * requests up to the size x. The mean sojourn of a request of that size is
 *
 *     SRPT: λ E[min(S, x)²] / 2(1 − ρ(x))² + ∫₀ˣ dt / (1 − ρ(t))        SJF: λ E[S²] / 2(1 − ρ(x))² + x
 *
 * Source: L. Schrage, L. Miller, Operations Research 14 (1966); T. Phipps, Operations Research 4 (1956).
 */
import type { Check } from '../check.ts';
import { meanOf, poolRun } from '../pool-run.ts';

const STEP = 0.001;
const SIZE_MAX = 40;

/** In mean service times, by the midpoint rule. */
function meanSojourn(load: number, isPreemptive: boolean): number {
  let mean = 0;
  let residence = 0;
  for (let size = STEP / 2; size < SIZE_MAX; size += STEP) {
    const loadBelow = load * (1 - Math.exp(-size) * (1 + size));
    const free = 1 - loadBelow;
    residence += STEP / 2 / free;
    const sojourn = isPreemptive ? loadBelow / free ** 2 + residence : load / free ** 2 + size;
    residence += STEP / 2 / free;
    mean += sojourn * Math.exp(-size) * STEP;
  }
  return mean;
}

const station = (load: number, isPreemptive: boolean, by: number): Check => ({
  name: `pools/${isPreemptive ? 'srpt' : 'sjf'}-${load}`,
  title: `M/M/1 with ${isPreemptive ? 'shortest remaining processing time' : 'shortest job first'}, ρ = ${load}`,
  source: `closed form (${isPreemptive ? 'Schrage and Miller' : 'Phipps'})`,
  exercised: 'whole simulator: pool.yaml, as clients see it',
  nullModel: isPreemptive ? 'no request is interrupted' : 'first in, first out',
  figures: [
    {
      quantity: 'mean sojourn',
      expected: meanSojourn(load, isPreemptive),
      nullValue: isPreemptive ? meanSojourn(load, false) : 1 / (1 - load),
      tolerance: { kind: 'relative', by },
    },
  ],
  trials: { full: 1_000_000, short: 50_000 },
  simulate(requests) {
    const overrides = [['services.web.queue.discipline', `{srpt: {preemptive: ${isPreemptive}}}`]] as const;
    return [
      { value: meanOf(poolRun({ servers: 1, cores: 1, load, balancer: 'random', requests, overrides }, 1).sojourns) },
    ];
  },
});

export const sizeBasedScheduling: readonly Check[] = [
  station(0.5, true, 0.02),
  station(0.8, true, 0.02),
  station(0.9, true, 0.03),
  station(0.8, false, 0.02),
];
