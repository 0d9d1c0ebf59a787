/**
 * The checks that etcd makes before it proposes a change of its membership (`strict-reconfig-check`).
 *
 * Source: etcd 3.6, etcdserver/server.go: mayAddMember, mayPromoteMember and mayRemoveMember. A connection counts at once here, whereas
 * etcd wants it to be 5 s old. etcd cannot replace its whole membership, so that change is not checked.
 */
import type { ConsensusStatus, MembershipChange } from '../../../algorithms/consensus/consensus.ts';
import type { ProcessId } from '../../../algorithms/environment.ts';

/** The share of the leader's log that a learner needs for its promotion. */
const READY_SHARE = 0.9;

/** `lastIndexOf` is undefined for a replica that is down or has no connection with the leader. */
export function endangersQuorum(
  change: MembershipChange,
  { membership: { voters, learners }, lastIndex }: Pick<ConsensusStatus, 'membership' | 'lastIndex'>,
  lastIndexOf: (replica: ProcessId) => number | undefined,
): boolean {
  if (change.type === 'replace') return false;
  const { type, process } = change;
  const active = voters.filter((voter) => lastIndexOf(voter) !== undefined);
  if (type === 'remove') return active.includes(process) && active.length - 1 < 1 + Math.floor((voters.length - 1) / 2);
  if (type === 'add-voter' && learners.includes(process)) return (lastIndexOf(process) ?? -1) < READY_SHARE * lastIndex;
  return active.length < voters.length;
}
