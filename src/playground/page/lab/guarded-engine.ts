/**
 * The only worker that runs the reader's code. Its script is that code followed by the engine, so it needs no `eval`, and it inherits the
 * page's policy, which allows no network access. Once it has started, it is ended if it stops reporting progress.
 */
import { ENDS_EARLY } from '../../../algorithms/one-function/one-function.ts';
import type { Questions } from '../../engine/worker.ts';
import type { OwnScript } from '../../lab/own-script.ts';
import type { TextProblem } from '../../lab/read-lab.ts';
import { type Answers, Closed, type Engine, EngineError, startEngine } from '../engine-client.ts';
import { scriptUrl } from '../unpack-script.ts';

/** A page has no CPU clock, and cannot tell a hang from a slow computer. Code that was stopped gets `growth` times as long next time. */
const SILENCE = { seconds: 5, growth: 4 };
const CHECK_MS = 250;

const describeStop = (seconds: number): string =>
  `The run was stopped after ${seconds} s without progress. Your code may have an endless loop, or this computer may be slow or busy. Run the same code again to allow it ${SILENCE.growth * seconds} s.`;

let lastStopped: { readonly text: string; readonly seconds: number } | undefined;

/** The reader's code has failed. */
export class OwnFailure extends Error {
  readonly problem: TextProblem;

  constructor(problem: TextProblem) {
    super(problem.message);
    this.problem = problem;
  }
}

export interface GuardedOptions {
  readonly text: string;
  readonly script: Extract<OwnScript, { code: string }>;
  readonly engineCode: Blob;
  onLog(line: string): void;
  onProgress?(progress: unknown): void;
}

/** The innermost frame in the reader's code gives the place. */
export function problemOf(
  { message, kind, frames, line }: Pick<EngineError, 'message' | 'kind' | 'frames'> & { readonly line?: number },
  { text, script }: Pick<GuardedOptions, 'text' | 'script'>,
): TextProblem {
  const lines = text.trimEnd().split('\n').length;
  // A bracket that is never closed shows only after the end of the file.
  if (line !== undefined)
    return {
      line: Math.min(line - script.linesBefore, lines),
      message: line - script.linesBefore > lines ? ENDS_EARLY : message,
    };
  const [place] = [...frames.matchAll(/:(\d+):(\d+)\)?$/gm)]
    .map(([, row, column]) => ({ line: Number(row) - script.linesBefore, column: Number(column) }))
    .filter((each) => each.line >= 1 && each.line <= lines);
  return place === undefined ? { message } : { ...place, message: `${kind}: ${message}` };
}

/** Its questions reject with `OwnFailure`, or with `Closed`. */
export function startGuardedEngine<Asked extends Answers<Asked> = Questions>(options: GuardedOptions): Engine<Asked> {
  const url = scriptUrl(options.script.code, options.engineCode);
  const { text } = options;
  const seconds = lastStopped?.text === text ? SILENCE.growth * lastStopped.seconds : SILENCE.seconds;
  let waiting = 0;
  /** Counted in checks and not by the clock, so that a computer that has slept does not look like a loop. */
  let silentChecks = 0;
  let hasHung = false;
  let hasStarted = false;
  const engine = startEngine<Asked>(url, ({ line, progress }) => {
    hasStarted = true;
    silentChecks = 0;
    if (progress !== undefined) options.onProgress?.(progress);
    if (line !== undefined) options.onLog(line);
  });
  const close = (): void => {
    clearInterval(watchdog);
    engine.close();
    URL.revokeObjectURL(url);
  };
  const watchdog = setInterval(() => {
    silentChecks = hasStarted && waiting > 0 ? silentChecks + 1 : 0;
    hasHung = silentChecks * CHECK_MS > seconds * 1000;
    if (!hasHung) return;
    lastStopped = { text, seconds };
    close();
  }, CHECK_MS);
  return {
    async ask(ask, ...parts) {
      waiting++;
      try {
        return await engine.ask(ask, ...parts);
      } catch (error) {
        if (error instanceof Closed && hasHung) throw new OwnFailure({ message: describeStop(seconds) });
        throw error instanceof EngineError ? new OwnFailure(problemOf(error, options)) : error;
      } finally {
        waiting--;
        silentChecks = 0;
      }
    },
    close,
  };
}
