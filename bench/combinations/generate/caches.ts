/** Caches: services of their own, local caches of pools, and edges. */
import { cachePolicies } from '../../../src/algorithms/caching/registry.ts';
import { type Draw, drawAlgorithm, type Mapping } from './draw.ts';
import { placeService } from './machines.ts';
import { type Constraints, callableServices, type System, servicesOf } from './system.ts';

const drawCacheKeys = (draw: Draw): Mapping => ({
  ...draw.pick([{ capacity: 20 }, { capacity: 500 }, { capacity: '50kB', entrySize: { uniform: '100B..2kB' } }]),
  policy: draw.maybe(0.8, () => drawAlgorithm(draw, cachePolicies)),
  ...draw.maybe(0.6, () => ({
    ttl: draw.seconds(2, 60),
    jitter: draw.maybe(0.4, () => '20%'),
    staleWhileRevalidate: draw.maybe(0.3, () => '10s'),
    staleIfError: draw.maybe(0.3, () => '1min'),
  })),
  coalesce: draw.maybe(0.5, () => true),
  writes: draw.maybe(0.4, () => draw.pick(['through', 'around'])),
  leases: draw.maybe(0.15, () => false),
  rejoin: draw.maybe(0.4, () => 'flush'),
  start: draw.maybe(0.4, () => 'empty'),
});

/** In front of the last callable service. It counts as a pool, which it is compiled to. */
export function addCache(draw: Draw, system: System, name: string, { redundant }: Constraints): void {
  const origin = callableServices(system).findLast(
    ({ entry, name: other }) => entry.shards === undefined && other !== 'keeper',
  );
  if (origin === undefined) return;
  const { nodes, keys } = placeService(draw, system.machines, name, draw.integer(redundant ? 3 : 1, 3), false);
  const entry = {
    kind: 'cache',
    ...keys,
    origin: origin.name,
    timeout: '4s',
    ...drawCacheKeys(draw),
    ...draw.maybe(0.4, () => ({
      mode: 'look-aside',
      lookupTimeout: '1s',
      leaseInterval: draw.maybe(0.5, () => '10s'),
    })),
    ...draw.pick([{}, { healthChecks: { every: '3s' } }, { edge: '6s' }]),
    balancer: draw.maybe(0.3, () => 'rendezvous'),
  };
  system.services.push({ name, kind: 'pool', nodes, entry, hasLeader: false });
}

/** Gives some pools a local cache, and makes some an edge. */
export function addCachingToPools(draw: Draw, system: System): void {
  for (const { entry } of servicesOf(system, 'pool')) {
    if (entry.kind !== 'pool') continue;
    const read = ((entry.calls ?? []) as Mapping[]).find(({ write }) => write !== true);
    if (read !== undefined && draw.chance(0.15)) entry.cache = { origin: read.target, ...drawCacheKeys(draw) };
    if (entry.balancer === undefined && entry.healthChecks === undefined && draw.chance(0.2)) entry.edge = 'anycast';
  }
}
