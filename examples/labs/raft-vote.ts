/** A lab on Raft's elections (§5.2 and §5.4.1 of the paper). */

import { defineLab } from 'fivenines';
import { type RaftRules, raft } from './protocols/raft.ts';
import { grantVote, isCommitted } from './protocols/raft-rules.ts';

export default defineLab<RaftRules['grantVote']>({
  title: 'Who may get your vote?',
  description:
    'In Raft, a candidate leads its term once a majority of the 3 to 5 servers has voted for it, and then replaces their logs with its own. ' +
    'A leader commits an entry of its term once a majority has it, and no later leader may lack that entry. ' +
    'Your rule decides whether a server grants its vote, while messages are late or lost and one server may crash for good.',
  system: (rule) => raft({ grantVote: rule, isCommitted }),
  rule: { name: 'grantVote', parameters: ['me', 'request'], returns: [true, false] },
  starter: `// Return true to vote for the candidate, or false to refuse.
export function grantVote(me, request) {
  if (request.term < me.term) return false;
  return me.votedFor === null;
}
`,
  solution: grantVote,
  fields: {
    'me.term': 'my current term; if the request had a higher one, I have already moved to that term',
    'me.votedFor': 'the server that I have voted for in my current term (0, 1, …), or null',
    'me.lastLogIndex': 'the index of my last entry, which is the length of my log',
    'me.lastLogTerm': 'the term of my last entry, or 0 if my log is empty',
    'request.term': 'the term that the candidate wants to lead',
    'request.candidateId': 'the server that asks for my vote (0, 1, …)',
    'request.lastLogIndex': 'the index of its last entry, which is the length of its log',
    'request.lastLogTerm': 'the term of its last entry, or 0 if its log is empty',
  },
  properties: {
    'election-safety': 'At most one leader in a term',
    'final-votes': 'No second vote in a past term',
    'leader-completeness': 'Every new leader has all committed entries',
    'leader-elected': 'A leader is elected after the faults end',
    'leader-commits': 'Writes are committed after the faults end',
  },
  draws: { term: 'term', log: 'log', committed: 'commitIndex' },
  hints: [
    'Look at the log of the last leader in the counterexample. Could its voter have seen that an entry was missing?',
    'A committed entry is on a majority, so every winner needs the vote of a server that has it. That server must refuse a candidate whose log is behind its own. A longer log can be behind, if it ends with entries of a replaced leader.',
    'Keep both checks of the starter, and compare the last entries: the higher term is ahead, and with equal terms the higher index is. Vote if the candidate is ahead of you or level with you.',
  ],
  explanation:
    'Any two majorities share a server. That server votes only once in a term, and never in a term that it has left, so a term has at most one leader. ' +
    'The majority that elects a leader also shares a server with the majority that has a committed entry, and that server votes only for a log that is at least as up to date as its own. ' +
    'Comparing the last terms first and the lengths second puts all logs in one order, so one of the running servers can always get the votes of the others. ' +
    'This is the election restriction in §5.4.1 of the Raft paper.',
  sources: ['protocols/raft.ts'],
  runs: 5000,
});
