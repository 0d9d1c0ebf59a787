/** Explains to observers why deliveries fail and what holds up a queue's backlog. Nothing in a run depends on it. */

import type { ProcessId } from '../../../algorithms/environment.ts';
import type { CallFailure } from '../../../engine/kernel/observations/call-failure.ts';
import type { PoolOutcome } from '../../pool/caller/pool-call.ts';
import type { Pool } from '../../pool/install-pool.ts';
import type { PoolResponse } from '../../pool/pool-messages.ts';
import type { QueueObstacle } from '../obstacle.ts';
import type { BatchDelivery, GroupMember, QueueEntry } from './delivery.ts';
import type { DispatchPlan } from './dispatch-plan.ts';

/** Failures explain a backlog from this share of the recent deliveries on. The newest delivery has this weight among them. */
const FAILING_SHARE = 0.25;
const NEWEST_WEIGHT = 0.1;

/** A dispatcher's state at one instant. */
export interface DispatchState {
  readonly backlog: number;
  readonly members: readonly GroupMember[];
  /** The slots of all members. */
  readonly slots: number;
  readonly isRebalancing: boolean;
}

/** Completes a failure of a pool. */
export type PoolFailureOf = (pool: Pool, symptom: CallFailure['symptom']) => CallFailure;

export class DispatchEvidence {
  private readonly plan: DispatchPlan;
  private readonly broker: ProcessId;
  /** The entries that have failed before, with their latest failure. */
  private readonly failing = new Map<QueueEntry, QueueObstacle>();
  /** A moving average of the share of the deliveries that fail, and the latest failure. */
  private failedShare = 0;
  private lastFailure: QueueObstacle = {};

  constructor(plan: DispatchPlan, broker: ProcessId) {
    this.plan = plan;
    this.broker = broker;
  }

  /** A consumer has processed a message. */
  processed(): void {
    this.failedShare *= 1 - NEWEST_WEIGHT;
  }

  /** A delivery has failed. `entries` are those of its messages that are still in the queue. */
  failed(entries: readonly QueueEntry[], obstacle: QueueObstacle): void {
    this.failedShare += NEWEST_WEIGHT * (1 - this.failedShare);
    this.lastFailure = obstacle;
    for (const entry of entries) this.failing.set(entry, obstacle);
  }

  removed(entry: QueueEntry): void {
    if (entry.failures > 0) this.failing.delete(entry);
  }

  /** What holds up the backlog now. */
  obstacle({ backlog, members, slots, isRebalancing }: DispatchState, about: PoolFailureOf): QueueObstacle {
    const [first] = this.plan.pools;
    if (first === undefined) return { cause: 'no consumer' };
    if (this.lastFailure.cause === 'poll limit' && this.failing.size > 0) return this.lastFailure;
    if (slots === 0) return { failure: about(first, 'no-instance') };
    if (isRebalancing) return { cause: 'rebalance', failure: about(first, 'not-ready') };
    const absent = members.find(({ isDisconnected }) => isDisconnected);
    if (absent !== undefined) return { failure: about(absent.pool, 'no-instance') };
    if (this.failedShare >= FAILING_SHARE) return this.lastFailure;
    let held = 0;
    for (const [{ partition }, obstacle] of this.failing) {
      held += partition?.length ?? 1;
      if (2 * held >= backlog) return obstacle;
    }
    let oldest: readonly [GroupMember, BatchDelivery] | undefined;
    let taken = 0;
    for (const consumer of members) {
      const [delivery] = consumer.deliveries.values();
      taken += consumer.deliveries.size;
      if (delivery !== undefined && delivery.since < (oldest?.[1].since ?? Infinity)) oldest = [consumer, delivery];
    }
    const suspect = oldest && this.diagnose(...oldest, 'timeout');
    const failure = { ...about(oldest?.[0].pool ?? first, 'slots'), suspect };
    return this.plan.spec.partitions !== undefined && taken < slots
      ? { failure, cause: 'busy partition' }
      : { failure };
  }

  diagnose(
    { pool, server }: GroupMember,
    { entries, position, attempt, since }: BatchDelivery,
    outcome: PoolOutcome,
    reply?: PoolResponse['failure'],
  ): CallFailure | undefined {
    const elapsed = this.plan.simulatedClock.now - since;
    return pool.diagnosis?.diagnose(server, {
      from: this.broker,
      call: entries[position].id,
      attempt,
      elapsed,
      outcome,
      reply,
    });
  }
}
