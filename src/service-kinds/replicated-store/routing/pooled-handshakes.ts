/**
 * The handshakes of a driver with a bounded connection pool. A timeout or a reset closes a connection, and the next attempt on its place
 * opens another one, to the replica that the route gives then. Handshakes with a silent replica can so fill the pool for two minutes,
 * although the route has moved on.
 */
import type { RouteChoice } from '../../../algorithms/client-library/client-library.ts';
import type { ProcessId } from '../../../algorithms/environment.ts';
import type { RetryCondition } from '../../../algorithms/retry/call-policy.ts';
import { Handshake, type SendSyn } from '../../../algorithms/retry/handshake.ts';
import type { PersistentConnection } from '../../../algorithms/retry/persistent-connections.ts';
import type { PooledConnection } from '../../../algorithms/retry/pooled-connection.ts';
import type { Micros } from '../../../core/time.ts';

/** An error reply leaves the connection open. */
const CLOSING: readonly RetryCondition[] = ['timeout', 'reset', 'refused'];

export class PooledHandshakes {
  private readonly sendSyn: SendSyn;
  private readonly connectTimeout: Micros | undefined;
  private readonly pending = new Map<Handshake, { readonly replica: ProcessId; abort(): void }>();

  constructor(sendSyn: SendSyn, connectTimeout: Micros | undefined) {
    this.sendSyn = sendSyn;
    this.connectTimeout = connectTimeout;
  }

  /** For an attempt on the place's own connection. */
  choose(replica: ProcessId, place: PooledConnection, now: Micros): RouteChoice {
    const failed = (condition: RetryCondition): void => {
      if (CLOSING.includes(condition)) place.isOpen = false;
    };
    return { replica, handshake: this.open(replica, place, place, now), failed };
  }

  /** Undefined if the request can be sent now. */
  open(
    replica: ProcessId,
    place: PooledConnection,
    connection: PooledConnection | PersistentConnection,
    now: Micros,
  ): Handshake | undefined {
    if (connection.isOpen) return undefined;
    const handshake = Handshake.begin(this.sendSyn, replica, now, this.connectTimeout);
    if (handshake === undefined) connection.isOpen = true;
    else {
      const abort = place.keepDuring(handshake, () => this.pending.delete(handshake));
      this.pending.set(handshake, { replica, abort });
    }
    return handshake;
  }

  abortAllTo(replica: ProcessId): void {
    for (const each of [...this.pending.values()]) if (each.replica === replica) each.abort();
  }

  /** The replica of each handshake in progress. */
  replicas(): ProcessId[] {
    return Array.from(this.pending.values(), ({ replica }) => replica);
  }
}
