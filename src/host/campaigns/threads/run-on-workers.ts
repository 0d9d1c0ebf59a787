/**
 * Runs tasks on worker threads, one at a time per thread, until none is left or `signal` aborts. On abort, in-flight
 * tasks stop cooperatively. A task that does not, such as an algorithm in an endless loop, is abandoned after a grace
 * period.
 */
import { openWorkerPool, type TaskInFlight } from './worker-pool.ts';

export interface RunOnWorkersOptions<Item, Task, Answer> {
  /** The module that the threads run. It must call `serveTasks`. */
  readonly module: URL;
  readonly threads: number;
  /** Absolute paths of modules that register algorithms. */
  readonly plugins: readonly string[];
  /** Hands out the next one; undefined once there is none. */
  readonly next: () => Item | undefined;
  readonly taskOf: (item: Item) => Task;
  /** What messages call it, as in "the run with seed 7". */
  readonly nameOf: (item: Item) => string;
  /** Not called for what was stopped before its end, which answers undefined. An error that it throws ends everything. */
  readonly onAnswer: (item: Item, answer: Answer) => void;
  /** Gets the error of a task. The other tasks go on unless it throws. Absent: the error ends everything. */
  readonly onError?: (item: Item, error: unknown) => void;
  /** Called periodically with the progress of each task in flight. */
  readonly onTick: (inFlight: ReadonlyMap<Item, number>) => void;
  readonly signal?: AbortSignal;
  /** See `WorkerPoolOptions`. */
  readonly sharesThreads?: boolean;
}

const TICK_MS = 100;
/** Between asking and giving up. Checking the history of a run, which takes seconds, looks at nothing either. */
const GRACE_MS = 5000;

export async function runOnWorkers<Item, Task, Answer>(
  options: RunOnWorkersOptions<Item, Task, Answer>,
): Promise<void> {
  const { module, threads, plugins, next, taskOf, nameOf, onAnswer, onError, onTick, signal, sharesThreads } = options;
  const pool = openWorkerPool<Task, Answer | undefined>(module, { threads, plugins, sharesThreads });
  const inFlight = new Map<Item, TaskInFlight<Answer | undefined>>();
  const ticker = setInterval(() => {
    onTick(new Map([...inFlight].map(([item, task]) => [item, task.progress()])));
  }, TICK_MS);

  let giveUp = (): void => {};
  const overdue = new Promise<void>((resolve) => {
    giveUp = resolve;
  });
  let grace: NodeJS.Timeout | undefined;
  const stop = (): void => {
    pool.stop();
    grace = setTimeout(giveUp, GRACE_MS);
  };
  if (signal?.aborted) stop();
  signal?.addEventListener('abort', stop, { once: true });

  // One at a time for each thread: a million tasks handed over at once would take minutes before the first began.
  const lane = async (): Promise<void> => {
    while (!signal?.aborted) {
      const item = next();
      if (item === undefined) return;
      const task = pool.run(taskOf(item), nameOf(item));
      inFlight.set(item, task);
      const answer = await task.answer.catch(onError && ((error) => void onError(item, error)));
      inFlight.delete(item);
      if (answer !== undefined) onAnswer(item, answer);
    }
  };
  try {
    await Promise.race([Promise.all(Array.from({ length: threads }, lane)), overdue]);
  } finally {
    clearInterval(ticker);
    clearTimeout(grace);
    signal?.removeEventListener('abort', stop);
    await pool.close();
  }
}
