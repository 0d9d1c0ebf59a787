/**
 * Predicts the share of a server's requests that wait for longer than `queue.timeout`. They come from its longest busy periods, which
 * a short sample lacks. The prediction errs on the high side: it takes arrivals as Poisson, and lets no request leave the queue.
 */

import { createDistribution } from '../../core/distributions/create-distribution.ts';
import type { Distribution } from '../../core/distributions/distribution.ts';
import { erlangLoss } from '../../core/maths/erlang-loss.ts';
import { exp } from '../../core/maths/exp.ts';
import { pow } from '../../core/maths/pow.ts';
import { type Micros, SECOND, toSeconds } from '../../core/time.ts';
import type { ServerUtilization } from '../../engine/service-runtime/failure-model.ts';
import type { SystemSpec } from '../../engine/service-runtime/service-kind.ts';
import { slowRequestSources } from './extrapolation/rare-stalls.ts';
import type { PoolSpec } from './pool.ts';
import { serviceTimeOf } from './service-time.ts';

/** Waits are summed up to this many times their mean, beyond which lie 10⁻¹⁷ of them. */
const MEAN_WAITS = 40;
/** Slow requests are looked at with lengths that double this often from the timeout on. */
const DOUBLINGS = 12;

/** The cores or the slots of a server. */
interface Resource {
  readonly units: number;
  readonly utilization: number;
}

export function renegingShare(spec: PoolSpec, use: ServerUtilization, { topology }: SystemSpec): number {
  const { queue, concurrency, nodes } = spec;
  if (queue.timeout === undefined || concurrency === Infinity || use.perSecond === 0) return 0;
  const timeout = createDistribution(queue.timeout);
  const slots = { units: concurrency, utilization: use.slots };
  const cores = { units: Math.min(...nodes.map((node) => topology.nodes[node].machine.cores)), utilization: use.cores };
  const resources = cores.units < concurrency ? [slots, cores] : [slots];
  const shares = resources.map((resource) => behindBursts(spec, resource, use.perSecond, timeout));
  return Math.min(1, Math.max(...shares, behindSlowRequests(spec, { slots, cores }, use.perSecond, timeout.mean)));
}

/** Erlang's C formula, with Allen and Cunneen's factor for service times that vary more than exponential ones. */
function behindBursts(
  spec: PoolSpec,
  { units, utilization }: Resource,
  perSecond: number,
  timeout: Distribution,
): number {
  if (utilization === 0) return 0;
  if (utilization >= 1) return 1;
  const { mean, standardDeviation } = serviceTimeOf(spec);
  const variability = Math.max(1, (1 + pow(standardDeviation / mean || 0, 2)) / 2);
  const blocked = erlangLoss(units, utilization * units);
  const allBusy = blocked / (1 - utilization * (1 - blocked));
  const waits = allBusy * pow(utilization, (spec.concurrency - units) / variability);
  // In any other order than FIFO, a request can wait for a whole busy period, whose tail is longer.
  const spare = spec.queue.discipline === 'fifo' ? 1 - utilization : pow(1 - Math.sqrt(utilization), 2);
  const meanWait = (SECOND * variability * utilization) / (perSecond * spare);
  let outlasts = 0;
  for (let i = 0; i < MEAN_WAITS; i++) outlasts += (exp(-i) - exp(-i - 1)) * (1 - timeout.survival((i + 1) * meanWait));
  return waits * outlasts;
}

/** The share of the time in which requests that outlast the timeout leave the others fewer places than those use. */
function behindSlowRequests(
  spec: PoolSpec,
  { slots, cores }: Readonly<Record<'slots' | 'cores', Resource>>,
  perSecond: number,
  timeout: Micros,
): number {
  let worst = 0;
  for (const { share, time, needsCore } of slowRequestSources(spec)) {
    const { survival } = createDistribution(time);
    const { units, utilization } = needsCore && cores.units < slots.units ? cores : slots;
    const needed = Math.max(1, Math.ceil(units * (1 - utilization)));
    // The free slots have to fill before any request waits.
    let length = timeout + (SECOND * (slots.units - units)) / perSecond;
    for (let i = 0; i < DOUBLINGS; i++, length *= 2)
      worst = Math.max(worst, erlangLoss(needed, perSecond * share * survival(length) * toSeconds(length)));
  }
  return worst;
}
