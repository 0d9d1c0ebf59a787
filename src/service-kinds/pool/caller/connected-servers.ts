/**
 * Keeps a caller with shared connections to the servers to which it is connected, as the `round_robin` policy of gRPC does. A server
 * whose connection is broken or refused gets no request until a try to reconnect has succeeded. A silent server keeps its share for as
 * long as its connection lasts.
 *
 * While no server is connected, requests wait for those whose first try is still open. After that they fail at once.
 */

import type { Environment, TimerId } from '../../../algorithms/environment.ts';
import { type Dialer, MIN_CONNECT_TIMEOUT, Reconnection } from '../../../algorithms/retry/reconnection.ts';
import type { Micros } from '../../../core/time.ts';
import type { CallFailure } from '../../../engine/kernel/observations/call-failure.ts';
import type { ReconnectingCaller } from '../pool-view.ts';
import { type Availability, DISCONNECTED, has, setReason, UNLISTED } from './availability.ts';
import type { CallerPlan } from './caller-plan.ts';

/** Persistent connections choose their servers one by one, as those through a TCP proxy do. */
export const followsConnections = ({ policy, connectionUse }: CallerPlan): boolean =>
  connectionUse === 'shared' && policy.sharedConnection !== undefined && policy.persistentConnections === undefined;

export class ConnectedServers implements ReconnectingCaller {
  private readonly environment: Environment;
  private readonly plan: CallerPlan;
  private readonly availability: Availability;
  private readonly timer: TimerId;
  private readonly dialer: Dialer;
  /** The listed servers that are not connected. */
  private readonly pending = new Map<number, Reconnection>();
  /** The connected servers that have had no request. The network has no stream to them yet, so it cannot report a reset. */
  private readonly unused = new Set<number>();
  private lastFailure: CallFailure | undefined = undefined;

  constructor(environment: Environment, plan: CallerPlan, availability: Availability, timer: TimerId) {
    const { sendSyn, pool, policy, random } = plan;
    this.environment = environment;
    this.plan = plan;
    this.availability = availability;
    this.timer = timer;
    this.dialer = {
      sendSyn,
      isListening: (server) => pool.isListening(server),
      connectTimeout: policy.connectTimeout ?? MIN_CONNECT_TIMEOUT,
      random: random.backoff,
    };
    pool.connections?.set(environment.self, this);
  }

  /** The server has joined the list, or passes its health checks again. An earlier back-off no longer counts. */
  connect(server: number): void {
    this.forget(server);
    if (this.plan.connect(server) === 'unanswered') this.reconnect(server);
    else this.unused.add(server);
    this.update();
  }

  /** The server has left the list. */
  close(server: number): void {
    this.forget(server);
    this.update();
  }

  /** The connection has been reset or refused, or has timed out. */
  broken(server: number): void {
    if (this.pending.has(server) || has(this.availability, server, UNLISTED)) return;
    this.reconnect(server);
    this.update();
  }

  /** For a server that the balancer has picked. False if it has ended before its first request, which a real connection would have shown. */
  confirm(server: number): boolean {
    if (this.unused.size === 0 || !this.unused.delete(server) || this.plan.connect(server) !== 'refused') return true;
    this.broken(server);
    return false;
  }

  timeout(): void {
    const now = this.environment.now();
    for (const [server, reconnection] of this.pending) {
      if (reconnection.dueAt > now || !this.advance(server, reconnection, now)) continue;
      this.plan.pool.cache?.rejoined(this.plan.pool.servers[server].node, 'caller');
    }
    this.update();
  }

  /** For observers: why the latest try has failed. Undefined if all servers are connected. */
  evidence(): CallFailure | undefined {
    return this.isReconnecting() ? this.lastFailure : undefined;
  }

  isReconnecting(): boolean {
    return this.pending.size > 0;
  }

  isBehind(): boolean {
    const { connect, reachable } = this.plan;
    const wouldAccept = (server: number): boolean =>
      reachable(server) && connect(server, this.dialer.connectTimeout) === 'accepted';
    return [...this.pending.keys()].some(wouldAccept);
  }

  private reconnect(server: number): void {
    const now = this.environment.now();
    const reconnection = new Reconnection(this.dialer, server, now);
    this.unused.delete(server);
    this.pending.set(server, reconnection);
    this.advance(server, reconnection, now);
  }

  /** Returns whether the server is connected now. */
  private advance(server: number, reconnection: Reconnection, now: Micros): boolean {
    const state = reconnection.advance(now);
    if (state === 'failed') this.lastFailure = this.diagnose(server, now - reconnection.triedAt);
    if (state !== 'connected') return false;
    this.forget(server);
    this.unused.add(server);
    return true;
  }

  private diagnose(server: number, elapsed: Micros): CallFailure | undefined {
    const from = this.environment.self;
    return this.plan.pool.diagnosis?.diagnose(server, { from, call: -1, attempt: 0, elapsed, outcome: 'disconnected' });
  }

  private forget(server: number): void {
    this.pending.delete(server);
    this.unused.delete(server);
    setReason(this.availability, server, DISCONNECTED, false);
  }

  /** Brings the availability of the servers and the timer up to date. */
  private update(): void {
    const { pending, availability, environment } = this;
    if (pending.size === 0) return;
    const hasConnected = availability.listed > pending.size;
    let next = Number.POSITIVE_INFINITY;
    for (const [server, { failures, dueAt }] of pending) {
      setReason(availability, server, DISCONNECTED, hasConnected || failures > 0);
      next = Math.min(next, dueAt);
    }
    environment.setTimer(this.timer, Math.max(0, next - environment.now()));
  }
}
