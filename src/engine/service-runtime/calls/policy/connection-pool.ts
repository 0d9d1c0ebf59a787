/**
 * The connections of one caller to one service. A call holds a connection until it ends or times out, or with `holder` until
 * its request ends. A bounded pool keeps idle connections open until its caller stops. Opening one takes no time, unless the client
 * library makes a handshake for it (`pool-place.ts`).
 */

import type { ConnectionPoolSpec } from '../../../../algorithms/retry/call-policy.ts';
import type { CallFailure } from '../../../kernel/observations/call-failure.ts';
import type { EgressCall, EgressDone } from '../../egress.ts';
import type { ConnectionMeter } from './limit-use.ts';
import { type InspectCall, type PolicyHost, refuse, type SendCall } from './policy-layer.ts';
import { PoolPlace } from './pool-place.ts';

/** The connections of all callers to one service. */
export interface ServiceConnections {
  /** Infinity without a limit. */
  readonly max: number;
  open: number;
}

/** The client library of one of the calls that share a pool. */
export interface PoolUser {
  readonly send: SendCall;
  readonly host: PolicyHost;
  /** See `Egress.opensConnections`. */
  readonly opensConnections: boolean;
}

export class ConnectionPool {
  private readonly spec: ConnectionPoolSpec | undefined;
  private readonly service: ServiceConnections;
  private held: readonly ConnectionMeter[];
  /** The places that have been used so far. Each counts as a connection of the service. */
  private places = 0;
  /** The free places whose connection a client library has opened. Calls take those first. */
  private idle = 0;
  /** The places in use, and the functions that start the calls which wait for one. Oldest first. */
  private readonly taken = new Set<PoolPlace>();
  private readonly waiting = new Set<() => void>();

  /** Without `spec`, each call opens a connection and closes it at its end. */
  constructor(spec: ConnectionPoolSpec | undefined, service: ServiceConnections, held: readonly ConnectionMeter[]) {
    this.held = held;
    this.spec = spec;
    this.service = service;
  }

  /** The caller has stopped. */
  close(): void {
    this.service.open -= this.places;
    this.places = 0;
    for (const each of this.held) each.change(-this.taken.size);
    this.held = [];
  }

  call(library: PoolUser, request: EgressCall, done: EgressDone): InspectCall {
    const { spec, service } = this;
    if (this.taken.size < this.places && this.waiting.size === 0) return this.hold(library, request, done);
    if (spec !== undefined && this.places >= spec.max) return this.wait(library, request, done, spec);
    if (service.open >= service.max) return refuse(library.host, 'connection-limit', done, this.inspectOldest());
    service.open++;
    this.places++;
    return this.hold(library, request, done);
  }

  private hold({ send, host, opensConnections }: PoolUser, request: EgressCall, done: EgressDone): InspectCall {
    const isOpen = this.idle > 0;
    if (isOpen) this.idle--;
    const place = new PoolPlace(isOpen, host.timers, this.free);
    this.taken.add(place);
    for (const each of this.held) each.change(1);
    const inspect = send(opensConnections ? { ...request, place } : request, (ok, failure, end) => {
      const keeper = ok ? request.holder : undefined;
      // Before `done`, whose next call must not overtake those that wait.
      if (keeper === undefined) place.release();
      else {
        place.inspect = () => keeper.inspect();
        keeper.onEnd(() => place.release());
      }
      done(ok, failure, end);
    });
    place.inspect ??= inspect;
    return inspect;
  }

  private readonly free = (place: PoolPlace): void => {
    this.taken.delete(place);
    if (place.isOpen) this.idle++;
    for (const each of this.held) each.change(-1);
    if (this.spec === undefined) {
      this.service.open--;
      this.places--;
    }
    this.startWaiting();
  };

  private startWaiting(): void {
    for (const start of this.waiting) {
      if (this.taken.size >= this.places) return;
      this.waiting.delete(start);
      start();
    }
  }

  private wait(library: PoolUser, request: EgressCall, done: EgressDone, spec: ConnectionPoolSpec): InspectCall {
    const { host } = library;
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
      const inFlight = this.hold(library, { ...request, timeout }, (ok, failure, end) =>
        done(ok, !ok && timers.now() - askedAt >= request.timeout ? blame(failure) : failure, end),
      );
      inspect = () => blame(inFlight());
    };
    this.waiting.add(start);
    return () => inspect();
  }

  private inspectOldest(): CallFailure | undefined {
    const [oldest] = this.taken;
    return oldest?.inspect?.();
  }
}
