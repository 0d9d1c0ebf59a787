/** What a replica's messages promise of its disk. Only a higher ballot or the commit replaces a vote. */
import { deepEqual } from '../../../core/deep-equal.ts';
import type { PromiseOf } from '../../durability.ts';
import type { InstanceId, InstanceValue } from '../instance-events.ts';
import { covers, type Vote } from './instances.ts';
import { conflictsOf, keyState } from './key-states.ts';
import type { EpaxosMessage } from './messages.ts';
import type { ReplicaState } from './replica.ts';

/** A later write of the key would depend on the instance. */
const isSeen = ({ store }: ReplicaState, id: InstanceId, value: InstanceValue | undefined): boolean =>
  !value?.command ||
  covers(conflictsOf(keyState(store, value.command.key).seen, { ...value.command, op: 'write' }), id);

function hasVote(sent: EpaxosMessage, { phase, promised, acceptedAt, value, initial }: Vote): boolean {
  switch (sent.kind) {
    case 'epaxos/pre-accept':
      return phase !== 'initial' && initial !== undefined;
    case 'epaxos/pre-accept-ok':
      return initial !== undefined && (phase === 'accepted' || deepEqual(value?.dependencies, sent.dependencies));
    case 'epaxos/accept':
    case 'epaxos/accept-ok':
      return phase === 'accepted' && Math.min(acceptedAt, promised) >= sent.ballot;
    case 'epaxos/recover':
    case 'epaxos/recover-ok':
      return promised >= sent.ballot;
    case 'epaxos/validate-ok':
      return initial !== undefined && promised >= sent.ballot;
    default:
      return initial !== undefined;
  }
}

export const promiseOf: PromiseOf<EpaxosMessage, ReplicaState> = (sent) => {
  // A replica may pass on a commit that it has only learned.
  if (
    !('id' in sent) ||
    sent.kind === 'epaxos/commit' ||
    sent.kind === 'epaxos/waiting' ||
    sent.kind === 'epaxos/validate'
  )
    return undefined;
  const { kind, id } = sent;
  return {
    what: `its ${kind} of instance ${id.index} of proposer ${id.row + 1} in ballot ${'ballot' in sent ? sent.ballot : 0}`,
    isKept(restarted) {
      const vote = restarted.instances.rows[id.row].get(id.index);
      if (vote === undefined) return covers(restarted.instances.executed, id);
      return isSeen(restarted, id, vote.value ?? vote.initial) && (vote.phase === 'committed' || hasVote(sent, vote));
    },
  };
};
