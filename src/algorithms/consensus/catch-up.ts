/**
 * The rules by which a replica that needs a snapshot catches up under load, for all protocols and schemes with one log.
 *
 * The sender keeps the entries that follow the snapshot until the receiver has them. Otherwise the receiver would need the next
 * snapshot as soon as it has installed this one. etcd does not compact while a snapshot is in flight, for the same reason.
 */
import { type Micros, SECOND } from '../../core/time.ts';
import type { ProcessId } from '../environment.ts';

/** The log is not kept for a receiver that is silent for this long (etcd: releaseDelayAfterSnapshot). */
const SILENCE_MAX = 30 * SECOND;
/** Bounds the memory for a receiver that is slower than the load. */
export const KEPT_ENTRIES_MAX = 1_000_000;
/** The time of a byte at 10 kB/s. A response that takes longer was held up by a fault, and not by the size of its chunk. */
const BYTE_TIME_MAX: Micros = 100;

interface Receiver {
  readonly snapshotIndex: number;
  /** It has reported that it has the log up to here. */
  index: number;
  heardAt: Micros;
}

/** The replicas that were sent a snapshot, and have not caught up with the log since. */
export type CatchUps = Map<ProcessId, Receiver>;

export function beginCatchUp(catchUps: CatchUps, peer: ProcessId, snapshotIndex: number, now: Micros): void {
  catchUps.set(peer, { snapshotIndex, index: 0, heardAt: now });
}

/** Records a response of `peer`, which has the log up to `index`. */
export function noteCatchUp(
  catchUps: CatchUps,
  peer: ProcessId,
  index: number,
  commitIndex: number,
  now: Micros,
): void {
  const receiver = catchUps.get(peer);
  if (receiver === undefined) return;
  receiver.index = index;
  receiver.heardAt = now;
  if (index >= commitIndex) catchUps.delete(peer);
}

/** The last index that a compaction may drop, at most `wanted`. Forgets the receivers that the log is no longer kept for. */
export function compactionLimit(catchUps: CatchUps, wanted: number, now: Micros): number {
  let limit = wanted;
  for (const [peer, { snapshotIndex, index, heardAt }] of catchUps) {
    const needsAfter = Math.max(snapshotIndex, index);
    const hasCaughtUp = index >= Math.max(snapshotIndex, wanted);
    const isAbandoned = now - heardAt > SILENCE_MAX || wanted - needsAfter > KEPT_ENTRIES_MAX;
    if (hasCaughtUp || isAbandoned) catchUps.delete(peer);
    else limit = Math.min(limit, needsAfter);
  }
  return limit;
}

/**
 * How long to wait for the next chunk of a catch-up before it counts as lost, if the last one had `bytes` and took `roundTrip`. A
 * fixed timeout would fill a thin link with duplicates, and waste the time of a fast link that loses datagrams.
 */
export const chunkTimeoutAfter = (roundTrip: Micros, bytes: number, initialTimeout: Micros): Micros =>
  Math.min(2 * roundTrip, initialTimeout + bytes * BYTE_TIME_MAX);
