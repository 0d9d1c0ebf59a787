/** Runs the built command line beside the test. */
import { type ChildProcess, spawn } from 'node:child_process';
import { setTimeout } from 'node:timers/promises';
import { MAIN } from './fivenines.ts';

export interface Started {
  readonly process: ChildProcess;
  readonly ended: Promise<{ readonly status: number | null; readonly stdout: string; readonly stderr: string }>;
  /** As much as it has said by now. */
  said(): string;
}

export function start(args: readonly string[], cwd: string, main = MAIN, env: NodeJS.ProcessEnv = {}): Started {
  const child = spawn(process.execPath, [main, ...args], { cwd, env: { ...process.env, ...env } });
  const texts = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const) {
    child[name].on('data', (text) => {
      texts[name] += text;
    });
  }
  const ended = new Promise<Awaited<Started['ended']>>((resolve) =>
    child.on('close', (status) => resolve({ status, ...texts })),
  );
  return { process: child, ended, said: () => texts.stdout + texts.stderr };
}

export async function until(isSo: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await isSo())) await setTimeout(50);
}
