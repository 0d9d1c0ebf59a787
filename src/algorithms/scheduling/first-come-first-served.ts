/** Tasks in the order of submission, each where there is room. Priorities and users do not count. */
import type { BuiltIn, Parameters } from '../../core/parameters.ts';
import { composeScheduler } from './compose-scheduler.ts';
import { BACKFILL, type Backfill } from './parts/pending-queue.ts';
import { PLACEMENT, placementOf } from './placement-scores.ts';
import { submissionOrder } from './queue-orders.ts';
import type { SchedulingAlgorithm } from './scheduler.ts';

const options = { placement: PLACEMENT, backfill: BACKFILL } satisfies Parameters;

export const firstComeFirstServed: BuiltIn<SchedulingAlgorithm> = {
  name: 'first-come-first-served',
  knownAs: 'fifo fcfs',
  summary: 'starts tasks in the order of submission, ignoring priorities',
  source: 'Feitelson & Weil, IPPS 1998 (FCFS and backfilling)',
  memory: 0,
  options,
  create: ({ machines }, { placement, backfill }) =>
    composeScheduler(machines, {
      order: submissionOrder(),
      score: placementOf(placement),
      preemption: false,
      backfill: backfill as Backfill,
    }),
};
