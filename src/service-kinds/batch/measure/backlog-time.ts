/** The waiting tasks of a batch cluster as monitoring reads them: a gauge, whose value stands for the time since the previous reading. */
import type { Micros } from '../../../core/time.ts';
import type { Batch } from '../install-batch.ts';

/** Returns the function that gives the integral of the backlog so far, in task-microseconds. */
export function watchBacklogTime(batch: Batch, clock: { readonly now: Micros }): () => number {
  let readAt = clock.now;
  let total = 0;
  return () => {
    total += batch.tasks().waiting * (clock.now - readAt);
    readAt = clock.now;
    return total;
  };
}
