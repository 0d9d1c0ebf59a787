/** `http.request` and `http.ClientRequest`. */
import type * as Url from 'node:url';
import { abortError, codedError, withFramesOf } from '../errors.ts';
import { callIn, loop, nextTick } from '../event-loop.ts';
import { type Callback, hostModule } from '../host.ts';
import type { Socket } from '../net-socket.ts';
import { validPort } from '../port.ts';
import { Agent, type Destination, globalAgent } from './agent.ts';
import { type BodyRule, createParser, type IncomingMessage, type ParsedHead } from './incoming-message.ts';
import { type HeaderList, OutgoingMessage } from './outgoing-message.ts';

interface RequestOptions {
  readonly protocol?: string;
  readonly hostname?: string;
  readonly host?: string;
  readonly port?: number | string;
  readonly defaultPort?: number;
  readonly path?: string;
  readonly method?: string;
  readonly headers?: HeaderList;
  readonly auth?: string;
  readonly agent?: Agent | false;
  readonly timeout?: number;
  readonly signal?: AbortSignal;
  createConnection?(options: object): Socket;
}

const WITHOUT_BODY = new Set(['GET', 'HEAD', 'DELETE', 'OPTIONS', 'TRACE', 'CONNECT']);
/** Node gives up an idle connection this long before the server would. */
const KEEP_ALIVE_MARGIN_MS = 1000;

function readOptions(args: readonly unknown[]): RequestOptions {
  const [first, second] = args.filter((each) => typeof each !== 'function');
  if (typeof first !== 'string' && !(first instanceof URL)) return first as RequestOptions;
  return { ...hostModule<typeof Url>('url').urlToHttpOptions(new URL(first)), ...(second as object) } as RequestOptions;
}

export class HttpRequest extends OutgoingMessage {
  readonly protocol = 'http:';
  readonly method: string;
  readonly path: string;
  readonly host: string;
  readonly agent: Agent | undefined;
  res: IncomingMessage | null = null;
  aborted = false;
  reusedSocket = false;
  private readonly destination: Destination;
  private readonly origin = new Error();
  private readonly context = loop.context;
  private error: Error | undefined;
  private hasFailed = false;
  private isClosed = false;
  private isUpgrade = false;
  private detach = (): void => {};

  constructor(...args: unknown[]) {
    super();
    const options = readOptions(args);
    const { protocol = 'http:', agent, signal, timeout, createConnection } = options;
    if (protocol !== 'http:' && protocol)
      throw codedError('ERR_INVALID_PROTOCOL', `Protocol "${protocol}" not supported. Expected "http:"`, TypeError);
    this.method = (options.method ?? 'GET').toUpperCase();
    this.path = options.path || '/';
    if (/[^\u0021-\u00ff]/.test(this.path))
      throw codedError('ERR_UNESCAPED_CHARACTERS', 'Request path contains unescaped characters', TypeError);
    this.host = options.hostname || options.host || 'localhost';
    this.destination = { host: this.host, port: validPort(options.port || options.defaultPort || 80) };
    this.agent = agent === false ? new Agent() : (agent ?? (createConnection ? undefined : globalAgent));
    this.shouldKeepAlive = this.agent !== undefined && (this.agent.keepAlive || Number.isFinite(this.agent.maxSockets));
    this.setDefaultHeaders(options);
    const callback = args.find((each) => typeof each === 'function') as Callback | undefined;
    if (callback !== undefined) this.once('response', callback);
    if (timeout !== undefined) this.setTimeout(timeout);
    const use = (socket: Socket, isReused: boolean): void => this.use(socket, isReused);
    if (this.agent !== undefined) this.agent.borrow(this.destination, use);
    else use(createConnection?.({ ...options, ...this.destination, path: undefined }) as Socket, false);
    if (signal !== undefined) this.abortOn(signal);
  }

  private setDefaultHeaders({ headers, auth }: RequestOptions): void {
    const { host, port } = this.destination;
    this.setHeaderList(headers ?? undefined);
    if (!this.hasHeader('host')) this.setHeader('Host', port === 80 ? host : `${host}:${port}`);
    if (auth && !this.hasHeader('authorization'))
      this.setHeader('Authorization', `Basic ${Buffer.from(auth).toString('base64')}`);
  }

  private abortOn(signal: AbortSignal): void {
    const abort = (): void => void this.destroy(abortError(signal.reason));
    if (signal.aborted) abort();
    signal.addEventListener('abort', abort);
    this.once('close', () => signal.removeEventListener('abort', abort));
  }

  private use(socket: Socket, isReused: boolean): void {
    const parser = createParser(
      'RESPONSE',
      socket,
      (response, head) => this.onResponse(response, head),
      () => {},
    );
    const listeners: Record<string, Callback> = {
      data: (chunk: Buffer) => {
        const parsed = parser.execute(chunk);
        if (typeof parsed !== 'number') socket.destroy(parsed);
        else if (this.isUpgrade) this.handOver(socket, chunk.subarray(parsed));
      },
      end: () => {
        parser.finish();
        socket.destroy();
      },
      error: (error: Error) => this.fail(error),
      timeout: () => {
        this.emit('timeout');
        this.res?.emit('timeout');
      },
      close: () => this.onSocketClose(),
    };
    for (const [name, listener] of Object.entries(listeners)) {
      // A pooled socket has the context of the request that opened it.
      listeners[name] = (...args) => callIn(this.context, listener, socket, args);
      socket.on(name, listeners[name]);
    }
    this.detach = () => {
      for (const [name, listener] of Object.entries(listeners)) socket.off(name, listener);
    };
    this.reusedSocket = isReused;
    nextTick(() => (this.destroyed ? socket.destroy(this.error) : this.assignSocket(socket)));
  }

  private onResponse(response: IncomingMessage, head: ParsedHead): BodyRule {
    const status = response.statusCode ?? 0;
    if (status < 200 && !head.upgrade) {
      if (status === 100) this.emit('continue');
      return 'skip';
    }
    this.res = Object.assign(response, { req: this });
    this.isUpgrade = head.upgrade || this.method === 'CONNECT';
    if (this.isUpgrade) return 'upgrade';
    const isHead = this.method === 'HEAD';
    this.shouldKeepAlive &&= head.shouldKeepAlive || (isHead && response.headers.connection === 'keep-alive');
    response.on('end', () => this.onResponseEnd(response));
    if (!this.emit('response', response)) response.resume();
    return isHead ? 'skip' : 'read';
  }

  private onResponseEnd({ socket, headers }: IncomingMessage): void {
    if (socket.destroyed) return;
    if (!this.shouldKeepAlive || !this.finished) {
      socket.destroySoon();
      return;
    }
    const [, seconds = Number.POSITIVE_INFINITY] = /^timeout=(\d+)/.exec(String(headers['keep-alive'])) ?? [];
    this.destroyed = true;
    nextTick(() => {
      this.detach();
      this.agent?.giveBack(this.destination, socket, Number(seconds) * 1000 - KEEP_ALIVE_MARGIN_MS);
      this.close();
    });
  }

  private handOver(socket: Socket, rest: Buffer): void {
    const event = this.method === 'CONNECT' ? 'connect' : 'upgrade';
    if (this.listenerCount(event) === 0) return void socket.destroy();
    this.detach();
    socket.emit('agentRemove');
    Object.assign(socket, { readableFlowing: null });
    this.emit(event, this.res, socket, rest);
    this.close();
  }

  private onSocketClose(): void {
    const { res } = this;
    if (res === null) this.fail(withFramesOf(this.origin, codedError('ECONNRESET', 'socket hang up')));
    else if (!res.complete) res.destroy(codedError('ECONNRESET', 'aborted'));
    this.close();
  }

  private fail(error: Error): void {
    if (this.hasFailed) return;
    this.hasFailed = true;
    this.emit('error', error);
  }

  private close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.destroyed = true;
    this.emit('close');
  }

  destroy(error?: Error): this {
    if (this.destroyed) return this;
    this.destroyed = true;
    this.error = error;
    this.socket?.destroy(error);
    return this;
  }

  abort(): void {
    if (!this.aborted) nextTick(() => this.emit('abort'));
    this.aborted = true;
    this.destroy();
  }

  setNoDelay(): void {}
  setSocketKeepAlive(): void {}

  protected _implicitHeader(): void {
    this.composeHead(`${this.method} ${this.path} HTTP/1.1`, !WITHOUT_BODY.has(this.method));
  }
}
