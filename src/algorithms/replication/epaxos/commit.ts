/**
 * The commit protocol. A proposer asks all replicas which conflicting commands they know. If a fast quorum knows no more than the
 * proposer, the command is committed after one round trip (the fast path). Otherwise a majority must accept the union of the replies,
 * as in the second phase of Paxos (the slow path).
 */
import { deepEqual } from '../../../core/deep-equal.ts';
import type { Micros } from '../../../core/time.ts';
import type { KeyValueCommand } from '../../state-machine/key-value-command.ts';
import type { InstanceValue } from '../instance-events.ts';
import { adjustBackoff } from './backoff.ts';
import { advance, exceeds, type Instance, idOf, include, instanceAt } from './instances.ts';
import { conflictsOf, keyState, note } from './key-states.ts';
import type { AcceptOk, AcceptValue, PreAccept, PreAcceptOk } from './messages.ts';
import { broadcast, type EpaxosReplica, report, responsive, save, send } from './replica.ts';
import { noteCommitted, type OpenRequest } from './requests.ts';

export interface PreAcceptRound {
  readonly stage: 'pre-accept';
  readonly startedAt: Micros;
  readonly proposal: InstanceValue;
  /** The rows that have replied. */
  readonly voters: number[];
  /** How many of them have added no dependency. */
  unchanged: number;
  readonly union: number[];
}

export interface AcceptRound {
  readonly stage: 'accept';
  readonly ballot: number;
  readonly proposal: InstanceValue;
  readonly voters: number[];
}

/** Submit: starts the next instance of this replica's row. */
export function propose(replica: EpaxosReplica, caller: OpenRequest): void {
  const { self, instances, store } = replica;
  const { command } = caller.request;
  const instance = instanceAt(instances, self, instances.highest[self] + 1) as Instance;
  const { seen } = keyState(store, command.key);
  const dependencies = conflictsOf(seen, command).slice();
  // A row's commands of one key form a chain, reads included. That is why one index can stand for all earlier ones.
  dependencies[self] = seen.any[self];
  const proposal: InstanceValue = { command, dependencies };
  instance.caller = caller;
  preAccept(replica, instance, proposal, proposal);
  broadcast(replica, { kind: 'epaxos/pre-accept', id: idOf(instance), value: proposal });
  const startedAt = replica.environment.now();
  const union = dependencies.slice();
  instance.round = { stage: 'pre-accept', startedAt, proposal, voters: [self], unchanged: 1, union };
  choosePath(replica, instance, instance.round);
}

export function onPreAccept(replica: EpaxosReplica, from: number, instance: Instance, { id, value }: PreAccept): void {
  if (instance.phase === 'pre-accepted' && instance.promised === 0 && deepEqual(instance.initial, value)) {
    // The first reply may be lost. A vote never changes, whatever this replica has seen since.
    send(replica, from, {
      kind: 'epaxos/pre-accept-ok',
      id,
      dependencies: (instance.value as InstanceValue).dependencies,
    });
  }
  if (instance.promised > 0 || instance.phase !== 'initial') return;
  const command = value.command as KeyValueCommand;
  const dependencies = value.dependencies.slice();
  // Later commands of the proposer's row depend on this one already.
  include(dependencies, conflictsOf(keyState(replica.store, command.key).seen, command), id.row);
  preAccept(replica, instance, value, exceeds(dependencies, value.dependencies) ? { command, dependencies } : value);
  send(replica, from, { kind: 'epaxos/pre-accept-ok', id, dependencies });
}

function preAccept(replica: EpaxosReplica, instance: Instance, initial: InstanceValue, value: InstanceValue): void {
  instance.phase = 'pre-accepted';
  instance.initial = initial;
  instance.value = value;
  noteSeen(replica, instance, value);
  save(replica, instance);
  replica.journal.sync();
  report(replica, { type: 'pre-accepted', id: idOf(instance), ballot: 0, value });
}

export function onPreAcceptOk(
  replica: EpaxosReplica,
  from: number,
  instance: Instance,
  { dependencies }: PreAcceptOk,
): void {
  const { round } = instance;
  if (round?.stage !== 'pre-accept' || round.voters.includes(from)) return;
  round.voters.push(from);
  if (exceeds(dependencies, round.proposal.dependencies)) {
    include(round.union, dependencies);
    // The proposer may never see an aborted command itself, and would take the slow path for this key for ever.
    const command = round.proposal.command as KeyValueCommand;
    include(conflictsOf(keyState(replica.store, command.key).seen, command), dependencies, replica.self);
  } else round.unchanged++;
  choosePath(replica, instance, round);
}

/** From 7 replicas on, a fast quorum is larger than a majority. The proposer then waits for it, for half a timeout at most. */
export function choosePath(replica: EpaxosReplica, instance: Instance, round: PreAcceptRound): void {
  const { quorums, environment, options } = replica;
  const { proposal, voters, unchanged, union, startedAt } = round;
  if (unchanged >= quorums.fast) {
    decide(replica, instance, 0, proposal, true);
  } else if (voters.length >= quorums.majority) {
    const mayBeFast = unchanged === voters.length && responsive(replica) >= quorums.fast;
    if (mayBeFast && environment.now() - startedAt < options.recoveryTimeout.min / 2) return;
    startAccept(replica, instance, 0, { command: proposal.command, dependencies: union });
  }
}

/** The slow path, which also ends every recovery. */
export function startAccept(replica: EpaxosReplica, instance: Instance, ballot: number, proposal: InstanceValue): void {
  accept(replica, instance, ballot, proposal);
  broadcast(replica, { kind: 'epaxos/accept', id: idOf(instance), ballot, value: proposal });
  instance.round = { stage: 'accept', ballot, proposal, voters: [] };
  onAcceptOk(replica, replica.self, instance, { ballot });
}

export function onAccept(
  replica: EpaxosReplica,
  from: number,
  instance: Instance,
  { id, ballot, value }: AcceptValue,
): void {
  if (ballot < instance.promised) return;
  accept(replica, instance, ballot, value);
  send(replica, from, { kind: 'epaxos/accept-ok', id, ballot });
}

function accept(replica: EpaxosReplica, instance: Instance, ballot: number, value: InstanceValue): void {
  join(instance, ballot);
  instance.phase = 'accepted';
  instance.acceptedAt = ballot;
  instance.value = value;
  noteSeen(replica, instance, value);
  save(replica, instance);
  replica.journal.sync();
  report(replica, { type: 'accepted', id: idOf(instance), ballot, value });
}

/** Abandons a lower ballot that this replica leads, and gives the leader of `ballot` a whole timeout. */
export function join(instance: Instance, ballot: number): void {
  instance.promised = ballot;
  instance.round = undefined;
  instance.timer = undefined;
}

export function onAcceptOk(
  replica: EpaxosReplica,
  from: number,
  instance: Instance,
  { ballot }: Pick<AcceptOk, 'ballot'>,
): void {
  const { round } = instance;
  if (round?.stage !== 'accept' || round.ballot !== ballot || round.voters.includes(from)) return;
  if (round.voters.push(from) >= replica.quorums.majority) decide(replica, instance, ballot, round.proposal, false);
}

/** The commit is synced before it has any effect: a recovery that finds the proposer uncommitted concludes that there was no fast path. */
function decide(
  replica: EpaxosReplica,
  instance: Instance,
  ballot: number,
  value: InstanceValue,
  isFast: boolean,
): void {
  commit(replica, instance, value);
  replica.journal.sync();
  report(replica, { type: 'committed', id: idOf(instance), ballot, value });
  broadcast(replica, { kind: 'epaxos/commit', id: idOf(instance), value });
  noteCommitted(replica, instance, isFast);
}

/** A commit that another replica has decided needs no sync. After a crash it is learned again. */
export function onCommit(replica: EpaxosReplica, instance: Instance, value: InstanceValue): void {
  if (instance.phase === 'committed') return;
  commit(replica, instance, value);
  report(replica, { type: 'committed', id: idOf(instance), value });
  noteCommitted(replica, instance, false);
}

function commit(replica: EpaxosReplica, instance: Instance, value: InstanceValue): void {
  instance.phase = 'committed';
  instance.value = value;
  instance.round = undefined;
  noteSeen(replica, instance, value);
  save(replica, instance);
  advance(replica.instances, instance.row);
  replica.ready.push(instance);
  adjustBackoff(replica, value);
}

/** Later commands of the key will depend on this one. */
export function noteSeen({ store }: EpaxosReplica, instance: Instance, value: InstanceValue | undefined): void {
  if (value?.command) note(keyState(store, value.command.key).seen, instance, value.command);
}
