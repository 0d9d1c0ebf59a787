/**
 * A simulator may skip time, and the updates of that time are in no log. A replica that has missed such updates must still take as
 * many bytes and round trips to catch up. This file computes what the sender would have had to send in addition; `ship-log.ts` sends
 * it as padding.
 */
import type { CommonOptions } from './common-options.ts';
import { type UpdateLog, updateBytes } from './update-log.ts';

export interface SkippedUpdates {
  /** The totals of the skipped updates that a replica has if its log ends at `index`. Counts need not be whole numbers. */
  upTo(index: number): { readonly count: number; readonly bytes: number };
  /** The expected size of a snapshot after this many updates, simulated or skipped. */
  stateBytes(updates: number): number;
}

export interface Padding {
  readonly snapshotBytes: number;
  readonly updateBytes: number;
}

/** For a replica whose log ends at `index`. Undefined if it has missed no skipped update. */
export function paddingFor(
  log: UpdateLog,
  skipped: SkippedUpdates,
  index: number,
  { snapshotEvery, logKept }: Pick<CommonOptions, 'snapshotEvery' | 'logKept'>,
): Padding | undefined {
  const { copy, base } = log.state;
  const last = log.last.index;
  const [held, all] = [skipped.upTo(index), skipped.upTo(last)];
  if (!(all.count > held.count)) return undefined;
  const needsCopy = index < base.index;
  const sentCopy = needsCopy ? copy.bytes : 0;
  const sentUpdates = updateBytes(
    log.from((needsCopy ? copy.position.index : index) + 1, last, Number.POSITIVE_INFINITY),
  );

  const updates = last + all.count;
  const missed = last - index + all.count - held.count;
  const sinceSnapshot = updates % snapshotEvery;
  const each = (all.bytes - held.bytes) / (all.count - held.count);
  const isInLog = updates < snapshotEvery || missed <= sinceSnapshot + logKept;
  const snapshot = isInLog ? 0 : Math.max(copy.bytes, skipped.stateBytes(updates - sinceSnapshot));
  const extra = Math.max(0, snapshot + (isInLog ? missed : sinceSnapshot) * each - sentCopy - sentUpdates);
  const snapshotBytes = Math.round(Math.min(extra, Math.max(0, snapshot - sentCopy)));
  return { snapshotBytes, updateBytes: Math.max(0, Math.round(extra) - snapshotBytes) };
}
