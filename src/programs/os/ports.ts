/** The bound ports of one protocol on one machine. */
import type { BoundPort, SocketAddress } from '../system-calls.ts';
import { ANY_ADDRESS, isLoopback } from './addresses.ts';
import { failure } from './failure.ts';

/** Linux's default `ip_local_port_range`. */
const EPHEMERAL = { first: 32_768, count: 28_232 };

export class PortTable<Listener> {
  private readonly own: string;
  private readonly bound = new Map<number, Map<string, Listener>>();
  private next: number;

  /** `share`, in [0, 1): where in their range the ephemeral ports start. */
  constructor(own: string, share: number) {
    this.own = own;
    this.next = Math.floor(share * EPHEMERAL.count);
  }

  ephemeral(): number {
    const port = EPHEMERAL.first + (this.next++ % EPHEMERAL.count);
    return this.bound.has(port) ? this.ephemeral() : port;
  }

  bind({ address, port: wanted }: SocketAddress, listener: Listener): BoundPort {
    if (address !== ANY_ADDRESS && address !== this.own && !isLoopback(address)) throw failure('EADDRNOTAVAIL');
    const port = wanted === 0 ? this.ephemeral() : wanted;
    const others = this.bound.get(port) ?? new Map<string, Listener>();
    if (others.has(address) || others.has(ANY_ADDRESS) || (address === ANY_ADDRESS && others.size > 0))
      throw failure('EADDRINUSE');
    this.bound.set(port, others.set(address, listener));
    const close = (): void => {
      if (others.delete(address) && others.size === 0) this.bound.delete(port);
    };
    return { address, port, close };
  }

  find({ address, port }: SocketAddress): Listener | undefined {
    const listeners = this.bound.get(port);
    return listeners?.get(address) ?? listeners?.get(ANY_ADDRESS);
  }

  clear(): void {
    this.bound.clear();
  }
}
