/**
 * Puts a replicated store onto a cluster: one process per node, voters first, then learners, spares and reserves. What they
 * run and what that publishes is said in `host-replica.ts`; what replicas report themselves (`protocol`) is published by the
 * cluster.
 */

import { type ClientFactory, clientFactory } from '../../algorithms/client-library/registry.ts';
import type { StoreRequest } from '../../algorithms/client-library/store-messages.ts';
import { responseBytes, SHUTDOWN_NOTICE } from '../../algorithms/client-library/store-messages.ts';
import type { Consensus, ConsensusStatus, LogPosition, Quiescence } from '../../algorithms/consensus/consensus.ts';
import { finalization } from '../../algorithms/consensus/versions/mixed-versions.ts';
import { readNumbers } from '../../algorithms/consensus/votes.ts';
import type { Environment, Message, ProcessId } from '../../algorithms/environment.ts';
import { createConfigurationService } from '../../algorithms/replication/configuration/configuration.ts';
import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import type { SchemeReplica } from '../../algorithms/replication/replication.ts';
import type { Value } from '../../algorithms/state-machine/key-value-command.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { Micros } from '../../core/time.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import { createConfigurationAgent } from './configuration-agent.ts';
import { medianRoundTrips } from './expected-latency.ts';
import { hostReplicas, messageCost, refuseRequest, type StoreMembers } from './host-replica.ts';
import {
  type ReconfigurationOperation,
  type ReplicaControl,
  scheduleReconfigurations,
} from './reconfiguration/reconfigure.ts';
import { type SingleOperation, type StoreOperator, scheduleOperations } from './schedule-operations.ts';
import type { HostedSchemeReplica } from './scheme-replica.ts';
import type { StoreReplica } from './store-replica.ts';
import type { ReplicatedStoreSpec, ServiceOperation } from './store-spec.ts';
import { createStoreVersions, type StoreVersions } from './store-versions.ts';

/** The store as clients, faults and observers know it. A `ServiceView` (faults/world.ts), too. */
export interface ReplicatedStore {
  readonly name: string;
  readonly spec: ReplicatedStoreSpec;
  /** Whom clients may ask, and whose nodes `replicas` gives, in the same order. */
  readonly processes: readonly ProcessId[];
  replicas(): readonly NodeId[];
  /** The node of the running leader of the highest term, if any. */
  leader(): NodeId | undefined;
  /** See `votesByNode`. */
  readonly votes: ((node: NodeId) => number) | undefined;
  /** undefined while the node is down or hosts no replica. */
  status(node: NodeId): ConsensusStatus | undefined;
  /** Whether the running replica on that node is at rest, see `Consensus.quiescence`. */
  quiescence(node: NodeId): Quiescence | undefined;
  /** The process of the replica on that node. RangeError if it hosts none. */
  processOn(node: NodeId): ProcessId;
  /** Whether its replica there is to run: not before an order needs it, nor after it has left. */
  isStarted(node: NodeId): boolean;
  /** Absent where all replicas always run the same version of the protocol. */
  readonly versions?: StoreVersions;
  /** Has the operator give an order besides those of the scenario. */
  readonly order: StoreOperator['order'];
  /** The steps of an orderly stop of a running replica. */
  readonly shutdown: Pick<ReplicaControl, 'dismiss' | 'announce'>;
  /** What the running replica on that node waits for, see `Consensus.awaiting`. */
  awaiting(node: NodeId, name: (process: ProcessId) => string): string | undefined;
  /** One life of its client library on some machine. */
  readonly createClient: ClientFactory;
  /** Client requests that running replicas have taken up and not answered. */
  pending(): number;
  /** Of a consensus protocol: those requests, at the leader and at replicas that hear it and are heard by it. */
  unanswered(): readonly { readonly node: NodeId; readonly request: StoreRequest }[];
  /** See `StoreOperator.outstanding`; undefined as well while some replica is away, which the change may need. */
  readonly outstanding: StoreOperator['outstanding'];
  /** Of a replication scheme that has it: see `ReplicationScheme.left`. Replicas that are down count with what they had. */
  readonly left?: (key: string) => Value;
  /**
   * Of a replication scheme that tells: two running replicas that hear each other and keep different things of a key, though nobody
   * has written for `quiet`.
   */
  disputed(quiet: Micros): StoreDispute | undefined;
  /** Nodes of the replicas that could have applied everything up to `index` and have not, see `laggingReplicas`. */
  behind(index: number): readonly NodeId[];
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
 * All of it before `cluster.boot`. RangeError for an unknown protocol, scheme, state machine or client library, or an order
 * for a node without a replica. `configurationNode`: where the configuration service of a scheme stands, if it has one of its
 * own; `storeOf`: finds the other stores once all are installed; `brought`: see `createStoreVersions`.
 */
export function installReplicatedStore(
  cluster: Cluster,
  kernel: Kernel,
  trace: Trace,
  spec: ReplicatedStoreSpec,
  seed: number,
  configurationNode?: NodeId,
  storeOf?: (name: string) => ReplicatedStore,
  brought: readonly string[] = [],
): ReplicatedStore {
  const createLibrary = clientFactory(spec.clientLibrary);
  const entryPoints = replicationSchemes.get(spec.consensus)?.entryPoints(spec.options);
  const { reserves = [] } = spec;
  const nodes = [...spec.voters, ...spec.learners, ...spec.spares, ...reserves];
  const names = new Map(cluster.topology.nodes.map(({ id, name }) => [id, name]));
  const versions = createStoreVersions(kernel, trace, spec, brought);
  const replicaOn = hostReplicas(kernel, trace, spec, () => placement, versions);
  /** Of a scheme, the last replica of each node, running or not: its disk is still there. */
  const latest = new Map<NodeId, SchemeReplica>();
  /** The store's client processes, and the nodes whose replica has announced a shutdown and not started again. */
  const callers = new Set<ProcessId>();
  const shutDown = new Set<NodeId>();
  const environments = new Map<NodeId, Environment<Message, unknown>>();
  const createOn = (node: NodeId): ReturnType<typeof replicaOn> => {
    const create = replicaOn(node);
    return (environment) => {
      const replica = create(environment);
      shutDown.delete(node);
      environments.set(node, environment);
      if ('request' in replica) latest.set(node, replica);
      return replica;
    };
  };

  const processes: readonly ProcessId[] = nodes.map((node) =>
    cluster.addProcess({
      name: `${spec.name}@${names.get(node)}`,
      service: spec.name,
      node,
      transport: spec.transport,
      create: createOn(node),
      cost: messageCost(spec, seed, `${spec.name}@${names.get(node)}`),
      queueLimit: spec.queueLimit,
      refuse: refuseRequest,
    }),
  );
  /** Nodes whose replica gave up, with nothing else that keeps them down. */
  const gaveUp = new Set<NodeId>();
  trace.subscribe('node', ({ node, change }) => {
    if (change === 'wipe') latest.delete(node);
    if (change === 'halt') gaveUp.add(node);
    else gaveUp.delete(node);
  });
  const agentBeside = (replica: ProcessId, node: NodeId): ProcessId =>
    cluster.addProcess({
      name: `${spec.name}/configuration@${names.get(node)}`,
      service: spec.name,
      node,
      transport: 'stream',
      create: (environment) =>
        createConfigurationAgent(environment, {
          ...{ name: spec.name, replicas: processes, beside: replica, seed },
          keeper: storeOf!(spec.configuration!),
        }),
    });
  const agents = spec.configuration === undefined ? [] : processes.map((each, i) => agentBeside(each, nodes[i]));
  const ownService =
    configurationNode === undefined
      ? undefined
      : cluster.addProcess({
          name: names.get(configurationNode) ?? `${spec.name}/configuration`,
          service: spec.name,
          node: configurationNode,
          transport: 'stream',
          create: (environment) => createConfigurationService(environment, processes),
        });
  const placement: StoreMembers = {
    roundTrip: medianRoundTrips(cluster),
    voters: processes.slice(0, spec.voters.length),
    domains: spec.voters.map((node) => cluster.topology.nodes[node]),
    learners: processes.slice(spec.voters.length, spec.voters.length + spec.learners.length),
    configurationService: (node) => agents[nodes.indexOf(node)] ?? ownService,
  };

  const replicaAt = (i: number): StoreReplica | SchemeReplica | undefined =>
    i >= 0 && cluster.isRunning(nodes[i])
      ? (cluster.processAt(processes[i]) as StoreReplica | SchemeReplica | undefined)
      : undefined;

  const leaderIndex = (): number => {
    let best = -1;
    let bestTerm = -1;
    for (let i = 0; i < nodes.length; i++) {
      const status = replicaAt(i)?.status();
      if (status?.role !== 'leader' || status.term <= bestTerm) continue;
      best = i;
      bestTerm = status.term;
    }
    return best;
  };

  const processOn = (node: NodeId): ProcessId => {
    const i = nodes.indexOf(node);
    if (i < 0) throw new RangeError(`${spec.name} has no replica on ${names.get(node) ?? `node ${node}`}`);
    return processes[i];
  };
  const alive = (process: ProcessId): boolean => replicaAt(processes.indexOf(process)) !== undefined;

  const leadingConsensus = (): Consensus | undefined => {
    const leader = replicaAt(leaderIndex());
    return leader !== undefined && 'consensus' in leader ? leader.consensus : undefined;
  };
  const operator = scheduleOperations(kernel, spec.operations.filter(isSingle), {
    leader: leadingConsensus,
    transferLeadership(to) {
      const leader = leadingConsensus();
      leader?.transferLeadership(to);
      const heir = replicaAt(processes.indexOf(to));
      if (heir === undefined || !('takeOver' in heir)) return leader !== undefined;
      heir.takeOver?.();
      return true;
    },
    processOn,
    restart(node, version) {
      if (version !== undefined) versions?.install(node, version);
      if (!cluster.isRunning(node) && !gaveUp.has(node)) return;
      cluster.stop(node);
      cluster.restart(node);
    },
    finalize: (version) => versions === undefined || finalize(versions, version),
  });

  /** Where it was last proposed to whoever leads. */
  let proposed: LogPosition | undefined;
  function finalize(known: StoreVersions, version: string): boolean {
    const leader = leadingConsensus();
    if (leader === undefined) return false;
    const { versions: seen, term } = leader.status();
    if (seen !== undefined && known.isAtLeast(seen.finalized, version)) {
      trace.publish({ kind: 'upgrade', time: kernel.now, service: spec.name, version, change: 'finalized' });
      return true;
    }
    const willRun = (process: ProcessId, i: number): string =>
      cluster.processAt(process) === undefined ? known.installed(nodes[i]) : known.runs(nodes[i]);
    const isEverywhere = processes.every((process, i) => known.isAtLeast(willRun(process, i), version));
    if (!isEverywhere || proposed?.term === term) return false;
    const proposal = leader.propose(finalization(version));
    if (proposal.status === 'accepted') proposed = proposal.position;
    return false;
  }

  const scheme = replicationSchemes.get(spec.consensus);
  const left = scheme?.left;
  const equalWithin = scheme?.equalWithin?.(spec.options, nodes.length) ?? Number.POSITIVE_INFINITY;
  const started = new Set(nodes.filter((node) => !reserves.includes(node)));
  const inTouch = (): NodeId[] => {
    const leader: NodeId | undefined = nodes[leaderIndex()];
    if (leader === undefined) return [];
    return nodes.filter(
      (node, i) => replicaAt(i) !== undefined && cluster.connected(leader, node) && cluster.connected(node, leader),
    );
  };
  const schemeReplicaOn = (node: NodeId) => replicaAt(nodes.indexOf(node)) as HostedSchemeReplica | undefined;
  const shutdown: ReplicatedStore['shutdown'] = {
    dismiss: scheme && ((node) => schemeReplicaOn(node)?.leave?.()),
    announce(node) {
      if (shutDown.has(node) || replicaAt(nodes.indexOf(node)) === undefined) return;
      shutDown.add(node);
      if (scheme !== undefined) schemeReplicaOn(node)?.beginShutdown();
      for (const caller of callers) environments.get(node)?.send(caller, SHUTDOWN_NOTICE, responseBytes(0));
    },
  };
  const store: ReplicatedStore = {
    name: spec.name,
    ...(left === undefined ? {} : { left: (key: string) => left([...latest.values()], key) }),
    votes: votesByNode(spec),
    spec,
    processes,
    replicas: () => nodes,
    leader: () => nodes[leaderIndex()],
    status: (node) => replicaAt(nodes.indexOf(node))?.status(),
    quiescence: (node) => replicaAt(nodes.indexOf(node))?.quiescence(alive),
    processOn,
    isStarted: (node) => started.has(node),
    ...(versions === undefined ? {} : { versions }),
    order: operator.order,
    shutdown,
    createClient(environment, plan, observer) {
      const standsBy = (node: NodeId): boolean =>
        !started.has(node) || shutDown.has(node) || spec.spares.includes(node);
      const standby = plan.replicas.filter((replica) => standsBy(cluster.nodeOf(replica)));
      callers.add(environment.self);
      if (entryPoints === undefined) return createLibrary(environment, { ...plan, standby }, observer);
      const places = cluster.topology.nodes;
      const { zone } = places[cluster.nodeOf(environment.self)];
      const near = plan.replicas.filter((replica) => places[cluster.nodeOf(replica)].zone === zone);
      return createLibrary(environment, { ...plan, entryPoints, near, standby }, observer);
    },
    awaiting: (node, name) => replicaAt(nodes.indexOf(node))?.awaiting?.(name),
    pending: () => nodes.reduce((sum, _, i) => sum + (replicaAt(i)?.pending() ?? 0), 0),
    unanswered: () =>
      inTouch().flatMap((node) => {
        const replica = replicaAt(nodes.indexOf(node));
        return replica !== undefined && 'consensus' in replica
          ? replica.unanswered().map((request) => ({ node, request }))
          : [];
      }),
    outstanding(dueBy) {
      const change = operator.outstanding(dueBy);
      return change !== undefined && inTouch().length === started.size ? change : undefined;
    },
    disputed(quiet) {
      if (quiet < equalWithin) return undefined;
      const replicas = nodes.map((_, i) => replicaAt(i) as SchemeReplica | undefined);
      const found = scheme?.disputed?.(
        spec.options,
        replicas,
        (a, b) => cluster.connected(nodes[a], nodes[b]) && cluster.connected(nodes[b], nodes[a]),
        placement.domains,
      );
      return found && { key: found.key, between: found.between.map((place) => nodes[place]) };
    },
    behind: (index) => laggingReplicas(store, cluster.connected, index),
  };
  const runsOn = (node: NodeId): ProcessId[] => [processes, agents].flatMap((all) => all[nodes.indexOf(node)] ?? []);
  cluster.switchOff(reserves.flatMap(runsOn));
  scheduleReconfigurations(cluster, kernel, trace, spec.operations.filter(isReconfiguration), store, {
    start(node) {
      started.add(node);
      // Whoever joins has what the others have.
      const leader = nodes[leaderIndex()];
      if (leader !== undefined) versions?.install(node, versions.runs(leader));
      // Where others go on there, the machine does not start, and nobody would know that this is another life.
      if (cluster.isUp(node)) {
        trace.publish({ kind: 'node', time: kernel.now, node, change: 'start', processes: [processOn(node)] });
      }
      cluster.switchOn(runsOn(node));
    },
    stop(node) {
      started.delete(node);
      cluster.switchOff(runsOn(node));
    },
    ...shutdown,
  });
  return store;
}

const isReconfiguration = (operation: ServiceOperation): operation is ReconfigurationOperation =>
  operation.type === 'run-on';
const isSingle = (operation: ServiceOperation): operation is SingleOperation => !isReconfiguration(operation);

/**
 * Who should have what the leader has, and has not: members that run and hear the leader, and that it hears. Those that
 * have not applied everything up to `index`; nobody while nobody leads. `connected`: one way.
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
