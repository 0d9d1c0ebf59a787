/** The backup's role in primary–backup replication: it appends the primary's updates, acknowledges them, and applies commits. */
import type { LogPosition } from '../../consensus/consensus.ts';
import type { ProcessId } from '../../environment.ts';
import type { ReplicaGroup } from '../configuration/group.ts';
import type { LocalStore } from '../local-store.ts';
import type { LogMessage } from '../log-messages.ts';
import { createLogReceiver, type LogReceiver } from '../receive-log.ts';
import type { ReplicationConfig } from '../replication.ts';

type PrimaryMessage = Extract<LogMessage, { kind: 'log/append' | 'log/copy' }>;

export class Backup {
  readonly state = {
    /**
     * A restarted semi-synchronous backup may have reported its log position for a failover, and has forgotten that promise. It
     * takes no updates until the next epoch, in which no proposal based on that position can succeed.
     */
    fenced: false,
    /** A fenced backup has proposed the next epoch since its last heartbeat interval began. */
    renewing: false,
  };
  readonly receiver: LogReceiver;
  private readonly group: ReplicaGroup;
  private readonly store: LocalStore;
  private readonly observer: ReplicationConfig['log'];
  /** The latest log message that this backup could not accept yet. It is handled in the next configuration. */
  postponed: { readonly from: ProcessId; readonly message: PrimaryMessage } | undefined = undefined;

  constructor(group: ReplicaGroup, store: LocalStore, config: ReplicationConfig) {
    const term = (): number => group.term();
    this.group = group;
    this.store = store;
    this.observer = config.log;
    this.receiver = createLogReceiver(
      group.environment,
      { log: store.log, applied: store.applied, stamp: term, term },
      {
        acknowledged: () => this.receiver.durable(),
        keepsRest: (end) => group.isMember() && !this.hasLostUpdates(end),
      },
    );
  }

  receive(from: ProcessId, message: PrimaryMessage): void {
    const { group, state, receiver } = this;
    const { log } = this.store;
    if (message.stamp > group.term()) this.postponed = { from, message };
    if (!group.obeys(from, message.stamp)) return;
    if (state.fenced) {
      this.postponed = { from, message };
      if (!state.renewing) group.renew();
      state.renewing = true;
      return;
    }
    // A log that ends in this term matches the primary's. An earlier incarnation may have acknowledged it, so a late message must
    // not truncate it.
    if (log.last.term === group.term()) receiver.state.matched = log.last.index;
    if (message.kind === 'log/copy') {
      receiver.copy(from, message);
    } else if (receiver.append(from, message)) {
      this.commitUpTo(message.committed);
      if (log.state.durable >= receiver.state.matched) receiver.tell(from);
    }
  }

  /** Whether it has applied updates of an earlier term beyond the end of the primary's log, as after a forced switchover. */
  private hasLostUpdates(end: number): boolean {
    return this.store.committed() > end && this.store.log.last.term < this.group.term();
  }

  receivePostponed(): void {
    const { postponed } = this;
    this.postponed = undefined;
    if (postponed !== undefined) this.receive(postponed.from, postponed.message);
  }

  /** Acknowledges the updates that have just become durable. */
  synced(): void {
    const primary = this.group.first();
    if (primary === undefined) return;
    this.receiver.synced(primary);
    this.receiver.tell(primary);
  }

  /**
   * Handles the committed position of a beacon. Logs that share an update match up to it. A restarted backup that lacks no update
   * learns this in no other way until the next write.
   */
  primaryCommitted({ index, term }: LogPosition): void {
    const { state } = this.receiver;
    if (this.store.log.termAt(index) === term) state.matched = Math.max(state.matched, index);
    this.commitUpTo(index);
  }

  /** Applies the updates up to the primary's commit index, as far as this log is known to match the primary's. */
  commitUpTo(primaryCommitted: number): void {
    const { store } = this;
    const index = Math.min(primaryCommitted, this.receiver.state.matched);
    if (index <= store.committed()) return;
    this.observer?.committed(index);
    while (store.committed() < index) store.applied.apply(store.log.at(store.committed() + 1));
    store.snapshotIfDue();
  }
}
