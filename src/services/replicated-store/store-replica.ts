/**
 * One replica of the store: hosts a consensus protocol and a state machine, and answers clients.
 *
 * Writes go through the log; their answer waits for the entry to be applied here. Reads go through `Consensus.read`,
 * which says when the local state is fresh enough. Only the leader answers; others name the leader if they know one.
 *
 * When leadership is lost, writes in flight are answered `unknown` at once, so that clients need not wait for their
 * timeout: the entry may still be committed by the next leader. Repeating such a write is safe, since its session
 * makes it take effect once (see state-machine/session-table.ts).
 */

import {
  isStoreRequest,
  requestBytes,
  responseBytes,
  type StoreAnswer,
  type StoreRequest,
  type StoreResponse,
} from '../../algorithms/client-library/store-messages.ts';
import type {
  Command,
  Consensus,
  ConsensusConfig,
  ConsensusProtocol,
  LogPosition,
  StateMachine,
} from '../../algorithms/consensus/consensus.ts';
import type { Environment, Message, Process, ProcessId } from '../../algorithms/environment.ts';
import type { KeyValueCommand, KeyValueResponse } from '../../algorithms/state-machine/key-value-command.ts';
import type { MachineState, ReplicatedStateMachine } from '../../algorithms/state-machine/state-machine.ts';
import { requireSynchronous } from '../../cluster/require-synchronous.ts';
import type { ParameterValues } from '../../core/parameters.ts';
import type { ApplyObservation } from '../../kernel/observation.ts';
import { createLeaseExpiry, LEASE_TIMER } from './expire-leases.ts';
import { createWatches, isWatch } from './watches.ts';

export interface StoreReplica extends Process, Pick<Consensus, 'status' | 'quiescence' | 'awaiting'> {
  readonly consensus: Consensus;
  /** Client requests taken up and not answered yet. */
  pending(): number;
  /** Those requests. */
  unanswered(): readonly StoreRequest[];
}

/** Told what a replica does; must not influence it. */
export interface StoreReplicaObserver {
  /** A client's command is handed to the protocol, whether it will take it or not. */
  proposed(command: KeyValueCommand): void;
  /** `command` is undefined for entries of the protocol's own. */
  applied(index: number, term: number, command: KeyValueCommand | undefined, effect: ApplyObservation['effect']): void;
  /** A client got an answer, not a refusal. */
  served(): void;
}

interface PendingRequest {
  readonly from: ProcessId;
  readonly request: StoreRequest;
}

interface Applied {
  readonly position: LogPosition;
  readonly response: KeyValueResponse | undefined;
}

interface PendingWrite extends PendingRequest {
  readonly term: number;
}

/** What a replica applies its log to. */
export interface ReplicaMachine {
  readonly machine: ReplicatedStateMachine;
  readonly options: ParameterValues;
  readonly checkpoints: Checkpoints;
}

export function createStoreReplica(
  environment: Environment<Message, unknown>,
  protocol: ConsensusProtocol,
  config: ConsensusConfig,
  observer: StoreReplicaObserver,
  { machine, options, checkpoints }: ReplicaMachine,
): StoreReplica {
  let state = machine.create(options);
  if (typeof state?.carriedOut !== 'number') {
    throw new TypeError(`the state machine ${machine.name} creates a state without carriedOut, a number`);
  }
  /** Index of the last entry in effect. */
  let applied = 0;
  let leader: ProcessId | undefined;
  let nextToken = 0;
  /** By log index. */
  const writes = new Map<number, PendingWrite>();
  let proposing = false;
  /** What a protocol applied before it answered a proposal, by log index. */
  let appliedAtOnce: Map<number, Applied> | undefined;
  /** By token. */
  const reads = new Map<number, PendingRequest>();

  const answer = ({ from, request }: PendingRequest, content: StoreAnswer, valueBytes = 0): void => {
    const { operation, attempt } = request;
    const response: StoreResponse = { kind: 'store/response', operation, attempt, answer: content };
    environment.send(from, response, responseBytes(valueBytes));
  };
  const otherLeader = (): ProcessId | undefined => (leader === environment.self ? undefined : leader);
  const answerUnknown = (write: PendingWrite): void => answer(write, { status: 'unknown', leader: otherLeader() });

  const finishWrite = (write: PendingWrite, position: LogPosition, response: KeyValueResponse | undefined): void => {
    if (write.term !== position.term || response === undefined) {
      // Another entry was committed in its place, so this proposal never will be.
      answer(write, { status: 'not-leader', leader: otherLeader() });
    } else if (response.status === 'stale') {
      answerUnknown(write);
    } else if (response.status === 'expired') {
      answer(write, response);
    } else {
      observer.served();
      answer(write, { status: response.status, value: response.value, position });
    }
  };

  /** Of what ends by itself. */
  const watches = machine.leases && createWatches(environment, (key) => machine.read(state, key) !== undefined);

  const driven: StateMachine = {
    apply(index, term, command) {
      const data = command?.data as KeyValueCommand | undefined;
      const before = state.carriedOut;
      const response = data === undefined ? undefined : machine.apply(state, data);
      if (data !== undefined && response?.status === undefined) {
        throw new TypeError(
          `the state machine ${machine.name} answers ${response} to ${data.op}, which is no response`,
        );
      }
      applied = index;
      checkpoints.applied(state, index, term);
      observer.applied(index, term, data, effectOf(data, response, state.carriedOut > before));
      // Most of what a lock service applies are renewals, which end nothing.
      if (data?.op === 'delete') watches?.look();
      const write = writes.get(index);
      const position = { index, term };
      if (write === undefined) {
        if (proposing) appliedAtOnce = (appliedAtOnce ?? new Map()).set(index, { position, response });
        return;
      }
      writes.delete(index);
      finishWrite(write, position, response);
    },
    snapshot: () => machine.snapshot(state),
    restore(data, position) {
      state = machine.restore(data);
      applied = position.index;
      watches?.look();
      for (const [index, write] of writes) {
        if (index > position.index) continue;
        writes.delete(index);
        answerUnknown(write);
      }
    },
    resume(last, termAt) {
      const resumed = checkpoints.resume(last, termAt);
      if (resumed === undefined || resumed.index <= applied) return undefined;
      state = resumed.state;
      applied = resumed.index;
      return applied;
    },
    readReady(token) {
      const read = reads.get(token);
      if (read === undefined) return;
      reads.delete(token);
      const { key } = read.request.command;
      observer.served();
      const cell = machine.read(state, key);
      answer(read, { status: 'ok', value: cell?.value ?? null }, cell?.bytes);
    },
    readFailed(token) {
      const read = reads.get(token);
      if (read === undefined) return;
      reads.delete(token);
      answer(read, { status: 'not-leader', leader: otherLeader() });
    },
    leaderChanged(process) {
      leader = process;
    },
    leadershipLost() {
      if (leader === environment.self) leader = undefined;
      for (const write of writes.values()) answerUnknown(write);
      writes.clear();
    },
  };

  const consensus = protocol.create(environment, driven, config);
  requireSynchronous(consensus, protocol.name);

  const handle = (from: ProcessId, request: StoreRequest): void => {
    const { command } = request;
    if (command.op === 'read') {
      const token = nextToken++;
      reads.set(token, { from, request });
      consensus.read(token);
      return;
    }
    observer.proposed(command);
    proposing = true;
    const proposal = consensus.propose(logCommand(command));
    proposing = false;
    const applied = appliedAtOnce;
    appliedAtOnce = undefined;
    if (proposal.status === 'accepted') {
      const { index, term } = proposal.position;
      const write = { from, request, term };
      const done = applied?.get(index);
      if (done === undefined) writes.set(index, write);
      else finishWrite(write, done.position, done.response);
    } else if (proposal.status === 'not-leader') {
      answer({ from, request }, { status: 'not-leader', leader: proposal.leader });
    } else {
      answer({ from, request }, { status: 'overload' });
    }
  };

  const expiry = createLeaseExpiry(environment, machine, (command) => {
    observer.proposed(command);
    consensus.propose(logCommand(command));
  });

  return {
    consensus,
    pending: () => writes.size + reads.size,
    unanswered: () => [...writes.values(), ...reads.values()].map(({ request }) => request),
    status: () => consensus.status(),
    quiescence: (alive) => consensus.quiescence(alive),
    awaiting: (name) => consensus.awaiting?.(name),
    start(recovered) {
      consensus.start(recovered);
      expiry?.start();
    },
    receive(from, message) {
      if (isStoreRequest(message)) handle(from, message);
      else if (watches !== undefined && isWatch(message)) watches.add(from, message.key);
      else consensus.receive(from, message);
    },
    timeout(timer) {
      if (timer === LEASE_TIMER) expiry?.look(state, leader === environment.self);
      else consensus.timeout(timer);
    },
    synced: (token) => consensus.synced(token),
    storageFailed: (token, error) => consensus.storageFailed(token, error),
    disconnected: (peer) => consensus.disconnected?.(peer),
  };
}

/** Told from what was done to the state, not from what was answered. */
function effectOf(
  command: KeyValueCommand | undefined,
  response: KeyValueResponse | undefined,
  carriedOut: boolean,
): ApplyObservation['effect'] {
  if (carriedOut) return 'new';
  if (command === undefined || command.op === 'read') return 'none';
  return response?.status === 'ok' || response?.status === 'mismatch' ? 'repeated' : 'none';
}

/** A request's size stands for that of its entry: both hold the command and a few numbers. */
const logCommand = (command: KeyValueCommand): Command => ({ data: command, bytes: requestBytes(command) });

/**
 * What the lives of one replica hand on: the state of its state machine at a few entries of its log. A restart goes on from
 * the last that it knows to be committed, and applies again what came after it. That spares the simulator's time and
 * nobody else's: in virtual time, applying is free.
 */
export interface Checkpoints {
  /** Entry (index, term) has been applied to `state`, which is later changed in place. */
  applied(state: MachineState, index: number, term: number): void;
  /** The last at or before `last` whose entry has the term that `termAt` says, and what comes of it. */
  resume(
    last: number,
    termAt: (index: number) => number | undefined,
  ): { readonly state: MachineState; readonly index: number } | undefined;
}

interface Checkpoint {
  readonly index: number;
  readonly term: number;
  readonly data: unknown;
}

/** Entries from one to the next, at least. */
const INTERVAL = 1024;
/** The next change copies the maps: so many entries pay for each key and session. */
const ENTRIES_PER_KEY = 4;

/** Of a machine that does not say its size there are none. */
export function createCheckpoints(machine: ReplicatedStateMachine): Checkpoints {
  let latest: Checkpoint | undefined;
  /** Of the last entries applied before a crash a replica need not know that they are committed. */
  let previous: Checkpoint | undefined;
  let next = machine.size === undefined ? Number.POSITIVE_INFINITY : INTERVAL;
  return {
    applied(state, index, term) {
      if (index < next) return;
      previous = latest;
      latest = { index, term, data: machine.snapshot(state).data };
      next = index + Math.max(INTERVAL, ENTRIES_PER_KEY * (machine.size?.(state) ?? 0));
    },
    resume(last, termAt) {
      const known = [latest, previous].find(
        (one) => one !== undefined && one.index <= last && termAt(one.index) === one.term,
      );
      return known && { state: machine.restore(known.data), index: known.index };
    },
  };
}
