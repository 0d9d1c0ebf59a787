/** Manifests say nothing about traffic. These assumptions keep every tier lightly loaded and every timeout far from the latency. */
import { type DraftService, type InferredCalls, isProxy, isStore } from './call-graph.ts';

/** Calls that one user request may cause on a service. In a dense graph they would otherwise grow exponentially. */
const VISITS_MAX = 3;
const REQUESTS_PER_SECOND = 5;
const UTILISATION_MAX = 0.2;
/** A round trip between zones and a write to disk, generously. */
const HOP_SECONDS = 0.005;
/** Timeouts are at least this many times the mean latency. */
const TIMEOUT_FACTOR = 20;

export interface AssumedLoad {
  /** For each entry. */
  readonly requestsPerSecond: number;
  /** The share of the caller's requests that make the call. */
  shareOf(caller: DraftService, target: DraftService): number;
  /** At least 1. */
  timeoutSeconds(target: DraftService): number;
}

export const serviceMilliseconds = ({ workload }: DraftService): number => (workload.software === undefined ? 5 : 0.5);

/** The speed of a core. A CPU limit below a whole number of cores is modelled as slower cores. */
export const speedOf = ({ workload: { cpuLimit } }: DraftService): number =>
  cpuLimit === undefined ? 1 : Math.max(0.001, Number((cpuLimit / Math.ceil(cpuLimit)).toFixed(3)));

export function assumeLoad({ services, entries }: InferredCalls): AssumedLoad {
  const offered = new Map(services.map((service) => [service, entries.includes(service) ? 1 : 0]));
  const visitsOf = (service: DraftService): number => Math.min(VISITS_MAX, offered.get(service) ?? 0);
  const routed = (caller: DraftService): number => (isProxy(caller) ? 1 / caller.calls.length : 1);
  for (const caller of services) {
    for (const { target } of caller.calls)
      offered.set(target, (offered.get(target) ?? 0) + visitsOf(caller) * routed(caller));
  }
  const shareOf = (caller: DraftService, target: DraftService): number =>
    routed(caller) * Math.min(1, VISITS_MAX / (offered.get(target) || 1));
  const workOf = (service: DraftService): number =>
    isStore(service) ? 0 : serviceMilliseconds(service) / 1000 / speedOf(service);
  const latencies = new Map<DraftService, number>();
  for (const service of [...services].reverse()) {
    const called = service.calls.map(({ target }) => shareOf(service, target) * (latencies.get(target) ?? 0));
    latencies.set(
      service,
      called.reduce((sum, each) => sum + each, HOP_SECONDS + workOf(service)),
    );
  }
  const busiest = Math.max(...services.map((service) => visitsOf(service) * workOf(service)));
  return {
    requestsPerSecond: Number(Math.min(REQUESTS_PER_SECOND, UTILISATION_MAX / busiest).toPrecision(1)),
    shareOf,
    timeoutSeconds: (target) => Math.ceil(TIMEOUT_FACTOR * (latencies.get(target) ?? 0)),
  };
}
