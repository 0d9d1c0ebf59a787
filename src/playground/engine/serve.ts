/** A worker's side of its conversation with the page: it answers one question at a time, and shows that it is alive meanwhile. */

export interface Question {
  readonly id: number;
  readonly ask: PropertyKey;
  readonly with: readonly unknown[];
}

/** The worker has started, its work is advancing, or the reader's code has printed a line. */
export interface SignOfLife {
  readonly id?: undefined;
  readonly line?: string;
  /** How far the work is, in the terms of its question. */
  readonly progress?: unknown;
}

export type EngineReply =
  | { readonly id: number; readonly answer: unknown }
  /** `kind` and `frames`: the name and the stack of the error. */
  | { readonly id: number; readonly error: string; readonly kind: string; readonly frames: string }
  | SignOfLife;

/** What a worker has of its page. */
interface Port {
  onmessage: (event: { readonly data: Question }) => void;
  postMessage(reply: EngineReply): void;
}

const PROGRESS_EVERY_MS = 200;
const PRINTED = { lines: 30, characters: 500 };

const port = globalThis as unknown as Port;
let progressAt = 0;
let printedLines = 0;

export function reportProgress(progress?: unknown): void {
  if (performance.now() - progressAt < PROGRESS_EVERY_MS) return;
  progressAt = performance.now();
  port.postMessage({ progress });
}

export function print(line: () => string): void {
  if (printedLines++ < PRINTED.lines) port.postMessage({ line: line().slice(0, PRINTED.characters) });
  else if (printedLines === PRINTED.lines + 1) port.postMessage({ line: '… and more' });
}

/** `answers`: a function for each question. */
export function serve(answers: object): void {
  port.onmessage = ({ data: { id, ask, with: parts } }) => {
    try {
      port.postMessage({ id, answer: Reflect.get(answers, ask)(...parts) });
    } catch (error) {
      const { message, name, stack = '' } = error instanceof Error ? error : new Error(String(error));
      port.postMessage({ id, error: message, kind: name, frames: stack });
    }
  };
  port.postMessage({});
}
