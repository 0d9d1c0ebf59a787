/** The memory of the settings of clients. */
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { toSeconds } from '../../core/time.ts';
import { declareSettings, forEverIf, NO_MEMORY } from '../../engine/service-runtime/declared-settings.ts';
import { kindOf } from '../../engine/service-runtime/registry.ts';
import type { ArrivalSpec, ClientSpec } from '../../engine/workload/client.ts';
import { rateCurveOf } from '../../engine/workload/rate-curve.ts';
import { policySettings } from './call-settings.ts';
import { obstacles } from './messages.ts';

/** If neither phase of on-off arrivals lasts this long on average, a system has no time to become steady. */
const PHASE_SECONDS_MIN = 30;

function whyNoSteadyRate(arrivals: ArrivalSpec, client: string): string | undefined {
  if (arrivals.kind !== 'on-off')
    return rateCurveOf(arrivals) === undefined ? obstacles.unsteadyArrivals(client, arrivals.kind) : undefined;
  const phases = [arrivals.on, arrivals.off].map((spec) => toSeconds(createDistribution(spec).mean));
  return Math.max(...phases) < PHASE_SECONDS_MIN ? obstacles.shortPhases(client) : undefined;
}

export const clientSettings = declareSettings<ClientSpec>({
  ...policySettings,
  kind: NO_MEMORY,
  name: NO_MEMORY,
  target: NO_MEMORY,
  zones: NO_MEMORY,
  endpoints: NO_MEMORY,
  mix: NO_MEMORY,
  writeShare: NO_MEMORY,
  valueBytes: NO_MEMORY,
  users: NO_MEMORY,
  priorities: NO_MEMORY,
  every: NO_MEMORY,
  path: NO_MEMORY,
  think: NO_MEMORY,
  concurrency: {
    memory: 0,
    everyRequest(_, { name, target }, { system }) {
      const spec = system.services.find((service) => service.name === target);
      return spec && kindOf(spec).callable?.keyed ? obstacles.closedLoopOnStore(name) : undefined;
    },
    neverIdle: (_, { name }) => obstacles.closedLoop(name),
  },
  operations: {
    memory: (_, { name }) => ({ forEver: obstacles.scripted(name) }),
    everyRequest: (_, { name }) => obstacles.scripted(name),
    neverIdle: (_, { name }) => obstacles.oneByOne(name),
  },
  arrivals: {
    memory: (arrivals, { name }) =>
      forEverIf(
        'schedule' in arrivals ? obstacles.scheduledLoad(name) : 'source' in arrivals && obstacles.recordedLoad(name),
      ),
    everyRequest: (arrivals, { name }) => whyNoSteadyRate(arrivals, name),
    neverIdle: ({ kind }, { name }) =>
      kind === 'poisson' || kind === 'constant' ? undefined : obstacles.varyingRate(name),
  },
  keys: { memory: ({ kind }, { name }) => forEverIf(kind === 'recorded' && obstacles.recordedLoad(name)) },
});
