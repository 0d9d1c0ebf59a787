/**
 * The threads of a hunt, and their time limit: nothing in a simulation can stop a handler that goes round in circles. One
 * set of threads serves all that a hunt does, learning included: what V8 has compiled on one thread it compiles anew on every
 * other, which takes longer than hundreds of runs.
 */
import { type DiscoveredMessages, NO_MESSAGES } from '../../hunt/discover-message-kinds.ts';
import type { PlanOutcome } from '../../hunt/plan-outcome.ts';
import { OutOfMemory } from '../../node/memory.ts';
import { openWorkerPool, type WorkerPool, type WorkerPoolOptions } from '../threads/worker-pool.ts';
import type { HuntAnswer, HuntAnswers, HuntTask, LearnTask } from './hunt-worker.ts';

export type HuntThreads = WorkerPool<HuntTask, HuntAnswer>;

export const openHuntThreads = (options: WorkerPoolOptions): HuntThreads =>
  openWorkerPool(new URL('./hunt-worker.js', import.meta.url), options);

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

/** Most protocols take a second, nearly all of it for compiling. */
const LEARNING_MS = 20_000;

/**
 * Runs `discoverMessageKinds` on a worker thread. If that takes too long, it returns no kinds, and the hunt tampers
 * with messages of any kind.
 */
export async function learnInThread(
  pool: HuntThreads,
  space: LearnTask['space'],
  signal: AbortSignal,
): Promise<DiscoveredMessages> {
  const hangLimit = { hangTimeoutMs: LEARNING_MS, threads: 1, signal };
  const learnt = await runWithHangLimit(
    pool,
    { type: 'learn', space },
    `discovering the message types of ${space.protocol}`,
    hangLimit,
  );
  return 'answer' in learnt ? learnt.answer : NO_MESSAGES;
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
