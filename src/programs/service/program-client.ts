/**
 * The client library of a program: it runs the adapter's `perform` on the client's machine, once for each attempt.
 *
 * A black box has no client sessions, so a write is retried only after a definite failure. After any other, and after a timeout, its
 * outcome is unknown. A read is also retried after those.
 */
import type {
  ClientObserver,
  ClientPlan,
  Demand,
  OperationName,
  OperationOutcome,
  StoreClient,
  StoreOperation,
} from '../../algorithms/client-library/client-library.ts';
import { createLastSeen, retrierOf } from '../../algorithms/client-library/client-state.ts';
import type { Environment, Message, ProcessId, TimerId } from '../../algorithms/environment.ts';
import type { RetryCondition } from '../../algorithms/retry/call-policy.ts';
import { endOfAttempt, finalFailure, nextAttempt } from '../../algorithms/retry/next-attempt.ts';
import type { EndedAttempt, Retrier } from '../../algorithms/retry/retry-policy.ts';
import type { Value } from '../../algorithms/state-machine/key-value-command.ts';
import type { Micros } from '../../core/time.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import { MISMATCH } from '../../engine/verify/history/history-event.ts';
import type { HistoryValue } from '../../engine/verify/history/history-value.ts';
import type { ProgramOperation } from '../adapter.ts';
import { isolationModelOf, transactionOf } from '../transactions.ts';
import { AdapterProcess } from './adapter-process.ts';
import type { PerformOutcome } from './client-main.ts';
import { type ProgramWorld, publishOutput } from './program-world.ts';

interface InFlight extends StoreOperation {
  /** As the adapter gets it. */
  request: ProgramOperation;
  /** Negative, because the guest has the positive ids. */
  readonly timer: TimerId;
  readonly startedAt: Micros;
  readonly deadline: Micros;
  /** The position of the node that is asked. */
  target: number;
  redirects: number;
  /** The attempt in flight; undefined during a back-off. */
  attempt: number | undefined;
}

const SERIAL_UNIT = 1_000_000;

export class ProgramClient implements StoreClient {
  private readonly world: ProgramWorld;
  private readonly environment: Environment;
  private readonly plan: ClientPlan;
  private readonly observer: ClientObserver;
  private readonly node: NodeId;
  private readonly adapter: AdapterProcess;
  private readonly isTransactional: boolean;
  private readonly retrier: Retrier;
  private readonly lastSeen = createLastSeen();
  private readonly inFlight = new Map<TimerId, InFlight>();
  /** The position of the node that gets the next operation. */
  private preferred: number;
  private serial = 0;

  constructor(world: ProgramWorld, environment: Environment, plan: ClientPlan, observer: ClientObserver) {
    this.world = world;
    this.environment = environment;
    this.plan = plan;
    this.observer = observer;
    this.node = world.context.cluster.nodeOf(environment.self);
    this.adapter = new AdapterProcess(world, environment, this.node);
    this.isTransactional = isolationModelOf(world.program.adapter) !== undefined;
    this.retrier = retrierOf(plan, environment);
    this.preferred = plan.first;
  }

  readonly invoke = (f: OperationName, key: string, user: number, demand: Demand = {}): void => {
    const { environment, plan, world } = this;
    const id = this.nextId();
    const written = f === 'read' || f === 'delete' ? null : (demand.value ?? id);
    const expected = (demand.expected === undefined ? this.lastSeen.get(key) : demand.expected) as HistoryValue;
    const plain: ProgramOperation = f === 'cas' ? { f, key, value: written, expected } : { f, key, value: written };
    const operation: InFlight = {
      id,
      user,
      f,
      key,
      value: argumentOf(plain) as Value,
      attempts: 1,
      waited: 0,
      redirects: 0,
      attempt: undefined,
      request: this.requestOf(plain),
      timer: -++this.serial,
      startedAt: environment.now(),
      deadline: environment.now() + Math.min(plan.timeout, demand.timeout ?? plan.timeout),
      target: demand.via === undefined ? this.preferred : world.processes.indexOf(demand.via),
    };
    this.inFlight.set(operation.timer, operation);
    this.retrier.called?.(environment.now());
    this.observer.invoked(operation);
    this.record(operation, 'invoke', argumentOf(operation.request));
    this.attempt(operation);
  };

  pending(): number {
    return this.inFlight.size;
  }

  waiting(): readonly StoreOperation[] {
    return [...this.inFlight.values()];
  }

  start(): void {}
  synced(): void {}
  storageFailed(): void {}

  receive(from: ProcessId, message: Message): void {
    this.adapter.machine.receive(from, message);
  }

  disconnected(peer: ProcessId): void {
    this.adapter.machine.disconnected(peer);
  }

  timeout(timer: TimerId): void {
    const operation = this.inFlight.get(timer);
    if (timer >= 0) this.adapter.timeout(timer);
    else if (operation !== undefined) this.expired(operation);
  }

  private requestOf(plain: ProgramOperation): ProgramOperation {
    const { program, nextOperation } = this.world;
    const { adapter } = program;
    if (this.isTransactional && adapter.translate === undefined) return transactionOf(adapter, plain, nextOperation);
    return {
      key: plain.key,
      value: null,
      ...((adapter.translate?.(plain) ?? plain) as Partial<ProgramOperation>),
    } as ProgramOperation;
  }

  /** Each attempt at a transaction is one of its own, with new values. Otherwise a read of an aborted attempt would look valid. */
  private reattempt(operation: InFlight): void {
    const { f, key } = operation;
    if (this.isTransactional && f !== 'read') {
      this.record(operation, 'fail', argumentOf(operation.request));
      operation.request = this.requestOf({ f, key, value: this.nextId() });
      this.record(operation, 'invoke', argumentOf(operation.request));
    }
    this.attempt(operation);
  }

  private nextId(): number {
    return this.world.nextOperation() * SERIAL_UNIT + this.environment.self;
  }

  private attempt(operation: InFlight): void {
    const { environment, plan, world } = this;
    const { timer, attempts, deadline, request, target } = operation;
    const now = environment.now();
    environment.setTimer(timer, endOfAttempt(plan, attempts, now, deadline) - now);
    world.allowEvents();
    const node = world.hostnames[target];
    operation.attempt = this.adapter.perform(request, node, (outcome) => this.attempted(operation, outcome));
  }

  private attempted(operation: InFlight, outcome: PerformOutcome): void {
    const { world } = this;
    operation.attempt = undefined;
    if (outcome.error === undefined) {
      this.succeed(operation, outcome.value as HistoryValue | undefined);
      return;
    }
    const text = `${operation.request.f} ${operation.key} at ${world.hostnames[operation.target]}: ${outcome.error}`;
    publishOutput(world, this.node, 'system', text);
    const hint = outcome.definite ? world.hostnames.indexOf(outcome.leader ?? '') : -1;
    if (hint >= 0 && hint !== operation.target && operation.redirects++ < world.hostnames.length) {
      operation.target = hint;
      this.reattempt(operation);
      return;
    }
    this.avoid(operation.target);
    this.failed(operation, outcome.definite ? 'refused' : 'error');
  }

  private expired(operation: InFlight): void {
    if (operation.attempt === undefined) {
      this.reattempt(operation);
      return;
    }
    this.avoid(operation.target);
    this.adapter.abandon(operation.attempt);
    operation.attempt = undefined;
    this.failed(operation, 'timeout');
  }

  private avoid(target: number): void {
    if (this.preferred === target) this.preferred = (target + 1) % this.world.hostnames.length;
  }

  private failed(operation: InFlight, condition: RetryCondition): void {
    const { environment, plan } = this;
    const { f, attempts: number, startedAt, deadline, value } = operation;
    const timedOut = condition === 'timeout';
    const ended: EndedAttempt = { number, condition, timedOut, now: environment.now(), deadline };
    const hadNoEffect = f === 'read' || condition === 'refused';
    const next = hadNoEffect ? nextAttempt(plan.retry, this.retrier, plan.random, ended, startedAt) : 'excluded';
    if (typeof next === 'number') this.backOff(operation, next);
    else {
      const reason = finalFailure(timedOut ? 'timeout' : 'failed', next);
      this.complete(operation, { type: hadNoEffect ? 'fail' : 'info', value, reason });
    }
  }

  private backOff(operation: InFlight, pause: Micros): void {
    operation.attempts++;
    operation.redirects = 0;
    operation.target = (operation.target + 1) % this.world.hostnames.length;
    this.environment.setTimer(operation.timer, pause);
  }

  private succeed(operation: InFlight, result: HistoryValue | undefined): void {
    const { f, key, request, target } = operation;
    const { judge, spec, program } = this.world;
    const server = spec.nodes[target];
    this.preferred = target;
    this.retrier.succeeded?.(operation.attempts);
    if (request.f === 'cas' && result === false) {
      this.complete(operation, { type: 'fail', value: operation.value, reason: MISMATCH, server });
      return;
    }
    if (f !== 'read') judge.acknowledged(server);
    const value = f === 'read' ? ((result ?? null) as Value) : operation.value;
    if (f !== 'append') this.lastSeen.set(key, f === 'read' ? value : (request.value as Value));
    const isTranslated = program.adapter.translate !== undefined && request.f !== 'cas';
    const hasResult = f === 'read' || this.isTransactional || (isTranslated && result !== undefined);
    const recorded = hasResult ? (result ?? null) : argumentOf(request);
    this.complete(operation, { type: 'ok', value, server }, recorded);
  }

  private complete(operation: InFlight, outcome: OperationOutcome, recorded = argumentOf(operation.request)): void {
    this.inFlight.delete(operation.timer);
    this.environment.cancelTimer(operation.timer);
    this.record(operation, outcome.type, recorded, outcome.reason);
    this.observer.completed(operation, outcome);
  }

  private record(
    { id, request }: InFlight,
    type: OperationOutcome['type'] | 'invoke',
    value: HistoryValue,
    reason?: string,
  ): void {
    this.world.judge.record({ process: id, type, f: request.f, key: request.key, value, ...(reason && { reason }) });
  }
}

/** The value of an invocation in a history. */
const argumentOf = ({ f, value, expected = null }: ProgramOperation): HistoryValue =>
  f === 'cas' ? [expected, value] : value;
