/** `Blob` and `File`. Node's own would resolve their promises in the host. */
import type { ReadableStream } from './streams.ts';

interface BlobOptions {
  readonly type?: string;
  readonly lastModified?: number;
}

const contents = new WeakMap<object, Buffer>();

/** The bytes of a blob, a buffer or a view, without a copy. Any other value counts as text. */
export function bytesOf(value: unknown): Buffer {
  if (ArrayBuffer.isView(value)) return Buffer.from(value.buffer, value.byteOffset, value.byteLength);
  if (value instanceof ArrayBuffer) return Buffer.from(value);
  return contents.get(value as object) ?? Buffer.from(String(value));
}

export function streamOf(bytes: Buffer): ReadableStream<Uint8Array> {
  const Stream: typeof ReadableStream = require('./streams.ts').ReadableStream;
  return new Stream({
    type: 'bytes',
    start(output) {
      if (bytes.length > 0) output.enqueue(new Uint8Array(bytes));
      output.close();
    },
  });
}

export class Blob {
  readonly #type: string;

  constructor(parts: Iterable<unknown> = [], options?: BlobOptions) {
    contents.set(this, Buffer.concat([...parts].map(bytesOf)));
    this.#type = String(options?.type ?? '').toLowerCase();
  }

  get size(): number {
    return bytesOf(this).length;
  }

  get type(): string {
    return this.#type;
  }

  get [Symbol.toStringTag](): string {
    return this instanceof File ? 'File' : 'Blob';
  }

  slice(start?: number, end?: number, type?: string): Blob {
    return new Blob([bytesOf(this).subarray(start, end)], { type });
  }

  async text(): Promise<string> {
    return new TextDecoder().decode(bytesOf(this));
  }

  async bytes(): Promise<Uint8Array> {
    return new Uint8Array(bytesOf(this));
  }

  async arrayBuffer(): Promise<ArrayBuffer> {
    return new Uint8Array(bytesOf(this)).buffer;
  }

  stream(): ReadableStream<Uint8Array> {
    return streamOf(bytesOf(this));
  }

  textStream(): ReadableStream<string> {
    return this.stream().pipeThrough(new (require('./streams.ts').TextDecoderStream)());
  }
}

export class File extends Blob {
  readonly #name: string;
  readonly #lastModified: number;

  constructor(parts: Iterable<unknown>, name: string, options?: BlobOptions) {
    super(parts, options);
    this.#name = String(name);
    this.#lastModified = options?.lastModified ?? Date.now();
  }

  get name(): string {
    return this.#name;
  }

  get lastModified(): number {
    return this.#lastModified;
  }
}
