/** The hash ring of a lone pool, as its balancers build it. */
import { buildRing } from '../../algorithms/balancing/parts/hash-ring.ts';
import { mix32, murmur3 } from '../../core/hash.ts';
import { hashSaltOf } from '../../core/random/hash-salt.ts';
import { keyName } from '../../engine/workload/request-source.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { isPool } from '../../service-kinds/pool/pool.ts';
import { layoutOf } from './run-layout.ts';
import type { ShownRing } from './trace-segment.ts';

/** More would take long to draw, and have no visible arcs. */
const POINTS_MAX = 50_000;
const KEYS_MAX = 26;
const PLACES = 2 ** 32;

/** The hashes of the keys that have letters, if the clients use no others. */
export function letteredKeys(clients: Scenario['clients']): number[] {
  const count = Math.max(0, ...clients.map(({ kind, keys }) => (kind === 'probe' ? 0 : keys.count)));
  return count > KEYS_MAX ? [] : Array.from({ length: count }, (_, key) => murmur3(keyName(key)));
}

/** Returns a function from the hash of a key to its position on the ring. */
export function turnOfKey(seed: number): (hash: number) => number {
  const salt = hashSaltOf(seed);
  return (hash) => mix32(hash ^ salt) / PLACES;
}

/** Undefined unless the only service is a pool with a ring, with equal weights. */
export function ringOf(scenario: Scenario, seed: number): ShownRing | undefined {
  const [pool, ...others] = scenario.services;
  if (others.length > 0 || !isPool(pool) || pool.nodes.length < 2) return undefined;
  const { virtualNodes } = pool.routing.options;
  if (
    typeof virtualNodes !== 'number' ||
    virtualNodes * pool.nodes.length > POINTS_MAX ||
    pool.weights.some((weight) => weight !== 1)
  )
    return undefined;
  const salt = hashSaltOf(seed);
  const { placeOf } = layoutOf(scenario);
  const { points, owners } = buildRing(
    pool.nodes.map((node) => ({ ...scenario.topology.nodes[node], weight: 1 })),
    virtualNodes,
    salt,
  );
  return {
    points: Array.from(points, (point, i) => ({ turn: point / PLACES, place: placeOf(pool.nodes[owners[i]]) ?? -1 })),
    keys: letteredKeys(scenario.clients).map(turnOfKey(seed)),
  };
}
