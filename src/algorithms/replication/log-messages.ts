/** The messages of log shipping, between `ship-log.ts` and `receive-log.ts`. */

import type { Micros } from '../../core/time.ts';
import type { LogPosition } from '../consensus/consensus.ts';
import type { Copy, Update } from './update-log.ts';

/** `stamp`: the term or the epoch that a message belongs to, and counts in; each scheme says which. */
export type LogMessage =
  /** `before`: the update before the first of these. */
  | {
      readonly kind: 'log/append';
      readonly stamp: number;
      readonly before: LogPosition;
      readonly updates: readonly Update[];
      readonly committed: number;
      /** The index of the sender's last update. */
      readonly end: number;
      /** See `Shipment.pass`. */
      readonly pass: number;
    }
  /**
   * `durable`: up to here the sender and the replicas that it answers for have the log on disk. `wants`: the next
   * update to send, if the last did not fit.
   */
  | {
      readonly kind: 'log/appended';
      readonly stamp: number;
      readonly durable: number;
      readonly wants?: number;
      /** Present if this rejects a `log/append`. */
      readonly rejected?: Rejection;
    }
  /** `copy`: with the last chunk. */
  | {
      readonly kind: 'log/copy';
      readonly stamp: number;
      readonly position: LogPosition;
      readonly offset: number;
      readonly copy: Copy | undefined;
      /** On the sender's monotonic clock; echoed. */
      readonly sentAt?: Micros;
    }
  | {
      readonly kind: 'log/copied';
      readonly stamp: number;
      readonly position: LogPosition;
      readonly offset: number;
      readonly sentAt?: Micros;
    };

export interface Rejection {
  /** The `pass` of the rejected message. */
  readonly pass: number;
  /** The receiver's log, see `termEnds`. */
  readonly ends: readonly LogPosition[];
}

export const HEADER_BYTES = 48;
