/**
 * A replica of a range: answers clients, and hands keys to other ranges. Ownership of a key is checked when a write is applied and
 * when a read is confirmed, because a release may be committed after the request has arrived.
 */
import type { StoreAnswer, StoreRequest } from '../../../algorithms/client-library/store-messages.ts';
import { answerBytes, isStoreRequest, requestBytes } from '../../../algorithms/client-library/store-messages.ts';
import type { Environment, Message, ProcessId } from '../../../algorithms/environment.ts';
import { applyKeyValue } from '../../../algorithms/state-machine/key-value.ts';
import type { KeyValueCommand } from '../../../algorithms/state-machine/key-value-command.ts';
import { toSeconds } from '../../../core/time.ts';
import { initialBytes } from '../disk-use.ts';
import { covers, POSITIONS } from '../key-positions.ts';
import type { RangeObservation } from '../observations.ts';
import {
  CONTROL_BYTES,
  type GroupOrigin,
  type KeyHandoff,
  logOf,
  type RangeMessage,
  type ReplicaPlace,
  type ReplicaReport,
} from '../range-messages.ts';
import type { StoreWorld } from '../store-world.ts';
import { GroupReplica } from './group-replica.ts';
import {
  applyHandoff,
  createRangeState,
  type HandoffCommand,
  handoffDigest,
  type RangeSnapshot,
  type RangeState,
  restoreRange,
  snapshotRange,
} from './range-state.ts';

/** How many of the latest requests decide where a range is split by load. */
const SAMPLE_SIZE = 64;

interface WaitingRequest {
  readonly from: ProcessId;
  readonly request: StoreRequest;
  readonly position: number;
}

/** The least share of the sampled requests that each side of a split by load must get. One hot key cannot be split. */
const SIDE_SHARE_MIN = 1 / 8;

/**
 * Where to split a range: in the middle of its bytes, or in the middle of its recent requests. `bytesPerPosition`: the initial data, which is
 * spread evenly. Undefined if one key holds most of the range.
 */
function middleOfBytes(
  { start, end, store }: RangeState,
  bytesPerPosition: number,
  positionOf: (key: string) => number,
): number | undefined {
  const written = [...store.cells].map(([key, { bytes }]) => ({ at: positionOf(key), bytes: key.length + bytes }));
  let left = ((end - start) * bytesPerPosition + store.contentBytes) / 2;
  let position = start;
  for (const { at, bytes } of [...written.sort((a, b) => a.at - b.at), { at: end, bytes: 0 }]) {
    const before = (at - position) * bytesPerPosition;
    if (before >= left) {
      position += Math.floor(left / bytesPerPosition);
      break;
    }
    position = at;
    left -= before + bytes;
    if (left <= 0) break;
  }
  return position > start && position < end ? position : undefined;
}

/** The position that divides the sampled positions most evenly. */
function middleOfRequests(sample: readonly number[]): number | undefined {
  const sorted = [...sample].sort((a, b) => a - b);
  const smallerSide = (index: number): number => Math.min(index, sorted.length - index);
  let best = 0;
  for (let i = 1; i < sorted.length; i++) if (sorted[i] > sorted[i - 1] && smallerSide(i) > smallerSide(best)) best = i;
  return best > 0 && smallerSide(best) >= SIDE_SHARE_MIN * sorted.length ? sorted[best] : undefined;
}

export class RangeReplica extends GroupReplica {
  state: RangeState;
  private readonly log: number;
  /** Writes by log index, and reads by token. Tokens are negative. */
  private readonly waiting = new Map<number, WaitingRequest>();
  private lastToken = 0;
  private requests = 0;
  private sample: number[] = [];
  /** The process to tell once a handoff is adopted. */
  private handedBy: ProcessId | undefined = undefined;

  constructor(environment: Environment, world: StoreWorld, place: ReplicaPlace, origin: GroupOrigin) {
    super(environment, world, place, origin, world.spec.hibernate);
    this.state = createRangeState(origin);
    this.log = logOf(origin);
    this.tellSpan('create');
  }

  bytes(): number {
    return initialBytes(this.state, this.world.spec.data) + this.state.store.contentBytes;
  }

  generation(): number {
    return this.state.generation;
  }

  /** Begins a new period for the count of requests. */
  report(): ReplicaReport {
    const { requests, place, origin, isLeader } = this;
    const splitAt = isLeader ? this.splitPoint() : undefined;
    this.requests = 0;
    const term = isLeader ? this.term : undefined;
    const { generation } = this.state;
    return { replica: place.id, range: origin.range, generation, term, bytes: this.bytes(), requests, splitAt };
  }

  /** Undefined unless the range is too large, and can be split. */
  splitPointBySize(): number | undefined {
    const { spec, positionOf } = this.world;
    return this.bytes() > spec.split.size ? middleOfBytes(this.state, spec.data / POSITIONS, positionOf) : undefined;
  }

  private splitPoint(): number | undefined {
    const { split, driver } = this.world.spec;
    const isHot = this.requests > split.load * toSeconds(driver.interval);
    return (isHot ? middleOfRequests(this.sample.slice(0, this.requests)) : undefined) ?? this.splitPointBySize();
  }

  protected handle(from: ProcessId, received: Message): void {
    if (isStoreRequest(received)) {
      this.accept({ from, request: received, position: this.world.positionOf(received.command.key) });
      return;
    }
    const message = received as RangeMessage;
    const { generation, outbox } = this.state;
    if (message.kind === 'range/handoff') this.receiveHandoff(from, message.handoff);
    else if (message.kind === 'range/release' && this.wakeAsLeader()) {
      if (message.order.generation >= generation) this.proposeStep({ op: 'release', order: message.order });
      else this.unsettle();
    } else if (message.kind === 'range/adopted' && this.isLeader && message.range === outbox?.target.id) {
      if (message.generation > outbox.target.generation) this.proposeStep({ op: 'forget', generation });
    }
  }

  // Clients

  private accept(waiting: WaitingRequest): void {
    const { command } = waiting.request;
    if (!this.wakeAsLeader()) this.redirect(waiting, 'not-leader');
    else if (!covers(this.state, waiting.position)) this.refuseKey(waiting);
    else if (command.op === 'read') {
      this.waiting.set(--this.lastToken, waiting);
      this.consensus.read(this.lastToken, command.key);
    } else {
      const proposal = this.consensus.propose({ data: command, bytes: requestBytes(command), key: command.key });
      if (proposal.status === 'accepted') this.waiting.set(proposal.position.index, waiting);
      // A busy leader is nearly always handing over.
      else this.redirect(waiting, 'not-leader');
    }
  }

  private take(id: number): WaitingRequest | undefined {
    const waiting = this.waiting.size === 0 ? undefined : this.waiting.get(id);
    if (waiting !== undefined) this.waiting.delete(id);
    return waiting;
  }

  protected override readDone(token: number, isConfirmed: boolean): void {
    const read = this.take(token);
    if (read === undefined) return;
    if (!isConfirmed) this.redirect(read, 'not-leader');
    else if (!covers(this.state, read.position)) this.refuseKey(read);
    else {
      const cell = this.state.store.cells.get(read.request.command.key);
      this.serve(read, { status: 'ok', value: cell?.value ?? null }, cell?.bytes);
    }
  }

  protected apply(data: unknown, index: number, term: number): void {
    const command = data as KeyValueCommand | HandoffCommand | undefined;
    let write = this.take(index);
    if (write !== undefined && write.request.command !== command) {
      // Another entry was committed in its place.
      this.redirect(write, 'unknown');
      write = undefined;
    }
    if (command === undefined) this.world.logWatcher?.applied(this.log, index, term, 0, 0);
    else if ('key' in command) this.applyWrite(command, term, write);
    else this.applyStep(command, term);
  }

  private applyWrite(command: KeyValueCommand, term: number, write: WaitingRequest | undefined): void {
    const position = write?.position ?? this.world.positionOf(command.key);
    // Cheaper than `commandDigest`. The value is the id of the operation, unless a script has chosen it.
    const digest = position ^ Number(command.value) ^ (command.session?.sequence ?? 0);
    this.world.logWatcher?.applied(this.log, this.appliedIndex, term, digest, position);
    if (covers(this.state, position)) {
      const response = applyKeyValue(this.state.store, command);
      if (write === undefined) return;
      this.world.logWatcher?.answered(write.request.operation);
      if ('value' in response) this.serve(write, response);
      else this.redirect(write, 'unknown');
    } else if (write !== undefined) this.refuseKey(write);
  }

  protected override leadershipLost(): void {
    for (const [id, waiting] of this.waiting) this.redirect(waiting, id < 0 ? 'not-leader' : 'unknown');
    this.waiting.clear();
  }

  private serve(waiting: WaitingRequest, answer: StoreAnswer, valueBytes?: number): void {
    this.sample[this.requests++ % SAMPLE_SIZE] = waiting.position;
    this.world.served(this.origin.range, this.place.node, waiting.request.command.op !== 'read');
    this.answer(waiting, answer, valueBytes);
  }

  private redirect(waiting: WaitingRequest, status: 'not-leader' | 'unknown'): void {
    this.answer(waiting, { status, leader: this.isLeader ? undefined : this.leader });
  }

  private answer(
    { from, request: { operation, attempt, command } }: WaitingRequest,
    answer: StoreAnswer,
    valueBytes = 0,
  ): void {
    const response = { kind: 'store/response', operation, attempt, answer };
    this.environment.send(from, response, answerBytes(command, answer, valueBytes));
  }

  private refuseKey({ from, request: { operation, attempt }, position }: WaitingRequest): void {
    const { forward: last } = this.state;
    const forward = last !== undefined && covers(last, position) ? last : undefined;
    const refusal: RangeMessage = { kind: 'range/wrong-range', operation, attempt, forward };
    this.environment.send(from, refusal, CONTROL_BYTES);
  }

  // Handoffs

  private applyStep(command: HandoffCommand, term: number): void {
    const { world, log, appliedIndex } = this;
    const handoff = applyHandoff(this.state, command, world.positionOf);
    if (handoff === undefined) world.logWatcher?.applied(log, appliedIndex, term, 0, 0);
    else world.logWatcher?.applied(log, appliedIndex, term, handoffDigest(handoff), handoff.start, command.op);
    if (handoff !== undefined && command.op !== 'forget') {
      this.requests = 0;
      this.tellSpan(command.op);
    }
    if (command.op === 'adopt' && this.handedBy !== undefined) this.acknowledge(this.handedBy);
    this.unsettle();
  }

  private receiveHandoff(from: ProcessId, handoff: KeyHandoff): void {
    if (!this.wakeAsLeader()) return;
    if (this.state.generation > handoff.target.generation) this.acknowledge(from);
    else {
      this.handedBy = from;
      this.proposeStep({ op: 'adopt', handoff });
    }
  }

  private acknowledge(source: ProcessId): void {
    const message: RangeMessage = { kind: 'range/adopted', range: this.origin.range, generation: this.generation() };
    this.handedBy = undefined;
    this.environment.send(source, message, CONTROL_BYTES);
  }

  /** Both ranges are on the same nodes, so the data itself does not cross the network. */
  protected override hasWork(): boolean {
    const { outbox } = this.state;
    if (outbox === undefined) return false;
    for (const { id } of outbox.target.replicas) this.sendTo(id, { kind: 'range/handoff', handoff: outbox });
    return true;
  }

  protected snapshot(): { readonly data: RangeSnapshot; readonly bytes: number } {
    return snapshotRange(this.state);
  }

  protected restore(data: unknown): void {
    this.state = restoreRange(data as RangeSnapshot);
    this.requests = 0;
    this.tellSpan('restore');
  }

  private tellSpan(change: RangeObservation['change']): void {
    const { start, end, generation } = this.state;
    const { range } = this.origin;
    this.world.spanChanged(this.place.node, { change, range, index: this.appliedIndex, generation, start, end });
  }
}
