/** `http.Agent`: a pool of idle connections by host and port. */
import { EventEmitter } from '../events.ts';
import { connect, type Socket } from '../net-socket.ts';

export interface AgentOptions {
  readonly keepAlive?: boolean;
  readonly maxSockets?: number;
  /** Idle connections are closed after this many milliseconds. */
  readonly timeout?: number;
}

export interface Destination {
  readonly host: string;
  readonly port: number;
}

type Borrower = (socket: Socket, isReused: boolean) => void;

interface Pool {
  /** With the function that makes each of them busy again. */
  readonly idle: Map<Socket, () => void>;
  readonly all: Set<Socket>;
  readonly waiting: Borrower[];
}

export class Agent extends EventEmitter {
  readonly protocol = 'http:';
  readonly defaultPort = 80;
  readonly options: AgentOptions;
  keepAlive: boolean;
  maxSockets: number;
  maxFreeSockets = 256;
  maxTotalSockets = Number.POSITIVE_INFINITY;
  keepAliveMsecs = 1000;
  readonly #pools = new Map<string, Pool>();

  constructor(options: AgentOptions = {}) {
    super();
    this.options = options;
    this.keepAlive = options.keepAlive ?? false;
    this.maxSockets = options.maxSockets ?? Number.POSITIVE_INFINITY;
  }

  get freeSockets(): object {
    return this.#byName(({ idle }) => [...idle.keys()]);
  }

  get sockets(): object {
    return this.#byName(({ idle, all }) => [...all].filter((socket) => !idle.has(socket)));
  }

  get requests(): object {
    return this.#byName(({ waiting }) => waiting);
  }

  getName({ host = 'localhost', port }: Partial<Destination> = {}): string {
    return `${host}:${port ?? ''}:`;
  }

  #byName(list: (pool: Pool) => readonly unknown[]): object {
    const lists = [...this.#pools].map(([name, pool]) => [name, list(pool)] as const);
    return Object.fromEntries(lists.filter(([, each]) => each.length > 0));
  }

  createConnection(destination: Destination): Socket {
    return connect(destination);
  }

  /** Calls `use` at once, unless `maxSockets` connections are busy. */
  borrow(destination: Destination, use: Borrower): void {
    const pool = this.#poolOf(destination);
    for (const [socket, wake] of [...pool.idle].reverse()) {
      wake();
      if (socket.writable) {
        use(socket, true);
        return;
      }
    }
    if (pool.all.size >= this.maxSockets) return void pool.waiting.push(use);
    const socket = this.createConnection(destination);
    const forget = (): void => {
      pool.idle.delete(socket);
      const next = pool.all.delete(socket) ? pool.waiting.shift() : undefined;
      if (next !== undefined) this.borrow(destination, next);
    };
    pool.all.add(socket.once('close', forget).once('agentRemove', forget));
    use(socket, false);
  }

  /** `idleMax`: the server closes the connection after about this many milliseconds. */
  giveBack(destination: Destination, socket: Socket, idleMax: number): void {
    const pool = this.#poolOf(destination);
    const next = pool.waiting.shift();
    if (next !== undefined) {
      next(socket, true);
      return;
    }
    if (!this.keepAlive || idleMax <= 0) return void socket.destroy();
    const drop = (): void => void socket.destroy();
    const timeout = Math.min(idleMax, this.options.timeout || idleMax);
    socket.on('error', drop).on('timeout', drop).on('data', drop);
    socket.unref().setTimeout(Number.isFinite(timeout) ? timeout : 0);
    pool.idle.set(socket, () => {
      pool.idle.delete(socket);
      if (socket.destroyed) return;
      socket.off('error', drop).off('timeout', drop).off('data', drop);
      socket.ref().setTimeout(0);
    });
  }

  destroy(): void {
    for (const { all } of this.#pools.values()) for (const socket of all) socket.destroy();
  }

  #poolOf({ host, port }: Destination): Pool {
    const key = `${host}:${port}:`;
    const pool = this.#pools.get(key) ?? { idle: new Map(), all: new Set(), waiting: [] };
    this.#pools.set(key, pool);
    return pool;
  }
}

export const globalAgent = new Agent({ keepAlive: true, timeout: 5000 });
