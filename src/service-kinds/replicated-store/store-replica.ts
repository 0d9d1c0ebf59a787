/**
 * One replica of the store: hosts a consensus protocol and a state machine, and answers clients.
 *
 * Writes go through the log; their answer waits for the entry to be applied here. Reads go through `Consensus.read`,
 * which says when the local state is fresh enough. A replica that may not answer names the leader if it knows one.
 *
 * When leadership is lost, writes in flight are answered `unknown` at once, so that clients need not wait for their
 * timeout: the entry may still be committed by the next leader. Repeating such a write is safe, since its session
 * makes it take effect once (see state-machine/session-table.ts).
 */

import {
  isRoleCheck,
  isStoreRequest,
  requestBytes,
  responseBytes,
  roleAnswer,
  type StoreRequest,
} from '../../algorithms/client-library/store-messages.ts';
import type { Command, Consensus, ConsensusConfig, ConsensusProtocol } from '../../algorithms/consensus/consensus.ts';
import type { Environment, Message, Process, ProcessId } from '../../algorithms/environment.ts';
import type { KeyValueCommand } from '../../algorithms/state-machine/key-value-command.ts';
import type { ReplicatedStateMachine } from '../../algorithms/state-machine/state-machine.ts';
import type { ParameterValues } from '../../core/parameters.ts';
import { requireSynchronous } from '../../engine/cluster/require-synchronous.ts';
import type { ApplyObservation } from '../../engine/kernel/observation.ts';
import { createAppliedState } from './applied-state.ts';
import type { Checkpoints } from './checkpoints.ts';
import { createLeaseExpiry, LEASE_TIMER } from './expire-leases.ts';
import { PendingRequests } from './pending-requests.ts';
import { servingRoleOf } from './routing/serving-role.ts';
import { isWatch } from './watches.ts';

export interface StoreReplica extends Process, Pick<Consensus, 'status' | 'quiescence' | 'awaiting'> {
  readonly consensus: Consensus;
  /** The number of client requests that are accepted and not yet answered. */
  pending(): number;
  /** Those requests. */
  unanswered(): readonly StoreRequest[];
}

/** Observes a replica, and must not influence it. */
export interface StoreReplicaObserver {
  /** A client's command is handed to the protocol, whether it will take it or not. */
  proposed(command: KeyValueCommand): void;
  /** `command` is undefined for entries of the protocol's own. */
  applied(index: number, term: number, command: KeyValueCommand | undefined, effect: ApplyObservation['effect']): void;
  /** A client got an answer, not a refusal. */
  served(): void;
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
  replicaMachine: ReplicaMachine,
): StoreReplica {
  const requests = new PendingRequests(environment, observer);
  const { callbacks, watches, current } = createAppliedState(environment, replicaMachine, requests, observer);
  const consensus = protocol.create(environment, callbacks, config);
  requireSynchronous(consensus, protocol.name);

  const readsAnywhere = protocol.readsAnywhere?.(config.options) === true;
  /** A spare or a removed replica gets no entries, so its state would stay stale for ever. */
  const isMember = (): boolean => {
    const { voters, outgoing, learners } = consensus.status().membership;
    return [voters, outgoing, learners].some((members) => members.includes(environment.self));
  };

  const handle = (from: ProcessId, request: StoreRequest): void => {
    const { command } = request;
    if (command.op === 'read') {
      const token = requests.addRead(from, request);
      if (readsAnywhere && !isMember()) callbacks.readFailed(token);
      else consensus.read(token, command.key);
      return;
    }
    observer.proposed(command);
    requests.beginProposal();
    requests.endProposal(from, request, consensus.propose(logCommand(command)));
  };

  const expiry = createLeaseExpiry(environment, replicaMachine.machine, (command) => {
    observer.proposed(command);
    consensus.propose(logCommand(command));
  });

  return {
    consensus,
    pending: () => requests.count(),
    unanswered: () => requests.all(),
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
      else if (isRoleCheck(message))
        environment.send(from, roleAnswer(message, servingRoleOf(consensus)), responseBytes(0));
      else consensus.receive(from, message);
    },
    timeout(timer) {
      if (timer === LEASE_TIMER) expiry?.look(current(), requests.leader === environment.self);
      else consensus.timeout(timer);
    },
    synced: (token) => consensus.synced(token),
    storageFailed: (token, error) => consensus.storageFailed(token, error),
    disconnected: (peer) => consensus.disconnected?.(peer),
    stopping: () => consensus.stopping?.(),
  };
}

/** A request's size stands for that of its entry: both hold the command and a few numbers. */
const logCommand = (command: KeyValueCommand): Command => ({
  data: command,
  bytes: requestBytes(command),
  key: command.key,
});
