/** The process of one library call. Like the command line, it starts a thread before it loads the rest. */
import { prestartWorker } from '../process/prestart-worker.ts';
import type { CallRequest } from './call-messages.ts';

const stop = new AbortController();
// Until the command takes the signal, it has no work to save, and a plug-in that is loading may wait for ever.
stop.signal.onabort = (): void => process.exit();

function takeSignal(): AbortSignal {
  stop.signal.onabort = null;
  return stop.signal;
}

// A terminal sends Ctrl-C to this process too, but the caller decides what it means. If the caller ends, the channel closes.
process.on('SIGINT', () => {});
process.on('disconnect', () => stop.abort());
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {});

process.on('message', async (request: CallRequest | 'stop') => {
  if (request === 'stop') return stop.abort();
  // A plug-in that waits for ever must end the process, as it ends a command.
  process.channel?.unref();
  const thread = request.command === 'run' ? './simulate-worker.js' : './compare-worker.js';
  if (request.flags.queue === undefined) prestartWorker(new URL(thread, import.meta.url));
  const { serveCall } = await import('./serve-call.ts');
  const exit = await serveCall(request, takeSignal);
  for (const stream of [process.stdout, process.stderr]) await new Promise((resolve) => stream.write('', resolve));
  // A plug-in may have left a timer behind.
  process.exit(exit);
});
