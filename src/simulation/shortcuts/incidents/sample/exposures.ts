/** The partial outages that the disturbances of a sample could cause: see `fast-forward/partial-outages.ts`. */

import type { Micros } from '../../../../core/time.ts';
import { nodesOf } from '../../../../engine/service-runtime/registry.ts';
import { offered, requestRate } from '../../../../scenario/offered-load.ts';
import type { Scenario } from '../../../../scenario/scenario.ts';
import type { Exposure } from '../../fast-forward/partial-outages.ts';
import type { Disturbance } from '../../fault-schedule/disturbance.ts';
import { sumOf } from '../sums.ts';

/** A fault that degrades machines can lose any share. Samples look for this one. */
const DEGRADED_SHARE = 0.005;

/** The result has the times of the sample. `until`: when the faults that wait for a repair rule have ended, in the long run. */
export function exposuresOf(
  { services, clients }: Scenario,
  disturbances: readonly Disturbance[],
  { shift, until }: { readonly shift: Micros; readonly until: Micros },
): Exposure[] {
  const rates = offered(services, clients, requestRate);
  const requests = sumOf(clients, requestRate);
  return disturbances.flatMap(({ type, start, end }) => {
    const hit = services.filter(({ name }) => !type.isRoutine && type.services.includes(name) && rates.get(name));
    return hit.map((spec) => {
      const ofOneNode = (type.effect?.share || 1) / Math.max(1, nodesOf(spec).length);
      return {
        from: start + (type.defect?.after ?? 0) - shift,
        to: (type.length === 'open' ? until : end) - shift,
        share: Math.min(ofOneNode, type.reach.degrades ? DEGRADED_SHARE : 1),
        calls: Math.min(1, Number(rates.get(spec.name)) / requests),
      };
    });
  });
}
