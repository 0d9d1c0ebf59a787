/** How a caller finds the primary of a store if its client library does not follow the replicas' hints: plain data. */
import type { CallPolicy } from '../../../algorithms/retry/call-policy.ts';
import { HANDSHAKE_MAX } from '../../../algorithms/retry/handshake.ts';
import type { Micros } from '../../../core/time.ts';
import type { CallSpec } from '../egress.ts';
import { type HealthCheckSpec, longestReaction } from '../health-checks/health-checks.ts';
import { allCallsOf, dependenciesOf } from '../registry.ts';
import type { BaseSpec } from '../service.ts';

/** A DNS name that points to the primary. */
export interface PrimaryNameSpec {
  /** How long the caller's resolver keeps an answer. */
  readonly ttl: Micros;
  /** From the promotion of a replica until the name points to it. */
  readonly delay: Micros;
}

export const PROXY_ROLES = ['primary', 'replicas', 'all'] as const;

export type ProxyRole = (typeof PROXY_ROLES)[number];

/** The caller asks each replica for its role, and sends requests in turn to those that have the wanted one. */
export interface StoreProxySpec {
  readonly forwardTo: ProxyRole;
  readonly healthChecks: HealthCheckSpec;
}

export const hasRoute = ({ dns, proxy }: Pick<CallSpec, 'dns' | 'proxy'>): boolean => (dns ?? proxy) !== undefined;

/** Whether handshakes with a silent replica can fill the call's connection pool. A shared connection needs only one. */
export const hasPooledHandshakes = (call: CallPolicy & Pick<CallSpec, 'dns' | 'proxy'>): boolean =>
  hasRoute(call) &&
  call.connections !== undefined &&
  (call.sharedConnection === undefined || call.persistentConnections !== undefined);

const routeLag = ({ dns, proxy }: CallSpec): Micros =>
  dns === undefined ? (proxy === undefined ? 0 : longestReaction(proxy.healthChecks)) : dns.delay + dns.ttl;

const handshakeLag = (call: CallSpec): Micros =>
  hasPooledHandshakes(call) ? Math.min(HANDSHAKE_MAX, call.connectTimeout ?? HANDSHAKE_MAX) : 0;

/** An upper bound on the time that a call takes to follow a new primary. */
const lagOf = (call: CallSpec): Micros => routeLag(call) + handshakeLag(call);

/** The services, with `callersLag` at those that are called through a name or a proxy. */
export function withCallersLag<Spec extends BaseSpec>(services: readonly Spec[]): Spec[] {
  const routed = services.flatMap((service) => allCallsOf(service)).filter(hasRoute);
  return services.map((spec) => {
    const lags = routed.filter(({ target }) => target === spec.name).map(lagOf);
    return lags.length === 0 ? spec : { ...spec, callersLag: Math.max(...lags) };
  });
}

/** Whether the service is a load balancer in front of a store, or in front of such a load balancer. It passes on reads and writes. */
export function forwardsToStore(name: string, services: readonly BaseSpec[]): boolean {
  const spec = services.find((each) => each.name === name);
  if (spec?.role !== 'load-balancer') return false;
  return dependenciesOf(spec).some(({ proxy, target }) => proxy !== undefined || forwardsToStore(target, services));
}

/** The service that answers the requests to `name`: that service itself, or the one behind a chain of load balancers. */
export function backendOf(name: string, services: readonly BaseSpec[]): string {
  const spec = services.find((each) => each.name === name);
  const calls = spec?.role === 'load-balancer' ? dependenciesOf(spec) : [];
  return calls.length === 1 ? backendOf(calls[0].target, services) : name;
}
