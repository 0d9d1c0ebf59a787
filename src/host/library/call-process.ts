/** The process of library calls, one at a time. Like the command line, it starts a thread before it loads the rest. */
import { parse } from 'node:path';
import { enableCompileCache } from '../process/compile-cache.ts';
import { prestartWorker } from '../process/idle-threads.ts';
import { type CallRequest, END_OF_CALL, needsOwnProcess } from './call-messages.ts';

/** It ends if no further call comes for so long. */
const IDLE_MS = 10_000;

let idleTimer: NodeJS.Timeout | undefined;
/** That of the current call, once its command has taken the signal. */
let call: AbortController | undefined;

/** Until a command takes the signal, there is no work to save, and a plug-in that is loading may wait for ever. */
const stop = (): void => (call === undefined ? process.exit() : call.abort());

function takeSignal(): AbortSignal {
  call ??= new AbortController();
  return call.signal;
}

enableCompileCache();

// A terminal sends Ctrl-C to this process too, but the caller decides what it means. If the caller ends, the channel closes.
process.on('SIGINT', () => {});
process.on('disconnect', stop);
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {});

async function writeToBoth(text: string): Promise<void> {
  for (const stream of [process.stdout, process.stderr]) await new Promise((resolve) => stream.write(text, resolve));
}

process.on('message', async (request: CallRequest | 'stop') => {
  if (request === 'stop') return stop();
  clearTimeout(idleTimer);
  // A plug-in that waits for ever must end the process, as it ends a command.
  process.channel?.unref();
  process.chdir(request.cwd);
  const thread = request.command === 'run' ? './simulate-worker.js' : './compare-worker.js';
  if (request.flags.queue === undefined) prestartWorker(new URL(thread, import.meta.url));
  const { serveCall } = await import('./serve-call.ts');
  const { exit, isReusable } = await serveCall(request, takeSignal);
  await writeToBoth('');
  // A plug-in may have left a timer behind.
  if (!isReusable || needsOwnProcess(request) || call?.signal.aborted) process.exit(exit);
  call = undefined;
  // Windows cannot remove the working directory of a process.
  process.chdir(parse(request.cwd).root);
  idleTimer = setTimeout(() => process.exit(), IDLE_MS);
  process.channel?.ref();
  await writeToBoth(`${END_OF_CALL}\n`);
});
