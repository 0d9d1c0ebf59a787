/** Warns of a queue without consumers, and of consumers that cannot keep up. A queue absorbs peaks, so only the mean load counts. */

import { SECOND } from '../../../core/time.ts';
import { formatDuration } from '../../../core/units/format-quantity.ts';
import { rounded } from '../../../scenario/compile/mean-rate.ts';
import type { OfferedLoad } from '../../../scenario/service-format.ts';
import { holdingTime, poolCapacity } from '../../pool/format/check-pool-load.ts';
import { consumingPools, type QueueServiceSpec } from '../queue.ts';
import { queueMessages } from './messages.ts';

export function checkQueueLoad(queue: QueueServiceSpec, load: OfferedLoad): void {
  const { name, partitions = Infinity, ackTimeout } = queue;
  const { meanRate, services, places, responseTimeOf, key, reporter } = load;
  const pools = consumingPools(queue, services);
  if (pools.length === 0) {
    reporter.warn(key, queueMessages.noConsumers(name));
    return;
  }
  const times = pools.map((pool) => holdingTime(pool, { places, responseTimeOf, endpoints: pool.endpoints }));
  const slow = times.findIndex((time) => time > ackTimeout);
  if (slow >= 0)
    reporter.warn(
      key,
      queueMessages.slowerThanTimeout(name, pools[slow].name, formatDuration(Math.round(times[slow]))),
    );
  const capacities = pools.map((pool) => poolCapacity(pool, { places, responseTimeOf }));
  const ofPools = capacities.reduce((sum, { perSecond }) => sum + perSecond, 0);
  const ofPartitions = (partitions * SECOND) / Math.min(...times);
  const [capacity, limit] =
    ofPartitions < ofPools ? [ofPartitions, 'its partitions'] : [ofPools, `their ${capacities[0].resource}`];
  if (meanRate > 0 && meanRate >= capacity)
    reporter.warn(key, queueMessages.cannotKeepUp(name, rounded(meanRate), rounded(capacity), limit));
}
