/** Manifests say nothing about traffic. These assumptions keep every tier lightly loaded and every timeout far from the latency. */
import {
  alternativesOf,
  type DraftService,
  type InferredCalls,
  isPool,
  MINOR_SHARE,
  minorAmong,
} from './call-graph.ts';

/** Calls that one user request may cause on a service. In a dense graph they would otherwise grow exponentially. */
export const VISITS_MAX = 10;
const REQUESTS_PER_SECOND = 5;
const UTILISATION_MAX = 0.2;
/** A round trip between zones and a write to disk, generously. */
const HOP_SECONDS = 0.005;
/** Timeouts are at least this many times the mean latency. */
const TIMEOUT_FACTOR = 20;

export interface AssumedLoad {
  /** For each entry. */
  readonly requestsPerSecond: number;
  /** Below 1 if one user request would otherwise call `target` more than VISITS_MAX times. */
  shareOf(target: DraftService): number;
  /** At least 1. */
  timeoutSeconds(target: DraftService): number;
}

export const serviceMilliseconds = ({ workload }: DraftService): number => (workload.software === undefined ? 5 : 0.5);

/** The speed of a core. A CPU limit below a whole number of cores is modelled as slower cores. */
export const speedOf = ({ workload: { cpuLimit } }: Pick<DraftService, 'workload'>): number =>
  cpuLimit === undefined ? 1 : Math.max(0.001, Number((cpuLimit / Math.ceil(cpuLimit)).toFixed(3)));

export function assumeLoad({ services, entries }: InferredCalls): AssumedLoad {
  const offered = new Map(services.map((service) => [service, entries.includes(service) ? 1 : 0]));
  const visitsOf = (service: DraftService): number => Math.min(VISITS_MAX, offered.get(service) ?? 0);
  const shareOf = (target: DraftService): number => Math.min(1, VISITS_MAX / (offered.get(target) || 1));
  const partsOf = (caller: DraftService): [DraftService, number][] => {
    const alternatives = alternativesOf(caller);
    const minor = minorAmong(alternatives);
    const even = (1 - minor.length * MINOR_SHARE) / (alternatives.length - minor.length);
    return caller.calls.map((call) => [
      call.target,
      minor.includes(call) ? MINOR_SHARE : alternatives.includes(call) ? even : 1,
    ]);
  };
  for (const caller of services) {
    const messages = caller.consumers.map((each) => [each, 1 / caller.consumers.length] as const);
    for (const [target, part] of [...partsOf(caller), ...messages])
      offered.set(target, (offered.get(target) ?? 0) + visitsOf(caller) * part);
  }
  const workOf = (service: DraftService): number =>
    isPool(service) ? serviceMilliseconds(service) / 1000 / speedOf(service) : 0;
  const latencies = new Map<DraftService, number>();
  for (const service of [...services].reverse()) {
    const called = partsOf(service).map(([target, part]) => part * shareOf(target) * (latencies.get(target) ?? 0));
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
