/**
 * Maps keys to replicas. The ring consists of equal partitions (Dynamo §4.2–4.3 and §6.2), and `placement.ts` assigns each partition to
 * its replicas. The replicas that hold a key are its *homes*.
 */

import { getOrCreate } from '../../../core/get-or-create.ts';
import { hashKey } from '../../../core/random/hash-salt.ts';
import type { ProcessId } from '../../environment.ts';
import type { FailureDomains } from '../replication.ts';
import { mostDistant, placeCopies, sameDomains } from './placement.ts';

export interface Ring {
  /** The number of partitions. */
  readonly parts: number;
  homesOf(part: number): readonly ProcessId[];
  /** Number of the part of the ring that `key` falls into, and the leaf within it, see `anti-entropy.ts`. */
  placeOf(key: string): KeyPlace;
  homes(key: string): readonly ProcessId[];
  /**
   * A replica to hold `key` for a home that is away: the usable one whose failure domains differ most from those of `holders`, and of
   * these the next on the ring. It is never a home of the key.
   */
  standIn(key: string, holders: readonly ProcessId[], isUsable: (peer: ProcessId) => boolean): ProcessId | undefined;
  /** Parts whose keys have both as homes. */
  shared(a: ProcessId, b: ProcessId): readonly number[];
}

export interface KeyPlace {
  readonly part: number;
  readonly leaf: number;
}

export const LEAVES = 64;

/** The places of the keys that were asked for, by placement. All replicas of a store and their incarnations share them. */
const knownPlaces = new WeakMap<object, { readonly salt: number; readonly places: Map<string, KeyPlace> }>();

/** `domains`: in the order of `replicas`. */
export function createRing(
  replicas: readonly ProcessId[],
  copies: number,
  domains: readonly FailureDomains[] = sameDomains(replicas.length),
  salt = 0,
): Ring {
  const { order, homes: positions } = placeCopies(domains, copies);
  const parts = positions.length;
  const homes: (readonly ProcessId[])[] = [];
  const homesOf = (part: number): readonly ProcessId[] =>
    (homes[part] ??= positions[part].map((position) => replicas[position]));
  const held = new Map<ProcessId, readonly number[]>();
  const partsOf = (replica: ProcessId): readonly number[] =>
    getOrCreate(held, replica, () => {
      const position = replicas.indexOf(replica);
      return [...positions.keys()].filter((part) => positions[part].includes(position));
    });
  const known = knownPlaces.get(positions);
  const places = known?.salt === salt ? known.places : new Map<string, KeyPlace>();
  knownPlaces.set(positions, { salt, places });
  const placeOf = (key: string): KeyPlace =>
    getOrCreate(places, key, () => {
      const hash = hashKey(key, salt);
      return { part: hash % parts, leaf: Math.floor(hash / parts) % LEAVES };
    });
  return {
    parts,
    homesOf,
    placeOf,
    homes: (key) => homesOf(placeOf(key).part),
    standIn(key, holders, isUsable) {
      const { part } = placeOf(key);
      const start = part % order.length;
      const candidates = [...order.slice(start), ...order.slice(0, start)].filter(
        (position) => !positions[part].includes(position) && isUsable(replicas[position]),
      );
      const taken = holders.map((holder) => replicas.indexOf(holder));
      const chosen = mostDistant(domains, taken, candidates);
      return chosen === undefined ? undefined : replicas[chosen];
    },
    shared: (a, b) => partsOf(a).filter((part) => homesOf(part).includes(b)),
  };
}
