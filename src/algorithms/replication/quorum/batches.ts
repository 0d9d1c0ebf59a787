/**
 * Flow control for repairs: one batch is in flight to each peer, so a client's request waits behind one batch at most, and
 * batches shrink on a slow link. A batch is repeated only after the peer has answered a later ping.
 * Until then it may just be queued behind a full link.
 */
import { type Micros, SECOND } from '../../../core/time.ts';
import type { ProcessId } from '../../environment.ts';

/** Cassandra's gossip. */
export const PING_INTERVAL = SECOND;
/** The size limit of the keys and values in one batch. */
const BATCH_BYTES_MAX = 512 * 1024;
/** A repair must also advance when smaller batches are no faster, as with a slow fsync. */
const BATCH_BYTES_MIN = BATCH_BYTES_MAX / 16;
/** The link idles for one round trip after each batch. A batch of this many round trips uses three quarters of it. */
const ROUND_TRIPS_PER_BATCH = 4;

export interface SendStamp {
  /** The tokens of batches and pings ascend together. */
  readonly token: number;
  readonly sentAt: Micros;
}

/** Plain data, by peer. */
export interface Batches<Batch extends SendStamp> {
  /** A late reply to the first attempt still counts. */
  readonly inFlight: Map<ProcessId, { readonly first: Batch; readonly latest: Batch }>;
  readonly lastFull: Map<ProcessId, { readonly bytes: number; readonly took: Micros }>;
  /** The shortest time that a ping has taken. */
  readonly roundTrips: Map<ProcessId, Micros>;
}

export const createBatches = <Batch extends SendStamp>(): Batches<Batch> => ({
  inFlight: new Map(),
  lastFull: new Map(),
  roundTrips: new Map(),
});

/** The size of the next batch. A request that waits behind it keeps half of `replicaTimeout`, unless the round trip is too long. */
export function batchBytes(
  { lastFull, roundTrips }: Batches<SendStamp>,
  peer: ProcessId,
  replicaTimeout: Micros,
): number {
  const last = lastFull.get(peer);
  const roundTrip = roundTrips.get(peer);
  if (last === undefined || roundTrip === undefined) return BATCH_BYTES_MAX;
  const time = Math.max(replicaTimeout / 2, ROUND_TRIPS_PER_BATCH * roundTrip);
  return Math.max(BATCH_BYTES_MIN, Math.min(BATCH_BYTES_MAX, (last.bytes * time) / last.took));
}

export function notePong({ roundTrips }: Batches<SendStamp>, peer: ProcessId, ping: SendStamp, now: Micros): void {
  roundTrips.set(peer, Math.min(now - ping.sentAt, roundTrips.get(peer) ?? Number.POSITIVE_INFINITY));
}

/** Nothing more is to be sent. The next repair measures the link again. */
export function endRepair({ inFlight, lastFull, roundTrips }: Batches<SendStamp>, peer: ProcessId): void {
  for (const byPeer of [inFlight, lastFull, roundTrips]) byPeer.delete(peer);
}

export function noteSent<Batch extends SendStamp>({ inFlight }: Batches<Batch>, peer: ProcessId, latest: Batch): void {
  inFlight.set(peer, { first: inFlight.get(peer)?.first ?? latest, latest });
}

/** Ends and returns the batch that a reply answers. Undefined if no batch waits for that reply. */
export function takeAnswered<Batch extends SendStamp>(
  { inFlight }: Batches<Batch>,
  peer: ProcessId,
  token: number,
): Batch | undefined {
  const attempts = inFlight.get(peer);
  const batch = attempts?.first.token === token ? attempts.first : attempts?.latest;
  if (batch?.token !== token) return undefined;
  inFlight.delete(peer);
  return batch;
}

/** The batch in flight has taken twice as long as usual. */
export function isOverdue({ inFlight, lastFull }: Batches<SendStamp>, peer: ProcessId, now: Micros): boolean {
  const timeout = Math.max(PING_INTERVAL, 2 * (lastFull.get(peer)?.took ?? 0));
  return now - (inFlight.get(peer)?.latest.sentAt ?? now) >= timeout;
}

/** `peer` has answered `ping`. As a datagram, a ping can overtake a batch, so the batch must also be overdue. */
export function isLost(batches: Batches<SendStamp>, peer: ProcessId, ping: SendStamp, now: Micros): boolean {
  const batch = batches.inFlight.get(peer)?.latest;
  return batch !== undefined && batch.token < ping.token && isOverdue(batches, peer, now);
}
