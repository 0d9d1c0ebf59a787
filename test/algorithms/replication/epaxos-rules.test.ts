/** The safety rules of EPaxos*, at replica 0 of five. Replica 4 has proposed a write. */
import { describe, expect, it } from 'vitest';
import type { Message } from '../../../src/algorithms/environment.ts';
import { inertEnvironment } from '../../../src/algorithms/inert-environment.ts';
import {
  onAccept,
  onAcceptOk,
  onCommit,
  onPreAccept,
  startAccept,
} from '../../../src/algorithms/replication/epaxos/commit.ts';
import { epaxos } from '../../../src/algorithms/replication/epaxos/epaxos.ts';
import { instanceAt } from '../../../src/algorithms/replication/epaxos/instances.ts';
import type { RecoverOk } from '../../../src/algorithms/replication/epaxos/messages.ts';
import {
  onRecover,
  onRecoverOk,
  onValidateOk,
  resumeRecoveries,
  startRecovery,
} from '../../../src/algorithms/replication/epaxos/recovery.ts';
import { createReplica, type EpaxosReplica } from '../../../src/algorithms/replication/epaxos/replica.ts';
import { defaultValues } from '../../../src/core/parameters.ts';

type Value = NonNullable<RecoverOk['value']>;

const id = { row: 4, index: 1 };
const write = (...dependencies: number[]) => ({ command: { op: 'write', key: 'x', value: 1 }, dependencies }) as Value;
const PROPOSED = write(0, 0, 0, 0, 0);
const EXTENDED = write(0, 0, 0, 1, 0);
const NO_OP = { command: null, dependencies: [0, 0, 0, 0, 0] };
/** The first ballot of replica 0 after the initial one. */
const ballot = 5;

function loneReplica() {
  const sent: (Message & { value?: Value })[] = [];
  let isDurable = true;
  const journal = {
    append() {
      isDurable = false;
    },
    sync() {
      isDurable = true;
    },
    afterSync: (action: () => void) => action(),
  };
  function send(_to: number, message: Message): void {
    expect(isDurable, `the state behind ${message.kind} is durable`).toBe(true);
    sent.push(message);
  }
  const config = { replicas: [0, 1, 2, 3, 4], options: defaultValues(epaxos.options) };
  const created = createReplica({ ...inertEnvironment(0, 0), send }, {} as never, config as never);
  const replica = { ...created, journal } as unknown as EpaxosReplica;
  const instance = instanceAt(replica.instances, id.row, id.index)!;
  const chosen = () => sent.find(({ kind }) => kind === 'epaxos/accept')?.value;
  return { replica, instance, sent, chosen };
}

it('adds the conflicting commands that it has seen to the dependencies', () => {
  const { replica, instance, sent } = loneReplica();
  onCommit(replica, instanceAt(replica.instances, 3, 1)!, PROPOSED);
  onPreAccept(replica, 4, instance, { kind: 'epaxos/pre-accept', id, value: PROPOSED });
  expect(sent).toMatchObject([{ dependencies: EXTENDED.dependencies }]);
});

it('ignores lower ballots after a promise', () => {
  const { replica, instance, sent } = loneReplica();
  onRecover(replica, 2, instance, { kind: 'epaxos/recover', id, ballot: 7 });
  onRecover(replica, 1, instance, { kind: 'epaxos/recover', id, ballot: 6 });
  onPreAccept(replica, 4, instance, { kind: 'epaxos/pre-accept', id, value: PROPOSED });
  onAccept(replica, 1, instance, { kind: 'epaxos/accept', id, ballot: 6, value: PROPOSED });
  onAccept(replica, 2, instance, { kind: 'epaxos/accept', id, ballot: 7, value: PROPOSED });
  expect(sent).toMatchObject([
    { kind: 'epaxos/recover-ok', ballot: 7 },
    { kind: 'epaxos/accept-ok', ballot: 7 },
  ]);
});

it('commits once three different replicas have accepted its ballot', () => {
  const { replica, instance } = loneReplica();
  startAccept(replica, instance, ballot, PROPOSED);
  onAcceptOk(replica, 1, instance, { ballot });
  onAcceptOk(replica, 1, instance, { ballot });
  onAcceptOk(replica, 3, instance, { ballot: 0 });
  expect(instance.phase).toBe('accepted');
  onAcceptOk(replica, 2, instance, { ballot });
  expect(instance.phase).toBe('committed');
});

describe('a recovery', () => {
  const preAccepted = (value: Value) => ({ phase: 'pre-accepted', value, initial: PROPOSED });
  const accepted = (acceptedAt: number, value: Value) => ({ phase: 'accepted', acceptedAt, value });

  /** `votes`: by replica. */
  function recovering(votes: object, lone = loneReplica()) {
    startRecovery(lone.replica, lone.instance);
    for (const [from, vote] of Object.entries(votes))
      onRecoverOk(lone.replica, Number(from), lone.instance, { id, ballot, phase: 'initial', ...vote });
    return lone;
  }

  function validated(rivalRows: number[], lone = loneReplica()) {
    const { replica, instance } = recovering({ 1: preAccepted(PROPOSED), 2: {} }, lone);
    const reply = { kind: 'epaxos/validate-ok', id, ballot, hasCommittedRival: false } as const;
    onValidateOk(replica, 1, instance, { ...reply, rivals: [] });
    onValidateOk(replica, 2, instance, { ...reply, rivals: rivalRows.map((row) => ({ row, index: 1 })) });
    return lone;
  }

  it.each([
    ['waits for a majority', { 1: accepted(0, PROPOSED) }, undefined],
    ['keeps the value of the highest ballot', { 1: accepted(0, PROPOSED), 2: accepted(3, EXTENDED) }, EXTENDED],
    ['aborts if the proposer has not committed', { 1: preAccepted(PROPOSED), 4: preAccepted(PROPOSED) }, NO_OP],
    ['aborts if no vote agrees with the proposer', { 1: preAccepted(EXTENDED), 2: {} }, NO_OP],
  ])('%s', (_, votes, value) => {
    expect(recovering(votes).chosen()).toEqual(value);
  });

  it('keeps a command without rivals that may have taken the fast path', () => {
    expect(validated([]).chosen()).toEqual(PROPOSED);
  });

  it('aborts if the fast quorum would have needed the proposer of a rival', () => {
    expect(validated([3]).chosen()).toEqual(NO_OP);
  });

  describe.each([
    ['depends on the command', write(0, 0, 0, 0, 1), PROPOSED],
    ['ignores the command', PROPOSED, NO_OP],
  ])('with a conflicting write that %s', (_, rival, value) => {
    const commitRival = (replica: EpaxosReplica) => onCommit(replica, instanceAt(replica.instances, 2, 1)!, rival);

    it('decides at once if that is committed', () => {
      const lone = loneReplica();
      commitRival(lone.replica);
      expect(validated([], lone).chosen()).toEqual(value);
    });

    it('otherwise waits for its commit', () => {
      const { replica, chosen } = validated([2]);
      resumeRecoveries(replica);
      expect(chosen()).toBeUndefined();
      commitRival(replica);
      resumeRecoveries(replica);
      expect(chosen()).toEqual(value);
    });
  });
});
