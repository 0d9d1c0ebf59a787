/** Raft's own rules (§5.2 and §5.4 of the paper). Each lab supplies one, and has the other as its solution. */
import type { Entry, Leader, LogEnd, VoteRequest, Voter } from './raft.ts';

export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
  if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;
  return candidate.lastLogIndex >= voter.lastLogIndex;
}

export function grantVote(me: Voter, request: VoteRequest): boolean {
  return request.term === me.term && me.votedFor === null && isUpToDate(request, me);
}

export function isCommitted(entry: Entry, leader: Leader): boolean {
  const copies = 1 + leader.matchIndex.filter((index) => index >= entry.index).length;
  return entry.term === leader.term && copies > leader.servers / 2;
}
