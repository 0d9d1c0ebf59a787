/** One `fivenines` command as a process of its own, so that a scenario that crashes it affects no other. */
import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';

export interface CommandEnd {
  /** null: ended by a signal. */
  readonly code: number | null;
  /** What it wrote on standard error, without colours. */
  readonly said: string;
}

/** The exit codes of a command that has written its result: success, a violation or a missed expectation, and undecided. */
export const WITH_RESULT: readonly (number | null)[] = [0, 1, 3];

export const failureOf = (command: string, { code, said }: CommandEnd): string =>
  said === '' ? `${command} ended with ${code === null ? 'a signal' : `exit code ${code}`}` : said;

const MAIN = fileURLToPath(new URL('../../program/main.js', import.meta.url));
/** Only this much of the end of standard error is kept. */
const SAID_MAX = 4_000;

/** `words`: everything after `fivenines`. */
export function runCommand(words: readonly string[], signal?: AbortSignal): Promise<CommandEnd> {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, [MAIN, ...words], {
      // Not in the group that a terminal interrupts: it would hear of it twice, which means at once.
      detached: true,
      stdio: ['ignore', 'ignore', 'pipe'],
      env: { ...process.env, NO_COLOR: '1' },
    });
    let said = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      said = (said + text).slice(-SAID_MAX);
    });
    const stop = () => child.kill('SIGINT');
    signal?.addEventListener('abort', stop, { once: true });
    child.on('error', reject);
    child.on('close', (code) => {
      signal?.removeEventListener('abort', stop);
      resolve({ code, said: said.trim() });
    });
  });
}
