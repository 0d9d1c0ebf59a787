/**
 * Single-decree Paxos (Lamport, Paxos Made Simple, §2.2) with one rule left open: which value a proposer proposes. Every peer is a
 * proposer and an acceptor. Each call of a client starts a new ballot, and is answered with the chosen value.
 *
 * There are no disks and no restarts. One peer may crash for good, and messages may be late or lost.
 */
import { defineSystem, type SystemEnvironment, type SystemProcess, type SystemView } from 'fivenines';

/** A proposal that an acceptor has accepted. */
export interface Vote {
  ballot: number;
  value: string;
}

export interface PromiseReply {
  from: number;
  vote: Vote | null;
}

/** With null, the proposer waits for another promise. */
export type ChooseValue = (promises: PromiseReply[], ownValue: string) => string | null;

type Message =
  | { kind: 'prepare'; ballot: number }
  | { kind: 'promise'; ballot: number; vote: Vote | null }
  | { kind: 'accept'; ballot: number; value: string }
  | { kind: 'accepted'; ballot: number };

interface State {
  /** The acceptor takes no ballot below this one. */
  promised: number;
  /** The acceptor's latest vote. */
  vote: Vote | null;
  /** The value that a majority has accepted in a ballot of this proposer. */
  chosen: string | null;
}

/** What a proposer knows about one of its ballots. */
interface Attempt {
  call: number;
  ownValue: string;
  promises: PromiseReply[];
  /** Null during phase 1. */
  proposed: string | null;
  votes: number;
}

function peer(
  env: SystemEnvironment<Message>,
  peers: readonly number[],
  chooseValue: ChooseValue,
): SystemProcess<State, string, Message> {
  const majority = Math.floor((peers.length + 1) / 2) + 1;
  const state: State = { promised: 0, vote: null, chosen: null };
  /** By ballot. */
  const attempts: Record<number, Attempt> = {};

  function send(to: number, message: Message): void {
    if (to === env.self) receive(to, message);
    else env.send(to, message);
  }

  /** No two proposers share a ballot: peer0 has 1, 11, 21, …, and peer1 has 2, 12, 22, … */
  function nextBallot(): number {
    let ballot = env.self + 1;
    while (ballot <= state.promised) ballot += 10;
    return ballot;
  }

  /** Phase 1a. */
  function prepare(ownValue: string, call: number): void {
    const ballot = nextBallot();
    attempts[ballot] = { call, ownValue, promises: [], proposed: null, votes: 0 };
    for (const acceptor of [env.self, ...peers]) send(acceptor, { kind: 'prepare', ballot });
  }

  /** Phase 1b. */
  function onPrepare(proposer: number, ballot: number): void {
    if (ballot <= state.promised) return;
    state.promised = ballot;
    send(proposer, { kind: 'promise', ballot, vote: state.vote });
  }

  /** Phase 2a. The proposal goes to the acceptors that have promised. */
  function onPromise(ballot: number, promise: PromiseReply): void {
    const attempt = attempts[ballot];
    if (attempt.proposed !== null) return;
    attempt.promises.push(promise);
    if (attempt.promises.length < majority) return;
    attempt.proposed = chooseValue(attempt.promises, attempt.ownValue);
    if (attempt.proposed === null) return;
    for (const { from } of attempt.promises) send(from, { kind: 'accept', ballot, value: attempt.proposed });
  }

  /** Phase 2b. */
  function onAccept(proposer: number, ballot: number, value: string): void {
    if (ballot < state.promised) return;
    state.promised = ballot;
    state.vote = { ballot, value };
    send(proposer, { kind: 'accepted', ballot });
  }

  /** §2.3: the proposer learns that its value is chosen. */
  function onAccepted(ballot: number): void {
    const attempt = attempts[ballot];
    attempt.votes += 1;
    if (attempt.votes !== majority) return;
    state.chosen = attempt.proposed;
    env.reply(attempt.call, state.chosen);
  }

  function receive(from: number, message: Message): void {
    if (message.kind === 'prepare') onPrepare(from, message.ballot);
    if (message.kind === 'promise') onPromise(message.ballot, { from, vote: message.vote });
    if (message.kind === 'accept') onAccept(from, message.ballot, message.value);
    if (message.kind === 'accepted') onAccepted(message.ballot);
  }

  return { state, request: prepare, receive };
}

// The properties (§2.1)

type Cluster = SystemView<State, string>;

function agreement({ history }: Cluster): true | string {
  const answered = history.filter(({ status }) => status === 'ok');
  const [first] = answered;
  const other = answered.find(({ result }) => result !== first.result);
  if (other === undefined) return true;
  return `peer${first.node} has learned that ${first.result} is chosen, and ${other.node === first.node ? 'also' : `peer${other.node}`} that ${other.result} is chosen`;
}

function validity({ nodes, history }: Cluster): true | string {
  for (const { id, state } of nodes) {
    const { vote } = state;
    if (vote === null || history.some(({ operation }) => operation === vote.value)) continue;
    return `peer${id} has accepted ${JSON.stringify(vote.value)}, which no client has asked for`;
  }
  return true;
}

export const paxos = (chooseValue: ChooseValue) =>
  defineSystem<State, string, Message>({
    name: 'lab-paxos',
    nodes: { peer: { min: 3, max: 5 } },
    create: (env, { peers }) => peer(env, peers, chooseValue),
    operations: ['red', 'blue', 'green', 'pink', 'gold', 'teal', 'gray', 'lime'],
    faults: ['partition', 'loss', 'permanent-crash'],
    always: { validity, agreement },
    succeedsAfterHealing: ['red'],
  });
