/** A TCP proxy on loopback that can delay or hold traffic. Held bytes arrive when the link heals, as TCP would deliver them. */
import { connect, createServer, type Socket } from 'node:net';
import { freePort, HOST, type Sandbox } from '../processes.ts';

export interface Link {
  readonly port: number;
  /** Delays each direction by `ms`; Infinity cuts and 0 heals. `marker`: only connections whose first bytes contain this text. */
  impair(ms: number, marker?: string): void;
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

export async function openLink(sandbox: Sandbox, target: number): Promise<Link> {
  const connections = new Map<Socket, { readonly server: Socket; flush(): void }>();
  let impairment = { ms: 0, marker: '' };
  const listener = createServer({ noDelay: true }, (client) => {
    const server = connect({ host: HOST, port: target, noDelay: true });
    let head = '';
    client.once('data', (chunk) => {
      head = chunk.toString('latin1');
    });
    const delay = (): number => (head.includes(impairment.marker) ? impairment.ms : 0);
    const directions = [forward(client, server, delay), forward(server, client, delay)];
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
    refuse: () => listener.close(),
    impair(ms, marker = '') {
      impairment = { ms, marker };
      for (const { flush } of connections.values()) flush();
    },
  };
}
