/**
 * A replica of the placement driver. All replicas receive the heartbeats of the nodes and hand out the routing table. The leader
 * commits its decisions to the catalog first, and then repeats the commands of each step until the range reports it done.
 */

import type { AlgorithmEnvironment } from '../../../algorithms/algorithm-environment.ts';
import type { Autoscaler, AutoscalingAlgorithm } from '../../../algorithms/autoscaling/autoscaler.ts';
import { autoscalingAlgorithms } from '../../../algorithms/autoscaling/registry.ts';
import type { Environment, Message, ProcessId, Recovered } from '../../../algorithms/environment.ts';
import type { RangeMove, RangePlacement, RangePlacer } from '../../../algorithms/range-placement/range-placement.ts';
import type { Micros } from '../../../core/time.ts';
import type {
  GroupOrigin,
  NodeHeartbeat,
  RangeId,
  RangeMessage,
  ReplicaPlace,
  RoutingTable,
} from '../range-messages.ts';
import { CONTROL_BYTES } from '../range-messages.ts';
import { FIRST_FREE_TIMER, GroupReplica } from '../replica/group-replica.ts';
import type { StoreWorld } from '../store-world.ts';
import type { Catalog, CatalogCommand, CatalogEvent, RangeOperation } from './catalog.ts';
import { applyToCatalog, copyCatalog, neededByNode, rangeOf, routingTable } from './catalog.ts';
import { ClusterReports, HEARTBEATS_UNTIL_SILENT } from './cluster-reports.ts';
import { scaleNodes } from './scale-nodes.ts';
import { SchedulingRound } from './scheduling-round.ts';
import { StoreLimit } from './store-limit.ts';

/** Fires with the period of the nodes' heartbeats. */
const TICK_TIMER = FIRST_FREE_TIMER;
const DECIDE_TIMER = FIRST_FREE_TIMER + 1;
const BYTES_PER_RANGE = 64;

export interface RoundOutcome {
  /** The round has found nothing to do, and no operation is in progress. */
  readonly isConverged: boolean;
  /** The replicas that have to be replaced, and for which no allowed node has room. */
  readonly withoutRoom: number;
}

/** What the driver gets from the simulation. */
export interface DriverWorld {
  /** The catalog from which the driver's log begins. */
  initial(): Catalog;
  readonly placement: RangePlacement;
  /** The cores of each node. */
  readonly cores: readonly number[];
  /** How many of the admin operations are due. */
  adminDue(): number;
  /** A replica has applied a batch of commands. Nodes are switched on and off accordingly. */
  catalogChanged(catalog: Catalog, events: readonly CatalogEvent[]): void;
  /** For observers. */
  transferOrdered(move: RangeMove): void;
  /** For observers: a round has ended. */
  scheduled(outcome: RoundOutcome): void;
}

interface CommandBatch {
  readonly op: 'decide';
  /** The version of the catalog from which the commands were derived. They are dropped if another batch came first. */
  readonly version: number;
  readonly commands: readonly CatalogCommand[];
}

export class DriverReplica extends GroupReplica {
  catalog: Catalog;
  readonly reports: ClusterReports;

  private readonly host: DriverWorld;
  private readonly placer: RangePlacer;
  private readonly limits: { readonly gains: StoreLimit; readonly losses: StoreLimit };
  private readonly autoscaler: Autoscaler | undefined;
  /** Derived from the catalog when they are needed. */
  private table: RoutingTable | undefined = undefined;
  private needed: ReturnType<typeof neededByNode> | undefined = undefined;
  private readonly transfers = new Map<RangeId, { readonly to: number; readonly at: Micros }>();
  /** By operation id: when its commands were last sent. */
  private orderedAt = new Map<number, Micros>();
  private readonly silent = new Set<number>();
  /** When a round last began nothing, with no operation in progress. Undefined if anything has happened since. */
  private idleAt: Micros | undefined = undefined;
  private ticks = 0;
  private isRoundDue = false;
  /** The last round has put off a move, so the next tick runs another. */
  private hasDeferred = false;
  private isScalingDue = false;

  constructor(
    environment: Environment,
    world: StoreWorld,
    place: ReplicaPlace,
    origin: GroupOrigin,
    host: DriverWorld,
  ) {
    super(environment, world, place, origin, false);
    const { driver, nodes, placement, scaling } = world.spec;
    this.host = host;
    this.catalog = copyCatalog(host.initial());
    this.reports = new ClusterReports(driver, nodes.length, () => environment.now());
    const environmentOf = (metered: RangePlacement | AutoscalingAlgorithm): AlgorithmEnvironment => ({
      now: () => environment.now(),
      random: () => environment.random(),
      record: world.recorder(metered),
    });
    this.placer = host.placement.create(placement.options, environmentOf(host.placement));
    this.limits = { gains: new StoreLimit(driver), losses: new StoreLimit(driver) };
    const algorithm = scaling && autoscalingAlgorithms.get(scaling.autoscaler.name);
    this.autoscaler =
      scaling &&
      algorithm?.create(scaling.autoscaler.options, { min: scaling.min, max: nodes.length }, environmentOf(algorithm));
  }

  bytes(): number {
    return this.catalog.ranges.size * BYTES_PER_RANGE;
  }

  generation(): number {
    return 0;
  }

  /** Whether the last round began nothing, and had seen every node that the driver has given up on. */
  isIdle(): boolean {
    const { idleAt, reports, catalog } = this;
    if (idleAt === undefined || this.isRoundDue || catalog.taken.size < this.host.adminDue()) return false;
    const { lostAfter, heartbeat } = this.world.spec.driver;
    const limit = Math.max(lostAfter, HEARTBEATS_UNTIL_SILENT * heartbeat);
    return reports.nodes.every(
      ({ heardAt }, node) => catalog.nodes[node] === 'off' || !reports.hasGivenUpOn(node) || idleAt - heardAt > limit,
    );
  }

  /** Makes the leader run a scheduling round as soon as it can. */
  requestRound(): void {
    this.isRoundDue = true;
    this.decideSoon();
  }

  private decideSoon(): void {
    if (this.isLeader) this.environment.setTimer(DECIDE_TIMER, 0);
  }

  // The state machine

  protected apply(data: unknown): void {
    const batch = data as CommandBatch | undefined;
    if (batch?.version !== this.catalog.version) return;
    const events = batch.commands.flatMap((command) => applyToCatalog(this.catalog, command));
    this.catalog.version++;
    this.table = undefined;
    this.needed = undefined;
    for (const event of events) {
      if (event.type === 'node' && event.state === 'member' && !this.reports.isUp(event.node))
        this.reports.expect(event.node);
      else if (event.type === 'dropped' && this.isLeader)
        this.tellNode(event.replica.node, { kind: 'range/destroy', replica: event.replica.id });
      else if (event.type === 'split' || event.type === 'merged')
        this.reports.reshapedAt.set(event.range, this.now()).set(event.target, this.now());
    }
    this.host.catalogChanged(this.catalog, events);
    this.idleAt = undefined;
    this.requestRound();
  }

  protected snapshot(): { readonly data: Catalog; readonly bytes: number } {
    return { data: copyCatalog(this.catalog), bytes: this.bytes() };
  }

  protected restore(data: unknown): void {
    this.catalog = copyCatalog(data as Catalog);
    this.table = undefined;
    this.needed = undefined;
  }

  private routes(): RoutingTable {
    this.table ??= routingTable(this.catalog);
    return this.table;
  }

  // Events

  override start(recovered: Recovered): void {
    super.start(recovered);
    this.environment.setTimer(TICK_TIMER, this.world.spec.driver.heartbeat);
  }

  override timeout(timer: number): void {
    if (timer === TICK_TIMER) this.tick();
    else if (timer === DECIDE_TIMER) this.decide();
    else super.timeout(timer);
  }

  protected handle(from: ProcessId, received: Message): void {
    const message = received as RangeMessage;
    if (message.kind === 'range/heartbeat') {
      // A heartbeat stands for a call with a reply. A node that can only send would otherwise be given leaders and replicas.
      if (this.world.reaches(this.environment.self, from)) this.hear(message);
    } else if (message.kind === 'range/get-table' && message.version < this.catalog.version) {
      // Only the changed entries would be sent.
      const changes = Math.min(this.catalog.ranges.size, this.catalog.version - message.version);
      this.environment.send(from, this.routes(), CONTROL_BYTES + changes * BYTES_PER_RANGE);
    } else if (message.kind === 'range/settled') {
      this.reports.hearGroup(message);
      if (this.transfers.get(message.range)?.to === this.world.addresses.nodeOf(message.leader)) {
        this.transfers.delete(message.range);
        this.isRoundDue = true;
      }
      this.decideSoon();
    }
  }

  private hear(heartbeat: NodeHeartbeat): void {
    const { node, report, isCordoned } = heartbeat;
    const known = this.reports.nodes[node];
    if (this.isLeader && (known.isCordoned !== isCordoned || !this.reports.isUp(node))) this.isRoundDue = true;
    if (report?.erased.some((id) => !this.reports.isErased({ id, node }))) this.idleAt = undefined;
    this.reports.hear(heartbeat);
    if (report !== undefined && this.isLeader) this.reconcile(node, report);
  }

  /** Destroys the node's garbage, and creates the replicas that it lacks because it was down when their range was split off. */
  private reconcile(node: number, { replicas, erased }: NonNullable<NodeHeartbeat['report']>): void {
    const { catalog } = this;
    this.needed ??= neededByNode(catalog);
    const needed = this.needed[node];
    const present = new Set([...replicas.map(({ replica }) => replica), ...erased]);
    for (const replica of present) {
      if (replica < catalog.nextId && !needed.has(replica)) this.tellNode(node, { kind: 'range/destroy', replica });
    }
    for (const [replica, origin] of needed) {
      if (!present.has(replica)) this.tellNode(node, { kind: 'range/create', replica, origin });
    }
  }

  private tick(): void {
    const { heartbeat, interval } = this.world.spec.driver;
    this.environment.setTimer(TICK_TIMER, heartbeat);
    const isRound = ++this.ticks % Math.round(interval / heartbeat) === 0;
    if (!this.isLeader) {
      this.silent.clear();
      this.idleAt = undefined;
      return;
    }
    this.announceSilentNodes();
    for (const [range, { at }] of this.transfers) if (this.now() - at >= interval) this.transfers.delete(range);
    this.isRoundDue ||= isRound || this.hasDeferred || this.catalog.taken.size < this.host.adminDue();
    this.isScalingDue ||= isRound;
    this.decide();
  }

  /** Wakes the sleeping followers of the ranges that a silent node leads. */
  private announceSilentNodes(): void {
    const { nodes } = this.catalog;
    for (let node = 0; node < nodes.length; node++) {
      if (nodes[node] === 'off' || !this.reports.isSilent(node)) this.silent.delete(node);
      else if (!this.silent.has(node)) {
        this.silent.add(node);
        for (const [other, state] of nodes.entries()) {
          if (state !== 'off' && other !== node) this.tellNode(other, { kind: 'range/silent', node });
        }
      }
    }
  }

  private tellNode(node: number, message: RangeMessage): void {
    this.environment.send(this.world.addresses.agentOf(node), message, CONTROL_BYTES);
  }

  // Decisions

  private decide(): void {
    if (!this.isUpToDate()) return;
    let commands = this.continueOperations();
    if (commands.length === 0 && this.isScalingDue) commands = this.scale();
    if (commands.length === 0 && this.isRoundDue) commands = this.schedule();
    if (commands.length > 0) this.proposeStep({ op: 'decide', version: this.catalog.version, commands });
  }

  private scale(): CatalogCommand[] {
    const { autoscaler, world, catalog, reports } = this;
    this.isScalingDue = false;
    return autoscaler === undefined
      ? []
      : scaleNodes(autoscaler, { world, catalog, reports, cores: this.host.cores, now: this.now() });
  }

  private schedule(): CatalogCommand[] {
    const { world, catalog, reports, placer, limits, transfers, host } = this;
    this.isRoundDue = false;
    const round = new SchedulingRound({
      world,
      catalog,
      reports,
      placer,
      limits,
      transfers,
      routes: this.routes().routes,
      adminDue: host.adminDue(),
      now: this.now(),
      random: () => this.environment.random(),
    }).decide();
    for (const move of round.transfers) {
      const { replicas } = rangeOf(catalog, move.range);
      const to = replicas.find(({ node }) => node === move.to) as ReplicaPlace;
      for (const { id } of replicas) if (id !== to.id) this.sendTo(id, { kind: 'range/transfer', to: to.id });
      transfers.set(move.range, { to: move.to, at: this.now() });
      host.transferOrdered(move);
    }
    const isAwaited = (node: number): boolean =>
      catalog.nodes[node] === 'member' && reports.nodes[node].since === undefined && !reports.hasGivenUpOn(node);
    this.hasDeferred = round.hasDeferred;
    const isBusy = round.hasDeferred || round.commands.length + transfers.size + catalog.operations.size > 0;
    this.idleAt = isBusy ? undefined : this.now();
    const isConverged = !isBusy && !round.isBlocked && ![...catalog.nodes.keys()].some(isAwaited);
    host.scheduled({ isConverged, withoutRoom: round.withoutRoom });
    return round.commands;
  }

  /** Records the steps that are done, cancels the moves that cannot or need not end, and repeats the commands of the others. */
  private continueOperations(): CatalogCommand[] {
    const { catalog, reports } = this;
    const commands: CatalogCommand[] = [];
    const orderedAt = new Map<number, Micros>();
    for (const operation of catalog.operations.values()) {
      const [step] = operation.steps;
      const settled = reports.settled.get(step.range);
      const isDone =
        step.type === 'handoff'
          ? (settled?.generation ?? 0) > rangeOf(catalog, step.range).generation
          : (settled?.intent ?? 0) >= intentId(operation);
      const cannotEnd = step.type === 'move' && (reports.isSilent(step.to.node) || reports.isErased(step.to));
      const isNeedless = step.type === 'move' && operation.reason === 'repair' && reports.isPresent(step.from);
      if (isDone) commands.push({ type: 'step-done', operation: operation.id, voters: settled?.voters ?? [] });
      else if ((cannotEnd || isNeedless) && !operation.isCancelled)
        commands.push({ type: 'cancel', operation: operation.id });
      else {
        const last = this.orderedAt.get(operation.id) ?? Number.NEGATIVE_INFINITY;
        const isDue = this.now() - last >= this.world.spec.driver.heartbeat / 2;
        if (isDue) this.sendCommands(operation);
        orderedAt.set(operation.id, isDue ? this.now() : last);
      }
    }
    this.orderedAt = orderedAt;
    return commands;
  }

  /** Commands go to all replicas. The leader acts on them, and the followers check that there is a leader. */
  private sendCommands(operation: RangeOperation): void {
    const [step] = operation.steps;
    const { replicas, origin, generation } = rangeOf(this.catalog, step.range);
    const added = step.type === 'move' ? [step.to] : [];
    let message: RangeMessage = { kind: 'range/intend', intent: { id: intentId(operation) } };
    if (step.type === 'handoff') {
      message = {
        kind: 'range/release',
        order: { generation, at: step.at, target: rangeOf(this.catalog, step.target) },
      };
    } else if (step.type === 'move' && !operation.isCancelled) {
      const voters = [...replicas, step.to].map(({ id }) => id).filter((id) => id !== step.from.id);
      message = { kind: 'range/intend', intent: { id: intentId(operation), voters } };
    }
    for (const { id, node } of operation.reason === 'split' && step.type === 'prepare' ? replicas : added) {
      this.tellNode(node, { kind: 'range/create', replica: id, origin });
    }
    for (const { id } of [...replicas, ...added]) this.sendTo(id, message);
  }
}

/** The cancellation of a step replaces the step's own intent. */
const intentId = ({ id, isCancelled }: RangeOperation): number => 2 * id + Number(isCancelled);
