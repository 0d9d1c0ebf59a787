/**
 * Decides which message of a queue goes to which consumer, during one term of the leading broker. A consumer has at most `prefetch`
 * unanswered deliveries; `delivery-tracker.ts` follows them to their end.
 *
 * Without partitions, the oldest message goes to the next consumer with a free slot. With partitions, only the first message of each is
 * delivered, to the consumer that owns the partition. Deliveries are not replicated, so a new leader delivers all stored messages again
 * and counts their deliveries from 0.
 */

import type { Environment, ProcessId } from '../../../algorithms/environment.ts';
import type { NodeId } from '../../../engine/kernel/observation.ts';
import type { Pool } from '../../pool/install-pool.ts';
import type { PoolMessage } from '../../pool/pool-messages.ts';
import { FifoList } from '../fifo-list.ts';
import type { QueueObstacle } from '../obstacle.ts';
import { decodeMessage, type RemovalReason } from '../queue-machine.ts';
import { ConsumerGroup } from './consumer-group.ts';
import { firstOf, type GroupMember, type QueueEntry, takeBatch } from './delivery.ts';
import { type BrokerTimers, DeliveryTracker } from './delivery-tracker.ts';
import { DispatchEvidence, type PoolFailureOf } from './dispatch-evidence.ts';
import type { DispatchPlan } from './dispatch-plan.ts';
import { PartitionOwners } from './partition-owners.ts';
import { fillSlots, type MessageSource, type MessageSources, slotsTaken } from './shared-slots.ts';

export class Dispatcher implements MessageSource {
  /** The slots of all members. */
  slots = 0;
  private readonly plan: DispatchPlan;
  private readonly timers: BrokerTimers;
  private readonly finished: (id: number, reason: RemovalReason) => void;
  private readonly group: ConsumerGroup<GroupMember>;
  /** By id, oldest first. */
  private readonly entries = new Map<number, QueueEntry>();
  private readonly partitions: PartitionOwners | undefined;
  /** Without partitions: the waiting messages, of which the returned ones go first, and the consumers that may have a free slot. */
  private readonly fresh = new FifoList<QueueEntry>();
  private readonly returned = new FifoList<QueueEntry>();
  private readonly line = new FifoList<GroupMember>();
  private readonly evidence: DispatchEvidence;
  private readonly tracker: DeliveryTracker;

  /** `finished`: the message is to be removed from the log. */
  constructor(plan: DispatchPlan, environment: Environment, timers: BrokerTimers, finished: Dispatcher['finished']) {
    const { partitions, sessionTimeout } = plan.spec;
    this.plan = plan;
    this.timers = timers;
    this.finished = finished;
    this.partitions = partitions === undefined ? undefined : new PartitionOwners(partitions, plan.hashSalt);
    this.evidence = new DispatchEvidence(plan, environment.self);
    this.tracker = new DeliveryTracker(plan, environment, timers, this.evidence, {
      finish: (entry, reason) => this.finish(entry, reason),
      requeue: (entries) => this.requeue(entries),
      exclude: (consumer) => this.group.setMember(consumer, false),
    });
    this.group = new ConsumerGroup<GroupMember>(
      environment,
      { pools: plan.pools, sessionTimeout, exits: plan.exits },
      (consumer) => ({
        ...consumer,
        deliveries: new Map(),
        ready: new FifoList(),
        isInLine: false,
        isOverloaded: false,
        isEvicted: false,
      }),
      {
        changed: () => this.regroup(),
        holdsMessages: ({ deliveries }) => deliveries.size > 0,
        lost: (consumer) => this.tracker.abandon(consumer),
      },
    );
    if (plan.storedGroup !== undefined) this.group.load(plan.storedGroup);
  }

  get backlog(): number {
    return this.entries.size;
  }

  // Messages

  add(id: number, message: string): void {
    if (this.entries.has(id)) return;
    const partition = this.partitions?.partitionOf(decodeMessage(message).key);
    const entry: QueueEntry = {
      id,
      message,
      partition,
      addedAt: this.plan.simulatedClock.now,
      state: 'waiting',
      failures: 0,
      wasDelivered: false,
    };
    this.entries.set(id, entry);
    partition?.push(entry);
    if (partition === undefined || partition.first === entry) this.offer([entry], this.fresh);
  }

  /** The message is no longer to be delivered. False if it was not. */
  remove(id: number): boolean {
    const entry = this.entries.get(id);
    if (entry === undefined) return false;
    this.entries.delete(id);
    this.evidence.removed(entry);
    entry.state = 'gone';
    const next = entry.partition?.first === entry ? firstOf(entry.partition) : undefined;
    if (next?.state === 'waiting') this.offer([next], this.fresh);
    return true;
  }

  tick(): void {
    this.group.tick();
    for (const entry of this.entries.values()) {
      if (!this.isPastRetention(entry)) break;
      // A consumer that has the message may still process it.
      if (entry.state !== 'delivered') this.finish(entry, 'expired');
    }
    for (const list of [this.fresh, this.returned]) firstOf(list);
    for (const consumer of this.group.byProcess.values()) {
      if (!consumer.isOverloaded) continue;
      consumer.isOverloaded = false;
      this.supply(consumer);
    }
  }

  private isPastRetention({ message }: QueueEntry): boolean {
    return this.plan.simulatedClock.now - decodeMessage(message).sentAt >= this.plan.spec.retention;
  }

  private requeue(entries: readonly QueueEntry[]): void {
    for (const entry of entries) if (this.isPastRetention(entry)) this.finish(entry, 'expired');
    const kept = entries.filter(({ state }) => state !== 'gone');
    if (kept.length > 0) this.offer(kept, this.returned);
  }

  private finish({ id }: QueueEntry, reason: RemovalReason): void {
    if (this.remove(id)) this.finished(id, reason);
  }

  // Matching messages with consumers

  /** With partitions, the entries are of one partition, and wait until they are its first. */
  private offer(entries: readonly QueueEntry[], list: FifoList<QueueEntry>): void {
    const partition = entries[0]?.partition;
    for (const entry of entries) {
      entry.state = 'waiting';
      if (partition === undefined) list.push(entry);
    }
    if (partition === undefined) {
      this.match();
      return;
    }
    const owner = this.partitions?.ownerOf(partition);
    const first = firstOf(partition);
    if (owner === undefined || first === undefined || !entries.includes(first)) return;
    owner.ready.push(first);
    this.supply(owner);
  }

  /** The consumer may have a free slot. */
  private supply(consumer: GroupMember): void {
    const { process, pool } = consumer;
    const { consumeOrder } = pool.spec;
    if (consumeOrder !== undefined) fillSlots(this.sourcesOf(pool), process, consumeOrder, this.plan.random);
    else if (this.partitions === undefined) this.awaitMessage(process);
    else while (this.canSupply(process)) this.supplyOne(process);
  }

  heldBy(process: ProcessId): number {
    return this.receiver(process).deliveries.size;
  }

  canSupply(process: ProcessId): boolean {
    const consumer = this.receiver(process);
    return this.listsOf(consumer).some(firstOf) && this.hasSlot(consumer);
  }

  supplyOne(process: ProcessId): void {
    const consumer = this.receiver(process);
    this.tracker.deliver(takeBatch(this.listsOf(consumer), this.plan.spec.batch ?? 1), consumer);
  }

  awaitMessage(process: ProcessId): void {
    const consumer = this.receiver(process);
    if (this.partitions !== undefined) return;
    if (!consumer.isInLine) this.line.push(consumer);
    consumer.isInLine = true;
    this.match();
  }

  private match(): void {
    const { line, returned, fresh } = this;
    while (line.length > 0 && (firstOf(returned) ?? firstOf(fresh)) !== undefined) {
      const consumer = line.shift() as GroupMember;
      if (this.hasSlot(consumer)) this.supplyOne(consumer.process);
      consumer.isInLine = this.hasSlot(consumer);
      if (consumer.isInLine) line.push(consumer);
    }
  }

  private receiver(process: ProcessId): GroupMember {
    return this.group.byProcess.get(process) as GroupMember;
  }

  private listsOf({ ready }: GroupMember): FifoList<QueueEntry>[] {
    return this.partitions === undefined ? [this.returned, this.fresh] : [ready];
  }

  private sourcesOf({ spec: { consumes = [] } }: Pool): MessageSources {
    return consumes.map((queue) => (queue === this.plan.spec.name ? this : this.plan.sourceOf(queue)));
  }

  private hasSlot({ isMember, isDisconnected, isOverloaded, deliveries, pool, process }: GroupMember): boolean {
    const { concurrency, consumeOrder } = pool.spec;
    const taken = consumeOrder === undefined ? deliveries.size : slotsTaken(this.sourcesOf(pool), process);
    return isMember && !isDisconnected && !isOverloaded && taken < (this.plan.spec.prefetch ?? concurrency);
  }

  // Messages from consumers

  receive(from: ProcessId, message: PoolMessage): void {
    const consumer = this.group.byProcess.get(from);
    if (consumer === undefined || !this.group.heard(consumer)) return;
    if (message.kind === 'pool/response') this.tracker.settle(consumer, message);
    else if (message.kind === 'pool/healthy') {
      // A heartbeat tells the consumer's load, which frees the slots of deliveries that it has dropped or whose answers were lost.
      for (const { serial, timer } of consumer.deliveries.values()) {
        if (timer === undefined && consumer.deliveries.size > consumer.pool.load(consumer.server))
          consumer.deliveries.delete(serial);
      }
      consumer.isEvicted &&= consumer.deliveries.size > 0;
      this.group.setMember(consumer, message.isDraining !== true && !consumer.isEvicted);
    }
    this.supply(consumer);
  }

  disconnected(peer: ProcessId): void {
    const consumer = this.group.byProcess.get(peer);
    if (consumer !== undefined) this.group.disconnected(consumer);
  }

  // Changes of the group

  /** All partitions pause, and are then dealt out again. Changes during the pause do not prolong it. */
  private regroup(): void {
    const { partitions, group, plan } = this;
    this.slots = group.members().reduce((sum, { pool }) => sum + pool.spec.concurrency, 0);
    if (partitions === undefined || partitions.isRebalancing) return;
    partitions.revoke(group.byProcess.values());
    plan.ledger.happened('rebalance');
    this.timers.after(plan.spec.rebalance, () =>
      partitions.assign(group.members(), (first) => this.offer([first], this.returned)),
    );
  }

  // Evidence for observers

  /** Whether there are consumers, and exactly the ready servers on the nodes that the broker `reaches` are members. */
  isSettled(reaches: (node: NodeId) => boolean): boolean {
    const isKnown = ({ pool, server, isMember, isDisconnected }: GroupMember): boolean =>
      !isDisconnected && isMember === (pool.isListening(server) && reaches(pool.servers[server].node));
    return this.slots > 0 && !this.isRebalancing && [...this.group.byProcess.values()].every(isKnown);
  }

  /** What holds up the backlog now. */
  obstacle(about: PoolFailureOf): QueueObstacle {
    const { backlog, slots, isRebalancing } = this;
    return this.evidence.obstacle({ backlog, members: this.group.members(), slots, isRebalancing }, about);
  }

  private get isRebalancing(): boolean {
    return this.partitions?.isRebalancing === true;
  }
}
