/** A thread takes as long to load its modules as the program does: one that will probably be needed does so meanwhile. */
import { Worker } from 'node:worker_threads';

const started = new Map<string, Worker>();

/** If nobody takes it, it keeps no program from ending. */
export function prestartWorker(module: URL): void {
  const worker = new Worker(module);
  // What is wrong will be wrong with the one that is started in its place, and is told then.
  const forget = (): void => void started.delete(module.href);
  worker.once('error', forget).once('exit', forget).unref();
  started.set(module.href, worker);
}

/** The one that was started ahead, or a new one. */
export function takeThread(module: URL): Worker {
  const worker = started.get(module.href) ?? new Worker(module);
  started.delete(module.href);
  worker.ref();
  return worker;
}
