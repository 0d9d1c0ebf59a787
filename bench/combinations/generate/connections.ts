/** Connections that have a state. Only a harsh system has one that can stay with a wrong server for ever, or deadlock. */
import type { Draw, Mapping } from './draw.ts';
import { placeService } from './machines.ts';
import { type Constraints, hasPermissions, type Service, type System } from './system.ts';

const hasOnePrimary = ({ kind, entry }: Service): boolean =>
  kind === 'replicated-store' &&
  entry.shards === undefined &&
  (entry.replication === undefined || entry.replication === 'primary-backup');

const keepsConnections = ({ kind, entry }: Service): boolean =>
  kind === 'pool' && entry.kind !== 'cache' && entry.transport !== 'datagram';

const CHECKS = { every: '1s', unhealthyAfter: 2, healthyAfter: 2, failWhenRefused: true };

/** Called when all calls and clients exist. `keeps`: connections may persist, which rules out the fast-forward. */
export function addConnections(draw: Draw, system: System, { harsh, redundant }: Constraints, keeps: boolean): void {
  const named = (name: unknown): Service | undefined => system.services.find((service) => service.name === name);
  // A name or a proxy loses requests for seconds in every planned change of the leader, which a redundant system must not.
  const isRoutable = (service: Service): boolean => !redundant && hasOnePrimary(service);
  const persistence = ({ hedge }: Mapping): Mapping | undefined =>
    draw.maybe(keeps && hedge === undefined ? 0.4 : 0, () => ({
      count: 1,
      ...draw.pick<Mapping>([{ lifetime: '10s' }, { lifetime: '10s', requests: 5 }, ...(harsh ? [{}] : [])]),
      closeOn: draw.maybe(0.5, () => ['timeout', 'error']),
    }));
  for (const { entry } of system.services.filter((service) => service.entry.kind === 'pool')) {
    if (typeof entry.healthChecks === 'object' && draw.chance(0.3))
      entry.healthChecks = { ...entry.healthChecks, closeConnections: true };
    const calls = (entry.calls ?? []) as Mapping[];
    for (const call of calls) {
      const target = named(call.target);
      if (target === undefined) continue;
      const mayHold = call.maxConnections !== undefined && entry.cache === undefined && target.entry.kind !== 'cache';
      if (keeps && mayHold && draw.chance(0.5)) call.holdConnection = true;
      const isRouted = isRoutable(target) && draw.chance(0.6);
      if (isRouted)
        Object.assign(call, draw.pick([{ dns: { ttl: '3s', delay: '1s' } }, { proxy: { healthChecks: CHECKS } }]));
      if (isRouted) poolHandshakes(draw, call, harsh === true);
      if (isRouted || keepsConnections(target)) call.persistentConnections = persistence(call);
    }
  }
  for (const client of Object.values(system.file.clients as Record<string, Mapping>)) {
    const target = named(client.target);
    if (target !== undefined && keepsConnections(target)) client.persistentConnections = persistence(client);
  }
  const store = system.services.find((service) => service.name === 'db' && isRoutable(service));
  if (store !== undefined && draw.chance(0.4) && !hasPermissions(system))
    addStoreProxy(draw, system, store, persistence({}));
}

/** Without a `connectTimeout`, handshakes can fill the pool for longer than the recovery that most properties allow. */
function poolHandshakes(draw: Draw, call: Mapping, mayLast: boolean): void {
  call.maxConnections ??= draw.maybe(0.5, () => 5);
  if (call.maxConnections !== undefined && (!mayLast || draw.chance(0.5))) call.connectTimeout ??= '3s';
}

/** `mayLast`: a connection may back off for minutes, which rules out the shortcuts and outlasts the recovery that most properties allow. */
export function addSharedConnections(draw: Draw, system: System, mayLast: boolean): void {
  const calls = system.services.flatMap(({ entry }) =>
    entry.kind === 'pool' ? ((entry.calls ?? []) as Mapping[]) : [],
  );
  for (const caller of [...calls, ...Object.values((system.file.clients ?? {}) as Record<string, Mapping>)]) {
    const target = system.services.find(({ name }) => name === caller.target);
    const canShare = target !== undefined && (keepsConnections(target) || target.kind === 'replicated-store');
    if (canShare && draw.chance(0.15)) caller.sharedConnection = mayLast && draw.chance(0.5) ? {} : { timeout: '5s' };
  }
}

/** It has users of its own, and nodes that no fault names. */
function addStoreProxy(draw: Draw, system: System, store: Service, persistentConnections: Mapping | undefined): void {
  const { nodes, keys } = placeService(draw, system.machines, 'proxy', 3, false);
  const readsAnywhere = (store.entry.options as Mapping | undefined)?.reads === 'any';
  const entry = {
    kind: 'load-balancer',
    ...keys,
    target: store.name,
    failover: '3s',
    persistentConnections,
    ...draw.pick<Mapping>([
      { healthChecks: { ...CHECKS, closeConnections: draw.chance(0.5) }, forwardTo: readsAnywhere ? 'all' : 'primary' },
      { product: 'haproxy', settings: { inter: '1s', 'on-marked-down': 'shutdown-sessions' } },
    ]),
  };
  system.services.push({ name: 'proxy', kind: 'pool', nodes, entry, hasLeader: false });
  (system.file.clients as Mapping)['proxy-users'] = { target: 'proxy', arrivals: { poisson: '2/s' }, timeout: '5s' };
}
