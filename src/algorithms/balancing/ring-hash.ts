/**
 * Consistent hashing on a ring: a key belongs to the backend whose point follows it. Each backend has many points, so
 * that shares are even (to about 1/√points). When a backend leaves or is unavailable, only its keys move. They go to
 * the owners of the following points, which spreads them over all backends.
 */
import type { BuiltIn } from '../../core/parameters.ts';
import type { BalancingAlgorithm } from './balancer.ts';
import { anyAvailable } from './parts/choose-available.ts';
import { buildRing, type HashRing, ringIndex, virtualNodesOption } from './parts/hash-ring.ts';

export const ringHash: BuiltIn<BalancingAlgorithm> = {
  name: 'ring-hash',
  knownAs: 'consistent-hash consistent-hashing hash ketama uri',
  summary: 'consistent hashing on a ring with virtual nodes',
  source: 'Karger et al., STOC 1997; ketama; Envoy RING_HASH',
  complexity: 'pick O(log vn), update O(vn log vn) for v virtual nodes',
  memory: 0,
  options: { virtualNodes: virtualNodesOption },
  hashesKey: true,
  create(environment, { virtualNodes }) {
    let ring: HashRing = buildRing([], 1);
    let count = 0;
    return {
      update(backends) {
        ring = buildRing(backends, virtualNodes as number, environment.hashSalt);
        count = backends.length;
      },
      pick({ key }) {
        if (count === 0) return -1;
        let index = ringIndex(ring, key);
        if (environment.available(ring.owners[index])) return ring.owners[index];
        if (!anyAvailable(environment, count)) return -1;
        do index = index + 1 < ring.owners.length ? index + 1 : 0;
        while (!environment.available(ring.owners[index]));
        return ring.owners[index];
      },
      sent() {},
      ended() {},
    };
  },
};
