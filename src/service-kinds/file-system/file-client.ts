/**
 * The client library of a file system. An operation goes to the metadata store first, through that store's own library. A read then
 * fetches the file's block from the nearest servers. A write takes the file's lease and sends its data through a pipeline of
 * replicas, or as fragments to all servers at once. A server that refuses or whose connection breaks is replaced within the attempt.
 * The lookup and the transfer each follow the rule of `next-attempt.ts`, and share the attempts and the retry budget.
 */

import type {
  ClientObserver,
  ClientPlan,
  FailureReason,
  Invoke,
  OperationOutcome,
  StoreClient,
  StoreOperation,
} from '../../algorithms/client-library/client-library.ts';
import { retrierOf } from '../../algorithms/client-library/client-state.ts';
import type { ClientFactory } from '../../algorithms/client-library/registry.ts';
import type { Environment, Message, ProcessId, Recovered, TimerId } from '../../algorithms/environment.ts';
import { firstId } from '../../algorithms/incarnation.ts';
import { overrideEnvironment } from '../../algorithms/override-environment.ts';
import type { RetryCondition } from '../../algorithms/retry/call-policy.ts';
import { awaitsLateAnswer, endOfAttempt, finalFailure, nextAttempt } from '../../algorithms/retry/next-attempt.ts';
import type { Retrier } from '../../algorithms/retry/retry-policy.ts';
import { MILLISECOND, type Micros } from '../../core/time.ts';
import { type DataReply, type DataRequest, HEADER_BYTES } from './data-server.ts';
import type { WriteLeases } from './write-leases.ts';

/** What the metadata leader tells a client with its answer. */
export interface FileDirectory {
  readonly needed: number;
  readonly leases: WriteLeases;
  blockOf(file: string): number;
  /** The servers that hold the block, nearest first and stale ones last. */
  locate(block: number): readonly ProcessId[];
  /** The servers for new data. */
  allocate(excluded: readonly ProcessId[]): readonly ProcessId[];
  /** How long a healthy server may take for so many bytes while it repairs. */
  transferTime(bytes: number): Micros;
}

interface Asked {
  readonly startedAt: Micros;
  readonly deadline: Micros;
  readonly valueBytes: number;
}

interface Transfer extends Asked {
  readonly operation: StoreOperation;
  /** The answer of the metadata store. */
  readonly outcome: OperationOutcome;
  readonly timer: TimerId;
  /** `waiting`: for the end of a back-off, or for the lease. `last`: only a late answer can still complete it. */
  phase: 'waiting' | 'attempting' | 'last';
  /** The requests whose answers count. Unless it is `waiting`, the last is the current one. */
  readonly requests: SentRequest[];
  /** For a read: the servers that have sent their fragment. */
  readonly received: Set<ProcessId>;
  /** The servers that have refused, and those that have timed out. The latter are asked again only if no others are left. */
  failed: ProcessId[];
  silent: ProcessId[];
  hasLease: boolean;
}

interface SentRequest {
  readonly id: number;
  readonly transfer: Transfer;
  /** The servers that have not answered, in the order of the pipeline. */
  awaited: readonly ProcessId[];
}

/** The size of a file's entry in the namespace. */
export const ENTRY_BYTES = 100;
/** How often a writer asks for a lease that another writer holds. */
const LEASE_POLL: Micros = 5 * MILLISECOND;

export class FileClient implements StoreClient {
  private readonly environment: Environment;
  private readonly plan: ClientPlan;
  private readonly observer: ClientObserver;
  private readonly directory: FileDirectory;
  private readonly metadata: StoreClient;
  private readonly asked = new Map<number, Asked>();
  /** By timer. The metadata library has the even timers, and transfers the odd ones. */
  private readonly transfers = new Map<TimerId, Transfer>();
  private readonly requests = new Map<number, SentRequest>();
  private readonly retrier: Retrier;
  private readonly freeTimers: TimerId[] = [];
  private nextId: number;
  private starting: Asked = { startedAt: 0, deadline: 0, valueBytes: 0 };

  constructor(directory: FileDirectory, createLibrary: ClientFactory, ...parts: Parameters<ClientFactory>) {
    const [environment, plan, observer] = parts;
    this.environment = environment;
    this.plan = plan;
    this.observer = observer;
    this.directory = directory;
    this.nextId = firstId(environment);
    const evenTimers = overrideEnvironment(environment, {
      setTimer: (id, delay) => environment.setTimer(2 * id, delay),
      cancelTimer: (id) => environment.cancelTimer(2 * id),
    });
    this.retrier = retrierOf(plan, environment);
    // A successful lookup is not yet a successful call.
    const retrier: Retrier = {
      called: (now) => this.retrier.called?.(now),
      failed: (ended) => this.retrier.failed?.(ended),
      retry: (ended, backoff) => this.retrier.retry(ended, backoff),
    };
    this.metadata = createLibrary(
      evenTimers,
      { ...plan, retrier, valueBytes: ENTRY_BYTES },
      {
        invoked: (operation) => {
          this.asked.set(operation.id, this.starting);
          observer.invoked(operation);
        },
        completed: (operation, outcome) => this.metadataAnswered(operation, outcome),
      },
    );
  }

  readonly invoke: Invoke = (f, key, user, demand) => {
    const { timeout = this.plan.timeout, valueBytes = this.plan.valueBytes } = demand ?? {};
    const startedAt = this.environment.now();
    this.starting = { startedAt, deadline: startedAt + Math.min(this.plan.timeout, timeout), valueBytes };
    this.metadata.invoke(f, key, user, { ...demand, valueBytes: undefined });
  };

  pending(): number {
    return this.metadata.pending() + this.transfers.size;
  }

  waiting(): readonly StoreOperation[] {
    return [...this.metadata.waiting(), ...[...this.transfers.values()].map(({ operation }) => operation)];
  }

  start(recovered: Recovered): void {
    this.metadata.start(recovered);
  }

  receive(from: ProcessId, message: Message): void {
    if (message.kind !== 'files/reply') {
      this.metadata.receive(from, message);
      return;
    }
    const { id, ok } = message as DataReply;
    const request = this.requests.get(id);
    if (request === undefined || !request.awaited.includes(from)) return;
    if (!ok) {
      this.replace(request, from, 'error');
      return;
    }
    const { transfer } = request;
    transfer.received.add(from);
    request.awaited = request.awaited.filter((server) => server !== from);
    const isRead = transfer.operation.f === 'read';
    if (isRead ? transfer.received.size >= this.directory.needed : request.awaited.length === 0) this.end(transfer);
  }

  timeout(timer: TimerId): void {
    if (timer % 2 === 0) this.metadata.timeout(timer / 2);
    const transfer = this.transfers.get(timer);
    if (transfer === undefined) return;
    if (transfer.phase === 'waiting') this.attempt(transfer);
    else if (transfer.phase === 'attempting') this.expire(transfer);
    else this.end(transfer, 'timeout');
  }

  disconnected(peer: ProcessId): void {
    this.metadata.disconnected?.(peer);
    const condition = (this.plan.connect?.(peer) ?? 'accepted') === 'accepted' ? 'reset' : 'refused';
    for (const request of [...this.requests.values()])
      if (this.requests.has(request.id) && request.awaited.includes(peer)) this.replace(request, peer, condition);
  }

  synced(): void {}
  storageFailed(): void {}

  private get isPipelined(): boolean {
    return this.directory.needed === 1;
  }

  private metadataAnswered(operation: StoreOperation, outcome: OperationOutcome): void {
    const asked = this.asked.get(operation.id) as Asked;
    this.asked.delete(operation.id);
    if (outcome.type !== 'ok' || operation.f === 'delete') {
      if (outcome.type === 'ok') this.retrier.succeeded?.(operation.attempts);
      this.observer.completed(operation, outcome);
      return;
    }
    const timer = this.freeTimers.pop() ?? 2 * this.transfers.size + 1;
    const transfer: Transfer = {
      ...asked,
      operation,
      outcome,
      timer,
      phase: 'waiting',
      requests: [],
      received: new Set(),
      failed: [],
      silent: [],
      hasLease: false,
    };
    this.transfers.set(timer, transfer);
    this.attempt(transfer);
  }

  private attempt(transfer: Transfer): void {
    const { directory, environment, plan } = this;
    const { operation, deadline, timer } = transfer;
    const now = environment.now();
    if (now >= deadline) {
      this.end(transfer, 'timeout');
      return;
    }
    const needsLease = operation.f !== 'read';
    transfer.hasLease ||= needsLease && directory.leases.acquire(operation.key, this);
    if (needsLease && !transfer.hasLease) {
      environment.setTimer(timer, Math.min(deadline - now, LEASE_POLL));
      return;
    }
    // A second transfer beside one that is merely large would only slow it down.
    const allowance = plan.retry.lateAnswers ? directory.transferTime(this.fragmentBytes(transfer)) : 0;
    transfer.phase = 'attempting';
    environment.setTimer(timer, endOfAttempt(plan, operation.attempts, now + allowance, deadline) - now);
    this.send(transfer, 'error');
  }

  /** If too few servers are left, the attempt fails with `condition`. */
  private send(transfer: Transfer, condition: RetryCondition): void {
    const { directory, environment } = this;
    const { operation, failed, silent } = transfer;
    let servers = this.serversFor(transfer, [...failed, ...silent]);
    if (servers === undefined && silent.length > 0) {
      transfer.silent = [];
      servers = this.serversFor(transfer, failed);
    }
    if (servers === undefined) {
      transfer.failed = [];
      this.retry(transfer, condition);
      return;
    }
    const sent: SentRequest = { id: this.nextId++, transfer, awaited: servers };
    transfer.requests.push(sent);
    this.requests.set(sent.id, sent);
    const isRead = operation.f === 'read';
    const request: DataRequest = {
      kind: isRead ? 'files/read' : 'files/write',
      id: sent.id,
      client: environment.self,
      block: directory.blockOf(operation.key),
      bytes: this.fragmentBytes(transfer),
      downstream: this.isPipelined ? servers.slice(1) : [],
    };
    for (const server of servers.slice(0, servers.length - request.downstream.length))
      environment.send(server, request, HEADER_BYTES + (isRead ? 0 : request.bytes));
  }

  private fragmentBytes({ valueBytes }: Transfer): number {
    return Math.ceil(valueBytes / this.directory.needed);
  }

  /** Undefined if there are too few. */
  private serversFor(
    { operation, received }: Transfer,
    excluded: readonly ProcessId[],
  ): readonly ProcessId[] | undefined {
    const { directory } = this;
    if (operation.f !== 'read') {
      const servers = directory.allocate(excluded);
      return servers.length < directory.needed ? undefined : servers;
    }
    const missing = directory.needed - received.size;
    const holders = directory.locate(directory.blockOf(operation.key));
    const sources = holders.filter((server) => !received.has(server) && !excluded.includes(server));
    return sources.length < missing ? undefined : sources.slice(0, missing);
  }

  private replace(request: SentRequest, server: ProcessId, condition: RetryCondition): void {
    const { transfer } = request;
    if (transfer.phase === 'waiting' || request !== transfer.requests.at(-1)) return;
    transfer.failed.push(server);
    this.abandonCurrent(transfer);
    this.send(transfer, condition);
  }

  private expire(transfer: Transfer): void {
    const { awaited } = transfer.requests.at(-1)!;
    // The servers behind a silent one in a pipeline never got the data.
    transfer.silent.push(...awaited.slice(0, this.isPipelined ? 1 : undefined));
    if (this.plan.retry.lateAnswers === undefined) this.abandonCurrent(transfer);
    this.retry(transfer, 'timeout');
  }

  private abandonCurrent({ requests }: Transfer): void {
    this.requests.delete(requests.pop()!.id);
  }

  private retry(transfer: Transfer, condition: RetryCondition): void {
    const { environment, plan } = this;
    const { operation, startedAt, deadline, timer } = transfer;
    const timedOut = condition === 'timeout';
    const ended = { number: operation.attempts, condition, timedOut, now: environment.now(), deadline };
    const next = nextAttempt(plan.retry, this.retrier, plan.random, ended, startedAt);
    if (typeof next === 'number') {
      operation.attempts++;
      transfer.phase = 'waiting';
      environment.setTimer(timer, next);
    } else if (awaitsLateAnswer(plan.retry, ended)) {
      transfer.phase = 'last';
      environment.setTimer(timer, deadline - ended.now);
    } else {
      this.end(transfer, finalFailure(timedOut ? 'timeout' : 'disconnected', next));
    }
  }

  /** A write that fails here has changed the namespace, so its outcome is unknown. */
  private end({ operation, outcome, timer, requests, hasLease }: Transfer, reason?: FailureReason): void {
    this.environment.cancelTimer(timer);
    this.transfers.delete(timer);
    for (const { id } of requests) this.requests.delete(id);
    if (reason === undefined) this.retrier.succeeded?.(operation.attempts);
    this.freeTimers.push(timer);
    if (hasLease) this.directory.leases.release(operation.key, this);
    const type = operation.f === 'read' ? 'fail' : 'info';
    this.observer.completed(operation, reason === undefined ? outcome : { type, value: operation.value, reason });
  }
}
