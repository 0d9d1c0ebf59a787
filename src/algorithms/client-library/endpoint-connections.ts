/**
 * The connections of a gRPC client, one to each endpoint. A connection is *open* once its replica has answered a ping, and stays open
 * until it breaks, however silent the replica is. Only keep-alive pings reveal a replica that hangs. A closed connection is tried again
 * after gRPC's back-off.
 *
 * Sources: gRPC, doc/connectivity-semantics-and-api.md and doc/keepalive.md.
 */
import type { RandomStream } from '../../core/random/random-stream.ts';
import { type Micros, SECOND } from '../../core/time.ts';
import type { Environment, ProcessId, TimerId } from '../environment.ts';
import { connectionBackoff } from '../retry/connection-backoff.ts';
import type { ClientConnections } from './client-library.ts';
import { PING, responseBytes } from './store-messages.ts';

/** Above the timers of the session client, which number its operations in flight. */
export const FIRST_CONNECTION_TIMER: TimerId = 1 << 30;

/** A message after a longer silence shows that a stalled connection has resumed. */
const STALL: Micros = SECOND;

export interface KeepAlive {
  /** While a request waits, a ping is sent after this long without any message from the replica. */
  readonly time: Micros;
  /** The connection is closed if the ping gets no answer within this time. */
  readonly timeout: Micros;
}

export interface EndpointEvents {
  /** A connection has opened, closed or resumed. */
  changed(): void;
  /** A keep-alive ping has timed out, so the requests in flight to the replica are lost. */
  timedOut(replica: ProcessId): void;
}

interface Connection {
  readonly replica: ProcessId;
  readonly timer: TimerId;
  /** `pinging`: open, and waiting for the answer to a keep-alive ping. */
  state: 'connecting' | 'open' | 'pinging' | 'backing-off';
  /** The tries that have failed since it was last open. */
  failures: number;
  heardAt: Micros;
  /** When the first request since `heardAt` was sent; undefined if there is none. */
  waitingSince: Micros | undefined;
}

const isOpen = ({ state }: Connection): boolean => state === 'open' || state === 'pinging';

export class EndpointConnections {
  private readonly environment: Environment;
  private readonly random: RandomStream;
  private readonly keepAlive: KeepAlive | undefined;
  private readonly events: EndpointEvents;
  private readonly all: readonly Connection[];
  private readonly byReplica: ReadonlyMap<ProcessId, Connection>;
  private current: ClientConnections;
  private turn: number;

  constructor(
    environment: Environment,
    plan: { readonly replicas: readonly ProcessId[]; readonly first: number; readonly random: RandomStream },
    keepAlive: KeepAlive | undefined,
    events: EndpointEvents,
  ) {
    this.environment = environment;
    this.random = plan.random;
    this.keepAlive = keepAlive;
    this.events = events;
    this.all = plan.replicas.map((replica, index) => ({
      replica,
      timer: FIRST_CONNECTION_TIMER + index,
      state: 'connecting',
      failures: 0,
      heardAt: 0,
      waitingSince: undefined,
    }));
    this.byReplica = new Map(this.all.map((connection) => [connection.replica, connection]));
    this.current = { open: [], closed: plan.replicas };
    this.turn = plan.first;
  }

  start(): void {
    for (const connection of this.all) this.connect(connection);
  }

  state(): ClientConnections {
    return this.current;
  }

  /** The replica whose turn it is, among those with an open connection. */
  next(): ProcessId | undefined {
    const { open } = this.current;
    return open.length === 0 ? undefined : open[this.turn++ % open.length];
  }

  /** A request has been sent to the replica. */
  sent(replica: ProcessId): void {
    const connection = this.byReplica.get(replica);
    if (connection?.state !== 'open' || connection.waitingSince !== undefined) return;
    const now = this.environment.now();
    connection.waitingSince = now;
    if (this.keepAlive !== undefined)
      this.environment.setTimer(connection.timer, Math.max(0, connection.heardAt + this.keepAlive.time - now));
  }

  /** A response has come from the replica. */
  heard(replica: ProcessId): void {
    const connection = this.byReplica.get(replica);
    if (connection === undefined || !isOpen(connection)) return;
    const now = this.environment.now();
    const hasResumed = now - (connection.waitingSince ?? now) > STALL;
    connection.state = 'open';
    connection.heardAt = now;
    connection.waitingSince = undefined;
    if (this.keepAlive !== undefined) this.environment.cancelTimer(connection.timer);
    if (hasResumed) this.events.changed();
  }

  /** The replica has answered a ping, and takes requests. */
  accepted(replica: ProcessId): void {
    const connection = this.byReplica.get(replica);
    if (connection === undefined) return;
    const wasOpen = isOpen(connection);
    connection.state = 'open';
    connection.failures = 0;
    this.environment.cancelTimer(connection.timer);
    this.heard(replica);
    if (!wasOpen) this.update();
  }

  /** The connection has broken, or the replica takes no requests. An open one is tried again at once. */
  closed(replica: ProcessId): void {
    const connection = this.byReplica.get(replica);
    if (connection === undefined || connection.state === 'backing-off') return;
    if (connection.state === 'connecting') {
      connection.state = 'backing-off';
      this.environment.setTimer(connection.timer, connectionBackoff(++connection.failures, this.random));
      return;
    }
    this.environment.cancelTimer(connection.timer);
    this.connect(connection);
    this.update();
  }

  timeout(timer: TimerId): void {
    const connection = this.all[timer - FIRST_CONNECTION_TIMER];
    if (connection.state === 'backing-off') this.connect(connection);
    else if (connection.state === 'pinging') this.events.timedOut(connection.replica);
    else if (connection.state === 'open' && this.keepAlive !== undefined) {
      connection.state = 'pinging';
      this.environment.send(connection.replica, PING, responseBytes(0));
      this.environment.setTimer(timer, this.keepAlive.timeout);
    }
  }

  private connect(connection: Connection): void {
    connection.state = 'connecting';
    connection.waitingSince = undefined;
    this.environment.send(connection.replica, PING, responseBytes(0));
  }

  private update(): void {
    this.current = {
      open: this.all.filter(isOpen).map(({ replica }) => replica),
      closed: this.all.filter((connection) => !isOpen(connection)).map(({ replica }) => replica),
    };
    this.events.changed();
  }
}
