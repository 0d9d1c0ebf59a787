/** What a leading broker knows about its messages, their deliveries and the consumers that hold them. */

import type { TimerId } from '../../../algorithms/environment.ts';
import type { Micros } from '../../../core/time.ts';
import type { PoolRequest } from '../../pool/pool-messages.ts';
import { requestWork } from '../../pool/request-work.ts';
import type { FifoList } from '../fifo-list.ts';
import { decodeMessage } from '../queue-machine.ts';
import type { Consumer } from './consumer-group.ts';

export interface QueueEntry {
  readonly id: number;
  readonly message: string;
  readonly partition: FifoList<QueueEntry> | undefined;
  /** In simulated time. */
  readonly addedAt: Micros;
  /** `delayed`: it waits for `retryDelay`. A `gone` entry may still be in a list, which then skips it. */
  state: 'waiting' | 'delivered' | 'delayed' | 'gone';
  failures: number;
  wasDelivered: boolean;
}

/** A batch of messages in one slot of a consumer. Each is a request of its own, which is sent when the one before it is answered. */
export interface BatchDelivery {
  readonly serial: number;
  readonly entries: readonly QueueEntry[];
  readonly attempt: number;
  /** When it times out, on the broker's clock. */
  readonly dueAt: Micros;
  /** The entry in progress, and since when, in simulated time. */
  position: number;
  since: Micros;
  /** Takes the outcome of the entry in progress. */
  counted: (isAnswered: boolean) => void;
  /** Undefined once it has timed out. It then keeps its slot, and a late acknowledgement still counts unless its consumer was evicted. */
  timer: TimerId | undefined;
}

export interface GroupMember extends Consumer {
  /** By serial, oldest first. */
  readonly deliveries: Map<number, BatchDelivery>;
  /** The first messages of its partitions that wait for a slot. */
  ready: FifoList<QueueEntry>;
  isInLine: boolean;
  /** It has refused a delivery, and gets no other until the next tick. */
  isOverloaded: boolean;
  /** It has exceeded the poll limit, and may join again when it has no delivery left. */
  isEvicted: boolean;
}

export function firstOf(list: FifoList<QueueEntry>): QueueEntry | undefined {
  while (list.first?.state === 'gone') list.shift();
  return list.first;
}

/** Takes the next entry from the first list that has one, and up to `size` in all: those behind it in its partition, or in the lists. */
export function takeBatch(lists: readonly FifoList<QueueEntry>[], size: number): QueueEntry[] {
  const batch: QueueEntry[] = [];
  for (const list of lists) {
    while (batch.length < size && firstOf(list) !== undefined) {
      const entry = list.shift() as QueueEntry;
      if (entry.partition !== undefined) return entry.partition.front(size).filter(({ state }) => state !== 'gone');
      batch.push(entry);
    }
  }
  return batch;
}

/** The request for the entry in progress. */
export function requestOf({ pool }: Consumer, delivery: BatchDelivery, timeout: Micros, seed: number): PoolRequest {
  const { id, message } = delivery.entries[delivery.position];
  const { key, session, priority, requestId, isPoison } = decodeMessage(message);
  const { endpointOf, workOf } = requestWork(pool.spec, seed);
  const context = { id: requestId, endpoint: endpointOf(requestId) };
  return {
    kind: 'pool/request',
    call: id,
    slot: delivery.serial,
    attempt: delivery.attempt,
    key,
    session,
    priority,
    work: workOf(requestId, context.endpoint),
    timeout,
    context,
    hasSuccessor: !isPoison && delivery.position + 1 < delivery.entries.length,
  };
}
