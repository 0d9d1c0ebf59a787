/** What stands before and behind the pools of a system: a load balancer, and an external service. */
import type { Draw, Mapping } from './draw.ts';
import { placeService } from './machines.ts';
import { type Constraints, type System, servicesOf } from './system.ts';

/** In front of the last pool. It counts as a pool, which it is compiled to. */
export function addLoadBalancer(draw: Draw, system: System, { redundant }: Constraints): void {
  const backends = servicesOf(system, 'pool').findLast(({ entry }) => entry.kind === 'pool');
  if (backends === undefined) return;
  const size = draw.integer(redundant ? 3 : 1, 3);
  const { nodes, keys } = placeService(draw, system.machines, 'lb', size, false);
  const entry = {
    kind: 'load-balancer',
    ...keys,
    target: backends.name,
    failover: draw.pick(['3s', '10s']),
    healthChecks: draw.maybe(backends.entry.healthChecks === undefined ? 0.5 : 0, () =>
      draw.pick(['none', { every: '2s' }]),
    ),
    balancer: draw.maybe(backends.entry.balancer === undefined ? 0.5 : 0, () => 'least-connections'),
    ...draw.maybe(0.4, () => ({ timeout: '4s', attemptTimeout: '2s', retry: { attempts: 2 } })),
    ...draw.maybe(0.3, () =>
      draw.pick([
        { product: 'haproxy', settings: { inter: '1s', 'option redispatch': true, 'timeout server': '2s' } },
        { product: 'nginx', settings: { proxy_connect_timeout: '1s', proxy_read_timeout: '2s' } },
      ]),
    ),
    ...draw.maybe(0.3, () => ({ serviceTime: '1ms', maxConnections: 200, price: 0.5 })),
  };
  system.services.push({ name: 'lb', kind: 'pool', nodes, entry, hasLeader: false });
}

/** Called last, because faults and maintenance cannot name a service without nodes. It fails only in systems with faults, and unless `harsh` only behind an optional call. */
export function addExternal(draw: Draw, system: System, { harsh }: Constraints): void {
  const callers = servicesOf(system, 'pool').filter(({ entry }) => entry.kind === 'pool');
  if (callers.length === 0) return;
  const required = draw.chance(0.5);
  const failures = {
    availability: '80%',
    meanOutage: '10s',
    errors: '5%',
    outages: draw.maybe(0.5, () => [{ at: draw.seconds(0, 40), for: '20s' }]),
    duringOutage: draw.pick(['error', 'timeout']),
  };
  system.recordings['incidents.csv'] = 'start,end\n5s,15s\n10s,20s\n40s,45s\n';
  const recorded = draw.maybe(0.3, () => ({
    outages: { file: 'incidents.csv', use: draw.pick(['replay', 'fit']) },
  }));
  const entry = {
    kind: 'external',
    latency: draw.pick(['5ms', { uniform: '1ms..20ms' }]),
    ...(harsh || (!required && system.file.faults !== undefined) ? (recorded ?? failures) : {}),
  };
  system.services.push({ name: 'provider', kind: 'external', nodes: [], entry, hasLeader: false });
  const caller = draw.pick(callers).entry;
  const call = { target: 'provider', required, timeout: '100ms', retry: draw.maybe(0.4, () => ({ attempts: 2 })) };
  caller.calls = [...((caller.calls ?? []) as Mapping[]), call];
}
