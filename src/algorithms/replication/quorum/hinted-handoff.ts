/**
 * Tracks which peers this replica considers down, and the hints that it keeps for them (Dynamo §4.6 and §4.8.3). A peer
 * that does not respond is down until it is heard again, and is pinged once a second. Replicas do not share this view.
 */
import type { Micros } from '../../../core/time.ts';
import type { Environment, ProcessId } from '../../environment.ts';
import {
  batchBytes,
  createBatches,
  endRepair,
  isLost,
  notePong,
  noteSent,
  PING_INTERVAL,
  type SendStamp,
  takeAnswered,
} from './batches.ts';
import type { Copies, Hint } from './copies.ts';
import { entryBytes, type KeyEntry, type QuorumMessage } from './messages.ts';
import type { QuorumOptions } from './options.ts';
import { reconcile } from './versions.ts';

export interface HintedHandoff {
  isAway(peer: ProcessId): boolean;
  awayCount(): number;
  /** False once `home` has been away for longer than `hintWindow`: no more hints are stored for it. */
  takesHints(home: ProcessId): boolean;
  /** The peer has failed to respond. */
  missed(peer: ProcessId): void;
  /** The peer has sent a message, so its hints can be delivered. */
  heard(peer: ProcessId): void;
  /** Keeps `key` for `home`. */
  keepFor(home: ProcessId, key: string): void;
  written(peer: ProcessId, token: number): void;
  /** The peer has acknowledged a write, perhaps after its timeout. A hint that adds nothing to it is dropped. */
  stored(peer: ProcessId, entry: KeyEntry): void;
  /** The peer has answered a ping. */
  ponged(peer: ProcessId, ping: SendStamp): void;
  /** The messages in flight to the peer are lost. */
  disconnected(peer: ProcessId): void;
  /** Its timer has gone off, or the process starts. */
  tick(): void;
  /** No hints are in flight, and no replica that runs is marked as away. */
  isIdle(alive: (peer: ProcessId) => boolean): boolean;
  /** Counts skipped time towards `hintWindow`. */
  skipped(length: Micros): void;
  /** The share of the last `length` in which hints were stored for `home`, 0..1. */
  hintedShare(home: ProcessId, length: Micros): number;
  readonly state: unknown;
}

interface Delivery extends SendStamp {
  readonly hints: readonly Hint[];
  readonly bytes: number;
  readonly hasMore: boolean;
  /** Since when that home is being brought up to date, and what it has got up to now. */
  readonly begunAt: Micros;
  readonly totalBytes: number;
}

export function createHintedHandoff(
  environment: Environment,
  copies: Copies,
  { tombstoneGrace, hintWindow, replicaTimeout }: QuorumOptions,
  timer: number,
  newToken: () => number,
  send: (to: ProcessId, message: QuorumMessage) => void,
): HintedHandoff {
  /** Since when each peer has been away. */
  const away = new Map<ProcessId, Micros>();
  const deliveries = createBatches<Delivery>();
  const { inFlight } = deliveries;
  const { hints } = copies.state;
  let ticking = false;

  const keepTicking = (): void => {
    if (ticking || (away.size === 0 && hints.size === 0 && inFlight.size === 0)) return;
    ticking = true;
    environment.setTimer(timer, PING_INTERVAL);
  };

  const missed = (peer: ProcessId): void => {
    if (!away.has(peer)) away.set(peer, environment.now());
    keepTicking();
  };

  const handOver = (home: ProcessId, before?: Delivery): void => {
    // Other replicas may have collected the tombstone of a later deletion by now, so an older write would resurrect the
    // key.
    const isExpired = ({ since }: Hint): boolean => environment.wallClock() - since >= tombstoneGrace;
    const expired: Hint[] = [];
    const chosen: Hint[] = [];
    const entries: KeyEntry[] = [];
    const bytesMax = batchBytes(deliveries, home, replicaTimeout);
    let bytes = 0;
    for (const hint of hints.get(home)?.values() ?? []) {
      if (bytes >= bytesMax) break;
      if (isExpired(hint)) {
        expired.push(hint);
        continue;
      }
      const versions = copies.get(hint.key);
      chosen.push(hint);
      entries.push([hint.key, versions]);
      bytes += entryBytes(hint.key, versions);
    }
    if (expired.length > 0) copies.drop(expired);
    const now = environment.now();
    const { begunAt = now, totalBytes: sent = 0 } = before ?? {};
    if (chosen.length === 0) {
      endRepair(deliveries, home);
      if (sent > 0) environment.observe({ type: 'caught-up', peer: home, bytes: sent, took: now - begunAt });
      else environment.observe({ type: 'catch-up', peer: home, phase: 'cancelled' });
      return;
    }
    if (before === undefined) environment.observe({ type: 'catch-up', peer: home, phase: 'started' });
    const token = newToken();
    const hasMore = chosen.length < (hints.get(home)?.size ?? 0);
    noteSent(deliveries, home, {
      token,
      hints: chosen,
      hasMore,
      sentAt: now,
      begunAt,
      bytes,
      totalBytes: sent + bytes,
    });
    send(home, { kind: 'quorum/write', entries, token, hasMore });
  };

  return {
    isAway: (peer) => away.has(peer),
    awayCount: () => away.size,
    // Source: Cassandra, `StorageProxy.shouldHint`. The window stops new hints; those already stored are still delivered.
    takesHints: (home) => hintWindow === 0 || environment.now() - (away.get(home) ?? environment.now()) <= hintWindow,
    missed,
    disconnected(peer) {
      inFlight.delete(peer);
      missed(peer);
    },
    heard(peer) {
      away.delete(peer);
      if (hints.has(peer) && !inFlight.has(peer)) handOver(peer);
    },
    keepFor(home, key) {
      copies.keepFor(home, key);
      keepTicking();
    },
    written(peer, token) {
      const delivery = takeAnswered(deliveries, peer, token);
      if (delivery === undefined) return;
      if (delivery.hasMore)
        deliveries.lastFull.set(peer, { bytes: delivery.bytes, took: environment.now() - delivery.sentAt });
      copies.drop(delivery.hints);
      handOver(peer, delivery);
    },
    stored(peer, [key, versions]) {
      const hint = hints.get(peer)?.get(key);
      if (hint !== undefined && reconcile(versions, copies.get(key)) === versions) copies.drop([hint]);
    },
    ponged(peer, ping) {
      notePong(deliveries, peer, ping, environment.now());
      if (isLost(deliveries, peer, ping, environment.now())) handOver(peer);
    },
    tick() {
      ticking = false;
      for (const peer of new Set([...away.keys(), ...hints.keys(), ...inFlight.keys()]))
        send(peer, { kind: 'quorum/ping', ping: { token: newToken(), sentAt: environment.now() } });
      keepTicking();
    },
    isIdle: (alive) => ![...away.keys(), ...inFlight.keys()].some(alive),
    skipped(length) {
      for (const [peer, since] of away) away.set(peer, since - length);
    },
    hintedShare(home, length) {
      const beyond = environment.now() - (away.get(home) ?? environment.now()) - hintWindow;
      return hintWindow === 0 || beyond <= 0 ? 1 : Math.max(0, 1 - beyond / length);
    },
    state: { away, deliveries },
  };
}
