/** `node:net` for TCP over IPv4. */
import type { BoundPort, SocketAddress, TcpConnection } from '../system-calls.ts';
import { findAddress, sockets } from './dns.ts';
import { codedError, codeOf, errorText, systemError, withFramesOf } from './errors.ts';
import { Handle, keepContext, nextTick } from './event-loop.ts';
import { EventEmitter } from './events.ts';
import type { Callback } from './host.ts';
import { connect, readAddressArguments, Socket } from './net-socket.ts';
import { pick } from './pick.ts';
import { validPort } from './port.ts';

interface ServerOptions {
  readonly allowHalfOpen?: boolean;
  readonly pauseOnConnect?: boolean;
}

export class TcpServer extends EventEmitter {
  maxConnections: number | undefined;
  readonly #options: ServerOptions;
  readonly #handle = new Handle();
  readonly #origin = new Error();
  #port: BoundPort | undefined;
  #connections = 0;
  #isClosing = false;

  constructor(options?: ServerOptions | Callback, listener?: Callback) {
    super();
    this.#options = typeof options === 'object' ? (options ?? {}) : {};
    const onConnection = typeof options === 'function' ? options : listener;
    if (onConnection !== undefined) this.on('connection', onConnection);
  }

  get listening(): boolean {
    return this.#port !== undefined;
  }

  listen(...args: unknown[]): this {
    if (this.listening)
      throw codedError('ERR_SERVER_ALREADY_LISTEN', 'Listen method has been called more than once without closing.');
    const [options, callback] = readAddressArguments(args);
    const port = validPort(options.port ?? 0);
    if (callback !== undefined) this.once('listening', callback);
    options.signal?.addEventListener('abort', () => this.close());
    this.#isClosing = false;
    if (!options.host) this.#bind({ address: '0.0.0.0', port });
    else {
      findAddress(options.host, (error, address) => {
        if (error !== null) this.emit('error', withFramesOf(this.#origin, error));
        else if (!this.#isClosing) this.#bind({ address, port });
      });
    }
    return this;
  }

  #bind(at: SocketAddress): void {
    try {
      this.#port = sockets.listen(
        at,
        keepContext((connection) => this.#accept(connection)),
      );
    } catch (thrown) {
      const code = codeOf(thrown);
      const error = systemError(code, 'listen', `listen ${code}: ${errorText(code)} ${at.address}:${at.port}`, at);
      nextTick(() => this.emit('error', withFramesOf(this.#origin, error)));
      return;
    }
    this.#handle.setActive(true);
    nextTick(() => this.listening && this.emit('listening'));
  }

  #accept(connection: TcpConnection): void {
    if (this.#connections >= (this.maxConnections ?? Number.POSITIVE_INFINITY)) {
      connection.close();
      return;
    }
    const socket = Socket.accepted(connection, { allowHalfOpen: this.#options.allowHalfOpen }, this.#origin);
    const destroy = socket._destroy;
    socket._destroy = (error, done) => {
      destroy.call(socket, error, done);
      this.#connections--;
      this.#closeIfDrained();
    };
    this.#connections++;
    if (this.#options.pauseOnConnect) socket.pause();
    this.emit('connection', Object.assign(socket, { server: this }));
  }

  close(callback?: Callback): this {
    const error = this.listening ? [] : [codedError('ERR_SERVER_NOT_RUNNING', 'Server is not running.')];
    if (typeof callback === 'function') this.once('close', () => callback(...error));
    this.#port?.close();
    this.#port = undefined;
    this.#isClosing = true;
    this.#handle.setActive(false);
    this.#closeIfDrained();
    return this;
  }

  #closeIfDrained(): void {
    if (this.#isClosing && this.#connections === 0) nextTick(() => this.emit('close'));
  }

  address(): object | null {
    return this.#port === undefined ? null : { address: this.#port.address, family: 'IPv4', port: this.#port.port };
  }

  getConnections(callback: Callback): this {
    nextTick(callback, null, this.#connections);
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
}

/** Node's constructors are functions, which older programs call without `new`. */
export const callable = <Type extends new (...args: never[]) => object>(type: Type): Type =>
  new Proxy(type, { apply: (target, _, args) => Reflect.construct(target, args) });

export const net = {
  ...pick('net', 'isIP isIPv4 isIPv6'),
  Server: callable(TcpServer),
  Socket: callable(Socket),
  Stream: Socket,
  connect,
  createConnection: connect,
  createServer: (options?: ServerOptions | Callback, listener?: Callback) => new TcpServer(options, listener),
  setDefaultAutoSelectFamily() {},
  setDefaultAutoSelectFamilyAttemptTimeout() {},
};
