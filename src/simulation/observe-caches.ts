/** The observers of caches and of the users of an edge. */
import { cacheFamily } from '../kinds/cache/measure/cache-metrics.ts';
import { regionFamily, watchRegions } from '../kinds/cache/measure/region-metrics.ts';
import type { MeasuredRun } from '../measure/observe-options.ts';
import { userRegions } from '../scenario/user-regions.ts';
import type { Simulation } from './build-simulation.ts';
import { poolsOf } from './groups.ts';

/** The returned function gives their sections of the run's result. */
export function observeCaches(
  { scenario, services, trace }: Simulation,
  { period, timeline }: MeasuredRun,
): () => Record<string, unknown> {
  const caches = poolsOf(services).flatMap(({ cache }) => cache ?? []);
  for (const { meter } of caches) meter.measure(period);
  const regions = userRegions(scenario);
  const byRegion =
    regions.size === 0 ? undefined : watchRegions(trace, period, ({ client, zone }) => regions.get(client)?.get(zone));
  return () => ({
    ...(caches.length > 0 && {
      [cacheFamily.section]: Object.fromEntries(
        caches.map(({ name, meter, isPartlyWarm }) => [
          name,
          { ...meter.result(timeline), ...(isPartlyWarm && { isPartlyWarm }) },
        ]),
      ),
    }),
    ...(byRegion && { [regionFamily.section]: byRegion() }),
  });
}
