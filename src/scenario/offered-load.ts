/** The load that clients offer, and the part of it that reaches each service. */
import { createDistribution } from '../core/distributions/create-distribution.ts';
import { SECOND } from '../core/time.ts';
import { callsPerRequest } from '../engine/service-runtime/calls/call-entries.ts';
import { callFlow, type EndpointLoad, totalOf } from '../engine/service-runtime/calls/call-flow.ts';
import { kindOf } from '../engine/service-runtime/registry.ts';
import type { ServiceSpec } from '../engine/service-runtime/service.ts';
import type { ArrivalSpec, ClientSpec } from '../engine/workload/client.ts';
import { meanRate } from './compile/mean-rate.ts';

/**
 * A client's requests per second over all its machines, to an order of magnitude. A recorded rate counts at its peak,
 * and individually listed requests count as 0.
 */
export const arrivalRate = (arrivals: ArrivalSpec): number =>
  arrivals.kind === 'rates'
    ? arrivals.steps.reduce((highest, { rate }) => Math.max(highest, rate), 0)
    : meanRate(arrivals);

export const requestRate = (client: ClientSpec): number => {
  switch (client.kind) {
    case 'probe':
      return (client.zones.length * SECOND) / client.every;
    case 'closed': {
      // Assume at least a millisecond per call. Otherwise, clients without think time would have an infinite rate.
      const cycle = createDistribution(client.think).mean + 1_000;
      return (client.concurrency * SECOND) / cycle;
    }
    case 'scripted':
      return 0;
    case 'open':
      return arrivalRate(client.arrivals);
  }
};

/** A fallback adds no load while nothing fails, but its target does not count as uncalled. */
const FALLBACK_SHARE = 1e-6;

/**
 * The load that reaches each service, by name, including the calls that pools make. `of` gives a client's load, and the
 * result has the same unit. It assumes no rejections and no retries. A cycle of calls is followed once.
 */
export const offeredByEndpoint = (
  services: readonly ServiceSpec[],
  clients: readonly ClientSpec[],
  of: (client: ClientSpec) => number,
  isSynchronous = false,
): ReadonlyMap<string, EndpointLoad> =>
  callFlow(
    services,
    clients,
    of,
    (call, service) => {
      const made = call.isFallback ? FALLBACK_SHARE * call.share : callsPerRequest(call);
      return made * (kindOf(service).missShare?.(service, call, clients) ?? 1);
    },
    isSynchronous,
  );

/** As `offeredByEndpoint`, over all endpoints. */
export const offered = (...of: Parameters<typeof offeredByEndpoint>): ReadonlyMap<string, number> =>
  new Map([...offeredByEndpoint(...of)].map(([name, load]) => [name, totalOf(load)]));
