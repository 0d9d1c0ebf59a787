/** Describes the stores, membership groups and worker groups of a scenario to the invariants. */
import { consensusProtocols } from '../../../algorithms/consensus/registry.ts';
import { detectionAlgorithms } from '../../../algorithms/detection/registry.ts';
import { electionRecipes } from '../../../algorithms/election/registry.ts';
import { replicationSchemes } from '../../../algorithms/replication/registry.ts';
import type { ReplicationScheme } from '../../../algorithms/replication/replication.ts';
import { keyValue } from '../../../algorithms/state-machine/key-value.ts';
import { stateMachines } from '../../../algorithms/state-machine/registry.ts';
import { linkBetween } from '../../../cluster/network/link.ts';
import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import { defaultValues } from '../../../core/parameters.ts';
import type { Micros } from '../../../core/time.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { MembershipGroup } from '../../../services/detection/member-group.ts';
import { kindOf } from '../../../services/registry.ts';
import type { Simulation } from '../../../simulation/build-simulation.ts';
import { membershipsOf, storesOf } from '../../../simulation/groups.ts';
import type { CheckedDetector, CheckedElection, CheckedKeys, CheckedService } from '../../../verify/checked-service.ts';
import { isMembership, type MembershipSpec } from '../../membership/membership.ts';
import { isWorkerGroup } from '../../worker-group/worker-group.ts';
import { type ReplicatedStore, votesByNode } from '../replicated-store.ts';
import { shardsOf } from '../shards.ts';
import { isStore, type ReplicatedStoreSpec } from '../store-spec.ts';

/** Returns the simulation once it is built. */
type Built = () => Simulation | undefined;

/** A first message on a stream waits for the handshake, and a probe for its answer. */
const TRIPS = 4;

export const checkedStores = (scenario: Scenario, built: Built): CheckedService[] =>
  scenario.services
    .flatMap((spec) => (isStore(spec) ? shardsOf(spec) : (kindOf(spec).innerStore?.(spec) ?? [])))
    .map((spec) => {
      const { name, consensus, options, voters } = spec;
      const scheme = replicationSchemes.get(consensus);
      if (scheme !== undefined) return checkedScheme(scenario, spec, scheme, built);
      const protocol = consensusProtocols.get(consensus);
      const slotRule = protocol?.slotRule?.(options);
      return { name, logs: protocol?.logs ?? 'contiguous', slotRule, voters, votes: votesByNode(spec) };
    });

function checkedScheme(
  scenario: Scenario,
  spec: ReplicatedStoreSpec,
  scheme: ReplicationScheme,
  built: Built,
): CheckedService {
  const { name, options, voters, stateMachine } = spec;
  let found: ReplicatedStore | undefined;
  const store = (): ReplicatedStore | undefined =>
    (found ??= storesOf(built()?.services ?? new Map()).find((each) => each.name === name));
  const type = stateMachines.get(stateMachine?.name ?? keyValue.name);
  const domains = voters.map((node) => scenario.topology.nodes[node]);
  const guarantees = scheme.keyGuarantees?.(options, voters.length);
  const keys: CheckedKeys | undefined = guarantees && {
    ...guarantees,
    ordersByClock: scheme.ordersByClock?.(options) === true,
    heldOn: (node, key) => store()?.left?.(key, node) ?? null,
    homes: (key) => scheme.homes?.(options, domains, key).map((position) => voters[position]) ?? voters,
    wallClock: (node) => store()?.wallClock(node) ?? 0,
  };
  return {
    name,
    voters,
    ...scheme.guarantees(options),
    // Members learn of a configuration late while the store that keeps it has no leader.
    ...(spec.configuration === undefined ? {} : { evictsAfter: undefined }),
    drift: Math.max(...domains.map(({ machine }) => machine.clock.drift)) / 1e6,
    leaderless: scheme.writesNeed !== undefined,
    left: scheme.left && ((key) => store()?.left?.(key) ?? null),
    keys: scheme.left && keys,
    machine: type && { type, options: stateMachine?.options ?? defaultValues(keyValue.options) },
    nodeOfReplica: (process) => store()?.replicas()[store()!.processes.indexOf(process)],
    appliedOn: (node) => store()?.status(node)?.appliedIndex,
  };
}

export const checkedDetectors = (scenario: Scenario, built: Built): CheckedDetector[] =>
  scenario.services.filter(isMembership).flatMap((spec) => {
    const { name, nodes, detector, options, transport } = spec;
    const guarantees = detectionAlgorithms.get(detector)?.guarantees?.(options, nodes.length);
    if (guarantees === undefined || scenario.verify.liveness === undefined) return [];
    let found: MembershipGroup | undefined;
    const group = (): MembershipGroup | undefined =>
      (found ??= membershipsOf(built()?.services ?? new Map()).find((each) => each.name === name));
    return {
      ...{
        name,
        nodes,
        ...guarantees,
        usesStreams: transport === 'stream',
        longestDelay: longestDelay(scenario, spec),
        drift: Math.max(...nodes.map((node) => scenario.topology.nodes[node].machine.clock.drift)) / 1e6,
      },
      nodeOfMember: (process: number) => group()?.nodeOfMember(process),
      memberOn: (node: number) => group()?.memberOn(node),
    };
  });

/** Infinity unless the group has its machines to itself and its links are bounded and lossless. */
function longestDelay({ topology, services }: Scenario, { nodes, messageCost }: MembershipSpec): Micros {
  if (services.length > 1) return Number.POSITIVE_INFINITY;
  const machines = nodes.map((node) => topology.nodes[node]);
  const links = new Set(machines.flatMap((from) => machines.map((to) => linkBetween(topology.links, from, to))));
  const delays = [...links].map(({ latency, loss, bandwidth }) =>
    loss > 0 || Number.isFinite(bandwidth) ? Number.POSITIVE_INFINITY : createDistribution(latency).quantile(1),
  );
  const slowest = Math.min(...machines.map(({ machine }) => machine.speed));
  return TRIPS * (Math.max(...delays) + (nodes.length * createDistribution(messageCost).quantile(1)) / slowest);
}

export const checkedElections = ({ services, topology }: Scenario): CheckedElection[] =>
  services.filter(isWorkerGroup).flatMap(({ name, nodes, election, options }) => {
    const guarantees = electionRecipes.get(election)?.guarantees?.(options);
    const drift = Math.max(...topology.nodes.map(({ machine }) => machine.clock.drift)) / 1e6;
    return guarantees === undefined ? [] : { name, nodes, drift, ...guarantees };
  });
