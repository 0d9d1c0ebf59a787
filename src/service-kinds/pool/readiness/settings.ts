/** The memory of the calls of health checks and starts, and the shortcuts that they rule out. */

import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import { neededForReadiness } from '../../../engine/service-runtime/calls/readiness-calls.ts';
import type { Declaration } from '../../../engine/service-runtime/declared-settings.ts';
import type { ReadinessCall } from '../../../engine/service-runtime/egress.ts';
import { beyondUsualRecovery } from '../../../engine/service-runtime/failure-model.ts';
import { kindOf } from '../../../engine/service-runtime/registry.ts';
import type { ClientSpec } from '../../../engine/workload/client.ts';
import { callSettings } from '../../../scenario/memory/call-settings.ts';
import { type PoolSpec, startBackoffOf } from '../pool.ts';

const obstacles = {
  circular: (name: string) => `${name} needs itself to become ready, so an outage may never end`,
  scalesOut: (name: string) => `the starts of ${name} call a service, whose outages cost most while the load rises`,
  changesState: (name: string, target: string) =>
    `the health checks or starts of ${name} change the contents of ${target}, which needs every request`,
};

const varies = (client: ClientSpec): boolean =>
  client.kind === 'open' && client.arrivals.kind !== 'poisson' && client.arrivals.kind !== 'constant';

export const readinessSettings: Declaration<readonly ReadinessCall[], PoolSpec> = {
  inner: callSettings,
  memory(calls, spec, { name, system: { services, clients } }) {
    if (neededForReadiness(spec, services).has(name)) return { forEver: obstacles.circular(name) };
    if (!calls.some(({ madeBy }) => madeBy === 'startUp')) return 0;
    // A scale-out is no entry of a fault schedule, so no stratum would have the outages that meet one.
    if (spec.scaling !== undefined && clients.some(varies))
      return { forEver: obstacles.scalesOut(name), followsTime: true };
    return beyondUsualRecovery(startBackoffOf(spec).max + Math.ceil(createDistribution(spec.startUp.readiness).mean));
  },
  // These calls are also made in extrapolated time, in which caches and queues expect none.
  everyRequest(_, spec, { name, system: { services } }) {
    const needed = neededForReadiness(spec, services);
    const stateful = services.find(
      (each) => needed.has(each.name) && (kindOf(each).isConsumed || kindOf(each).hasCache?.(each)),
    );
    return stateful && obstacles.changesState(name, stateful.name);
  },
};
