/** `node:dgram` for IPv4 unicast. */
import type { SocketAddress, UdpPort } from '../system-calls.ts';
import { findAddress, sockets } from './dns.ts';
import { codedError, codeOf, socketError, withFramesOf } from './errors.ts';
import { Handle, keepContext, nextTick, refuse } from './event-loop.ts';
import { EventEmitter } from './events.ts';
import type { Callback } from './host.ts';
import { validPort } from './port.ts';

const DATAGRAM_BYTES_MAX = 65_507;

type Payload = string | ArrayBufferView | readonly (string | Uint8Array)[];

const toBuffer = (data: Payload): Buffer => {
  if (ArrayBuffer.isView(data)) return Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  return typeof data === 'string' ? Buffer.from(data) : Buffer.concat(data.map(toBuffer));
};

class Socket extends EventEmitter {
  readonly type = 'udp4';
  readonly #handle = new Handle();
  readonly #origin = new Error();
  #state: 'unbound' | 'binding' | 'bound' | 'closed' = 'unbound';
  #port: UdpPort | undefined;
  #remote: SocketAddress | undefined;
  /** Calls that wait for the socket to be bound. */
  readonly #queue: (() => void)[] = [];

  constructor(options: string | { type: string }, listener?: Callback) {
    super();
    const type = typeof options === 'string' ? options : options.type;
    if (type !== 'udp4') refuse(`a socket of type ${type} of node:dgram`);
    if (listener !== undefined) this.on('message', listener);
  }

  bind(...args: unknown[]): this {
    this.#requireOpen();
    if (this.#state !== 'unbound') throw codedError('ERR_SOCKET_ALREADY_BOUND', 'Socket is already bound');
    if (typeof args.at(-1) === 'function') this.once('listening', args.pop() as Callback);
    const given = typeof args[0] === 'object' && args[0] !== null ? args[0] : { port: args[0], address: args[1] };
    const { port, address } = given as Partial<SocketAddress>;
    this.#state = 'binding';
    findAddress(address || '0.0.0.0', (error, found) => {
      if (this.#state !== 'binding') return;
      const failure = error ?? this.#bindNow({ address: found, port: Number(port ?? 0) });
      this.#state = failure === undefined ? 'bound' : 'unbound';
      const waiting = this.#queue.splice(0);
      if (failure !== undefined) return void this.emit('error', withFramesOf(this.#origin, failure));
      this.emit('listening');
      for (const call of waiting) call();
    });
    return this;
  }

  #bindNow(at: SocketAddress): Error | undefined {
    try {
      this.#port = sockets.bind(
        at,
        keepContext((data, { address, port }) => {
          if (this.#remote !== undefined && (this.#remote.address !== address || this.#remote.port !== port)) return;
          this.emit('message', data, { address, family: 'IPv4', port, size: data.length });
        }),
      );
    } catch (thrown) {
      return socketError(codeOf(thrown), 'bind', at);
    }
    this.#handle.setActive(true);
    return undefined;
  }

  #whenBound(call: () => void): void {
    this.#requireOpen();
    if (this.#state === 'unbound') this.bind();
    if (this.#state === 'bound') call();
    else this.#queue.push(call);
  }

  send(payload: Payload, ...rest: unknown[]): void {
    const callback = typeof rest.at(-1) === 'function' ? (rest.pop() as Callback) : undefined;
    let data = toBuffer(payload);
    if (typeof rest[1] === 'number' && (this.#remote !== undefined || rest.length > 2)) {
      const [offset, length] = rest.splice(0, 2) as number[];
      data = data.subarray(offset, offset + length);
    }
    const port = this.#remote?.port ?? validPort(rest[0], false);
    const transmit = (error: Error | null, address: string): void => {
      if (this.#state !== 'bound') return;
      const failure = error ?? (data.length > DATAGRAM_BYTES_MAX && socketError('EMSGSIZE', 'send', { address, port }));
      if (!failure) this.#port?.send({ address, port }, data);
      if (callback !== undefined) nextTick(callback, failure || null, failure ? undefined : data.length);
      else if (error !== null) this.emit('error', withFramesOf(this.#origin, error));
    };
    this.#whenBound(() => findAddress(this.#remote?.address ?? ((rest[1] as string) || '127.0.0.1'), transmit));
  }

  connect(port: number, ...rest: unknown[]): void {
    if (typeof rest.at(-1) === 'function') this.once('connect', rest.pop() as Callback);
    const connected = (error: Error | null, address: string): void => {
      if (error !== null) return void this.emit('error', error);
      this.#remote = { address, port: validPort(port, false) };
      this.emit('connect');
    };
    this.#whenBound(() => findAddress((rest[0] as string) || '127.0.0.1', connected));
  }

  disconnect(): void {
    this.#remote = undefined;
  }

  close(callback?: Callback): this {
    if (callback !== undefined) this.once('close', callback);
    if (this.#queue.length > 0) {
      this.#queue.push(() => nextTick(() => this.close()));
      return this;
    }
    this.#requireOpen();
    this.#state = 'closed';
    this.#port?.close();
    this.#handle.setActive(false);
    nextTick(() => this.emit('close'));
    return this;
  }

  address(): object {
    this.#requireOpen();
    if (this.#port === undefined) throw socketError('EBADF', 'getsockname');
    return { address: this.#port.address, family: 'IPv4', port: this.#port.port };
  }

  remoteAddress(): object {
    if (this.#remote === undefined) throw codedError('ERR_SOCKET_DGRAM_NOT_CONNECTED', 'Not connected');
    return { ...this.#remote, family: 'IPv4' };
  }

  ref(): this {
    this.#handle.ref();
    return this;
  }

  unref(): this {
    this.#handle.unref();
    return this;
  }

  setTTL(): void {}
  setRecvBufferSize(): void {}
  setSendBufferSize(): void {}

  setBroadcast(isOn: boolean): void {
    if (isOn) refuse('broadcast of node:dgram');
  }

  addMembership(): void {
    refuse('multicast of node:dgram');
  }

  #requireOpen(): void {
    if (this.#state === 'closed') throw codedError('ERR_SOCKET_DGRAM_NOT_RUNNING', 'Not running');
  }
}

export const dgram = {
  Socket,
  createSocket: (options: string | { type: string }, listener?: Callback) => new Socket(options, listener),
};
