/** Multi-Paxos: how replicas learn the chosen values. */
import type { Mutant } from '../../mutant.ts';
import { LOST, STUCK, TWO_VALUES } from '../../symptoms.ts';

/** Removes the second check that a learner holds the slots that it commits. */
const COMMITS_ALL_LEARNED = {
  file: 'algorithms/consensus/multi-paxos/learner.ts',
  find: 'Math.min(values[values.length - 1].slot, paxos.state.received)',
  replace: 'values[values.length - 1].slot',
};

export const paxosLearners: readonly Mutant[] = [
  {
    id: 'H4',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a request for chosen values is answered with all values that were received, chosen or not',
    source: 'Paxos Made Simple, §2.3: only a chosen value may be learned',
    properties: LOST,
    pattern:
      'Of five acceptors, a lagging one asks the leader for chosen values, and also applies a slot that only the leader had accepted. Both are cut off, and the other three choose another value for that slot.',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/learner.ts',
        find: 'request.commit + 1,\n    commit,',
        replace: 'request.commit + 1,\n    state.received,',
      },
    ],
  },
  {
    id: 'P10',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a commit index is also applied to values of older ballots',
    source: 'as willemt/raft#118.2',
    properties: [...TWO_VALUES, 'halted', 'exception'],
    pattern: 'a deposed leader with values of its own is healed',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/learner.ts',
        find: 'commitTo(paxos, Math.min(state.heardCommit, state.received));',
        replace: 'commitTo(paxos, Math.min(state.heardCommit, state.slots.base + state.slots.values.length));',
      },
    ],
  },
  {
    id: 'P20',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'learns values beyond a gap of slots that it has not learned',
    source: 'Paxos Made Simple §3: commands are executed in order',
    properties: [...TWO_VALUES, 'halted', 'exception'],
    pattern: 'a lagging replica, one answer to it is lost',
    decisions: 2,
    patches: [
      COMMITS_ALL_LEARNED,
      {
        file: 'algorithms/consensus/multi-paxos/learner.ts',
        find: 'if (values[0].slot > state.commitIndex + 1 || state.installing',
        replace: 'if (state.installing',
      },
    ],
  },
  {
    id: 'UN4',
    protocol: 'multi-paxos',
    set: 'unseen',
    wrong: 'a learner assumes that a response continues its commit index, although a restart can lower that index',
    source: 'Paxos Made Simple §3: a replica executes a slot only when it has learned all earlier ones',
    properties: LOST,
    pattern: 'a deposed leader restarts between two steps of its catch-up, and then receives the response',
    decisions: 5,
    patches: [
      COMMITS_ALL_LEARNED,
      {
        file: 'algorithms/consensus/multi-paxos/learner.ts',
        find: 'if (values[0].slot > state.commitIndex + 1 || state.installing !== undefined) return;',
        replace: 'if (state.installing !== undefined) return;',
      },
    ],
  },
  {
    id: 'Y11',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a request for chosen values is not retried within a ballot',
    source: 'devised here; see: the request or its answer may be lost',
    properties: [...STUCK, 'joint-completion'],
    pattern: 'a follower misses a write, lose its request to learn, a new configuration waits for it',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/learner.ts',
        find: ' && now - state.askedAt < (state.learnTimeout ?? options.electionTimeout.min))',
        replace: ')',
      },
    ],
  },
  {
    id: 'Z12',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a learner stores chosen values only for empty slots',
    source: 'devised here; see: a value that it accepted in a lower ballot need not be the chosen one',
    properties: [...LOST, 'configuration-agreement'],
    pattern: 'isolate the leader, write on both sides, heal',
    decisions: 3,
    patches: [
      COMMITS_ALL_LEARNED,
      {
        file: 'algorithms/consensus/multi-paxos/learner.ts',
        find: '  acceptAll(paxos, values);\n',
        replace:
          '  const lacking = values.filter(({ slot }) => valueAt(paxos.state.slots, slot) === undefined);\n  acceptAll(paxos, lacking);\n',
      },
    ],
  },
  {
    id: 'Z15',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a replica that serves chosen values treats the base of its slots as the first that it still has',
    source: 'devised here; see: the base is the last compacted slot',
    properties: ['exception'],
    pattern: 'a follower misses the last slot that compaction drops and none before it, and asks for it',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/learner.ts',
        find: 'if (slots.base > request.commit) {',
        replace: 'if (slots.base > request.commit + 1) {',
      },
    ],
  },
];
