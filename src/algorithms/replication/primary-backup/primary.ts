/**
 * The primary's role in primary–backup replication: it serves clients, ships its log, commits, and brings joining replicas up to
 * date. Every replica has this part. On a backup it only redirects clients and, with `reads: any`, answers reads.
 */
import type { Micros } from '../../../core/time.ts';
import type { LogPosition } from '../../consensus/consensus.ts';
import type { ProcessId } from '../../environment.ts';
import type { ClientRequest } from '../client-request.ts';
import type { ReplicaGroup } from '../configuration/group.ts';
import type { LocalStore } from '../local-store.ts';
import type { LogMessage } from '../log-messages.ts';
import type { Clients, ReplicationConfig } from '../replication.ts';
import { handleAppended, handleCopied, keepsUp, resend, type Shipping, sendPadding, ship } from '../ship-log.ts';
import { newShipment, type Shipment } from '../shipment.ts';
import { committedOf, keptBy } from './acknowledge.ts';
import { type LagWatch, newLagWatch, noteLogEnd } from './lag-watch.ts';
import { type PrimaryBackupOptions, readOptions } from './options.ts';
import { noteProgress, noteSilence } from './silent-members.ts';

export class Primary {
  readonly state = {
    /** Semi-synchronous replication has timed out, and acknowledges like asynchronous replication until the backups catch up. */
    degraded: false,
    /** The term in which this replica leads. */
    term: undefined as number | undefined,
    /** The last index of the log when this replica took over. */
    inherited: 0,
    /** New updates wait for the batch timer. */
    isBatching: false,
    /** Only with `dropLaggingAfter`. */
    lag: undefined as LagWatch | undefined,
  };
  /** The replication progress of each backup and joining replica. */
  readonly shipments = new Map<ProcessId, Shipment>();
  /** Writes that are not committed yet, by log index. */
  private readonly writes = new Map<number, ClientRequest>();
  /** Reads that wait until a new primary has committed its inherited log. */
  private readonly reads: ClientRequest[] = [];
  /** Requests that arrive during a leadership transfer. They are served or redirected when it is over. */
  private readonly held: ClientRequest[] = [];
  /** Semi-synchronous commits that wait for backups, oldest first: the last index of each local sync, and its deadline. */
  private readonly deadlines: { readonly index: number; readonly until: Micros }[] = [];
  /** For the state of the replica. */
  readonly requests = { writes: this.writes, reads: this.reads, held: this.held, deadlines: this.deadlines };
  private readonly group: ReplicaGroup;
  private readonly store: LocalStore;
  private readonly clients: Clients;
  private readonly options: PrimaryBackupOptions;
  private readonly observer: ReplicationConfig['log'];
  private readonly timer: number;
  private readonly batchTimer: number;
  private readonly shipping: Shipping;

  constructor(
    group: ReplicaGroup,
    store: LocalStore,
    clients: Clients,
    config: ReplicationConfig,
    timers: Readonly<Record<'acknowledgement' | 'batch', number>>,
  ) {
    const { environment } = group;
    const { log } = store;
    const options = readOptions(config.options);
    this.group = group;
    this.store = store;
    this.clients = clients;
    this.options = options;
    this.observer = config.log;
    this.timer = timers.acknowledgement;
    this.batchTimer = timers.batch;
    this.shipping = {
      log,
      options,
      stamp: () => group.term(),
      committed: () => store.committed(),
      // Databases do not ship an update before it is on the primary's disk, because a crash could lose it there. Synchronous
      // replication need not wait, since it commits only what every member has on disk.
      ready: () => (options.acknowledge === 'synchronous' ? log.last.index : log.state.durable),
      isBatching: () => this.state.isBatching,
      now: () => environment.now(),
      send: (to, message, bytes) => environment.send(to, message, bytes),
      paddingFor: (index) => store.paddingFor(index),
      copying(peer, { position }) {
        environment.observe({ type: 'snapshot', action: 'sent', index: position.index, term: position.term, peer });
      },
    };
  }

  // Client requests (§2.2)

  request(request: ClientRequest): void {
    const { group, store } = this;
    const isRead = request.command.op === 'read';
    if (isRead && this.options.reads === 'any' && group.isMember() && !group.state.lostDisk) {
      this.answerRead(request);
    } else if (!group.holdsLease()) {
      if (group.isInTransfer()) this.held.push(request);
      else this.refuse(request, 'not-leader');
    } else if (isRead) {
      if (store.committed() < this.state.inherited) this.reads.push(request);
      else this.answerRead(request);
    } else if (group.state.transferee !== undefined) {
      this.held.push(request);
    } else if (this.lacksBackups()) {
      // A new primary has yet to hear from its backups.
      if (group.isInTransfer()) this.held.push(request);
      else this.clients.answer(request, { status: 'not-leader', leader: undefined, servesReads: true });
    } else {
      const index = store.log.last.index + 1;
      this.writes.set(index, request);
      store.log.write([{ index, term: group.term(), request }]);
      store.log.flush();
      this.shipSoon();
    }
  }

  /** Whether this is a primary that `minBackups` keeps from taking writes. */
  lacksBackups(): boolean {
    const { group } = this;
    const { minBackups, maxLag } = this.options;
    if (minBackups === 0 || !group.isFirst()) return false;
    return group.others().filter((peer) => group.silence(peer) <= maxLag).length < minBackups;
  }

  private answerRead(request: ClientRequest): void {
    const cell = this.store.applied.read(request.command.key);
    this.clients.answer(request, { status: 'ok', value: cell?.value ?? null }, cell?.bytes);
  }

  private refuse(request: ClientRequest, status: 'not-leader' | 'unknown'): void {
    this.clients.answer(request, { status, leader: this.group.isFirst() ? undefined : this.group.first() });
  }

  private retryHeld(): void {
    for (const request of this.held.splice(0)) this.request(request);
  }

  retryHeldIfLeased(): void {
    if (this.held.length > 0 && this.group.holdsLease()) this.retryHeld();
  }

  pending(): number {
    return this.writes.size + this.reads.length + this.held.length;
  }

  // Replication and commit (§2.2)

  /** While earlier messages wait for the CPU, a batch costs no latency. */
  private shipSoon(): void {
    const { environment } = this.group;
    const backlog = environment.sendBacklog?.() ?? 0;
    if (backlog === 0) this.shipAll();
    else if (!this.state.isBatching) {
      this.state.isBatching = true;
      environment.setTimer(this.batchTimer, backlog);
    }
  }

  shipAll(): void {
    this.state.isBatching = false;
    for (const [peer, shipment] of this.shipments) ship(this.shipping, peer, shipment);
  }

  /** Called when updates have reached the primary's own disk. */
  synced(): void {
    if (this.options.acknowledge !== 'synchronous') this.shipSoon();
    this.startDeadline();
    this.commit();
  }

  receive(from: ProcessId, message: Extract<LogMessage, { kind: 'log/appended' | 'log/copied' }>): void {
    const shipment = this.shipments.get(from);
    if (message.stamp !== this.group.term() || shipment === undefined) return;
    if (shipment.isBehind && !shipment.known) shipment.begunAt = this.shipping.now();
    if (message.kind === 'log/appended') handleAppended(this.shipping, from, shipment, message);
    else handleCopied(this.shipping, from, shipment, message);
    if (!this.group.members().includes(from)) this.admitIfCaughtUp(from, shipment);
    else if (shipment.isBehind) noteProgress(this.group, this.shipping, from, shipment);
    this.commit();
  }

  heartbeat(): void {
    this.retryHeld();
    for (const [peer, shipment] of this.shipments) {
      if (!noteSilence(this.group, peer, shipment))
        resend(this.shipping, peer, shipment, this.options.heartbeatInterval);
    }
  }

  watchLag(): void {
    const { state, shipping, options } = this;
    if (options.dropLaggingAfter === 0 || !this.group.leads()) return;
    state.lag ??= newLagWatch();
    noteLogEnd(state.lag, shipping.ready(), shipping.now(), options.dropLaggingAfter);
  }

  lags(peer: ProcessId): boolean {
    return this.state.lag !== undefined && this.durableAt(peer) < this.state.lag.overdue;
  }

  /** The last index that `peer` has acknowledged as durable. */
  durableAt(peer: ProcessId): number {
    return this.shipments.get(peer)?.durable ?? 0;
  }

  private durableAtEach(peers: readonly ProcessId[]): number[] {
    return peers.map((peer) => this.durableAt(peer));
  }

  /** Commits the updates that enough replicas have on disk. */
  private commit(): void {
    const { group, state, options, store } = this;
    if (!group.leads()) return;
    // An invited replica may or may not be a member. Synchronous commits must wait for it, and other commits must not count it.
    const peers = options.acknowledge === 'synchronous' ? group.others() : group.members().slice(1);
    const durable = this.durableAtEach(peers);
    let index = committedOf(store.log.state.durable, durable, options, state.degraded);
    for (const [, ...backups] of state.degraded ? [] : group.state.proposedSubsets.values()) {
      index = Math.min(index, keptBy(this.durableAtEach(backups), options));
    }
    if (state.degraded && committedOf(store.log.state.durable, durable, options, false) === store.log.last.index) {
      state.degraded = false;
    }
    this.apply(Math.max(index, this.committedByTakeover()));
    if (store.committed() >= state.inherited) for (const read of this.reads.splice(0)) this.answerRead(read);
    group.handOver();
  }

  /**
   * With a semi-synchronous timeout, the inherited log needs no backups. No client waits for it here, so it has no deadline, and
   * reads would wait for missing backups without end.
   */
  private committedByTakeover(): number {
    const { acknowledge, timeout } = this.options;
    if (acknowledge !== 'semi-synchronous' || timeout === 0) return 0;
    return Math.min(this.state.inherited, this.store.log.state.durable);
  }

  private apply(index: number): void {
    const { store, deadlines, writes } = this;
    if (index <= store.committed()) return;
    while (deadlines.length > 0 && deadlines[0].index <= index) deadlines.shift();
    this.observer?.committed(index);
    while (store.committed() < index) {
      const update = store.log.at(store.committed() + 1);
      const answer = store.applied.apply(update);
      const waiting = writes.get(update.index);
      if (waiting === undefined) continue;
      writes.delete(update.index);
      this.clients.answer(waiting, answer);
    }
    store.snapshotIfDue();
    if (this.options.reads === 'any' && !this.state.isBatching) this.announceCommit();
  }

  /** Backups that serve reads must not wait for the next write or heartbeat to learn of a commit. */
  private announceCommit(): void {
    for (const [peer, shipment] of this.shipments) if (shipment.known) ship(this.shipping, peer, shipment, true);
  }

  // The timeout of semi-synchronous replication

  /**
   * Starts the timeout of the writes that have just reached the primary's disk. Each commit has its own deadline, which
   * acknowledgements of earlier commits do not extend. Source: MySQL 8, `ReplSemiSyncMaster::commitTrx` in
   * plugin/semisync/semisync_source.cc.
   */
  private startDeadline(): void {
    const { acknowledge, timeout } = this.options;
    if (acknowledge !== 'semi-synchronous' || timeout === 0 || this.state.degraded) return;
    const index = this.store.log.state.durable;
    if (!this.writes.has(index)) return;
    const { environment } = this.group;
    this.deadlines.push({ index, until: environment.now() + timeout });
    if (this.deadlines.length === 1) environment.setTimer(this.timer, timeout);
  }

  /** The commit that the timer was set for may have been acknowledged since. */
  checkDeadline(): void {
    if (this.deadlines.length === 0) return;
    const { environment } = this.group;
    const left = this.deadlines[0].until - environment.now();
    if (left > 0) environment.setTimer(this.timer, left);
    else this.state.degraded = true;
    this.commit();
  }

  // Reconfiguration

  /** Called in each new configuration that this replica leads. */
  lead(): void {
    const { group, state, shipments } = this;
    const last = this.store.log.last.index;
    const now = group.environment.now();
    const others = group.others();
    for (const peer of [...shipments.keys()]) if (!others.includes(peer)) shipments.delete(peer);
    for (const peer of others) if (!shipments.has(peer)) shipments.set(peer, newShipment(last + 1, now));
    if (state.term !== group.term()) {
      state.term = group.term();
      state.inherited = last;
      group.environment.observe({ type: 'takeover', term: state.term, index: last });
    }
    for (const [peer, shipment] of shipments) ship(this.shipping, peer, shipment, true);
    this.commit();
    this.retryHeld();
  }

  /** Called in each new configuration that this replica does not lead. */
  stepDown(): void {
    this.state.term = undefined;
    this.state.lag = undefined;
    this.state.degraded = false;
    this.deadlines.length = 0;
    this.shipments.clear();
    for (const request of this.writes.values()) this.refuse(request, 'unknown');
    this.writes.clear();
    for (const request of [...this.reads.splice(0), ...this.held.splice(0)]) this.refuse(request, 'not-leader');
  }

  /** A write that is still uncommitted at the hand-over would end with an unknown outcome. */
  canHandOverTo(peer: ProcessId): boolean {
    return this.shipments.get(peer)?.durable === this.store.log.last.index && this.writes.size === 0;
  }

  /** Whether every write that may have been acknowledged is on as many of `backups` as the acknowledgement mode promises. */
  isSafeWith(backups: readonly ProcessId[]): boolean {
    return keptBy(this.durableAtEach(backups), this.options) >= this.maybeAcknowledged();
  }

  /**
   * The last update that may have been acknowledged. The commit index is not stored on disk and reaches backups late, so a new or
   * restarted primary must assume that its whole inherited log was acknowledged.
   */
  private maybeAcknowledged(): number {
    return Math.max(this.store.committed(), this.state.inherited);
  }

  /** Starts or resumes shipping to a replica that wants to join and whose log ends at `position`. */
  beginCatchUp(process: ProcessId, position: LogPosition): void {
    const { log } = this.store;
    let shipment = this.shipments.get(process);
    if (shipment === undefined) {
      const matches = log.termAt(position.index) === position.term;
      shipment = newShipment(matches ? position.index + 1 : log.last.index + 1, this.group.environment.now());
      this.shipments.set(process, shipment);
      sendPadding(this.shipping, process, shipment, position.index);
    }
    ship(this.shipping, process, shipment, true);
  }

  /** A joining replica is invited only when it has nearly caught up, so that commits do not wait long for it. */
  private admitIfCaughtUp(process: ProcessId, shipment: Shipment): void {
    const { group } = this;
    if (!group.state.invited.has(process)) {
      const { failureTimeout, dropLaggingAfter } = this.options;
      const soon = Math.min(failureTimeout, dropLaggingAfter || failureTimeout) / 2;
      if (shipment.copy !== undefined || !keepsUp(this.shipping, shipment, soon)) return;
    }
    group.invite(process);
    if (this.mayAdmit(process)) group.admit(process);
  }

  /** Whether every acknowledged write would be on as many members as promised, with `newcomer` among them. */
  private mayAdmit(newcomer: ProcessId): boolean {
    const { acknowledge } = this.options;
    if (acknowledge === 'asynchronous' || this.state.degraded) return true;
    if (acknowledge === 'synchronous') return this.durableAt(newcomer) >= this.maybeAcknowledged();
    // Under load a distant newcomer always trails the nearer backups, so it cannot be required to have every commit itself.
    return this.isSafeWith([...this.group.members().slice(1), newcomer]);
  }
}
