/**
 * Sends every request to the nearest site that has a healthy backend, as GeoDNS and anycast do. A *site* is all backends at one distance
 * from the instance. Within it another algorithm chooses, with its own defaults. Load is ignored: an overloaded site keeps its traffic.
 *
 * By zone, the instance's own zone is a site of its own, as with Kubernetes' `trafficDistribution` and Istio's locality failover.
 */
import { getOrCreate } from '../../core/get-or-create.ts';
import { type BuiltIn, defaultValues } from '../../core/parameters.ts';
import type { BalancerEnvironment, BalancingAlgorithm } from './balancer.ts';
import { createZoneView, type ZoneView } from './parts/zones.ts';

/** `inner`: the algorithms that may choose within a site, by name. */
export const nearest = (inner: ReadonlyMap<string, BalancingAlgorithm>): BuiltIn<BalancingAlgorithm> => ({
  name: 'nearest',
  summary: 'picks a backend in the nearest region or zone that has a healthy one, as with GeoDNS or anycast',
  source: 'Amazon Route 53, latency-based routing; Kubernetes, trafficDistribution',
  complexity: 'pick O(n), update O(n log n), each plus the cost of the algorithm that the parameter `over` names',
  choosesSite: true,
  memory: 0,
  options: {
    over: {
      get type() {
        return { oneOf: [...inner.keys()] };
      },
      doc: 'the wrapped algorithm, which chooses a backend within a site',
      default: 'round-robin',
      source: 'the default of pools',
      swarm: ['round-robin', 'ring-hash'],
    },
    by: {
      type: { oneOf: ['region', 'zone'] },
      doc: "with zone, requests stay in the caller's zone while any backend there is healthy, whatever its load. They then go to the rest of the region, and then to the nearest other region",
      default: 'region',
      source: 'Amazon Route 53, latency-based routing',
      swarm: ['region', 'zone'],
    },
  },
  create(environment, { over, by }) {
    const algorithm = inner.get(over as string) as BalancingAlgorithm;
    const create = (seen: BalancerEnvironment) => algorithm.create(seen, defaultValues(algorithm.options));
    const distanceOf = (zone: string): number => {
      const isHome = zone === environment.zone;
      return isHome && by === 'zone' ? -1 : (environment.distance?.(zone) ?? Number(!isHome));
    };
    const isHealthy = (backend: number): boolean => environment.healthy?.(backend) ?? environment.available(backend);
    let byDistance = new Map<number, ZoneView>();
    /** The nearest first. */
    let sites: readonly ZoneView[] = [];
    /** By position of the backend: its site, and its position in there. */
    let places: readonly { readonly site: ZoneView; readonly within: number }[] = [];
    return {
      update(backends) {
        const before = byDistance;
        const members = new Map<ZoneView, number[]>();
        byDistance = new Map();
        places = backends.map(({ zone }, position) => {
          const distance = distanceOf(zone);
          const site = getOrCreate(
            byDistance,
            distance,
            () => before.get(distance) ?? createZoneView(environment, create),
          );
          return { site, within: getOrCreate(members, site, (): number[] => []).push(position) - 1 };
        });
        for (const [site, positions] of members) site.update(backends, Int32Array.from(positions));
        sites = [...byDistance].sort(([a], [b]) => a - b).map(([, site]) => site);
      },
      pick(request) {
        // A retry stays at its site, even if that has no other backend: only health checks move users to another.
        const site = sites.find(({ members }) => members.some(isHealthy));
        return site?.members[site.balancer.pick(request)] ?? -1;
      },
      sent: (backend) => places[backend].site.balancer.sent(places[backend].within),
      ended: (backend, latency, ok) => places[backend].site.balancer.ended(places[backend].within, latency, ok),
      reported: (backend, report) => places[backend].site.balancer.reported?.(places[backend].within, report),
      idle: (backend) => places[backend].site.balancer.idle?.(places[backend].within),
    };
  },
});
