/**
 * Assembles a replicated store. `replica-set.ts` has its processes, `store-clients.ts` its side of the clients, and
 * `operated-store.ts` and `reconfiguration/` its admin operations.
 */

import type { StoreRequest } from '../../algorithms/client-library/store-messages.ts';
import type { ConsensusStatus, Quiescence } from '../../algorithms/consensus/consensus.ts';
import { readNumbers } from '../../algorithms/consensus/votes.ts';
import type { ProcessId } from '../../algorithms/environment.ts';
import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import type { SchemeReplica } from '../../algorithms/replication/replication.ts';
import type { Value } from '../../algorithms/state-machine/key-value-command.ts';
import type { Micros } from '../../core/time.ts';
import type { World } from '../../engine/cluster/cluster.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import { operatedStore } from './operated-store.ts';
import { type ReconfigurationOperation, scheduleReconfigurations } from './reconfiguration/reconfigure.ts';
import { ReplicaSet, type StoreContext } from './replica-set.ts';
import { StoreRoutes } from './routing/store-routes.ts';
import { type SingleOperation, type StoreOperator, scheduleOperations } from './schedule-operations.ts';
import type { HostedSchemeReplica } from './scheme-replica.ts';
import type { SkippedUpdateLog } from './skipped-updates.ts';
import { type StoreClients, storeClients } from './store-clients.ts';
import type { StoreDisks } from './store-disks.ts';
import type { StoreReplica } from './store-replica.ts';
import type { ReplicatedStoreSpec, ServiceOperation } from './store-spec.ts';
import { createStoreVersions, type StoreVersions } from './store-versions.ts';

/** The store as clients, faults and observers see it. It is also a `ServiceView` (engine/faults/world.ts). */
export interface ReplicatedStore extends StoreClients {
  readonly name: string;
  readonly spec: ReplicatedStoreSpec;
  /** See `ReplicationConfig.hashSalt`. */
  readonly hashSalt: number;
  /** The processes that clients may ask, in the order of `replicas`. */
  readonly processes: readonly ProcessId[];
  replicas(): readonly NodeId[];
  /** The node of the running leader of the highest term, if any. */
  leader(): NodeId | undefined;
  /** See `votesByNode`. */
  readonly votes: ((node: NodeId) => number) | undefined;
  /** undefined while the node is down or hosts no replica. */
  status(node: NodeId): ConsensusStatus | undefined;
  /** Whether the running replica on that node is quiescent, see `Consensus.quiescence`. */
  quiescence(node: NodeId): Quiescence | undefined;
  /** False while a Sentinel suspects the leader, or waits before its next failover. */
  areSentinelsIdle(): boolean;
  /** The process of the replica on that node. Throws a RangeError if it hosts none. */
  processOn(node: NodeId): ProcessId;
  /** Whether the node's replica should run: not before a reconfiguration needs it, nor after it has left. */
  isStarted(node: NodeId): boolean;
  /** Absent if all replicas always run the same version of the protocol. */
  readonly versions?: StoreVersions;
  /** Issues an admin operation in addition to those of the scenario. */
  readonly order: StoreOperator['order'];
  /** What the running replica on that node waits for, see `Consensus.awaiting`. */
  awaiting(node: NodeId, name: (process: ProcessId) => string): string | undefined;
  /** Client requests that running replicas have accepted and not answered. */
  pending(): number;
  /** Those requests, at the leader and at the replicas that are connected to it. For a scheme, see `Guarantees.answers`. */
  unanswered(): readonly { readonly node: NodeId; readonly request: Pick<StoreRequest, 'command'> }[];
  /** See `StoreOperator.outstanding`. Also undefined while a replica is unreachable, since the change may need it. */
  readonly outstanding: StoreOperator['outstanding'];
  /** See `ReplicationScheme.left`; absent if the scheme lacks it. Replicas that are down count with their last state. `node`: only its replica. */
  readonly left?: (key: string, node?: NodeId) => Value;
  /** The wall clock of the replica on that node; undefined before its first start. */
  wallClock(node: NodeId): Micros | undefined;
  /**
   * For a replication scheme that reports it: two running, connected replicas that disagree about a key, although there has been no
   * write for `quiet`.
   */
  disputed(quiet: Micros): StoreDispute | undefined;
  /** Nodes of the replicas that could have applied everything up to `index` and have not, see `laggingReplicas`. */
  behind(index: number): readonly NodeId[];
  readonly disks: StoreDisks;
  readonly routes: StoreRoutes;
  /** The writes that fell into skipped time. */
  readonly skippedUpdates: SkippedUpdateLog;
}

export interface StoreDispute {
  readonly key: string;
  readonly between: readonly NodeId[];
}

/** How many votes the replica on a node has; undefined where the options give each of them one. */
export function votesByNode({ options, voters }: ReplicatedStoreSpec): ((node: NodeId) => number) | undefined {
  const votes = readNumbers(String(options.votes ?? ''));
  return votes.length === 0 ? undefined : (node) => votes[voters.indexOf(node)] ?? 1;
}

/**
 * Call before `cluster.boot`. Throws a RangeError for an unknown protocol, scheme, state machine or client library, and for an admin
 * operation on a node without a replica.
 *
 * @param configurationNode The node of a scheme's configuration service, if it has one of its own.
 * @param storeOf Finds the other stores once all are installed.
 * @param laterVersions The protocol versions that maintenance installs, see `createStoreVersions`.
 */
export function installReplicatedStore(
  { cluster, kernel, trace }: World,
  spec: ReplicatedStoreSpec,
  seed: number,
  configurationNode?: NodeId,
  storeOf?: (name: string) => ReplicatedStore,
  laterVersions: readonly string[] = [],
  machineOn?: StoreContext['machineOn'],
): ReplicatedStore {
  const versions = createStoreVersions(kernel, trace, spec, laterVersions);
  const context: StoreContext = { cluster, kernel, trace, spec, seed, versions, machineOn };
  const replicas = new ReplicaSet(context, configurationNode, storeOf);
  const { nodes, processes, started } = replicas;
  const operator = scheduleOperations(kernel, spec.operations.filter(isSingle), operatedStore(context, replicas));
  const isAlive = (process: ProcessId): boolean => replicas.at(processes.indexOf(process)) !== undefined;

  const store: ReplicatedStore = {
    name: spec.name,
    spec,
    hashSalt: replicas.members.hashSalt,
    processes,
    votes: votesByNode(spec),
    ...(versions === undefined ? {} : { versions }),
    ...storeClients(context, replicas),
    ...schemeChecks(context, replicas),
    disks: replicas.disks,
    routes: new StoreRoutes(context, replicas),
    skippedUpdates: replicas.skippedUpdates,
    replicas: () => nodes,
    leader: () => replicas.leader(),
    status: (node) => replicas.on(node)?.status(),
    quiescence: (node) => replicas.on(node)?.quiescence(isAlive),
    areSentinelsIdle: () => replicas.areSentinelsIdle(),
    processOn: (node) => replicas.processOn(node),
    isStarted: (node) => started.has(node),
    order: operator.order,
    awaiting: (node, name) => replicas.on(node)?.awaiting?.(name),
    pending: () => nodes.reduce((sum, _, i) => sum + (replicas.at(i)?.pending() ?? 0), 0),
    unanswered: () =>
      replicas.connectedToLeader().flatMap((node) => {
        const replica = replicas.on(node) as StoreReplica | HostedSchemeReplica;
        return replica.unanswered().map((request) => ({ node, request }));
      }),
    outstanding(dueBy) {
      const change = operator.outstanding(dueBy);
      return change !== undefined && replicas.connectedToLeader().length === started.size ? change : undefined;
    },
    behind: (index) => laggingReplicas(store, cluster.connected, index),
  };
  scheduleReconfigurations({ cluster, kernel, trace }, spec.operations.filter(isReconfiguration), store, {
    start: (node) => replicas.start(node),
    stop: (node) => replicas.stop(node),
    ...store.shutdown,
  });
  return store;
}

/** What checkers may ask about the data of a replication scheme. */
function schemeChecks(
  { cluster, spec }: StoreContext,
  replicas: ReplicaSet,
): Pick<ReplicatedStore, 'left' | 'wallClock' | 'disputed'> {
  const { nodes } = replicas;
  const scheme = replicationSchemes.get(spec.consensus);
  const left = scheme?.left;
  const equalWithin = scheme?.equalWithin?.(spec.options, nodes.length) ?? Number.POSITIVE_INFINITY;
  const latestOn = (node?: NodeId): SchemeReplica[] =>
    node === undefined ? [...replicas.latest.values()] : [replicas.latest.get(node) ?? []].flat();
  return {
    ...(left === undefined ? {} : { left: (key: string, node?: NodeId) => left(latestOn(node), key) }),
    wallClock: (node) => replicas.environments.get(node)?.wallClock(),
    disputed(quiet) {
      if (quiet < equalWithin) return undefined;
      const found = scheme?.disputed?.(
        spec.options,
        nodes.map((_, i) => replicas.at(i) as SchemeReplica | undefined),
        (a, b) => cluster.connected(nodes[a], nodes[b]) && cluster.connected(nodes[b], nodes[a]),
        replicas.members.domains,
        replicas.members.hashSalt,
      );
      return found && { key: found.key, between: found.between.map((index) => nodes[index]) };
    },
  };
}

const isReconfiguration = (operation: ServiceOperation): operation is ReconfigurationOperation =>
  operation.type === 'run-on';
const isSingle = (operation: ServiceOperation): operation is SingleOperation => !isReconfiguration(operation);

/**
 * The members that have not applied everything up to `index`, although they run and are connected to the leader in both
 * directions. Empty while there is no leader. `connected` tests one direction.
 */
export function laggingReplicas(
  store: Pick<ReplicatedStore, 'replicas' | 'leader' | 'status' | 'processOn'>,
  connected: (from: NodeId, to: NodeId) => boolean,
  index: number,
): NodeId[] {
  const leader = store.leader();
  const status = leader === undefined ? undefined : store.status(leader);
  if (leader === undefined || status === undefined) return [];
  const { voters, learners } = status.membership;
  const members = new Set([...voters, ...learners]);
  return store.replicas().filter((node) => {
    const applied = store.status(node)?.appliedIndex;
    const lags = applied !== undefined && applied < index && members.has(store.processOn(node));
    return lags && connected(leader, node) && connected(node, leader);
  });
}
