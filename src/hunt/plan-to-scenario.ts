/**
 * A plan as the scenario that it is shorthand for: all machines in one zone, perfect clocks, work that costs no CPU time,
 * a scripted client per caller, everything that can be checked checked. What `fivenines run` replays.
 *
 * Healing is three things: `heal: all`, the isolation of those who stay cut off, and a client that calls from then on.
 */

import type { LinkSpec, NodePlan, Topology } from '../cluster/topology.ts';
import { constantSpec, type DistributionSpec } from '../core/distributions/distribution.ts';
import { defaultValues, type Range } from '../core/parameters.ts';
import { MILLISECOND, type Micros } from '../core/time.ts';
import type { FaultSpec } from '../faults/fault.ts';
import { withDefaults } from '../faults/parameter-values.ts';
import { faultKinds } from '../faults/registry.ts';
import { isCacheHunt } from '../kinds/cache/hunt/cache-protocol.ts';
import { asCacheClient, cacheServices } from '../kinds/cache/hunt/cache-services.ts';
import { membershipKind } from '../kinds/membership/kind.ts';
import type { MembershipSpec } from '../kinds/membership/membership.ts';
import { storeKind } from '../kinds/replicated-store/kind.ts';
import type { ReplicatedStoreSpec, ServiceOperation } from '../kinds/replicated-store/store-spec.ts';
import { type PlannedRanges, RANGE_KEYS } from '../kinds/sharded-store/hunt/range-plan.ts';
import { shardedService } from '../kinds/sharded-store/hunt/sharded-service.ts';
import { lockServices } from '../kinds/worker-group/hunt/lock-services.ts';
import { APART } from '../scenario/compile/compile-machines.ts';
import { mixOfScript } from '../scenario/compile/compile-script.ts';
import { defaultScenario, defaultService } from '../scenario/print/default-values.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { auxiliaryMachineOf } from '../services/registry.ts';
import type { VerifySpec } from '../verify/verify-spec.ts';
import type { ClientSpec, ScriptedOperation } from '../workload/client.ts';
import { USUAL_MACHINE } from './draw/draw-options.ts';
import { requiresSteadyLeader, requiresSteadyMembers, upToTenth } from './draw/protocol-timing.ts';
import { huntedAlgorithm, isDetector, isElection } from './hunted-algorithm.ts';
import { keeperServices } from './keeper-service.ts';
import {
  FIRST_CLIENT_MACHINE,
  type Healing,
  KEEPER,
  MEMBERS,
  type Plan,
  type PlannedAdminOperation,
  type PlannedFault,
  type PlannedOperation,
  STORE,
} from './plan.ts';
import { machineNames } from './shrink/machine-names.ts';

/** Calls after the healing, and does nothing else. */
export const HEALED_CLIENT = 'healed';

const ZONE = 'a';
const HEALED_KEY = 'healed';
const HEALED_CALLS = 5;
const VALUE_BYTES = 50;
/** High enough that a client times out first: an attempt takes longer than the shortest pause. */
const ATTEMPTS = 10_000;
const BACKOFF: Range = { min: 10 * MILLISECOND, max: 200 * MILLISECOND };
const SHORTEST_ATTEMPT = 200 * MILLISECOND;
/** Requests and answers that fit into an attempt, with what replicas say to each other in between. */
const TRIPS_PER_ATTEMPT = 6;
const ATTEMPTS_PER_CALL = 6;

export function planToScenario(plan: Plan): Scenario {
  const { name, faults } = {
    name: `${plan.protocol} ${plan.seed}`,
    faults: [...faultsWithTargets(plan), ...faultsOfHealing(plan)],
  };
  const run = { name, description: '', sha256: '', duration: plan.duration, warmup: 0, runs: 1, seed: plan.seed };
  const cast = castOf(plan);
  // A hunt skips no time, so the replay must not. Scripted clients prevent skipping by themselves.
  const skipping = cast.clients.length === 0 ? ({ skipIdle: false } as const) : {};
  return { faults: faults.map(toFault), expect: [], ...run, ...cast, ...skipping };
}

/** A client without calls has no machine. Mutation and shrinking can remove its calls and keep its faults. */
const faultsWithTargets = ({ faults, operations }: Plan): readonly PlannedFault[] =>
  operations.some(({ client }) => client === 0)
    ? faults
    : faults.filter(({ groups }) => !groups.includes(FIRST_CLIENT_MACHINE));

type Cast = Pick<Scenario, 'topology' | 'services' | 'clients' | 'verify'>;

function castOf(plan: Plan): Cast {
  if (plan.ranges !== undefined) return shardedStoreOf(plan, plan.ranges);
  if (isElection(plan.protocol)) return workersOf(plan);
  if (isCacheHunt(plan.protocol)) return cacheOf(plan);
  return isDetector(plan.protocol) ? membersOf(plan) : storeOf(plan);
}

function shardedStoreOf(plan: Plan, ranges: PlannedRanges): Cast {
  const store = shardedService(plan, ranges);
  const clients = clientsOf(plan);
  const nodes = [
    ...store.nodes.map((id) => server(id, plan.fsync)),
    ...clients.map(({ name }, index) => clientMachine(store.nodes.length + index, name)),
  ];
  return {
    topology: { nodes, links: linksOf(plan.latency) },
    services: [store],
    clients,
    verify: { logs: false, linearizability: true, ...livenessOf(plan) },
  };
}

function cacheOf(plan: Plan): Cast {
  const clients = clientsOf(plan).map(asCacheClient);
  const servers = Array.from({ length: plan.voters }, (_, id) => server(id, { min: 0, max: 0 }));
  const nodes = [...servers, ...clients.map(({ name }, index) => clientMachine(servers.length + index, name))];
  return {
    topology: { nodes, links: linksOf(plan.latency) },
    services: cacheServices(plan),
    clients,
    verify: { logs: true, linearizability: false },
  };
}

function workersOf(plan: Plan): Cast {
  const [store, workers] = lockServices(plan);
  const servers = [...workers.nodes, ...store.voters].map((id) => server(id, plan.fsync));
  const storage = [auxiliaryMachineOf(workers) ?? []].flat().map(({ name }) => clientMachine(servers.length, name));
  return {
    topology: { nodes: [...servers, ...storage], links: linksOf(plan.latency) },
    services: [store, workers],
    clients: [],
    verify: {
      ...defaultScenario().verify,
      oneLeader: true,
      ...(plan.healing && { steadyLeader: true }),
      ...livenessOf(plan),
    },
  };
}

function membersOf(plan: Plan): Cast {
  // Nothing is on disks.
  const { disk } = defaultScenario().topology.nodes[0].machine;
  const nodes = Array.from({ length: plan.voters }, (_, id): NodePlan => {
    const node = server(id, plan.fsync);
    return { ...node, machine: { ...node.machine, disk } };
  });
  const members: MembershipSpec = {
    ...defaultService<MembershipSpec>(membershipKind),
    name: MEMBERS,
    nodes: nodes.map(({ id }) => id),
    detector: plan.protocol,
    options: defaultValues(huntedAlgorithm(plan.protocol).options, plan.options),
    transport: plan.transport,
  };
  return {
    topology: { nodes, links: linksOf(plan.latency) },
    services: [members],
    clients: [],
    verify: { ...defaultScenario().verify, ...livenessOf(plan) },
  };
}

function storeOf(plan: Plan): Cast {
  const servers = plan.voters + plan.spares;
  const options = defaultValues(huntedAlgorithm(plan.protocol).options, plan.options);
  const clients = clientsOf(plan);
  const machines = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, i) => from + i);
  const store: ReplicatedStoreSpec = {
    kind: storeKind.name,
    name: STORE,
    consensus: plan.protocol,
    options,
    ...(plan.keepers === undefined ? {} : { configuration: KEEPER }),
    ...machineOf(plan),
    ...(plan.clientLibrary === undefined ? {} : { clientLibrary: plan.clientLibrary }),
    voters: machines(0, plan.voters),
    learners: [],
    spares: machines(plan.voters, servers),
    transport: plan.transport,
    requestCost: constantSpec(0),
    messageCost: constantSpec(0),
    queueLimit: 5000,
    operations: plan.orders.map(toOperation),
  };
  const auxiliary = auxiliaryMachineOf(store);
  const machineCount = servers + (plan.keepers ?? 0);
  const nodes = [
    ...Array.from({ length: machineCount }, (_, id) => server(id, plan.fsync)),
    ...clients.map(({ name }, index): NodePlan => ({ canCrash: true, ...clientMachine(machineCount + index, name) })),
    ...(auxiliary === undefined
      ? []
      : [clientMachine(machineCount + clients.length, auxiliary.name, auxiliary.apart ? APART : ZONE)]),
  ];
  const links = linksOf(plan.latency);
  // A scenario file puts the configuration service in a zone of its own.
  const topology: Topology = { nodes, links: auxiliary?.apart ? { ...links, crossZone: links.sameZone } : links };
  return {
    topology,
    services: [store, ...keeperServices(plan, options)],
    clients,
    verify: {
      logs: true,
      linearizability: true,
      ...(requiresSteadyLeader(options, plan) || requiresSteadyMembers(options, plan) ? { steadyLeader: true } : {}),
      ...livenessOf(plan),
    },
  };
}

function machineOf({ stateMachine, machineOptions }: Plan): Pick<ReplicatedStoreSpec, 'stateMachine'> {
  if (machineOptions === undefined) return stateMachine === undefined ? {} : { stateMachine };
  const { name, options } = stateMachine ?? USUAL_MACHINE;
  return { stateMachine: { name, options: { ...options, ...machineOptions } } };
}

/** A run that was cut short once its property had broken may end before liveness is due. */
function livenessOf({ healing, duration }: Plan): Pick<VerifySpec, 'liveness'> {
  if (healing === undefined || healing.at + healing.within > duration) return {};
  return { liveness: { after: healing.at, within: healing.within } };
}

const between = ({ min, max }: Range): DistributionSpec =>
  min === max ? constantSpec(min) : { kind: 'uniform', min, max };

const server = (id: number, fsync: Range): NodePlan => ({
  id,
  name: `n${id + 1}`,
  role: 'server',
  region: 'r',
  zone: ZONE,
  rack: `${ZONE}/r1`,
  machine: {
    cores: 1,
    speed: 1,
    disk: {
      write: constantSpec(0),
      fsync: between(fsync),
      bandwidth: Number.POSITIVE_INFINITY,
      capacity: Number.POSITIVE_INFINITY,
      groupCommit: true,
    },
    clock: { offset: constantSpec(0), drift: 0 },
  },
});

const clientMachine = (id: number, client: string, zone = ZONE): NodePlan => ({
  ...server(id, { min: 0, max: 0 }),
  name: `${client}@${zone}`,
  role: 'client',
  zone,
  rack: `${zone}/@clients`,
});

function linksOf(latency: Range): Topology['links'] {
  const link: LinkSpec = {
    latency: between(latency),
    loss: 0,
    duplicate: 0,
    reorder: 0,
    bandwidth: Number.POSITIVE_INFINITY,
  };
  const sameNode = { ...link, latency: constantSpec(0) };
  // There is one zone: what is said of other links would have no effect.
  const { crossZone, crossRegion } = defaultScenario().topology.links;
  return { sameNode, sameRack: link, sameZone: link, crossZone, crossRegion, regionPairs: {} };
}

function toOperation({ type, nodes, version, ...when }: PlannedAdminOperation): ServiceOperation {
  if (type === 'restart') return { type, ...when, node: nodes[0], ...(version === undefined ? {} : { version }) };
  if (type === 'finalize') {
    if (version === undefined) throw new RangeError('the admin operation finalize needs a version');
    return { ...when, type, version };
  }
  if (type === 'split' || type === 'merge' || type === 'move' || type === 'join' || type === 'drain') {
    throw new RangeError(`only a sharded store has the admin operation ${type}`);
  }
  return type === 'replace' ? { type, ...when, voters: nodes, learners: [] } : { type, ...when, node: nodes[0] };
}

/** The clients in order of their numbers, without those that make no calls. */
function clientsOf(plan: Plan): ClientSpec[] {
  const callers = [...new Set(plan.operations.map(({ client }) => client))].sort((a, b) => a - b);
  const attempt = Math.max(SHORTEST_ATTEMPT, TRIPS_PER_ATTEMPT * plan.latency.max);
  const scripted = callers.map((caller) =>
    scriptedClient(
      `c${caller + 1}`,
      plan.operations.filter(({ client }) => client === caller).map(toCall),
      ATTEMPTS_PER_CALL * attempt,
      attempt,
      plan.backoff,
    ),
  );
  // It never gives up, so it waits for disks as well: its attempts would fill the log faster than they empty it.
  const healedTimeout = Math.max(attempt, TRIPS_PER_ATTEMPT * plan.fsync.max);
  if (plan.healing === undefined) return scripted;
  return [...scripted, (plan.ranges === undefined ? healedClient : healedRangeClient)(plan.healing, healedTimeout)];
}

const toCall = ({ at, f, key, via }: PlannedOperation): ScriptedOperation => ({
  at,
  f,
  key,
  ...(via === undefined ? {} : { via }),
});

const healedClient = ({ at, within, first = 'write' }: Healing, attempt: Micros): ClientSpec => {
  const step = upToTenth(within / (2 * HEALED_CALLS));
  const calls = Array.from({ length: HEALED_CALLS }, (_, i): ScriptedOperation => {
    // As a rule the first two are all that it takes, and the cluster idles between them.
    return { at: at + (i === 1 ? upToTenth(step / 4) : i * step), f: i % 2 === 0 ? first : 'read', key: HEALED_KEY };
  });
  return scriptedClient(HEALED_CLIENT, calls, within, attempt);
};

/** Reads every key, since each may be in another range, and then writes it. */
function healedRangeClient({ at, within }: Healing, attempt: Micros): ClientSpec {
  const calls = (f: 'read' | 'write', time: Micros) => RANGE_KEYS.map((key) => ({ at: time, f, key }));
  return scriptedClient(HEALED_CLIENT, [...calls('read', at), ...calls('write', at + attempt)], within, attempt);
}

const scriptedClient = (
  name: string,
  operations: readonly ScriptedOperation[],
  timeout: Micros,
  attemptTimeout: Micros,
  backoff = BACKOFF,
): ClientSpec => ({
  name,
  target: STORE,
  zones: [ZONE],
  timeout,
  attemptTimeout: Math.min(attemptTimeout, timeout),
  retry: {
    attempts: ATTEMPTS,
    backoff,
    budget: Number.POSITIVE_INFINITY,
  },
  valueBytes: VALUE_BYTES,
  kind: 'scripted',
  keys: { kind: 'uniform', count: 1 },
  mix: mixOfScript(operations),
  users: operations.length,
  operations,
});

function faultsOfHealing({ healing, voters, spares }: Plan): PlannedFault[] {
  if (healing === undefined) return [];
  const { at, without, deaf = false } = healing;
  const heal: PlannedFault = { kind: 'heal', groups: [], at, parameters: { fault: 'all' } };
  if (without.length === 0) return [heal];
  const others = Array.from({ length: voters + spares }, (_, machine) => machine).filter((id) => !without.includes(id));
  // If all machines are cut off, no machine is left to receive from them.
  const cut =
    deaf && others.length > 0
      ? { kind: 'one-way-partition', groups: [machineNames(others), machineNames(without)] }
      : { kind: 'isolate', groups: [machineNames(without)] };
  return [heal, { at, ...cut, parameters: {} }];
}

function toFault({ kind, groups, at, for: length, parameters }: PlannedFault, index: number): FaultSpec {
  const known = faultKinds.get(kind);
  if (known === undefined) throw new RangeError(`unknown kind of fault: ${kind}`);
  return {
    name: `${kind}#${index + 1}`,
    kind,
    targets: groups,
    schedule: { type: 'at', times: [at] },
    ...(length === undefined ? {} : { length: constantSpec(length) }),
    parameters: withDefaults(kind, known.parameters, parameters),
  };
}
