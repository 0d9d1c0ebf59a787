/**
 * The processes of a replicated store and which of them run. There is one replica per node: voters first, then learners, spares and
 * reserves. `host-replica.ts` describes what a replica runs.
 */

import type { Consensus } from '../../algorithms/consensus/consensus.ts';
import type { Environment, Message, ProcessId } from '../../algorithms/environment.ts';
import { createConfigurationService } from '../../algorithms/replication/configuration/configuration.ts';
import { Sentinel } from '../../algorithms/replication/configuration/sentinel.ts';
import { FAILOVER_TIMEOUT } from '../../algorithms/replication/configuration/sentinel-election.ts';
import { readOptions } from '../../algorithms/replication/primary-backup/options.ts';
import type { SchemeReplica } from '../../algorithms/replication/replication.ts';
import type { ReplicatedStateMachine } from '../../algorithms/state-machine/state-machine.ts';
import { hashSaltOf } from '../../core/random/hash-salt.ts';
import type { Cluster, World } from '../../engine/cluster/cluster.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import { watchProcesses } from '../../engine/kernel/observations/process-state.ts';
import { createConfigurationAgent } from './configuration-agent.ts';
import { medianRoundTrips } from './expected-latency.ts';
import { type ForwardingPlan, withForwarding } from './forwarding/with-forwarding.ts';
import { hostReplicas, refuseRequest, replicaCosts, type StoreMembers } from './host-replica.ts';
import type { ReplicatedStore } from './replicated-store.ts';
import { createSkippedUpdateLog, type SkippedUpdateLog } from './skipped-updates.ts';
import { StoreDisks } from './store-disks.ts';
import type { StoreReplica } from './store-replica.ts';
import type { ReplicatedStoreSpec } from './store-spec.ts';
import type { StoreVersions } from './store-versions.ts';

/** What all parts of a store are installed with. */
export interface StoreContext extends World {
  readonly spec: ReplicatedStoreSpec;
  readonly seed: number;
  readonly versions: StoreVersions | undefined;
  /** The state machine of each node, in place of `spec.stateMachine`. For a kind that builds on a store. */
  readonly machineOn?: (node: NodeId) => ReplicatedStateMachine;
}

export class ReplicaSet {
  readonly nodes: readonly NodeId[];
  /** In the order of `nodes`. */
  readonly processes: readonly ProcessId[];
  readonly members: StoreMembers;
  readonly skippedUpdates: SkippedUpdateLog;
  /** Nodes whose replica should run: not reserves before a reconfiguration needs them, nor replicas that have left. */
  readonly started: Set<NodeId>;
  /** Nodes whose replica has halted itself, and that nothing else keeps down. */
  readonly halted = new Set<NodeId>();
  /** Nodes whose replica has announced a shutdown and not started again. */
  readonly shuttingDown = new Set<NodeId>();
  /** The environment of each node's latest incarnation. */
  readonly environments = new Map<NodeId, Environment<Message, unknown>>();
  /** For a replication scheme: each node's latest incarnation, running or not, until its disk is wiped. */
  readonly latest = new Map<NodeId, SchemeReplica>();
  /** See `ClientPlan.followsRedirects`. */
  readonly redirected = new Set<ProcessId>();
  readonly disks: StoreDisks;

  private readonly context: StoreContext;
  private readonly cluster: Cluster;
  /** In the order of `nodes`; empty unless another store holds the configuration. */
  private readonly agents: readonly ProcessId[];
  private readonly sentinels: readonly ProcessId[];

  /** Adds the processes to the cluster. See `installReplicatedStore` for `configurationNode` and `storeOf`. */
  constructor(context: StoreContext, configurationNode?: NodeId, storeOf?: (name: string) => ReplicatedStore) {
    const { cluster, trace, spec } = context;
    const { voters, learners, spares, reserves = [] } = spec;
    this.context = context;
    this.cluster = cluster;
    this.nodes = [...voters, ...learners, ...spares, ...reserves];
    this.started = new Set(this.nodes.filter((node) => !reserves.includes(node)));
    this.disks = new StoreDisks(context, this);
    this.processes = this.addReplicas();
    trace.subscribe('node', ({ node, change }) => {
      if (change === 'wipe') this.latest.delete(node);
    });
    watchProcesses(trace, spec.name, ({ node, change }) => {
      if (change === 'halt') this.halted.add(node);
      else this.halted.delete(node);
    });
    const { configuration } = spec;
    this.agents = configuration === undefined ? [] : this.addConfigurationAgents(() => storeOf!(configuration));
    const ownService = configurationNode === undefined ? undefined : this.addConfigurationService(configurationNode);
    this.sentinels = ownService === undefined ? [] : this.addSentinels(ownService);
    this.skippedUpdates = createSkippedUpdateLog();
    this.members = {
      skipped: this.skippedUpdates,
      roundTrip: medianRoundTrips(cluster),
      voters: this.processes.slice(0, voters.length),
      hashSalt: hashSaltOf(context.seed),
      domains: voters.map((node) => cluster.topology.nodes[node]),
      learners: this.processes.slice(voters.length, voters.length + learners.length),
      configurationService: (node) => this.agents[this.nodes.indexOf(node)] ?? ownService,
      sentinels: this.sentinels,
    };
    cluster.switchOff(reserves.flatMap((node) => this.allProcessesOn(node)));
  }

  /** The running replica at this index of `nodes`, if there is one. */
  at(index: number): StoreReplica | SchemeReplica | undefined {
    return index >= 0 && this.cluster.isRunning(this.nodes[index])
      ? (this.cluster.processAt(this.processes[index]) as StoreReplica | SchemeReplica | undefined)
      : undefined;
  }

  areSentinelsIdle(): boolean {
    return this.sentinels.every(
      (process) => (this.cluster.processAt(process) as Sentinel | undefined)?.isIdle() ?? true,
    );
  }

  /** The running replica on this node, if there is one. */
  on(node: NodeId): StoreReplica | SchemeReplica | undefined {
    return this.at(this.nodes.indexOf(node));
  }

  /** Throws a RangeError if the node hosts no replica. */
  processOn(node: NodeId): ProcessId {
    const index = this.nodes.indexOf(node);
    if (index >= 0) return this.processes[index];
    throw new RangeError(`${this.context.spec.name} has no replica on ${this.nameOf(node) ?? `node ${node}`}`);
  }

  /** The node of the running leader with the highest term. */
  leader(): NodeId | undefined {
    let leader: NodeId | undefined;
    let term = -1;
    for (let i = 0; i < this.nodes.length; i++) {
      const status = this.at(i)?.status();
      if (status?.role !== 'leader' || status.term <= term) continue;
      leader = this.nodes[i];
      term = status.term;
    }
    return leader;
  }

  /** The leader's consensus instance; undefined for a replication scheme. */
  leaderConsensus(): Consensus | undefined {
    const node = this.leader();
    const leader = node === undefined ? undefined : this.on(node);
    return leader !== undefined && 'consensus' in leader ? leader.consensus : undefined;
  }

  /** The nodes whose replica runs and is connected to the leader in both directions, including the leader. */
  connectedToLeader(): NodeId[] {
    const leader = this.leader();
    if (leader === undefined) return [];
    const { connected } = this.cluster;
    return this.nodes.filter(
      (node, i) => this.at(i) !== undefined && connected(leader, node) && connected(node, leader),
    );
  }

  /** Whether clients that choose among the members should use the replica on this node. A scheme has only members. */
  takesRequests(node: NodeId): boolean {
    const replica = this.on(node);
    if (replica === undefined || this.shuttingDown.has(node)) return false;
    if (!('consensus' in replica)) return true;
    const { voters, outgoing } = replica.status().membership;
    const process = this.processOn(node);
    return voters.includes(process) || outgoing.includes(process);
  }

  start(node: NodeId): void {
    const { cluster, kernel, trace, versions } = this.context;
    this.started.add(node);
    // A replica that joins runs the leader's protocol version.
    const leader = this.leader();
    if (leader !== undefined) versions?.install(node, versions.runs(leader));
    // A node that is already up publishes no start, and observers have to know that this is a new incarnation.
    if (cluster.isUp(node)) {
      trace.publish({ kind: 'node', time: kernel.now, node, change: 'start', processes: [this.processOn(node)] });
    }
    cluster.switchOn(this.allProcessesOn(node));
  }

  stop(node: NodeId): void {
    this.started.delete(node);
    this.cluster.switchOff(this.allProcessesOn(node));
  }

  private allProcessesOn(node: NodeId): ProcessId[] {
    return [this.processes, this.agents].flatMap((all) => all[this.nodes.indexOf(node)] ?? []);
  }

  private nameOf(node: NodeId): string | undefined {
    return this.cluster.topology.nodes[node]?.name;
  }

  private addReplicas(): ProcessId[] {
    const { cluster, kernel, trace, spec, seed, versions, machineOn } = this.context;
    const factoryFor = hostReplicas(kernel, trace, spec, () => this.members, versions, machineOn);
    return this.nodes.map((node) => {
      const name = `${spec.name}@${this.nameOf(node)}`;
      const createReplica = factoryFor(node);
      const forwarding = this.forwardingOn(node);
      return cluster.addProcess({
        name,
        service: spec.name,
        node,
        transport: spec.transport,
        create: (environment) => {
          const replica =
            forwarding === undefined
              ? createReplica(environment)
              : withForwarding(environment, forwarding, createReplica);
          this.shuttingDown.delete(node);
          this.environments.set(node, environment);
          if ('request' in replica) this.latest.set(node, replica);
          this.disks.started(node, replica);
          return replica;
        },
        ...replicaCosts(spec, this.nodes.length - 1, seed, name),
        queueLimit: spec.queueLimit,
        refuse: refuseRequest,
      });
    });
  }

  private forwardingOn(node: NodeId): ForwardingPlan | undefined {
    const { kernel, trace, spec } = this.context;
    if (spec.forwarding === undefined) return undefined;
    const service = spec.shard?.store ?? spec.name;
    return {
      timeout: spec.forwarding.timeout,
      mayDuplicate: spec.transport === 'datagram',
      waitsForDisk: spec.options.leaderStallsWithDisk === true,
      isReplica: (process) => this.processes.includes(process),
      followsRedirects: (client) => this.redirected.has(client),
      takesRequests: () => this.takesRequests(node),
      relayed() {
        if (trace.wants('served'))
          trace.publishUnordered({ kind: 'served', time: kernel.now, service, node, isForwarded: true });
      },
    };
  }

  /** `keeper` returns the store that holds the configuration, once all stores are installed. */
  private addConfigurationAgents(keeper: () => ReplicatedStore): ProcessId[] {
    const { cluster, spec, seed } = this.context;
    const { name } = spec;
    const { processes: replicas } = this;
    return this.nodes.map((node, i) =>
      cluster.addProcess({
        name: `${name}/configuration@${this.nameOf(node)}`,
        service: name,
        node,
        transport: 'stream',
        create: (environment) =>
          createConfigurationAgent(environment, { name, replicas, beside: replicas[i], seed, keeper: keeper() }),
      }),
    );
  }

  private addConfigurationService(node: NodeId): ProcessId {
    const { name } = this.context.spec;
    const { cluster } = this;
    const reaches = (replica: ProcessId): boolean => !cluster.isCutOff(node, cluster.nodeOf(replica));
    return cluster.addProcess({
      name: this.nameOf(node) ?? `${name}/configuration`,
      service: name,
      node,
      transport: 'stream',
      create: (environment) => createConfigurationService(environment, [...this.processes, ...this.sentinels], reaches),
    });
  }

  private addSentinels(configurationService: ProcessId): ProcessId[] {
    const { name, sentinels, options } = this.context.spec;
    if (sentinels === undefined) return [];
    const { quorum, failoverTimeout = FAILOVER_TIMEOUT } = sentinels;
    const plan = { quorum, failoverTimeout, configurationService, options: readOptions(options) };
    return sentinels.nodes.map((node) =>
      this.cluster.addProcess({
        name: `${name}/sentinel@${this.nameOf(node)}`,
        service: name,
        node,
        transport: 'stream',
        create: (environment) => new Sentinel(environment, { ...plan, sentinels: this.sentinels }),
      }),
    );
  }
}
