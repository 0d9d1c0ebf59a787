/**
 * For replication schemes with a log and a configuration service: what a replica knew when it answered a call on a key in question. A key is *dirty* at a
 * replica whose log has an update of it that the replica does not know to be committed.
 */
import { isOwnResponse, isStoreRequest, isStoreResponse } from '../../../algorithms/client-library/store-messages.ts';
import type { ProcessId } from '../../../algorithms/environment.ts';
import {
  NO_CONFIGURATION,
  type StoreConfiguration,
} from '../../../algorithms/replication/configuration/configuration.ts';
import { commandDigest } from '../../../algorithms/state-machine/command-digest.ts';
import type { KeyValueCommand } from '../../../algorithms/state-machine/key-value-command.ts';
import { getOrCreate } from '../../../core/get-or-create.ts';
import { listed } from '../../../core/list-text.ts';
import type { LogObservation, MessageObservation, NodeId } from '../../../engine/kernel/observation.ts';
import { nameOf, type RecordedRun } from './recorded-run.ts';
import { hasEpochs } from './tell-configurations.ts';
import { describeCommand, isKeyInQuestion } from './tell-operations.ts';
import { formatInstant, type TraceLine } from './trace-line.ts';

interface Replica {
  /** Digests by index. */
  readonly log: Map<number, number>;
  committed: number;
  /** The newest epoch that it has been told of. */
  epoch: number;
  /** The last message from another replica. */
  heard?: MessageObservation;
}

interface Known {
  readonly run: RecordedRun;
  readonly replicas: Map<NodeId, Replica>;
  /** By digest. */
  readonly commands: Map<number, KeyValueCommand>;
  /** When each message was sent, by id. */
  readonly sentAt: Map<number, number>;
  epoch: number;
  /** The members in that epoch. */
  members: readonly ProcessId[];
}

export function tellAnswers(run: RecordedRun): TraceLine[] {
  if (!hasEpochs(run)) return [];
  const known: Known = { run, replicas: new Map(), commands: new Map(), sentAt: new Map(), epoch: 0, members: [] };
  const isTold = isKeyInQuestion(run);
  /** By client and operation. */
  const calls = new Map<string, KeyValueCommand>();
  return run.observations.flatMap((about): TraceLine[] => {
    if (about.kind === 'log') noteLog(replicaOn(known, about.node), about);
    if (about.kind !== 'message') return [];
    const { type, time, message, from, to, fromNode } = about;
    noteMessage(known, about);
    if (isStoreRequest(message)) {
      calls.set(`${from}/${message.operation}`, message.command);
      known.commands.set(commandDigest(message.command), message.command);
    }
    if (type !== 'send' || !isOwnResponse(message) || !('value' in message.answer)) return [];
    const command = calls.get(`${to}/${message.operation}`);
    if (command === undefined || !isTold(command.key)) return [];
    const grounds = command.op === 'read' ? groundsOfRead(known, about, command.key) : holdersOf(known, command);
    const { epoch } = replicaOn(known, fromNode);
    const stale = epoch < known.epoch ? `; it is in epoch ${epoch}, but epoch ${known.epoch} is in force` : '';
    const text = `${nameOf(run, fromNode)} responds to the ${describeCommand(command)}: ${grounds}${stale}`;
    return [{ time, about, node: fromNode, subject: 'operation', text, routine: false }];
  });
}

const replicaOn = ({ replicas }: Known, node: NodeId): Replica =>
  getOrCreate(replicas, node, (): Replica => ({ log: new Map(), committed: 0, epoch: 0 }));

function noteLog(replica: Replica, { change, index, digest }: LogObservation): void {
  if (change === 'append') replica.log.set(index, digest);
  else if (change === 'commit') replica.committed = index;
  else for (const held of [...replica.log.keys()]) if (held >= index) replica.log.delete(held);
}

function noteMessage(known: Known, about: MessageObservation): void {
  const { id, type, time, message, toNode } = about;
  const { epoch, members } =
    'configuration' in message ? (message.configuration as StoreConfiguration) : NO_CONFIGURATION;
  if (type === 'send') {
    known.sentAt.set(id, time);
    if (message.kind === 'configuration/is' && epoch > known.epoch) Object.assign(known, { epoch, members });
  } else if (type === 'deliver' && !isStoreResponse(message) && message.kind !== 'configuration/propose') {
    const replica = replicaOn(known, toNode);
    replica.epoch = Math.max(replica.epoch, epoch);
    replica.heard = about;
  }
}

function groundsOfRead(known: Known, { time, fromNode }: MessageObservation, key: string): string {
  const { log, committed, heard } = replicaOn(known, fromNode);
  const dirty = [...log].filter(([index, digest]) => index > committed && known.commands.get(digest)?.key === key);
  const entries = dirty.length === 1 ? 'entry' : 'entries';
  const state =
    dirty.length === 0
      ? `${key} is clean`
      : `${key} is dirty (${entries} ${listed(dirty.map(([index]) => `${index}`))})`;
  const held = `${state}, and it has committed up to entry ${committed}`;
  if (heard?.time !== time || isStoreRequest(heard.message)) return `${held}; it asked no other replica`;
  const { message, id } = heard;
  const kind = message.kind === 'version/is' ? 'the version reply' : `a ${message.kind}`;
  const says = 'committed' in message ? `, which says that entry ${message.committed} is committed` : '';
  const sender = nameOf(known.run, heard.fromNode);
  const isRemoved = message.kind === 'version/is' && !known.members.includes(heard.from);
  const removed = isRemoved ? `; ${sender} is no longer a member` : '';
  return `${held}, on ${kind} that ${sender} sent at ${formatInstant(known.sentAt.get(id) ?? time)}${says}${removed}`;
}

function holdersOf({ run, replicas }: Known, command: KeyValueCommand): string {
  const digest = commandDigest(command);
  const holders = [...replicas].filter(([, { log }]) => [...log.values()].includes(digest)).map(([node]) => node);
  const names = holders.sort((a, b) => a - b).map((node) => nameOf(run, node));
  return names.length === 0 ? 'it is in no log' : `it is in the log of ${listed(names)}`;
}
