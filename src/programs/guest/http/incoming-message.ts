/** `http.IncomingMessage`, and the parser that makes them from the bytes of a socket. */
import { Readable } from 'node:stream';
import { HTTPParser } from 'http-parser-js';
import { codedError } from '../errors.ts';
import type { Callback } from '../host.ts';
import type { Socket } from '../net-socket.ts';

/** A repeat of one of these headers is dropped. Repeats of other headers are joined. */
const SINGLE = new Set([
  ...['age', 'authorization', 'content-length', 'content-type', 'etag', 'expires', 'from', 'host', 'last-modified'],
  ...['location', 'referer', 'retry-after', 'server', 'user-agent'],
]);

export interface ParsedHead {
  readonly headers: string[];
  readonly versionMajor: number;
  readonly versionMinor: number;
  readonly method?: number;
  readonly url?: string;
  readonly statusCode?: number;
  readonly statusMessage?: string;
  readonly upgrade: boolean;
  readonly shouldKeepAlive: boolean;
}

export class IncomingMessage extends Readable {
  readonly socket: Socket;
  readonly connection: Socket;
  headers: Record<string, string | string[] | undefined> = {};
  rawHeaders: string[] = [];
  trailers = {};
  rawTrailers: string[] = [];
  httpVersion = '1.1';
  httpVersionMajor = 1;
  httpVersionMinor = 1;
  method: string | null = null;
  url = '';
  statusCode: number | null = null;
  statusMessage: string | null = null;
  complete = false;
  aborted = false;

  constructor(socket: Socket, head?: ParsedHead) {
    super();
    this.socket = socket;
    this.connection = socket;
    if (head === undefined) return;
    const { headers, versionMajor, versionMinor, method } = head;
    Object.assign(this, {
      httpVersionMajor: versionMajor,
      httpVersionMinor: versionMinor,
      rawHeaders: headers,
      httpVersion: `${versionMajor}.${versionMinor}`,
      url: head.url ?? '',
      statusCode: head.statusCode ?? null,
      statusMessage: head.statusMessage ?? null,
      method: method === undefined ? null : HTTPParser.methods[method],
    });
    for (let i = 0; i < headers.length; i += 2) addHeader(this.headers, headers[i].toLowerCase(), headers[i + 1]);
  }

  get headersDistinct(): Record<string, string[]> {
    const distinct: Record<string, string[]> = Object.create(null);
    for (let i = 0; i < this.rawHeaders.length; i += 2) {
      const name = this.rawHeaders[i].toLowerCase();
      distinct[name] = [...(distinct[name] ?? []), this.rawHeaders[i + 1]];
    }
    return distinct;
  }

  setTimeout(delay: number, callback?: Callback): this {
    if (callback !== undefined) this.on('timeout', callback);
    this.socket.setTimeout(delay);
    return this;
  }

  override _read(): void {}

  override _destroy(error: Error | null, done: (error?: Error | null) => void): void {
    if (!this.readableEnded || !this.complete) {
      this.aborted = true;
      this.emit('aborted');
      this.socket.destroy(error ?? undefined);
    }
    done(this.listenerCount('error') === 0 ? null : error);
  }
}

function addHeader(headers: IncomingMessage['headers'], name: string, value: string): void {
  const before = Object.hasOwn(headers, name) ? headers[name] : undefined;
  if (name === 'set-cookie') headers[name] = [...(before ?? []), value];
  else if (before === undefined) headers[name] = value;
  else if (!SINGLE.has(name)) headers[name] = `${before}${name === 'cookie' ? '; ' : ', '}${value}`;
}

/** `skip`: the message has no body, whatever its headers say. `upgrade`: the rest of the bytes is not HTTP. */
export type BodyRule = 'read' | 'skip' | 'upgrade';

export interface MessageParser {
  /** The number of bytes that were HTTP, or the error. */
  execute(chunk: Buffer): number | Error;
  /** The connection has ended. */
  finish(): Error | undefined;
}

/** Node's default limit for the URL and the headers of a message together. */
export const HEAD_BYTES_MAX = 16_384;

const RULES = { read: 0, skip: 1, upgrade: 2 } as const;

export function createParser(
  type: 'REQUEST' | 'RESPONSE',
  socket: Socket,
  onHead: (message: IncomingMessage, head: ParsedHead) => BodyRule,
  onEnd: (message: IncomingMessage) => void,
  headBytesMax = HEAD_BYTES_MAX,
): MessageParser {
  let message: IncomingMessage;
  let isOverflow = false;
  const parser = Object.assign(new HTTPParser(type), {
    maxHeaderSize: 2 * headBytesMax,
    [HTTPParser.kOnHeadersComplete](head: ParsedHead) {
      isOverflow = head.headers.reduce((bytes, text) => bytes + text.length, head.url?.length ?? 0) >= headBytesMax;
      // This rule stops the parser.
      if (isOverflow) return RULES.upgrade;
      message = new IncomingMessage(socket, head);
      return RULES[onHead(message, head)];
    },
    [HTTPParser.kOnBody]: (chunk: Buffer) => void message.push(chunk),
    [HTTPParser.kOnMessageComplete]() {
      if (isOverflow) return;
      message.complete = true;
      message.push(null);
      onEnd(message);
    },
  }) as unknown as MessageParser;
  return {
    finish: () => parser.finish(),
    execute(chunk) {
      const parsed = parser.execute(chunk);
      isOverflow ||= typeof parsed !== 'number' && parsed.message === 'max header size exceeded';
      return isOverflow ? codedError('HPE_HEADER_OVERFLOW', 'Parse Error: Header overflow') : parsed;
    },
  };
}
