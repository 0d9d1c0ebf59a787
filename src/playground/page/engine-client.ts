/** The page's client for the engine, a web worker that answers requests one at a time. */
import type { EngineReply, Question, SignOfLife } from '../engine/serve.ts';
import type { Questions } from '../engine/worker.ts';

/** A function for each question. */
export type Answers<Asked> = { [K in keyof Asked]: (...parts: never[]) => unknown };

export interface Engine<Asked extends Answers<Asked> = Questions> {
  /** Rejects with what the engine says, or when it is closed. */
  ask<K extends keyof Asked>(ask: K, ...parts: Parameters<Asked[K]>): Promise<ReturnType<Asked[K]>>;
  close(): void;
}

export class Closed extends Error {}

/** A request to a worker is void if the worker is closed meanwhile. */
export function ignoreClosed(error: unknown): undefined {
  if (!(error instanceof Closed)) throw error;
}

/** What was thrown in the worker. */
export class EngineError extends Error {
  /** The name and the stack of the error. */
  kind = 'Error';
  frames = '';
  /** Present if the worker's script itself has failed, at this line. */
  line: number | undefined;
}

/** `url`: a blob URL of the engine's code, since pages on `file:` can load no other workers. */
export function startEngine<Asked extends Answers<Asked> = Questions>(
  url: string,
  onSign?: (sign: SignOfLife) => void,
): Engine<Asked> {
  const worker = new Worker(url);
  const waiting = new Map<
    number,
    { readonly resolve: (answer: never) => void; readonly reject: (error: Error) => void }
  >();
  let last = 0;
  let isClosed = false;
  const failAll = (error: Error): void => {
    for (const { reject } of waiting.values()) reject(error);
    waiting.clear();
  };
  worker.onmessage = ({ data }: MessageEvent<EngineReply>) => {
    if (data.id === undefined) return onSign?.(data);
    const question = waiting.get(data.id);
    waiting.delete(data.id);
    if ('error' in data)
      question?.reject(Object.assign(new EngineError(data.error), { kind: data.kind, frames: data.frames }));
    else question?.resolve(data.answer as never);
  };
  worker.onerror = (event) => {
    event.preventDefault();
    failAll(Object.assign(new EngineError(event.message?.replace(/^Uncaught /, '')), { line: event.lineno }));
  };
  return {
    ask(ask, ...parts) {
      if (isClosed) return Promise.reject(new Closed('closed'));
      const question: Question = { id: ++last, ask, with: parts };
      return new Promise((resolve, reject) => {
        waiting.set(question.id, { resolve, reject });
        worker.postMessage(question);
      });
    },
    close() {
      isClosed = true;
      worker.terminate();
      failAll(new Closed('closed'));
    },
  };
}
