/** The body of a `Request` or a `Response`. It becomes a web stream only if the program asks for one, since those are slow to load. */
import { Blob, bytesOf, streamOf } from './blob.ts';
import type { Headers } from './headers.ts';
import type { ReadableStream } from './streams.ts';

type ByteStream = ReadableStream<Uint8Array>;

const DISTURBED = Symbol.for('nodejs.stream.disturbed');

/** Bytes that are still arriving. Only one of the two methods is called, and only once. */
export interface ArrivingBytes {
  whole(): Promise<Buffer>;
  stream(): ByteStream;
}

export class Content {
  /** Present if all bytes were given at once. */
  readonly bytes: Buffer | undefined;
  readonly #arriving: ArrivingBytes | undefined;
  #stream: ByteStream | undefined;
  #isTaken = false;

  constructor(source: { bytes?: Buffer; arriving?: ArrivingBytes; stream?: ByteStream }) {
    this.bytes = source.bytes;
    this.#arriving = source.arriving;
    this.#stream = source.stream;
  }

  get isUsed(): boolean {
    return this.#isTaken || (this.#stream !== undefined && Reflect.get(this.#stream, DISTURBED) === true);
  }

  get stream(): ByteStream {
    if (this.#stream !== undefined) return this.#stream;
    if (this.#isTaken) this.#stream = streamOf(Buffer.alloc(0));
    else this.#stream = this.#arriving?.stream() ?? streamOf(this.bytes as Buffer);
    if (this.#isTaken) this.#stream.getReader();
    return this.#stream;
  }

  /** Moves the bytes to a new owner. */
  transfer(): Content {
    this.#requireUnused();
    this.#isTaken = true;
    return new Content({ bytes: this.bytes, arriving: this.#arriving, stream: this.#stream });
  }

  clone(): Content {
    this.#requireUnused();
    if (this.bytes !== undefined) return new Content({ bytes: this.bytes });
    const [kept, stream] = this.stream.tee();
    this.#stream = kept;
    return new Content({ stream });
  }

  async take(): Promise<Buffer> {
    this.#requireUnused();
    this.#isTaken = true;
    if (this.#stream === undefined) return this.bytes ?? (this.#arriving as ArrivingBytes).whole();
    const chunks: Uint8Array[] = [];
    for await (const chunk of this.#stream) {
      if (!(chunk instanceof Uint8Array)) throw new TypeError('Received non-Uint8Array chunk');
      chunks.push(chunk);
    }
    return Buffer.concat(chunks);
  }

  #requireUnused(): void {
    if (this.isUsed || this.#stream?.locked) throw new TypeError('Body is unusable: Body has already been read');
  }
}

/** Also sets the content type that goes with `body`, unless `headers` has one. */
export function readBody(body: unknown, headers: Headers): Content | null {
  if (body == null || body instanceof Content) return body ?? null;
  if (typeof body === 'object' && Symbol.asyncIterator in body) {
    const Stream: typeof ReadableStream = require('./streams.ts').ReadableStream;
    return new Content({
      stream: body instanceof Stream ? body : Stream.from(asBytes(body as AsyncIterable<unknown>)),
    });
  }
  const { bytes, type } = encode(body);
  if (type !== '' && !headers.has('content-type')) headers.set('content-type', type);
  return new Content({ bytes });
}

async function* asBytes(chunks: AsyncIterable<unknown>): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) yield new Uint8Array(bytesOf(chunk));
}

function encode(body: unknown): { bytes: Buffer; type: string } {
  if ((body as Blob)[Symbol.toStringTag] === 'FormData') return require('./form-data.ts').encodeForm(body);
  if (ArrayBuffer.isView(body) || body instanceof ArrayBuffer) return { bytes: Buffer.from(bytesOf(body)), type: '' };
  const text = body instanceof URLSearchParams ? 'application/x-www-form-urlencoded' : 'text/plain';
  return { bytes: bytesOf(body), type: body instanceof Blob ? body.type : `${text};charset=UTF-8` };
}

/** Keeps the state of requests and responses out of the program's sight. */
export const CONTENT = Symbol('content');
export const FIELDS = Symbol('fields');

export abstract class BodyMixin<Fields extends { readonly headers: Headers }> {
  declare [CONTENT]: Content | null;
  declare [FIELDS]: Fields;

  get body(): ByteStream | null {
    return this[CONTENT]?.stream ?? null;
  }

  get bodyUsed(): boolean {
    return this[CONTENT]?.isUsed ?? false;
  }

  async text(): Promise<string> {
    return (await take(this)).toString().replace(/^\ufeff/, '');
  }

  async json(): Promise<unknown> {
    return JSON.parse(await this.text());
  }

  async bytes(): Promise<Uint8Array> {
    return new Uint8Array(await take(this));
  }

  async arrayBuffer(): Promise<ArrayBuffer> {
    return new Uint8Array(await take(this)).buffer;
  }

  async blob(): Promise<Blob> {
    return new Blob([await take(this)], { type: this[FIELDS].headers.get('content-type')?.replace(/; +/g, ';') });
  }

  async formData(): Promise<unknown> {
    return require('./form-data.ts').decodeForm(await take(this), this[FIELDS].headers.get('content-type') ?? '');
  }
}

const take = (body: { [CONTENT]: Content | null }): Promise<Buffer> | Buffer =>
  body[CONTENT]?.take() ?? Buffer.alloc(0);

/** Read-only getters on the prototype, as in Node: frameworks override them in subclasses. */
export function exposeFields(type: { prototype: object; name: string }, names: readonly string[]): void {
  Object.defineProperty(type.prototype, Symbol.toStringTag, { value: type.name, configurable: true });
  for (const name of names) {
    Object.defineProperty(type.prototype, name, {
      configurable: true,
      enumerable: true,
      get() {
        return this[FIELDS][name];
      },
    });
  }
}
