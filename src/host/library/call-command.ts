/**
 * Carries out a command in a child process. A command registers plug-ins, replaces `Math.random` for them, sets flags of V8, and exits
 * if it loses its folder's lock. None of that may reach the caller or another call, and a thread would share the flags.
 *
 * Pages bundle the main entry with plug-ins, so Node's modules are only looked up once a call is made.
 */

import type { ChildProcess } from 'node:child_process';
import { onOwnMessage } from '../process/on-own-message.ts';
import { UsageError } from '../process/usage-error.ts';
import { inTurn } from './call-limit.ts';
import type { CallMessage, CallRequest } from './call-messages.ts';
import { entriesOf, flagValues, scenarioText } from './option-flags.ts';
import type { CommonCallOptions } from './options.ts';

type Listeners = Pick<CommonCallOptions, 'signal' | 'onProgress' | 'onNotice'>;

/** An error without a message from the process quotes this many of its last lines. */
const QUOTED_LINES = 40;
/** `EXIT.usage`, whose module needs Node. */
const BAD_INPUT = 2;

/** Returns the command's JSON. The input is read at once, so the caller may change it while the call waits for its turn. */
export async function callCommand(
  command: CallRequest['command'],
  scenario: unknown,
  options: CommonCallOptions,
): Promise<unknown> {
  entriesOf(options, `the options of ${command} must be a plain object`);
  const { signal, onProgress, onNotice, ...rest } = options;
  const listeners = { signal, onProgress, onNotice };
  checkListeners(listeners);
  if (signal !== undefined) allowManyListeners(signal);
  const file = scenario instanceof URL ? process.getBuiltinModule('node:url').fileURLToPath(scenario) : scenario;
  const source = typeof file === 'string' ? { file } : { file: '<scenario>', text: scenarioText(scenario) };
  const request = { command, ...source, flags: flagValues(rest) };
  const cwd = process.cwd();
  return inTurn(() => inChildProcess(request, cwd, listeners), signal);
}

function checkListeners({ signal, ...callbacks }: Listeners): void {
  if (signal !== undefined && typeof signal?.addEventListener !== 'function')
    throw new UsageError('the option signal takes an AbortSignal');
  for (const [name, callback] of Object.entries(callbacks))
    if (callback !== undefined && typeof callback !== 'function')
      throw new UsageError(`the option ${name} takes a function`);
}

/** The calls of a sweep share a signal, and Node would print a warning at the eleventh. */
function allowManyListeners(signal: AbortSignal): void {
  try {
    process.getBuiltinModule('node:events').setMaxListeners(0, signal);
  } catch {
    // The signal of an emulated browser is not Node's, and has no such limit.
  }
}

function startProcess(cwd: string): ChildProcess {
  const manifest = process
    .getBuiltinModule('node:module')
    .createRequire(import.meta.url)
    .resolve('fivenines/package.json');
  const program = process.getBuiltinModule('node:path').join(manifest, '../dist/program/call-process.js');
  return process.getBuiltinModule('node:child_process').fork(program, {
    cwd,
    // The caller's flags, such as --eval or --inspect, are not meant for this process.
    execArgv: [],
    stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    serialization: 'advanced',
  });
}

/** Settles only once the process has ended. */
async function inChildProcess(
  request: CallRequest,
  cwd: string,
  { signal, onProgress, onNotice }: Listeners,
): Promise<unknown> {
  signal?.throwIfAborted();
  const child = startProcess(cwd);
  const { once } = process.getBuiltinModule('node:events');
  await once(child, 'spawn');
  // A message fails only if the process has ended, which is reported below.
  const send = (message: CallRequest | 'stop'): void => void child.send(message, () => {});
  const stop = (): void => send('stop');
  const thrown: unknown[] = [];
  const notify = async (listen: () => unknown): Promise<void> => {
    try {
      if (thrown.length === 0) await listen();
    } catch (error) {
      thrown.push(error);
      stop();
    }
  };
  const lines: string[] = [];
  for (const input of [child.stdout!, child.stderr!]) {
    process
      .getBuiltinModule('node:readline')
      .createInterface({ input })
      .on('line', (line) => {
        if (lines.push(line) > QUOTED_LINES) lines.shift();
        void notify(() => onNotice?.(line));
      });
  }
  let reply: CallMessage | undefined;
  onOwnMessage(child, (message: CallMessage) => {
    if (message.kind === 'progress') void notify(() => onProgress?.(message.progress));
    else if (message.kind === 'answer' || message.kind === 'refusal') reply = message;
  });
  send(request);
  if (signal?.aborted) stop();
  signal?.addEventListener('abort', stop);
  const [code, killedBy] = await once(child, 'close');
  signal?.removeEventListener('abort', stop);

  if (thrown.length > 0) throw thrown[0];
  if (reply?.kind === 'answer') return reply.answer;
  if (reply?.kind === 'refusal') throw new UsageError(reply.message, reply.problems);
  signal?.throwIfAborted();
  if (code === BAD_INPUT) throw new UsageError(lines.join('\n'));
  throw new Error(
    [`${request.command} ended without an answer (${killedBy ?? `exit code ${code}`})`, ...lines].join('\n'),
  );
}
