/** What each service needs in order to answer, as plain data. These are necessary conditions: a service may fail although they hold. */
import { consensusProtocols } from '../../algorithms/consensus/registry.ts';
import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { SECOND } from '../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { PoolSpec } from '../../services/pool/pool.ts';
import { votesByNode } from '../../services/replicated-store.ts';
import type { ReplicatedStoreSpec } from '../../services/service.ts';
import { needsOf } from '../../services/store-needs.ts';

export interface StoreNeeds {
  readonly kind: 'store';
  readonly name: string;
  /** Every machine that hosts a replica, and the votes of each. */
  readonly nodes: readonly NodeId[];
  readonly votes: readonly number[];
  /** The votes that must be running and connected. */
  readonly needed: number;
  /** Whether that is enough as well, apart from failovers. */
  readonly isSufficient: boolean;
}

export interface PoolNeeds {
  readonly kind: 'pool';
  readonly name: string;
  readonly nodes: readonly NodeId[];
  /** The share of the clients' steady load that each machine can serve at most. */
  readonly capacities: readonly number[];
  /** The required calls to other services, and the share of the requests that make each. */
  readonly calls: readonly { readonly target: string; readonly share: number }[];
}

export type ServiceNeeds = StoreNeeds | PoolNeeds;

/** Clients call only stores and pools. */
export const serviceNeeds = (scenario: Scenario): ServiceNeeds[] =>
  scenario.services.flatMap((service): ServiceNeeds[] => {
    if (service.kind === 'replicated-store') return [storeNeeds(service, scenario)];
    return service.kind === 'pool' ? [poolNeeds(service, scenario)] : [];
  });

export const replicaNodes = ({ voters, learners, spares, reserves = [] }: ReplicatedStoreSpec): NodeId[] => [
  ...voters,
  ...learners,
  ...spares,
  ...reserves,
];

export function storeNeeds(spec: ReplicatedStoreSpec, { topology }: Scenario): StoreNeeds {
  const { name, voters, options, operations } = spec;
  const nodes = replicaNodes(spec);
  const store = { kind: 'store', name, nodes, votes: nodes.map(() => 1), isSufficient: false } as const;
  if (replicationSchemes.has(spec.consensus)) {
    const { writeQuorums, membersNeeded } = needsOf(spec, topology.nodes);
    return { ...store, needed: writeQuorums?.[0].count ?? membersNeeded?.(voters.length).toServe ?? 1 };
  }
  const changesVoters = operations.some(({ type }) => !KEEPS_VOTERS.has(type));
  if (changesVoters) return { ...store, needed: 1 };
  const votesOf = votesByNode(spec) ?? (() => 1);
  const votes = nodes.map((node) => (voters.includes(node) ? votesOf(node) : 0));
  const all = votes.reduce((sum, each) => sum + each, 0);
  const majority = Math.floor(all / 2) + 1;
  const needed = consensusProtocols.get(spec.consensus)?.slotRule?.(options).quorum(all) ?? majority;
  // With a smaller quorum for writes, an election needs a larger one.
  return { ...store, votes, needed, isSufficient: needed >= majority };
}

const KEEPS_VOTERS: ReadonlySet<string> = new Set(['transfer-leadership', 'restart', 'finalize', 'add-learner']);

function poolNeeds({ name, nodes, calls, serviceTime }: PoolSpec, { clients, topology }: Scenario): PoolNeeds {
  const rates = clients.map((client) => {
    if (client.target !== name || client.kind !== 'open') return 0;
    return client.arrivals.kind === 'poisson' || client.arrivals.kind === 'constant' ? client.arrivals.rate : 0;
  });
  const busyCores = (rates.reduce((sum, rate) => sum + rate, 0) * createDistribution(serviceTime).mean) / SECOND;
  const capacities = nodes.map((node) => {
    const { cores, speed } = topology.nodes[node].machine;
    return (cores * speed) / busyCores;
  });
  // A pool that is overloaded without any fault needs no fault schedule to show it.
  const suffices = capacities.reduce((sum, capacity) => sum + capacity, 0) >= 1;
  return {
    kind: 'pool',
    name,
    nodes,
    capacities: capacities.map((capacity) => (suffices ? Math.min(1, capacity) : 1)),
    calls: calls.filter(({ required }) => required).map(({ target, share }) => ({ target, share })),
  };
}
