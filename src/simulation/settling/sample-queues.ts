/** Reads from a finished run what `unsettled-queues.ts` needs. A scenario without a steady state has no samples. */

import { toSeconds } from '../../core/time.ts';
import type { RunResult } from '../../engine/measure/result.ts';
import { totalOf } from '../../engine/service-runtime/calls/call-flow.ts';
import { kindOf, nodesOf } from '../../engine/service-runtime/registry.ts';
import type { ServiceSpec } from '../../engine/service-runtime/service.ts';
import type { ClientSpec } from '../../engine/workload/client.ts';
import { responseTimes } from '../../scenario/compile/check-load.ts';
import { offeredByEndpoint, requestRate } from '../../scenario/offered-load.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { SimulatedKind } from '../simulated-kind.ts';
import type { QueueingKind, QueueSample } from './queue-sample.ts';

export interface SampledQueue extends QueueSample {
  /** The calls that the rates of the scenario give. */
  readonly expectedCalls: number;
}

/** By service. */
export type SampledQueues = Readonly<Record<string, SampledQueue>>;

const queueingOf = (spec: ServiceSpec): QueueingKind | undefined => (kindOf(spec) as SimulatedKind).queueing;

function hasSteadyRate(client: ClientSpec): boolean {
  if (client.kind !== 'open') return client.kind === 'probe';
  const { arrivals } = client;
  if (arrivals.kind === 'rates') return arrivals.steps.every(({ rate }) => rate === arrivals.steps[0].rate);
  return arrivals.kind === 'poisson' || arrivals.kind === 'constant';
}

/** Anything else makes waits that the model of `relaxation.ts` would take for those of a slow queue. */
function hasSteadyState({ clients, services, faults, maintenance, configChanges, backups }: Scenario): boolean {
  const isDisturbed = [faults, maintenance, configChanges, backups].some((events) => events?.length);
  const isSteady = (spec: ServiceSpec): boolean =>
    kindOf(spec).failures?.outages?.(spec) === undefined && queueingOf(spec)?.isSteady(spec) !== false;
  return !isDisturbed && clients.every(hasSteadyRate) && services.every(isSteady);
}

/** Whether the cores of a service do only the work of its requests. Otherwise its capacity is unknown, and it may be overloaded. */
function hasOwnCores(spec: ServiceSpec, { services, security, compression }: Scenario): boolean {
  const own = new Set(nodesOf(spec));
  const isShared = services.some((other) => other !== spec && nodesOf(other).some((node) => own.has(node)));
  return !isShared && security === undefined && compression === undefined;
}

/** Undefined without any sample. */
export function sampleQueues(scenario: Scenario, run: RunResult): SampledQueues | undefined {
  if (!hasSteadyState(scenario)) return undefined;
  const { services, clients, topology, duration } = scenario;
  const offered = offeredByEndpoint(services, clients, requestRate);
  const responseTimeOf = responseTimes(services, topology);
  const hasRandomArrivals = clients.some((client) => client.kind === 'open' && client.arrivals.kind !== 'constant');
  const samples = services.flatMap((spec) => {
    const queueing = queueingOf(spec);
    const byEndpoint = offered.get(spec.name) ?? new Map<string, number>();
    const rate = totalOf(byEndpoint);
    if (queueing === undefined || rate === 0 || !hasOwnCores(spec, scenario)) return [];
    // Without chance, a queue repeats itself from its first requests on.
    if (!hasRandomArrivals && !queueing.hasRandomWork(spec)) return [];
    const endpoints = [...byEndpoint].map(([name, load]) => ({ name, share: load / rate }));
    const sample = queueing.sample(spec, run, { places: topology, endpoints, responseTimeOf });
    return sample === undefined ? [] : [[spec.name, { ...sample, expectedCalls: rate * toSeconds(duration) }] as const];
  });
  return samples.length === 0 ? undefined : Object.fromEntries(samples);
}
