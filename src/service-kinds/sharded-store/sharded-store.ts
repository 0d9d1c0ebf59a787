/** Assembles a sharded store: an agent on every node, the replicas of the ranges and of the placement driver, and admin operations. */

import { type ClientFactory, clientFactory } from '../../algorithms/client-library/registry.ts';
import { consensusProtocols } from '../../algorithms/consensus/registry.ts';
import type { RangeMove } from '../../algorithms/range-placement/range-placement.ts';
import { rangePlacements } from '../../algorithms/range-placement/registry.ts';
import type { Range } from '../../core/parameters.ts';
import { hashSaltOf } from '../../core/random/hash-salt.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import { MILLISECOND, type Micros, SECOND } from '../../core/time.ts';
import { PRIORITY } from '../../engine/kernel/kernel.ts';
import { policyMetersOf } from '../../engine/measure/policy-metrics.ts';
import type { InstallContext } from '../../engine/service-runtime/service-kind.ts';
import { bytesByNode, initialBytes } from './disk-use.ts';
import { type Catalog, type CatalogEvent, rangeOf, routingTable } from './driver/catalog.ts';
import { DriverReplica, type DriverWorld, type RoundOutcome } from './driver/driver-replica.ts';
import { initialCatalog } from './driver/initial-catalog.ts';
import { failureDomains } from './failure-domains.ts';
import { keyPositions } from './key-positions.ts';
import { createNodeAgent } from './node-agent.ts';
import { DRIVER_GROUP, type RangeId, type RangeRoute, type ReplicaId } from './range-messages.ts';
import { createRangeClient } from './range-router.ts';
import type { GroupReplica } from './replica/group-replica.ts';
import { RangeReplica } from './replica/range-replica.ts';
import { ReplicaCopies } from './replica-copies.ts';
import { ReplicaProcesses } from './replica-processes.ts';
import type { ShardedStoreSpec } from './sharded-spec.ts';
import type { StoreWorld } from './store-world.ts';

/** Observes a store, and must not influence it. Nodes are numbered by their position in the specification. */
export interface RangeWatcher {
  served(range: RangeId, node: number): void;
  changed(events: readonly CatalogEvent[]): void;
  transferOrdered(move: RangeMove): void;
  scheduled(outcome: RoundOutcome): void;
}

/** For a protocol without these options: those of etcd. */
const HEARTBEAT = 100 * MILLISECOND;
export const ELECTION: Range = { min: SECOND, max: 2 * SECOND };

export class ShardedStore {
  readonly spec: ShardedStoreSpec;
  readonly world: StoreWorld;
  readonly processes: ReplicaProcesses;
  readonly copies: ReplicaCopies;
  readonly createClient: ClientFactory;
  /** The latest one that a replica of the driver has applied. For observers. */
  catalog: Catalog;
  /** When the catalog last changed. */
  changedAt: Micros = 0;
  /** Where the last statistical fast-forward began. */
  extrapolatedFrom: Micros = 0;
  watcher: RangeWatcher | undefined = undefined;
  /** The nodes that maintenance is draining. */
  readonly cordoned = new Set<number>();
  /** How many of the admin operations are due. */
  adminDue = 0;
  /** The simulated writes that replicas have answered. */
  writesServed = 0;
  requestsServed = 0;

  readonly context: InstallContext;
  private version = 0;
  /** The catalog from which the log of the driver begins. */
  private founding: Catalog;
  /** By node: the bytes of initial data on its disk. Empty if no disk has a limit. */
  private reserved: readonly number[] = [];
  /** The nodes that have been asked to join, and are not switched off. */
  private readonly wanted = new Set<number>();
  private readonly switchOnLater: (node: number) => void;

  /** Call before the cluster boots. Throws a RangeError for an unknown protocol or placement policy. */
  constructor(spec: ShardedStoreSpec, context: InstallContext) {
    const { cluster, kernel, trace, seed } = context;
    this.spec = spec;
    this.context = context;
    this.processes = new ReplicaProcesses(cluster, spec, seed, (environment, place, origin) =>
      origin.range === DRIVER_GROUP
        ? new DriverReplica(environment, this.world, place, origin, driverWorld)
        : new RangeReplica(environment, this.world, place, origin),
    );
    this.copies = new ReplicaCopies(spec, context);
    this.world = this.createWorld();
    this.catalog = initialCatalog(spec, this.world.spread, randomStream(seed, `ranges/${spec.name}`));
    this.founding = this.catalog;
    const driverWorld = this.createDriverWorld();
    const table = routingTable(this.catalog);
    const createLibrary = clientFactory(undefined);
    this.createClient = (...parts) => createRangeClient(this.world, table, createLibrary, ...parts);

    for (const node of spec.nodes.keys()) this.addAgent(node);
    for (const { replicas, origin } of this.catalog.ranges.values())
      for (const place of replicas) this.processes.create(place, origin);
    this.reserveDisks();
    trace.subscribe('node', ({ node, change }) => {
      if (change !== 'wipe' || !spec.nodes.includes(node)) return;
      this.processes.eraseOn(spec.nodes.indexOf(node));
      this.reserveDisks();
    });
    const switchOn = kernel.register(
      (node) => {
        if (this.wanted.has(node)) cluster.switchOn([this.processes.agentOf(node)]);
      },
      { name: 'start of a storage node' },
    );
    this.switchOnLater = (node) =>
      void kernel.at(kernel.now + (spec.scaling?.startup ?? 0), PRIORITY.workload, switchOn, node);
    const order = kernel.register(
      () => {
        this.adminDue++;
        this.driver()?.requestRound();
      },
      { name: 'admin operation on ranges' },
    );
    for (const { at } of spec.operations) kernel.at(at, PRIORITY.workload, order);
  }

  /** The leader of the highest term among the replicas that run. */
  leaderOf({ id, replicas }: RangeRoute): GroupReplica | undefined {
    let best: GroupReplica | undefined;
    const candidates = [...replicas];
    for (const { steps } of this.catalog.operations.values()) {
      if (steps[0].type === 'move' && steps[0].range === id) candidates.push(steps[0].to);
    }
    for (const place of candidates) {
      const replica = this.processes.running(place);
      if (replica?.isLeader === true && replica.term >= (best?.term ?? 0)) best = replica;
    }
    return best;
  }

  /** The leader of the placement driver. */
  driver(): DriverReplica | undefined {
    return this.leaderOf(rangeOf(this.catalog, DRIVER_GROUP)) as DriverReplica | undefined;
  }

  /** Goes on with a catalog from `refoundCatalog`: the groups that have a new origin are replaced. */
  refound(catalog: Catalog): void {
    const replaced = [...this.catalog.ranges.values()].filter(
      ({ id, origin }) => catalog.ranges.get(id)?.origin !== origin,
    );
    this.processes.destroyGroups(replaced.map(({ origin }) => origin));
    this.founding = catalog;
    this.followCatalog(catalog, []);
    for (const { replicas, origin } of replaced.flatMap(({ id }) => catalog.ranges.get(id) ?? []))
      for (const place of replicas) this.processes.create(place, origin);
  }

  private createWorld(): StoreWorld {
    const { spec, context } = this;
    const { cluster, kernel, trace, system } = context;
    const protocol = consensusProtocols.get(spec.consensus);
    if (protocol === undefined) throw new RangeError(`unknown consensus protocol: ${spec.consensus}`);
    const { heartbeatInterval = HEARTBEAT, electionTimeout = ELECTION } = spec.options;
    const machineOf = (replica: ReplicaId): number => spec.nodes[this.processes.nodeOf(replica) as number];
    return {
      spec,
      protocol,
      recorder: policyMetersOf(kernel).recorderOf(spec.name),
      addresses: this.processes,
      spread: failureDomains(spec, cluster.topology.nodes),
      timing: { heartbeat: heartbeatInterval as number, election: electionTimeout as Range },
      positionOf: keyPositions(spec, system, hashSaltOf(context.seed)),
      copy: (from, to, bytes, finished) => this.copies.start(machineOf(from), machineOf(to), bytes, finished),
      reaches: (from, to) => !cluster.isCutOff(cluster.nodeOf(from), cluster.nodeOf(to)),
      active: new Set(),
      served: (range, node, isWrite) => {
        this.requestsServed++;
        if (isWrite) this.writesServed++;
        this.watcher?.served(range, node);
        if (trace.wants('served'))
          trace.publish({ kind: 'served', time: kernel.now, service: spec.name, node: spec.nodes[node] });
      },
      logWatcher: undefined,
      spanChanged(node, change) {
        if (trace.wants('range'))
          trace.publish({ kind: 'range', time: kernel.now, service: spec.name, node: spec.nodes[node], ...change });
      },
    };
  }

  private createDriverWorld(): DriverWorld {
    const { spec, context } = this;
    const placement = rangePlacements.get(spec.placement.name);
    if (placement === undefined) throw new RangeError(`unknown range placement: ${spec.placement.name}`);
    return {
      initial: () => this.founding,
      placement,
      cores: spec.nodes.map((node) => context.cluster.topology.nodes[node].machine.cores),
      adminDue: () => this.adminDue,
      catalogChanged: (catalog, events) => this.followCatalog(catalog, events),
      transferOrdered: (move) => this.watcher?.transferOrdered(move),
      scheduled: (outcome) => this.watcher?.scheduled(outcome),
    };
  }

  /** Acts once on each version, when the first replica of the driver applies it. */
  private followCatalog(catalog: Catalog, events: readonly CatalogEvent[]): void {
    if (catalog.version <= this.version) return;
    this.version = catalog.version;
    this.catalog = catalog;
    this.changedAt = this.context.kernel.now;
    this.reserveDisks();
    this.watcher?.changed(events);
    for (const event of events) {
      if (event.type !== 'node' || event.state === 'draining') continue;
      const { node } = event;
      if (event.state === 'member') {
        this.wanted.add(node);
        this.switchOnLater(node);
      } else {
        this.wanted.delete(node);
        this.processes.destroyOn(node);
        this.context.cluster.switchOff([this.processes.agentOf(node)]);
      }
    }
  }

  private reserveDisks(): void {
    const { spec, catalog, processes } = this;
    const { cluster } = this.context;
    if (spec.nodes.every((id) => cluster.topology.nodes[id].machine.disk.capacity === Number.POSITIVE_INFINITY)) return;
    this.reserved = bytesByNode(catalog, (range, replica) =>
      processes.isErased(replica) ? 0 : initialBytes(range, spec.data),
    );
    for (const [node, id] of spec.nodes.entries()) cluster.reserveDisk(id, spec.name, this.reserved[node]);
  }

  private addAgent(node: number): void {
    const { spec, processes, world } = this;
    const { cluster } = this.context;
    const agent = cluster.addProcess({
      name: processes.nameOn(node),
      service: spec.name,
      node: spec.nodes[node],
      transport: spec.transport,
      create: (environment) =>
        createNodeAgent(environment, world, node, {
          running: () => processes.runningOn(node),
          erased: () => processes.erasedOn(node),
          hasHalted: () => processes.hasHaltedOn(node),
          create: (id, origin) => processes.create({ id, node }, origin),
          destroy: (id) => processes.destroy({ id, node }),
          capacity: () => cluster.diskRoom(spec.nodes[node]) + (this.reserved[node] ?? 0),
          isCordoned: () => this.cordoned.has(node),
          busy: () => cluster.statistics(spec.nodes[node]).busy,
        }),
    });
    processes.agents.push(agent);
    if (this.catalog.nodes[node] === 'off') cluster.switchOff([agent]);
  }
}
