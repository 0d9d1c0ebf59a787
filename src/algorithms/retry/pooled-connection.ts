/** A place in a bounded connection pool, as the client library of the call that holds it sees it. */
import type { Handshake } from './handshake.ts';

export interface PooledConnection {
  /** False if the next attempt needs a handshake. The client library sets it, and later calls get the connection in that state. */
  isOpen: boolean;
  /**
   * Keeps the place until the handshake has ended, even if the call ends first, and then calls `ended`. The returned function aborts
   * the handshake. It must not be called after `ended`.
   */
  keepDuring(handshake: Handshake, ended: () => void): () => void;
}
