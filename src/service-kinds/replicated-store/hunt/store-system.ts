/** The store of a plan, with work that costs no CPU time, and with all checks on. */

import { raft } from '../../../algorithms/consensus/raft/raft.ts';
import { constantSpec } from '../../../core/distributions/distribution.ts';
import { defaultValues, type ParameterValues } from '../../../core/parameters.ts';
import type { NodePlan, Topology } from '../../../engine/cluster/topology.ts';
import { auxiliaryMachineOf } from '../../../engine/service-runtime/registry.ts';
import { APART } from '../../../scenario/compile/compile-machines.ts';
import { defaultService } from '../../../scenario/print/default-values.ts';
import { USUAL_MACHINE } from '../../../search/hunt/draw/draw-options.ts';
import { requiresSteadyLeader, requiresSteadyMembers, timeoutOf } from '../../../search/hunt/draw/protocol-timing.ts';
import { huntedAlgorithm } from '../../../search/hunt/hunted-algorithm.ts';
import type { Plan, PlannedAdminOperation } from '../../../search/hunt/plan.ts';
import { KEEPER, STORE } from '../../../search/hunt/plan.ts';
import {
  clientMachine,
  plannedClients,
  plannedLiveness,
  plannedTopology,
} from '../../../search/hunt/planned-system.ts';
import type { PlannedSystem } from '../../../search/hunt/search-space.ts';
import { storeKind } from '../kind.ts';
import type { ReplicatedStoreSpec, ServiceOperation } from '../store-spec.ts';

/**
 * The Raft store that keeps the configuration of a hunted replication scheme, on the machines after the scheme's. Empty if the plan has no
 * keeper. `options`: the scheme's. A failover of the keeper takes about as long as one of the scheme.
 */
function keeperServices({ keepers, voters, spares }: Plan, options: ParameterValues): ReplicatedStoreSpec[] {
  if (keepers === undefined) return [];
  const heartbeatInterval = Math.ceil(timeoutOf(options).min / 4);
  const electionTimeout = { min: 2 * heartbeatInterval, max: 4 * heartbeatInterval };
  return [
    {
      ...defaultService<ReplicatedStoreSpec>(storeKind),
      name: KEEPER,
      consensus: raft.name,
      options: defaultValues(raft.options, { heartbeatInterval, electionTimeout }),
      voters: Array.from({ length: keepers }, (_, replica) => voters + spares + replica),
      requestCost: constantSpec(0),
      messageCost: constantSpec(0),
    },
  ];
}

export function storeSystem(plan: Plan): PlannedSystem {
  const servers = plan.voters + plan.spares;
  const options = defaultValues(huntedAlgorithm(plan.protocol).options, plan.options);
  const clients = plannedClients(plan);
  const machines = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, i) => from + i);
  const store: ReplicatedStoreSpec = {
    kind: storeKind.name,
    name: STORE,
    consensus: plan.protocol,
    options,
    ...(plan.keepers === undefined ? {} : { configuration: KEEPER }),
    ...machineOf(plan),
    ...(plan.clientLibrary === undefined ? {} : { clientLibrary: plan.clientLibrary }),
    ...(plan.forwarding === undefined ? {} : { forwarding: plan.forwarding }),
    voters: machines(0, plan.voters),
    learners: [],
    spares: machines(plan.voters, servers),
    transport: plan.transport,
    requestCost: constantSpec(0),
    messageCost: constantSpec(0),
    queueLimit: 5000,
    operations: plan.adminOperations.map(toOperation),
  };
  const auxiliary = auxiliaryMachineOf(store);
  const machineCount = servers + (plan.keepers ?? 0);
  const { nodes: plain, links } = plannedTopology(plan, machineCount, clients);
  const nodes = [
    ...plain.map((node): NodePlan => (node.role === 'client' ? { canCrash: true, ...node } : node)),
    ...(auxiliary === undefined
      ? []
      : [clientMachine(plain.length, auxiliary.name, auxiliary.apart ? APART : undefined)]),
  ];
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
      ...plannedLiveness(plan),
    },
  };
}

function machineOf({ stateMachine, machineOptions }: Plan): Pick<ReplicatedStoreSpec, 'stateMachine'> {
  if (machineOptions === undefined) return stateMachine === undefined ? {} : { stateMachine };
  const { name, options } = stateMachine ?? USUAL_MACHINE;
  return { stateMachine: { name, options: { ...options, ...machineOptions } } };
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
