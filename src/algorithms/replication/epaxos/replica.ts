/** The state of one replica, and how it writes, sends and reports. */
import type { Micros } from '../../../core/time.ts';
import type { Environment, Message, ProcessId } from '../../environment.ts';
import { firstId } from '../../incarnation.ts';
import type { InstanceStep, Vector } from '../instance-events.ts';
import type { Clients, ReplicationConfig } from '../replication.ts';
import type { CatchUp } from './catch-up.ts';
import { createInstances, type Instance, type Instances, zeros } from './instances.ts';
import { type InstanceRecord, VoteJournal } from './journal.ts';
import { createKeyStates, type KeyStates } from './key-states.ts';
import { commandBytes, type EpaxosMessage, messageBytes, PLAIN_BYTES } from './messages.ts';
import { type EpaxosOptions, type Quorums, quorumsOf, readOptions } from './options.ts';
import type { Requests } from './requests.ts';

export interface EpaxosPeer {
  readonly row: number;
  /** What it has reported last. */
  committed: Vector | undefined;
  notInFlight: Vector;
  isDeaf: boolean;
  /** Its tick in its last report. */
  echo: number;
  /** The last tick of this replica that it has echoed. */
  confirmed: number;
  /** Since when this replica has asked it for its progress and heard nothing. */
  unansweredSince: Micros | undefined;
}

/** Plain data. */
export interface ReplicaState {
  readonly instances: Instances;
  readonly store: KeyStates;
  /** By row, without this replica. */
  readonly peers: readonly EpaxosPeer[];
  readonly requests: Requests;
  readonly catchUp: CatchUp;
  /** How many timeouts the replica waits before the first recovery of an instance. */
  backoff: number;
  /** False after a restart with a blank disk, until the replica knows its own earlier commands. */
  hasJoined: boolean;
  executedSinceSnapshot: number;
  /** The number of the last tick. It is unique across restarts. */
  tick: number;
  /** See `ProgressReport`. Replaced at each tick. */
  notInFlight: Vector;
}

export interface EpaxosReplica extends ReplicaState {
  /** The committed instances that `execute` has yet to look at. */
  readonly ready: Instance[];
  /** The instances whose recovery may be waiting for rivals. */
  readonly waiting: Set<Instance>;
  readonly environment: Environment<Message, unknown>;
  readonly clients: Clients;
  readonly config: ReplicationConfig;
  readonly options: EpaxosOptions;
  readonly quorums: Quorums;
  readonly journal: VoteJournal;
  /** The row of this replica, and the number of rows. */
  readonly self: number;
  readonly size: number;
  readonly rowOf: ReadonlyMap<ProcessId, number>;
}

export function createReplica(
  environment: Environment<Message, unknown>,
  clients: Clients,
  config: ReplicationConfig,
): EpaxosReplica {
  const size = config.replicas.length;
  const self = config.replicas.indexOf(environment.self);
  const others = [...config.replicas.keys()].filter((row) => row !== self);
  return {
    environment,
    clients,
    config,
    self,
    size,
    options: readOptions(config.options),
    quorums: quorumsOf(size),
    journal: new VoteJournal(environment),
    rowOf: new Map(config.replicas.map((process, row) => [process, row])),
    instances: createInstances(size),
    store: createKeyStates(size),
    peers: others.map((row) => ({
      row,
      committed: undefined,
      notInFlight: zeros(size),
      isDeaf: false,
      echo: 0,
      confirmed: 0,
      unansweredSince: undefined,
    })),
    requests: { count: 0, unproposed: [], blocked: new Map() },
    catchUp: {
      startedAt: environment.now(),
      available: zeros(size),
      announced: zeros(size),
      pending: undefined,
      due: zeros(size),
      source: self,
      transfer: undefined,
      isFarBehind: false,
      total: undefined,
    },
    ready: [],
    waiting: new Set(),
    executedSinceSnapshot: 0,
    tick: firstId(environment),
    notInFlight: zeros(size),
    backoff: 1,
    hasJoined: false,
  };
}

export function recordOf({ row, index, phase, promised, acceptedAt, value, initial }: Instance): InstanceRecord {
  return { type: 'vote', row, index, phase, promised, acceptedAt, value, initial };
}

/** Appends the state of an instance. Only its first record with a command has that command's bytes. The caller decides whether to sync. */
export function save({ journal }: EpaxosReplica, instance: Instance): void {
  const bytes = instance.isCommandSaved ? 0 : commandBytes(instance.value ?? instance.initial);
  instance.isCommandSaved ||= bytes > 0;
  journal.append(recordOf(instance), PLAIN_BYTES + bytes);
}

/** Sends without waiting for the disk. */
export function transmit({ environment, config }: EpaxosReplica, row: number, message: EpaxosMessage): void {
  environment.send(config.replicas[row], message, messageBytes(message));
}

export function send(replica: EpaxosReplica, row: number, message: EpaxosMessage): void {
  replica.journal.afterSync(() => transmit(replica, row, message));
}

/** Skips silent peers. Their links would fill with messages that delay their catch-up, which brings the same commands. */
export function broadcast(replica: EpaxosReplica, message: EpaxosMessage): void {
  replica.journal.afterSync(() => {
    for (const peer of replica.peers) if (!isSilent(replica, peer)) transmit(replica, peer.row, message);
  });
}

export function report({ config, journal }: EpaxosReplica, step: InstanceStep): void {
  const observe = config.instances?.step;
  if (observe !== undefined) journal.afterSync(() => observe(step));
}

export const peerAt = ({ peers, self }: EpaxosReplica, row: number): EpaxosPeer => peers[row < self ? row : row - 1];

export const isSilent = ({ environment, options }: EpaxosReplica, { unansweredSince }: EpaxosPeer): boolean =>
  unansweredSince !== undefined && environment.now() - unansweredSince >= options.recoveryTimeout.min;

/** The replicas that are not silent, including this one. */
export function responsive(replica: EpaxosReplica): number {
  let count = 1;
  for (const peer of replica.peers) if (!isSilent(replica, peer)) count++;
  return count;
}

export const hasQuorum = (replica: EpaxosReplica): boolean => responsive(replica) >= replica.quorums.majority;
