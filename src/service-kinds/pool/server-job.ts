/**
 * The requests at all servers of a pool, each from its arrival to its end. A job is the index of a record of two cache
 * lines; as an object it would take six, because each of its times would be boxed. The message is not kept, since very
 * many requests may be queued. Servers share the records, and the most recently freed one, which is still cached, is
 * reused first.
 */

import type { ProcessId } from '../../algorithms/environment.ts';
import type { RequestRecords } from '../../algorithms/queueing/discipline.ts';
import { cacheAlignedArray, enlarged, integersOf } from '../../core/cache-aligned-array.ts';
import type { Micros } from '../../core/time.ts';
import type { RequestContext } from '../../engine/service-runtime/egress.ts';
import { answerBytesOf } from '../cache/cache-messages.ts';
import type { PoolRequest } from './pool-messages.ts';

/** It is also the token of the job's CPU work. */
export type ServerJob = number;
export const NO_JOB: ServerJob = -1;

/** Before any time: a warm-up lies below zero. */
export const NOT_STARTED: Micros = Number.NEGATIVE_INFINITY;

/** A record, in doubles and, the same memory, in 32-bit integers. */
const NUMBERS = 16;
const WORDS = 2 * NUMBERS;
/** The first line is what waiting and starting need. Integers; a free one has no server, and its `NEXT` is the next free one: */
const SERVER = 0;
const NEXT = 1;
const PREVIOUS = 2;
const PRIORITY = 3;
/** doubles: */
const SERVED = 2;
const WORK = 3;
const TIMEOUT = 4;
const ARRIVED_AT = 5;
const STARTED_AT = 6;
const STARTED_ON = 7;
/** The second is for the answer and the books. Integers, */
const FROM = 16;
const CALLER_SLOT = 17;
const CALL = 18;
const ATTEMPT = 19;
/** and doubles. */
const SESSION = 10;
const KEY = 11;
const ARRIVED_ON = 12;
const ANSWER_BYTES = 13;

const NO_SERVER = -1;

/**
 * Times named *at* are on the server's clock. Times named *on* are simulated time, for statistics only. Other fields
 * are as in `PoolRequest`.
 */
export class ServerJobs implements RequestRecords {
  private numbers = cacheAlignedArray(16 * NUMBERS);
  private words = integersOf(this.numbers);
  private made = 0;
  private free = NO_JOB;
  /** Those at each server, and the number of changes after which that was so. */
  private byServer: ServerJob[][] = [];
  private changes = 0;
  private grouped = -1;
  /** By job; undefined until a request has had one. */
  private contexts: (RequestContext | undefined)[] | undefined = undefined;

  /** A record for a request that has arrived at `server`. */
  take(server: number, from: ProcessId, request: PoolRequest, at: Micros, on: Micros): ServerJob {
    const job = this.free === NO_JOB ? this.add() : this.free;
    const { numbers, words } = this;
    const number = job * NUMBERS;
    const word = job * WORDS;
    this.free = words[word + NEXT];
    this.changes++;
    words[word + SERVER] = server;
    words[word + FROM] = from;
    words[word + CALLER_SLOT] = request.slot;
    words[word + CALL] = request.call;
    words[word + ATTEMPT] = request.attempt;
    words[word + PRIORITY] = request.priority;
    numbers[number + SERVED] = 0;
    numbers[number + WORK] = request.work;
    numbers[number + TIMEOUT] = request.timeout;
    numbers[number + ARRIVED_AT] = at;
    numbers[number + STARTED_ON] = NOT_STARTED;
    numbers[number + SESSION] = request.session;
    numbers[number + KEY] = request.key;
    numbers[number + ARRIVED_ON] = on;
    numbers[number + ANSWER_BYTES] = answerBytesOf(request.command);
    if (request.context !== undefined) this.contexts ??= [];
    if (this.contexts !== undefined) this.contexts[job] = request.context;
    return job;
  }

  /** It has left the queue to be served. After a preemption its start is backdated, so that all its waits seem to come first. */
  start(job: ServerJob, at: Micros, on: Micros): void {
    const served = this.served(job);
    this.numbers[job * NUMBERS + STARTED_AT] = at - served;
    this.numbers[job * NUMBERS + STARTED_ON] = on - served;
  }

  /** It is preempted, and waits again. */
  suspend(job: ServerJob, on: Micros): void {
    this.numbers[job * NUMBERS + SERVED] = on - this.startedOn(job);
    this.numbers[job * NUMBERS + STARTED_ON] = NOT_STARTED;
  }

  /** For how long it had a slot before its last preemption. */
  served(job: ServerJob): Micros {
    return this.numbers[job * NUMBERS + SERVED];
  }

  setWork(job: ServerJob, work: Micros): void {
    this.numbers[job * NUMBERS + WORK] = work;
  }

  /** Moves the simulated times of all jobs forward. */
  postpone(length: Micros): void {
    const { numbers } = this;
    for (let at = 0; at < this.made * NUMBERS; at += NUMBERS) {
      numbers[at + ARRIVED_ON] += length;
      if (numbers[at + STARTED_ON] !== NOT_STARTED) numbers[at + STARTED_ON] += length;
    }
  }

  giveBack(job: ServerJob): void {
    this.words[job * WORDS + SERVER] = NO_SERVER;
    this.setNext(job, this.free);
    this.free = job;
    this.changes++;
  }

  from(job: ServerJob): ProcessId {
    return this.words[job * WORDS + FROM];
  }

  call(job: ServerJob): number {
    return this.words[job * WORDS + CALL];
  }

  callerSlot(job: ServerJob): number {
    return this.words[job * WORDS + CALLER_SLOT];
  }

  attempt(job: ServerJob): number {
    return this.words[job * WORDS + ATTEMPT];
  }

  key(job: ServerJob): number {
    return this.numbers[job * NUMBERS + KEY];
  }

  session(job: ServerJob): number {
    return this.numbers[job * NUMBERS + SESSION];
  }

  priority(job: ServerJob): number {
    return this.words[job * WORDS + PRIORITY];
  }

  context(job: ServerJob): RequestContext | undefined {
    return this.contexts?.[job];
  }

  work(job: ServerJob): Micros {
    return this.numbers[job * NUMBERS + WORK];
  }

  /** The most CPU work of any job that is at a server. */
  largestWork(): Micros {
    let largest = 0;
    for (let job = 0; job < this.made; job++)
      if (this.words[job * WORDS + SERVER] !== NO_SERVER) largest = Math.max(largest, this.work(job));
    return largest;
  }

  /** The size of the value that a cache has asked for, or that a load balancer passes on from one; otherwise 0. */
  answerBytes(job: ServerJob): number {
    return this.numbers[job * NUMBERS + ANSWER_BYTES];
  }

  enlargeAnswer(job: ServerJob, bytes: number): void {
    this.numbers[job * NUMBERS + ANSWER_BYTES] = Math.max(bytes, this.answerBytes(job));
  }

  arrivedAt(job: ServerJob): Micros {
    return this.numbers[job * NUMBERS + ARRIVED_AT];
  }

  arrivedOn(job: ServerJob): Micros {
    return this.numbers[job * NUMBERS + ARRIVED_ON];
  }

  /** Valid only once the job has left the queue. */
  startedAt(job: ServerJob): Micros {
    return this.numbers[job * NUMBERS + STARTED_AT];
  }

  /** `NOT_STARTED` while it waits. */
  startedOn(job: ServerJob): Micros {
    return this.numbers[job * NUMBERS + STARTED_ON];
  }

  waits(job: ServerJob): boolean {
    return this.startedOn(job) === NOT_STARTED;
  }

  /** How much longer its caller waits, as far as the server can know; 0 or less if it has given up. */
  timeLeft(job: ServerJob, now: Micros): Micros {
    return this.numbers[job * NUMBERS + TIMEOUT] - (now - this.arrivedAt(job));
  }

  /** Neighbours in a `RequestList`. */
  next(job: ServerJob): ServerJob {
    return this.words[job * WORDS + NEXT];
  }

  previous(job: ServerJob): ServerJob {
    return this.words[job * WORDS + PREVIOUS];
  }

  setNext(job: ServerJob, next: ServerJob): void {
    this.words[job * WORDS + NEXT] = next;
  }

  setPrevious(job: ServerJob, previous: ServerJob): void {
    this.words[job * WORDS + PREVIOUS] = previous;
  }

  /**
   * Ends all jobs of a server that has stopped, and calls `lost` for each. The jobs of other servers that stop at the
   * same time are kept.
   */
  clear(server: number, lost: (job: ServerJob) => void): void {
    const present = this.at(server);
    for (const job of present) {
      lost(job);
      this.giveBack(job);
    }
    if (present.length > 0) this.byServer[server] = [];
    this.grouped = this.changes;
  }

  /** The jobs at a server, oldest first. Callers usually query all servers in a row. */
  at(server: number): readonly ServerJob[] {
    if (this.grouped !== this.changes) this.group();
    return this.byServer[server] ?? [];
  }

  private add(): ServerJob {
    if (this.made * NUMBERS === this.numbers.length) {
      this.numbers = enlarged(this.numbers);
      this.words = integersOf(this.numbers);
    }
    this.setNext(this.made, NO_JOB);
    return this.made++;
  }

  private group(): void {
    const serverOf = (job: ServerJob): number => this.words[job * WORDS + SERVER];
    const present = Array.from({ length: this.made }, (_, job) => job).filter((job) => serverOf(job) !== NO_SERVER);
    this.byServer = [];
    for (const job of present.sort((a, b) => this.arrivedOn(a) - this.arrivedOn(b) || a - b)) {
      while (this.byServer.length <= serverOf(job)) this.byServer.push([]);
      this.byServer[serverOf(job)].push(job);
    }
    this.grouped = this.changes;
  }
}
