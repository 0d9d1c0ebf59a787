/** The client library of a store behind a name or a proxy, with the connections of its call. */
import type { ClientPlan, ReplicaRoute } from '../../../algorithms/client-library/client-library.ts';
import { isRoleAnswer } from '../../../algorithms/client-library/store-messages.ts';
import type { Environment, ProcessId } from '../../../algorithms/environment.ts';
import type { SendSyn } from '../../../algorithms/retry/handshake.ts';
import type { ConnectionUse } from '../../../algorithms/retry/open-connections.ts';
import type { RandomStream } from '../../../core/random/random-stream.ts';
import type { Micros } from '../../../core/time.ts';
import type { CallFailure } from '../../../engine/kernel/observations/call-failure.ts';
import type { CallerSite } from '../../../engine/service-runtime/egress.ts';
import type { ReplicatedStore } from '../replicated-store.ts';
import type { StoreCaller } from '../store-caller.ts';
import { primaryName } from './primary-name.ts';
import { FIRST_CHECK_TIMER, RoleChecks } from './role-checks.ts';
import { RouteConnections } from './route-connections.ts';

export interface RoutePlan extends Pick<CallerSite, 'call' | 'node'> {
  readonly store: Pick<ReplicatedStore, 'processes' | 'connect' | 'routes'>;
  readonly simulatedClock: { readonly now: Micros };
  readonly random: RandomStream;
  readonly connectionUse: ConnectionUse;
  readonly sendSyn: SendSyn;
  /** Whether the caller's machine is up and not paused. */
  isRunning(): boolean;
}

export interface RoutedCaller extends StoreCaller {
  /** See `CallFailure.misrouted`. `asked`: where the route sent the last attempt. */
  misrouting(asked: ProcessId | undefined): CallFailure['misrouted'];
  /** The process has ended. */
  end(): void;
}

/** For one incarnation. `createCaller` creates the client library with these additions to its plan. */
export function createRoutedCaller(
  environment: Environment,
  plan: RoutePlan,
  createCaller: (more: Pick<ClientPlan, 'route' | 'connect'>) => StoreCaller,
): RoutedCaller {
  const { call, node, store, simulatedClock, random, isRunning } = plan;
  const { processes: replicas, routes } = store;
  const connect = (replica: ProcessId, timeout?: Micros) => store.connect(node, replica, timeout);
  const disconnect = (replica: ProcessId): void => {
    connections.closeAllTo(replica);
    client.disconnected?.(replica);
  };
  const closeConnections = (replica: ProcessId): void => {
    disconnect(replica);
    connections.handshakes?.abortAllTo(replica);
  };
  const phase = random();
  const checks = call.proxy && new RoleChecks(environment, call.proxy, { replicas, routes, connect, closeConnections });
  const locator = checks ?? primaryName(call.dns!, routes.promotions, simulatedClock, phase);
  const connections = new RouteConnections(environment, plan, locator);
  const next: ReplicaRoute['next'] = (place) => connections.next(place);
  const caller = createCaller({ route: { connectTimeout: call.connectTimeout, next }, connect });
  const { client } = caller;
  // While the name points to a silent replica, calls fail whether or not handshakes have their places.
  const isOutage = (replica: ProcessId): boolean =>
    checks === undefined && locator.locate() === replica && connect(replica) === 'unanswered';
  const hasFollowed = (): boolean => locator.isSettled() && (connections.handshakes?.replicas() ?? []).every(isOutage);
  const watched = { isSettled: () => !isRunning() || hasFollowed() };
  routes.callers.add(watched);
  return {
    call: caller.call,
    client: {
      ...client,
      start: () => checks?.start(phase),
      receive: (from, message) =>
        isRoleAnswer(message) ? checks?.answered(from, message.role, message.id) : client.receive(from, message),
      timeout: (timer) => (timer >= FIRST_CHECK_TIMER ? checks?.timeout(timer) : client.timeout(timer)),
      disconnected(peer) {
        disconnect(peer);
        checks?.answered(peer, 'none');
      },
    },
    misrouting(asked) {
      const primary = routes.promotions.at(-1)?.primary;
      const wantsPrimary = (call.proxy?.forwardTo ?? 'primary') === 'primary';
      if (asked === undefined) return {};
      return wantsPrimary && asked !== primary ? { movedAt: routes.movedAt() } : undefined;
    },
    end: () => routes.callers.delete(watched),
  };
}
