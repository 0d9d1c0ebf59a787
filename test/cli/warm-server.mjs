/**
 * The process behind `warm-process.ts`: it runs the bundled command line once for each call that it reads from a named pipe, and
 * writes the exit code to another. It ends when the first pipe is closed, or when a call has loaded a plug-in that it may not keep.
 */
import { once } from 'node:events';
import { openSync, readSync, writeSync } from 'node:fs';
import { enableCompileCache, getCompileCacheDir, syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import threads from 'node:worker_threads';

const [main, callsPath, repliesPath] = process.argv.slice(2);
const calls = openSync(callsPath, 'r');
const replies = openSync(repliesPath, 'w');

// As in main.ts: later processes and their threads load the compiled code.
enableCompileCache();
if (getCompileCacheDir() !== undefined) process.env.NODE_COMPILE_CACHE ??= dirname(getCompileCacheDir());

/** Idle threads by the URL of their module. */
const parked = new Map();

/** If it is terminated with all its tasks answered, it is parked instead. */
class ReusableWorker extends threads.Worker {
  #url;
  #unanswered = 0;
  #hasPlugins = false;

  constructor(module) {
    super(module);
    this.#url = String(module);
  }

  postMessage(...message) {
    // A new thread would fail for lack of the plug-ins, and this one must not hide that.
    const namesPlugins = message[0]?.plugins?.length > 0;
    if (this.#hasPlugins && !namesPlugins) throw new Error(`a task for ${this.#url} does not name the plug-ins`);
    this.#hasPlugins = namesPlugins;
    this.#unanswered++;
    super.postMessage(...message);
  }

  // A listener would keep the event loop alive.
  emit(event, ...values) {
    if (event === 'message') this.#unanswered--;
    return super.emit(event, ...values);
  }

  async terminate() {
    // A student's rule freezes the built-ins of its thread, and may leave state there.
    if (this.#unanswered !== 0 || this.#url.endsWith('/grade-worker.js')) return await super.terminate();
    for (const event of ['message', 'error', 'exit']) this.removeAllListeners(event);
    this.unref();
    parked.set(this.#url, [...(parked.get(this.#url) ?? []), this]);
    return 0;
  }
}

/** The threads that were started with options, such as the watchdog of plug-ins. They end with their call. */
const singleUse = [];

threads.Worker = new Proxy(threads.Worker, {
  construct(Worker, [module, options]) {
    if (options === undefined) return parked.get(String(module))?.pop() ?? new ReusableWorker(module);
    singleUse.push(new Worker(module, options));
    return singleUse.at(-1);
  },
});
syncBuiltinESMExports();

const { runProgram, loadedPlugins } = await import('../../dist/program/program.js');

/** Like a process, a call ends when its event loop is empty, and then runs its exit handlers. Returns the exit code. */
async function serve({ words, cwd }) {
  const ownHandlers = process.listeners('exit');
  process.chdir(cwd);
  process.argv = [process.execPath, main, ...words];
  await runProgram();
  // Node emits `beforeExit` again only after another turn of the loop.
  await setImmediate();
  const [status] = await once(process, 'beforeExit');
  for (const handler of process.listeners('exit').filter((each) => !ownHandlers.includes(each))) {
    process.off('exit', handler);
    handler(status);
  }
  await Promise.all(singleUse.splice(0).map((thread) => thread.terminate()));
  process.removeAllListeners('SIGINT').removeAllListeners('SIGTERM');
  process.exitCode = undefined;
  process.chdir(tmpdir());
  return status;
}

const buffer = Buffer.alloc(1 << 16);
for (let length = readSync(calls, buffer); length > 0; length = readSync(calls, buffer)) {
  const call = JSON.parse(buffer.toString('utf8', 0, length));
  const status = await serve(call);
  const hasLoadedPlugins = loadedPlugins.splice(0).length > 0;
  if (call.endMark) writeSync(1, call.endMark);
  writeSync(replies, JSON.stringify([status, hasLoadedPlugins]));
  if (hasLoadedPlugins && !call.keepsPlugins) process.exit();
}
