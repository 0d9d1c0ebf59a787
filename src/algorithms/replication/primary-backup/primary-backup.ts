/**
 * Primary–backup replication: the primary orders all updates, and the backups copy its log.
 *
 * Source: PacificA (see `../configuration/configuration.ts`), §2.2, with the acknowledgement modes that databases offer. The
 * primary appends an update to its log and ships it. Once enough replicas have it on disk, the update is *committed*: the primary
 * applies and acknowledges it. A new primary continues with the log that it has. Synchronous replication loses nothing in a
 * failover; the other modes can lose the updates that had not reached the new primary.
 *
 * `primary.ts` and `backup.ts` are the two roles. This file passes each event to the role that handles it.
 */

import type { BuiltIn } from '../../../core/parameters.ts';
import type { Quiescence } from '../../consensus/consensus.ts';
import { audited } from '../../durability.ts';
import type { Environment, Message, ProcessId } from '../../environment.ts';
import type { StoreConfiguration } from '../configuration/configuration.ts';
import { ReplicaGroup } from '../configuration/group.ts';
import type { Member } from '../configuration/group-contract.ts';
import { announceStop } from '../configuration/group-follower.ts';
import { groupGuarantees } from '../configuration/group-guarantees.ts';
import { resign } from '../configuration/group-leader.ts';
import { announceShutdown } from '../configuration/role-change.ts';
import { statusOf } from '../configuration/role-reporter.ts';
import { LocalStore } from '../local-store.ts';
import type { LogMessage } from '../log-messages.ts';
import { promiseOf } from '../log-promises.ts';
import type { Clients, ReplicationConfig, ReplicationScheme, SchemeReplica } from '../replication.ts';
import { tellCaughtUp } from '../shipment.ts';
import { latestOf } from './acknowledge.ts';
import { Backup } from './backup.ts';
import { checkOptions, type PrimaryBackupOptions, primaryBackupOptions, readOptions } from './options.ts';
import { Primary } from './primary.ts';

const TIMER = { group: 1, acknowledgement: 2, batch: 3 } as const;

export const primaryBackup: BuiltIn<ReplicationScheme> = {
  name: 'primary-backup',
  knownAs: 'primary-replica leader-follower master-slave primary-secondary active-passive async',
  summary:
    'a primary orders all updates and ships its log to the others. Failover is built in, and a former primary discards its unreplicated writes when it returns; MySQL needs external tools for both',
  source: 'Lin et al., PacificA, Microsoft Research 2008; acknowledgements as in MySQL, PostgreSQL and Kafka',
  memory: 0,
  options: primaryBackupOptions,
  check: checkOptions,
  guarantees(values) {
    const { acknowledge, replicas, timeout, reads, selfFencing, forcedSwitchover, dropLaggingAfter } =
      readOptions(values);
    const waits = acknowledge === 'synchronous' || (acknowledge === 'semi-synchronous' && timeout === 0);
    const durable = waits && !forcedSwitchover;
    const hasLeasedReads = reads === 'primary' && selfFencing && !forcedSwitchover;
    const copies = acknowledge === 'semi-synchronous' ? 1 + replicas : 1;
    const promised = {
      linearizable: durable && hasLeasedReads,
      durable,
      convergent: true,
      versionsAhead: 0,
      leasedReads: hasLeasedReads ? ('leader' as const) : undefined,
      acknowledgement: { copies, timeout: timeout === 0 ? Number.POSITIVE_INFINITY : timeout },
      commitsWithin: acknowledge === 'semi-synchronous' && timeout > 0 ? timeout : undefined,
      answers: 'all' as const,
      waitsForNoTimer: true,
      // Load alone can make a backup lag, so it may be removed without any fault.
      ...(dropLaggingAfter > 0 ? {} : groupGuarantees(values)),
      ...(forcedSwitchover && { transferEvictsLeader: true }),
      becomesIdle: true,
      survivesBlankDisk: true,
    };
    if (!durable) return promised;
    return { ...promised, copiesKept: acknowledge === 'synchronous' ? Number.POSITIVE_INFINITY : 1 + replicas };
  },
  entryPoints: (values) => (readOptions(values).reads === 'any' ? 'any-read' : 'one'),
  configured: true,
  membersNeeded(values, members) {
    const { acknowledge, replicas, timeout, minBackups } = readOptions(values);
    if (acknowledge !== 'semi-synchronous') return { toServe: 1 + minBackups, toFailOver: 1 };
    // A failover must hear from one of the backups that each acknowledgement waited for: see `latestOf`.
    return {
      toServe: 1 + Math.max(minBackups, timeout === 0 ? replicas : 0),
      toFailOver: Math.max(1, members - replicas),
    };
  },
  create: audited(createPrimaryBackup, promiseOf),
};

function createPrimaryBackup(
  environment: Environment<Message, unknown>,
  clients: Clients,
  config: ReplicationConfig,
): SchemeReplica {
  const replica = new PrimaryBackupReplica(environment, clients, config);
  const { store, group, primary, backup } = replica;
  return {
    start(recovered) {
      if (store.recover(recovered)) group.start(!store.state.initialized);
    },
    receive: (from, message) => replica.receive(from, message),
    request: (request) => primary.request(request),
    timeout: (timer) => replica.timeout(timer),
    synced: (token) => replica.synced(token),
    storageFailed: (_, error) => store.fail(error),
    disconnected: (peer) => group.disconnected(peer),
    stopping() {
      if (!readOptions(config.options).handoverOnStop) announceShutdown(group);
      else if (group.isFirst()) resign(group);
      else announceStop(group);
    },
    pending: () => primary.pending(),
    takeOver: () => group.takeOver(),
    leave: () => group.leave(),
    restored: () => group.restored(),
    holdsLease: () => group.holdsLease() || group.isInTransfer(),
    awaiting: (name = String) => replica.awaiting(name),
    status: () => statusOf(group, store.committed(), store.log.last.index),
    quiescence: (alive) => replica.quiescence(alive),
    skipped(_, committed) {
      // The beacons of the skipped time would have brought the commit index.
      if (!group.isFirst()) backup.commitUpTo(committed);
    },
    state: {
      group: group.state,
      log: store.log.state,
      store: store.state,
      receiver: backup.receiver.state,
      primary: primary.state,
      requests: primary.requests,
      shipments: primary.shipments,
      backup: backup.state,
      get postponed() {
        return backup.postponed;
      },
    },
  };
}

class PrimaryBackupReplica {
  readonly store: LocalStore;
  readonly group: ReplicaGroup;
  readonly primary: Primary;
  readonly backup: Backup;
  private readonly options: PrimaryBackupOptions;

  constructor(environment: Environment<Message, unknown>, clients: Clients, config: ReplicationConfig) {
    const options = readOptions(config.options);
    const groupOptions = {
      ...options,
      automatic: options.failover === 'automatic',
      memberLeases: false,
      delays: options,
    };
    this.options = options;
    this.store = new LocalStore(environment, config);
    this.group = new ReplicaGroup(environment, config, groupOptions, TIMER.group, this.groupCallbacks());
    this.primary = new Primary(this.group, this.store, clients, config, TIMER);
    this.backup = new Backup(this.group, this.store, config);
  }

  private groupCallbacks(): Member {
    const { store, options } = this;
    const { log } = store;
    return {
      ensureInitialized: () => store.ensureInitialized(),
      position: () => log.last,
      // In the other modes, either every member has all acknowledged updates on disk, or none has to.
      isPositionReliable: () => options.acknowledge !== 'semi-synchronous' || log.state.durable === log.last.index,
      committed: () => store.applied.position,
      leaderCommitted: (position) => this.backup.primaryCommitted(position),
      reconfigured: (before) => this.reconfigured(before),
      sponsor: ([first]) => first,
      joinRequested: (process, position) => this.primary.beginCatchUp(process, position),
      successors: (positions, preferred) => latestOf(positions, preferred, this.group.members().length - 1, options),
      hasEverything: (process) => this.primary.canHandOverTo(process),
      lags: (process) => this.primary.lags(process),
      waitsForEach: () => options.acknowledge === 'synchronous',
      backupsMayDiffer: () => this.backupsMayDiffer(),
      canShrinkTo: ([, ...backups]) => this.primary.isSafeWith(backups),
    };
  }

  /** Whether an acknowledged write may be on some backups only, so that a failover has to compare their logs. */
  private backupsMayDiffer(): boolean {
    return this.options.acknowledge === 'semi-synchronous' && this.group.members().length > 2;
  }

  private reconfigured(before: StoreConfiguration): void {
    const { group, primary, backup } = this;
    tellCaughtUp(group.environment, primary.shipments, before.members, group.members());
    const restarted = before.epoch === 0 && group.epoch() <= group.state.passiveUpTo;
    backup.state.fenced = restarted && group.isMember() && this.backupsMayDiffer();
    if (group.leads()) {
      primary.lead();
    } else {
      if (before.term !== group.term()) backup.receiver.state.matched = 0;
      primary.stepDown();
    }
    backup.receivePostponed();
  }

  receive(from: ProcessId, received: Message): void {
    if (this.store.state.failed) return;
    if (this.group.receive(from, received)) {
      // The last reply to a new primary's first beacon gives it its lease.
      this.primary.retryHeldIfLeased();
      return;
    }
    const message = received as LogMessage;
    if (message.kind === 'log/append' || message.kind === 'log/copy') this.backup.receive(from, message);
    else this.primary.receive(from, message);
  }

  timeout(timer: number): void {
    if (timer === TIMER.group) {
      this.backup.state.renewing = false;
      this.primary.watchLag();
      this.group.timeout();
      this.primary.heartbeat();
    } else if (timer === TIMER.batch) {
      this.primary.shipAll();
    } else {
      this.primary.checkDeadline();
    }
  }

  synced(token: number): void {
    const durable = this.store.synced(token);
    if (durable === undefined) return;
    if (durable === 'first record') this.group.act();
    else if (this.group.leads()) this.primary.synced();
    else this.backup.synced();
  }

  awaiting(name: (process: ProcessId) => string): string | undefined {
    const { group, store } = this;
    const { log } = store;
    const first = group.first();
    if (!group.isMember()) return `${first === undefined ? 'a configuration' : name(first)}, to take it in`;
    if (log.state.durable < log.last.index) return `its disk: entries up to ${log.last.index}`;
    if (!group.isFirst() || store.committed() === log.last.index) return undefined;
    const next = store.committed() + 1;
    const missing = group.others().filter((each) => this.primary.durableAt(each) < next);
    if (missing.length === 0) return `more backups, to acknowledge entry ${next}`;
    return `entry ${next} to be acknowledged: not yet by ${missing.map((each) => name(each)).join(', ')}`;
  }

  quiescence(alive: (process: ProcessId) => boolean): Quiescence | undefined {
    const { store, primary, group, options } = this;
    const { index } = store.log.last;
    // A backup learns of a commit from the next message. Under steady writes it is always a little behind.
    const isApplied = store.committed() === index || !group.isFirst();
    // A primary with too few backups stays degraded until one returns.
    const mayRecover = primary.state.degraded && group.members().length > options.replicas;
    if (!store.isWritten() || !isApplied || mayRecover || primary.pending() > 0) return undefined;
    const isShipped = [...primary.shipments.values()].every(
      ({ durable, copy, isBehind }) => durable === index && copy === undefined && !isBehind,
    );
    let quiescence = isShipped && !primary.lacksBackups() ? group.quiescence(alive) : undefined;
    const lagMax = Math.min(options.minBackups > 0 ? options.maxLag : Infinity, options.dropLaggingAfter || Infinity);
    if (quiescence !== undefined && lagMax < quiescence.toleratedSilence) {
      quiescence = { ...quiescence, toleratedSilence: lagMax };
    }
    return quiescence && options.acknowledge === 'semi-synchronous'
      ? { ...quiescence, order: 'leader-first' }
      : quiescence;
  }
}
