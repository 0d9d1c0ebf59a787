/** `fetch` over the simulated `http`. It asks for no compression, and does not slow down a sender whose body is not read. */
import { type CodedError, codedError } from '../errors.ts';
import { refuse } from '../event-loop.ts';
import { Agent } from '../http/agent.ts';
import { HttpRequest } from '../http/client.ts';
import type { IncomingMessage } from '../http/incoming-message.ts';
import { type ArrivingBytes, CONTENT, Content, FIELDS } from './body.ts';
import { REDIRECTS, Request, type RequestOptions, Response, WITHOUT_BODY } from './messages.ts';
import type { ReadableStream } from './streams.ts';

type Explain = (message: string, error: Error) => unknown;

const REDIRECTS_MAX = 20;
/** With undici's default for idle connections. */
const agent = new Agent({ keepAlive: true, timeout: 4000 });

const failed = (why: string): TypeError => new TypeError('fetch failed', { cause: new Error(why) });

/** undici's name for a connection that closed too early. */
const causeOf = (error: Error): Error =>
  'syscall' in error || (error as CodedError).code !== 'ECONNRESET'
    ? error
    : codedError('UND_ERR_SOCKET', 'other side closed');

function receive(message: IncomingMessage, explain: Explain): ArrivingBytes {
  const chunks: Buffer[] = [];
  let deliver = (chunk: Buffer): unknown => chunks.push(chunk);
  const ended = new Promise<void>((resolve, reject) => {
    message.on('data', (chunk) => deliver(chunk)).on('end', resolve);
    message.on('error', (error) => reject(explain('terminated', error)));
  });
  // The program need not read the body.
  ended.catch(() => {});
  return {
    whole: () => ended.then(() => Buffer.concat(chunks)),
    stream() {
      const Stream: typeof ReadableStream = require('./streams.ts').ReadableStream;
      return new Stream<Uint8Array>({
        start(output) {
          deliver = (chunk) => output.enqueue(new Uint8Array(chunk));
          for (const chunk of chunks.splice(0)) deliver(chunk);
          ended.then(() => output.close()).catch((error) => output.error(error));
        },
        cancel() {
          deliver = () => {};
          if (!message.complete) message.destroy();
        },
      });
    },
  };
}

function responseOf(message: IncomingMessage, method: string, explain: Explain): Response {
  const { statusCode: status, statusMessage: statusText, rawHeaders } = message;
  const arriving = receive(message, explain);
  const response = new Response(method === 'HEAD' || WITHOUT_BODY.has(status ?? 0) ? null : new Content({ arriving }));
  const { headers } = Object.assign(response[FIELDS], { status, statusText, type: 'basic' });
  for (let i = 0; i < rawHeaders.length; i += 2) headers.append(rawHeaders[i], rawHeaders[i + 1]);
  const encoding = headers.get('content-encoding') ?? '';
  if (/gzip|deflate|br/.test(encoding)) refuse(`fetch of a response with the content encoding ${encoding}`);
  return response;
}

async function sendStream(content: Content, request: HttpRequest): Promise<void> {
  for await (const chunk of content.stream) {
    if (request.destroyed) return;
    request.write(chunk);
  }
  request.end();
}

function exchange(url: URL, { [FIELDS]: { method, headers: given, signal }, [CONTENT]: content }: Request) {
  const headers: Record<string, string> = { accept: '*/*', 'user-agent': 'node', ...Object.fromEntries(given) };
  if (content?.bytes !== undefined) headers['content-length'] = String(content.bytes.length);
  else if (content !== null && !given.has('content-length')) headers['transfer-encoding'] = 'chunked';
  // As undici does, because servers may wrongly send a body.
  if (method === 'HEAD') headers.connection = 'close';
  const explain: Explain = (message, error) =>
    signal.aborted ? signal.reason : new TypeError(message, { cause: causeOf(error) });
  return new Promise<Response>((resolve, reject) => {
    const request = new HttpRequest(url, { method, agent, headers, signal });
    request.on('error', (error) => reject(explain('fetch failed', error)));
    request.on('response', (message: IncomingMessage) => resolve(responseOf(message, method, explain)));
    if (content === null || content.bytes !== undefined) request.end(content?.bytes);
    else sendStream(content, request).catch((error) => request.destroy(error));
  });
}

export async function fetch(input: unknown, init?: RequestOptions): Promise<Response> {
  if (init != null && 'dispatcher' in init && init.dispatcher !== undefined) refuse('the option dispatcher of fetch');
  const request = new Request(input, init);
  const fields = request[FIELDS];
  let url = new URL(fields.url);
  for (let redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
    if (url.protocol !== 'http:') refuse(`fetch of a ${url.protocol} URL`);
    fields.signal.throwIfAborted();
    const response = await exchange(url, request);
    const { status, headers } = response[FIELDS];
    const location = REDIRECTS.has(status) ? headers.get('location') : null;
    if (location === null || fields.redirect === 'manual') {
      Object.assign(response[FIELDS], { url: url.href.replace(/#.*/, ''), redirected: redirects > 0 });
      return response;
    }
    if (fields.redirect === 'error') throw failed('unexpected redirect');
    const { origin } = url;
    url = new URL(location, url);
    if (url.origin !== origin) for (const name of ['authorization', 'cookie']) fields.headers.delete(name);
    if (status === 303 ? fields.method !== 'HEAD' : status < 303 && fields.method === 'POST') {
      fields.method = 'GET';
      request[CONTENT] = null;
      for (const name of ['content-type', 'content-length']) fields.headers.delete(name);
    } else if (request[CONTENT] !== null && request[CONTENT].bytes === undefined)
      throw failed('a stream cannot be sent again after a redirect');
  }
  throw failed('redirect count exceeded');
}
