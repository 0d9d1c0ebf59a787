/** The order in which waiting tasks are considered: one of the three parts of a scheduler. */

import { getOrCreate } from '../../core/get-or-create.ts';
import type { Micros } from '../../core/time.ts';
import type { Unit } from './parts/machine-allocations.ts';
import type { Resources, WaitingTask } from './scheduler.ts';

export interface QueueOrder {
  /**
   * Negative if `a` goes before `b`; 0 falls back to submission time. The order may change as tasks start and end, and
   * may depend only on priority, user and class.
   */
  compare(a: Unit, b: Unit): number;
  started?(task: WaitingTask): void;
  /** `runtime` is undefined if the task did not run to completion. */
  ended?(task: WaitingTask, runtime: Micros | undefined): void;
  /** The total resources of the available machines. Called at every change, with the same array. */
  capacity?(total: Resources): void;
}

/** In the order of submission; priorities do not count. */
export const submissionOrder = (): QueueOrder => ({ compare: () => 0 });

/** Higher priorities first, equal ones in the order of submission (Kubernetes' `PrioritySort`). */
export const priorityOrder = (): QueueOrder => ({ compare: (a, b) => b.priority - a.priority });

/**
 * Shortest expected runtime first: the mean of the last `window` runtimes of the class. A class of which nothing has
 * ended yet goes before all others, so that something becomes known of it.
 */
interface History {
  /** A ring. */
  readonly latest: number[];
  count: number;
  mean: number;
}

export function expectedRuntimeOrder(window: number): QueueOrder {
  const byClass = new Map<number, History>();
  const expected = (jobClass: number): number => byClass.get(jobClass)?.mean ?? 0;
  return {
    compare: (a, b) => expected(a.jobClass) - expected(b.jobClass),
    ended({ jobClass }, runtime) {
      if (runtime === undefined) return;
      const history = getOrCreate(byClass, jobClass, (): History => ({ latest: [], count: 0, mean: 0 }));
      history.latest[history.count++ % window] = runtime;
      history.mean = history.latest.reduce((sum, each) => sum + each, 0) / history.latest.length;
    },
  };
}

/**
 * The user with the least dominant share first: the largest of the shares of each kind of resource that the user's running
 * tasks hold (Ghodsi et al., NSDI 2011, §4.1, Algorithm 1). Within a user, higher priorities first.
 */
export function dominantShareOrder(): QueueOrder {
  let total: Resources = [];
  const held = new Map<number, number[]>();

  const dominantShare = (user: number): number => {
    const amounts = held.get(user);
    let share = 0;
    if (amounts === undefined) return share;
    for (let kind = 0; kind < amounts.length; kind++) {
      if (total[kind] > 0) share = Math.max(share, amounts[kind] / total[kind]);
    }
    return share;
  };
  const add = ({ user, demand }: WaitingTask, sign: 1 | -1): void => {
    const amounts = held.get(user) ?? demand.map(() => 0);
    held.set(
      user,
      amounts.map((amount, kind) => amount + sign * demand[kind]),
    );
  };

  return {
    compare: (a, b) => (a.user === b.user ? b.priority - a.priority : dominantShare(a.user) - dominantShare(b.user)),
    started: (task) => add(task, 1),
    ended: (task) => add(task, -1),
    capacity(sum) {
      total = sum;
    },
  };
}
