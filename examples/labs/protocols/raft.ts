/**
 * Raft (Ongaro and Ousterhout, 2014) with two rules left open: who gets a vote, and when an entry is committed.
 *
 * It is simpler than the paper in three ways:
 * - An entry is only its term, since its index and its term identify it. Indexes start at 1.
 * - A leader sends its whole log, so it needs no `nextIndex`. A server does not answer a request that it rejects.
 * - There are no disks and no restarts. One server may crash for good, and messages may be late, lost or duplicated.
 */
import { defineSystem, type SystemEnvironment, type SystemProcess, type SystemView } from 'fivenines';

export interface LogEnd {
  lastLogIndex: number;
  lastLogTerm: number;
}

export interface Voter extends LogEnd {
  term: number;
  votedFor: number | null;
}

export interface VoteRequest extends LogEnd {
  term: number;
  candidateId: number;
}

export interface Entry {
  index: number;
  term: number;
}

export interface Leader {
  term: number;
  log: number[];
  servers: number;
  /** One number for each follower. */
  matchIndex: number[];
}

export interface RaftRules {
  grantVote(me: Voter, request: VoteRequest): boolean;
  isCommitted(entry: Entry, leader: Leader): boolean;
}

type Message =
  | { kind: 'requestVote'; term: number; lastLogIndex: number; lastLogTerm: number }
  | { kind: 'vote'; term: number }
  | { kind: 'append'; term: number; log: number[]; leaderCommit: number }
  | { kind: 'ack'; term: number; matchIndex: number };

interface State {
  role: 'follower' | 'candidate' | 'leader';
  term: number;
  votedFor: number | null;
  /** The term of each entry. */
  log: number[];
  commitIndex: number;
}

/** In microseconds. An election timeout is random, and up to twice its minimum. */
const HEARTBEAT_INTERVAL = 100_000;
const ELECTION_TIMEOUT_MIN = 150_000;
const RECOVERY_TIME = 5_000_000;

export const endOf = (log: readonly number[]): LogEnd => ({ lastLogIndex: log.length, lastLogTerm: log.at(-1) ?? 0 });

function server(
  env: SystemEnvironment<Message>,
  peers: readonly number[],
  rules: RaftRules,
): SystemProcess<State, 'write', Message> {
  const servers = peers.length + 1;
  const state: State = { role: 'follower', term: 0, votedFor: null, log: [], commitIndex: 0 };
  /** A candidate's voters in its term. */
  const votes = new Set<number>();
  /** How many of a leader's entries each follower has acknowledged in its term. */
  const matchIndex = new Map<number, number>();
  /** The calls that wait for a leader's entries, by index. */
  const calls = new Map<number, number>();
  /** The vote of each earlier term. Raft does not need them: they only let a property see a second vote. */
  const pastVotes: (number | null)[] = [];

  function resetElectionTimer(): void {
    env.setTimer('election', Math.floor(ELECTION_TIMEOUT_MIN * (1 + env.random())));
  }

  /** §5.1: a higher term makes any server a follower that has not voted yet. */
  function enterTerm(term: number): void {
    if (state.role === 'leader') resetElectionTimer();
    pastVotes[state.term] = state.votedFor;
    env.cancelTimer('heartbeat');
    state.role = 'follower';
    state.term = term;
    state.votedFor = null;
  }

  // Leader election (§5.2)

  function startElection(): void {
    enterTerm(state.term + 1);
    state.role = 'candidate';
    state.votedFor = env.self;
    votes.clear();
    votes.add(env.self);
    resetElectionTimer();
    for (const peer of peers) env.send(peer, { kind: 'requestVote', term: state.term, ...endOf(state.log) });
  }

  /** A vote counts for the term of its request. */
  function onRequestVote(request: VoteRequest): void {
    const me: Voter = { term: state.term, votedFor: state.votedFor, ...endOf(state.log) };
    if (!rules.grantVote(me, request)) return;
    const { term, candidateId } = request;
    state.votedFor = candidateId;
    resetElectionTimer();
    env.send(candidateId, { kind: 'vote', term });
    const first = pastVotes[term] ?? candidateId;
    if (first !== candidateId) env.report({ type: 'secondVote', term, first, second: candidateId });
  }

  function onVote(voter: number): void {
    if (state.role !== 'candidate') return;
    votes.add(voter);
    if (votes.size > servers / 2) becomeLeader();
  }

  function becomeLeader(): void {
    state.role = 'leader';
    calls.clear();
    for (const peer of peers) matchIndex.set(peer, 0);
    env.cancelTimer('election');
    replicate();
  }

  // Log replication (§5.3)

  function onWrite(call: number): void {
    state.log.push(state.term);
    calls.set(state.log.length, call);
    advanceCommitIndex();
    replicate();
  }

  function replicate(): void {
    const { term, log, commitIndex } = state;
    for (const peer of peers) env.send(peer, { kind: 'append', term, log, leaderCommit: commitIndex });
    env.setTimer('heartbeat', HEARTBEAT_INTERVAL);
  }

  function onAppend(leader: number, log: number[], leaderCommit: number): void {
    state.role = 'follower';
    resetElectionTimer();
    // A late message has only the start of the log, and must not remove later entries.
    const hasAllEntries = log.every((term, i) => state.log[i] === term);
    if (!hasAllEntries) state.log = log;
    state.commitIndex = Math.max(state.commitIndex, leaderCommit);
    env.send(leader, { kind: 'ack', term: state.term, matchIndex: log.length });
  }

  function onAck(follower: number, index: number): void {
    if (index <= (matchIndex.get(follower) ?? 0)) return;
    matchIndex.set(follower, index);
    advanceCommitIndex();
  }

  /** The newest entry that the rule accepts is committed, and all entries before it are too. */
  function advanceCommitIndex(): void {
    const { term, log } = state;
    const leader: Leader = { term, log, servers, matchIndex: [...matchIndex.values()] };
    for (let index = log.length; index > state.commitIndex; index--)
      if (rules.isCommitted({ index, term: log[index - 1] }, leader)) commitUpTo(index);
  }

  function commitUpTo(index: number): void {
    while (state.commitIndex < index) {
      state.commitIndex += 1;
      const call = calls.get(state.commitIndex);
      if (call !== undefined) env.reply(call);
    }
  }

  function receive(from: number, message: Message): void {
    if (message.term > state.term) enterTerm(message.term);
    if (message.kind === 'requestVote') {
      const { term, lastLogIndex, lastLogTerm } = message;
      onRequestVote({ term, candidateId: from, lastLogIndex, lastLogTerm });
    }
    if (message.term < state.term) return;
    if (message.kind === 'vote') onVote(from);
    if (message.kind === 'append') onAppend(from, message.log, message.leaderCommit);
    if (message.kind === 'ack') onAck(from, message.matchIndex);
  }

  return {
    state,
    start: resetElectionTimer,
    timeout: (timer) => (timer === 'election' ? startElection() : replicate()),
    request: (_write, call) => (state.role === 'leader' ? onWrite(call) : env.refuse(call)),
    receive,
  };
}

// The properties (figure 3)

export type Cluster = SystemView<State>;

const leadersOf = ({ nodes }: Cluster): Cluster['nodes'] => nodes.filter(({ state }) => state.role === 'leader');

function electionSafety(cluster: Cluster): true | string {
  const leaders = leadersOf(cluster);
  for (const { id, state } of leaders) {
    const rival = leaders.find((other) => other.id > id && other.state.term === state.term);
    if (rival !== undefined) return `server${id} and server${rival.id} both lead term ${state.term}`;
  }
  return true;
}

/** A second vote in a past term can elect a second leader, but the two seldom lead at the same time. */
function finalVotes({ nodes }: Cluster): true | string {
  for (const { id, events } of nodes) {
    const event = events.at(-1);
    if (event?.type !== 'secondVote') continue;
    return `server${id} has voted for both server${event.first} and server${event.second} in term ${event.term}`;
  }
  return true;
}

/**
 * A leader of an old term may lack what later terms have committed. Logs with the same entry are equal up to it (§5.3), so it is enough
 * to compare the last committed entry.
 */
export function leaderCompleteness(cluster: Cluster): true | string {
  for (const { id, state: leader } of leadersOf(cluster))
    for (const { state: other } of cluster.nodes) {
      const index = other.commitIndex;
      const term = other.log[index - 1];
      if (index === 0 || other.term > leader.term || leader.log[index - 1] === term) continue;
      return `server${id} leads term ${leader.term} without the committed entry ${index} of term ${term}`;
    }
  return true;
}

/** Clients wait only for the entries that a leader has added itself. */
function leaderCommits(cluster: Cluster): true | string {
  for (const { id, up, state } of leadersOf(cluster)) {
    const waiting = state.log.indexOf(state.term, state.commitIndex);
    if (up && waiting >= 0) return `server${id} leads term ${state.term} and does not commit entry ${waiting + 1}`;
  }
  return true;
}

function leaderElected(cluster: Cluster): true | string {
  const running = cluster.nodes.filter(({ up }) => up).map(({ state }) => state);
  const latestTerm = Math.max(...running.map(({ term }) => term));
  return (
    running.some(({ role, term }) => role === 'leader' && term === latestTerm) || 'no server leads the latest term'
  );
}

export const raft = (rules: RaftRules) =>
  defineSystem<State, 'write', Message>({
    name: 'lab-raft',
    nodes: { server: { min: 3, max: 5 } },
    create: (env, { peers }) => server(env, peers, rules),
    isLeader: ({ role }) => role === 'leader',
    operations: ['write'],
    faults: ['partition', 'loss', 'duplicate', 'permanent-crash'],
    always: { 'election-safety': electionSafety, 'final-votes': finalVotes, 'leader-completeness': leaderCompleteness },
    eventually: { 'leader-elected': leaderElected, 'leader-commits': leaderCommits },
    recoversWithin: RECOVERY_TIME,
  });
