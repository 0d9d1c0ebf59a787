/** The highest priority first; it displaces lower ones where nothing else makes room. */
import type { BuiltIn, Parameters } from '../../core/parameters.ts';
import { composeScheduler } from './compose-scheduler.ts';
import { BACKFILL, type Backfill } from './parts/pending-queue.ts';
import { PREEMPTION } from './parts/preemption.ts';
import { PLACEMENT, placementOf } from './placement-scores.ts';
import { priorityOrder } from './queue-orders.ts';
import type { SchedulingAlgorithm } from './scheduler.ts';

const options = { preemption: PREEMPTION, placement: PLACEMENT, backfill: BACKFILL } satisfies Parameters;

export const priority: BuiltIn<SchedulingAlgorithm> = {
  name: 'priority',
  summary: 'starts the task with the highest priority first, and preempts lower priorities',
  source:
    'Verma et al., "Large-scale cluster management at Google with Borg", EuroSys 2015, §2.5; Kubernetes PrioritySort, DefaultPreemption',
  memory: 0,
  options,
  create: ({ machines }, { preemption, placement, backfill }) =>
    composeScheduler(machines, {
      order: priorityOrder(),
      score: placementOf(placement),
      preemption: preemption as boolean,
      backfill: backfill as Backfill,
    }),
};
