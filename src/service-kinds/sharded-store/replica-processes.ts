/** The processes of a sharded store's replicas, which are added and removed while it runs, and their addresses. */
import type { Environment, Process, ProcessId } from '../../algorithms/environment.ts';
import type { Cluster } from '../../engine/cluster/cluster.ts';
import { refuseRequest, replicaCosts } from '../replicated-store/host-replica.ts';
import { DRIVER_GROUP, type GroupOrigin, logOf, type ReplicaId, type ReplicaPlace } from './range-messages.ts';
import type { GroupReplica } from './replica/group-replica.ts';
import type { ShardedStoreSpec } from './sharded-spec.ts';
import type { AddressBook } from './store-world.ts';

export type ReplicaFactory = (environment: Environment, place: ReplicaPlace, origin: GroupOrigin) => GroupReplica;

interface HostedReplica {
  readonly place: ReplicaPlace;
  readonly origin: GroupOrigin;
  /** The current incarnation. */
  running: GroupReplica | undefined;
  /** The latest incarnation, running or not. */
  last?: GroupReplica;
  /** Where the log of an earlier incarnation ended. A replica that halts at its start has not read its log. */
  earlierIndex: number;
  /** Its data is gone. It must not run again, because it has forgotten its votes. */
  isErased: boolean;
}

/** A new object each time, because gates and access control change a process in place. */
const inertProcess = (): Process => ({ start() {}, receive() {}, timeout() {}, synced() {}, storageFailed() {} });

const lastIndexOf = ({ last, running, earlierIndex }: HostedReplica): number =>
  last?.consensus.status().lastIndex || (running === undefined ? earlierIndex : 0);

export class ReplicaProcesses implements AddressBook {
  /** By node. */
  readonly agents: ProcessId[] = [];

  private readonly cluster: Cluster;
  private readonly spec: ShardedStoreSpec;
  private readonly createReplica: ReplicaFactory;
  private readonly costs: readonly ReturnType<typeof replicaCosts>[];
  /** By replica id, and the reverse. Entries stay after a replica is destroyed. */
  private readonly processes: (ProcessId | undefined)[] = [];
  private readonly replicas: (ReplicaId | undefined)[] = [];
  private readonly nodes = new Map<ReplicaId, number>();
  private readonly byNode: readonly Map<ReplicaId, HostedReplica>[];
  /** The nodes that have ever lost a disk. */
  private readonly wiped = new Set<number>();
  /** The logs that restores have replaced. */
  private readonly replaced = new Set<number>();
  private driverProcesses: readonly ProcessId[] = [];

  constructor(cluster: Cluster, spec: ShardedStoreSpec, seed: number, createReplica: ReplicaFactory) {
    this.cluster = cluster;
    this.spec = spec;
    this.createReplica = createReplica;
    this.costs = spec.nodes.map((_, node) => replicaCosts(spec, spec.replicas - 1, seed, this.nameOn(node)));
    this.byNode = spec.nodes.map(() => new Map());
  }

  nameOn(node: number): string {
    return `${this.spec.name}@${this.cluster.topology.nodes[this.spec.nodes[node]].name}`;
  }

  processOf(replica: ReplicaId): ProcessId | undefined {
    return this.processes[replica];
  }

  replicaOf(process: ProcessId): ReplicaId | undefined {
    return this.replicas[process];
  }

  nodeOf(replica: ReplicaId): number | undefined {
    return this.nodes.get(replica);
  }

  agentOf(node: number): ProcessId {
    return this.agents[node];
  }

  drivers(): readonly ProcessId[] {
    return this.driverProcesses;
  }

  /** The current incarnation of a replica; undefined while it does not run. */
  running({ id, node }: ReplicaPlace): GroupReplica | undefined {
    return this.byNode[node].get(id)?.running;
  }

  /** The latest incarnation of a replica, also if it has ended or is erased. */
  lastIncarnation({ id, node }: ReplicaPlace): GroupReplica | undefined {
    return this.byNode[node].get(id)?.last;
  }

  isErased({ id, node }: ReplicaPlace): boolean {
    return this.byNode[node].get(id)?.isErased === true;
  }

  /** By log: the last index on any disk. A log that a restore has replaced counts as whole, since the age of the backup decides its loss. */
  logEnds(): Map<number, number> {
    const ends = new Map([...this.replaced].map((log) => [log, Number.POSITIVE_INFINITY]));
    for (const hosted of this.byNode.flatMap((replicas) => [...replicas.values()])) {
      const log = logOf(hosted.origin);
      if (!hosted.isErased) ends.set(log, Math.max(ends.get(log) ?? 0, lastIndexOf(hosted)));
    }
    return ends;
  }

  runningOn(node: number): GroupReplica[] {
    const found: GroupReplica[] = [];
    for (const { running } of this.byNode[node].values()) if (running !== undefined) found.push(running);
    return found;
  }

  /** For a node that runs: whether one of its replicas has run and ended. */
  hasHaltedOn(node: number): boolean {
    for (const { running, last, isErased } of this.byNode[node].values())
      if (running === undefined && last !== undefined && !isErased) return true;
    return false;
  }

  erasedOn(node: number): ReplicaId[] {
    if (!this.wiped.has(node)) return [];
    return [...this.byNode[node].values()].filter(({ isErased }) => isErased).map(({ place }) => place.id);
  }

  /** The node's disk has been replaced by an empty one. */
  eraseOn(node: number): void {
    this.wiped.add(node);
    for (const hosted of this.byNode[node].values()) hosted.isErased = true;
  }

  create(place: ReplicaPlace, origin: GroupOrigin): void {
    const { cluster, spec } = this;
    if (this.nodes.has(place.id)) return;
    const hosted: HostedReplica = { place, origin, running: undefined, earlierIndex: 0, isErased: false };
    this.nodes.set(place.id, place.node);
    this.byNode[place.node].set(place.id, hosted);
    const process = cluster.addProcess({
      name: `${this.nameOn(place.node)}/${origin.range}.${place.id}`,
      service: spec.name,
      node: spec.nodes[place.node],
      transport: spec.transport,
      ...this.costs[place.node],
      queueLimit: spec.queueLimit,
      refuse: refuseRequest,
      create: (environment) => this.incarnate(hosted, environment),
      ended() {
        hosted.running?.ended();
        hosted.running = undefined;
      },
    });
    // Arrays with holes would become dictionaries.
    while (this.processes.length <= place.id) this.processes.push(undefined);
    while (this.replicas.length <= process) this.replicas.push(undefined);
    this.processes[place.id] = process;
    this.replicas[process] = place.id;
    if (origin.range === DRIVER_GROUP) this.driverProcesses = [...this.driverProcesses, process];
  }

  private incarnate(hosted: HostedReplica, environment: Environment): Process {
    if (hosted.isErased) return inertProcess();
    hosted.earlierIndex = lastIndexOf(hosted);
    hosted.running = this.createReplica(environment, hosted.place, hosted.origin);
    hosted.last = hosted.running;
    return hosted.running;
  }

  destroy({ id, node }: ReplicaPlace): void {
    const process = this.processes[id];
    if (!this.byNode[node].delete(id) || process === undefined) return;
    this.driverProcesses = this.driverProcesses.filter((other) => other !== process);
    this.cluster.removeProcess(process);
  }

  /** Destroys every replica of these groups, which a restore replaces. */
  destroyGroups(origins: readonly GroupOrigin[]): void {
    const groups = new Set(origins.map(({ range }) => range));
    for (const origin of origins) this.replaced.add(logOf(origin));
    for (const hosted of this.byNode)
      for (const { place, origin } of [...hosted.values()]) if (groups.has(origin.range)) this.destroy(place);
  }

  destroyOn(node: number): void {
    for (const { place } of [...this.byNode[node].values()]) this.destroy(place);
  }
}
