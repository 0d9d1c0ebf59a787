/** What the session client keeps about an operation until it ends. */
import type { Micros } from '../../core/time.ts';
import type { ProcessId } from '../environment.ts';
import type { KeyValueCommand } from '../state-machine/key-value-command.ts';
import type { Demand, RouteChoice, StoreOperation } from './client-library.ts';
import type { AttemptRoute } from './request-router.ts';

export interface InFlightOperation extends StoreOperation, AttemptRoute {
  /** The operation's session slot, which is also the id of its timer. */
  readonly slot: number;
  /** On the machine's monotonic clock. */
  readonly startedAt: Micros;
  readonly deadline: Micros;
  command: KeyValueCommand;
  /** When the current attempt began. */
  since: Micros;
  /** The current attempt began at the replica that had answered last. */
  asksLastResponder: boolean;
  /**
   * `attempting`: an answer is due. `last`: an answer is due, and no retry will follow. `waiting`: backing off.
   * `unsent`: the route has given no replica, or the attempt waits for its connection.
   * `held`: the attempt goes on, and its route will send the request later.
   */
  phase: 'attempting' | 'last' | 'waiting' | 'unsent' | 'held';
  /** With a route: where it has sent the current attempt. */
  choice: RouteChoice | undefined;
  readonly place: Demand['place'];
  /** An attempt was lost, so the operation may have taken effect or may still do so. */
  lost: boolean;
  /** The replica that was asked last has accepted the connection, as far as the plan tells. */
  isConnected: boolean;
  /** The replica at which the first attempt has timed out. */
  firstTarget?: ProcessId;
}

export const awaitsAnswer = ({ phase }: InFlightOperation): boolean => phase === 'attempting' || phase === 'last';
