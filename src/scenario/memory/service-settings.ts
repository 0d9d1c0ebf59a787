/** The memory of the settings that a service of any kind can have. Each kind declares its own in `ServiceKind.settings`. */
import { connectionsRemember } from '../../engine/service-runtime/calls/connection-memory.ts';
import { limitsRemember } from '../../engine/service-runtime/calls/service-limits.ts';
import { declareSettings, drifting, followsTimeIf, NO_MEMORY } from '../../engine/service-runtime/declared-settings.ts';
import { kindOf, successorsOf } from '../../engine/service-runtime/registry.ts';
import type { BaseSpec } from '../../engine/service-runtime/service.ts';
import { breakerMemory } from './call-settings.ts';
import { obstacles } from './messages.ts';

export const serviceSettings = declareSettings<BaseSpec>({
  kind: {
    memory: 0,
    everyRequest: (kind, spec) =>
      kindOf(spec).fastForward === undefined ? obstacles.kindWithoutFastForward(spec.name, kind) : undefined,
    neverIdle: (kind, spec) => (kindOf(spec).idle === undefined ? obstacles.busyKind(spec.name, kind) : undefined),
  },
  limits: {
    memory(limits, spec, { system }) {
      const forEver = followsTimeIf(limitsRemember(spec, system));
      return forEver || (limits.circuitBreaker ? breakerMemory(limits.circuitBreaker) : 0);
    },
    drift: (_, spec, { system }) => limitsRemember(spec, system),
    neverIdle(_, spec, { system: { services } }) {
      // The limits of a store apply only to the calls of services, and not to probes.
      const isCalled = services.some((caller) => successorsOf(caller, services).includes(spec.name));
      return kindOf(spec).callable?.keyed && !isCalled ? undefined : obstacles.limited(spec.name);
    },
  },
  callersLag: { memory: (lag) => lag, neverIdle: (_, { name }) => obstacles.routed(name) },
  // Callers connect to the name, and what their connections remember depends on all of them.
  name: {
    ...drifting((_, spec, { system }) => connectionsRemember(spec, system)),
    neverIdle: (_, spec, { system }) => connectionsRemember(spec, system),
  },
  endpoints: NO_MEMORY,
  role: NO_MEMORY,
});
