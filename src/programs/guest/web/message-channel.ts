/** `MessageChannel` within one process. Messages are cloned, and a list of objects to transfer is refused. */
import { Event, EventTarget } from '../abort.ts';
import { Handle, refuse } from '../event-loop.ts';
import { EventEmitter } from '../events.ts';
import type { Callback } from '../host.ts';
import { structuredClone } from '../structured-clone.ts';
import { setImmediate } from '../timers.ts';

export class MessageEvent extends Event {
  readonly data: unknown;

  constructor(type: string, options?: { data?: unknown }) {
    super(type);
    this.data = options?.data ?? null;
  }
}

const peers = new WeakMap<MessagePort, MessagePort>();

export class MessagePort extends EventTarget {
  readonly #emitter = new EventEmitter();
  readonly #handle = new Handle();
  /** Messages wait here until the port has a listener. */
  #waiting: unknown[] | undefined = [];
  #onmessage: Callback | null = null;

  get onmessage(): Callback | null {
    return this.#onmessage;
  }

  set onmessage(listener: Callback | null) {
    if (this.#onmessage !== null) this.removeEventListener('message', this.#onmessage);
    this.#onmessage = listener;
    if (listener !== null) this.addEventListener('message', listener);
    else this.#handle.setActive(false);
  }

  override addEventListener(...args: Parameters<EventTarget['addEventListener']>): void {
    super.addEventListener(...args);
    if (args[0] === 'message') this.start();
  }

  on(name: string, listener: Callback): this {
    this.#emitter.on(name, listener);
    if (name === 'message') this.start();
    return this;
  }

  once(name: string, listener: Callback): this {
    const first: Callback = (value) => {
      this.off(name, first);
      listener(value);
    };
    return this.on(name, first);
  }

  off(name: string, listener: Callback): this {
    this.#emitter.off(name, listener);
    if (name === 'message' && this.#emitter.listenerCount(name) === 0) this.#handle.setActive(this.#onmessage !== null);
    return this;
  }

  removeListener(name: string, listener: Callback): this {
    return this.off(name, listener);
  }

  start(): void {
    const waiting = this.#waiting ?? [];
    this.#waiting = undefined;
    this.#handle.setActive(peers.has(this));
    for (const data of waiting) this.#receive(data);
  }

  postMessage(value: unknown, transfer?: { length?: number; transfer?: unknown }): void {
    if (transfer?.length || transfer?.transfer) refuse('transferring objects through a MessagePort');
    const peer = peers.get(this);
    if (peer !== undefined) peer.#receive(structuredClone(value));
  }

  #receive(data: unknown): void {
    if (this.#waiting !== undefined) this.#waiting.push(data);
    else {
      setImmediate(() => {
        this.#emitter.emit('message', data);
        this.dispatchEvent(new MessageEvent('message', { data }));
      });
    }
  }

  close(): void {
    const peer = peers.get(this);
    for (const port of peer === undefined ? [] : [this, peer]) {
      peers.delete(port);
      port.#handle.setActive(false);
      setImmediate(() => {
        port.#emitter.emit('close');
        port.dispatchEvent(new Event('close'));
      });
    }
  }

  ref(): void {
    this.#handle.ref();
  }

  unref(): void {
    this.#handle.unref();
  }
}

export class MessageChannel {
  readonly port1 = new MessagePort();
  readonly port2 = new MessagePort();

  constructor() {
    peers.set(this.port1, this.port2).set(this.port2, this.port1);
  }
}
