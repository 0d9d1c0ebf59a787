/** The requests of clients at their proposer. It answers after execution, so reads and writes are linearizable. */
import { getOrCreate } from '../../../core/get-or-create.ts';
import type { Micros } from '../../../core/time.ts';
import type { KeyValueResponse } from '../../state-machine/key-value-command.ts';
import type { ClientRequest, StoreAnswer } from '../client-request.ts';
import type { Instance } from './instances.ts';
import { type EpaxosReplica, hasQuorum } from './replica.ts';

export interface OpenRequest {
  readonly request: ClientRequest;
  readonly receivedAt: Micros;
  committedAt: Micros;
  /** Undefined until its first instance is committed. */
  isFast: boolean | undefined;
  isBlocked: boolean;
}

export interface Requests {
  /** The requests that have not been answered. */
  count: number;
  /** Those to be proposed next. */
  readonly unproposed: OpenRequest[];
  /** By key: how many commands of this replica are committed and not executed, and the requests that are delayed for them. */
  readonly blocked: Map<string, { count: number; readonly delayed: OpenRequest[] }>;
}

const ASK_ANOTHER: StoreAnswer = { status: 'not-leader', leader: undefined };
const UNKNOWN: StoreAnswer = { status: 'unknown', leader: undefined };

export function onRequest(replica: EpaxosReplica, request: ClientRequest): void {
  const { requests, environment, options } = replica;
  if (!replica.hasJoined || !hasQuorum(replica)) {
    replica.clients.answer(request, ASK_ANOTHER);
    return;
  }
  if (replica.catchUp.isFarBehind) {
    // The command could commit, but would wait for its dependencies until the transfer ends.
    replica.clients.answer(request, { status: 'not-leader', leader: replica.config.replicas[replica.catchUp.source] });
    return;
  }
  const now = environment.now();
  const caller: OpenRequest = { request, receivedAt: now, committedAt: now, isFast: undefined, isBlocked: false };
  requests.count++;
  // Each new command of a hot key extends the cycle that the blocked ones wait for. The cycle closes once all proposers pause.
  const blocked = requests.blocked.size === 0 ? undefined : requests.blocked.get(request.command.key);
  if (blocked !== undefined && blocked.count >= options.blockedLimit) blocked.delayed.push(caller);
  else requests.unproposed.push(caller);
}

export function noteCommitted({ journal, environment }: EpaxosReplica, { caller }: Instance, isFast: boolean): void {
  if (caller === undefined) return;
  caller.isFast ??= isFast;
  journal.afterSync(() => {
    caller.committedAt = environment.now();
  });
}

export function noteBlocked({ requests }: EpaxosReplica, { caller }: Instance): void {
  if (caller === undefined || caller.isBlocked) return;
  caller.isBlocked = true;
  getOrCreate(requests.blocked, caller.request.command.key, () => ({ count: 0, delayed: [] })).count++;
}

/** The instance is executed. Without a `response` it was aborted, or it was executed by the replica that sent a snapshot. */
export function finishRequest(
  replica: EpaxosReplica,
  instance: Instance,
  response?: KeyValueResponse,
  valueBytes = 0,
): void {
  const caller = takeCaller(replica, instance);
  if (caller === undefined) return;
  const { journal, environment, requests, config } = replica;
  const { request, receivedAt } = caller;
  // The instance can also hold a command from before this replica lost its disk.
  if (instance.phase === 'committed' && instance.value?.command !== request.command) {
    requests.unproposed.push(caller);
    return;
  }
  const hasValue = response !== undefined && 'value' in response;
  // With the commits of its dependencies on disk, an acknowledged write is executed again at a restart.
  journal.sync();
  journal.afterSync(() => {
    answer(replica, caller, hasValue ? response : UNKNOWN, hasValue && response.value !== null ? valueBytes : 0);
    if (response === undefined) return;
    const commitLatency = caller.committedAt - receivedAt;
    const executionLatency = environment.now() - receivedAt;
    config.instances?.ordered?.({ isFast: caller.isFast === true, commitLatency, executionLatency });
  });
}

function takeCaller({ requests, options }: EpaxosReplica, instance: Instance): OpenRequest | undefined {
  const { caller } = instance;
  instance.caller = undefined;
  const blocked = caller?.isBlocked ? requests.blocked.get(caller.request.command.key) : undefined;
  if (caller === undefined || blocked === undefined) return caller;
  caller.isBlocked = false;
  if (--blocked.count < options.blockedLimit)
    for (const each of blocked.delayed.splice(0)) requests.unproposed.push(each);
  if (blocked.count === 0) requests.blocked.delete(caller.request.command.key);
  return caller;
}

/** A replica that has lost its quorum sends its clients elsewhere. Their commands may still be committed. */
export function abandonRequests(replica: EpaxosReplica): void {
  const { instances, requests, self } = replica;
  if (requests.count === 0) return;
  for (const instance of instances.rows[self].values()) {
    const caller = takeCaller(replica, instance);
    if (caller !== undefined) answer(replica, caller, UNKNOWN);
  }
  for (const caller of requests.unproposed.splice(0)) answer(replica, caller, ASK_ANOTHER);
}

function answer(
  { requests, clients }: EpaxosReplica,
  { request }: OpenRequest,
  result: StoreAnswer,
  valueBytes = 0,
): void {
  requests.count--;
  clients.answer(request, result, valueBytes);
}
