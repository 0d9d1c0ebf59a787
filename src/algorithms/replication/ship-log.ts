/**
 * Copying a log, the sender's side: to each replica the updates that it lacks, without waiting for answers, and a full copy in
 * chunks to those that lack more than the log holds. Each chunk waits for the one before. The other side: `receive-log.ts`.
 */

import type { Micros } from '../../core/time.ts';
import { beginCatchUp, chunkTimeoutAfter, noteCatchUp } from '../consensus/catch-up.ts';
import type { ProcessId } from '../environment.ts';
import type { Padding } from './backlog.ts';
import { commonPrefix } from './common-prefix.ts';
import { HEADER_BYTES, type LogMessage } from './log-messages.ts';
import type { Shipment } from './shipment.ts';
import { type Copy, type Update, type UpdateLog, updateBytes } from './update-log.ts';

export interface ShipOptions {
  readonly copyChunk: number;
  readonly heartbeatInterval: Micros;
}

/** The size limit of the updates in one message. */
const BATCH_BYTES = 1024 * 1024;

export interface Shipping {
  /** The sender is about to ship to all receivers, so an acknowledgement need not. */
  isBatching?(): boolean;
  readonly log: UpdateLog;
  readonly options: ShipOptions;
  readonly stamp: () => number;
  readonly committed: () => number;
  /** The last update that may be sent. */
  readonly ready: () => number;
  readonly now: () => Micros;
  readonly send: (to: ProcessId, message: LogMessage, bytes: number) => void;
  /** What a replica whose log ends at `index` has missed in skipped time. */
  readonly paddingFor: (index: number) => Padding | undefined;
  /** Told when a full copy begins. */
  readonly copying: (to: ProcessId, copy: Copy) => void;
}

/** Sends whatever `to` lacks and was not sent yet. `empty`: a message even if that is nothing. */
export function ship(shipping: Shipping, to: ProcessId, shipment: Shipment, empty = false): void {
  const { log, ready, now, copying } = shipping;
  if (shipment.copy !== undefined) {
    resendChunk(shipping, to, shipment);
    return;
  }
  const last = ready();
  while (shipment.next <= last || empty) {
    empty = false;
    if (log.termAt(shipment.next - 1) === undefined) {
      // The log may have been compacted since the catch-up began.
      if (!shipment.isPadded && sendPadding(shipping, to, shipment, shipment.next - 1)) return;
      shipment.copy = log.state.copy;
      shipment.offset = 0;
      shipment.paddingChunk = undefined;
      beginCatchUp(log.state.catchUps, to, shipment.copy.position.index, now());
      copying(to, shipment.copy);
      sendChunk(shipping, to, shipment);
      return;
    }
    const updates = log.from(shipment.next, last, BATCH_BYTES);
    sendUpdates(shipping, to, shipment, shipment.next - 1, updates);
    shipment.next += updates.length;
    shipment.activeAt = now();
  }
}

/** Sends `updates`, which follow the update at `index`. */
function sendUpdates(
  { log, stamp, committed, send }: Shipping,
  to: ProcessId,
  shipment: Shipment,
  index: number,
  updates: readonly Update[],
): void {
  const before = { index, term: log.termAt(index)! };
  const { pass } = shipment;
  const end = log.last.index;
  const bytes = updateBytes(updates);
  send(
    to,
    { kind: 'log/append', stamp: stamp(), before, updates, committed: committed(), end, pass },
    HEADER_BYTES + bytes,
  );
  shipment.bytes += bytes;
}

/**
 * Begins a catch-up with padding. It travels as chunks without a copy, which the receiver only acknowledges. As with real data, each
 * chunk of the snapshot waits for the one before, and the updates do not wait. `index`: where the receiver's log ends. Returns whether
 * the real data has to wait for chunks.
 */
export function sendPadding(shipping: Shipping, to: ProcessId, shipment: Shipment, index: number): boolean {
  const padding = shipping.paddingFor(index);
  if (padding === undefined) return false;
  shipment.isPadded = true;
  const position = { index: -1, term: 0 };
  for (let left = padding.updateBytes; left > 0; left -= BATCH_BYTES) {
    const message = { kind: 'log/copy', stamp: shipping.stamp(), position, offset: 0, copy: undefined } as const;
    shipping.send(to, message, HEADER_BYTES + Math.min(left, BATCH_BYTES));
  }
  shipment.bytes += padding.updateBytes;
  if (padding.snapshotBytes === 0) return false;
  shipment.copy = { position, data: undefined, bytes: padding.snapshotBytes };
  shipment.offset = 0;
  shipment.paddingChunk = padding.snapshotBytes / padding.roundTrips;
  sendChunk(shipping, to, shipment);
  return true;
}

function startPass(shipment: Shipment, next: number): void {
  shipment.pass++;
  shipment.first = next;
  shipment.next = next;
}

function sendChunk({ options, stamp, send, now }: Shipping, to: ProcessId, shipment: Shipment): void {
  const copy = shipment.copy!;
  const { position } = copy;
  const bytes = Math.min(shipment.paddingChunk ?? options.copyChunk, copy.bytes - shipment.offset);
  const last = shipment.offset + bytes >= copy.bytes;
  const offset = shipment.offset + bytes;
  const message = {
    kind: 'log/copy',
    stamp: stamp(),
    position,
    offset,
    copy: last && shipment.paddingChunk === undefined ? copy : undefined,
    sentAt: now(),
  } as const;
  send(to, message, HEADER_BYTES + bytes);
  shipment.bytes += bytes;
  shipment.activeAt = now();
}

/** Each repetition doubles the timeout, up to a heartbeat interval, since the receiver may be down or writing the copy to its disk. */
function resendChunk(shipping: Shipping, to: ProcessId, shipment: Shipment): void {
  const { heartbeatInterval } = shipping.options;
  const timeout = shipment.chunkTimeout ?? heartbeatInterval;
  if (shipping.now() - shipment.activeAt < timeout) return;
  shipment.chunkTimeout = Math.max(timeout, Math.min(2 * timeout, heartbeatInterval));
  sendChunk(shipping, to, shipment);
}

function noteResponse({ log, committed, now }: Shipping, from: ProcessId, { durable }: Shipment): void {
  noteCatchUp(log.state.catchUps, from, durable, committed(), now());
}

export function handleAppended(
  shipping: Shipping,
  from: ProcessId,
  shipment: Shipment,
  { durable, wants, rejected }: Extract<LogMessage, { kind: 'log/appended' }>,
): void {
  if (rejected !== undefined && rejected.pass !== shipment.pass) return;
  shipment.known = true;
  shipment.durable = Math.max(shipment.durable, durable);
  shipment.activeAt = shipping.now();
  if (shipping.log.state.catchUps.size > 0) noteResponse(shipping, from, shipment);
  if (wants === undefined) {
    if (!shipping.isBatching?.()) ship(shipping, from, shipment);
    return;
  }
  const { log, ready } = shipping;
  const common = rejected === undefined ? wants - 1 : commonPrefix(log, rejected.ends);
  const index = common ?? rejected!.ends.at(-1)!.index;
  // The receiver may have truncated updates that it acknowledged, so lower its durable index.
  shipment.durable = Math.min(shipment.durable, index);
  if (common === undefined && shipment.copy === undefined && index <= ready() && log.termAt(index) !== undefined) {
    // The receiver's snapshot has diverged. An empty message at its position makes the receiver discard it and ask again.
    startPass(shipment, ready() + 1);
    sendUpdates(shipping, from, shipment, index, []);
    return;
  }
  startPass(shipment, Math.min(index, ready()) + 1);
  // The receiver's log goes beyond the snapshot in flight: updates will show whether it fits.
  const needless = shipment.copy !== undefined && index > shipment.copy.position.index;
  if (needless) shipment.copy = undefined;
  // A receiver that lacks nothing still needs a message that fits, to confirm its log.
  ship(shipping, from, shipment, needless || (rejected !== undefined && index <= ready()));
}

export function handleCopied(
  shipping: Shipping,
  from: ProcessId,
  shipment: Shipment,
  { position, offset, sentAt }: Extract<LogMessage, { kind: 'log/copied' }>,
): void {
  const { copy } = shipment;
  if (copy === undefined || copy.position.index !== position.index) return;
  const { copyChunk, heartbeatInterval } = shipping.options;
  if (sentAt !== undefined)
    shipment.chunkTimeout = chunkTimeoutAfter(shipping.now() - sentAt, copyChunk, heartbeatInterval);
  noteResponse(shipping, from, shipment);
  const repeated = offset <= shipment.offset && offset < copy.bytes;
  if (repeated) return;
  shipment.activeAt = shipping.now();
  shipment.offset = offset;
  if (offset < copy.bytes) {
    sendChunk(shipping, from, shipment);
    return;
  }
  shipment.copy = undefined;
  if (shipment.paddingChunk !== undefined) {
    ship(shipping, from, shipment, true);
    return;
  }
  shipment.isPadded = false;
  shipment.durable = Math.max(shipment.durable, position.index);
  startPass(shipment, position.index + 1);
  ship(shipping, from, shipment);
}

/**
 * Whether a replica that catches up is nearly there: what was written during one round it has on disk soon after. Dissertation
 * of Ongaro, §4.2.1.
 */
export function keepsUp({ log, now }: Shipping, shipment: Shipment, soon: Micros): boolean {
  const { round, durable } = shipment;
  if (durable >= log.last.index) return true;
  if (round !== undefined && durable < round.target) return false;
  shipment.round = { target: log.last.index, since: now() };
  return round !== undefined && now() - round.since <= soon;
}

/** What was sent `timeout` ago and not answered is sent again: datagrams get lost, and connections break. */
export function resend(shipping: Shipping, to: ProcessId, shipment: Shipment, timeout: Micros): void {
  if (shipping.now() - shipment.activeAt < timeout) return;
  if (shipment.copy !== undefined) {
    resendChunk(shipping, to, shipment);
  } else if (!shipment.known) {
    shipment.next = shipping.ready() + 1;
    ship(shipping, to, shipment, true);
  } else if (shipment.durable < shipping.ready()) {
    // The pass stays the same, or a rejection that takes longer than the resend interval would never count.
    shipment.next = Math.min(Math.max(shipment.durable + 1, shipment.first), shipping.ready() + 1);
    ship(shipping, to, shipment, true);
  }
}
