import type { RandomStream } from '../../../core/random/random-stream.ts';
import type { Micros } from '../../../core/time.ts';
import type { Pool } from '../../pool/install-pool.ts';
import type { MessageLedger } from '../message-ledger.ts';
import type { QueueServiceSpec } from '../queue.ts';
import type { ConsumerExits } from './consumer-exits.ts';
import type { StoredGroup } from './consumer-group.ts';
import type { MessageSource } from './shared-slots.ts';

/** What the brokers of a queue share. */
export interface DispatchPlan {
  /** Salts the choice of a key's partition. */
  readonly hashSalt: number;
  readonly spec: QueueServiceSpec;
  readonly pools: readonly Pool[];
  /** Both are absent unless sessions outlast their connections. */
  readonly exits?: ConsumerExits;
  readonly storedGroup?: StoredGroup;
  readonly ledger: MessageLedger;
  readonly simulatedClock: { readonly now: Micros };
  readonly seed: number;
  /** Draws among queues with weights. */
  readonly random: RandomStream;
  /** The leading broker of another queue, if its machine is running. */
  sourceOf(queue: string): MessageSource | undefined;
  /** Numbers the deliveries of all brokers, so that none takes an answer to another's for its own. */
  nextDelivery(): number;
  /** Counts a delivery as a call to the pool. The returned function takes its outcome. */
  count(pool: Pool): (isAnswered: boolean) => void;
}
