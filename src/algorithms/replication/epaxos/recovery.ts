/**
 * The recovery protocol of EPaxos*, which completes an instance whose proposer is slow or down. A replica leads a higher ballot and asks
 * a majority for their votes, as in the first phase of Paxos. If the command may have been committed on the fast path, the recovery must
 * keep its dependencies, but only after it has *validated* that no rival is committed without it. In all other cases it aborts the
 * command by committing a no-op, and a running proposer submits the command again.
 */
import type { KeyValueCommand } from '../../state-machine/key-value-command.ts';
import type { InstanceId, InstanceValue } from '../instance-events.ts';
import { join, noteSeen, startAccept } from './commit.ts';
import { conflict, covers, exceeds, type Instance, idOf, instanceAt, zeros } from './instances.ts';
import { conflictsOf, keyState } from './key-states.ts';
import type { Recover, RecoverOk, Rivals, Validate, ValidateOk } from './messages.ts';
import { broadcast, type EpaxosReplica, report, save, send } from './replica.ts';

interface Prepare {
  readonly stage: 'prepare';
  readonly ballot: number;
  /** By row. */
  readonly votes: Map<number, RecoverOk>;
}

interface Validation {
  stage: 'validate' | 'wait';
  readonly ballot: number;
  readonly proposal: InstanceValue;
  /** The majority that has answered `recover` (Q in the paper), and those of it that have yet to answer `validate`. */
  readonly quorum: readonly number[];
  readonly missing: Set<number>;
  /** How many of the quorum have pre-accepted the proposal unchanged (|Rmax|). */
  readonly support: number;
  readonly rivals: InstanceId[];
}

export type RecoveryRound = Prepare | Validation;

/** Ballots after 0 belong to the replicas in turn. */
export function startRecovery(replica: EpaxosReplica, instance: Instance): void {
  const { self, size } = replica;
  const ballot = (Math.floor(instance.promised / size) + 1) * size + self;
  const vote = promise(replica, instance, ballot);
  broadcast(replica, { kind: 'epaxos/recover', id: idOf(instance), ballot });
  instance.round = { stage: 'prepare', ballot, votes: new Map() };
  onRecoverOk(replica, self, instance, vote);
}

export function onRecover(replica: EpaxosReplica, from: number, instance: Instance, { ballot }: Recover): void {
  if (ballot > instance.promised) send(replica, from, promise(replica, instance, ballot));
  else if (ballot === instance.promised) send(replica, from, voteOf(instance, ballot));
}

function voteOf(instance: Instance, ballot: number): RecoverOk {
  const { phase, acceptedAt, value, initial } = instance;
  return { kind: 'epaxos/recover-ok', id: idOf(instance), ballot, phase, acceptedAt, value, initial };
}

function promise(replica: EpaxosReplica, instance: Instance, ballot: number): RecoverOk {
  const vote = voteOf(instance, ballot);
  const { id, phase, acceptedAt, value } = vote;
  join(instance, ballot);
  save(replica, instance);
  replica.journal.sync();
  const accepted = phase === 'accepted' ? { ballot: acceptedAt, value: value as InstanceValue } : undefined;
  const isLeader = ballot % replica.size === replica.self;
  report(replica, { type: 'promised', id, ballot, isLeader, isPreAccepted: phase === 'pre-accepted', accepted });
  return vote;
}

/** No vote is committed: such a replica answers with `commit`. */
export function onRecoverOk(replica: EpaxosReplica, from: number, instance: Instance, vote: RecoverOk): void {
  const { round } = instance;
  const { ballot } = vote;
  if (round === undefined || round.stage === 'pre-accept' || round.stage === 'accept' || round.ballot !== ballot)
    return;
  if (round.stage === 'prepare') {
    if (round.votes.set(from, vote).size >= replica.quorums.majority) chooseValue(replica, instance, round);
    return;
  }
  // A late vote from outside the quorum may settle what validation would wait for.
  if (vote.phase === 'accepted') startAccept(replica, instance, ballot, vote.value as InstanceValue);
  else if (from === instance.row) abort(replica, instance, ballot);
}

function chooseValue(replica: EpaxosReplica, instance: Instance, { ballot, votes }: Prepare): void {
  const quorum = [...votes.keys()];
  const accepted = [...votes.values()].filter(({ phase }) => phase === 'accepted');
  const unchanged = [...votes.values()].flatMap(({ value, initial }) =>
    value && initial && !exceeds(value.dependencies, initial.dependencies) ? [value] : [],
  );
  if (accepted.length > 0) {
    // The slow path may have committed the value of the highest ballot.
    const latest = accepted.reduce((best, vote) => (vote.acceptedAt > best.acceptedAt ? vote : best));
    startAccept(replica, instance, ballot, latest.value as InstanceValue);
  } else if (votes.has(instance.row) || unchanged.length < leastSupport(replica)) {
    // There was no fast path: the proposer has not taken it and no longer can, or too few replicas agreed with it.
    abort(replica, instance, ballot);
  } else {
    const [proposal] = unchanged;
    const support = unchanged.length;
    instance.round = { stage: 'validate', ballot, proposal, quorum, missing: new Set(quorum), support, rivals: [] };
    instance.timer = undefined;
    const request: Validate = { kind: 'epaxos/validate', id: idOf(instance), ballot, value: proposal };
    for (const row of quorum) if (row !== replica.self) send(replica, row, request);
    onValidateOk(replica, replica.self, instance, validate(replica, instance, request));
  }
}

/** A fast quorum has at least this many replicas in common with a majority. */
const leastSupport = ({ quorums }: EpaxosReplica): number => quorums.majority - quorums.fastFailures;

function abort(replica: EpaxosReplica, instance: Instance, ballot: number): void {
  startAccept(replica, instance, ballot, { command: null, dependencies: zeros(replica.size) });
}

export function onValidate(replica: EpaxosReplica, from: number, instance: Instance, request: Validate): void {
  if (request.ballot === instance.promised) send(replica, from, validate(replica, instance, request));
}

/** Commands that this replica sees from now on will depend on the instance. It reports the rivals that it has seen before. */
function validate(replica: EpaxosReplica, instance: Instance, { id, ballot, value }: Validate): ValidateOk {
  instance.initial = value;
  noteSeen(replica, instance, value);
  save(replica, instance);
  replica.journal.sync();
  return { kind: 'epaxos/validate-ok', id, ballot, ...rivalsOf(replica, id, value) };
}

function rivalsOf({ store, instances }: EpaxosReplica, id: InstanceId, proposal: InstanceValue): Rivals {
  const command = proposal.command as KeyValueCommand;
  const { seen, executed } = keyState(store, command.key);
  // An executed command cannot depend on this one, which is not committed here.
  let hasCommittedRival = exceeds(conflictsOf(executed, command), proposal.dependencies);
  const rivals: InstanceId[] = [];
  conflictsOf(seen, command).forEach((last, row) => {
    if (row === id.row) return;
    for (let index = Math.max(proposal.dependencies[row], instances.executed[row]) + 1; index <= last; index++) {
      const other = instances.rows[row].get(index);
      const value = other?.phase === 'committed' ? other.value : other?.initial;
      if (!value?.command || !conflict(value.command, command) || covers(value.dependencies, id)) continue;
      if (other?.phase === 'committed') hasCommittedRival = true;
      else rivals.push({ row, index });
    }
  });
  return { hasCommittedRival, rivals };
}

export function onValidateOk(replica: EpaxosReplica, from: number, instance: Instance, reply: ValidateOk): void {
  const { round } = instance;
  if (round?.stage !== 'validate' || round.ballot !== reply.ballot || !round.missing.delete(from)) return;
  const { ballot, proposal, quorum, support, rivals } = round;
  rivals.push(...reply.rivals);
  // With the least support, a fast quorum would include all replicas outside this quorum. The proposer of a rival cannot be in it.
  const lacksFastQuorum = support === leastSupport(replica) && rivals.some((rival) => !quorum.includes(rival.row));
  if (reply.hasCommittedRival || lacksFastQuorum) abort(replica, instance, ballot);
  else if (round.missing.size > 0) return;
  else if (rivals.length === 0) startAccept(replica, instance, ballot, proposal);
  else {
    round.stage = 'wait';
    instance.waitingSupport = Math.max(instance.waitingSupport, support);
    broadcast(replica, { kind: 'epaxos/waiting', id: idOf(instance), support });
    replica.waiting.add(instance);
  }
}

/**
 * Continues the recoveries whose rivals have been decided. Two recoveries never wait for each other: a rival with more than the least
 * support leaves too few replicas for this command's fast quorum.
 */
export function resumeRecoveries(replica: EpaxosReplica): void {
  for (const instance of replica.waiting) {
    const { round } = instance;
    if (round?.stage === 'wait') {
      // A rival that has been dropped counts as undecided. The next ballot validates again.
      const rivals = round.rivals.map(({ row, index }) => instanceAt(replica.instances, row, index));
      const hasYielded = (rival: Instance | undefined): boolean =>
        rival?.phase === 'committed' && (!rival.value?.command || covers(rival.value.dependencies, instance));
      const hasWon = (rival: Instance | undefined): boolean =>
        rival !== undefined &&
        (rival.phase === 'committed' ? !hasYielded(rival) : rival.waitingSupport > leastSupport(replica));
      if (rivals.some(hasWon)) abort(replica, instance, round.ballot);
      else if (rivals.every(hasYielded)) startAccept(replica, instance, round.ballot, round.proposal);
      else continue;
    }
    replica.waiting.delete(instance);
  }
}
