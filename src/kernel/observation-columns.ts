/**
 * The two kinds of observations of which a run may have a million a second, in columns: operations of clients, and attempts at
 * servers of pools. Who only counts and sums takes hundreds or thousands of them at a time: a loop over numbers costs a tenth of as
 * many records, each handed to one watcher after the other. The n-th row is the n-th observation, in order of time.
 *
 * Columns hold numbers. What many rows have in common, their *subject*, has a number, too.
 */
import type { Micros } from '../core/time.ts';
import type { CallFailure } from './call-failure.ts';
import { isAnsweredOutcome } from './is-answered.ts';
import type { AttemptObservation, NodeId, OperationObservation } from './observation.ts';

/**
 * Rows at a time: at first, and in a run that has filled them so often. Between two turns of a taker a large cluster drives its
 * tables out of the caches, so turns had better be few; a short run is not to pay for the room.
 */
const FEW = 256;
const MANY = 8192;
const FILLINGS = 256;

export abstract class Rows<Subject> {
  count = 0;
  /** By row, the number of what it is about. */
  subjects = new Int32Array(FEW);
  times = new Float64Array(FEW);
  /** Somebody wants a record of each: then it is to be published, which adds the row as well. */
  recorded = false;
  protected readonly known: Subject[] = [];
  private fillings = 0;
  private readonly takers: ((rows: this) => void)[] = [];

  /** Whether anybody cares. */
  get wanted(): boolean {
    return this.recorded || this.takers.length > 0;
  }

  /** Has `taker` told of many rows at a time. It asks for a `flush` before it reads its sums. */
  take(taker: (rows: this) => void): void {
    this.takers.push(taker);
  }

  /** Hands over what there is. */
  flush(): void {
    if (this.count === 0) return;
    for (let i = 0; i < this.takers.length; i++) this.takers[i](this);
    this.count = 0;
  }

  /** They are full. */
  protected overflow(): void {
    this.flush();
    if (++this.fillings === FILLINGS) this.makeRoom(MANY);
  }

  protected makeRoom(rows: number): void {
    this.subjects = new Int32Array(rows);
    this.times = new Float64Array(rows);
  }

  /** The number of a new subject. */
  enter(subject: Subject): number {
    return this.known.push(subject) - 1;
  }

  /** What a taker keeps for each subject, by its number; made when it is first asked for. */
  bySubject<V>(make: (subject: Subject) => V): BySubject<Subject, V> {
    return new BySubject(this.known, make);
  }
}

class BySubject<Subject, V> {
  private readonly known: readonly Subject[];
  private readonly make: (subject: Subject) => V;
  private readonly values = new Map<number, V>();
  /** Rows come in runs of the same subject. */
  private last = -1;
  private value: V | undefined = undefined;

  constructor(known: readonly Subject[], make: (subject: Subject) => V) {
    this.known = known;
    this.make = make;
  }

  get(subject: number): V {
    if (subject !== this.last) this.turnTo(subject);
    return this.value as V;
  }

  private turnTo(subject: number): void {
    this.last = subject;
    this.value = this.values.get(subject);
    if (this.value !== undefined) return;
    this.value = this.make(this.known[subject]);
    this.values.set(subject, this.value);
  }
}

/** What becomes of an operation: it is made, and ends in one of three ways. */
export const MADE = 0;
export const ANSWERED = 1;
export const FAILED = 2;
export const UNKNOWN = 3;
export type Change = typeof MADE | typeof ANSWERED | typeof FAILED | typeof UNKNOWN;

const changeOf = (operation: OperationObservation): Change => {
  if (operation.type === 'invoke') return MADE;
  if (isAnsweredOutcome(operation)) return ANSWERED;
  return operation.type === 'fail' ? FAILED : UNKNOWN;
};

/** The operations `f` of one machine of a client. */
export type Caller = Pick<OperationObservation, 'service' | 'client' | 'probe' | 'node' | 'zone' | 'f'>;

export class OperationRows extends Rows<Caller> {
  changes = new Uint8Array(FEW);
  madeAt = new Float64Array(FEW);
  users = new Int32Array(FEW);
  /** Of those that were not answered. */
  readonly reasons: (string | undefined)[] = [];
  readonly failures: (CallFailure | undefined)[] = [];
  /** Of one that ends: how many were made from it on, a hint at where to look for it; 0 if nobody knows, and of the others. */
  ages = new Int32Array(FEW);
  /** Operations so far. */
  made = 0;

  add(
    caller: number,
    change: Change,
    time: Micros,
    madeAt: Micros,
    user: number,
    reason: string | undefined,
    age = 0,
    failure?: CallFailure,
  ): void {
    const row = this.count++;
    this.subjects[row] = caller;
    this.changes[row] = change;
    this.times[row] = time;
    this.madeAt[row] = madeAt;
    this.users[row] = user;
    if (change === MADE) this.made++;
    this.ages[row] = change === MADE ? 0 : age;
    if (change > ANSWERED) {
      this.reasons[row] = reason;
      this.failures[row] = failure;
    }
    if (this.count === this.times.length) this.overflow();
  }

  addRecord(operation: OperationObservation): void {
    const { service, client, probe, node, zone, f, time, invokedAt, user, reason, failure } = operation;
    const known = this.known.findIndex(
      (caller) => caller.f === f && caller.node === node && caller.client === client && caller.service === service,
    );
    const caller = known < 0 ? this.enter({ service, client, probe, node, zone, f }) : known;
    this.add(caller, changeOf(operation), time, invokedAt, user, reason, 0, failure);
  }

  protected override makeRoom(rows: number): void {
    super.makeRoom(rows);
    this.changes = new Uint8Array(rows);
    this.madeAt = new Float64Array(rows);
    this.users = new Int32Array(rows);
    this.ages = new Int32Array(rows);
  }
}

/** What becomes of an attempt, by its number in the rows. */
export const OUTCOMES = ['ok', 'refused', 'dropped', 'expired', 'cancelled', 'failed', 'lost'] as const;
export const OK = 0;

/** By service. */
export class AttemptRows extends Rows<string> {
  nodes = new Int32Array(FEW);
  outcomes = new Uint8Array(FEW);
  /** 1 for `late`. */
  late = new Uint8Array(FEW);
  arrivedAt = new Float64Array(FEW);
  waits = new Float64Array(FEW);
  inService = new Float64Array(FEW);
  /** −1 where they are not told. */
  keys = new Float64Array(FEW);
  sessions = new Float64Array(FEW);

  add(
    service: number,
    node: NodeId,
    outcome: number,
    late: boolean,
    time: Micros,
    arrivedAt: Micros,
    wait: Micros,
    inService: Micros,
    key: number,
    session: number,
  ): void {
    const row = this.count++;
    this.subjects[row] = service;
    this.nodes[row] = node;
    this.outcomes[row] = outcome;
    this.late[row] = late ? 1 : 0;
    this.times[row] = time;
    this.arrivedAt[row] = arrivedAt;
    this.waits[row] = wait;
    this.inService[row] = inService;
    this.keys[row] = key;
    this.sessions[row] = session;
    if (this.count === this.times.length) this.overflow();
  }

  addRecord(attempt: AttemptObservation): void {
    const { node, time, arrivedAt, wait, inService, key = -1, session = -1 } = attempt;
    const known = this.known.indexOf(attempt.service);
    const service = known < 0 ? this.enter(attempt.service) : known;
    const outcome = OUTCOMES.indexOf(attempt.outcome);
    this.add(service, node, outcome, attempt.late === true, time, arrivedAt, wait, inService, key, session);
  }

  protected override makeRoom(rows: number): void {
    super.makeRoom(rows);
    this.nodes = new Int32Array(rows);
    this.outcomes = new Uint8Array(rows);
    this.late = new Uint8Array(rows);
    this.arrivedAt = new Float64Array(rows);
    this.waits = new Float64Array(rows);
    this.inService = new Float64Array(rows);
    this.keys = new Float64Array(rows);
    this.sessions = new Float64Array(rows);
  }
}
