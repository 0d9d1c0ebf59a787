/** A store's side of its clients: creates their client library, and tells them when a replica is about to shut down. */

import type { ClientPlan } from '../../algorithms/client-library/client-library.ts';
import { type ClientFactory, clientFactory, clientLibraries } from '../../algorithms/client-library/registry.ts';
import { ROLE_CHECK_KINDS, responseBytes, SHUTDOWN_NOTICE } from '../../algorithms/client-library/store-messages.ts';
import type { ProcessId } from '../../algorithms/environment.ts';
import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import type { CallPolicy, ConnectionAttempt, SharedConnectionSpec } from '../../algorithms/retry/call-policy.ts';
import type { AlgorithmChoice } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { Cluster } from '../../engine/cluster/cluster.ts';
import type { ConnectionPlan } from '../../engine/cluster/network/endpoint.ts';
import type { Topology } from '../../engine/cluster/topology.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import { policyMetersOf } from '../../engine/measure/policy-metrics.ts';
import { connectionPlanOf } from '../../engine/service-runtime/calls/connection-plan.ts';
import { hasRoute } from '../../engine/service-runtime/calls/store-routes.ts';
import { tryConnection } from '../../engine/service-runtime/calls/try-connection.ts';
import type { CallSpec } from '../../engine/service-runtime/egress.ts';
import type { BaseSpec } from '../../engine/service-runtime/service.ts';
import { CallerConnections } from './caller-connections.ts';
import { entryPointsOf } from './entry-points.ts';
import type { ReplicaControl } from './reconfiguration/reconfigure.ts';
import type { ReplicaSet, StoreContext } from './replica-set.ts';
import type { HostedSchemeReplica } from './scheme-replica.ts';

type StoreCall = CallPolicy & Pick<CallSpec, 'dns' | 'proxy'>;

export interface StoreClients {
  /** Creates one incarnation of the store's client library on any machine. */
  readonly createClient: ClientFactory;
  /** What becomes of a new connection from a node to a replica now. */
  connect(from: NodeId, replica: ProcessId, timeout?: Micros): ConnectionAttempt;
  readonly callers: CallerConnections;
  /** The steps of an orderly stop of a running replica. */
  readonly shutdown: Pick<ReplicaControl, 'dismiss' | 'announce'>;
}

export const connectToReplica = (
  cluster: Cluster,
  from: NodeId,
  replica: ProcessId,
  timeout?: Micros,
): ConnectionAttempt =>
  tryConnection(cluster, from, cluster.nodeOf(replica), cluster.processAt(replica) !== undefined, timeout);

/** The call's own `sharedConnection`, or else that of the library. A call through a name or a proxy does not use the library's. */
function sharedConnectionOf(library: AlgorithmChoice | undefined, call: StoreCall): SharedConnectionSpec | undefined {
  if (library === undefined || hasRoute(call) || call.sharedConnection?.timeout !== undefined)
    return call.sharedConnection;
  return clientLibraries.get(library.name)?.sharedConnection?.(library.options) ?? call.sharedConnection;
}

/** A client library that may rely on the order of its messages connects like a peer, unless the call has a `sharedConnection`. */
export function storeConnections(
  { clientLibrary }: BaseSpec & { readonly clientLibrary?: AlgorithmChoice },
  call: StoreCall,
  topology: Topology,
): ConnectionPlan | undefined {
  const checks = call.proxy && { kinds: ROLE_CHECK_KINDS, waitMax: call.proxy.healthChecks.timeout };
  const plan = connectionPlanOf(
    { ...call, sharedConnection: sharedConnectionOf(clientLibrary, call) },
    topology,
    checks,
  );
  const needsOrder = clientLibrary !== undefined && !clientLibraries.get(clientLibrary.name)?.hasIndependentRequests;
  return needsOrder && plan?.kind === 'separate' ? undefined : plan;
}

/** The replicas in the client's zone. */
export function replicasNear(cluster: Cluster, client: ProcessId, replicas: readonly ProcessId[]): ProcessId[] {
  const zoneOf = (process: ProcessId): string => cluster.topology.nodes[cluster.nodeOf(process)].zone;
  return replicas.filter((replica) => zoneOf(replica) === zoneOf(client));
}

/** Throws a RangeError for an unknown client library. */
export function storeClients(context: StoreContext, replicas: ReplicaSet): StoreClients {
  const { cluster, spec } = context;
  const recorder = policyMetersOf(context.kernel).recorderOf(spec.shard?.store ?? spec.name);
  const createLibrary = clientFactory(spec.clientLibrary, recorder);
  const scheme = replicationSchemes.get(spec.consensus);
  const entryPoints = entryPointsOf(spec);
  const clients = new Set<ProcessId>();
  const schemeReplicaOn = (node: NodeId) => replicas.on(node) as HostedSchemeReplica | undefined;
  const isStandby = (node: NodeId): boolean =>
    !replicas.started.has(node) || replicas.shuttingDown.has(node) || spec.spares.includes(node);
  const connect: StoreClients['connect'] = (from, replica, timeout) =>
    connectToReplica(cluster, from, replica, timeout);
  const callers = new CallerConnections(context, replicas);
  const nameOf = (replica: ProcessId): string => cluster.topology.nodes[cluster.nodeOf(replica)].name;
  const completePlan = (self: ProcessId, plan: ClientPlan): ClientPlan => {
    const standby = plan.replicas.filter((replica) => isStandby(cluster.nodeOf(replica)));
    const isForwarded = spec.forwarding !== undefined && plan.followsRedirects !== true;
    const connectionsChanged = (): void => callers.changed(self);
    const own: ClientPlan = Object.assign({}, plan, { standby, isForwarded, nameOf, connectionsChanged });
    if ((plan.retry.on ?? plan.retry.backoffAfter) !== undefined)
      Object.assign(own, { connect: (replica: ProcessId) => connect(cluster.nodeOf(self), replica) });
    // The leader of a consensus group answers everything, so a caller that needs fresh values may keep to it.
    const keepsToLeader = scheme === undefined && !isForwarded && (plan.entryPoints ?? entryPoints) === 'one';
    if (keepsToLeader || plan.route !== undefined) return own;
    return Object.assign(own, { entryPoints, near: replicasNear(cluster, self, plan.replicas) });
  };
  return {
    connect,
    callers,
    createClient(environment, plan, observer) {
      const { self } = environment;
      clients.add(self);
      if (plan.followsRedirects) replicas.redirected.add(self);
      const client = createLibrary(environment, completePlan(self, plan), observer);
      callers.watch(self, client);
      return client;
    },
    shutdown: {
      dismiss: scheme && ((node) => schemeReplicaOn(node)?.leave?.()),
      announce(node) {
        if (replicas.shuttingDown.has(node) || replicas.on(node) === undefined) return;
        replicas.shuttingDown.add(node);
        if (scheme !== undefined) schemeReplicaOn(node)?.beginShutdown();
        for (const client of clients) replicas.environments.get(node)?.send(client, SHUTDOWN_NOTICE, responseBytes(0));
      },
    },
  };
}
