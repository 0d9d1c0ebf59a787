/**
 * Egalitarian Paxos: consensus without a leader. Every replica proposes its clients' commands, and the replicas agree on the conflicting
 * commands that each one depends on. Two commands conflict if they have the same key and one of them writes.
 *
 * Source: F. Ryabinin, A. Gotsman and P. Sutra, "Making Democracy Work: Fixing and Simplifying Egalitarian Paxos" (OPODIS 2025, arXiv
 * 2511.02743), with its optimized recovery, as specified in TLA+ at github.com/TerismanRashek/Spec-EPaxos. Read `commit.ts`,
 * `execution.ts` and `recovery.ts` in this order. `journal.ts`, `snapshot.ts` and `catch-up.ts` add restarts. `progress.ts` and
 * `timeouts.ts` add lost messages and full links.
 *
 * Unlike the paper, a set of dependencies is one index per proposer, and a commit is accepted in any ballot. The replicas are fixed,
 * and the state machine is always the key-value store.
 */

import type { BuiltIn } from '../../../core/parameters.ts';
import type { Quiescence } from '../../consensus/consensus.ts';
import { audited } from '../../durability.ts';
import type { Environment, Message } from '../../environment.ts';
import type { InstanceValue } from '../instance-events.ts';
import type { Clients, ReplicationConfig, ReplicationScheme } from '../replication.ts';
import { storageFailure } from '../update-log.ts';
import { BACKOFF_MAX } from './backoff.ts';
import { fetchIfBehind, joinIfInformed, markJoined, onChunk, onFetch } from './catch-up.ts';
import { onAccept, onAcceptOk, onCommit, onPreAccept, onPreAcceptOk, propose } from './commit.ts';
import { executeReady } from './execution.ts';
import { awaiting, disputed, type InspectedReplica, left, steadyCopies } from './inspect.ts';
import { exceeds, type Instance, instanceAt } from './instances.ts';
import type { DiskRecord } from './journal.ts';
import type { EpaxosMessage, InstanceReply, InstanceRequest } from './messages.ts';
import { MESSAGE_KINDS } from './messages.ts';
import { checkOptions, epaxosOptions, quorumsOf, readOptions } from './options.ts';
import { announceBacklog, askForProgress, onProgress, sendProgress } from './progress.ts';
import { promiseOf } from './promises.ts';
import { onRecover, onRecoverOk, onValidate, onValidateOk, resumeRecoveries } from './recovery.ts';
import { createReplica, type EpaxosReplica, hasQuorum, peerAt, send } from './replica.ts';
import { abandonRequests, onRequest } from './requests.ts';
import { compact, isSnapshotDue, restore } from './snapshot.ts';
import { checkTimeouts } from './timeouts.ts';

const TICK = 1;

export const epaxos: BuiltIn<ReplicationScheme> = {
  name: 'epaxos',
  summary:
    'leaderless consensus: any replica commits a command in one round trip unless a concurrent command conflicts with it. ' +
    'Replicas neither join nor leave',
  source: 'Ryabinin, Gotsman & Sutra, Making Democracy Work (EPaxos*), OPODIS 2025',
  memory: 0,
  options: epaxosOptions,
  check: checkOptions,
  guarantees: () => ({ linearizable: true, durable: true, convergent: true, becomesIdle: true }),
  entryPoints: () => 'all',
  configured: false,
  ordersByDependencies: true,
  writesNeed: (_, replicas) => quorumsOf(replicas).majority,
  left,
  equalWithin: (values) => 2 * BACKOFF_MAX * readOptions(values).recoveryTimeout.max,
  disputed: (_, replicas, hear) => disputed(replicas, hear),
  steadyCopies,
  messages: MESSAGE_KINDS,
  create: audited(createEpaxosReplica, promiseOf),
};

function receive(replica: EpaxosReplica, from: number, message: EpaxosMessage): void {
  const peer = peerAt(replica, from);
  peer.unansweredSince = undefined;
  if (message.kind === 'epaxos/busy') return;
  if (message.kind === 'epaxos/fetch') onFetch(replica, from, message);
  else if (message.kind === 'epaxos/chunk') onChunk(replica, from, message);
  else if (!('id' in message)) onProgress(replica, from, message);
  else {
    const { id, kind } = message;
    const instance = instanceAt(replica.instances, id.row, id.index);
    if (instance !== undefined && instance.phase !== 'committed') step(replica, from, instance, message);
    else if (kind === 'epaxos/recover' || kind === 'epaxos/validate' || kind === 'epaxos/accept') {
      // A replica that knows the outcome votes no more. If it has dropped the instance, the sender must fetch a snapshot.
      if (instance === undefined) sendProgress(replica, peer, 'epaxos/progress-ok');
      else send(replica, from, { kind: 'epaxos/commit', id, value: instance.value as InstanceValue });
    }
  }
}

function step(
  replica: EpaxosReplica,
  from: number,
  instance: Instance,
  message: InstanceRequest | InstanceReply,
): void {
  if (message.kind === 'epaxos/pre-accept') onPreAccept(replica, from, instance, message);
  else if (message.kind === 'epaxos/pre-accept-ok') onPreAcceptOk(replica, from, instance, message);
  else if (message.kind === 'epaxos/commit') onCommit(replica, instance, message.value);
  else if (message.kind === 'epaxos/accept') onAccept(replica, from, instance, message);
  else if (message.kind === 'epaxos/accept-ok') onAcceptOk(replica, from, instance, message);
  else if (message.kind === 'epaxos/recover') onRecover(replica, from, instance, message);
  else if (message.kind === 'epaxos/recover-ok') onRecoverOk(replica, from, instance, message);
  else if (message.kind === 'epaxos/validate') onValidate(replica, from, instance, message);
  else if (message.kind === 'epaxos/validate-ok') onValidateOk(replica, from, instance, message);
  else instance.waitingSupport = Math.max(instance.waitingSupport, message.support);
}

/** After each input: does what the input has made possible. */
function proceed(replica: EpaxosReplica): void {
  const { ready, requests, waiting } = replica;
  if (waiting.size > 0) resumeRecoveries(replica);
  while (ready.length > 0 || requests.unproposed.length > 0) {
    executeReady(replica);
    if (requests.unproposed.length > 0) for (const caller of requests.unproposed.splice(0)) propose(replica, caller);
  }
  if (isSnapshotDue(replica)) compact(replica, 'background');
}

function tick(replica: EpaxosReplica): void {
  replica.environment.setTimer(TICK, replica.options.heartbeatInterval);
  replica.tick++;
  announceBacklog(replica);
  fetchIfBehind(replica);
  if (!replica.hasJoined) joinIfInformed(replica);
  if (hasQuorum(replica)) checkTimeouts(replica);
  else {
    abandonRequests(replica);
    replica.notInFlight = replica.instances.highest.slice();
  }
  // The reports go last, so that their echoes confirm the requests of this tick.
  askForProgress(replica);
}

function createEpaxosReplica(
  environment: Environment<Message, unknown>,
  clients: Clients,
  config: ReplicationConfig,
): InspectedReplica {
  const replica = createReplica(environment, clients, config);
  const { instances, store, requests, journal, options } = replica;
  const idle: Quiescence = {
    period: options.heartbeatInterval,
    keepAliveInterval: Number.POSITIVE_INFINITY,
    toleratedSilence: Number.POSITIVE_INFINITY,
    readsAppend: true,
    deadline: options.recoveryTimeout.min,
  };
  return {
    start({ records, integrity }) {
      if (integrity === 'corrupt') {
        environment.halt('its log is damaged');
        return;
      }
      restore(replica, records as readonly DiskRecord[]);
      if (records.length > 0) journal.syncAll();
      else if (!environment.incarnation) markJoined(replica);
      proceed(replica);
      askForProgress(replica);
      // Replicas that boot together must not time out together.
      environment.setTimer(TICK, Math.ceil(options.heartbeatInterval * (1 - environment.random())));
    },
    request(request) {
      onRequest(replica, request);
      proceed(replica);
    },
    receive(process, message) {
      const from = replica.rowOf.get(process);
      if (from === undefined) return;
      receive(replica, from, message as EpaxosMessage);
      proceed(replica);
    },
    timeout() {
      tick(replica);
      proceed(replica);
    },
    synced: () => journal.synced(),
    storageFailed: (_, error) => environment.halt(storageFailure(error)),
    pending: () => requests.count,
    awaiting: (name = String) => awaiting(replica, name),
    // There is no common log. The indices count the executed writes.
    status: () => ({
      role: 'follower',
      term: 0,
      leader: undefined,
      commitIndex: store.writes,
      appliedIndex: store.writes,
      lastIndex: store.writes,
      membership: { voters: config.replicas, outgoing: [], learners: [] },
    }),
    quiescence() {
      const isBusy = requests.count > 0 || !journal.isIdle() || exceeds(instances.highest, instances.executed);
      return isBusy || !replica.hasJoined ? undefined : idle;
    },
    parts: replica,
    state: {
      instances,
      store,
      requests,
      peers: replica.peers,
      catchUp: replica.catchUp,
      get hasJoined() {
        return replica.hasJoined;
      },
      get executedSinceSnapshot() {
        return replica.executedSinceSnapshot;
      },
      get tick() {
        return replica.tick;
      },
      get notInFlight() {
        return replica.notInFlight;
      },
      get backoff() {
        return replica.backoff;
      },
    },
  };
}
