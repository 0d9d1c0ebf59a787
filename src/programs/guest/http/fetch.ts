/** `fetch`, `Headers` and `Response` over the simulated `http`. Bodies are strings or bytes; web streams are not simulated. */
import { Readable } from 'node:stream';
import { type CodedError, codedError } from '../errors.ts';
import { refuse } from '../event-loop.ts';
import { Agent } from './agent.ts';
import { HttpRequest } from './client.ts';
import type { IncomingMessage } from './incoming-message.ts';

type HeadersInit = Iterable<readonly [string, string]> | Readonly<Record<string, string>>;

interface FetchOptions {
  readonly method?: string;
  readonly headers?: HeadersInit;
  readonly body?: unknown;
  readonly redirect?: 'follow' | 'manual' | 'error';
  readonly signal?: AbortSignal | null;
}

const REDIRECTS = new Set([301, 302, 303, 307, 308]);
const REDIRECTS_MAX = 20;
/** With undici's default for idle connections. */
const agent = new Agent({ keepAlive: true, timeout: 4000 });

export class Headers {
  readonly #values = new Map<string, string>();

  constructor(init: HeadersInit = []) {
    for (const [name, value] of Symbol.iterator in init ? init : Object.entries(init)) this.append(name, value);
  }

  append(name: string, value: string): void {
    this.set(name, this.has(name) ? `${this.get(name)}, ${value}` : value);
  }

  set(name: string, value: string): void {
    this.#values.set(name.toLowerCase(), String(value).trim());
  }

  get(name: string): string | null {
    return this.#values.get(name.toLowerCase()) ?? null;
  }

  has(name: string): boolean {
    return this.#values.has(name.toLowerCase());
  }

  delete(name: string): void {
    this.#values.delete(name.toLowerCase());
  }

  entries(): IterableIterator<[string, string]> {
    return [...this.#values].sort(([a], [b]) => (a < b ? -1 : 1)).values();
  }

  keys(): IterableIterator<string> {
    return [...this].map(([name]) => name).values();
  }

  values(): IterableIterator<string> {
    return [...this].map(([, value]) => value).values();
  }

  forEach(visit: (value: string, name: string) => void): void {
    for (const [name, value] of this) visit(value, name);
  }

  [Symbol.iterator](): IterableIterator<[string, string]> {
    return this.entries();
  }
}

export class Response {
  readonly status: number;
  readonly statusText: string;
  readonly headers: Headers;
  url = '';
  redirected = false;
  bodyUsed = false;
  readonly #bytes: Promise<Buffer>;

  constructor(body?: unknown, init: { status?: number; statusText?: string; headers?: HeadersInit } = {}) {
    this.status = init.status ?? 200;
    this.statusText = init.statusText ?? '';
    this.headers = new Headers(init.headers);
    this.#bytes = body instanceof Promise ? body : Promise.resolve(bytesOf(body) ?? Buffer.alloc(0));
  }

  get ok(): boolean {
    return this.status >= 200 && this.status < 300;
  }

  get body(): object {
    return { cancel: async () => {}, getReader: () => refuse('reading the body of a Response as a stream') };
  }

  async text(): Promise<string> {
    return (await this.#take()).toString();
  }

  async json(): Promise<unknown> {
    return JSON.parse(await this.text());
  }

  async arrayBuffer(): Promise<ArrayBuffer> {
    return Uint8Array.from(await this.#take()).buffer;
  }

  clone(): Response {
    return Object.assign(new Response(this.#bytes, this), { url: this.url, redirected: this.redirected });
  }

  #take(): Promise<Buffer> {
    if (this.bodyUsed) throw new TypeError('Body is unusable: Body has already been read');
    this.bodyUsed = true;
    return this.#bytes;
  }
}

function bytesOf(body: unknown): Buffer | undefined {
  if (body == null) return undefined;
  if (ArrayBuffer.isView(body)) return Buffer.from(body.buffer, body.byteOffset, body.byteLength);
  if (body instanceof Readable) refuse('a stream as the body of fetch');
  return body instanceof ArrayBuffer ? Buffer.from(body) : Buffer.from(String(body));
}

/** undici's name for a connection that closed too early. */
const causeOf = (error: Error): Error =>
  'syscall' in error || (error as CodedError).code !== 'ECONNRESET'
    ? error
    : codedError('UND_ERR_SOCKET', 'other side closed');

function headersOf({ headers: given, body }: FetchOptions, bytes: Buffer | undefined): Record<string, string> {
  const headers = new Headers(given);
  const type =
    body instanceof URLSearchParams ? 'application/x-www-form-urlencoded' : typeof body === 'string' && 'text/plain';
  if (type && !headers.has('content-type')) headers.set('content-type', `${type};charset=UTF-8`);
  if (bytes !== undefined) headers.set('content-length', String(bytes.length));
  return { accept: '*/*', 'user-agent': 'node', ...Object.fromEntries(headers) };
}

function exchange(url: URL, options: FetchOptions): Promise<Response> {
  const { method = 'GET', signal } = options;
  const bytes = bytesOf(options.body);
  if (bytes !== undefined && /^(GET|HEAD)$/i.test(method))
    throw new TypeError('Request with GET/HEAD method cannot have body.');
  const failure = (message: string, error: Error): unknown =>
    signal?.aborted ? signal.reason : new TypeError(message, { cause: causeOf(error) });
  return new Promise((resolve, reject) => {
    const request = new HttpRequest(url, {
      method,
      agent,
      headers: headersOf(options, bytes),
      signal: signal ?? undefined,
    });
    request.on('error', (error) => reject(failure('fetch failed', error)));
    request.on('response', (message: IncomingMessage) => {
      const chunks: Buffer[] = [];
      const body = new Promise<Buffer>((complete, fail) => {
        message.on('data', (chunk) => chunks.push(chunk));
        message.on('end', () => complete(Buffer.concat(chunks)));
        message.on('error', (error) => fail(failure('terminated', error)));
      });
      // The program need not read the body.
      body.catch(() => {});
      const init = { status: message.statusCode ?? 0, statusText: message.statusMessage ?? '' };
      resolve(new Response(body, { ...init, headers: message.headers as HeadersInit }));
    });
    request.end(bytes);
  });
}

export async function fetch(input: string | URL, init: FetchOptions = {}): Promise<Response> {
  if (!URL.canParse(String(input))) throw new TypeError(`Failed to parse URL from ${input}`);
  let url = new URL(input);
  let options = init;
  for (let redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
    if (url.protocol !== 'http:') refuse(`fetch of a ${url.protocol} URL`);
    init.signal?.throwIfAborted();
    const response = await exchange(url, options);
    const location = REDIRECTS.has(response.status) ? response.headers.get('location') : null;
    if (location === null || init.redirect === 'manual')
      return Object.assign(response, { url: url.href, redirected: redirects > 0 });
    if (init.redirect === 'error') throw new TypeError('fetch failed', { cause: new Error('unexpected redirect') });
    url = new URL(location, url);
    const becomesGet = response.status === 303 || (response.status < 303 && options.method?.toUpperCase() === 'POST');
    if (becomesGet) options = { ...options, method: 'GET', body: undefined };
  }
  throw new TypeError('fetch failed', { cause: new Error('redirect count exceeded') });
}
