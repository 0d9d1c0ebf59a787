/**
 * A *clip* is one run, recorded for a lab's animation, as plain data. Unlike trace segments it is sampled by time and not by event, so that
 * one clock can drive the clips of two variants. It begins after the warm-up.
 */
import type { Micros } from '../../../core/time.ts';
import type { FaultState, MachineView, RunLayout } from '../../engine/trace-segment.ts';

export interface Clip {
  readonly layout: RunLayout;
  /** Before the end of the run, if the run has too many events. */
  readonly end: Micros;
  /** By machine of the layout. */
  readonly views: readonly (readonly From<MachineView>[])[];
  readonly faultState: readonly From<FaultState>[];
  /** This list and the following ones are in the order of time. */
  readonly hops: readonly Hop[];
  readonly votes: readonly CastVote[];
  /** When the clients' requests succeeded, and when they failed. */
  readonly answered: readonly Micros[];
  readonly failed: readonly Micros[];
  /** By machine: when its server turned a request away. */
  readonly rejected: readonly (readonly Micros[])[];
  /** Present if the animation shows the entries of a cache instead of the machines. */
  readonly cache?: CacheClip;
  /** Present if the animation shows the versions of a key instead of the machines. */
  readonly values?: ValuesClip;
}

/** A value that applies from a time onwards. The first of a list applies from the beginning. */
export interface From<T> {
  readonly time: Micros;
  readonly value: T;
}

/** A message between two places of the layout. */
export interface Hop {
  readonly time: Micros;
  readonly from: number;
  readonly to: number;
  readonly kind: string;
  /** A retry or a hedge. */
  readonly isRepeated?: boolean;
  /** The position of its key on the hash ring. */
  readonly turn?: number;
}

export interface CastVote {
  readonly time: Micros;
  readonly voter: number;
  readonly candidate: number;
  readonly term: number;
}

/** The first server of a cache. */
export interface CacheClip {
  /** The cache has further servers. */
  readonly isOneOfSeveral: boolean;
  /** By entry, for the first few hundred. */
  readonly entries: readonly (readonly From<CachedKey>[])[];
  /** The entries that are not shown. */
  readonly unseen: number;
  readonly hits: readonly Micros[];
  readonly misses: readonly Micros[];
}

export interface CachedKey {
  /** The lookups of the key so far, also while it was not cached. 0: the entry is free. */
  readonly reads: number;
  readonly change: 'fill' | 'hit' | 'free';
}

/** The busiest key of a quorum store. Its *versions* are its writes, numbered from 1 as they were invoked. 0: no value. */
export interface ValuesClip {
  /** The replicas that ever held the key. Of several siblings, the latest counts. */
  readonly replicas: readonly { readonly place: number; readonly versions: readonly From<number>[] }[];
  /** The successful operations on the key, in the order of their ends, with those of the warm-up. */
  readonly operations: readonly KeyOperation[];
  /** When reads of any key ended, as the metric `staleReads` judges them. */
  readonly fresh: readonly Micros[];
  readonly stale: readonly Micros[];
}

export interface KeyOperation {
  readonly isRead: boolean;
  /** The version that it wrote or returned. */
  readonly version: number;
  readonly invokedAt: Micros;
  /** When the client had the answer. */
  readonly time: Micros;
  /** When the coordinator sent that answer, and its place if it is shown. */
  readonly reply?: { readonly time: Micros; readonly place?: number };
  /** For a stale read: the first acknowledged write that it missed. */
  readonly missed?: KeyOperation;
}
