/**
 * Fetches the keys that anti-entropy has found to differ, batch by batch. A key is pulled from one peer, and each request names the
 * versions that this replica has by then. So a value crosses the link once, however many comparisons find it missing.
 */
import { getOrCreate } from '../../../core/get-or-create.ts';
import type { Micros } from '../../../core/time.ts';
import type { Environment, ProcessId } from '../../environment.ts';
import {
  batchBytes,
  createBatches,
  endRepair,
  isLost,
  isOverdue,
  notePong,
  noteSent,
  PING_INTERVAL,
  type SendStamp,
  takeAnswered,
} from './batches.ts';
import type { CoordinatorParts } from './coordinator.ts';
import { entriesBytes, entryBytes, type KeyEntry, type QuorumMessage } from './messages.ts';
import type { QuorumOptions } from './options.ts';
import { reconcile } from './versions.ts';

type Parts = Pick<CoordinatorParts, 'copies' | 'newToken' | 'send'>;

/** A request names one key for this many bytes of a batch. At about 25 bytes a key, it has a twentieth of the batch's size. */
const BATCH_BYTES_PER_KEY = 500;

export class Pulls {
  readonly state = {
    /** The keys to pull, by the peer that has offered them first. Another peer takes them over once its batch is overdue. */
    wanted: new Map<ProcessId, Set<string>>(),
    batches: createBatches<SendStamp & { readonly known: readonly KeyEntry[] }>(),
    /** The peers that have more hints to deliver, and when their last batch arrived. */
    handoffs: new Map<ProcessId, Micros>(),
  };
  private readonly environment: Environment;
  private readonly parts: Parts;
  private readonly options: QuorumOptions;
  private readonly timer: number;

  constructor(environment: Environment, parts: Parts, options: QuorumOptions, timer: number) {
    this.environment = environment;
    this.parts = parts;
    this.options = options;
    this.timer = timer;
  }

  want(peer: ProcessId, keys: readonly string[]): void {
    const { wanted, batches, handoffs } = this.state;
    const isRecent = (time: Micros): boolean => this.environment.now() - time < this.options.antiEntropyInterval;
    if (keys.length === 0 || [...handoffs.values()].some(isRecent)) return;
    const ofPeer = getOrCreate(wanted, peer, () => new Set());
    const offered = new Set(keys);
    for (const [other, ofOther] of wanted) {
      const takesOver = other !== peer && isOverdue(batches, other, this.environment.now());
      // The overdue batch may still arrive, so its keys go last.
      for (const key of [...ofOther].reverse()) {
        if (!offered.delete(key) || !takesOver) continue;
        ofOther.delete(key);
        ofPeer.add(key);
      }
    }
    for (const key of offered) ofPeer.add(key);
    if (batches.inFlight.size === 0) this.environment.setTimer(this.timer, PING_INTERVAL);
    if (!batches.inFlight.has(peer)) this.pull(peer);
  }

  /** A backlog of hints brings the same values, so pulls wait for the first comparison after it. */
  noteHandoff(peer: ProcessId, hasMore: boolean): void {
    const { handoffs, wanted } = this.state;
    if (hasMore) {
      handoffs.set(peer, this.environment.now());
      wanted.clear();
    } else handoffs.delete(peer);
  }

  private pull(peer: ProcessId): void {
    const { wanted, batches } = this.state;
    const { copies, newToken, send } = this.parts;
    const bytesMax = batchBytes(batches, peer, this.options.replicaTimeout);
    const known: KeyEntry[] = [];
    for (const key of wanted.get(peer) ?? [])
      if (known.push([key, copies.get(key)]) >= bytesMax / BATCH_BYTES_PER_KEY) break;
    if (known.length === 0) {
      wanted.delete(peer);
      endRepair(batches, peer);
      if (batches.inFlight.size === 0) this.environment.cancelTimer(this.timer);
      return;
    }
    const token = newToken();
    noteSent(batches, peer, { token, sentAt: this.environment.now(), known });
    send(peer, { kind: 'quorum/pull', token, bytesMax, known });
  }

  answer(peer: ProcessId, { token, bytesMax, known }: Extract<QuorumMessage, { kind: 'quorum/pull' }>): void {
    const entries: KeyEntry[] = [];
    let count = 0;
    for (let bytes = 0; count < known.length && bytes < bytesMax; count++) {
      const [key, theirs] = known[count];
      const held = this.parts.copies.get(key);
      if (reconcile(theirs, held) === theirs) continue;
      entries.push([key, held]);
      bytes += entryBytes(key, held);
    }
    this.parts.send(peer, { kind: 'quorum/exchange', token, count, entries });
  }

  receive(peer: ProcessId, { token, count, entries }: Extract<QuorumMessage, { kind: 'quorum/exchange' }>): void {
    const { wanted, batches } = this.state;
    for (const [key, versions] of entries) this.parts.copies.take(key, versions);
    const batch = takeAnswered(batches, peer, token);
    if (batch === undefined) return;
    if (count < batch.known.length)
      batches.lastFull.set(peer, { bytes: entriesBytes(entries), took: this.environment.now() - batch.sentAt });
    for (const [key] of batch.known.slice(0, count)) wanted.get(peer)?.delete(key);
    // The disk may be slower than the link, and the writes of clients wait for it too. Until the sync, a placeholder
    // that never times out stands for the next batch.
    const next = { token: this.parts.newToken(), sentAt: Number.POSITIVE_INFINITY, known: [] };
    if (this.parts.copies.confirm({ to: this.environment.self, token: next.token })) this.pull(peer);
    else noteSent(batches, peer, next);
  }

  /** The batch that waited for the confirmation with this token is on disk. */
  synced(token: number): void {
    const { batches } = this.state;
    for (const peer of batches.inFlight.keys()) if (takeAnswered(batches, peer, token)) this.pull(peer);
  }

  timeout(): void {
    const { newToken, send } = this.parts;
    for (const peer of this.state.batches.inFlight.keys())
      send(peer, { kind: 'quorum/ping', ping: { token: newToken(), sentAt: this.environment.now() } });
    this.environment.setTimer(this.timer, PING_INTERVAL);
  }

  /** The peer has answered a ping. */
  ponged(peer: ProcessId, ping: SendStamp): void {
    notePong(this.state.batches, peer, ping, this.environment.now());
    if (isLost(this.state.batches, peer, ping, this.environment.now())) this.pull(peer);
  }

  isIdle(alive: (peer: ProcessId) => boolean): boolean {
    return ![...this.state.batches.inFlight.keys()].some(alive);
  }
}
