/** One replica's durable log and the state machine built from it: recovery, initialization of the disk, and snapshots. */
import { compactionLimit } from '../consensus/catch-up.ts';
import type { Environment, Message, Recovered, StorageError } from '../environment.ts';
import { type AppliedState, createAppliedState } from './applied-state.ts';
import { type Padding, paddingFor } from './backlog.ts';
import type { CommonOptions } from './common-options.ts';
import type { ReplicationConfig } from './replication.ts';
import { createUpdateLog, storageFailure, type UpdateLog } from './update-log.ts';

export class LocalStore {
  readonly log: UpdateLog;
  readonly applied: AppliedState;
  readonly state = {
    /** The disk has a first record: see `Member.ensureInitialized`. */
    initialized: false,
    /** The disk has failed, and the process is halting. */
    failed: false,
  };
  private readonly environment: Environment<Message, unknown>;
  private readonly options: CommonOptions;
  private readonly skipped: ReplicationConfig['skipped'];

  constructor(environment: Environment<Message, unknown>, config: ReplicationConfig) {
    this.environment = environment;
    this.options = config.options as unknown as CommonOptions;
    this.skipped = config.skipped;
    this.log = createUpdateLog(environment, config.log);
    this.applied = createAppliedState(config);
  }

  /** The commit index. A replica applies an update as soon as it knows that the update is committed. */
  committed(): number {
    return this.applied.position.index;
  }

  /** Loads the log and the last snapshot. Halts the process and returns false if the log is corrupt. */
  recover({ records, integrity }: Recovered): boolean {
    if (integrity === 'corrupt') {
      this.environment.halt('its log is damaged');
      return false;
    }
    this.state.initialized = !this.log.recover(records);
    this.applied.restore(this.log.state.copy);
    return true;
  }

  ensureInitialized(): boolean {
    if (!this.state.initialized) this.log.flush();
    return this.state.initialized;
  }

  /** What a completed sync has made durable: the first record of the disk, or updates. Undefined if it is not the log's sync. */
  synced(token: number): 'first record' | 'updates' | undefined {
    if (!this.log.synced(token)) return undefined;
    if (this.state.initialized) return 'updates';
    this.state.initialized = true;
    return 'first record';
  }

  /** Compacts the log if `snapshotEvery` updates have been applied since the last snapshot. */
  snapshotIfDue(): void {
    const { log, options } = this;
    const index = this.committed();
    if (index - log.state.copy.position.index < options.snapshotEvery) return;
    const copy = this.applied.copy();
    log.compact(copy, index - compactionLimit(log.state.catchUps, index - options.logKept, this.environment.now()));
    log.flush();
    this.environment.observe({ type: 'snapshot', action: 'taken', index, term: copy.position.term });
  }

  /** Whether the whole log is on disk. */
  isWritten(): boolean {
    const { durable, syncing, dirty } = this.log.state;
    return durable === this.log.last.index && syncing === undefined && !dirty;
  }

  /** What a replica whose log ends at `index` has missed in skipped time. */
  paddingFor(index: number): Padding | undefined {
    return this.skipped && paddingFor(this.log, this.skipped, Math.min(index, this.log.last.index), this.options);
  }

  fail(error: StorageError): void {
    this.state.failed = true;
    this.environment.halt(storageFailure(error));
  }
}
