/** The processes and the folder of one trial. Only processes that a trial has started are signalled, and none outlives this program. */
import { type ChildProcess, execFile, type SpawnOptions, spawn } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

export const HOST = '127.0.0.1';

const open = new Set<Sandbox>();
process.once('exit', () => {
  for (const sandbox of open) sandbox.close();
});

export class Sandbox {
  readonly folder = mkdtempSync(join(tmpdir(), 'fivenines-real-'));
  private readonly cleanups: (() => void)[] = [];

  constructor() {
    open.add(this);
  }

  /** The output goes to `NAME.log` in the folder. */
  start(name: string, program: string, words: readonly string[], options: SpawnOptions = {}): ChildProcess {
    const log = openSync(join(this.folder, `${name}.log`), 'a');
    const child = spawn(program, words, { cwd: this.folder, stdio: ['ignore', log, log], ...options });
    closeSync(log);
    this.onClose(() => signalTree(child, 'SIGKILL'));
    return child;
  }

  /** Cleanups run in reverse order. */
  onClose(cleanup: () => void): void {
    this.cleanups.unshift(cleanup);
  }

  close(): void {
    if (!open.delete(this)) return;
    for (const cleanup of this.cleanups) cleanup();
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 10 });
  }
}

const COMMAND_MS = 10_000;

/** Runs a short command, and gives the lines that it prints. Rejects if it fails or hangs. */
export async function linesOf(program: string, words: readonly string[]): Promise<string[]> {
  const { stdout } = await promisify(execFile)(program, words, { timeout: COMMAND_MS });
  return stdout.split(/\r?\n/).filter(Boolean);
}

/** The process and its descendants, parents first. Empty if it has ended. */
export function treeOf(pid: number): number[] {
  try {
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ').filter(Boolean);
    return [pid, ...children.flatMap((child) => treeOf(Number(child)))];
  } catch {
    return [];
  }
}

export function signalAll(pids: readonly number[], signal: NodeJS.Signals): void {
  for (const pid of pids) {
    try {
      process.kill(pid, signal);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
    }
  }
}

/** Does nothing once the child has ended, because its id may belong to another process by then. */
export function signalTree(child: ChildProcess, signal: NodeJS.Signals): void {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  signalAll(treeOf(child.pid), signal);
}

/** Below the ephemeral range, so that no outgoing connection takes a port between the check and its use. */
const PORTS = { first: 20_000, count: 10_000 };
let nextPort = (process.pid * 97) % PORTS.count;

export async function freePort(): Promise<number> {
  for (;;) {
    const port = PORTS.first + (nextPort++ % PORTS.count);
    const isFree = await new Promise<boolean>((resolve) => {
      const server = createServer().once('error', () => resolve(false));
      server.listen(port, HOST, () => server.close(() => resolve(true)));
    });
    if (isFree) return port;
  }
}

export const freePorts = (count: number): Promise<number[]> => Promise.all(Array.from({ length: count }, freePort));

const START_MS = 120_000;

/** Polls until `isDone` gives true. A rejection counts as false. */
export async function until(what: string, isDone: () => Promise<boolean>): Promise<void> {
  const end = performance.now() + START_MS;
  while (!(await isDone().catch(() => false))) {
    if (performance.now() > end) throw new Error(`waited ${START_MS / 1000} s in vain for ${what}`);
    await sleep(500);
  }
}
