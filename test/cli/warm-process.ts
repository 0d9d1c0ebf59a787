/**
 * Runs many calls of the command line in one process (`warm-server.mjs`). A new process spends about a second of CPU time on loading
 * and compiling the program, ten times the work of a typical call in the tests. Named pipes keep the calls synchronous.
 */
import { execFileSync, spawn } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readFileSync, readSync, truncateSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { V8_FLAGS } from '../v8-flags.ts';

export interface Ended {
  /** null if the process itself ended. It then takes no further calls. */
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
  /** The call has loaded a plug-in, which later calls would see. The process takes no further ones. */
  readonly isSpent: boolean;
}

export type WarmProcess = (words: readonly string[], cwd: string) => Ended;

/** `main`: the path that the program sees as its own. The process ends with the one that started it. */
export function startWarmProcess(main: string): WarmProcess {
  const folder = mkdtempSync(join(tmpdir(), 'fivenines-'));
  const pipes = ['calls', 'replies'].map((name) => join(folder, name));
  const outputs = ['stdout', 'stderr'].map((name) => join(folder, name));
  execFileSync('mkfifo', pipes);
  const handles = outputs.map((file) => openSync(file, 'a'));
  const server = join(import.meta.dirname, 'warm-server.mjs');
  spawn(process.execPath, [...V8_FLAGS, server, main, ...pipes], { stdio: ['ignore', ...handles] }).unref();
  for (const handle of handles) closeSync(handle);
  const calls = openSync(pipes[0], 'w');
  const replies = openSync(pipes[1], 'r');

  return (words, cwd) => {
    writeSync(calls, JSON.stringify({ words, cwd }));
    const reply = Buffer.alloc(16);
    const length = readSync(replies, reply);
    const [stdout, stderr] = outputs.map((file) => readFileSync(file, 'utf8'));
    for (const file of outputs) truncateSync(file);
    const [status, isSpent] = length === 0 ? [null, true] : JSON.parse(reply.toString('utf8', 0, length));
    return { status, stdout, stderr, isSpent };
  };
}
