/**
 * One taken place of a connection pool. Its call holds it, and so does each handshake that the call has begun: database drivers let a
 * handshake go on for a later call (node-postgres, `newClient` of pg-pool).
 */
import type { Handshake } from '../../../../algorithms/retry/handshake.ts';
import type { PooledConnection } from '../../../../algorithms/retry/pooled-connection.ts';
import type { InspectCall } from './policy-layer.ts';
import type { TimerProcess } from './timer-process.ts';

export class PoolPlace implements PooledConnection {
  isOpen: boolean;
  /** Why the place is still taken. */
  inspect: InspectCall | undefined = undefined;
  private holds = 1;
  private readonly timers: TimerProcess;
  private readonly free: (place: PoolPlace) => void;

  /** `free` is called when the last hold has ended. */
  constructor(isOpen: boolean, timers: TimerProcess, free: (place: PoolPlace) => void) {
    this.isOpen = isOpen;
    this.timers = timers;
    this.free = free;
  }

  /** Ends one hold. */
  release(): void {
    if (--this.holds === 0) this.free(this);
  }

  keepDuring(handshake: Handshake, ended: () => void): () => void {
    const { timers } = this;
    const end = (): void => {
      ended();
      this.release();
    };
    const advance = (): void => {
      const state = handshake.advance(timers.now());
      if (state === 'connected') this.isOpen = true;
      if (state === 'waiting') timer = timers.after(handshake.dueAt - timers.now(), advance);
      else end();
    };
    let timer = timers.after(handshake.dueAt - timers.now(), advance);
    this.holds++;
    return () => {
      timers.cancel(timer);
      handshake.abort(timers.now());
      end();
    };
  }
}
