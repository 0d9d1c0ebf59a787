/** The messages between clients and the replicated store. */
import type { Message } from '../environment.ts';
import type { ClientRequest, StoreAnswer } from '../replication/client-request.ts';
import type { KeyValueCommand } from '../state-machine/key-value-command.ts';

export type { StoreAnswer, StoreRefusal, StoreResult } from '../replication/client-request.ts';

export interface StoreRequest extends Message, Omit<ClientRequest, 'from' | 'bytes'> {
  readonly kind: 'store/request';
  /** A replica that forwards requests, but knows no leader, refuses this one and does not hold it. */
  readonly requiresLeader?: true;
  /** Its sender is a replica that passes a client's request on, under an operation number of its own. */
  readonly isForwarded?: true;
}

export interface StoreResponse extends Message {
  readonly kind: 'store/response';
  readonly operation: number;
  readonly attempt: number;
  readonly answer: StoreAnswer;
  /** The request was forwarded over datagrams, so a copy of it may take effect in spite of a refusal. */
  readonly mayHaveEffect?: true;
  /** Its sender has forwarded the request, so the answer is not its own. */
  readonly isRelayed?: true;
  /** In the answer to a forwarded request: its size on the wire, which the relayed answer has too. */
  readonly bytes?: number;
}

export const isStoreRequest = (message: Message): message is StoreRequest => message.kind === 'store/request';
export const isStoreResponse = (message: Message): message is StoreResponse => message.kind === 'store/response';
export const isForwardedRequest = (message: Message): boolean =>
  isStoreRequest(message) && message.isForwarded === true;
/** Whether a replica has answered from its own state. */
export const isOwnResponse = (message: Message): message is StoreResponse =>
  isStoreResponse(message) && message.isRelayed === undefined;

/** Headers of HTTP/2 and gRPC frames, compressed, and the fields above. */
const ENVELOPE_BYTES = 64;

/** Bytes on the wire. */
export const requestBytes = ({ key, valueBytes = 0 }: KeyValueCommand): number =>
  ENVELOPE_BYTES + key.length + valueBytes;

/** Bytes on the wire of an answer that carries `valueBytes` of data. */
export const responseBytes = (valueBytes: number): number => ENVELOPE_BYTES + valueBytes;

/** Bytes on the wire of the answer to a command. `valueBytes`: the size of the value that the store holds. */
export const answerBytes = (command: KeyValueCommand, answer: StoreAnswer, valueBytes: number): number =>
  responseBytes(answer.status === 'ok' ? Math.max(valueBytes, command.answerBytes ?? 0) : valueBytes);

/** A client asks whether a replica serves reads again. No user's operation has this number. */
export const HEALTH_CHECK: StoreRequest = {
  kind: 'store/request',
  operation: 0,
  attempt: 1,
  command: { op: 'read', key: 'health-check' },
};

/** A replica that is about to be stopped sends this to its clients unasked. It has the form of a failed health check. */
export const SHUTDOWN_NOTICE: StoreResponse = {
  kind: 'store/response',
  operation: HEALTH_CHECK.operation,
  attempt: HEALTH_CHECK.attempt,
  answer: { status: 'not-leader', leader: undefined },
};

export const isShutdownNotice = (message: Message): boolean =>
  isStoreResponse(message) && message.operation === SHUTDOWN_NOTICE.operation;

/** A client opens a connection to a replica that forwards requests, or tests it. */
export const PING: Message = { kind: 'store/ping' };
export const isPing = (message: Message): boolean => message.kind === PING.kind;

export interface Pong extends Message {
  readonly kind: 'store/pong';
  /** False if the replica is no voter, or is about to be stopped. */
  readonly takesRequests: boolean;
}

export const pong = (takesRequests: boolean): Pong => ({ kind: 'store/pong', takesRequests });
export const isPong = (message: Message): message is Pong => message.kind === 'store/pong';

/** A proxy asks a replica for its role, as `GET /primary` asks Patroni. */
export interface RoleCheck extends Message {
  readonly kind: 'store/role-check';
  /** The answer repeats it. */
  readonly id: number;
}

export const ROLE_CHECK = { kind: 'store/role-check' } as const;
export const roleCheck = (id: number): RoleCheck => ({ kind: ROLE_CHECK.kind, id });
export const isRoleCheck = (message: Message): message is RoleCheck => message.kind === ROLE_CHECK.kind;

/** `none`: it is outside the group, or a primary that has lost its lease. */
export type ServingRole = 'primary' | 'replica' | 'none';

export interface RoleAnswer extends Message {
  readonly kind: 'store/role';
  readonly id: number;
  readonly role: ServingRole;
}

export const ROLE_CHECK_KINDS = [ROLE_CHECK.kind, 'store/role'] as const;

export const roleAnswer = ({ id }: RoleCheck, role: ServingRole): RoleAnswer => ({ kind: 'store/role', id, role });
export const isRoleAnswer = (message: Message): message is RoleAnswer => message.kind === 'store/role';
