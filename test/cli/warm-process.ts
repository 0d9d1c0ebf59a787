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
  /** Later calls would see the plug-ins, so the process takes no further ones without `keepsPlugins`. */
  readonly hasLoadedPlugins: boolean;
}

export interface WarmProcess {
  call(words: readonly string[], cwd: string): Ended;
  end(): void;
}

export interface WarmOptions {
  /** The process goes on after a call that has loaded plug-ins. */
  readonly keepsPlugins?: boolean;
  /** Returns a command that runs `command` on a terminal, and copies all that the terminal shows to its standard output. */
  readonly onTerminal?: (command: readonly string[]) => readonly string[];
}

/** A terminal's output arrives later than the reply, so the process writes this after each call. */
const END_MARK = '\x1e';

function readUpToEndMark(file: string): string {
  const sleeper = new Int32Array(new SharedArrayBuffer(4));
  for (;;) {
    const text = readFileSync(file, 'utf8');
    if (text.includes(END_MARK)) return text.slice(0, text.indexOf(END_MARK));
    Atomics.wait(sleeper, 0, 0, 5);
  }
}

/** `main`: the path that the program sees as its own. The process ends with the one that started it. */
export function startWarmProcess(main: string, { keepsPlugins, onTerminal }: WarmOptions = {}): WarmProcess {
  const folder = mkdtempSync(join(tmpdir(), 'fivenines-'));
  const pipes = ['calls', 'replies'].map((name) => join(folder, name));
  const outputs = ['stdout', 'stderr'].map((name) => join(folder, name));
  execFileSync('mkfifo', pipes);
  const handles = outputs.map((file) => openSync(file, 'a'));
  const server = join(import.meta.dirname, 'warm-server.mjs');
  const command = [process.execPath, ...V8_FLAGS, server, main, ...pipes];
  const [program, ...rest] = onTerminal?.(command) ?? command;
  // A terminal would pass the end of its input on.
  spawn(program, rest, { stdio: [onTerminal ? 'pipe' : 'ignore', ...handles] }).unref();
  for (const handle of handles) closeSync(handle);
  const calls = openSync(pipes[0], 'w');
  const replies = openSync(pipes[1], 'r');

  function call(words: readonly string[], cwd: string): Ended {
    writeSync(calls, JSON.stringify({ words, cwd, keepsPlugins, endMark: onTerminal && END_MARK }));
    const reply = Buffer.alloc(16);
    const length = readSync(replies, reply);
    const stdout = onTerminal && length > 0 ? readUpToEndMark(outputs[0]) : readFileSync(outputs[0], 'utf8');
    const stderr = readFileSync(outputs[1], 'utf8');
    for (const file of outputs) truncateSync(file);
    const [status, hasLoadedPlugins] = length === 0 ? [null, false] : JSON.parse(reply.toString('utf8', 0, length));
    return { status, stdout, stderr, hasLoadedPlugins };
  }

  function end(): void {
    for (const pipe of [calls, replies]) closeSync(pipe);
  }

  return { call, end };
}
