/** Rules that students write for the labs in examples/labs, as the texts of their files. */

export interface WrongRule {
  readonly text: string;
  /** The search reports one of these properties. */
  readonly violates: readonly string[];
}

export interface LabRules {
  /** The first one is the textbook's answer. */
  readonly right: Readonly<Record<string, string>>;
  /** `passive` never acts. */
  readonly wrong: Readonly<Record<string, WrongRule>> & { readonly passive: WrongRule };
}

const wrong = (text: string, ...violates: string[]): WrongRule => ({ text, violates });

// Raft: who gets a vote?

const CURRENT = 'request.term >= me.term';
const FREE = '(me.votedFor === null || me.votedFor === request.candidateId)';
const logTerm = (comparison: string): string => `request.lastLogTerm ${comparison} me.lastLogTerm`;
const logIndex = (comparison: string): string => `request.lastLogIndex ${comparison} me.lastLogIndex`;
const upToDate = (comparison: string): string => `(${logTerm('>')} || (${logTerm('===')} && ${logIndex(comparison)}))`;
const UP_TO_DATE = upToDate('>=');

const voteIf = (...conditions: string[]): string => `export function grantVote(me, request) {
  return ${conditions.join('\n    && ')};
}
`;
const voteIfLog = (condition: string): string => voteIf(CURRENT, FREE, `(${condition})`);

const TWO_LEADERS = 'election-safety';
const SECOND_VOTE = 'final-votes';
const LOST_ENTRY = 'leader-completeness';
const RIVAL = 'no-rival';
const NO_LEADER = 'leader-elected';
const NO_COMMIT = 'leader-commits';
const NO_SUCCESS = 'succeeds-after-healing';

const raftVote: LabRules = {
  right: {
    'follows the paper': voteIf(CURRENT, FREE, UP_TO_DATE),
    'never repeats a vote': voteIf('request.term === me.term', 'me.votedFor === null', UP_TO_DATE),
    'votes only in even terms': voteIf(CURRENT, FREE, UP_TO_DATE, 'request.term % 2 === 0'),
  },
  wrong: {
    passive: wrong(voteIf('false'), NO_LEADER),
    'always votes': wrong(voteIf('true'), TWO_LEADERS, SECOND_VOTE, LOST_ENTRY),
    'ignores votedFor': wrong(voteIf(CURRENT, UP_TO_DATE), TWO_LEADERS),
    'takes a vote for server 0 as no vote': wrong(voteIf(CURRENT, '!me.votedFor', UP_TO_DATE), TWO_LEADERS),
    'ignores a stale term': wrong(voteIf(FREE, UP_TO_DATE), SECOND_VOTE),
    'ignores a stale term and never repeats a vote': wrong(voteIf('me.votedFor === null', UP_TO_DATE), SECOND_VOTE),
    'wants a higher term': wrong(voteIf('request.term > me.term', FREE, UP_TO_DATE), NO_LEADER),
    'ignores the log': wrong(voteIf(CURRENT, FREE), LOST_ENTRY),
    'ignores votedFor for a newer log': wrong(
      voteIf(CURRENT, `(${upToDate('>')} || ${FREE} && ${UP_TO_DATE})`),
      TWO_LEADERS,
    ),
    'compares only the length': wrong(voteIfLog(logIndex('>=')), LOST_ENTRY),
    'compares only the last term': wrong(voteIfLog(logTerm('>=')), LOST_ENTRY),
    'joins both comparisons with or': wrong(voteIfLog(`${logTerm('>=')} || ${logIndex('>=')}`), LOST_ENTRY),
    'compares the length for an older last term too': wrong(
      voteIfLog(`${logTerm('>')} || ${logIndex('>=')}`),
      LOST_ENTRY,
    ),
    'compares the length first': wrong(
      voteIfLog(`${logIndex('>')} || ${logIndex('===')} && ${logTerm('>=')}`),
      LOST_ENTRY,
    ),
    'joins both comparisons with and': wrong(voteIfLog(`${logTerm('>=')} && ${logIndex('>=')}`), NO_LEADER),
    'wants a strictly newer log': wrong(voteIfLog(upToDate('>')), NO_LEADER),
    'wants the same last term': wrong(voteIfLog(`${logTerm('===')} && ${logIndex('>=')}`), NO_LEADER),
    'wants the same length in the same last term': wrong(voteIfLog(upToDate('===')), NO_LEADER),
  },
};

// Raft: when is an entry committed?

const MAJORITY = 'copies > leader.servers / 2';
const OWN_TERM = 'entry.term === leader.term';

const commitIf = (
  condition: string,
  hasEntry = 'index >= entry.index',
): string => `export function isCommitted(entry, leader) {
  const copies = 1 + leader.matchIndex.filter((index) => ${hasEntry}).length;
  return ${condition};
}
`;
const commitOwnIf = (condition: string, hasEntry?: string): string => commitIf(`${OWN_TERM} && ${condition}`, hasEntry);

const raftCommit: LabRules = {
  right: {
    'follows the paper': commitOwnIf(MAJORITY),
    'also commits what all servers have': commitIf(`copies === leader.servers || (${OWN_TERM} && ${MAJORITY})`),
    'waits for all servers but one': commitOwnIf('copies >= leader.servers - 1'),
    // The followers reach the last entry in the end, and it commits all others.
    'counts only followers that end at the entry': commitOwnIf(MAJORITY, 'index === entry.index'),
    // A rival needs an entry of a term between that of the entry and that of the leader.
    'also counts copies for the term just before': commitIf(`entry.term >= leader.term - 1 && ${MAJORITY}`),
    // Every election needs 3 of 4 servers, so it includes one of any 2.
    'takes half of an even number of servers': commitOwnIf('copies >= leader.servers / 2'),
  },
  wrong: {
    passive: wrong(commitIf('false'), NO_COMMIT),
    'always commits': wrong(commitIf('true'), LOST_ENTRY),
    'takes any majority': wrong(commitIf(MAJORITY), LOST_ENTRY, RIVAL),
    'checks only the term': wrong(commitIf(OWN_TERM), LOST_ENTRY),
    'joins both conditions with or': wrong(commitIf(`${OWN_TERM} || ${MAJORITY}`), LOST_ENTRY),
    'rounds half of the servers down': wrong(commitOwnIf('copies >= Math.floor(leader.servers / 2)'), LOST_ENTRY),
    'counts the leader twice': wrong(commitOwnIf('copies + 1 > leader.servers / 2'), LOST_ENTRY),
    'takes a fixed 2': wrong(commitOwnIf('copies >= 2'), LOST_ENTRY),
    'takes a fixed 3': wrong(commitOwnIf('copies >= 3'), NO_COMMIT),
    'forgets the leader': wrong(commitOwnIf('copies - 1 > leader.servers / 2'), NO_COMMIT),
    'waits for all servers': wrong(commitIf('copies === leader.servers'), NO_COMMIT),
    'checks the term of the last entry': wrong(
      commitIf(`leader.log.at(-1) === leader.term && ${MAJORITY}`),
      LOST_ENTRY,
      RIVAL,
    ),
    'compares with the term of the last entry': wrong(
      commitIf(`entry.term === leader.log.at(-1) && ${MAJORITY}`),
      LOST_ENTRY,
      RIVAL,
    ),
    'wants one more copy of an old entry': wrong(
      commitIf(`copies > leader.servers / 2 + (${OWN_TERM} ? 0 : 1)`),
      RIVAL,
    ),
    'wants followers beyond the entry': wrong(commitOwnIf(MAJORITY, 'index > entry.index'), NO_COMMIT),
    'counts followers just before the entry': wrong(commitOwnIf(MAJORITY, 'index >= entry.index - 1'), LOST_ENTRY),
    'counts followers with any entry': wrong(commitOwnIf(MAJORITY, 'index > 0'), LOST_ENTRY),
  },
};

// Paxos: which value may a proposer propose?

const propose = (value: string): string => `export function chooseValue(promises, ownValue) {
  const votes = promises.map((promise) => promise.vote).filter((vote) => vote !== null);
  if (votes.length === 0) return ownValue;
  const count = (vote) => votes.filter((other) => other.value === vote.value).length;
  const highest = votes.toSorted((a, b) => b.ballot - a.ballot)[0];
  return ${value};
}
`;
const proposeFirstBy = (order: string): string => propose(`votes.sort((a, b) => ${order})[0].value`);

const TWO_VALUES = 'agreement';

const paxosValue: LabRules = {
  right: {
    'follows the paper': `export function chooseValue(promises, ownValue) {
  let highest = null;
  for (const { vote } of promises) {
    if (vote !== null && (highest === null || vote.ballot > highest.ballot)) highest = vote;
  }
  return highest === null ? ownValue : highest.value;
}
`,
    'sorts the votes': proposeFirstBy('b.ballot - a.ballot'),
    // Five peers have all promised, and a chosen value would have three votes.
    'is free if five promises have one vote': propose(
      'promises.length === 5 && votes.length === 1 ? ownValue : highest.value',
    ),
  },
  wrong: {
    passive: wrong('export function chooseValue() {\n  return null;\n}\n', NO_SUCCESS),
    'proposes a constant': wrong("export function chooseValue() {\n  return 'red';\n}\n", 'validity'),
    'returns the vote and not its value': wrong(propose('highest'), 'validity'),
    'proposes its own value': wrong(propose('ownValue'), TWO_VALUES),
    'takes the first vote': wrong(propose('votes[0].value'), TWO_VALUES),
    'takes the last vote': wrong(propose('votes.at(-1).value'), TWO_VALUES),
    'looks only at the last promise': wrong(propose('promises.at(-1).vote?.value ?? ownValue'), TWO_VALUES),
    'takes the lowest ballot': wrong(proposeFirstBy('a.ballot - b.ballot'), TWO_VALUES),
    'takes the most frequent value': wrong(proposeFirstBy('count(b) - count(a)'), TWO_VALUES),
    'takes the most frequent value, and then the highest ballot': wrong(
      proposeFirstBy('count(b) - count(a) || b.ballot - a.ballot'),
      TWO_VALUES,
    ),
    'takes the largest value': wrong(proposeFirstBy('b.value.localeCompare(a.value)'), TWO_VALUES),
    'sorts ballots as text': wrong(proposeFirstBy('String(b.ballot).localeCompare(String(a.ballot))'), TWO_VALUES),
    'wants votes in most promises': wrong(
      propose('votes.length > promises.length / 2 ? highest.value : ownValue'),
      TWO_VALUES,
    ),
    'proposes its own value if votes differ': wrong(
      propose('count(highest) === votes.length ? highest.value : ownValue'),
      TWO_VALUES,
    ),
    'waits if votes differ': wrong(propose('count(highest) === votes.length ? highest.value : null'), NO_SUCCESS),
    'waits if there is a vote': wrong(propose('null'), NO_SUCCESS),
    'waits for three promises': wrong(propose('promises.length < 3 ? null : highest.value'), NO_SUCCESS),
  },
};

// A quorum register: how many replies are enough?

const MORE_THAN_HALF = 'Math.floor(n / 2) + 1';
const DIFFER = 'replies.some((version) => version !== replies[0])';

interface Quorums {
  /** The replies that every phase needs, unless it has a number of its own. Default: a majority. */
  readonly all?: string;
  readonly readQuery?: string;
  readonly writeQuery?: string;
  readonly readStore?: string;
  readonly writeStore?: string;
  /** Whether a read writes back. Default: always. */
  readonly writesBack?: string;
}

function quorumRule({ all = MORE_THAN_HALF, writesBack = 'true', ...sizes }: Quorums): string {
  const { readQuery = all, writeQuery = all, readStore = all, writeStore = all } = sizes;
  return `export function nextStep(operation, replies) {
  const n = operation.replicas;
  const needed = {
    read: { query: ${readQuery}, store: ${readStore} },
    write: { query: ${writeQuery}, store: ${writeStore} },
  };
  if (replies.length < needed[operation.kind][operation.phase]) return 'wait';
  if (operation.phase === 'store') return 'answer';
  return operation.kind === 'write' || ${writesBack} ? 'store' : 'answer';
}
`;
}

const STALE_READ = 'fresh-reads';
const LOST_WRITE = 'ordered-writes';
const NO_END = 'operations-end';

const quorums: LabRules = {
  right: {
    'always writes back': quorumRule({}),
    'writes back if the replies differ': quorumRule({ writesBack: DIFFER }),
    'queries two and stores on all but one': quorumRule({ all: 'n - 1', readQuery: '2', writeQuery: '2' }),
    'queries all but one and stores on two': quorumRule({
      all: '2',
      readQuery: 'n - 1',
      writeQuery: 'n - 1',
      writesBack: DIFFER,
    }),
    'queries half and stores on a majority': quorumRule({ readQuery: 'n / 2', writeQuery: 'n / 2' }),
  },
  wrong: {
    passive: wrong("export function nextStep() {\n  return 'wait';\n}\n", NO_END),
    'answers at once': wrong("export function nextStep() {\n  return 'answer';\n}\n", STALE_READ, LOST_WRITE),
    'takes one reply': wrong(quorumRule({ all: '1' }), STALE_READ, LOST_WRITE),
    'takes half of the replicas': wrong(quorumRule({ all: 'n / 2' }), STALE_READ, LOST_WRITE),
    'takes a fixed 2': wrong(quorumRule({ all: '2' }), STALE_READ, LOST_WRITE),
    'takes a fixed 3': wrong(quorumRule({ all: '3' }), NO_END),
    'does not round the majority': wrong(quorumRule({ all: 'n / 2 + 1' }), NO_END),
    'waits for all replicas': wrong(quorumRule({ all: 'n' }), NO_END),
    'reads one and writes all': wrong(
      quorumRule({ all: 'n', readQuery: '1', writesBack: 'false' }),
      NO_END,
      STALE_READ,
    ),
    'reads two replicas': wrong(quorumRule({ readQuery: '2' }), STALE_READ),
    'stores a write on two replicas': wrong(
      quorumRule({ writeStore: '2', writesBack: DIFFER }),
      STALE_READ,
      LOST_WRITE,
    ),
    'writes without a query': wrong(quorumRule({ writeQuery: '1' }), LOST_WRITE),
    'never writes back': wrong(quorumRule({ writesBack: 'false' }), STALE_READ, LOST_WRITE),
    'never writes back, with all but one': wrong(
      quorumRule({ all: 'n - 1', writesBack: 'false' }),
      STALE_READ,
      LOST_WRITE,
    ),
    'writes back if the coordinator is behind': wrong(
      quorumRule({ writesBack: 'replies[0] < Math.max(...replies)' }),
      STALE_READ,
      LOST_WRITE,
    ),
    'writes back if the first two replies differ': wrong(
      quorumRule({ writesBack: 'replies[0] !== replies[1]' }),
      STALE_READ,
      LOST_WRITE,
    ),
    'writes back unless most replies are newest': wrong(
      quorumRule({
        writesBack: 'replies.filter((each) => each === Math.max(...replies)).length <= replies.length / 2',
      }),
      STALE_READ,
      LOST_WRITE,
    ),
    'does not wait for the write-back': wrong(quorumRule({ readStore: '1' }), STALE_READ, LOST_WRITE),
    'writes back to two replicas': wrong(quorumRule({ readStore: '2', writesBack: DIFFER }), STALE_READ, LOST_WRITE),
    'writes back to all replicas': wrong(quorumRule({ readStore: 'n', writesBack: DIFFER }), NO_END),
    'skips the write-back if half agree': wrong(
      quorumRule({ readQuery: 'n / 2', writeQuery: 'n / 2', writesBack: DIFFER }),
      STALE_READ,
      LOST_WRITE,
    ),
  },
};

/** By the name of the lab's file. */
export const RULES = {
  'raft-vote': raftVote,
  'raft-commit': raftCommit,
  'paxos-value': paxosValue,
  quorums,
} as const;
