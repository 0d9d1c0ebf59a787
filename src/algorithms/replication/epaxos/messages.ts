/** The messages of EPaxos, and their sizes. */
import type { Micros } from '../../../core/time.ts';
import type { InstanceId, InstanceValue, Vector } from '../instance-events.ts';
import type { Vote } from './instances.ts';
import type { StoreSnapshot } from './snapshot.ts';

interface About<Kind extends string> {
  readonly kind: `epaxos/${Kind}`;
  readonly id: InstanceId;
}

interface InBallot<Kind extends string> extends About<Kind> {
  readonly ballot: number;
}

export type PreAccept = About<'pre-accept'> & { readonly value: InstanceValue };
export type PreAcceptOk = About<'pre-accept-ok'> & { readonly dependencies: Vector };
export type AcceptValue = InBallot<'accept'> & { readonly value: InstanceValue };
export type AcceptOk = InBallot<'accept-ok'>;
export type Commit = About<'commit'> & { readonly value: InstanceValue };

export type Recover = InBallot<'recover'>;
export type RecoverOk = InBallot<'recover-ok'> & Readonly<Omit<Vote, 'promised'>>;
export type Validate = InBallot<'validate'> & { readonly value: InstanceValue };
export type ValidateOk = InBallot<'validate-ok'> & Rivals;
/** `support`: how many replicas of the recovery's quorum had pre-accepted the proposal unchanged. */
export type Waiting = About<'waiting'> & { readonly support: number };

/** A *rival* of a proposal conflicts with it, and neither depends on the other. At most one of the two can be committed like that. */
export interface Rivals {
  readonly hasCommittedRival: boolean;
  /** The uncommitted ones. Their final dependencies may still include the proposal. */
  readonly rivals: readonly InstanceId[];
}

export interface ProgressReport {
  readonly kind: 'epaxos/progress' | 'epaxos/progress-ok';
  readonly committed: Vector;
  readonly highest: Vector;
  /** By row: up to here, the sender leads no round whose messages may still be queued. */
  readonly notInFlight: Vector;
  /** The sender's tick, and that of the last report that it has from the receiver. */
  readonly tick: number;
  readonly echo: number;
  /** The sender hears nothing from the receiver. */
  readonly isDeaf: boolean;
}

/** A keep-alive message from a replica whose other messages wait for its disk. */
interface Busy {
  readonly kind: 'epaxos/busy';
}

/** The commits after `committed` and up to `until`, except the indices that are `known` in each row. */
export interface Gaps {
  readonly committed: Vector;
  readonly until: Vector;
  readonly known: readonly ReadonlySet<number>[];
}

/** `remaining` repeats the last chunk's, and is absent at first. */
export interface Fetch {
  readonly kind: 'epaxos/fetch';
  readonly gaps: Gaps;
  readonly askedAt: Micros;
  readonly writes: number;
  readonly remaining?: number;
}

/** One part of a transfer. The last part stands for the content of all. */
export interface Chunk {
  readonly kind: 'epaxos/chunk';
  /** Repeats the request's. */
  readonly askedAt: Micros;
  readonly bytes: number;
  readonly remaining: number;
  readonly snapshot?: StoreSnapshot;
  readonly commits?: readonly Commit[];
}

export type InstanceRequest = PreAccept | AcceptValue | Commit | Recover | Validate | Waiting;
export type InstanceReply = PreAcceptOk | AcceptOk | RecoverOk | ValidateOk;
export type EpaxosMessage = InstanceRequest | InstanceReply | ProgressReport | Busy | Fetch | Chunk;

/** The size of a message or record without its command: ids, ballots and dependencies. */
export const PLAIN_BYTES = 48;
const COMMAND_BYTES = 32;

export function commandBytes(value: InstanceValue | undefined): number {
  const command = value?.command;
  return command ? COMMAND_BYTES + command.key.length + (command.valueBytes ?? 0) : 0;
}

export function messageBytes(message: EpaxosMessage): number {
  if (message.kind === 'epaxos/chunk') return PLAIN_BYTES + message.bytes;
  return PLAIN_BYTES + commandBytes((message as Partial<Commit>).value);
}

export const MESSAGE_KINDS: readonly EpaxosMessage['kind'][] = [
  'epaxos/pre-accept',
  'epaxos/pre-accept-ok',
  'epaxos/accept',
  'epaxos/accept-ok',
  'epaxos/commit',
  'epaxos/recover',
  'epaxos/recover-ok',
  'epaxos/validate',
  'epaxos/validate-ok',
  'epaxos/waiting',
  'epaxos/progress',
  'epaxos/progress-ok',
  'epaxos/busy',
  'epaxos/fetch',
  'epaxos/chunk',
];
