/**
 * Follows every message of a queue from outside its brokers, for metrics and invariants. It also numbers the commands, and autoscalers
 * read its backlog. A message is *open* from when the first replica stores it until it has a `Fate`.
 *
 * A replica that is the first to apply a command has the latest state, so it must hold every open message. That is checked whenever
 * its previous command is not the latest one, and whenever a broker has begun or ceased to lead.
 */

import type { WeightedHistogram } from '../../core/statistics/histogram-mixture.ts';
import type { Micros } from '../../core/time.ts';
import { IdSet } from './id-set.ts';
import type { QueueObstacle } from './obstacle.ts';
import { decodeMessage, type QueueState, type Removal } from './queue-machine.ts';

export type Fate = 'processed' | 'dead' | 'expired' | 'lost';

/** `redelivery`: a broker delivers a message again. `duplicate`: a consumer completes it again. `rejection`: the queue was full. */
export type QueueEvent = 'redelivery' | 'duplicate' | 'rejection' | 'rebalance';

/** The messages of a segment of the fast-forward, which ends now. `late`: those that were processed after the objective's limit. */
export interface ExtrapolatedMessages {
  readonly from: Micros;
  readonly counts: Readonly<
    Record<'enqueued' | 'dead' | 'expired' | 'late' | Exclude<QueueEvent, 'rebalance'>, number>
  >;
  readonly latency: readonly WeightedHistogram[];
}

/** The messages from `start` on, of a segment that ends at `now`. */
export function measuredPart(messages: ExtrapolatedMessages, start: Micros, now: Micros): ExtrapolatedMessages {
  if (messages.from >= start) return messages;
  const share = Math.max(0, now - start) / (now - messages.from);
  const counts = Object.entries(messages.counts).map(([name, count]) => [name, Math.round(share * count)]);
  return { ...messages, from: start, counts: Object.fromEntries(counts) };
}

export interface MessageWatcher {
  opened?(id: number): void;
  /** `inConsumer`: how long the delivery that completed it was at its consumer; 0 for other fates. */
  closed?(id: number, sentAt: Micros, fate: Fate, inConsumer: Micros): void;
  failed?(id: number, obstacle: QueueObstacle): void;
  happened?(event: QueueEvent): void;
  /** A message has waited this long for its first delivery by the present leader. */
  waited?(time: Micros): void;
  /** A broker's timer has fired. It is a clock for sampling that stands still in a fast-forward. */
  ticked?(): void;
  /** A segment of the fast-forward begins, in which so many messages are open on average. */
  extrapolating?(open: number): void;
  extrapolated?(messages: ExtrapolatedMessages): void;
}

export class MessageLedger {
  /** When each was sent, by id, in the order of the log. */
  readonly open = new Map<number, Micros>();
  readonly watchers: MessageWatcher[] = [];
  /** The mean number of waiting messages in extrapolated time; 0 once a message is simulated again. */
  extrapolatedWaiting = 0;
  private serial = 0;
  /** The commands that no replica has applied, and that one still may. */
  private readonly unapplied = new IdSet();
  /** Poison messages, and those that have had another fate than `processed`. Completing one is not counted. */
  private readonly unprocessable = new IdSet();
  /** The latest command, and the highest term in which a state was checked. */
  private last = 0;
  private term = 0;

  nextId(): number {
    this.unapplied.add(++this.serial);
    return this.serial;
  }

  /** The command has certainly had no effect. */
  withdraw(id: number): void {
    this.unapplied.delete(id);
  }

  /** The producer was told that the message is stored. */
  acknowledged(id: number, message: string): void {
    if (this.unapplied.delete(id)) this.store(id, message);
  }

  /** `termOf`: the term of the replica whose state it is. */
  appended(state: QueueState, id: number, message: string, termOf: () => number): void {
    if (!this.unapplied.delete(id)) return;
    this.store(id, message);
    this.follow(state, id, termOf);
  }

  removed(state: QueueState, id: number, removal: Removal, termOf: () => number): void {
    if (!this.unapplied.delete(id)) return;
    // An acknowledged message is closed already, unless the broker is wrong about its consumer.
    for (const [message, reason] of removal) this.close(message, reason === 'acknowledged' ? 'lost' : reason, 0);
    if (removal.length === 0) this.recheck();
    this.follow(state, id, termOf);
  }

  /** A consumer has completed the message, whether or not its acknowledgement reaches a broker. */
  completed(id: number, inConsumer: Micros): void {
    if (this.unprocessable.has(id)) return;
    if (this.open.has(id)) this.close(id, 'processed', inConsumer);
    else this.happened('duplicate');
  }

  /** Has the next command check its state. */
  recheck(): void {
    this.last = Number.NaN;
  }

  failed(id: number, obstacle: QueueObstacle): void {
    if (this.open.has(id)) for (const watcher of this.watchers) watcher.failed?.(id, obstacle);
  }

  waited(time: Micros): void {
    for (const watcher of this.watchers) watcher.waited?.(time);
  }

  happened(event: QueueEvent): void {
    for (const watcher of this.watchers) watcher.happened?.(event);
  }

  private store(id: number, message: string): void {
    const { sentAt, isPoison } = decodeMessage(message);
    this.open.set(id, sentAt);
    this.extrapolatedWaiting = 0;
    if (isPoison) this.unprocessable.add(id);
    for (const watcher of this.watchers) watcher.opened?.(id);
  }

  private close(id: number, fate: Fate, inConsumer: Micros): void {
    const sentAt = this.open.get(id);
    if (sentAt === undefined) return;
    this.open.delete(id);
    if (fate !== 'processed') this.unprocessable.add(id);
    for (const watcher of this.watchers) watcher.closed?.(id, sentAt, fate, inConsumer);
  }

  private follow({ last, messages }: QueueState, id: number, termOf: () => number): void {
    if (last === this.last) {
      this.last = id;
      return;
    }
    // A deposed asynchronous primary can still store messages, and deliver them. After the loss of all disks, terms begin again.
    if (last !== 0 && termOf() < this.term) return;
    this.last = id;
    this.term = termOf();
    for (const message of this.open.keys()) if (!messages.has(message)) this.close(message, 'lost', 0);
  }
}
