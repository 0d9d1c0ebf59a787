/**
 * A worker hosts a candidate, and writes to its group's storage while the candidate leads. Like real programs, it does
 * not check before a write whether it still leads.
 */
import type { Candidate, CandidateEnvironment, LockAnswer, LockRequest } from '../../algorithms/election/election.ts';
import type { Environment, Message, Process, ProcessId } from '../../algorithms/environment.ts';
import { type Micros, SECOND } from '../../core/time.ts';
import { isGone, WATCH_BYTES, type WatchMessage } from '../replicated-store/watches.ts';
import { STORAGE_WRITE_BYTES, type StorageWrite } from './worker-group.ts';

export interface Worker extends Process {
  /** The store's answer to a call of the candidate. */
  answered(call: number, answer: LockAnswer): void;
  /** Its fencing token while it acts as the leader. */
  token(): number | undefined;
  /** See `Candidate.release`. */
  release(): LockRequest | undefined;
}

export interface WorkerParts extends Pick<CandidateEnvironment, 'ask' | 'lock'> {
  readonly name: string;
  readonly storage: ProcessId;
  /** The store's replicas. Watches are set at one after another, starting with number `first`. */
  readonly replicas: readonly ProcessId[];
  readonly first: number;
  create(environment: CandidateEnvironment): Candidate;
  /** Until the next write. */
  pause(): Micros;
}

const WRITE = 0;
const WATCH = 1;
/** The candidate's timers come after them. */
const OWN_TIMERS = 2;
/** Watches are renewed periodically, each time at the next replica: one that is paused or cut off would never report a deletion. */
const WATCH_EVERY: Micros = 5 * SECOND;
/** A choice: the pause after every replica has refused or closed the connection of the watches. */
const RECONNECT_PAUSE: Micros = SECOND;

export function createWorker(environment: Environment<Message, unknown>, parts: WorkerParts): Worker {
  const { storage, pause, replicas } = parts;
  let token: number | undefined;
  const watched = new Set<string>();
  let replica = parts.first;
  let lastGone: string | undefined;
  /** Since the watches were last renewed. */
  let brokenConnections = 0;

  function setWatches(): void {
    if (watched.size === 0) return;
    for (const key of watched) {
      const message: WatchMessage = { kind: 'store/watch', key };
      environment.send(replicas[replica], message, WATCH_BYTES);
    }
    environment.setTimer(WATCH, WATCH_EVERY);
  }

  function watchAtNextReplica(): void {
    replica = (replica + 1) % replicas.length;
    setWatches();
  }

  function write(): void {
    if (token === undefined) return;
    const message: StorageWrite = { kind: 'storage/write', token };
    environment.send(storage, message, STORAGE_WRITE_BYTES);
    environment.setTimer(WRITE, pause());
  }

  const candidate = parts.create({
    identity: `${parts.name}_${Math.floor(environment.random() * 4_294_967_296).toString(16)}`,
    lock: parts.lock,
    ask: parts.ask,
    now: () => environment.now(),
    wallClock: () => environment.wallClock(),
    random: () => environment.random(),
    setTimer: (timer, delay) => environment.setTimer(timer + OWN_TIMERS, delay),
    cancelTimer: (timer) => environment.cancelTimer(timer + OWN_TIMERS),
    watch(key) {
      // The replica has called a key gone that it has yet to get. A spare never gets it, and would answer so again and again.
      if (key === lastGone) replica = (replica + 1) % replicas.length;
      lastGone = undefined;
      watched.add(key);
      setWatches();
    },
    lead(next) {
      token = next;
      environment.observe({ type: 'role', role: 'leader', term: next, leader: environment.self });
      write();
    },
    stop() {
      if (token === undefined) return;
      environment.observe({ type: 'role', role: 'follower', term: token });
      token = undefined;
      environment.cancelTimer(WRITE);
    },
  });

  return {
    token: () => token,
    release: () => candidate.release?.(),
    answered: (call, answer) => candidate.answered(call, answer),
    start: () => candidate.start(),
    receive(_from, message) {
      if (!isGone(message) || !watched.delete(message.key)) return;
      lastGone = message.key;
      candidate.gone?.(message.key);
    },
    disconnected(peer) {
      if (peer !== replicas[replica]) return;
      if (watched.size === 0 || ++brokenConnections < replicas.length) watchAtNextReplica();
      else environment.setTimer(WATCH, RECONNECT_PAUSE);
    },
    timeout(timer) {
      if (timer === WRITE) write();
      else if (timer === WATCH) {
        brokenConnections = 0;
        watchAtNextReplica();
      } else candidate.timeout(timer - OWN_TIMERS);
    },
    synced() {},
    storageFailed() {},
  };
}
