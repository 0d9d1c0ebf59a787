/**
 * Chain replication: the members of a store form a chain. An update enters at the head, and each replica forwards it to its
 * successor. The tail *commits* the update and answers the client, because every member has the update by then.
 *
 * Source: van Renesse and Schneider, "Chain Replication for Supporting High Throughput and Availability", OSDI '04. Safety rests on
 * the *update propagation invariant* (§3.1): a replica has every update that its successors have. Any members can therefore be
 * removed without losing an acknowledged update.
 *
 * A replica forwards only updates that are on its disk. The paper's Hist is the log. Sent (§3.2) is the part of the log after the
 * commit index, which the successors may lack. The tail's acknowledgements travel back up the chain and shorten it.
 *
 * The paper's master is split in two: a configuration service stores the chain and grants member leases, and the replicas detect
 * failures among themselves (`../configuration/group.ts`). `downstream.ts` ships the log and extends the chain. Each scheme has its
 * own read protocol (`chain-reads.ts`).
 */
import type { ParameterValues } from '../../../core/parameters.ts';
import type { LogPosition, Quiescence } from '../../consensus/consensus.ts';
import type { Environment, Message, ProcessId, Recovered } from '../../environment.ts';
import type { ClientRequest } from '../client-request.ts';
import type { CommonOptions } from '../common-options.ts';
import type { StoreConfiguration } from '../configuration/configuration.ts';
import { ReplicaGroup } from '../configuration/group.ts';
import type { Member } from '../configuration/group-contract.ts';
import { groupGuarantees } from '../configuration/group-guarantees.ts';
import { statusOf } from '../configuration/role-reporter.ts';
import { LocalStore } from '../local-store.ts';
import type { LogMessage } from '../log-messages.ts';
import { createLogReceiver, type LogReceiver } from '../receive-log.ts';
import type { Clients, Guarantees, ReplicationConfig, SchemeReplica } from '../replication.ts';
import type { UpdateLog } from '../update-log.ts';
import { isTail, predecessorOf, successorOf, tailOf } from './chain-order.ts';
import type { ChainLink, Reads } from './chain-reads.ts';
import { Downstream, type LogReply, type Stamped } from './downstream.ts';

const TIMER = { group: 1 } as const;

/** What a chain guarantees with any read protocol. */
export const chainGuarantees = (values: ParameterValues): Omit<Guarantees, 'linearizable'> => ({
  durable: true,
  convergent: true,
  copiesKept: Number.POSITIVE_INFINITY,
  // The tail answers updates, and an update is lost if the tail restarts or the head is removed.
  answers: 'reads',
  waitsForNoTimer: true,
  ...groupGuarantees(values),
  becomesIdle: true,
  survivesBlankDisk: true,
});

export function createChainReplica(
  environment: Environment<Message, unknown>,
  clients: Clients,
  config: ReplicationConfig,
  createReads: (link: ChainLink) => Reads,
): SchemeReplica {
  const replica = new ChainReplica(environment, clients, config, createReads);
  const { store, group, receiver, downstream } = replica;
  return {
    start: (recovered) => replica.start(recovered),
    receive(from, message) {
      if (!store.state.failed && !group.receive(from, message)) replica.receive(from, message as Stamped);
    },
    request: (request) => replica.request(request),
    timeout: () => replica.timeout(),
    synced: (token) => replica.synced(token),
    storageFailed: (_, error) => store.fail(error),
    pending: () => replica.pending(),
    takeOver: () => group.takeOver(),
    leave: () => group.leave(),
    restored: () => group.restored(),
    awaiting: (name = String) => replica.awaiting(name),
    status: () => statusOf(group, store.committed(), store.log.last.index),
    quiescence: (alive) => replica.quiescence(alive),
    state: {
      group: group.state,
      log: store.log.state,
      store: store.state,
      receiver: receiver.state,
      downstream: downstream.state,
      shipments: downstream.shipments,
      own: replica.state,
      incarnations: downstream.incarnations,
      postponed: replica.postponed,
      held: replica.held,
    },
  };
}

class ChainReplica {
  readonly state = {
    /** Updates up to this index were recovered from disk. The tail does not answer them: their clients have retried since. */
    recovered: 0,
  };
  readonly store: LocalStore;
  readonly group: ReplicaGroup;
  readonly receiver: LogReceiver;
  readonly downstream: Downstream;
  private readonly log: UpdateLog;
  private readonly clients: Clients;
  private readonly config: ReplicationConfig;
  private readonly reads: Reads;
  /** Messages of an epoch that this replica does not know yet. */
  readonly postponed: { readonly from: ProcessId; readonly message: Stamped }[] = [];
  /** Requests that wait for the next configuration: reads at a resigned tail, and updates during a leadership transfer. */
  readonly held: ClientRequest[] = [];

  constructor(
    environment: Environment<Message, unknown>,
    clients: Clients,
    config: ReplicationConfig,
    createReads: (link: ChainLink) => Reads,
  ) {
    const options = config.options as unknown as CommonOptions;
    const store = new LocalStore(environment, config);
    const { log, applied } = store;
    this.store = store;
    this.log = log;
    this.clients = clients;
    this.config = config;
    const groupOptions = { automatic: options.failover === 'automatic', memberLeases: true, ...options };
    const group = new ReplicaGroup(environment, config, groupOptions, TIMER.group, this.groupCallbacks());
    const epoch = (): number => group.epoch();
    this.group = group;
    this.downstream = new Downstream(group, store, options);
    this.receiver = createLogReceiver(
      environment,
      { log, applied, stamp: epoch, term: () => group.term() },
      {
        acknowledged: () => (group.isMember() ? store.committed() : this.receiver.durable()),
        keepsRest: () => group.isMember(),
      },
    );
    this.reads = createReads({
      environment,
      log,
      epoch,
      tail: () => tailOf(group),
      read: applied.read,
      committed: () => store.committed(),
      commit: (index) => this.commit(index, false),
      answer: (request, cell) => clients.answer(request, { status: 'ok', value: cell?.value ?? null }, cell?.bytes),
    });
  }

  private groupCallbacks(): Member {
    const { store, log } = this;
    return {
      ensureInitialized: () => store.ensureInitialized(),
      position: () => log.last,
      committed: () => store.applied.position,
      reconfigured: (before) => this.reconfigured(before),
      sponsor: (members) => members[members.length - 1],
      joinRequested: (process, position, incarnation) => this.downstream.beginCatchUp(process, position, incarnation),
      fixedSuccessor: ([, second]) => second,
      successors: (positions, preferred) => this.chainWithoutHead(positions, preferred),
      hasEverything: () => store.committed() === log.last.index,
    };
  }

  start(recovered: Recovered): void {
    if (!this.store.recover(recovered)) return;
    this.state.recovered = this.log.last.index;
    this.group.start(!this.store.state.initialized);
  }

  // Client requests

  request(request: ClientRequest): void {
    if (request.command.op === 'read') this.read(request);
    else this.update(request);
  }

  /** §2: the head accepts updates. */
  private update(request: ClientRequest): void {
    const { group, log } = this;
    if (!group.leads() || !group.holdsMemberLease()) {
      if (group.isInTransfer()) this.held.push(request);
      else this.redirect(request, group.first());
    } else if (group.state.transferee !== undefined) {
      this.held.push(request);
    } else {
      log.write([{ index: log.last.index + 1, term: group.term(), request }]);
      log.flush();
    }
  }

  /** §2: the tail answers reads. The scheme decides whether other members do too. */
  private read(request: ClientRequest): void {
    const { group } = this;
    const atTail = isTail(group);
    if (group.state.lostDisk) {
      this.redirect(request, undefined);
    } else if (atTail && this.downstream.state.resigned) {
      this.held.push(request);
    } else if (group.state.leaves && group.isMember() && !group.holdsMemberLease()) {
      // The lease of a leaving member ends shortly before the next configuration, which names the replica to ask.
      this.held.push(request);
    } else if (atTail && group.holdsMemberLease()) {
      this.reads.atTail(request);
    } else if (!group.isMember() || !this.reads.elsewhere(request, group.holdsMemberLease())) {
      this.redirect(request, tailOf(group));
    }
  }

  private redirect(request: ClientRequest, to: ProcessId | undefined): void {
    this.clients.answer(request, { status: 'not-leader', leader: to === this.group.self ? undefined : to });
  }

  private retryRequests(): void {
    for (const request of this.held.splice(0)) this.request(request);
    for (const request of this.reads.release?.() ?? []) this.read(request);
  }

  // Updates travel down the chain, and acknowledgements travel up (§3.1)

  receive(from: ProcessId, stamped: Stamped): void {
    const { group } = this;
    if (stamped.stamp > group.epoch()) this.postponed.push({ from, message: stamped });
    if (stamped.stamp !== group.epoch() || group.hasWithdrawn()) return;
    if (stamped.life !== undefined && stamped.life !== group.state.incarnation) return;
    // A tail whose lease has ended may have been dropped, and the new tail may have committed later versions.
    const actsAsTail = isTail(group) && !this.downstream.state.resigned && group.holdsMemberLease();
    if (this.reads.receive?.(from, stamped, actsAsTail) === true) return;
    const message = stamped as LogMessage;
    if (message.kind === 'log/append' || message.kind === 'log/copy') this.receiveUpdates(from, message);
    else this.receiveAcknowledgement(from, message);
  }

  /** A member accepts updates from its predecessor, and a joining replica from the tail. */
  private receiveUpdates(from: ProcessId, message: Exclude<LogMessage, LogReply>): void {
    const { group, receiver } = this;
    if (from !== (group.isMember() ? predecessorOf(group) : tailOf(group))) return;
    if (message.kind === 'log/copy') {
      receiver.copy(from, message);
    } else if (receiver.append(from, message)) {
      this.commit(Math.min(message.committed, receiver.durable()), false);
      const last = message.before.index + message.updates.length;
      const isAcknowledged = group.isMember()
        ? last <= this.store.committed()
        : last <= this.log.state.durable && this.isPrefixOfTail();
      if (isAcknowledged) receiver.tell(from);
    }
  }

  /** A joining replica acknowledges nothing until its log holds nothing that the tail lacks, even after a crash. */
  private isPrefixOfTail(): boolean {
    return this.receiver.state.matched === this.log.last.index && this.log.state.dropsAt === 0;
  }

  synced(token: number): void {
    const durable = this.store.synced(token);
    if (durable === 'first record') this.group.act();
    if (durable !== 'updates') return;
    const sponsor = this.group.isMember() ? undefined : tailOf(this.group);
    if (sponsor !== undefined) {
      this.receiver.synced(sponsor);
      if (this.isPrefixOfTail()) this.receiver.tell(sponsor);
    }
    this.forward();
  }

  /** Forwards durable updates to the successor. The tail commits them. */
  private forward(): void {
    const { downstream } = this;
    if (isTail(this.group) && !downstream.state.resigned) this.commit(downstream.committable(), true);
    downstream.shipAll();
  }

  private receiveAcknowledgement(from: ProcessId, message: LogReply): void {
    const { downstream, log } = this;
    const shipment = downstream.acknowledged(from, message);
    if (shipment === undefined) return;
    if (from === successorOf(this.group)) this.commit(Math.min(shipment.durable, log.state.durable), false);
    else if (message.kind === 'log/appended' && message.wants === undefined) downstream.admitIfCaughtUp(from, shipment);
    this.forward();
  }

  /** Applies the updates up to `index`, which every member has, and acknowledges them to the predecessor. */
  private commit(index: number, answersClients: boolean): void {
    const { store, group } = this;
    if (index <= store.committed()) return;
    this.config.log?.committed(index);
    while (store.committed() < index) {
      const update = this.log.at(store.committed() + 1);
      const answer = store.applied.apply(update);
      if (answersClients && update.index > this.state.recovered) this.clients.answer(update.request, answer);
    }
    const predecessor = predecessorOf(group);
    if (predecessor !== undefined) this.receiver.tell(predecessor);
    group.handOver();
    store.snapshotIfDue();
  }

  // Failures (§3.2)

  /** The chain after the head has failed. The second member keeps all others; a later member keeps those that replied. */
  private chainWithoutHead(positions: ReadonlyMap<ProcessId, LogPosition>, preferred?: ProcessId): ProcessId[] {
    const [, ...others] = this.group.members();
    const staying = others[0] === this.group.self ? others : others.filter((each) => positions.has(each));
    const furthest = Math.max(...[...positions.values()].map(({ index }) => index));
    const mayLead = preferred !== undefined && positions.get(preferred)?.index === furthest;
    return mayLead ? [preferred, ...staying.filter((each) => each !== preferred)] : staying;
  }

  /** Each member tells its predecessor which update it needs next, because a new predecessor must send the missing ones. */
  private reconfigured(before: StoreConfiguration): void {
    const { group, state, log, receiver } = this;
    const wasOutside = before.epoch > 0 && !before.members.includes(group.self);
    if (wasOutside) state.recovered = Math.min(state.recovered, this.store.committed());
    if (group.isFirst() && !group.state.lostDisk && group.term() !== before.term) {
      group.environment.observe({ type: 'takeover', term: group.term(), index: log.last.index });
    }
    this.downstream.reconfigured(before, this.config.replicas.length);
    receiver.state.matched = group.isMember() ? log.last.index : 0;
    const predecessor = predecessorOf(group);
    if (predecessor !== undefined) receiver.tell(predecessor, log.last.index + 1);
    this.forward();
    for (const { from, message } of this.postponed.splice(0)) this.receive(from, message);
    this.retryRequests();
  }

  /** Runs about once per heartbeat interval, and repeats whatever may have been lost. */
  timeout(): void {
    this.group.timeout();
    this.downstream.retryAdmission();
    if (this.downstream.dropSlowNewcomer()) this.forward();
    this.retryRequests();
    this.downstream.resendAll();
  }

  // Inspection

  pending(): number {
    const updates = this.group.isFirst() ? this.log.last.index - this.store.committed() : 0;
    return updates + this.held.length + (this.reads.pending?.() ?? 0);
  }

  quiescence(alive: (process: ProcessId) => boolean): Quiescence | undefined {
    const { store, downstream, group } = this;
    const isExtending = downstream.state.newcomer !== undefined || downstream.state.resigned;
    const isCommitted = store.isWritten() && store.committed() === this.log.last.index;
    const quiescence = isCommitted && !isExtending && this.pending() === 0 ? group.quiescence(alive) : undefined;
    return quiescence && { order: 'chain', ...quiescence };
  }

  awaiting(name: (process: ProcessId) => string): string | undefined {
    const { group, log, store } = this;
    const tail = tailOf(group);
    const next = successorOf(group);
    if (!group.isMember()) return `${tail === undefined ? 'a configuration' : name(tail)}, to take it in`;
    if (log.state.durable < log.last.index) return `its disk: entries up to ${log.last.index}`;
    if (store.committed() === log.last.index || next === undefined) return undefined;
    return `${name(next)} to say that all after it have entry ${store.committed() + 1}`;
  }
}
