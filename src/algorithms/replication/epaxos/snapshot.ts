/** Snapshots bound the log, start a restarted replica, and bring a replica up to date that lags behind the logs of the others. */

import type { Vector } from '../instance-events.ts';
import { noteSeen } from './commit.ts';
import { advance, covers, dropUpTo, include, instanceAt, instancesAfter } from './instances.ts';
import type { DiskRecord } from './journal.ts';
import { copyStates, type KeyStates, mergeStates, stateBytes } from './key-states.ts';
import { commandBytes, PLAIN_BYTES } from './messages.ts';
import { type EpaxosReplica, recordOf } from './replica.ts';
import { finishRequest } from './requests.ts';

/** `store` may also include commands after `executed`. Their commits always accompany the snapshot. */
export interface StoreSnapshot {
  readonly type: 'snapshot';
  readonly executed: Vector;
  readonly store: KeyStates;
}

export const snapshotOf = ({ instances, store }: EpaxosReplica): StoreSnapshot => ({
  type: 'snapshot',
  executed: instances.executed.slice(),
  store: copyStates(store),
});

/** A snapshot costs as much as there are keys, so it is not taken more often than that. */
export const isSnapshotDue = ({ executedSinceSnapshot, options, store }: EpaxosReplica): boolean =>
  executedSinceSnapshot >= Math.max(options.snapshotEvery, store.keys.size);

/** Replaces the disk by a snapshot and the instances after it, and drops old instances from memory. */
export function compact(replica: EpaxosReplica, mode: 'foreground' | 'background'): void {
  const { instances, options } = replica;
  instances.executed.forEach((executed, row) => {
    dropUpTo(instances, row, executed - options.logKept);
  });
  const votes = instancesAfter(instances, instances.executed).map(recordOf);
  const snapshotBytes = stateBytes(replica.store);
  const bytes = votes.reduce((sum, { value }) => sum + PLAIN_BYTES + commandBytes(value), snapshotBytes);
  const joined: DiskRecord[] = replica.hasJoined ? [{ type: 'joined' }] : [];
  replica.journal.rewrite(
    [...joined, snapshotOf(replica), ...votes],
    bytes,
    mode === 'background' ? { snapshotBytes } : undefined,
  );
  replica.executedSinceSnapshot = 0;
}

export function installSnapshot(replica: EpaxosReplica, { executed, store }: StoreSnapshot): void {
  const { instances } = replica;
  mergeStates(replica.store, store);
  for (const instance of instancesAfter(instances, instances.executed)) {
    instance.waiters = instance.successors = undefined;
    if (covers(executed, instance)) {
      instance.isExecuted = true;
      instance.round = undefined;
      finishRequest(replica, instance);
    } else if (instance.phase === 'committed') replica.ready.push(instance);
  }
  executed.forEach((index, row) => {
    if (index > instances.executed[row]) dropUpTo(instances, row, index);
  });
  for (const vector of [instances.executed, instances.committed, instances.highest]) include(vector, executed);
  for (let row = 0; row < replica.size; row++) advance(instances, row);
}

/** Rebuilds the state of an earlier incarnation. The committed commands after the snapshot are then executed again. */
export function restore(replica: EpaxosReplica, records: readonly DiskRecord[]): void {
  const { instances } = replica;
  for (const record of records) {
    if (record.type === 'joined') replica.hasJoined = true;
    else if (record.type === 'snapshot') installSnapshot(replica, record);
    else {
      const { type: _, ...vote } = record;
      const instance = instanceAt(instances, vote.row, vote.index);
      if (instance === undefined) continue;
      Object.assign(instance, vote);
      instance.isCommandSaved ||= commandBytes(vote.value ?? vote.initial) > 0;
      noteSeen(replica, instance, vote.initial);
      noteSeen(replica, instance, vote.value);
      if (vote.phase === 'committed') replica.ready.push(instance);
      advance(instances, vote.row);
    }
  }
}
