/** The samples for services in which a few failovers take far longer than the others. A small pilot would miss those, and show no variance. */

import { storeOf } from '../../../../engine/measure/failover.ts';
import { kindOf } from '../../../../engine/service-runtime/registry.ts';
import type { Scenario } from '../../../../scenario/scenario.ts';
import type { Stratum } from '../summarize/estimation.ts';
import { meanOf, sumOf } from '../sums.ts';

/** So many samples miss an outcome with a share of 2 % in one estimate of 57. They may cost that many events, about a CPU-minute. */
const SEARCH = { samples: 200, events: 20_000_000 };

/** By the key of the stratum. The strata whose incidents start such failovers share the samples by their counts. */
export function rareFailoverSizes(incidents: readonly Stratum[], scenario: Scenario): Map<string, number> {
  const services = scenario.services
    .filter((spec) => kindOf(spec).failures?.hasRareLongFailovers?.(spec, scenario))
    .map(({ name }) => name);
  const strata = incidents.filter(({ samples }) =>
    samples.some(({ outcome }) => outcome.failovers.some((failover) => services.includes(storeOf(failover)))),
  );
  const all = sumOf(strata, ({ count }) => count);
  return new Map(
    strata.map(({ key, count, samples }) => {
      const affordable = SEARCH.events / meanOf(samples, ({ outcome }) => outcome.events);
      return [key, Math.ceil((Math.min(SEARCH.samples, affordable) * count) / all)];
    }),
  );
}
