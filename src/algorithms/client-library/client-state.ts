/** The state of a store's client machine: its sessions, the replicas that it asks, and the values that it last saw. */

import type { Environment, ProcessId } from '../environment.ts';
import { createRetrier } from '../retry/next-attempt.ts';
import type { Retrier } from '../retry/retry-policy.ts';
import type { Scalar, SessionStamp, Value } from '../state-machine/key-value-command.ts';
import type { ClientPlan, OperationName } from './client-library.ts';

export interface SessionPool {
  readonly client: number;
  readonly sessions: number[];
  readonly sequences: number[];
  readonly free: number[];
  nextSession: number;
}

/**
 * The sessions of one client machine. A session has one write in flight at a time (dissertation §6.3), so a machine keeps
 * as many as it ever had operations in flight at once, and an operation holds one, its *slot*, while it lasts.
 *
 * A slot may be used again after an operation of unknown outcome: a late attempt then carries a smaller number than the
 * session's next write, so it takes effect before that one or never.
 */
export const createSessionPool = (client: number): SessionPool => ({
  client,
  sessions: [],
  sequences: [],
  free: [],
  nextSession: 0,
});

/** A free slot, the one that was released last, or a new one. O(1). */
export function takeSlot(pool: SessionPool): number {
  const free = pool.free.pop();
  if (free !== undefined) return free;
  const slot = pool.sessions.push(pool.nextSession++) - 1;
  pool.sequences.push(0);
  return slot;
}

export function releaseSlot(pool: SessionPool, slot: number): void {
  pool.free.push(slot);
}

/** Numbers the next write of the slot. */
export const nextStamp = (pool: SessionPool, slot: number): SessionStamp => ({
  client: pool.client,
  session: pool.sessions[slot],
  sequence: ++pool.sequences[slot],
});

/** Gives the slot a new session, after the store dropped the old one. */
export function renewSession(pool: SessionPool, slot: number): void {
  pool.sessions[slot] = pool.nextSession++;
  pool.sequences[slot] = 0;
}

export interface Belief {
  replica: ProcessId;
  /** The first replica, in turn from the one that answered last, at which no attempt has begun and failed since. */
  inTurn: ProcessId;
  /** Any replica may serve the operation, so this belief is the operation's own. */
  readonly isFreeChoice: boolean;
}

export interface Beliefs {
  of(operation: OperationName): Belief;
  /** The beliefs that operations share. */
  readonly shared: readonly Belief[];
}

/**
 * Tracks which replica a machine asks. If a particular replica must be asked, all operations share one belief about it,
 * or one for writes and one for reads. If any replica will do, each operation gets its own from `choose`.
 */
export function createBeliefs({ replicas, first, entryPoints = 'one' }: ClientPlan, choose: () => ProcessId): Beliefs {
  const beliefIn = (replica: ProcessId, isFreeChoice: boolean): Belief => ({ replica, inTurn: replica, isFreeChoice });
  const anyone = (): Belief => beliefIn(choose(), true);
  if (entryPoints === 'all') return { of: anyone, shared: [] };
  const writing = beliefIn(replicas[first], false);
  if (entryPoints === 'one') return { of: () => writing, shared: [writing] };
  if (entryPoints === 'any-read') {
    return { of: (operation) => (operation === 'read' ? anyone() : writing), shared: [writing] };
  }
  const reading = { ...writing };
  return { of: (operation) => (operation === 'read' ? reading : writing), shared: [writing, reading] };
}

export interface LastSeen {
  /** null for a key that is not remembered. */
  get(key: string): Scalar;
  /** Lists are not remembered: no `cas` can expect one. */
  set(key: string, value: Value): void;
}

const KEYS_MAX = 4096;

/** What a client machine last saw in a key: what its next `cas` expects. Bounded: the key seen first is forgotten. */
export function createLastSeen(): LastSeen {
  const seen = new Map<string, Scalar>();
  // The iterator is kept, because a new one scans all deleted entries. Other deletions drop it, since it holds on to the map's old tables.
  let oldest: Iterator<string> | undefined;
  return {
    get: (key) => seen.get(key) ?? null,
    set(key, value) {
      if (typeof value === 'object' && value !== null) {
        if (seen.delete(key)) oldest = undefined;
        return;
      }
      seen.set(key, value);
      if (seen.size <= KEYS_MAX) return;
      oldest ??= seen.keys();
      seen.delete(oldest.next().value);
    },
  };
}

export const retrierOf = ({ retrier, retry, random, recorder }: ClientPlan, clock: Pick<Environment, 'now'>): Retrier =>
  retrier ?? createRetrier(retry, { now: () => clock.now(), random, recorder });
