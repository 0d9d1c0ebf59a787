/** What `http.ServerResponse` and `http.ClientRequest` share: headers, and the framing of a body. */
import type * as Http from 'node:http';
import { Stream } from 'node:stream';
import { codedError } from '../errors.ts';
import { nextTick } from '../event-loop.ts';
import { type Callback, hostModule } from '../host.ts';
import type { Socket } from '../net-socket.ts';

export const nodeHttp = hostModule<typeof Http>('http');

export type HeaderValue = string | number | readonly string[];
export type HeaderList = Readonly<Record<string, HeaderValue | undefined>> | readonly unknown[];

type Chunk = string | Uint8Array;

/** Splits `(chunk, encoding, callback)`, of which each may be missing. */
function readWriteArguments(args: readonly unknown[]): [Uint8Array | undefined, Callback | undefined] {
  const callback = args.find((each) => typeof each === 'function') as Callback | undefined;
  const [chunk, encoding] = args.map((each) => (each === callback ? undefined : each));
  if (chunk == null || chunk instanceof Uint8Array) return [chunk ?? undefined, callback];
  if (typeof chunk === 'string') return [Buffer.from(chunk, encoding as BufferEncoding), callback];
  const message = 'The "chunk" argument must be of type string or an instance of Buffer or Uint8Array.';
  throw codedError('ERR_INVALID_ARG_TYPE', message, TypeError);
}

export abstract class OutgoingMessage extends Stream {
  socket: Socket | null = null;
  writable = true;
  finished = false;
  destroyed = false;
  writableFinished = false;
  headersSent = false;
  shouldKeepAlive = true;
  chunkedEncoding = false;
  errored = null;
  writableCorked = 0;
  writableNeedDrain = false;
  writableObjectMode = false;
  writableHighWaterMark = 16_384;
  protected hasBody = true;
  /** The size of the body, if `end` has all of it. */
  private bodyBytes: number | undefined;
  private readonly fields = new Map<string, readonly [name: string, value: HeaderValue]>();
  /** The head, until it is sent with the first chunk. */
  private head = '';
  /** What was written before the message had a socket. */
  private readonly queued: Uint8Array[] = [];

  /** Calls `composeHead`. */
  protected abstract _implicitHeader(): void;

  get connection(): Socket | null {
    return this.socket;
  }

  get writableEnded(): boolean {
    return this.finished;
  }

  /** Writes never wait, so nothing is buffered. */
  get writableLength(): number {
    return 0;
  }

  get closed(): boolean {
    return this.destroyed;
  }

  setHeaders(headers: Iterable<readonly [string, HeaderValue]>): this {
    const pairs = [...headers];
    for (const [name] of pairs) this.removeHeader(name);
    for (const [name, value] of pairs) this.appendHeader(name, value);
    return this;
  }

  getRawHeaderNames(): string[] {
    return [...this.fields.values()].map(([name]) => name);
  }

  setHeader(name: string, value: HeaderValue): this {
    this.requireUnsent('set');
    nodeHttp.validateHeaderName(name);
    nodeHttp.validateHeaderValue(name, value as string);
    this.fields.set(name.toLowerCase(), [name, value]);
    return this;
  }

  appendHeader(name: string, value: HeaderValue): this {
    const before = this.getHeader(name);
    return this.setHeader(name, before === undefined ? value : [before, value].flat().map(String));
  }

  getHeader(name: string): HeaderValue | undefined {
    return this.fields.get(name.toLowerCase())?.[1];
  }

  getHeaders(): Record<string, HeaderValue> {
    const entries = [...this.fields].map(([key, [, value]]) => [key, value]);
    return Object.assign(Object.create(null), Object.fromEntries(entries));
  }

  getHeaderNames(): string[] {
    return [...this.fields.keys()];
  }

  hasHeader(name: string): boolean {
    return this.fields.has(name.toLowerCase());
  }

  removeHeader(name: string): void {
    this.requireUnsent('remove');
    this.fields.delete(name.toLowerCase());
  }

  flushHeaders(): void {
    if (!this.headersSent) this._implicitHeader();
    this.transmit('');
  }

  write(...args: unknown[]): boolean {
    const [chunk, callback] = readWriteArguments(args);
    if (this.finished) return this.writeAfterEnd(callback);
    if (!this.headersSent) this._implicitHeader();
    this.transmitBody(chunk);
    if (callback !== undefined) nextTick(callback);
    return true;
  }

  end(...args: unknown[]): this {
    const [chunk, callback] = readWriteArguments(args);
    if (this.finished) {
      if (chunk !== undefined && chunk.length > 0) this.writeAfterEnd(callback);
      return this;
    }
    if (!this.headersSent) {
      this.bodyBytes = chunk?.length ?? 0;
      this._implicitHeader();
    }
    this.transmitBody(chunk);
    if (this.chunkedEncoding) this.transmit('0\r\n\r\n');
    if (callback !== undefined) this.once('finish', callback);
    this.finished = true;
    this.finishIfSent();
    return this;
  }

  setTimeout(delay: number, callback?: Callback): this {
    if (callback !== undefined) this.once('timeout', callback);
    if (this.socket !== null) this.socket.setTimeout(delay);
    else this.once('socket', (socket: Socket) => socket.setTimeout(delay));
    return this;
  }

  cork(): void {}
  uncork(): void {}

  /** Sends what has been written so far. */
  assignSocket(socket: Socket): void {
    this.socket = socket;
    this.emit('socket', socket);
    for (const bytes of this.queued.splice(0)) if (socket.writable) socket.write(bytes);
    this.finishIfSent();
  }

  protected setHeaderList(headers: HeaderList = {}): void {
    if (!Array.isArray(headers)) {
      for (const [name, value] of Object.entries(headers)) this.setHeader(name, value as HeaderValue);
      return;
    }
    const flat = Array.isArray(headers[0]) ? headers.flat() : headers;
    for (let i = 0; i < flat.length; i += 2) this.appendHeader(flat[i], flat[i + 1]);
  }

  /** `framesBody`: a length or chunks are announced even if the program has set neither. */
  protected composeHead(firstLine: string, framesBody: boolean, keepAliveSeconds = 0): void {
    this.requireUnsent('write');
    let head = `${firstLine}\r\n`;
    for (const [name, value] of this.fields.values()) for (const each of [value].flat()) head += `${name}: ${each}\r\n`;
    const connection = this.getHeader('connection');
    if (connection !== undefined) this.shouldKeepAlive = !/\bclose\b/i.test(String(connection));
    else if (!this.shouldKeepAlive) head += 'Connection: close\r\n';
    else
      head += `Connection: keep-alive\r\n${keepAliveSeconds > 0 ? `Keep-Alive: timeout=${keepAliveSeconds}\r\n` : ''}`;
    if (this.hasHeader('transfer-encoding')) {
      this.chunkedEncoding = this.hasBody && /\bchunked\b/i.test(String(this.getHeader('transfer-encoding')));
    } else if (this.hasBody && framesBody && !this.hasHeader('content-length')) {
      this.chunkedEncoding = this.bodyBytes === undefined;
      head += this.chunkedEncoding ? 'Transfer-Encoding: chunked\r\n' : `Content-Length: ${this.bodyBytes}\r\n`;
    }
    this.head = `${head}\r\n`;
    this.headersSent = true;
  }

  private transmitBody(chunk: Uint8Array | undefined): void {
    if (chunk === undefined || chunk.length === 0 || !this.hasBody) this.transmit('');
    else if (this.chunkedEncoding) this.transmit(`${chunk.length.toString(16)}\r\n`, chunk, '\r\n');
    else this.transmit('', chunk);
  }

  private transmit(prefix: string, ...rest: Chunk[]): void {
    const parts = [this.head + prefix, ...rest];
    const bytes = Buffer.concat(parts.map((part) => (typeof part === 'string' ? Buffer.from(part, 'latin1') : part)));
    this.head = '';
    if (bytes.length === 0) return;
    if (this.socket === null) this.queued.push(bytes);
    else if (this.socket.writable) this.socket.write(bytes);
  }

  private finishIfSent(): void {
    const { socket } = this;
    if (!this.finished || socket === null || socket.destroyed) return;
    const finish = (): void => {
      if (this.writableFinished) return;
      this.writableFinished = true;
      this.emit('finish');
    };
    if (socket.connecting) socket.once('connect', () => nextTick(finish));
    else nextTick(finish);
  }

  private writeAfterEnd(callback: Callback | undefined): false {
    const error = codedError('ERR_STREAM_WRITE_AFTER_END', 'write after end');
    nextTick(() => {
      callback?.(error);
      if (!this.destroyed) this.emit('error', error);
    });
    return false;
  }

  private requireUnsent(verb: string): void {
    if (this.headersSent)
      throw codedError('ERR_HTTP_HEADERS_SENT', `Cannot ${verb} headers after they are sent to the client`);
  }
}
