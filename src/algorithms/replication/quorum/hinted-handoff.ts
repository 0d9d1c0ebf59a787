/**
 * Tracks which peers this replica considers down, and the hints that it keeps for them (Dynamo §4.6 and §4.8.3). A peer
 * that does not respond is down until it is heard again, and is pinged once a second. Replicas do not share this view.
 */
import { type Micros, SECOND } from '../../../core/time.ts';
import type { Environment, ProcessId } from '../../environment.ts';
import type { Copies, Hint } from './copies.ts';
import { entryBytes, type KeyEntry, type QuorumMessage } from './messages.ts';
import type { QuorumOptions } from './options.ts';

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

/** Cassandra's gossip. */
export const PING_INTERVAL = SECOND;
/** The size limit of the hinted data in one message. */
const BATCH_BYTES = 512 * 1024;

interface Delivery {
  readonly token: number;
  readonly hints: readonly Hint[];
  readonly sentAt: Micros;
  /** Since when that home is being brought up to date, and what it has got up to now. */
  readonly begunAt: Micros;
  readonly bytes: number;
}

export function createHintedHandoff(
  environment: Environment,
  copies: Copies,
  { tombstoneGrace, hintWindow }: QuorumOptions,
  timer: number,
  newToken: () => number,
  send: (to: ProcessId, message: QuorumMessage) => void,
): HintedHandoff {
  /** Since when each peer has been away. */
  const away = new Map<ProcessId, Micros>();
  const deliveries = new Map<ProcessId, Delivery>();
  const { hints } = copies.state;
  let ticking = false;

  const keepTicking = (): void => {
    if (ticking || (away.size === 0 && hints.size === 0)) return;
    ticking = true;
    environment.setTimer(timer, PING_INTERVAL);
  };

  const handOver = (home: ProcessId, before?: Delivery): void => {
    // Other replicas may have collected the tombstone of a later deletion by now, so an older write would resurrect the
    // key.
    const isExpired = ({ since }: Hint): boolean => environment.wallClock() - since >= tombstoneGrace;
    const expired = [...(hints.get(home)?.values() ?? [])].filter(isExpired);
    if (expired.length > 0) copies.drop(expired);
    const chosen: Hint[] = [];
    const entries: KeyEntry[] = [];
    let bytes = 0;
    for (const hint of hints.get(home)?.values() ?? []) {
      if (bytes >= BATCH_BYTES) break;
      const versions = copies.get(hint.key);
      chosen.push(hint);
      entries.push([hint.key, versions]);
      bytes += entryBytes(hint.key, versions);
    }
    const now = environment.now();
    const { begunAt = now, bytes: sent = 0 } = before ?? {};
    if (chosen.length === 0) {
      if (sent > 0) environment.observe({ type: 'caught-up', peer: home, bytes: sent, took: now - begunAt });
      else environment.observe({ type: 'catch-up', peer: home, phase: 'cancelled' });
      return;
    }
    if (before === undefined) environment.observe({ type: 'catch-up', peer: home, phase: 'started' });
    const token = newToken();
    deliveries.set(home, { token, hints: chosen, sentAt: now, begunAt, bytes: sent + bytes });
    send(home, { kind: 'quorum/write', entries, token });
  };

  return {
    isAway: (peer) => away.has(peer),
    awayCount: () => away.size,
    // Source: Cassandra, `StorageProxy.shouldHint`. The window stops new hints; those already stored are still delivered.
    takesHints: (home) => hintWindow === 0 || environment.now() - (away.get(home) ?? environment.now()) <= hintWindow,
    missed(peer) {
      if (!away.has(peer)) away.set(peer, environment.now());
      keepTicking();
    },
    heard(peer) {
      away.delete(peer);
      if (hints.has(peer) && !deliveries.has(peer)) handOver(peer);
    },
    keepFor(home, key) {
      copies.keepFor(home, key);
      keepTicking();
    },
    written(peer, token) {
      const delivery = deliveries.get(peer);
      if (delivery?.token !== token) return;
      deliveries.delete(peer);
      copies.drop(delivery.hints);
      handOver(peer, delivery);
    },
    tick() {
      ticking = false;
      for (const [peer, { sentAt }] of deliveries) {
        if (environment.now() - sentAt >= PING_INTERVAL) deliveries.delete(peer);
      }
      for (const peer of new Set([...away.keys(), ...hints.keys()])) send(peer, { kind: 'quorum/ping' });
      keepTicking();
    },
    isIdle: (alive) => deliveries.size === 0 && ![...away.keys()].some(alive),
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
