/**
 * A queue under a part of its load, in a reduced sample of an estimate by incidents. While each message finds a free consumer, all counts
 * of messages are in proportion to the load. A backlog is not: consumers drain it at their own pace. A sample with one is therefore void,
 * and an incident that reaches the consumers has the full load from the start (`pool-reduction.ts`).
 */

import type { LoadReduction } from '../../engine/service-runtime/failure-model.ts';
import { storeReduction } from '../replicated-store/store-failures.ts';
import { consumingPools, type QueueServiceSpec } from './queue.ts';

/** The share of the capacity or of the consumers' slots from which messages may be refused or wait. */
const NEAR_LIMIT = 0.7;
/** The open messages of a sample exceed their mean by this many standard deviations now and then. */
const DEVIATIONS = 3;

export const queueReduction: LoadReduction<QueueServiceSpec> = {
  ...storeReduction,
  countsRequests({ partitions, batch = 1, poison }) {
    // The messages of one partition wait for each other, although consumers are free.
    if (partitions !== undefined) return 'partitions';
    if (batch > 1) return 'batch';
    return poison.share > 0 || poison.at.length > 0 ? 'poison' : undefined;
  },
  limitOfBacklog(spec, backlog, gain, { services }) {
    if (gain * backlog >= NEAR_LIMIT * spec.capacity) return 'capacity';
    const slots = consumingPools(spec, services).reduce(
      (sum, { initial, concurrency }) => sum + initial * Math.min(concurrency, spec.prefetch ?? Infinity),
      0,
    );
    // The allowance could hide a short wait that misses an objective, or a `prefetch` that the use of the slots does not show.
    const noise = spec.objective === undefined && spec.prefetch === undefined ? DEVIATIONS * Math.sqrt(backlog) : 0;
    return gain * (backlog - noise) > NEAR_LIMIT * slots ? 'consumers' : undefined;
  },
};
