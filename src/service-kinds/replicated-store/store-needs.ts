/** What a store needs in order to serve, by node. Consensus needs a majority of the votes; each replication scheme has its own rule. */
import { sentinelsNeeded } from '../../algorithms/replication/configuration/sentinel-election.ts';
import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import type {
  FailureDomains,
  LateWriteQuorums,
  MembersNeeded,
  WriteQuorum,
} from '../../algorithms/replication/replication.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import { votesByNode } from './replicated-store.ts';
import type { ReplicatedStoreSpec } from './store-spec.ts';

export interface ServingRule {
  /** A store without a leader: every key can be written if `count` nodes of each of these groups are reached. */
  readonly writeQuorums?: readonly { readonly among: readonly NodeId[]; readonly count: number }[];
  /** See `ReplicationScheme.lateWriteQuorums`; by node. */
  readonly lateWriteQuorums?: LateWriteQuorums;
  /** A store with a leader that needs no majority, by its current number of members. */
  readonly membersNeeded?: (members: number) => MembersNeeded;
  /** The groups of nodes that keep the same keys, where not every node keeps every key. */
  readonly replicaSets?: readonly (readonly NodeId[])[];
}

const ONE_MEMBER: MembersNeeded = { toServe: 1, toFailOver: 1 };

/** `places`: by node id. The result is empty for a store that needs a majority. */
export function needsOf(
  { consensus, options, voters }: ReplicatedStoreSpec,
  places: readonly FailureDomains[],
): ServingRule {
  const scheme = replicationSchemes.get(consensus);
  if (scheme === undefined) return {};
  if (scheme.writesNeed === undefined) {
    if (scheme.membersNeeded === undefined && !scheme.configured) return {};
    return { membersNeeded: (members) => scheme.membersNeeded?.(options, members) ?? ONE_MEMBER };
  }
  const domains = voters.map((node) => places[node]);
  const nodesAt = (positions: readonly number[]): NodeId[] => positions.map((position) => voters[position]);
  const byNode = ({ among, count }: WriteQuorum): WriteQuorum => ({ among: nodesAt(among), count });
  const quorums = scheme.writeQuorums?.(options, domains).map(byNode);
  const late = scheme.lateWriteQuorums?.(options, domains);
  return {
    writeQuorums: quorums ?? [{ among: voters, count: scheme.writesNeed(options, voters.length) }],
    lateWriteQuorums: late && { after: late.after, quorums: late.quorums.map(byNode) },
    replicaSets: scheme.replicaSets?.(options, domains).map(nodesAt),
  };
}

/** The Sentinels that a failover needs. Undefined for a store without any. */
export const sentinelNeedsOf = ({ sentinels }: ReplicatedStoreSpec): WriteQuorum | undefined =>
  sentinels && { among: sentinels.nodes, count: sentinelsNeeded(sentinels.nodes.length, sentinels.quorum) };

/** Returns a test of whether the running nodes are enough for the store to write every key, whichever of them has led. */
export function enoughRunning(
  spec: ReplicatedStoreSpec,
  places: readonly FailureDomains[],
): (isRunning: (node: NodeId) => boolean) => boolean {
  const { voters } = spec;
  const { writeQuorums, membersNeeded } = needsOf(spec, places);
  if (writeQuorums !== undefined) {
    return (isRunning) => writeQuorums.every(({ among, count }) => among.filter(isRunning).length >= count);
  }
  if (membersNeeded !== undefined) {
    const { toServe, toFailOver } = membersNeeded(voters.length);
    return (isRunning) => voters.filter(isRunning).length >= Math.max(toServe, toFailOver);
  }
  const votesOf = votesByNode(spec) ?? (() => 1);
  const votes = (nodes: readonly NodeId[]): number => nodes.reduce((sum, node) => sum + votesOf(node), 0);
  return (isRunning) => 2 * votes(voters.filter(isRunning)) > votes(voters);
}
