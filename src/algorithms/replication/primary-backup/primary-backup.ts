/**
 * Primary–backup replication: one replica orders all updates, the others have its log.
 *
 * Source: PacificA (see `../configuration/configuration.ts`), §2.2, with the acknowledgements that databases offer. The
 * primary takes an update up, writes it to its log and ships it; once enough replicas have it on disk it is *committed*:
 * applied, and acknowledged. Who follows the primary goes on with the log that it has: synchronous replication loses
 * nothing by that, the others what was not there yet.
 */
import type { Micros } from '../../../core/time.ts';
import type { ConsensusStatus } from '../../consensus/consensus.ts';
import type { Environment, Message, ProcessId } from '../../environment.ts';
import { createAppliedState } from '../applied-state.ts';
import type { ClientRequest } from '../client-request.ts';
import type { StoreConfiguration } from '../configuration/configuration.ts';
import { createGroup, roleOf } from '../configuration/group.ts';
import { createLogReceiver } from '../receive-log.ts';
import type { Clients, ReplicationConfig, ReplicationScheme, SchemeReplica } from '../replication.ts';
import {
  handleAppended,
  handleCopied,
  keepsUp,
  type LogMessage,
  newShipment,
  resend,
  type Shipment,
  type Shipping,
  ship,
  tellCaughtUp,
} from '../ship-log.ts';
import { createUpdateLog, storageFailure } from '../update-log.ts';
import { committedOf, keptBy, latestOf } from './acknowledge.ts';
import { checkOptions, primaryBackupOptions, readOptions } from './options.ts';

const TIMER = { group: 1, acknowledgement: 2 } as const;

export const primaryBackup: ReplicationScheme = {
  name: 'primary-backup',
  summary:
    'a primary orders all updates and ships its log to the others. Simplified: failover is built in, and a returning primary truncates its own diverged writes, where MySQL needs external tools for both',
  source: 'Lin et al., PacificA, Microsoft Research 2008; acknowledgements as in MySQL, PostgreSQL and Kafka',
  options: primaryBackupOptions,
  check: checkOptions,
  guarantees(values) {
    const { acknowledge, replicas, timeout, reads } = readOptions(values);
    const durable = acknowledge === 'synchronous' || (acknowledge === 'semi-synchronous' && timeout === 0);
    const promised = { linearizable: durable && reads === 'primary', durable, convergent: true };
    if (!durable) return promised;
    return { ...promised, copiesKept: acknowledge === 'synchronous' ? Number.POSITIVE_INFINITY : 1 + replicas };
  },
  entryPoints: (values) => (readOptions(values).reads === 'any' ? 'any-read' : 'one'),
  configured: true,
  membersNeeded(values, members) {
    const { acknowledge, replicas, timeout } = readOptions(values);
    if (acknowledge !== 'semi-synchronous') return { toServe: 1, toFailOver: 1 };
    // A failover must hear from one of the backups that each acknowledgement waited for: see `latestOf`.
    return { toServe: timeout === 0 ? 1 + replicas : 1, toFailOver: Math.max(1, members - replicas) };
  },
  create: createPrimaryBackup,
};

function createPrimaryBackup(
  environment: Environment<Message, unknown>,
  clients: Clients,
  config: ReplicationConfig,
): SchemeReplica {
  const { self } = environment;
  const options = readOptions(config.options);
  const log = createUpdateLog(environment, config.log);
  const applied = createAppliedState(config);
  const state = {
    /** Semi-synchronous replication that has waited in vain acts as if asynchronous. */
    degraded: false,
    /**
     * A restarted semi-synchronous backup may have reported its log position for a failover, and has forgotten that promise. It
     * takes no updates until the next epoch, in which no proposal based on that position can succeed.
     */
    fenced: false,
    /** A fenced backup has proposed the next epoch since its last heartbeat interval began. */
    renewing: false,
    /** See `Member.settled`. */
    begun: false,
    failed: false,
  };
  const shipments = new Map<ProcessId, Shipment>();
  /** By index: who waits for an acknowledgement. */
  const writes = new Map<number, ClientRequest>();
  /** Semi-synchronous commits that wait for backups, oldest first: the last index of each local sync, and its deadline. */
  const waits: { readonly index: number; readonly until: Micros }[] = [];
  /** The latest log message that this backup could not accept yet. It is handled in the next configuration. */
  let early: { readonly from: ProcessId; readonly message: LogMessage } | undefined;
  /** Reads of a new primary that has not committed yet what it took over, up to `inherited`. */
  const reads: ClientRequest[] = [];
  let inherited = 0;
  /** Requests that arrive during a leadership transfer. They are served or redirected when it is over. */
  const held: ClientRequest[] = [];
  let leadingTerm: number | undefined;

  const committed = (): number => applied.position.index;
  /**
   * The last update that may have been acknowledged. The commit index is not stored on disk and reaches backups late, so a new or
   * restarted primary must assume that its whole inherited log was acknowledged.
   */
  const maybeAcknowledged = (): number => Math.max(committed(), inherited);
  const durableAt = (peer: ProcessId): number => shipments.get(peer)?.durable ?? 0;
  const term = (): number => group.state.configuration.term;
  const leader = (): ProcessId | undefined => {
    const [first] = group.state.configuration.members;
    return first === self ? undefined : first;
  };

  const group = createGroup(
    environment,
    config,
    { ...options, automatic: options.failover === 'automatic', places: false },
    TIMER.group,
    {
      settled() {
        if (!state.begun) log.flush();
        return state.begun;
      },
      position: () => log.last,
      // Otherwise all have on disk what was acknowledged, or nobody need have it.
      vouches: () => options.acknowledge !== 'semi-synchronous' || log.state.durable === log.last.index,
      news: committed,
      heard: follow,
      reconfigured,
      sponsor: ([first]) => first,
      asked(process, position) {
        const begun = shipments.get(process);
        if (begun !== undefined) {
          ship(shipping, process, begun, true);
          return;
        }
        const known = log.termAt(position.index) === position.term;
        const shipment = newShipment(known ? position.index + 1 : log.last.index + 1, environment.now());
        shipments.set(process, shipment);
        ship(shipping, process, shipment, true);
      },
      successors: (answers, preferred) =>
        latestOf(answers, preferred, group.state.configuration.members.length - 1, options),
      // A write that is still uncommitted at the hand-over would end with an unknown outcome.
      hasEverything: (process) => shipments.get(process)?.durable === log.last.index && writes.size === 0,
      backupsMayDiffer,
      suffice: ([, ...backups]) => keptBy(backups.map(durableAt), options) >= maybeAcknowledged(),
    },
  );

  const shipping: Shipping = {
    log,
    options,
    stamp: term,
    committed,
    // What is not on the primary's own disk may be gone after a crash: databases do not send it. Where everybody must have it
    // on disk before it counts, that need not wait.
    ready: () => (options.acknowledge === 'synchronous' ? log.last.index : log.state.durable),
    now: () => environment.now(),
    send: (to, message, bytes) => environment.send(to, message, bytes),
    copying(peer, { position }) {
      environment.observe({ type: 'snapshot', action: 'sent', index: position.index, term: position.term, peer });
    },
  };

  const taken = createLogReceiver(
    environment,
    { log, applied, stamp: term, term },
    { acknowledged: () => taken.durable(), keepsRest: group.isMember },
  );

  function reconfigured(before: StoreConfiguration): void {
    tellCaughtUp(environment, shipments, before.members, group.state.configuration.members);
    const restarted = before.epoch === 0 && group.state.configuration.epoch <= group.state.idleUpTo;
    state.fenced = restarted && group.isMember() && backupsMayDiffer();
    if (group.leads()) lead();
    else stopLeading(before);
    const postponed = early;
    early = undefined;
    if (postponed !== undefined) receiveLog(postponed.from, postponed.message);
  }

  /** Whether an acknowledged write may be on some backups only, so that a failover has to compare their logs. */
  function backupsMayDiffer(): boolean {
    return options.acknowledge === 'semi-synchronous' && group.state.configuration.members.length > 2;
  }

  function lead(): void {
    const now = environment.now();
    const others = group.others();
    for (const peer of [...shipments.keys()]) if (!others.includes(peer)) shipments.delete(peer);
    for (const peer of others) if (!shipments.has(peer)) shipments.set(peer, newShipment(log.last.index + 1, now));
    if (leadingTerm !== term()) {
      leadingTerm = term();
      inherited = log.last.index;
      environment.observe({ type: 'takeover', term: term(), index: inherited });
    }
    for (const [peer, shipment] of shipments) ship(shipping, peer, shipment, true);
    commit();
    retryHeld();
  }

  function retryHeld(): void {
    for (const one of held.splice(0)) request(one);
  }

  function stopLeading(before: StoreConfiguration): void {
    leadingTerm = undefined;
    state.degraded = false;
    waits.length = 0;
    if (before.term !== term()) taken.state.matched = 0;
    shipments.clear();
    for (const request of writes.values()) clients.answer(request, { status: 'unknown', leader: leader() });
    writes.clear();
    for (const request of [...reads.splice(0), ...held.splice(0)]) {
      clients.answer(request, { status: 'not-leader', leader: leader() });
    }
  }

  function request(request: ClientRequest): void {
    const { command } = request;
    const isRead = command.op === 'read';
    if (isRead && options.reads === 'any' && group.isMember() && !group.state.lostDisk) {
      answerRead(request);
    } else if (!group.holdsLease()) {
      if (group.isInTransfer()) held.push(request);
      else clients.answer(request, { status: 'not-leader', leader: leader() });
    } else if (isRead) {
      if (committed() < inherited) reads.push(request);
      else answerRead(request);
    } else if (group.state.heir !== undefined) {
      held.push(request);
    } else {
      const index = log.last.index + 1;
      writes.set(index, request);
      log.write([{ index, term: term(), request }]);
      log.flush();
      shipAll();
    }
  }

  function shipAll(): void {
    for (const [peer, shipment] of shipments) ship(shipping, peer, shipment);
  }

  /**
   * Starts the timeout of the writes that have just reached the primary's disk. Each commit has its own deadline, which
   * acknowledgements of earlier commits do not extend. Source: MySQL 8, `ReplSemiSyncMaster::commitTrx` in
   * plugin/semisync/semisync_source.cc.
   */
  function awaitBackups(): void {
    if (options.acknowledge !== 'semi-synchronous' || options.timeout === 0 || state.degraded) return;
    const index = log.state.durable;
    if (!writes.has(index)) return;
    waits.push({ index, until: environment.now() + options.timeout });
    if (waits.length === 1) environment.setTimer(TIMER.acknowledgement, options.timeout);
  }

  /** The commit that the timer was set for may have been acknowledged since. */
  function checkDeadline(): void {
    if (waits.length === 0) return;
    const left = waits[0].until - environment.now();
    if (left > 0) environment.setTimer(TIMER.acknowledgement, left);
    else state.degraded = true;
    commit();
  }

  function answerRead(request: ClientRequest): void {
    const cell = applied.read(request.command.key);
    clients.answer(request, { status: 'ok', value: cell?.value ?? null }, cell?.bytes);
  }

  /** The primary: what enough replicas have is committed. */
  function commit(): void {
    if (!group.leads()) return;
    // Who may be a member already counts where all have to have it, and who may not be one yet nowhere else.
    const peers = options.acknowledge === 'synchronous' ? group.others() : group.state.configuration.members.slice(1);
    const others = peers.map(durableAt);
    let index = committedOf(log.state.durable, others, options, state.degraded);
    for (const [, ...backups] of state.degraded ? [] : group.state.remainders.values()) {
      index = Math.min(index, keptBy(backups.map(durableAt), options));
    }
    if (state.degraded && committedOf(log.state.durable, others, options, false) === log.last.index) {
      state.degraded = false;
    }
    apply(index);
    if (committed() >= inherited) for (const read of reads.splice(0)) answerRead(read);
    group.handOver();
  }

  function apply(index: number): void {
    if (index <= committed()) return;
    while (waits.length > 0 && waits[0].index <= index) waits.shift();
    config.log?.committed(index);
    while (applied.position.index < index) {
      const update = log.at(applied.position.index + 1);
      const answer = applied.apply(update);
      const waiting = writes.get(update.index);
      if (waiting === undefined) continue;
      writes.delete(update.index);
      clients.answer(waiting, answer);
    }
    if (index - log.state.copy.position.index >= options.snapshotEvery) {
      const copy = applied.copy();
      log.compact(copy, options.logKept);
      log.flush();
      environment.observe({ type: 'snapshot', action: 'taken', index, term: copy.position.term });
    }
  }

  /** A backup: the primary has committed up to there. */
  function follow(index: number): void {
    apply(Math.min(index, taken.state.matched));
  }

  function receiveLog(from: ProcessId, message: LogMessage): void {
    const isFromPrimary = message.kind === 'log/append' || message.kind === 'log/copy';
    if (isFromPrimary && message.stamp > term()) early = { from, message };
    if (message.stamp !== term()) return;
    if (isFromPrimary) {
      if (!group.obeys(from, message.stamp)) return;
      if (state.fenced) {
        early = { from, message };
        if (!state.renewing) group.renew();
        state.renewing = true;
        return;
      }
      // A log that ends in this term is all the primary's, and an earlier life may have acknowledged it: no late message cuts it.
      if (log.last.term === term()) taken.state.matched = log.last.index;
      if (message.kind === 'log/copy') {
        taken.copy(from, message);
      } else if (taken.append(from, message)) {
        follow(message.committed);
        if (log.state.durable >= taken.state.matched) taken.tell(from);
      }
      return;
    }
    const shipment = shipments.get(from);
    if (shipment === undefined) return;
    if (message.kind === 'log/appended') handleAppended(shipping, from, shipment, message);
    else handleCopied(shipping, from, shipment, message);
    if (!group.state.configuration.members.includes(from)) takeIn(from, shipment);
    commit();
  }

  /** A replica that catches up becomes a member without anybody having to wait for long. */
  function takeIn(process: ProcessId, shipment: Shipment): void {
    const invited = group.state.invited.has(process);
    if (!invited && (shipment.copy !== undefined || !keepsUp(shipping, shipment, options.failureTimeout / 2))) return;
    group.invite(process);
    if (mayAdmit(shipment)) group.admit(process);
  }

  /** Whether every acknowledged write would be on as many members as promised, with this newcomer among them. */
  function mayAdmit({ durable }: Shipment): boolean {
    if (options.acknowledge === 'asynchronous' || state.degraded) return true;
    if (options.acknowledge === 'synchronous') return durable >= maybeAcknowledged();
    // Under load a distant newcomer always trails the nearer backups, so it cannot be required to have every commit itself.
    const [, ...backups] = group.state.configuration.members;
    return keptBy([...backups.map(durableAt), durable], options) >= maybeAcknowledged();
  }

  function synced(): void {
    if (group.leads()) {
      if (options.acknowledge !== 'synchronous') shipAll();
      awaitBackups();
      commit();
      return;
    }
    const [first] = group.state.configuration.members;
    if (first === undefined) return;
    taken.synced(first);
    taken.tell(first);
  }

  return {
    start({ records, integrity }) {
      if (integrity === 'corrupt') {
        environment.halt('its log is damaged');
        return;
      }
      const blank = log.recover(records);
      applied.restore(log.state.copy);
      state.begun = !blank;
      group.start(blank);
    },
    receive(from, message) {
      if (state.failed) return;
      if (!group.receive(from, message)) receiveLog(from, message as LogMessage);
      // The last answer to a new primary's first beacon gives it its lease.
      else if (held.length > 0 && group.holdsLease()) retryHeld();
    },
    request,
    timeout(timer) {
      if (timer === TIMER.group) {
        state.renewing = false;
        group.timeout();
        retryHeld();
        for (const [peer, shipment] of shipments) resend(shipping, peer, shipment, options.heartbeatInterval);
      } else {
        checkDeadline();
      }
    },
    synced(token) {
      if (!log.synced(token)) return;
      if (state.begun) {
        synced();
      } else {
        state.begun = true;
        group.act();
      }
    },
    storageFailed(_, error) {
      state.failed = true;
      environment.halt(storageFailure(error));
    },
    pending: () => writes.size + reads.length + held.length,
    takeOver: group.takeOver,
    leave: group.leave,
    awaiting(name = String) {
      const first = leader();
      if (!group.isMember()) return `${first === undefined ? 'a configuration' : name(first)}, to take it in`;
      if (log.state.durable < log.last.index) return `its disk: entries up to ${log.last.index}`;
      if (first !== undefined || committed() === log.last.index) return undefined;
      const next = committed() + 1;
      const missing = group.others().filter((each) => durableAt(each) < next);
      return `entry ${next} to be acknowledged: not yet by ${missing.map((each) => name(each)).join(', ')}`;
    },
    status: (): ConsensusStatus => {
      const { members } = group.state.configuration;
      return {
        role: roleOf(self, members),
        term: term(),
        leader: members[0],
        commitIndex: committed(),
        appliedIndex: applied.position.index,
        lastIndex: log.last.index,
        membership: { voters: members, outgoing: [], learners: [] },
      };
    },
    quiescence() {
      const { index } = log.last;
      const isWritten = log.state.durable === index && log.state.syncing === undefined && !log.state.dirty;
      if (!isWritten || committed() !== index || state.degraded) return undefined;
      if (writes.size + reads.length + held.length > 0) return undefined;
      const isShipped = [...shipments.values()].every(({ durable, copy }) => durable === index && copy === undefined);
      return isShipped ? group.quiescence() : undefined;
    },
    state: { group: group.state, log: log.state, taken: taken.state, own: state },
  };
}
