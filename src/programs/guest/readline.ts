/** `node:readline`, for input that is not a terminal. */
import type { Readable, Writable } from 'node:stream';
import type * as Decoders from 'node:string_decoder';
import { EventEmitter, on } from './events.ts';
import { hostModule } from './host.ts';

const { StringDecoder } = hostModule<typeof Decoders>('string_decoder');

interface InterfaceOptions {
  readonly input: Readable;
  readonly output?: Writable;
  readonly prompt?: string;
}

class Interface extends EventEmitter {
  readonly input: Readable;
  readonly output: Writable | undefined;
  readonly terminal = false;
  closed = false;
  readonly #decoder = new StringDecoder('utf8');
  #prompt: string;
  #partial = '';
  #endedWithReturn = false;
  #answer: ((line: string) => void) | undefined;

  constructor(first: Readable | InterfaceOptions, output?: Writable) {
    super();
    const options = 'input' in first ? first : { input: first, output };
    this.input = options.input;
    this.output = options.output;
    this.#prompt = options.prompt ?? '> ';
    this.input.on('data', this.#onData).on('end', this.#onEnd).on('error', this.#onError).resume();
  }

  readonly #onData = (chunk: string | Buffer): void => {
    let text = typeof chunk === 'string' ? chunk : this.#decoder.write(chunk);
    if (this.#endedWithReturn && text.startsWith('\n')) text = text.slice(1);
    this.#endedWithReturn = text.endsWith('\r');
    const lines = text.split(text.includes('\r') ? /\r\n|\n|\r/ : '\n');
    lines[0] = this.#partial + lines[0];
    this.#partial = lines.pop() as string;
    for (const line of lines) this.#onLine(line);
  };

  readonly #onEnd = (): void => {
    if (this.#partial !== '') this.emit('line', this.#partial);
    this.close();
  };

  readonly #onError = (error: Error): void => void this.emit('error', error);

  #onLine(line: string): void {
    const answer = this.#answer;
    this.#answer = undefined;
    if (answer === undefined) this.emit('line', line);
    else answer(line);
  }

  question(query: string, ...rest: unknown[]): unknown {
    this.output?.write(query);
    this.#answer = rest.at(-1) as (line: string) => void;
    this.input.resume();
    return undefined;
  }

  setPrompt(prompt: string): void {
    this.#prompt = prompt;
  }

  prompt(): void {
    this.output?.write(this.#prompt);
  }

  pause(): this {
    this.input.pause();
    this.emit('pause');
    return this;
  }

  resume(): this {
    this.input.resume();
    this.emit('resume');
    return this;
  }

  close(): void {
    if (this.closed) return;
    this.pause();
    this.closed = true;
    this.input.off('data', this.#onData).off('end', this.#onEnd).off('error', this.#onError);
    this.emit('close');
  }

  [Symbol.asyncIterator](): AsyncGenerator<unknown> {
    const events = on(this, 'line', { close: ['close'] });
    return (async function* () {
      for await (const [line] of events) yield line;
    })();
  }
}

class PromiseInterface extends Interface {
  override question(query: string): Promise<string> {
    return new Promise((resolve) => super.question(query, resolve));
  }
}

const moduleOf = (Type: typeof Interface) => ({
  Interface: Type,
  createInterface: (first: Readable | InterfaceOptions, output?: Writable) => new Type(first, output),
});

export const promises = moduleOf(PromiseInterface);
export const readline = { ...moduleOf(Interface), promises };
