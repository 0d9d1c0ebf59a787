/** Describes in one line what a replica is waiting for. A failed liveness check prints it. */
import type { ProcessId } from '../../environment.ts';
import type { Membership } from '../../protocol-event.ts';
import { votesOfAll } from '../votes.ts';
import { lastIndex } from './log.ts';
import { currentMembership, isVoter, mayCampaign } from './membership.ts';
import type { Leadership, Raft } from './state.ts';

/** Gives the name of a process. */
type Name = (process: ProcessId) => string;

/** Returns undefined for a replica that is up to date or halted, and so waits only for its next message. */
export function blockedReason(raft: Raft, name: Name = String): string | undefined {
  const { state, environment } = raft;
  const { role, term, leadership, leader, installing, receiving } = state;
  if (state.halted) return undefined;
  if (installing !== undefined) return `its disk: the snapshot up to index ${installing.index}`;
  if (leadership !== undefined) return awaitedByLeader(raft, leadership, name);
  const membership = currentMembership(state);
  if (role === 'candidate' || role === 'pre-candidate') {
    const own = role === 'candidate' && !state.votes.has(environment.self) && isVoter(membership, environment.self);
    if (own) return `its disk: its own vote of term ${term}`;
    const what = role === 'candidate' ? `votes of term ${term}` : `pre-votes for term ${term + 1}`;
    return `${what}: ${gap(membership, name, (voter) => state.votes.get(voter) === true) ?? 'has them'}`;
  }
  if (receiving !== undefined) return `byte ${receiving.offset} of the snapshot up to index ${receiving.index}`;
  if (state.answerDue) return `its disk: entries up to index ${state.matchedIndex}`;
  if (leader === undefined) {
    return mayCampaign(raft)
      ? 'a leader, or its election timeout'
      : 'a leader: this replica is not a voter and cannot start an election';
  }
  const silence = state.lastContact === undefined ? 0 : environment.now() - state.lastContact;
  return silence < raft.options.electionTimeout.min ? undefined : `a message of leader ${name(leader)}`;
}

function awaitedByLeader(raft: Raft, leadership: Leadership, name: Name): string | undefined {
  const { state, environment, options } = raft;
  const { transfer, progress, reads, round } = leadership;
  if (transfer !== undefined) return `${name(transfer.to)}, to which it hands over`;
  const last = lastIndex(state.log);
  const membership = currentMembership(state);
  if (state.commitIndex < last) {
    const index = Math.max(state.commitIndex + 1, Math.min(leadership.noopIndex, last));
    const missing = gap(membership, name, (voter) => (progress.get(voter)?.match ?? 0) >= index);
    return `acknowledgements of index ${index}: ${missing ?? 'has them'}`;
  }
  if (reads.length === 0) {
    // A voter that once answered heartbeats, but none for an election timeout, may have another leader by now.
    const since = environment.now() - options.electionTimeout.min;
    const heardAt = (voter: ProcessId): number => progress.get(voter)?.ackedRoundAt ?? Number.NEGATIVE_INFINITY;
    const isThere = (voter: ProcessId): boolean =>
      voter === environment.self || !Number.isFinite(heardAt(voter)) || heardAt(voter) >= since;
    const missing = gap(membership, name, isThere);
    return missing && `answers to its heartbeats: ${missing}`;
  }
  const missing = gap(membership, name, (voter) => (progress.get(voter)?.ackedRound ?? 0) >= reads[0].round);
  return `answers to heartbeat round ${reads[0].round === 0 ? round + 1 : reads[0].round}: ${missing ?? 'has them'}`;
}

/**
 * Describes which voters have responded towards a majority of each half, and which others could. Undefined if they
 * suffice.
 */
function gap(membership: Membership, name: Name, has: (voter: ProcessId) => boolean): string | undefined {
  const { voters, outgoing } = membership;
  const needs = [voters, outgoing].flatMap((half) => {
    const given = votesOfAll(membership, half.filter(has));
    const needed = Math.floor(votesOfAll(membership, half) / 2) + 1 - given;
    const open = half.filter((voter) => !has(voter));
    const votes = membership.votes === undefined ? '' : ' votes';
    return half.length === 0 || needed <= 0 ? [] : `needs ${needed}${votes} of ${open.map(name).join(', ')}`;
  });
  if (needs.length === 0) return undefined;
  const given = [...new Set([...voters, ...outgoing])].filter(has);
  return `has ${given.length === 0 ? 'none' : given.map(name).join(', ')}; ${needs.join(' and ')}`;
}
