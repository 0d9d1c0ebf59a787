/** What the sender of a log knows about one receiver. */

import type { Micros } from '../../core/time.ts';
import type { Environment, ProcessId } from '../environment.ts';
import type { Copy } from './update-log.ts';

export interface Shipment {
  /** Whether the receiver has reported its log position. Until then it is probed. */
  known: boolean;
  /** As it said last, see `log/appended`. */
  durable: number;
  /** The next update to send. */
  next: number;
  /**
   * Counts how often the sender has gone back in its log. After one rejection the receiver rejects every message in flight as well.
   * The sender ignores rejections of earlier passes, so that it sends the missing updates once.
   */
  pass: number;
  /** The first update of this pass. The receiver is assumed to have everything before it. */
  first: number;
  /** The full copy on its way, and how much of it has arrived. */
  copy: Copy | undefined;
  offset: number;
  /** See `chunkTimeoutAfter`. Undefined until a chunk has been timed. */
  chunkTimeout: Micros | undefined;
  /** Defined if `copy` is only padding (`backlog.ts`): the size of its chunks. */
  paddingChunk: number | undefined;
  /** Padding was sent for this catch-up. It includes what the next full copy lacks. */
  isPadded: boolean;
  /** When something was sent or answered last. */
  activeAt: Micros;
  /** Since when, and how many bytes of data have been sent. */
  begunAt: Micros;
  bytes: number;
  /** See `primary-backup/silent-members.ts`. */
  isBehind?: boolean;
  /** For a joining replica: the update that it must reach in this catch-up round, and when the round began. */
  round: { readonly target: number; readonly since: Micros } | undefined;
}

export const newShipment = (next: number, now: Micros): Shipment => ({
  known: false,
  durable: 0,
  next,
  pass: 0,
  first: next,
  copy: undefined,
  offset: 0,
  chunkTimeout: undefined,
  paddingChunk: undefined,
  isPadded: false,
  activeAt: now,
  begunAt: now,
  bytes: 0,
  round: undefined,
});

/** Reports the members that have just joined the store to observers, with the cost of their catch-up. */
export function tellCaughtUp(
  environment: Pick<Environment, 'now' | 'observe'>,
  shipments: ReadonlyMap<ProcessId, Shipment>,
  before: readonly ProcessId[],
  now: readonly ProcessId[],
): void {
  for (const [peer, { begunAt, bytes }] of shipments) {
    if (bytes === 0 || before.includes(peer) || !now.includes(peer)) continue;
    environment.observe({ type: 'caught-up', peer, bytes, took: environment.now() - begunAt });
  }
}
