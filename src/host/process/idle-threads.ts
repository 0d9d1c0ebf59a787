/**
 * Worker threads that wait for work, and do not keep the process alive. A new thread takes as long to load its modules as the main
 * program, and compiles all its code anew. So one that will probably be needed starts early, and one that has done its work stays.
 */
import { Worker } from 'node:worker_threads';

interface IdleThread {
  readonly module: string;
  /** What it has worked for. Undefined if it is new. */
  readonly use: string | undefined;
}

const idle = new Map<Worker, IdleThread>();

/** Does nothing if a thread of this module is waiting. */
export function prestartWorker(module: URL): void {
  if (![...idle.values()].some((each) => each.module === module.href)) keepThread(module, new Worker(module));
}

/** The thread must have no task. It loses its listeners. */
export function keepThread(module: URL, worker: Worker, use?: string): void {
  // What is wrong will be wrong with the one that is started in its place, and is told then.
  const forget = (): void => void idle.delete(worker);
  for (const event of ['message', 'error', 'exit']) worker.removeAllListeners(event);
  worker.once('error', forget).once('exit', forget).unref();
  idle.set(worker, { module: module.href, use });
}

/** Returns a thread that was kept for the same `use`, or else a new one. */
export function takeThread(module: URL, use?: string): Worker {
  const fits = ([, each]: [Worker, IdleThread]): boolean =>
    each.module === module.href && (each.use === undefined || each.use === use);
  const [worker] = [...idle].find(fits) ?? [new Worker(module)];
  idle.delete(worker);
  worker.ref();
  return worker;
}
