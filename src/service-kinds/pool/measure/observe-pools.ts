/** The observers of pools, of their caches, and of the users of an edge. */
import { ignoresKeysAndSessions } from '../../../algorithms/balancing/registry.ts';
import type { Micros } from '../../../core/time.ts';
import { isMeasured } from '../../../engine/measure/measured-requests.ts';
import type { ServiceObserver } from '../../../engine/measure/observe-options.ts';
import { watchRegions } from '../../../engine/measure/region-metrics.ts';
import type { ObserveContext } from '../../../engine/service-runtime/service-kind.ts';
import { userRegions } from '../../../scenario/user-regions.ts';
import type { Pool } from '../install-pool.ts';
import { watchPools } from './watch-pools.ts';

export function observePools(
  pools: readonly Pool[],
  { wholeTrace: trace, names, period, timeline, cluster, system, harms }: ObserveContext,
): ServiceObserver {
  const byName = new Map(pools.map((pool) => [pool.name, pool]));
  const poolOf = (name: string): Pool => byName.get(name) as Pool;
  const watch = watchPools(trace, {
    pools: pools.map(({ spec }) => ({ ...spec, ignoresKeys: ignoresKeysAndSessions(spec.routing) })),
    names,
    period,
    heat: timeline,
    watchCalls: (name, watcher) => poolOf(name).watchCalls(watcher),
    arrivals: (name, server) => poolOf(name).arrivals(server),
    use(name, server) {
      const pool = poolOf(name);
      const { busy, available } = cluster.statistics(pool.servers[server].node);
      return { busy, available, waited: pool.waited(server) };
    },
  });
  const caches = pools.flatMap(({ cache }) => cache ?? []);
  for (const { name: service, cache } of pools)
    cache?.meter.measure(period, (from, to, count) =>
      harms?.of(`caches.${service}.staleReads`).addOver(from, to, count, { service, cause: '' }),
    );
  if (harms !== undefined) {
    const noteDegraded = (service: string, from: Micros, to: Micros, count: number): void =>
      harms.of(`pools.${service}.degradedShare`).addOver(from, to, count, { service, cause: 'optional call failed' });
    trace.subscribe('routing', ({ time, service, event }) => {
      if (event === 'degraded' && isMeasured(period, time)) noteDegraded(service, time, time, 1);
    });
    trace.subscribe('extrapolated-attempts', ({ service, from, time, counts }) =>
      noteDegraded(service, from, time, counts.degraded),
    );
  }
  const regions = userRegions(system);
  const byRegion =
    regions.size === 0 ? undefined : watchRegions(trace, period, ({ client, zone }) => regions.get(client)?.get(zone));
  return {
    get nextLook() {
      return watch.nextLook;
    },
    look: watch.look,
    finish: () => ({
      pools: watch.finish(),
      caches: Object.fromEntries(
        caches.map(({ name, meter, isPartlyWarm, isUnsettled }) => [
          name,
          { ...meter.result(timeline), ...(isPartlyWarm && { isPartlyWarm }), ...(isUnsettled && { isUnsettled }) },
        ]),
      ),
      regions: byRegion?.() ?? {},
    }),
    load: (name, node) =>
      byName.has(name) ? { requests: watch.arrived(name, node), queueMean: watch.queueMean(name, node) } : undefined,
  };
}
