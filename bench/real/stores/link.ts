/** A TCP proxy on loopback that can delay, hold or throttle traffic. Held bytes arrive when the link heals, as TCP would deliver them. */
import { connect, createServer, type Socket } from 'node:net';
import { freePort, HOST, type Sandbox } from '../processes.ts';

/** Takes the size of a chunk, and returns the milliseconds until it and all earlier chunks have passed. */
export type Bandwidth = (bytes: number) => number;
/** Selects connections by their first bytes. */
type Selector = (head: string) => boolean;
type Direction = 'to-server' | 'to-client';

/** A timer that is late by less than this costs no bandwidth. */
const BURST_MS = 50;

export function sharedBandwidth(bytesPerSecond: number): Bandwidth {
  let freeAt = 0;
  return (bytes) => {
    const now = performance.now();
    freeAt = Math.max(freeAt, now - BURST_MS) + (1000 * bytes) / bytesPerSecond;
    return freeAt - now;
  };
}

export interface Link {
  readonly port: number;
  /** Delays each direction of the selected connections by `ms`; Infinity cuts and 0 heals. Default: all connections. */
  impair(ms: number, selects?: Selector): void;
  /** Reads one direction no faster than the bandwidth, so that the sender is held back. `marker`: only connections whose first bytes contain it. */
  limit(direction: Direction, bandwidth: Bandwidth, marker?: string): void;
  /** Refuses new connections, as the port of a server that has ended does. */
  refuse(): void;
}

/** Forwards chunks in order, each `delay()` after its arrival. Returns the function that sends what is due. */
function forward(from: Socket, to: Socket, delay: () => number): () => void {
  const queue: { readonly at: number; readonly chunk: Buffer | undefined }[] = [];
  let timer: NodeJS.Timeout | undefined;
  const flush = (): void => {
    clearTimeout(timer);
    while (queue.length > 0) {
      const left = queue[0].at + delay() - performance.now();
      if (left > 0) {
        if (Number.isFinite(left)) timer = setTimeout(flush, left);
        return;
      }
      const { chunk } = queue.shift()!;
      if (chunk === undefined) to.end();
      else to.write(chunk);
    }
  };
  const add = (chunk?: Buffer): void => {
    queue.push({ at: performance.now(), chunk });
    flush();
  };
  from.on('data', add).on('close', () => add());
  from.on('error', () => {});
  return flush;
}

function throttle(from: Socket, bandwidth: () => Bandwidth | undefined): void {
  from.on('data', ({ length }) => {
    const ms = bandwidth()?.(length) ?? 0;
    if (ms <= 0) return;
    from.pause();
    setTimeout(() => from.resume(), ms);
  });
}

export async function openLink(sandbox: Sandbox, target: number): Promise<Link> {
  const connections = new Map<Socket, { readonly server: Socket; flush(): void }>();
  let impairment: { readonly ms: number; readonly selects: Selector } = { ms: 0, selects: () => true };
  const limits = new Map<Direction, (head: string) => Bandwidth | undefined>();
  const listener = createServer({ noDelay: true }, (client) => {
    const server = connect({ host: HOST, port: target, noDelay: true });
    let head = '';
    client.once('data', (chunk) => {
      head = chunk.toString('latin1');
    });
    const delay = (): number => (impairment.selects(head) ? impairment.ms : 0);
    const directions = [forward(client, server, delay), forward(server, client, delay)];
    throttle(client, () => limits.get('to-server')?.(head));
    throttle(server, () => limits.get('to-client')?.(head));
    connections.set(client, { server, flush: () => directions.map((flush) => flush()) });
    server.once('close', () => client.destroyed && connections.delete(client));
  });
  const port = await freePort();
  await new Promise<void>((resolve, reject) => listener.once('error', reject).listen(port, HOST, resolve));
  sandbox.onClose(() => {
    listener.close();
    for (const [client, { server }] of connections) for (const socket of [client, server]) socket.destroy();
  });
  return {
    port,
    limit: (direction, bandwidth, marker = '') =>
      limits.set(direction, (head) => (head.includes(marker) ? bandwidth : undefined)),
    refuse: () => listener.close(),
    impair(ms, selects = () => true) {
      impairment = { ms, selects };
      for (const { flush } of connections.values()) flush();
    },
  };
}
