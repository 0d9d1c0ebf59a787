/**
 * The health checks of a proxy in front of a store, as HAProxy makes them in front of Patroni. A replica passes if it answers with the
 * wanted role, and the healthy replicas get new connections in turn.
 *
 * A proxy that starts with the simulation begins with the right view. One that restarts takes every replica for healthy until its first
 * failed check (HAProxy, `init-state up`).
 */
import { responseBytes, roleCheck, type ServingRole } from '../../../algorithms/client-library/store-messages.ts';
import type { Environment, ProcessId, TimerId } from '../../../algorithms/environment.ts';
import { firstId } from '../../../algorithms/incarnation.ts';
import type { ConnectionAttempt } from '../../../algorithms/retry/call-policy.ts';
import type { Micros } from '../../../core/time.ts';
import type { ProxyRole, StoreProxySpec } from '../../../engine/service-runtime/calls/store-routes.ts';
import {
  closeCheck,
  connectTimeoutOf,
  countCheck,
  createHealthChecks,
  type HealthChecks,
} from '../../../engine/service-runtime/health-checks/health-checks.ts';
import { ServerChecks } from '../../../engine/service-runtime/health-checks/server-checks.ts';
import type { ReplicaLocator, StoreRoutes } from './store-routes.ts';

/** Above the timers of the client library, which number its operations in flight. */
export const FIRST_CHECK_TIMER: TimerId = 1 << 30;

const PASSING: Readonly<Record<ProxyRole, readonly ServingRole[]>> = {
  primary: ['primary'],
  replicas: ['replica'],
  all: ['primary', 'replica'],
};

export interface CheckedStore {
  readonly replicas: readonly ProcessId[];
  readonly routes: StoreRoutes;
  connect(replica: ProcessId, timeout: Micros): ConnectionAttempt;
  /** Ends the proxy's connections to a replica. */
  closeConnections(replica: ProcessId): void;
}

export class RoleChecks implements ReplicaLocator {
  private readonly schedule: ServerChecks;
  private readonly store: CheckedStore;
  private readonly passing: readonly ServingRole[];
  private readonly checks: HealthChecks;
  /** Until the store has its first primary. */
  private isBooting: boolean;
  private turn = 0;
  private phase = 0;

  constructor(environment: Environment, { forwardTo, healthChecks }: StoreProxySpec, store: CheckedStore) {
    const { replicas } = store;
    this.store = store;
    this.passing = PASSING[forwardTo];
    this.checks = createHealthChecks(healthChecks, replicas.length, firstId(environment));
    this.checks.against.fill(healthChecks.unhealthyAfter - 1);
    this.isBooting = !environment.incarnation;
    const servers = {
      isListed: () => true,
      connect: (index: number, timeout: Micros) => store.connect(replicas[index], timeout),
      ask: (index: number, id: number) => environment.send(replicas[index], roleCheck(id), responseBytes(0)),
      count: (index: number, passed: boolean) => this.count(index, passed),
    };
    this.schedule = new ServerChecks(environment, this.checks, servers, FIRST_CHECK_TIMER);
  }

  /** `phase` is in [0, 1). */
  start(phase: number): void {
    this.phase = phase;
    this.schedule.start(phase);
  }

  timeout(timer: TimerId): void {
    this.schedule.timeout(timer);
    if (this.isBooting) this.adoptRoles();
  }

  /** A broken connection has the role `none` and no `id`: it fails the check in flight. */
  answered(replica: ProcessId, role: ServingRole, id?: number): void {
    const index = this.store.replicas.indexOf(replica);
    if (closeCheck(this.checks, index, id)) this.schedule.end(index, this.passing.includes(role));
    if (this.isBooting) this.adoptRoles();
  }

  locate(): ProcessId {
    if (this.isBooting) this.adoptRoles();
    const { replicas } = this.store;
    for (let tried = 0; tried < replicas.length; tried++) {
      this.turn = (this.turn + 1) % replicas.length;
      if (this.checks.unhealthy[this.turn] === 0) return replicas[this.turn];
    }
    return -1;
  }

  isSettled(): boolean {
    const { against, unhealthy } = this.checks;
    return this.store.replicas.every(
      (replica, i) => against[i] === 0 && (unhealthy[i] === 0) === this.wouldPass(replica),
    );
  }

  private wouldPass(replica: ProcessId): boolean {
    const { store } = this;
    const hasRole = this.checks.spec.connectOnly === true || this.passing.includes(store.routes.roleOf(replica));
    return hasRole && store.connect(replica, connectTimeoutOf(this.checks.spec)) === 'accepted';
  }

  private count(index: number, passed: boolean): void {
    if (this.isBooting) return;
    if (countCheck(this.checks, index, passed) && !passed && this.checks.spec.closeConnections)
      this.store.closeConnections(this.store.replicas[index]);
  }

  private adoptRoles(): void {
    const { replicas, routes } = this.store;
    this.checks.against.fill(0);
    this.checks.unhealthy.set(replicas.map((replica) => (this.wouldPass(replica) ? 0 : 1)));
    this.isBooting = !replicas.some((replica) => routes.roleOf(replica) === 'primary');
    // The replicas have been unhealthy since long before the run, so their next checks are anywhere in that interval.
    if (!this.isBooting && this.checks.spec.everyWhileUnhealthy !== undefined) this.schedule.start(this.phase);
  }
}
