/** The services that health checks and starts depend on, and the load that they put on them. See `ReadinessCall`. */

import type { ClientSpec } from '../../workload/client.ts';
import type { ReadinessCall } from '../egress.ts';
import { allCallsOf, kindOf, nodesOf, readinessCallsOf } from '../registry.ts';
import type { BaseSpec } from '../service.ts';
import type { SystemSpec } from '../service-kind.ts';
import { callsPerRequest } from './call-entries.ts';

/** The targets of the calls, and all that those need. */
export function reachedBy(calls: readonly { readonly target: string }[], services: readonly BaseSpec[]): Set<string> {
  const reached = new Set(calls.map(({ target }) => target));
  for (const name of reached) {
    for (const spec of services.filter((each) => each.name === name)) {
      for (const { target } of allCallsOf(spec)) reached.add(target);
      for (const other of kindOf(spec).reliesOn?.(spec) ?? []) reached.add(other);
    }
  }
  return reached;
}

/** The services that can keep the servers of `spec` out of rotation. In a circular dependency, it is one of them. */
export const neededForReadiness = (
  spec: BaseSpec,
  services: readonly BaseSpec[],
  madeBy?: ReadinessCall['madeBy'],
): Set<string> => reachedBy(readinessCallsOf(spec, madeBy), services);

/**
 * One imaginary client for each readiness call, for the arithmetic of `callFlow`. In the `steady` state no server starts and no fallback is
 * called. At the `peak`, every fallback is, and each node starts a server once a second.
 */
export function readinessClients(
  system: Pick<SystemSpec, 'services' | 'clients'>,
  load: 'steady' | 'peak' = 'steady',
): ClientSpec[] {
  return system.services.flatMap((spec) =>
    readinessCallsOf(spec).map((call): ClientSpec => {
      const isIdle = load === 'steady' && (call.isFallback || call.madeBy === 'startUp');
      const perSecond =
        call.madeBy === 'startUp' ? nodesOf(spec).length : (kindOf(spec).checksPerSecond?.(spec, system) ?? 0);
      return {
        ...call,
        kind: 'open',
        name: spec.name,
        arrivals: { kind: 'constant', rate: isIdle ? 0 : perSecond * callsPerRequest(call) },
        zones: [],
        users: 1,
        mix: {},
        keys: { kind: 'uniform', count: 1 },
        valueBytes: 0,
      };
    }),
  );
}

/** Everything that puts a steady load on services. */
export const loadSourcesOf = (system: Pick<SystemSpec, 'services' | 'clients'>): ClientSpec[] => [
  ...system.clients,
  ...readinessClients(system),
];
