/** What each service needs in order to answer, as plain data. These are necessary conditions: a service may fail although they hold. */

import { consensusProtocols } from '../../algorithms/consensus/registry.ts';
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { SECOND } from '../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import { isCached } from '../../kinds/cache/miss-share.ts';
import { isExternal } from '../../kinds/external/external.ts';
import type { PoolSpec } from '../../kinds/pool/pool.ts';
import { isPool } from '../../kinds/pool/pool.ts';
import { votesByNode } from '../../kinds/replicated-store/replicated-store.ts';
import { needsOf } from '../../kinds/replicated-store/store-needs.ts';
import type { ReplicatedStoreSpec } from '../../kinds/replicated-store/store-spec.ts';
import { isStore, replicaNodes } from '../../kinds/replicated-store/store-spec.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { CallSpec } from '../../services/egress.ts';

/** `needed` of the votes of these machines must be running and connected. */
export interface VoteQuorum {
  readonly nodes: readonly NodeId[];
  readonly votes: readonly number[];
  readonly needed: number;
}

export interface StoreNeeds {
  readonly kind: 'store';
  readonly name: string;
  /** Every machine that hosts a replica. */
  readonly nodes: readonly NodeId[];
  /** One for each equal part of the key space. */
  readonly quorums: readonly VoteQuorum[];
  /** What replacing a leader needs, if that is more than serving does. */
  readonly failover?: VoteQuorum;
  /** Whether the quorums are enough as well, apart from the time that failovers take. */
  readonly isSufficient: boolean;
}

export interface PoolNeeds {
  readonly kind: 'servers';
  readonly name: string;
  readonly nodes: readonly NodeId[];
  /** The share of the clients' steady load that each machine can serve at most. */
  readonly capacities: readonly number[];
  /** The required calls to other services, and the share of the requests that make each. */
  readonly calls: readonly { readonly target: string; readonly share: number }[];
}

/** An external service needs only to be outside its own outages. */
export interface ExternalNeeds {
  readonly kind: 'outside';
  readonly name: string;
}

export type ServiceNeeds = StoreNeeds | PoolNeeds | ExternalNeeds;

/** The services that clients depend on, directly or through pools. Only these three kinds have a model of their needs. */
export function serviceNeeds(scenario: Scenario, shareOf = ({ share }: CallSpec): number => share): ServiceNeeds[] {
  const called = new Set(scenario.clients.map(({ target }) => target));
  const needs: ServiceNeeds[] = [];
  for (const name of called) {
    const service = scenario.services.find((each) => each.name === name);
    if (service === undefined) continue;
    if (isStore(service)) needs.push(storeNeeds(service, scenario));
    if (isExternal(service)) needs.push({ kind: 'outside', name });
    // Requests may succeed without a look-aside cache, and without the origin of any cache.
    if (!isPool(service) || service.cache?.mode === 'look-aside') continue;
    const pool = poolNeeds(
      {
        ...service,
        calls: service.calls
          .filter((call) => !isCached(service, call))
          .map((call) => ({ ...call, share: shareOf(call) })),
      },
      scenario,
    );
    needs.push(pool);
    for (const { target } of pool.calls) called.add(target);
  }
  return needs;
}

const oneVoteEach = (nodes: readonly NodeId[], needed: number): VoteQuorum => ({
  nodes,
  votes: nodes.map(() => 1),
  needed,
});

function storeNeeds(spec: ReplicatedStoreSpec, { topology }: Scenario): StoreNeeds {
  const { name, voters, options, operations } = spec;
  const nodes = replicaNodes(spec);
  const store = { kind: 'store', name, nodes, isSufficient: false } as const;
  if (operations.some(({ type }) => !KEEPS_VOTERS.has(type))) return { ...store, quorums: [oneVoteEach(nodes, 1)] };
  const { writeQuorums, membersNeeded } = needsOf(spec, topology.nodes);
  if (writeQuorums !== undefined)
    return { ...store, quorums: writeQuorums.map(({ among, count }) => oneVoteEach(among, count)) };
  if (membersNeeded !== undefined) {
    const { toServe, toFailOver } = membersNeeded(voters.length);
    const failover = toFailOver > toServe ? oneVoteEach(voters, toFailOver) : undefined;
    return { ...store, quorums: [oneVoteEach(voters, toServe)], failover };
  }
  const votes = voters.map(votesByNode(spec) ?? (() => 1));
  const all = votes.reduce((sum, each) => sum + each, 0);
  const needed = consensusProtocols.get(spec.consensus)?.slotRule?.(options).quorum(all) ?? Math.floor(all / 2) + 1;
  // The quorum of an election must intersect every quorum of a write.
  const failover = all - needed + 1 > needed ? { nodes: voters, votes, needed: all - needed + 1 } : undefined;
  return { ...store, quorums: [{ nodes: voters, votes, needed }], failover, isSufficient: true };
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
    kind: 'servers',
    name,
    nodes,
    capacities: capacities.map((capacity) => (suffices ? Math.min(1, capacity) : 1)),
    calls: calls.filter(({ required }) => required).map(({ target, share }) => ({ target, share })),
  };
}
