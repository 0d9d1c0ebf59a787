/**
 * Max–min fairness over dominant shares: the next task belongs to the user whose largest share of any resource is the
 * smallest. The allocation is envy-free, gives each of n users at least an n-th of the cluster, and does not reward
 * inflated demands. With indivisible tasks, that holds to within one task per user.
 */
import type { BuiltIn, Parameters } from '../../core/parameters.ts';
import { composeScheduler } from './compose-scheduler.ts';
import { BACKFILL, type Backfill } from './parts/pending-queue.ts';
import { PLACEMENT, placementOf } from './placement-scores.ts';
import { dominantShareOrder } from './queue-orders.ts';
import type { SchedulingAlgorithm } from './scheduler.ts';

const options = { placement: PLACEMENT, backfill: BACKFILL } satisfies Parameters;

export const dominantResourceFairness: BuiltIn<SchedulingAlgorithm> = {
  name: 'dominant-resource-fairness',
  knownAs: 'drf fair fair-share',
  summary: 'serves the user with the smallest dominant resource share first',
  source: 'Ghodsi et al., "Dominant resource fairness", NSDI 2011',
  memory: 0,
  options,
  create: ({ machines }, { placement, backfill }) =>
    composeScheduler(machines, {
      order: dominantShareOrder(),
      score: placementOf(placement),
      preemption: false,
      backfill: backfill as Backfill,
    }),
};
