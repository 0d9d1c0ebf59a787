/** Warns of a pool that cannot serve its peak load, for lack of cores or of request slots. */

import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import { MILLISECOND, type Micros, SECOND } from '../../../core/time.ts';
import type { NodeId } from '../../../kernel/observation.ts';
import { rounded } from '../../../scenario/compile/mean-rate.ts';
import type { LoadContext, OfferedLoad } from '../../../scenario/service-format.ts';
import { isCached } from '../../cache/miss-share.ts';
import type { PoolSpec } from '../pool.ts';
import { poolMessages } from './messages.ts';

/** The machines of the most servers that it can have. */
const machinesOf = ({ nodes, initial, scaling }: PoolSpec): readonly NodeId[] =>
  nodes.slice(0, scaling?.max ?? initial);

/** The core time of a request at nominal speed. */
const workOf = ({ serviceTime, hiccup }: PoolSpec): Micros =>
  createDistribution(serviceTime).mean +
  (hiccup === undefined ? 0 : hiccup.chance * createDistribution(hiccup.time).mean);

/**
 * A lower bound on how long a request holds its slot on average: its own work and its calls, without queues and without the
 * network.
 */
export function holdingTime(pool: PoolSpec, { places, responseTimeOf }: LoadContext): Micros {
  const speed = machinesOf(pool).reduce((fastest, id) => Math.max(fastest, places.nodes[id].machine.speed), 0);
  let total = workOf(pool) / speed + (pool.waitTime === undefined ? 0 : createDistribution(pool.waitTime).mean);
  let group = 0;
  for (const { target, share, timeout, parallel } of pool.calls.filter((call) => !isCached(pool, call))) {
    if (!parallel) {
      total += group;
      group = 0;
    }
    group = Math.max(group, share === 0 ? 0 : share * Math.min(responseTimeOf(target), timeout));
  }
  return total + group;
}

const waitsInSlots = ({ calls, waitTime }: PoolSpec): boolean => calls.length > 0 || waitTime !== undefined;

/** The cores of nominal speed that it can use at most. */
const coresOf = (pool: PoolSpec, { places }: LoadContext): number =>
  machinesOf(pool).reduce(
    (sum, id) => sum + Math.min(places.nodes[id].machine.cores, pool.concurrency) * places.nodes[id].machine.speed,
    0,
  );

export function poolCapacity(pool: PoolSpec, load: LoadContext): { perSecond: number; resource: string } {
  const ofCores = (coresOf(pool, load) * SECOND) / workOf(pool);
  const ofSlots = (machinesOf(pool).length * pool.concurrency * SECOND) / holdingTime(pool, load);
  return waitsInSlots(pool) && ofSlots < ofCores
    ? { perSecond: ofSlots, resource: 'slots' }
    : { perSecond: ofCores, resource: 'cores' };
}

export function checkPoolLoad(pool: PoolSpec, load: OfferedLoad): void {
  const { rate, key, reporter } = load;
  if (rate === 0) return;
  const machines = machinesOf(pool);
  const work = (rate * workOf(pool)) / SECOND;
  const cores = coresOf(pool, load);
  if (work > cores) {
    reporter.warn(key, poolMessages.overloaded(pool.name, rounded(rate), rounded(work), rounded(cores)));
    return;
  }
  const held = holdingTime(pool, load);
  const needed = (rate * held) / SECOND;
  const slots = machines.length * pool.concurrency;
  if (!waitsInSlots(pool) || needed <= slots) return;
  const demand = `${rounded(rate)}/s × ${rounded(held / MILLISECOND)} ms`;
  const numbers = { needed: Math.ceil(needed), servers: machines.length, concurrency: pool.concurrency };
  reporter.warn(key, poolMessages.tooFewSlots(pool.name, demand, numbers));
}
