/**
 * The connections of one caller to one service. A call holds a connection until it ends or times out, or with `holder` until
 * its request ends. Opening one takes no time, and a bounded pool keeps idle connections open until its caller stops.
 */

import type { ConnectionPoolSpec } from '../../../../algorithms/retry/call-policy.ts';
import type { CallFailure } from '../../../kernel/observations/call-failure.ts';
import type { EgressCall, EgressDone } from '../../egress.ts';
import type { ConnectionMeter } from './limit-use.ts';
import { type InspectCall, type PolicyHost, refuse, type SendCall } from './policy-layer.ts';

/** The connections of all callers to one service. */
export interface ServiceConnections {
  /** Infinity without a limit. */
  readonly max: number;
  open: number;
}

export class ConnectionPool {
  private readonly spec: ConnectionPoolSpec | undefined;
  private readonly service: ServiceConnections;
  private held: readonly ConnectionMeter[];
  private open = 0;
  /** The calls that hold a connection, and the functions that start those which wait for one. Oldest first. */
  private readonly holders = new Set<{ inspect?: InspectCall }>();
  private readonly waiting = new Set<() => void>();

  /** Without `spec`, each call opens a connection and closes it at its end. */
  constructor(spec: ConnectionPoolSpec | undefined, service: ServiceConnections, held: readonly ConnectionMeter[]) {
    this.held = held;
    this.spec = spec;
    this.service = service;
  }

  /** The caller has stopped. */
  close(): void {
    this.service.open -= this.open;
    this.open = 0;
    for (const each of this.held) each.change(-this.holders.size);
    this.held = [];
  }

  call(send: SendCall, host: PolicyHost, request: EgressCall, done: EgressDone): InspectCall {
    const { spec, service } = this;
    if (this.holders.size < this.open && this.waiting.size === 0) return this.hold(send, request, done);
    if (spec !== undefined && this.open >= spec.max) return this.wait(send, host, request, done, spec);
    if (service.open >= service.max) return refuse(host, 'connection-limit', done, this.inspectOldest());
    service.open++;
    this.open++;
    return this.hold(send, request, done);
  }

  private hold(send: SendCall, request: EgressCall, done: EgressDone): InspectCall {
    const holder: { inspect?: InspectCall } = {};
    this.holders.add(holder);
    for (const each of this.held) each.change(1);
    const release = (): void => {
      this.holders.delete(holder);
      for (const each of this.held) each.change(-1);
      if (this.spec === undefined) {
        this.service.open--;
        this.open--;
      }
      this.startWaiting();
    };
    const inspect = send(request, (ok, failure, end) => {
      const keeper = ok ? request.holder : undefined;
      // Before `done`, whose next call must not overtake those that wait.
      if (keeper === undefined) release();
      else {
        holder.inspect = () => keeper.inspect();
        keeper.onEnd(release);
      }
      done(ok, failure, end);
    });
    holder.inspect ??= inspect;
    return inspect;
  }

  private startWaiting(): void {
    for (const start of this.waiting) {
      if (this.holders.size >= this.open) return;
      this.waiting.delete(start);
      start();
    }
  }

  private wait(
    send: SendCall,
    host: PolicyHost,
    request: EgressCall,
    done: EgressDone,
    spec: ConnectionPoolSpec,
  ): InspectCall {
    const { timers, simulatedClock } = host;
    const since = simulatedClock.now;
    const askedAt = timers.now();
    let inspect: InspectCall = () => host.evidence('no-connection', since, this.inspectOldest());
    const giveUp = (): void => {
      this.waiting.delete(start);
      done(false, inspect(), { reason: 'timeout', isUnknown: false });
    };
    const timer = timers.after(Math.min(spec.timeout, request.timeout), giveUp);
    const start = (): void => {
      const waited = timers.now() - askedAt;
      const timeout = request.timeout - waited;
      // Its timer is due at this very moment.
      if (timeout <= 0) return;
      timers.cancel(timer);
      // A call that times out is charged to the pool if it has spent most of its time here.
      const blame = (failure: CallFailure | undefined): CallFailure | undefined =>
        waited > timeout ? host.evidence('no-connection', since, failure) : failure;
      const inFlight = this.hold(send, { ...request, timeout }, (ok, failure, end) =>
        done(ok, !ok && timers.now() - askedAt >= request.timeout ? blame(failure) : failure, end),
      );
      inspect = () => blame(inFlight());
    };
    this.waiting.add(start);
    return () => inspect();
  }

  private inspectOldest(): CallFailure | undefined {
    const [oldest] = this.holders;
    return oldest?.inspect?.();
  }
}
