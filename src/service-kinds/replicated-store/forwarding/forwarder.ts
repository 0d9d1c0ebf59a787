/**
 * The client requests that a replica cannot serve and passes on, as a follower of etcd does. It *holds* a request while it knows no
 * leader, and sends a read again when the leader changes. A write that has gone to a lost leader waits for the timeout, since that leader
 * may have accepted it.
 */
import {
  requestBytes,
  responseBytes,
  type StoreAnswer,
  type StoreRequest,
  type StoreResponse,
} from '../../../algorithms/client-library/store-messages.ts';
import type { Environment, ProcessId, TimerId } from '../../../algorithms/environment.ts';
import { firstId } from '../../../algorithms/incarnation.ts';
import { MILLISECOND, type Micros } from '../../../core/time.ts';

/** The timers of protocols and schemes are not negative, and that of leases is −1. */
export const FORWARDING_TIMER: TimerId = -2;

/** How often it looks for a new leader while it has requests. */
const LOOK_EVERY: Micros = 50 * MILLISECOND;

/** A replica's refusal of a request, with the replica that it names in its place. */
export interface Redirect {
  readonly to: ProcessId | undefined;
}

/** A primary that only lacks backups has no other replica to name, and holding its writes would hide its error. */
export const isRedirect = (answer: StoreAnswer): answer is StoreAnswer & { status: 'not-leader' } =>
  answer.status === 'not-leader' && answer.servesReads === undefined;

export interface ForwardingHost {
  /** After this long, the client gets an error. */
  readonly timeout: Micros;
  /** Whether a message between replicas can arrive twice. */
  readonly mayDuplicate: boolean;
  leader(): ProcessId | undefined;
  /** Hands a request to the replica itself. Undefined if it takes it. */
  offer(client: ProcessId, request: StoreRequest): Redirect | undefined;
  /** The result of a forwarded request has been passed on to its client. */
  relayed(): void;
}

interface OpenRequest {
  readonly id: number;
  readonly client: ProcessId;
  readonly request: StoreRequest;
  readonly expiresAt: Micros;
  sends: number;
}

export class Forwarder {
  /** By id, the oldest first. */
  private readonly open = new Map<number, OpenRequest>();
  /** Those on which no replica is working. */
  private readonly held = new Set<OpenRequest>();
  private readonly environment: Environment;
  private readonly host: ForwardingHost;
  private lastId: number;
  /** The leader at the last look, and whether the timer for the next one is set. */
  private leader: ProcessId | undefined = undefined;
  private isLooking = false;

  constructor(environment: Environment, host: ForwardingHost) {
    this.environment = environment;
    this.host = host;
    this.lastId = firstId(environment);
  }

  pending(): number {
    return this.open.size;
  }

  add(client: ProcessId, request: StoreRequest, redirect: Redirect): void {
    const expiresAt = this.environment.now() + this.host.timeout;
    const entry = { id: ++this.lastId, client, request, expiresAt, sends: 0 };
    this.open.set(entry.id, entry);
    this.pass(entry, redirect);
    if (this.isLooking) return;
    this.isLooking = true;
    this.leader = this.host.leader();
    this.environment.setTimer(FORWARDING_TIMER, LOOK_EVERY);
  }

  answered({ operation, attempt, answer, bytes = responseBytes(0) }: StoreResponse): void {
    const entry = this.open.get(operation);
    const isResult = 'value' in answer;
    if (entry === undefined || (!isResult && attempt !== entry.sends)) return;
    if (isResult) this.host.relayed();
    if (isRedirect(answer)) this.held.add(entry);
    else this.end(entry, answer, bytes);
  }

  look(): void {
    this.expire();
    const leader = this.host.leader();
    if (leader !== this.leader) this.holdReads();
    this.leader = leader;
    if (leader !== undefined) for (const entry of [...this.held]) this.offerAgain(entry);
    this.isLooking = this.open.size > 0;
    if (this.isLooking) this.environment.setTimer(FORWARDING_TIMER, LOOK_EVERY);
  }

  private pass(entry: OpenRequest, { to }: Redirect): void {
    if (to === undefined || to === this.environment.self) {
      this.held.add(entry);
      return;
    }
    const { command } = entry.request;
    const attempt = ++entry.sends;
    const message: StoreRequest = { kind: 'store/request', operation: entry.id, attempt, command, isForwarded: true };
    this.held.delete(entry);
    this.environment.send(to, message, requestBytes(command));
  }

  private offerAgain(entry: OpenRequest): void {
    // The replica would answer the client itself, and could not say that a copy may have taken effect.
    if (this.mayHaveEffect(entry) && this.leader === this.environment.self) {
      this.end(entry, { status: 'unknown', leader: undefined }, responseBytes(0));
      return;
    }
    const redirect = this.host.offer(entry.client, entry.request);
    if (redirect === undefined) this.remove(entry);
    else this.pass(entry, redirect);
  }

  private holdReads(): void {
    for (const entry of this.open.values()) if (entry.request.command.op === 'read') this.held.add(entry);
  }

  private expire(): void {
    for (const entry of this.open.values()) {
      if (entry.expiresAt > this.environment.now()) return;
      const status = this.held.has(entry) ? 'not-leader' : 'unknown';
      this.end(entry, { status, leader: undefined }, responseBytes(0));
    }
  }

  /** A refusal says nothing about a second copy of the same message. */
  private mayHaveEffect({ sends, request }: OpenRequest): boolean {
    return this.host.mayDuplicate && sends > 0 && request.command.op !== 'read';
  }

  private end(entry: OpenRequest, answer: StoreAnswer, bytes: number): void {
    const { operation, attempt } = entry.request;
    const response: StoreResponse = { kind: 'store/response', operation, attempt, answer, isRelayed: true };
    const sent: StoreResponse = this.mayHaveEffect(entry) ? { ...response, mayHaveEffect: true } : response;
    this.remove(entry);
    this.environment.send(entry.client, sent, bytes);
  }

  private remove(entry: OpenRequest): void {
    this.open.delete(entry.id);
    this.held.delete(entry);
  }
}
