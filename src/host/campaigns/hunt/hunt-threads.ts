/**
 * The threads of a hunt, and their time limit: nothing in a simulation can stop a handler that goes round in circles. One
 * set of threads serves all that a hunt does, learning included: what V8 has compiled on one thread it compiles anew on every
 * other, which takes longer than hundreds of runs.
 */

import { NO_MESSAGES } from '../../../search/hunt/discover-message-kinds.ts';
import { CannotHunt } from '../../../search/hunt/general/hunted-scenario.ts';
import type { HuntSpace } from '../../../search/hunt/hunt-space.ts';
import type { PlanOutcome } from '../../../search/hunt/plan-outcome.ts';
import { OutOfMemory } from '../../process/memory.ts';
import { openWorkerPool, type WorkerPool, type WorkerPoolOptions } from '../threads/worker-pool.ts';
import type { HuntAnswer, HuntAnswers, HuntTask, LearnTask } from './hunt-tasks.ts';

export type HuntThreads = WorkerPool<HuntTask, HuntAnswer>;

export const openHuntThreads = (options: WorkerPoolOptions): HuntThreads =>
  openWorkerPool(new URL('./hunt-worker.js', import.meta.url), { ...options, hasOwnLimit: true });

export interface HangLimit {
  /** Milliseconds in which something has to get on. */
  readonly hangTimeoutMs: number;
  /** Threads that share the process. */
  readonly threads: number;
  /** Aborting it ends the task as well. */
  readonly signal?: AbortSignal;
}

/** The answer, or how far a task got that was ended. */
export type AnswerOrHang<Answer> = { readonly answer: Answer } | { readonly hungAt: number };

export const runWithHangLimit = <Task extends HuntTask>(
  pool: HuntThreads,
  task: Task,
  name: string,
  hangLimit: HangLimit,
) => awaitWithHangLimit(pool, task, name, hangLimit) as Promise<AnswerOrHang<HuntAnswers[Task['type']]>>;

/**
 * Tells work that never ends from work that takes its time. What counts is the CPU time of this process, divided by its
 * threads: on a busy machine nothing ends soon, and a correct protocol must not be blamed for it. A task that runs out of
 * memory counts as endless too: a handler that sends in an endless loop gets there first.
 */
export async function awaitWithHangLimit<Task, Answer>(
  pool: WorkerPool<Task, Answer>,
  task: Task,
  name: string,
  { hangTimeoutMs, threads, signal }: HangLimit,
): Promise<AnswerOrHang<Answer>> {
  const deadline = new AbortController();
  const either = signal === undefined ? deadline.signal : AbortSignal.any([deadline.signal, signal]);
  const inFlight = pool.run(task, name, either);
  let seen = 0;
  let since = process.cpuUsage();
  const timer = setInterval(() => {
    const now = inFlight.progress();
    const { user, system } = process.cpuUsage(since);
    if (now !== seen) {
      seen = now;
      since = process.cpuUsage();
    } else if ((user + system) / 1000 >= hangTimeoutMs * threads) deadline.abort();
  }, hangTimeoutMs / LOOKS);
  // A pool that is closed after a failure never answers, and the timer must not keep the process alive then.
  timer.unref();
  try {
    return { answer: await inFlight.answer };
  } catch (error) {
    if (either.aborted || error instanceof OutOfMemory) return { hungAt: inFlight.progress() };
    throw error;
  } finally {
    clearInterval(timer);
  }
}

/** Progress checks per timeout. */
const LOOKS = 8;

/** Milliseconds after which a run counts as a hang. Runs of an algorithm take a few, and those of a whole scenario may take seconds. */
export const hangTimeoutOf = ({ scenario }: Pick<HuntSpace, 'scenario'>): number =>
  scenario === undefined ? 10_000 : 60_000;

/**
 * Completes a space from some runs on a thread. If they take too long for an algorithm, the hunt tampers with messages of any kind.
 * Rejects with a `CannotHunt`.
 */
export async function learnSpace(
  pool: HuntThreads,
  space: LearnTask['space'],
  signal?: AbortSignal,
): Promise<HuntSpace> {
  const hangLimit = { hangTimeoutMs: 2 * hangTimeoutOf(space), threads: 1, signal };
  const learnt = await runWithHangLimit(
    pool,
    { type: 'learn', space },
    `the first runs of ${space.protocol}`,
    hangLimit,
  );
  if ('hungAt' in learnt) {
    if (space.scenario === undefined || signal?.aborted) return { ...space, ...NO_MESSAGES };
    throw new CannotHunt(
      `a run of ${space.protocol} without faults did not end within ${hangLimit.hangTimeoutMs / 1000} s of CPU time`,
    );
  }
  if ('problem' in learnt.answer) throw new CannotHunt(learnt.answer.problem);
  return { ...space, ...learnt.answer };
}

/** The property that a run breaks which does not end. */
export const HANG = 'hang';

/** `hangTimeoutMs`: how long it was given, in milliseconds. */
export const hungOutcome = (seed: number, hangTimeoutMs: number): PlanOutcome => ({
  violations: [
    {
      property: HANG,
      seed,
      atSeconds: 0,
      detail: `the run did not end within ${hangTimeoutMs / 1000} s of CPU time, or ran out of memory`,
    },
  ],
  states: [],
  fingerprint: '',
  events: 0,
});
