/**
 * Heartbeats in a large group. The members form a ring, shuffled by a hash so that neighbours do not share a rack. Each sends
 * heartbeats to its next few reachable successors, and to the unreachable ones between them, and times their replies. The other
 * members learn of a failure by gossip (`reachability.ts`).
 *
 * Source: akka/akka, ClusterHeartbeat.scala (`HeartbeatNodeRing`). Akka gossips all the time. Here a member gossips only while its
 * table names an unreachable member: once in each interval it exchanges rows with a random peer that it has not convicted itself
 * (MembershipState.scala, `validNodeForGossip`).
 */
import { mix32 } from '../../../core/hash.ts';
import { type Micros, SECOND } from '../../../core/time.ts';
import type { Message, ProcessId, TimerId } from '../../environment.ts';
import { firstId } from '../../incarnation.ts';
import type { Detector, DetectorEnvironment, Watchfulness } from '../detector.ts';
import { HEARTBEAT, HEARTBEAT_BYTES, type HeartbeatPlan, toleratedSilenceOf } from '../parts/heartbeats.ts';
import { Reachability, type ReachabilityRow } from './reachability.ts';

interface Gossip extends Message {
  /** `detector/gossip` carries all rows of the sender; the reply carries those that it lacked. */
  readonly kind: 'detector/gossip' | 'detector/gossip-reply';
  readonly rows: readonly ReachabilityRow[];
}

const REPLY: Message = { kind: 'detector/heartbeat-reply' };
/** A member id or a version on the wire. */
const NUMBER_BYTES = 8;

/** Timers: the next heartbeat, then one timeout for each peer by its index in `peers`. */
const BEAT = 0;
const FIRST_PEER = 1;

interface Monitored {
  readonly index: number;
  heardAt: Micros;
  timeout: Micros;
  failed: boolean;
}

export class HeartbeatRing implements Detector {
  private readonly environment: DetectorEnvironment;
  private readonly plan: HeartbeatPlan;
  private readonly successors: number;
  /** Indices of the peers, clockwise from this member. */
  private readonly ring: readonly number[];
  private readonly monitored = new Map<ProcessId, Monitored>();
  private readonly table: Reachability;
  private unreachable: ReadonlySet<ProcessId> = new Set();

  /** `successors`: how many reachable members this one monitors. */
  constructor(environment: DetectorEnvironment, plan: HeartbeatPlan, successors: number) {
    const { self, peers, hashSalt = 0 } = environment;
    const distances = peers.map((peer) => (mix32(peer ^ hashSalt) - mix32(self ^ hashSalt)) >>> 0);
    this.environment = environment;
    this.plan = plan;
    this.successors = successors;
    this.ring = peers.map((_, index) => index).sort((a, b) => distances[a] - distances[b]);
    this.table = new Reachability(self, firstId(environment));
  }

  start(): void {
    this.environment.setTimer(BEAT, Math.round(this.plan.interval * this.environment.random()));
    this.chooseMonitored();
  }

  receive(from: ProcessId, message: Message): void {
    if (message.kind === HEARTBEAT.kind) this.environment.send(from, REPLY, HEARTBEAT_BYTES);
    else if (message.kind === REPLY.kind) this.heard(from);
    else this.receiveGossip(from, message as Gossip);
  }

  timeout(timer: TimerId): void {
    if (timer === BEAT) this.beat();
    else this.setFailed(this.monitored.get(this.environment.peers[timer - FIRST_PEER])!, true);
  }

  quiescence(alive: (peer: ProcessId) => boolean): Watchfulness | undefined {
    const { interval } = this.plan;
    const now = this.environment.now();
    if (this.environment.peers.some((peer) => alive(peer) === this.unreachable.has(peer))) return undefined;
    const live = [...this.monitored].filter(([peer]) => alive(peer)).map(([, state]) => state);
    if (live.some(({ heardAt }) => now - heardAt >= 2 * interval)) return undefined;
    return {
      signsPerSecond: (2 * live.length * SECOND) / interval,
      // A heartbeat and its reply can both be lost. Counting only every second heartbeat keeps the estimated risk an upper bound.
      interval: 2 * interval,
      toleratedSilence: toleratedSilenceOf(live.map(({ timeout }) => timeout)),
    };
  }

  private beat(): void {
    const { environment, table } = this;
    environment.setTimer(BEAT, this.plan.interval);
    for (const peer of this.monitored.keys()) environment.send(peer, HEARTBEAT, HEARTBEAT_BYTES);
    if (!table.hasEntries()) return;
    // The rows of other observers may be outdated, and only the peers that they accuse may have newer ones.
    const reachable = environment.peers.filter((peer) => this.monitored.get(peer)?.failed !== true);
    if (reachable.length === 0) return;
    this.gossip(reachable[Math.floor(environment.random() * reachable.length)], 'detector/gossip', table.rows());
  }

  private heard(peer: ProcessId): void {
    const state = this.monitored.get(peer);
    if (state === undefined) return;
    this.expect(state, state.failed ? undefined : this.environment.now() - state.heardAt);
    if (state.failed) this.setFailed(state, false);
  }

  private expect(state: Monitored, since: Micros | undefined): void {
    state.heardAt = this.environment.now();
    state.timeout = this.plan.timeoutOf(state.index, since);
    this.environment.setTimer(FIRST_PEER + state.index, state.timeout);
  }

  private setFailed(state: Monitored, failed: boolean): void {
    state.failed = failed;
    this.table.observe([...this.monitored].filter(([, each]) => each.failed).map(([peer]) => peer));
    this.judge();
  }

  private gossip(to: ProcessId, kind: Gossip['kind'], rows: readonly ReachabilityRow[]): void {
    const numbers = rows.reduce((sum, { unreachable }) => sum + 2 + unreachable.length, 0);
    const message: Gossip = { kind, rows };
    this.environment.send(to, message, HEARTBEAT_BYTES + numbers * NUMBER_BYTES);
  }

  private receiveGossip(from: ProcessId, { kind, rows }: Gossip): void {
    const missing = kind === 'detector/gossip' ? this.table.newerThan(rows) : [];
    if (missing.length > 0) this.gossip(from, 'detector/gossip-reply', missing);
    if (this.table.merge(rows)) this.judge();
  }

  /** Reports what has changed in the table. */
  private judge(): void {
    const { environment, unreachable: before } = this;
    const after = this.table.unreachable();
    this.unreachable = after;
    for (const peer of before) if (!after.has(peer) && peer !== environment.self) environment.judge(peer, 'cleared');
    for (const peer of after) if (!before.has(peer) && peer !== environment.self) environment.judge(peer, 'failed');
    this.chooseMonitored();
  }

  /** A peer that this member has convicted stays monitored, because only this member can take that back. */
  private chooseMonitored(): void {
    const { environment, monitored } = this;
    const chosen = new Set<ProcessId>();
    let reachable = 0;
    for (const index of this.ring) {
      const peer = environment.peers[index];
      chosen.add(peer);
      if (!monitored.has(peer)) {
        const state = { index, heardAt: 0, timeout: 0, failed: false };
        monitored.set(peer, state);
        this.expect(state, undefined);
      }
      if (!this.unreachable.has(peer) && ++reachable === this.successors) break;
    }
    for (const [peer, { index, failed }] of monitored) {
      if (chosen.has(peer) || failed) continue;
      monitored.delete(peer);
      environment.cancelTimer(FIRST_PEER + index);
    }
  }
}
