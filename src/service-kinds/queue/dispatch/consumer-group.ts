/**
 * The consumers that one leading broker knows: the servers of the pools that consume the queue. A server joins by answering a heartbeat.
 * It leaves when its connection breaks, when it is draining, or after `sessionTimeout` of silence. A draining server keeps its session
 * until it has finished its messages. With `whenConsumerLost: keep-session`, a broken connection ends a session only after a clean shutdown.
 */

import type { Environment, ProcessId } from '../../../algorithms/environment.ts';
import { type Micros, SECOND } from '../../../core/time.ts';
import type { Pool } from '../../pool/install-pool.ts';
import { ENVELOPE_BYTES, type PoolMessage } from '../../pool/pool-messages.ts';
import type { ConsumerExits } from './consumer-exits.ts';

/** Kafka 4.2: consumer.heartbeat.interval.ms. */
const HEARTBEAT_MAX: Micros = 5 * SECOND;
const HEARTBEATS_PER_SESSION = 3;
/** A ready server that is no member tries to join this often. */
const JOIN_INTERVAL: Micros = SECOND;
const HEARTBEAT: PoolMessage = { kind: 'pool/health-check', isHeartbeat: true };

export interface Consumer {
  readonly pool: Pool;
  readonly server: number;
  readonly process: ProcessId;
  isMember: boolean;
  /** Its session has outlasted its connection. It gets no messages. */
  isDisconnected: boolean;
  /** `ConsumerExits.deaths` when its session began. */
  deaths: number;
  /** On the broker's clock. */
  heardAt: Micros;
  askedAt: Micros;
}

export interface GroupListener<C> {
  changed(): void;
  holdsMessages(consumer: C): boolean;
  /** The deliveries to this consumer will not be acknowledged. */
  lost(consumer: C): void;
}

/** Stands for the group's record in the replicated log. A deposed leader cannot change it, since its successor replaces `members`. */
export interface StoredGroup {
  members(): readonly Consumer[];
}

interface GroupPlan {
  readonly pools: readonly Pool[];
  readonly sessionTimeout: Micros;
  readonly exits?: ConsumerExits;
}

export class ConsumerGroup<C extends Consumer> {
  readonly byProcess = new Map<ProcessId, C>();
  private readonly environment: Environment;
  private readonly sessionTimeout: Micros;
  private readonly exits: ConsumerExits | undefined;
  private readonly listener: GroupListener<C>;

  /** `extend` adds the caller's own state to each consumer. */
  constructor(
    environment: Environment,
    { pools, sessionTimeout, exits }: GroupPlan,
    extend: (consumer: Consumer) => C,
    listener: GroupListener<C>,
  ) {
    this.environment = environment;
    this.sessionTimeout = sessionTimeout;
    this.exits = exits;
    this.listener = listener;
    for (const pool of pools) {
      for (const [server, process] of pool.processes.entries())
        this.byProcess.set(
          process,
          extend({
            pool,
            server,
            process,
            isMember: false,
            isDisconnected: false,
            deaths: 0,
            heardAt: 0,
            askedAt: -Infinity,
          }),
        );
    }
  }

  members(): C[] {
    return [...this.byProcess.values()].filter(({ isMember }) => isMember);
  }

  /** Takes over the previous leader's sessions and starts their timers anew, as Kafka's `GroupCoordinator.onGroupLoaded` does. */
  load(stored: StoredGroup): void {
    for (const { process, deaths } of stored.members()) {
      const consumer = this.byProcess.get(process) as C;
      consumer.deaths = deaths;
      if (this.hasLeft(consumer)) continue;
      consumer.heardAt = this.environment.now();
      consumer.isDisconnected = true;
      this.setMember(consumer, true);
    }
    stored.members = () => this.members();
  }

  /** Sends the heartbeats that are due, and ends the sessions that have expired. */
  tick(): void {
    const now = this.environment.now();
    const interval = Math.min(HEARTBEAT_MAX, this.sessionTimeout / HEARTBEATS_PER_SESSION);
    for (const consumer of this.byProcess.values()) {
      const { pool, server, process, heardAt, askedAt } = consumer;
      const hasSession = this.hasSession(consumer);
      if (hasSession && now - heardAt >= this.sessionTimeout) this.lose(consumer);
      // A real consumer connects by itself when it is ready. Here the broker asks it then.
      if (hasSession ? now - askedAt < interval : now - askedAt < JOIN_INTERVAL || !pool.isListening(server)) continue;
      consumer.askedAt = now;
      this.environment.send(process, HEARTBEAT, ENVELOPE_BYTES);
    }
  }

  setMember(consumer: C, isMember: boolean): void {
    if (consumer.isMember === isMember) return;
    consumer.isMember = isMember;
    this.listener.changed();
  }

  /** Renews the session. False if the sender has restarted, and must wait for the end of its earlier session. */
  heard(consumer: C): boolean {
    if (this.hasDied(consumer) && this.hasSession(consumer)) return false;
    consumer.deaths = this.exits?.deaths(consumer.process) ?? 0;
    consumer.heardAt = this.environment.now();
    // The deliveries on the broken connection will not be answered.
    if (consumer.isDisconnected) this.listener.lost(consumer);
    consumer.isDisconnected = false;
    return true;
  }

  disconnected(consumer: C): void {
    if (this.hasLeft(consumer) || !this.hasSession(consumer)) this.lose(consumer);
    else {
      // A consumer that is alive reconnects before its next heartbeat is due.
      if (!consumer.isDisconnected) consumer.askedAt = -Infinity;
      consumer.isDisconnected = true;
    }
  }

  /** Whether a consumer without a connection has given up its session. */
  private hasLeft(consumer: C): boolean {
    return this.exits === undefined || (this.exits.hasEnded(consumer.process) && !this.hasDied(consumer));
  }

  private hasDied({ process, deaths }: C): boolean {
    return this.exits !== undefined && this.exits.deaths(process) > deaths;
  }

  private hasSession(consumer: C): boolean {
    return consumer.isMember || this.listener.holdsMessages(consumer);
  }

  private lose(consumer: C): void {
    consumer.isDisconnected = false;
    this.setMember(consumer, false);
    this.listener.lost(consumer);
  }
}
