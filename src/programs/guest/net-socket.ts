/** `net.Socket`. Its events come in the same order as Node's. */
import { Duplex } from 'node:stream';
import type { ConnectionEvents, SocketAddress, TcpConnection } from '../system-calls.ts';
import { findAddress, sockets } from './dns.ts';
import { codedError, socketError, withFramesOf } from './errors.ts';
import { Handle, keepContext, refuse } from './event-loop.ts';
import type { Callback } from './host.ts';
import { validPort } from './port.ts';
import { setImmediate, setTimeout, type Timeout } from './timers.ts';

export interface ConnectOptions {
  readonly port?: number | string;
  readonly host?: string;
  readonly path?: string;
  readonly timeout?: number;
  readonly allowHalfOpen?: boolean;
  readonly signal?: AbortSignal;
}

type Done = (error?: Error | null) => void;

/** The forms `(options, callback)` and `(port, host, callback)` of `connect` and `listen`. */
export function readAddressArguments(args: readonly unknown[]): [ConnectOptions, Callback | undefined] {
  const [first, second] = args;
  const callback = args.find((each) => typeof each === 'function') as Callback | undefined;
  const isPath = typeof first === 'string' && Number.isNaN(Number(first));
  const positional = {
    port: first === callback ? undefined : first,
    host: typeof second === 'string' ? second : undefined,
  };
  const options = (typeof first === 'object' && first !== null ? first : positional) as ConnectOptions;
  if (isPath || (options.path && options.port === undefined)) refuse('a Unix domain socket of node:net');
  return [options, callback];
}

export class Socket extends Duplex {
  connecting = false;
  bytesRead = 0;
  bytesWritten = 0;
  timeout: number | undefined;
  readonly #handle = new Handle();
  #connection: TcpConnection | undefined;
  #origin: Error | undefined;
  #idle: Timeout | undefined;
  #resets = false;
  #peerHasEnded = false;
  /** Counts the calls of `connect`, so that a lookup for an earlier one is ignored. */
  #attempt = 0;

  constructor({ allowHalfOpen = false, signal }: ConnectOptions = {}) {
    super({ allowHalfOpen, signal, emitClose: false, autoDestroy: true });
  }

  /** A socket that a server has accepted. */
  static accepted(connection: TcpConnection, options: ConnectOptions, origin: Error): Socket {
    const socket = new Socket(options);
    socket.#origin = origin;
    socket.#attach(connection);
    return socket;
  }

  connect(...args: unknown[]): this {
    const [options, callback] = readAddressArguments(args);
    const port = validPort(options.port);
    if (callback !== undefined) this.once('connect', callback);
    if (this.destroyed) (this as unknown as { _undestroy(): void })._undestroy();
    const attempt = ++this.#attempt;
    this.connecting = true;
    this.#peerHasEnded = false;
    this.#origin = new Error();
    findAddress(options.host || 'localhost', (error, address) => {
      if (!this.connecting || attempt !== this.#attempt) return;
      if (error === null) this.#attach(sockets.connect({ address, port }));
      else this.destroy(withFramesOf(this.#origin, error));
    });
    return this;
  }

  #attach(connection: TcpConnection): void {
    this.#connection = connection;
    this.#handle.setActive(true);
    const events: ConnectionEvents = {
      connected: () => {
        this.connecting = false;
        this.#idle?.refresh();
        this.emit('connect');
        this.emit('ready');
      },
      data: (chunk) => {
        this.bytesRead += chunk.length;
        this.#idle?.refresh();
        this.push(chunk);
      },
      end: () => {
        this.#peerHasEnded = true;
        this.#handle.setActive(false);
        this.push(null);
        this.read(0);
      },
      error: (code) => {
        const error = this.connecting
          ? socketError(code, 'connect', connection.remote)
          : this.#peerHasEnded
            ? socketError('EPIPE', 'write')
            : socketError(code, 'read');
        this.destroy(withFramesOf(this.#origin, error));
      },
    };
    const { connected, data, end, error } = events;
    connection.events = {
      connected: keepContext(connected),
      data: keepContext(data),
      end: keepContext(end),
      error: keepContext(error),
    };
  }

  override _read(): void {}

  override _write(chunk: Buffer, encoding: BufferEncoding, done: Done): void {
    if (this.connecting) {
      this.#afterConnect(() => this._write(chunk, encoding, done), done);
    } else if (this.#connection === undefined) {
      done(codedError('ERR_SOCKET_CLOSED', 'Socket is closed'));
    } else {
      this.bytesWritten += chunk.length;
      this.#idle?.refresh();
      if (chunk.length > 0) this.#connection.write(chunk);
      done();
    }
  }

  override write(chunk: unknown, ...rest: unknown[]): boolean {
    if (!this.#peerHasEnded || this.allowHalfOpen || !this.writableEnded) return super.write(chunk, ...(rest as []));
    const error = codedError('EPIPE', 'This socket has been ended by the other party');
    const callback = rest.find((each) => typeof each === 'function') as Callback | undefined;
    if (callback !== undefined) process.nextTick(callback, error);
    this.destroy(error);
    return false;
  }

  override _final(done: Done): void {
    if (this.connecting) {
      this.#afterConnect(() => this._final(done), done);
      return;
    }
    this.#connection?.shutdown();
    setImmediate(done);
  }

  #afterConnect(resume: () => void, done: Done): void {
    const closed = (): void => {
      this.off('connect', connected);
      done(codedError('ERR_SOCKET_CLOSED_BEFORE_CONNECTION', 'Socket closed before the connection was established'));
    };
    const connected = (): void => {
      this.off('close', closed);
      resume();
    };
    this.once('connect', connected).once('close', closed);
  }

  override _destroy(error: Error | null, done: Done): void {
    this.connecting = false;
    this.#idle?.close();
    this.#handle.setActive(false);
    if (this.#resets) this.#connection?.reset();
    else this.#connection?.close();
    done(error);
    setImmediate(() => this.emit('close', Boolean(error)));
  }

  resetAndDestroy(): this {
    this.#resets = true;
    return this.destroy();
  }

  destroySoon(): void {
    if (this.writable) this.end();
    if (this.writableFinished) this.destroy();
    else this.once('finish', () => this.destroy());
  }

  setTimeout(delay: number, callback?: Callback): this {
    if (this.destroyed) return this;
    this.timeout = delay;
    this.#idle?.close();
    this.#idle = delay > 0 ? setTimeout(() => this.emit('timeout'), delay).unref() : undefined;
    if (callback !== undefined) this[delay > 0 ? 'once' : 'off']('timeout', callback);
    return this;
  }

  setNoDelay(): this {
    return this;
  }

  setKeepAlive(): this {
    return this;
  }

  ref(): this {
    this.#handle.ref();
    return this;
  }

  unref(): this {
    this.#handle.unref();
    return this;
  }

  address(): object {
    const local = this.#connection?.local;
    return local === undefined ? {} : { address: local.address, family: 'IPv4', port: local.port };
  }

  get #remote(): SocketAddress | undefined {
    return this.connecting ? undefined : this.#connection?.remote;
  }

  get remoteAddress(): string | undefined {
    return this.#remote?.address;
  }

  get remotePort(): number | undefined {
    return this.#remote?.port;
  }

  get remoteFamily(): string | undefined {
    return this.#remote && 'IPv4';
  }

  get localAddress(): string | undefined {
    return this.#connection?.local.address;
  }

  get localPort(): number | undefined {
    return this.#connection?.local.port;
  }

  get localFamily(): string | undefined {
    return this.#connection && 'IPv4';
  }

  get pending(): boolean {
    return this.#connection === undefined || this.connecting || this.destroyed;
  }

  get bufferSize(): number {
    return this.writableLength;
  }

  get readyState(): string {
    if (this.connecting) return 'opening';
    if (this.readable) return this.writable ? 'open' : 'readOnly';
    return this.writable ? 'writeOnly' : 'closed';
  }
}

export function connect(...args: unknown[]): Socket {
  const [options] = readAddressArguments(args);
  const socket = new Socket(options);
  if (options.timeout) socket.setTimeout(options.timeout);
  return socket.connect(...args);
}
