/** Replicated stores, with every protocol and scheme. */

import { clientLibraries } from '../../../src/algorithms/client-library/registry.ts';
import { consensusProtocols } from '../../../src/algorithms/consensus/registry.ts';
import { replicationSchemes } from '../../../src/algorithms/replication/registry.ts';
import { stateMachines } from '../../../src/algorithms/state-machine/registry.ts';
import { type Draw, drawSwitches, type Mapping } from './draw.ts';
import { placeService, takeNodes } from './machines.ts';
import type { Constraints, Service, System } from './system.ts';

export function addStore(draw: Draw, system: System, name: string, constraints: Constraints): Service {
  if (draw.chance(0.15)) return addProduct(draw, system, name, constraints);
  return draw.chance(0.4)
    ? addConsensusStore(draw, system, name, constraints)
    : addSchemeStore(draw, system, name, constraints);
}

/** The timeouts are short enough for a short run. Only etcd changes its leader without losing a write or a request. */
function addProduct(draw: Draw, system: System, name: string, { redundant }: Constraints): Service {
  const client = {
    endpoints: draw.maybe(redundant ? 0 : 0.2, () => 'local'),
    ...draw.maybe(0.4, () => ({ 'dial-keep-alive-time': '10s', 'dial-keep-alive-timeout': '3s' })),
    'require-leader': draw.maybe(0.3, () => true),
  };
  const etcd = { product: 'etcd', settings: { 'heartbeat-interval': 300, 'election-timeout': 1500, ...client } };
  const sentinel = {
    'down-after-milliseconds': 3000,
    'failover-timeout': 4000,
    'min-replicas-to-write': draw.integer(0, 1),
  };
  const patroni = { ttl: 12, loop_wait: 3, retry_timeout: 3, synchronous_mode: draw.chance(0.4) };
  const others = [
    {
      product: 'redis-sentinel',
      settings: sentinel,
      ...draw.maybe(0.3, () => ({ sentinels: 3, sentinelQuorum: 2, sentinelFailoverTimeout: '3s' })),
    },
    { product: 'patroni', settings: { ...patroni, failsafe_mode: draw.chance(0.3) } },
  ];
  return add(draw, system, name, 3, draw.pick(redundant ? [etcd] : [etcd, ...others]), true);
}

/** `single`: one shard with locks, so that other services can keep their state in it. */
export function addConsensusStore(
  draw: Draw,
  system: System,
  name: string,
  { redundant, skippable }: Constraints,
  single = false,
): Service {
  const [consensus, protocol] = draw.pick(consensusProtocols);
  const shards = single || skippable ? undefined : draw.maybe(0.25, () => draw.integer(2, 3));
  const options: Mapping = {
    ...drawSwitches(draw, protocol.options),
    // Fewer heartbeats make a run cheaper, and frequent snapshots bring them into a short run.
    heartbeatInterval: '300ms',
    // A preferred leader takes over during the warm-up.
    leaderPreferenceDelay: '3s',
    ...draw.maybe(0.3, () => ({ snapshotEvery: 50, snapshotKeep: 10 })),
  };
  const entry = {
    consensus,
    options: { ...options, leaderWeights: options.leaderPreference === 'weight' ? '3' : undefined },
    shards,
    strictReconfiguration: draw.maybe(0.15, () => true),
    stateMachine: single ? 'lock-service' : draw.maybe(0.2, () => draw.pick(stateMachines.keys())),
  };
  const store = add(draw, system, name, draw.pick(redundant ? [3, 3, 5] : [1, 2, 3, 3, 3, 4, 5]), entry, true);
  if (draw.chance(0.2)) {
    const [learner, spare] = takeNodes(system.machines, 2, false);
    Object.assign(store.entry, { nodes: undefined, voters: store.nodes, learners: [learner], spares: [spare] });
  }
  return store;
}

function addSchemeStore(draw: Draw, system: System, name: string, constraints: Constraints): Service {
  const [replication, scheme] = draw.pick(replicationSchemes);
  const hasLeader = scheme.configured;
  const options = {
    ...drawSwitches(draw, scheme.options),
    ...draw.maybe('logKept' in scheme.options ? 0.3 : 0, () => ({ snapshotEvery: 50, logKept: 10 })),
    ...('selfFencing' in scheme.options ? drawFailoverSteps(draw, constraints) : {}),
    hintWindow: draw.maybe('hintWindow' in scheme.options ? 0.3 : 0, () => '10s'),
  };
  const keeper = scheme.configured && draw.chance(0.35) ? keeperOf(draw, system, constraints) : undefined;
  const size = draw.pick(hasLeader ? (constraints.redundant ? [3, 3, 4] : [2, 3, 3, 4]) : [3, 4, 6]);
  return add(draw, system, name, size, { replication, options, configuration: keeper?.name }, hasLeader);
}

/** A redundant system promises planned changes that lose no write and hardly a request. */
function drawFailoverSteps(draw: Draw, { redundant }: Constraints): Mapping {
  if (redundant) return { forcedSwitchover: undefined };
  return {
    ...draw.maybe(0.3, () => ({ agreementDelay: { uniform: '0s..1s' }, shutdownDelay: '500ms', promotionDelay: '2s' })),
    ...draw.maybe(0.3, () => ({ selfFencing: false, closedTimeout: '4s', demotionDelay: '5s', demoteAfter: '6s' })),
    minBackups: draw.maybe(0.15, () => 1),
    ...draw.maybe(0.3, () => ({ dropLaggingAfter: '4s', keepSilentFor: '30s' })),
  };
}

/** The store in which other services keep their configuration and their locks. A system has one at most. */
export function keeperOf(draw: Draw, system: System, constraints: Constraints): Service {
  return (
    system.services.find(({ name }) => name === 'keeper') ??
    addConsensusStore(draw, system, 'keeper', constraints, true)
  );
}

function add(draw: Draw, system: System, name: string, size: number, keys: Mapping, hasLeader: boolean): Service {
  const kind = 'replicated-store';
  const { nodes, keys: placement } = placeService(draw, system.machines, name, size, draw.chance(0.25));
  const entry = {
    kind,
    ...placement,
    ...keys,
    transport: draw.maybe(0.25, () => 'datagram'),
    ...draw.maybe(hasLeader ? 0.2 : 0, () => ({ forwarding: true, forwardingTimeout: draw.maybe(0.4, () => '3s') })),
    restartInPlace: draw.maybe(0.1, () => ({ uniform: '1s..5s' })),
    ...draw.maybe(0.1, () => ({
      clientLibrary: draw.pick([...clientLibraries.values()].filter((each) => hasLeader || !each.needsForwarding)).name,
      cpu: { request: '2ms' },
      queueLimit: 50,
    })),
  };
  const service = { name, kind, nodes, entry, hasLeader };
  system.services.push(service);
  return service;
}
