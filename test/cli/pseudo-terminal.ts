/** Runs the built command line on a pseudo-terminal, which `script` of util-linux provides. */
import { spawn, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { MAIN } from './fivenines.ts';
import { startWarmProcess, type WarmProcess } from './warm-process.ts';

/** The `script` of macOS has other options. */
export const hasPseudoTerminal: boolean = /util-linux/.test(
  spawnSync('script', ['--version'], { encoding: 'utf8' }).stdout ?? '',
);

/**
 * When Ctrl-C is typed: after this many answers of worker threads, when the command reads standard input, or once the terminal shows
 * a text.
 */
export type CtrlC = number | 'input' | RegExp;

export interface TerminalSession {
  /** 130 also if SIGINT has killed the process. */
  readonly status: number | null;
  /** The lines that stay on the screen, without colours. The last one is the line of the cursor. */
  readonly lines: readonly string[];
  /** The texts that were erased again. */
  readonly erased: readonly string[];
}

const CLEAR_LINE = '\r\x1b[2K';
const BELL = '\x07';
const COLOURS = new RegExp(`${'\x1b'}\\[[\\d;]*m`, 'g');

const quoted = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`;

/** Returns the command that runs `command` on a terminal. */
function inScript(command: readonly string[], columns: number): string[] {
  // Without -echo, the terminal itself would write ^C. Without noflsh, Ctrl-C would discard output that has not been read.
  const shell = `stty cols ${columns} rows 24 -echo noflsh; exec ${command.map(quoted).join(' ')}`;
  const variables = ['SHELL=/bin/sh', 'TERM=xterm', 'NO_COLOR='];
  return ['env', ...variables, 'script', '--quiet', '--return', '--flush', '--command', shell, '/dev/null'];
}

export function onTerminal(
  words: readonly string[],
  { cwd, columns, ctrlC }: { readonly cwd: string; readonly columns: number; readonly ctrlC?: CtrlC },
): Promise<TerminalSession> {
  const preload = join(import.meta.dirname, 'wait-for-ctrl-c.mjs');
  const [program, ...rest] = inScript([process.execPath, '--import', preload, MAIN, ...words], columns);
  const env = { ...process.env, ANSWERS_BEFORE_CTRL_C: ctrlC instanceof RegExp ? undefined : ctrlC?.toString() };
  const script = spawn(program, rest, { cwd, env });
  onTestFinished(() => void script.kill('SIGKILL'));
  let output = '';
  let isTyped = ctrlC === undefined;
  script.stdout.setEncoding('utf8').on('data', (text: string) => {
    output += text;
    if (isTyped || !(ctrlC instanceof RegExp ? ctrlC.test(output) : output.includes(BELL))) return;
    isTyped = true;
    script.stdin.write('\x03');
  });
  return new Promise((resolve) => script.on('close', (status) => resolve({ status, ...screenOf(output) })));
}

/** By the width of their terminal. */
const warmProcesses = new Map<number, WarmProcess>();

/** Like `onTerminal`, for a call that could use the warm process of `fivenines()` and that is not interrupted. */
export function onWarmTerminal(
  words: readonly string[],
  { cwd, columns }: { readonly cwd: string; readonly columns: number },
): TerminalSession {
  const warm =
    warmProcesses.get(columns) ?? startWarmProcess(MAIN, { onTerminal: (command) => inScript(command, columns) });
  warmProcesses.delete(columns);
  const { status, stdout, hasLoadedPlugins } = warm.call(words, cwd);
  if (status !== null && !hasLoadedPlugins) warmProcesses.set(columns, warm);
  return { status, ...screenOf(stdout) };
}

export function endWarmTerminals(): void {
  for (const warm of warmProcesses.values()) warm.end();
  warmProcesses.clear();
}

function screenOf(output: string): Omit<TerminalSession, 'status'> {
  const rows = output
    .replaceAll(BELL, '')
    .replace(COLOURS, '')
    .split('\r\n')
    .map((row) => row.split(CLEAR_LINE));
  return {
    lines: rows.map((parts) => parts.at(-1) ?? ''),
    erased: rows.flatMap((parts) => parts.slice(0, -1)).filter((text) => text !== ''),
  };
}
