/**
 * The child processes of library calls. One that has answered waits a few seconds for another call, which then finds its code loaded and
 * compiled. While it waits, it does not keep the caller alive.
 *
 * Pages bundle the main entry with plug-ins, so Node's modules are only looked up once a call is made.
 */

import type { ChildProcess } from 'node:child_process';
import type { Socket } from 'node:net';

export interface CallProcess {
  readonly child: ChildProcess;
  /** What it has taken from the caller at its start, and cannot change. */
  readonly origin: string;
  readonly isNew: boolean;
}

/** With their origins. */
const idle = new Map<ChildProcess, string>();

function programOfCalls(): string {
  const manifest = process
    .getBuiltinModule('node:module')
    .createRequire(import.meta.url)
    .resolve('fivenines/package.json');
  return process.getBuiltinModule('node:path').join(manifest, '../dist/program/call-process.js');
}

function setAwaited(child: ChildProcess, isAwaited: boolean): void {
  for (const handle of [child, child.channel, child.stdout as Socket, child.stderr as Socket])
    handle?.[isAwaited ? 'ref' : 'unref']();
}

/** An idle process is taken only if it has the caller's environment, and the installed version. */
export async function takeProcess(mayBeUsed: boolean): Promise<CallProcess> {
  const program = programOfCalls();
  const { mtimeMs, ino } = process.getBuiltinModule('node:fs').statSync(program);
  const origin = JSON.stringify([mtimeMs, ino, process.env]);
  for (const [child, its] of idle) {
    if (its === origin && !mayBeUsed) continue;
    idle.delete(child);
    if (its !== origin) endProcess(child);
    else if (child.connected) {
      setAwaited(child, true);
      return { child, origin, isNew: false };
    }
  }
  const child = process.getBuiltinModule('node:child_process').fork(program, {
    // The caller's flags, such as --eval or --inspect, are not meant for this process.
    execArgv: [],
    stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    serialization: 'advanced',
  });
  child.once('exit', () => idle.delete(child));
  await process.getBuiltinModule('node:events').once(child, 'spawn');
  return { child, origin, isNew: true };
}

export function keepProcess({ child, origin }: CallProcess): void {
  setAwaited(child, false);
  idle.set(child, origin);
}

/** For a process without a call. */
export function endProcess(child: ChildProcess): void {
  if (child.connected) child.disconnect();
}
