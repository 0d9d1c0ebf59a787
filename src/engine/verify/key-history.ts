/**
 * The writes to a store that keeps copies by key, as its replicas receive and acknowledge them. It tells whether a value
 * *reflects* a write: the value contains the write, or comes from a write that may have replaced it.
 *
 * A request takes effect each time a replica handles it, so a retried write has a range of ranks. The rank is the
 * coordinator's timestamp where the last write wins, and the order of handling where writes become siblings.
 *
 * Memory: the last `WINDOW` writes of each key. Nothing is required after skipped time, whose writes are not observed.
 */
import { isOwnResponse, isStoreRequest } from '../../algorithms/client-library/store-messages.ts';
import type { ClientRequest } from '../../algorithms/replication/client-request.ts';
import type { KeyValueCommand, Scalar, Value } from '../../algorithms/state-machine/key-value-command.ts';
import { getOrCreate } from '../../core/get-or-create.ts';
import { DAY, MILLISECOND, type Micros } from '../../core/time.ts';
import type { MessageObservation, NodeId } from '../kernel/observation.ts';
import type { Trace } from '../kernel/trace.ts';
import type { CheckedKeys, CheckedService } from './checked-service.ts';

export interface HandledWrite {
  readonly command: KeyValueCommand;
  readonly handledAt: Micros;
  lowestRank: number;
  highestRank: number;
  /** For siblings: the elements that every replica which handled the write held then. The write replaces them. */
  replaces: readonly Scalar[];
  /** The `step` of the first acknowledgement; Infinity before it. */
  acknowledged: number;
}

export interface HandledCall {
  readonly command: KeyValueCommand;
  /** The `step` at which a replica first handled it. */
  readonly begun: number;
  readonly write: HandledWrite | undefined;
}

/** A replica is about to handle a call, or has answered it with `value`. */
export type CallListener = (time: Micros, node: NodeId, call: HandledCall, value?: Value) => void;

interface KeyWrites {
  readonly writes: HandledWrite[];
  /** The highest rank of the writes that have left the window. */
  forgotten: number;
}

const WINDOW = 32;
const CALLS_MAX = 16_384;
/** The share of the grace period in which a write is required, less a margin for ordinary clock offsets. */
const GRACE_SHARE = 0.9;
const CLOCK_OFFSET = 10 * MILLISECOND;
const NEVER = Number.NEGATIVE_INFINITY;

export const elementsOf = (value: Value): readonly Scalar[] =>
  value === null ? [] : typeof value === 'object' ? value : [value];

export const describeWrite = ({ command: { op, key, value } }: HandledWrite): string =>
  op === 'delete' ? `the delete of ${key}` : `the ${op} of ${value} to ${key}`;

export class KeyHistory {
  /** Counts requests and answers, which orders those of one instant. */
  step = 0;
  /** The nodes that have lost their disk. */
  readonly wiped = new Set<NodeId>();
  readonly onRequest: CallListener[] = [];
  readonly onAnswer: CallListener[] = [];
  private readonly store: CheckedKeys;
  private readonly byKey = new Map<string, KeyWrites>();
  private readonly calls = new Map<string, HandledCall>();
  /** By node: an upper bound of the timestamps that it has given out. */
  private readonly timestamps = new Map<NodeId, Micros>();
  private grace: Micros;

  constructor(trace: Pick<Trace, 'subscribe'>, { name, keys, nodeOfReplica, voters = [] }: CheckedService) {
    if (keys === undefined) throw new RangeError(`${name} does not keep copies by key`);
    this.store = keys;
    this.grace = GRACE_SHARE * keys.grace - CLOCK_OFFSET;
    trace.subscribe('message', (observation) => {
      const { type, from, to } = observation;
      if (type === 'deliver' && nodeOfReplica?.(to) !== undefined) this.noteRequest(observation);
      else if (type === 'send' && nodeOfReplica?.(from) !== undefined) this.noteAnswer(observation);
    });
    trace.subscribe('node', ({ node, change }) => {
      if (change === 'wipe' && voters.includes(node)) this.wiped.add(node);
    });
    trace.subscribe('fault', ({ effects, losesData }) => {
      // A wrong clock ends a short grace period early.
      if ((losesData && effects?.disk !== 'erased') || (effects?.clock !== undefined && keys.grace < DAY))
        this.grace = 0;
    });
    for (const kind of ['skipped-writes', 'extrapolation'] as const) {
      trace.subscribe(kind, () => {
        this.grace = 0;
      });
    }
  }

  keys(): Iterable<string> {
    return this.byKey.keys();
  }

  /** The writes of `key` that are within their grace period at `time`. */
  recent(key: string, time: Micros): HandledWrite[] {
    return this.byKey.get(key)?.writes.filter(({ handledAt }) => time - handledAt < this.grace) ?? [];
  }

  /** Whether `value` contains only what was written, as far as the history is complete. */
  isWritten(key: string, value: Value): boolean {
    const { writes = [], forgotten = NEVER } = this.byKey.get(key) ?? {};
    if (this.grace <= 0 || forgotten > NEVER) return true;
    return elementsOf(value).every((element) => writes.some(({ command }) => command.value === element));
  }

  /** The only write that can have put `element` into `key`, if there is just one. */
  writerOf(key: string, element: Scalar): HandledWrite | undefined {
    const { writes = [], forgotten = NEVER } = this.byKey.get(key) ?? {};
    const writers = writes.filter(({ command }) => command.value === element);
    return writers.length === 1 && forgotten === NEVER ? writers[0] : undefined;
  }

  reflects(value: Value, write: HandledWrite): boolean {
    const { writes = [], forgotten = NEVER } = this.byKey.get(write.command.key) ?? {};
    const elements = elementsOf(value);
    const isIn = ({ command }: HandledWrite): boolean =>
      command.op === 'delete' ? value === null : elements.includes(command.value ?? null);
    const mayReplace = (other: HandledWrite): boolean => {
      const { op } = other.command;
      // A deleted sibling leaves no trace in the value.
      const stands = op === 'delete' && !this.store.ordersByClock ? true : op !== 'append' && isIn(other);
      return stands && other.highestRank >= write.lowestRank;
    };
    if (write.replaces.some((element) => elements.includes(element) && !this.mayReturn(write, element))) return false;
    return isIn(write) || forgotten >= write.lowestRank || writes.some(mayReplace);
  }

  /** A replaced element returns if its write is handled twice, or if a concurrent append has copied it. */
  private mayReturn({ command: { key } }: HandledWrite, element: Scalar): boolean {
    const writer = this.writerOf(key, element);
    if (writer === undefined || writer.highestRank > writer.lowestRank) return true;
    const isLaterAppend = (other: HandledWrite): boolean =>
      other.command.op === 'append' && other.highestRank > writer.lowestRank;
    return this.byKey.get(key)?.writes.some(isLaterAppend) === true;
  }

  private noteRequest({ time, from, toNode: node, message }: MessageObservation): void {
    const request = isStoreRequest(message) ? { from, ...message } : (message as { request?: ClientRequest }).request;
    if (request === undefined) return;
    const { command } = request;
    const id = `${request.from}/${request.operation}`;
    this.step++;
    const call = getOrCreate(this.calls, id, (): HandledCall => {
      return { command, begun: this.step, write: command.op === 'read' ? undefined : this.addWrite(command, time) };
    });
    if (this.calls.size > CALLS_MAX) this.calls.delete(this.calls.keys().next().value as string);
    for (const listener of this.onRequest) listener(time, node, call);
    if (call.write !== undefined) this.rank(call.write, node);
  }

  private addWrite(command: KeyValueCommand, handledAt: Micros): HandledWrite {
    const never = Number.POSITIVE_INFINITY;
    const write = { command, handledAt, lowestRank: never, highestRank: NEVER, replaces: [], acknowledged: never };
    const known = getOrCreate(this.byKey, command.key, (): KeyWrites => ({ writes: [], forgotten: NEVER }));
    known.writes.push(write);
    if (known.writes.length > WINDOW) known.forgotten = Math.max(known.forgotten, known.writes.shift()!.highestRank);
    return write;
  }

  private rank(write: HandledWrite, node: NodeId): void {
    const { store, timestamps } = this;
    const { op, key } = write.command;
    let lowest = this.step;
    let highest = this.step;
    if (store.ordersByClock) {
      lowest = store.wallClock(node);
      highest = Math.max(lowest, (timestamps.get(node) ?? 0) + 1);
      timestamps.set(node, highest);
    } else if (op !== 'append') {
      const held = elementsOf(store.heldOn(node, key));
      write.replaces = write.highestRank === NEVER ? held : write.replaces.filter((each) => held.includes(each));
    }
    // The replica may take the write at any time until it answers.
    if (store.delaysRequests) highest = Number.POSITIVE_INFINITY;
    write.lowestRank = Math.min(write.lowestRank, lowest);
    write.highestRank = Math.max(write.highestRank, highest);
    const known = this.byKey.get(key)!;
    if (!known.writes.includes(write)) known.forgotten = Math.max(known.forgotten, highest);
  }

  private noteAnswer({ time, to, fromNode, message }: MessageObservation): void {
    if (!isOwnResponse(message) || message.answer.status !== 'ok') return;
    const call = this.calls.get(`${to}/${message.operation}`);
    if (call === undefined) return;
    this.step++;
    if (call.write !== undefined) call.write.acknowledged = Math.min(call.write.acknowledged, this.step);
    if (call.write?.highestRank === Number.POSITIVE_INFINITY) {
      const { ordersByClock, wallClock } = this.store;
      call.write.highestRank = ordersByClock
        ? Math.max(wallClock(fromNode), this.timestamps.get(fromNode) ?? 0)
        : this.step;
    }
    for (const listener of this.onAnswer) listener(time, fromNode, call, message.answer.value);
  }
}
