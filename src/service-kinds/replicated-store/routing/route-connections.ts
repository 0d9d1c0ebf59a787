/** Gives each attempt through a name or a proxy its replica and its connection, and the handshake for which it has to wait. */
import type { RouteChoice } from '../../../algorithms/client-library/client-library.ts';
import type { Environment, ProcessId } from '../../../algorithms/environment.ts';
import { OpenConnections } from '../../../algorithms/retry/open-connections.ts';
import { type PersistentConnection, PersistentConnections } from '../../../algorithms/retry/persistent-connections.ts';
import type { PooledConnection } from '../../../algorithms/retry/pooled-connection.ts';
import { hasPooledHandshakes } from '../../../engine/service-runtime/calls/store-routes.ts';
import { PooledHandshakes } from './pooled-handshakes.ts';
import type { RoutePlan } from './routed-caller.ts';
import type { ReplicaLocator } from './store-routes.ts';

/** See `Egress.opensConnections`. A `streamTimeout` of the topology gives a call a shared connection too. */
export const opensConnections = ({ call, connectionUse }: Pick<RoutePlan, 'call' | 'connectionUse'>): boolean =>
  hasPooledHandshakes(call) && (connectionUse !== 'shared' || call.persistentConnections !== undefined);

export class RouteConnections {
  /** Undefined without a bounded connection pool. */
  readonly handshakes: PooledHandshakes | undefined;
  private readonly environment: Environment;
  private readonly locator: ReplicaLocator;
  /** Undefined if the driver is taken to have an idle connection for every attempt. */
  private readonly open: OpenConnections | undefined;
  private readonly persistent: PersistentConnections | undefined;

  constructor(environment: Environment, plan: RoutePlan, locator: ReplicaLocator) {
    const { call, connectionUse, sendSyn, random } = plan;
    const { connectTimeout, persistentConnections } = call;
    const hasHandshakes = connectionUse === 'shared' || connectTimeout !== undefined;
    this.environment = environment;
    this.locator = locator;
    this.handshakes = opensConnections(plan) ? new PooledHandshakes(sendSyn, connectTimeout) : undefined;
    this.open = hasHandshakes ? new OpenConnections(connectionUse, connectTimeout, sendSyn) : undefined;
    this.persistent =
      persistentConnections &&
      new PersistentConnections(persistentConnections, environment.incarnation ? undefined : random);
  }

  /** See `ReplicaRoute.next`. */
  next(place: PooledConnection | undefined): RouteChoice | undefined {
    const now = this.environment.now();
    if (this.persistent !== undefined) {
      const connection = this.persistent.take(now, () => this.locator.locate());
      return connection && this.onPersistent(connection, place);
    }
    const replica = this.locator.locate();
    if (replica < 0) return undefined;
    if (place !== undefined) return this.handshakes?.choose(replica, place, now);
    return { replica, handshake: this.open?.take(replica, now), connected: () => this.open?.opened(replica) };
  }

  closeAllTo(replica: ProcessId): void {
    this.open?.closeAllTo(replica);
    this.persistent?.closeAllTo(replica);
  }

  private onPersistent(connection: PersistentConnection, place: PooledConnection | undefined): RouteChoice {
    const { server: replica } = connection;
    const now = this.environment.now();
    return {
      replica,
      handshake:
        place === undefined
          ? this.open?.take(replica, now, connection)
          : this.handshakes?.open(replica, place, connection, now),
      connected: () => this.open?.opened(replica, connection),
      failed: (condition) => this.persistent?.failed(connection, condition),
    };
  }
}
