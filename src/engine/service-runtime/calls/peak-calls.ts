/** Upper bounds on the load of services, which show by arithmetic that a limit cannot be reached. */

import type { CallPolicy } from '../../../algorithms/retry/call-policy.ts';
import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import { SECOND } from '../../../core/time.ts';
import type { ArrivalSpec, ClientSpec } from '../../workload/client.ts';
import type { CallSpec } from '../egress.ts';
import type { SystemSpec } from '../service-kind.ts';
import { callFlow, totalOf } from './call-flow.ts';
import { readinessClients } from './readiness-calls.ts';

function peakArrivals(arrivals: ArrivalSpec): number {
  if (arrivals.kind === 'diurnal') return arrivals.high;
  if (arrivals.kind === 'rates') return arrivals.steps.reduce((most, { rate }) => Math.max(most, rate), 0);
  return arrivals.kind === 'timestamps' ? arrivals.times.length : arrivals.rate;
}

function peakRequests(client: ClientSpec): number {
  if (client.kind === 'open') return peakArrivals(client.arrivals);
  if (client.kind === 'probe') return (client.zones.length * SECOND) / client.every;
  if (client.kind === 'scripted') return client.operations.length;
  return (client.concurrency * SECOND) / Math.max(1, createDistribution(client.think).mean);
}

/**
 * The calls per second to a service if all clients are at their peak, every fallback is called and no cache has an answer. `attemptsOf`:
 * how often a caller makes each call.
 */
export function peakCalls(
  { services, clients }: Pick<SystemSpec, 'services' | 'clients'>,
  service: string,
  attemptsOf: (policy: CallPolicy) => number = () => 1,
): number {
  return [...clients, ...readinessClients({ services, clients }, 'peak')].reduce((sum, client) => {
    // The `path` of a probe overrides the shares.
    const weigh = (call: CallSpec): number =>
      (client.kind === 'probe' ? 1 : call.share) * (call.fanOut?.count ?? 1) * attemptsOf(call);
    return (
      sum + totalOf(callFlow(services, [client], () => peakRequests(client) * attemptsOf(client), weigh).get(service))
    );
  }, 0);
}
