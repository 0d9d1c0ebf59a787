/** Calls of clients and their answers; a read that misses a write says which. */

import {
  isStoreRequest,
  isStoreResponse,
  type StoreRequest,
} from '../../../algorithms/client-library/store-messages.ts';
import type { KeyValueCommand } from '../../../algorithms/state-machine/key-value-command.ts';
import { getOrCreate } from '../../../core/get-or-create.ts';
import { listed } from '../../../core/list-text.ts';
import type {
  GroundsObservation,
  MessageObservation,
  NodeId,
  Observation,
  OperationObservation,
} from '../../../engine/kernel/observation.ts';
import { nameOf, ofKind, processNames, type RecordedRun, termName } from './recorded-run.ts';
import { formatInstant, type TraceLine } from './trace-line.ts';

/** Up to this many calls are all traced. With more, only those on the keys that the violation names are. */
const ALL_TOLD = 12;

const shown = (value: unknown): string => (value === null || value === undefined ? 'nothing' : JSON.stringify(value));

/** `write of 3 to k1`, `read of k1`. */
export function describeCall({ f, key, value }: Pick<OperationObservation, 'f' | 'key' | 'value'>): string {
  switch (f) {
    case 'read':
      return `read of ${key}`;
    case 'delete':
      return `delete of ${key}`;
    case 'cas': {
      const [expected, next] = Array.isArray(value) ? value : [undefined, value];
      return `change of ${key} from ${shown(expected)} to ${shown(next)}`;
    }
    case 'append':
      return `append of ${shown(value)} to ${key}`;
    case 'write':
      return `write of ${shown(value)} to ${key}`;
    default:
      return `call about ${key}`;
  }
}

export const describeCommand = ({ op, key, value, expected }: KeyValueCommand): string =>
  describeCall({ f: op, key, value: op === 'cas' ? [expected, value] : value });

/** The keys that the violation names. If it names none, those that clients called, provided that there were few calls. */
export function isKeyInQuestion(run: RecordedRun): (key: string) => boolean {
  const keys = ofKind(run, 'operation').flatMap(({ type, key }) => (type === 'invoke' ? [key] : []));
  const named = keys.filter((key) => isAbout(run, key));
  const inQuestion = new Set(named.length > 0 || keys.length > ALL_TOLD ? named : keys);
  return (key) => inQuestion.has(key);
}

export function tellOperations(run: RecordedRun): TraceLine[] {
  const operations = ofKind(run, 'operation');
  const invocations = operations.filter(({ type }) => type === 'invoke');
  const named = new Set(invocations.map(({ key }) => key).filter((key) => isAbout(run, key)));
  const all = invocations.length <= ALL_TOLD || named.size === 0 || run.calledAt !== undefined;
  const answerers = answerersOf(run);
  const confirmations = ofKind(run, 'grounds').filter(({ grounds }) => grounds.of === 'read');
  const told = operations
    .filter(({ key }) => all || named.has(key))
    .map((operation): TraceLine => {
      const { time, node, type } = operation;
      const via = run.calledAt?.(operation.user);
      const text =
        type === 'invoke'
          ? `${nameOf(run, node)} calls${via === undefined ? '' : ` ${nameOf(run, via)}`}: ${describeCall(operation)}`
          : outcomeOf(run, operation, operations, answerers.get(operation), confirmations);
      const routine = !isAbout(run, operation.key);
      return { time, about: operation, node, subject: 'operation', text, routine };
    });
  return all ? [...told, ...tellRetries(run)] : told;
}

/** The machine whose answer ended each operation, which is where a stale read or a lost write begins. */
function answerersOf(run: RecordedRun): ReadonlyMap<Observation, NodeId> {
  const answerers = new Map<Observation, NodeId>();
  /** By client machine. */
  const heard = new Map<NodeId, NodeId>();
  for (const observation of run.observations) {
    if (observation.kind === 'message') {
      const { type, message, fromNode, toNode } = observation;
      if (type === 'deliver' && isStoreResponse(message)) heard.set(toNode, fromNode);
    } else if (observation.kind === 'operation' && observation.type === 'ok') {
      const answerer = heard.get(observation.node);
      if (answerer !== undefined) answerers.set(observation, answerer);
    }
  }
  return answerers;
}

/** A call that is sent again and again, perhaps to others, is one line. */
function tellRetries(run: RecordedRun): TraceLine[] {
  /** By client machine and call. */
  const repeated = new Map<string, MessageObservation[]>();
  for (const about of ofKind(run, 'message')) {
    const { type, from, message } = about;
    if (type !== 'send' || !isStoreRequest(message) || message.attempt === 1) continue;
    getOrCreate(repeated, `${from}/${message.operation}`, () => []).push(about);
  }
  return [...repeated.values()].map((sent): TraceLine => {
    const [about] = sent;
    const { time, fromNode, message } = about;
    const call = describeCommand((message as StoreRequest).command);
    const asked = listed([...new Set(sent.map(({ toNode }) => nameOf(run, toNode)))]);
    const again = sent.length === 1 ? '' : ` ${sent.length} times until ${formatInstant(sent[sent.length - 1].time)}`;
    const text = `${nameOf(run, fromNode)} repeats its ${call} at ${asked}${again}`;
    return { time, about, node: fromNode, subject: 'operation', text, routine: true };
  });
}

const isAbout = ({ violation }: RecordedRun, key: string): boolean => violation.about?.keys?.includes(key) === true;

function outcomeOf(
  run: RecordedRun,
  operation: OperationObservation,
  all: readonly OperationObservation[],
  answerer: NodeId | undefined,
  confirmations: readonly GroundsObservation[],
): string {
  const { node, type, f, value, position, reason } = operation;
  const call = `${nameOf(run, node)}'s ${describeCall(operation)}`;
  if (type === 'ok' && f === 'read') {
    const at = answerer === undefined ? '' : ` at ${nameOf(run, answerer)}`;
    const why = confirmed(
      run,
      confirmations.findLast(
        ({ node: where, time }) => where === answerer && time >= operation.invokedAt && time <= operation.time,
      ),
    );
    return `${call}${at} answers ${shown(value)}${why}${missed(run, operation, all)}`;
  }
  const place = position === undefined ? '' : ` (entry ${position.index} of ${termName(run, position.term)})`;
  if (type === 'ok') {
    const by = answerer === undefined ? '' : ` by ${nameOf(run, answerer)}`;
    return `${call} is acknowledged${by}${place}`;
  }
  const why = reason === undefined ? '' : ` (${reason})`;
  return type === 'fail'
    ? `${call} fails, without effect${why}`
    : `${call} gets no response; it may still take effect${why}`;
}

/** Names the replicas that confirmed the leadership of the one that answered. */
function confirmed(run: RecordedRun, { node, grounds }: Partial<GroundsObservation> = {}): string {
  if (node === undefined || grounds?.of !== 'read') return '';
  const who = processNames(run);
  const others = grounds.by.map(who).filter((name) => name !== nameOf(run, node));
  if (others.length === 0) return `, by ${nameOf(run, node)} without confirming its leadership`;
  return grounds.lease
    ? `, by its lease from ${listed(others)}`
    : `, after ${listed(others)} had confirmed that it leads`;
}

/** The last write that was acknowledged before the read began, if the read answers something older. */
function missed(run: RecordedRun, read: OperationObservation, all: readonly OperationObservation[]): string {
  const writes = all.filter(
    ({ f, key, type }) => f === 'write' && key === read.key && type !== 'invoke' && type !== 'fail',
  );
  const last = writes.filter(({ type, time }) => type === 'ok' && time < read.invokedAt).at(-1);
  if (last === undefined || last.value === read.value) return '';
  const source = writes.find(({ value }) => value === read.value);
  const older = read.value === null || (source !== undefined && source.type === 'ok' && source.time < last.invokedAt);
  if (!older) return '';
  return `, though ${nameOf(run, last.node)}'s ${describeCall(last)} was acknowledged at ${formatInstant(last.time)}, before the read began`;
}
