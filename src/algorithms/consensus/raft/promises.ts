/** What Raft's messages promise of the sender's disk (Figure 2, persistent state). A later term releases a replica. */
import type { PromiseOf } from '../../durability.ts';
import { lastIndex, termAt } from './log.ts';
import type { RaftMessage } from './messages.ts';
import type { RaftState } from './state.ts';

const votersAt = ({ configurations }: RaftState, index: number): string => {
  const membership = configurations.findLast((each) => each.index <= index)?.membership;
  return `${membership?.voters} ${membership?.outgoing}`;
};

export const promiseOf: PromiseOf<RaftMessage, RaftState> = (sent, sender, to) => {
  const { term } = sent;
  if (sent.kind === 'raft/request-vote' || (sent.kind === 'raft/vote-response' && sent.granted)) {
    const isVote = (votedFor: number | undefined): boolean =>
      sent.kind === 'raft/request-vote' ? votedFor !== undefined : votedFor === to;
    return {
      what: `its vote in term ${term}`,
      about: { terms: [term] },
      isKept: (restarted) => restarted.term > term || (restarted.term === term && isVote(restarted.votedFor)),
    };
  }
  if (sent.kind !== 'raft/append-response' || !sent.success) return undefined;
  const { index } = sent;
  const entryTerm = termAt(sender.log, index);
  const voters = index > sender.commitIndex ? votersAt(sender, index) : undefined;
  const hasEntries = (restarted: RaftState): boolean =>
    index <= (restarted.snapshot?.index ?? 0) ||
    (index <= lastIndex(restarted.log) &&
      termAt(restarted.log, index) === entryTerm &&
      (voters === undefined || votersAt(restarted, index) === voters));
  return {
    what: `its log up to entry ${index} in term ${term}`,
    about: { terms: [term], indexes: [index] },
    // A leader counts only entries of its own term. Without that term, the follower would let an earlier leader replace them.
    isKept: (restarted) =>
      restarted.term > term || ((restarted.term === term || entryTerm !== term) && hasEntries(restarted)),
  };
};
