/** Told of the servers of a pool at once: for whoever runs it. */
import type { Micros } from '../../../core/time.ts';
import type { ServerState } from '../server.ts';

/**
 * `gone`: it has ended, or its machine went down. Where a control plane has to learn of that, it is `down` at first, and
 * nobody knows; then `silent`, since nothing is heard of its machine; then `abandoned`.
 */
export type ServerNews = ServerState | 'gone' | 'down' | 'silent' | 'abandoned';

export interface ServerWatcher {
  state(server: number, state: ServerNews): void;
  /** Others are to take the place of those that were abandoned. */
  replace(): void;
  /** The machine is being provisioned for another server. */
  isReserved?(machine: number): boolean;
  /** A drain is about to stop the server on `from` and start one on `to`. */
  moved?(from: number, to: number): void;
  /** Answered with `ok`, so long after its arrival. */
  answered(sojourn: Micros): void;
  /** This many requests were answered in extrapolated time, with this 99th percentile of the time at the server. */
  extrapolated?(count: number, p99: Micros): void;
}
