/**
 * Quorums, counted in votes. Phase 1 and phase 2 may need different numbers of them, as long as any two quorums of different
 * phases have a member in common: |Q1| + |Q2| > n (Howard, Malkhi and Spiegelman, "Flexible Paxos", OPODIS 2016, §5).
 * Nothing else is required: two quorums of phase 1 need not intersect.
 *
 * The sizes that were set are meant for the cluster as it boots. When the membership changes, phase 2 keeps its size (it
 * is what every command waits for), at most all votes, and phase 1 has the size that was set or what then is necessary.
 */
import type { ProcessId } from '../../environment.ts';
import type { Membership } from '../../protocol-event.ts';
import { votesOf, votesOfAll } from '../votes.ts';

export interface QuorumSizes {
  /** 0 stands for a majority. */
  readonly phase1Quorum: number;
  readonly phase2Quorum: number;
}

/** The voters and their weights. */
export type Acceptors = Pick<Membership, 'voters' | 'votes'>;

export const majority = (votes: number): number => Math.floor(votes / 2) + 1;

/**
 * The votes, out of `votes`, that must accept a value to choose it. A leader needs as many to confirm its leadership.
 */
export const phase2Size = (votes: number, { phase2Quorum }: QuorumSizes): number =>
  phase2Quorum === 0 ? majority(votes) : Math.min(phase2Quorum, votes);

/** The votes, out of `votes`, that must promise before anything may be proposed. */
export function phase1Size(votes: number, sizes: QuorumSizes): number {
  const wanted = sizes.phase1Quorum === 0 ? majority(votes) : Math.min(sizes.phase1Quorum, votes);
  return Math.max(wanted, votes - phase2Size(votes, sizes) + 1);
}

/** Whether the voters that satisfy `has` are a phase 1 quorum. */
export const isPhase1Quorum = (acceptors: Acceptors, sizes: QuorumSizes, has: (voter: ProcessId) => boolean): boolean =>
  votesWith(acceptors, has) >= phase1Size(votesOfAll(acceptors, acceptors.voters), sizes);

/** Whether the voters that satisfy `has` are a phase 2 quorum. */
export const isPhase2Quorum = (acceptors: Acceptors, sizes: QuorumSizes, has: (voter: ProcessId) => boolean): boolean =>
  votesWith(acceptors, has) >= phase2Size(votesOfAll(acceptors, acceptors.voters), sizes);

/** Voters are counted, never messages. */
export function votesWith(acceptors: Acceptors, has: (voter: ProcessId) => boolean): number {
  const { voters } = acceptors;
  let votes = 0;
  for (let i = 0; i < voters.length; i++) if (has(voters[i])) votes += votesOf(acceptors, voters[i]);
  return votes;
}

/** The largest value that a quorum of phase 2 has reached. */
export function phase2Value(acceptors: Acceptors, sizes: QuorumSizes, read: (voter: ProcessId) => number): number {
  const values = acceptors.voters.map(read).sort((a, b) => b - a);
  return values.find((value) => isPhase2Quorum(acceptors, sizes, (voter) => read(voter) >= value))!;
}
