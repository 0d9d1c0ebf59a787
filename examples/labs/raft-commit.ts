/** A lab on Raft's commit rule (§5.4.2 of the paper). */

import { defineLab } from 'fivenines';
import { type Cluster, endOf, leaderCompleteness, type RaftRules, raft } from './protocols/raft.ts';
import { grantVote, isCommitted, isUpToDate } from './protocols/raft-rules.ts';

/**
 * If four of five servers have a committed entry, the fifth seldom wins an election before the leader replaces its log. So this property
 * reports that it could win. In all other cases the search finds the election itself, which shows a student more.
 */
function noRival({ nodes }: Cluster): true | string {
  if (nodes.length < 5) return true;
  for (const { state } of nodes) {
    if (state.commitIndex === 0) continue;
    const term = state.log[state.commitIndex - 1];
    const lacking = nodes.filter((node) => node.state.log[state.commitIndex - 1] !== term);
    if (lacking.length !== 1 || !lacking[0].up) continue;
    const [rival] = lacking;
    const voters = nodes.filter((node) => node.up && isUpToDate(endOf(rival.state.log), endOf(node.state.log)));
    if (voters.length <= nodes.length / 2) continue;
    return `server${rival.id} lacks the committed entry ${state.commitIndex} of term ${term}, and ${voters.length} of 5 servers would vote for it`;
  }
  return true;
}

export default defineLab<RaftRules['isCommitted']>({
  title: 'When is an entry committed?',
  description:
    'A Raft leader copies its log to the other servers, and answers a client once the entry is committed: from then on, every later leader must have it. ' +
    'A candidate needs the votes of a majority of the 3 to 5 servers, and a server refuses a log whose last entry is from an older term than its own, or from the same term and shorter. ' +
    'Your rule decides whether the leader commits an entry, and with it all earlier ones, while messages are late or lost and one server may crash for good.',
  // No commit rule can break the properties of votes, so this lab leaves them out.
  system: (rule) => ({
    ...raft({ grantVote, isCommitted: rule }),
    always: { 'leader-completeness': leaderCompleteness, 'no-rival': noRival },
  }),
  rule: { name: 'isCommitted', parameters: ['entry', 'leader'], returns: [true, false] },
  starter: `// Return true to commit this entry and
// all before it, or false to wait.
export function isCommitted(entry, leader) {
  let copies = 1; // the leader's own
  for (const index of leader.matchIndex) {
    if (index >= entry.index) copies++;
  }
  return copies > leader.servers / 2;
}
`,
  solution: isCommitted,
  fields: {
    'entry.index': "the entry's position in the log, from 1",
    'entry.term': 'the term in which a leader added the entry',
    'leader.term': "the leader's current term",
    'leader.log': "the term of each of the leader's entries; entry 1 is log[0]",
    'leader.servers': 'the number of servers, including the leader: 3, 4 or 5',
    'leader.matchIndex':
      'for each follower, the index up to which it has acknowledged the log; the leader is not in this list',
  },
  properties: {
    'leader-completeness': 'Every new leader has all committed entries',
    'no-rival': 'No server can win without a committed entry',
    'leader-elected': 'A leader is elected after the faults end',
    'leader-commits': 'Writes are committed after the faults end',
  },
  draws: { term: 'term', log: 'log', committed: 'commitIndex' },
  hints: [
    'A majority had the entry, and a server without it still won an election. Compare the last entries of the winner and its voter.',
    'A voter prefers the log whose last entry has the higher term. So copies of an old entry do not stop a candidate with a newer one. Which entries are newer than everything that a rival can have?',
    "Count the copies only for an entry of the leader's current term. Older entries are committed together with it.",
  ],
  explanation:
    'Voters compare the terms of the last entries, so an old entry on a majority can still lose to a server with an entry of a later term, as in figure 8 of the Raft paper. ' +
    "Once a majority has an entry of the leader's current term, every election includes a voter that refuses all logs without that entry. " +
    'A log with that entry also has all entries before it, so they are committed too. ' +
    'This is why a new leader in a real system adds an empty entry at once. ' +
    'Other rules are right too: 2 of 4 servers are enough, because they overlap any 3 voters.',
  sources: ['protocols/raft.ts'],
  runs: 6000,
});
