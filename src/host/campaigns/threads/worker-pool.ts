/**
 * A pool of worker threads that take one task at a time, in order of submission. A thread can die if a plug-in calls
 * `process.exit` or throws an uncaught error. Its task is then retried once on another thread; tasks are pure
 * functions, so only time is lost. If that thread dies too, the error names the task and says how the threads ended.
 */
import type { Worker } from 'node:worker_threads';
import { replaceHidden } from '../../../core/sanitize-text.ts';
import { thrownIn } from '../../plugins/plugin-failure.ts';
import { printPluginWarnings } from '../../plugins/plugin-warnings.ts';
import { keepThread, takeThread } from '../../process/idle-threads.ts';
import { isOutOfMemory, OutOfMemory } from '../../process/memory.ts';
import { onOwnMessage } from '../../process/on-own-message.ts';
import { type Order, PROGRESS, type Reply, STOP, type ThreadData } from './answer-tasks.ts';
import { LoopWatch } from './loop-watch.ts';

export interface WorkerPool<Task, Answer> {
  /**
   * Waits for a free thread. `name`: what messages call the task, as in "the run with seed 7". When `signal` is aborted its
   * thread is ended, whatever it does, and the answer rejected. Rejects with `OutOfMemory` if the task needs too much,
   * and with a `PluginFailure` if a plug-in loops for ever.
   */
  run(task: Task, name: string, signal?: AbortSignal): TaskInFlight<Answer>;
  /** Asks all tasks to end early, those that are still to come as well. */
  stop(): void;
  /** Ends the threads, or keeps the idle ones. What they have not answered yet they never will, nor any later task. */
  close(): Promise<void>;
}

export interface TaskInFlight<Answer> {
  readonly answer: Promise<Answer>;
  /** What the task has reported last, 0 before. */
  progress(): number;
}

export interface WorkerPoolOptions extends ThreadData {
  readonly threads: number;
  /** The caller limits the time of its tasks, and ends one that is stuck in a plug-in itself. */
  readonly hasOwnLimit?: boolean;
  /** It shares threads, and the code that they have compiled, with the earlier and later pools of the same module and plug-ins. */
  readonly sharesThreads?: boolean;
}

/** An idle thread never collects its garbage, so a process that has more than this for each thread keeps none. */
const KEPT_BYTES_MAX = 200 << 20;

export class ThreadDied extends Error {
  override readonly name = 'ThreadDied';
}

interface Job<Task, Answer> extends Order<Task> {
  readonly name: string;
  resolve(answer: Answer): void;
  reject(error: unknown): void;
  /** How the thread ended that had it before. */
  death?: string;
  /** Called when its thread has answered or ended. */
  unwatch?(): void;
}

/** `module`: calls `serveTasks`. All threads start at once, for what V8 compiles on one it compiles anew on every other. */
export function openWorkerPool<Task, Answer>(
  module: URL,
  { threads, plugins, hasOwnLimit, sharesThreads }: WorkerPoolOptions,
): WorkerPool<Task, Answer> {
  const waiting: Job<Task, Answer>[] = [];
  /** What each thread does; undefined for those that wait. */
  const jobs = new Map<Worker, Job<Task, Answer> | undefined>();
  const loops = plugins.length > 0 && !hasOwnLimit && process.features.inspector ? new LoopWatch(plugins) : undefined;
  const use = sharesThreads ? JSON.stringify(plugins) : undefined;
  let stopped = false;
  let isClosed = false;

  const start = (): Worker => {
    const worker = takeThread(module, use);
    let cause: unknown;
    jobs.set(worker, undefined);
    onOwnMessage(worker, (reply: Reply<Answer>) => {
      const job = jobs.get(worker);
      if (job === undefined) return;
      // A plug-in that has failed may have left promises behind, which would disturb the thread's next task.
      if ('error' in reply && plugins.length > 0) dismiss(worker);
      else jobs.set(worker, undefined);
      job.unwatch?.();
      if ('answer' in reply) printPluginWarnings(reply.warnings ?? []);
      if ('answer' in reply) job.resolve(reply.answer);
      else job.reject(isOutOfMemory(reply.error) ? new OutOfMemory(job.name) : thrownIn(job.name, reply.error));
      deal();
    });
    worker.on('error', (error) => {
      cause = error;
    });
    worker.on('exit', (code) => {
      const job = jobs.get(worker);
      jobs.delete(worker);
      job?.unwatch?.();
      if (job !== undefined) mourn(job, code, cause);
      deal();
    });
    return worker;
  };
  const dismiss = (worker: Worker): void => {
    jobs.delete(worker);
    void worker.terminate();
  };
  const mourn = (job: Job<Task, Answer>, code: number, cause: unknown): void => {
    const death = cause === undefined ? `with exit code ${code}` : `by ${(cause as Error)?.stack ?? cause}`;
    if (isOutOfMemory(cause)) job.reject(new OutOfMemory(job.name));
    else if (job.death === undefined) {
      const shown = replaceHidden(death, (character) => (character === '\n' ? character : ''));
      process.emitWarning(`the thread for ${job.name} ended ${shown}; retrying on a new thread`);
      job.death = death;
      job.shared[PROGRESS] = 0;
      waiting.unshift(job);
    } else {
      const both = job.death === death ? `twice ${death}` : `${job.death}, and the next one ${death}`;
      job.reject(new ThreadDied(`the thread for ${job.name} ended ${both}`, { cause }));
    }
  };
  const deal = (): void => {
    // After a failure, a caller's other lanes may still submit tasks. A new thread for them would keep the process alive.
    while (waiting.length > 0 && !isClosed) {
      const idle = [...jobs.keys()].find((worker) => jobs.get(worker) === undefined);
      if (idle === undefined && jobs.size >= threads) return;
      const worker = idle ?? start();
      const job = waiting.shift()!;
      jobs.set(worker, job);
      job.unwatch = loops?.watch(worker, job.name, (failure) => abort(job, failure));
      const { task, shared } = job;
      worker.postMessage({ task, shared, plugins } satisfies Order<Task> & ThreadData);
    }
  };
  const abort = (job: Job<Task, Answer>, reason: unknown): void => {
    if (waiting.includes(job)) waiting.splice(waiting.indexOf(job), 1);
    for (const [worker, its] of jobs) if (its === job) dismiss(worker);
    job.unwatch?.();
    job.reject(reason);
    deal();
  };

  for (let i = 0; i < threads; i++) start();
  return {
    run(task, name, signal) {
      const shared = new Float64Array(new SharedArrayBuffer(16));
      if (stopped) shared[STOP] = 1;
      const answer = new Promise<Answer>((resolve, reject) => {
        const job: Job<Task, Answer> = { task, name, shared, resolve, reject };
        if (signal?.aborted) return reject(signal.reason);
        signal?.addEventListener('abort', () => abort(job, signal.reason), { once: true });
        waiting.push(job);
        deal();
      });
      return { answer, progress: () => shared[PROGRESS] };
    },
    stop() {
      stopped = true;
      for (const job of [...waiting, ...jobs.values()]) if (job !== undefined) job.shared[STOP] = 1;
    },
    async close() {
      const keeps = use !== undefined && process.memoryUsage.rss() < (jobs.size + 1) * KEPT_BYTES_MAX;
      const workers: Worker[] = [];
      for (const [worker, job] of jobs) {
        if (keeps && job === undefined) keepThread(module, worker, use);
        else workers.push(worker);
      }
      isClosed = true;
      loops?.close();
      waiting.length = 0;
      jobs.clear();
      await Promise.all(workers.map((worker) => worker.terminate()));
    },
  };
}
