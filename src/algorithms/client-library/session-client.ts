/**
 * The default client library of replicated stores. One instance handles all in-flight operations of a client machine.
 *
 * An operation is a series of *attempts*. An attempt goes to the believed leader (`request-router.ts`) and follows hints from
 * replica to replica until one accepts it. An attempt ends in one of three ways:
 * - answered: the operation is complete;
 * - refused (`not-leader` without a new hint, `overload`, `error`, `session-expired`): it certainly had no effect;
 * - lost (no answer within `attemptTimeout`, a broken connection, a deposed leader): its effect is unknown.
 * After a refusal or a loss the client backs off and retries, within the conditions and limits of its retry policy. After
 * `not-leader` or a loss it moves on to the next replica. `next-attempt.ts` has the rule for timeouts and late answers.
 *
 * A caller with a shared connection stays with a silent replica until that connection breaks.
 *
 * With a `route` in the plan, that chooses the replica of each attempt (`routed-attempts.ts`), and `not-leader` is an error like any other.
 *
 * A write carries the same session stamp in every attempt, so that it takes effect at most once. The outcome is `ok`; `fail` if the
 * operation certainly had no effect (all attempts were refused, it is a read, or a `cas` found another value); otherwise `info`.
 * That rests on TCP, which delivers a request at most once.
 */

import type { BuiltIn } from '../../core/parameters.ts';
import type { Environment, Message, ProcessId } from '../environment.ts';
import type { RetryCondition } from '../retry/call-policy.ts';
import { awaitsLateAnswer, endOfAttempt, finalFailure, nextAttempt } from '../retry/next-attempt.ts';
import type { Retrier } from '../retry/retry-policy.ts';
import type { KeyValueCommand, Value } from '../state-machine/key-value-command.ts';
import type {
  ClientConnections,
  ClientLibrary,
  ClientObserver,
  ClientPlan,
  Demand,
  FailureReason,
  OperationName,
  OperationOutcome,
  StoreClient,
} from './client-library.ts';
import {
  createLastSeen,
  createSessionPool,
  nextStamp,
  releaseSlot,
  renewSession,
  retrierOf,
  takeSlot,
} from './client-state.ts';
import { awaitsAnswer, type InFlightOperation } from './in-flight.ts';
import { LateAnswers } from './late-answers.ts';
import { RequestRouter } from './request-router.ts';
import { type AttemptSender, RoutedAttempts } from './routed-attempts.ts';
import {
  HEALTH_CHECK,
  isStoreResponse,
  requestBytes,
  type StoreRefusal,
  type StoreRequest,
  type StoreResponse,
  type StoreResult,
} from './store-messages.ts';

const SERIAL_UNIT = 1_000_000;
const NO_DEMAND: Demand = {};

export interface RoutableClient extends StoreClient {
  /** Sends the requests that wait for their route, as far as it has replicas now. */
  sendHeld(): void;
  hasCalled(): boolean;
}

/** Returns a plain record of functions, so that a plug-in can spread it and replace some. */
export function createSessionClient(
  environment: Environment<Message, unknown>,
  plan: ClientPlan,
  observer: ClientObserver,
): RoutableClient {
  const client = new SessionClient(environment, plan, observer);
  const keepsReplicas = plan.route === undefined && (plan.sharesConnection || plan.isForwarded);
  return {
    invoke: (f, key, user, demand = NO_DEMAND) => client.invoke(f, key, user, demand),
    pending: () => client.inFlight.size,
    waiting: () => client.waiting(),
    start() {},
    receive(from, message) {
      if (isStoreResponse(message)) client.receive(from, message);
    },
    timeout: (slot) => client.timeout(slot),
    synced() {},
    storageFailed() {},
    disconnected: (peer) => client.disconnected(peer),
    sendHeld: () => client.sendHeld(),
    hasCalled: () => client.hasCalled(),
    ...(keepsReplicas && { connections: () => client.connections() }),
  };
}

class SessionClient implements AttemptSender {
  /** By operation id. */
  readonly inFlight = new Map<number, InFlightOperation>();
  private readonly bySlot: (InFlightOperation | undefined)[] = [];
  private readonly environment: Environment<Message, unknown>;
  private readonly plan: ClientPlan;
  private readonly observer: ClientObserver;
  private readonly retrier: Retrier;
  private readonly sessions: ReturnType<typeof createSessionPool>;
  private readonly router: RequestRouter;
  /** Undefined without a route. */
  private readonly routed: RoutedAttempts | undefined;
  /** The last value seen of each key, which a `cas` expects by default. */
  private readonly lastSeen = createLastSeen();
  /** Defined once an answer has been late. */
  private late: LateAnswers | undefined = undefined;
  private serial = 0;

  constructor(environment: Environment<Message, unknown>, plan: ClientPlan, observer: ClientObserver) {
    this.environment = environment;
    this.plan = plan;
    this.observer = observer;
    this.retrier = retrierOf(plan, environment);
    this.sessions = createSessionPool(environment.self);
    this.router = new RequestRouter(environment, plan);
    this.routed = plan.route && new RoutedAttempts(environment, plan, plan.route, this);
  }

  hasCalled(): boolean {
    return this.serial > 0;
  }

  connections(): ClientConnections | undefined {
    return this.hasCalled() ? { open: this.router.inUse(), closed: [], isSticky: this.plan.isForwarded } : undefined;
  }

  // Sending

  invoke(f: OperationName, key: string, user: number, demand: Demand): void {
    const { environment, plan } = this;
    const now = environment.now();
    const id = ++this.serial * SERIAL_UNIT + environment.self;
    const slot = takeSlot(this.sessions);
    const command = this.commandFor(f, key, id, slot, demand);
    const belief = this.router.beliefFor(f);
    if (demand.via !== undefined) belief.replica = demand.via;
    const operation: InFlightOperation = {
      id,
      user,
      f,
      key,
      value: historyValue(command),
      attempts: 1,
      waited: 0,
      asked: undefined,
      slot,
      startedAt: now,
      deadline: now + Math.min(plan.timeout, demand.timeout ?? plan.timeout),
      command,
      belief,
      target: belief.replica,
      origin: belief.replica,
      redirects: 0,
      timeouts: 0,
      since: now,
      asksLastResponder: false,
      phase: 'waiting',
      choice: undefined,
      place: demand.place,
      lost: false,
      isConnected: true,
    };
    this.inFlight.set(id, operation);
    this.bySlot[slot] = operation;
    this.retrier.called?.(now);
    this.observer.invoked(operation);
    if (demand.via === undefined) this.attempt(operation);
    else this.attemptAt(operation, demand.via);
  }

  private commandFor(f: OperationName, key: string, id: number, slot: number, demand: Demand): KeyValueCommand {
    const { valueBytes } = demand;
    if (f === 'read') return valueBytes === undefined ? { op: f, key } : { op: f, key, answerBytes: valueBytes };
    const session = nextStamp(this.sessions, slot);
    if (f === 'delete') return { op: f, key, session };
    const written = { op: f, key, value: demand.value ?? id, valueBytes: valueBytes ?? this.plan.valueBytes, session };
    if (f !== 'cas') return written;
    const expected = demand.expected === undefined ? this.lastSeen.get(key) : demand.expected;
    return Object.assign(written, { expected });
  }

  private attempt(operation: InFlightOperation): void {
    if (this.routed === undefined) this.attemptAt(operation, operation.belief.replica);
    else this.routed.begin(operation);
  }

  sendHeld(): void {
    for (const operation of [...this.inFlight.values()])
      if (operation.phase === 'held') this.routed?.release(operation);
  }

  attemptAt(operation: InFlightOperation, replica: ProcessId): void {
    operation.phase = 'attempting';
    operation.redirects = 0;
    operation.origin = replica;
    operation.since = this.environment.now();
    operation.asksLastResponder = replica === this.router.lastResponder;
    this.transmit(operation, replica);
    const { slot, attempts, since, deadline } = operation;
    this.environment.setTimer(slot, endOfAttempt(this.plan, attempts, since, deadline) - since);
  }

  transmit(operation: InFlightOperation, target: ProcessId): void {
    operation.target = target;
    operation.asked = target;
    operation.isConnected = (this.plan.connect?.(target) ?? 'accepted') === 'accepted';
    const { id, attempts, command } = operation;
    const request: StoreRequest = { kind: 'store/request', operation: id, attempt: attempts, command };
    this.environment.send(target, request, requestBytes(command));
  }

  // The end of an attempt

  receive(from: ProcessId, { operation: id, attempt, answer, mayHaveEffect }: StoreResponse): void {
    if (id === HEALTH_CHECK.operation) {
      if ('value' in answer) this.router.markUp(from);
      else this.router.avoid(from);
      return;
    }
    const operation = this.inFlight.get(id);
    if (operation === undefined) return;
    const isAwaited = attempt === operation.attempts && awaitsAnswer(operation);
    if ('value' in answer) {
      if (!isAwaited && this.plan.retry.lateAnswers === undefined) return;
      this.recordWait(operation);
      if (attempt === 1 && operation.firstTarget !== undefined) this.noteLateAnswer(operation, operation.firstTarget);
      else this.late?.answeredInTime();
      this.router.answered(operation, from);
      this.handleResult(operation, answer);
    } else if (isAwaited && from === operation.target) {
      if (mayHaveEffect) operation.lost = true;
      this.handleRefusal(operation, answer);
    }
  }

  private noteLateAnswer({ startedAt, belief }: InFlightOperation, replica: ProcessId): void {
    this.late ??= new LateAnswers();
    this.late.answeredLate(startedAt, this.environment.now());
    belief.replica = replica;
  }

  private handleResult(operation: InFlightOperation, { status, value, position }: StoreResult): void {
    const { f, key, command } = operation;
    operation.asked = undefined;
    this.retrier.succeeded?.(operation.attempts);
    if (f !== 'append') this.lastSeen.set(key, f === 'read' || status === 'mismatch' ? value : (command.value ?? null));
    if (status === 'ok')
      this.complete(operation, { type: 'ok', value: f === 'read' ? value : operation.value, position });
    else this.complete(operation, { type: 'fail', value: operation.value, reason: 'cas-mismatch' });
  }

  private handleRefusal(operation: InFlightOperation, refusal: StoreRefusal): void {
    const { router } = this;
    switch (refusal.status) {
      case 'overload':
        this.retry(operation, 'overload');
        break;
      case 'error':
        if (refusal.denied) this.fail(operation, 'denied');
        else this.retry(operation, 'failed');
        break;
      case 'not-leader':
        this.handleRedirect(operation, refusal);
        break;
      case 'unknown':
        operation.lost = true;
        if (!router.followHint(operation, refusal.leader)) router.rotate(operation);
        this.repeatOrRetry(operation, 'leadership-lost');
        break;
      case 'expired':
        renewSession(this.sessions, operation.slot);
        if (operation.lost) {
          this.fail(operation, 'session-expired');
        } else {
          operation.command = { ...operation.command, session: nextStamp(this.sessions, operation.slot) };
          this.retry(operation, 'session-expired');
        }
        break;
    }
  }

  private handleRedirect(
    operation: InFlightOperation,
    { leader, servesReads }: StoreRefusal & { status: 'not-leader' },
  ): void {
    const { router, plan } = this;
    if (operation.belief.isFreeChoice) router.markDown(operation.target);
    if (plan.route === undefined && router.followHint(operation, leader)) {
      this.transmit(operation, operation.belief.replica);
      return;
    }
    if (servesReads) router.keepReadsAt(operation.target);
    if (!(servesReads && plan.sharesConnection)) router.rotate(operation);
    this.repeatOrRetry(operation, 'not-leader');
  }

  timeout(slot: number): void {
    const operation = this.bySlot[slot];
    if (operation === undefined) return;
    if (operation.phase === 'waiting') {
      operation.attempts++;
      this.attempt(operation);
      return;
    }
    this.recordWait(operation);
    if (operation.phase === 'attempting') this.handleLoss(operation, 'timeout');
    else if (operation.phase === 'held') this.routed?.release(operation);
    else if (operation.phase === 'unsent') this.routed?.keepConnecting(operation);
    else this.fail(operation, 'timeout');
  }

  disconnected(peer: ProcessId): void {
    this.router.markDown(peer);
    for (const operation of [...this.inFlight.values()]) {
      if (operation.target === peer && awaitsAnswer(operation)) this.handleLoss(operation, 'disconnected');
    }
    if (this.plan.route === undefined && this.plan.sharesConnection) {
      // An idle connection breaks too, and no operation then moves on.
      this.router.avoid(peer);
      this.plan.connectionsChanged?.();
    }
  }

  private handleLoss(operation: InFlightOperation, reason: FailureReason): void {
    operation.lost = true;
    this.observer.attemptLost?.(operation, reason, this.environment.now() - operation.since);
    const timedOut = reason === 'timeout';
    if (timedOut) operation.timeouts++;
    if (timedOut && operation.attempts === 1) operation.firstTarget = operation.target;
    // Any replica serves a free choice, so another one costs no redirect.
    const mayStay = timedOut && !operation.belief.isFreeChoice;
    operation.isUsuallySlow = mayStay && this.late?.isUsual(this.environment.now() - operation.startedAt);
    const keepsConnection = timedOut && this.plan.sharesConnection === true;
    if (!operation.isUsuallySlow && !keepsConnection) this.router.rotate(operation);
    if (timedOut) this.retry(operation, reason);
    else this.repeatOrRetry(operation, reason);
  }

  /** Updates `waited`: the longest wait of an attempt that went straight to the replica that had answered last. */
  private recordWait(operation: InFlightOperation): void {
    if (!awaitsAnswer(operation) || !operation.asksLastResponder || operation.redirects > 0) return;
    operation.waited = Math.max(operation.waited, this.environment.now() - operation.since);
  }

  waiting(): InFlightOperation[] {
    const operations = [...this.inFlight.values()];
    for (const operation of operations) this.recordWait(operation);
    return operations;
  }

  // Retries and completion

  private repeatOrRetry(operation: InFlightOperation, reason: FailureReason): void {
    if (this.routed?.repeats(operation, reason) !== true) this.retry(operation, reason);
  }

  /** Schedules the next attempt after a back-off, or gives up. */
  retry(operation: InFlightOperation, reason: FailureReason): void {
    const { retry, random } = this.plan;
    const { attempts: number, deadline } = operation;
    const timedOut = reason === 'timeout';
    const condition = this.conditionOf(operation, reason);
    operation.choice?.failed?.(condition);
    const ended = { number, condition, timedOut, now: this.environment.now(), deadline };
    const next = nextAttempt(retry, this.retrier, random, ended, operation.startedAt);
    if (typeof next === 'number') {
      operation.phase = 'waiting';
      this.environment.setTimer(operation.slot, next);
    } else if (awaitsLateAnswer(retry, ended)) {
      operation.phase = 'last';
      this.environment.setTimer(operation.slot, deadline - ended.now);
    } else {
      this.fail(operation, finalFailure(reason, next));
    }
  }

  private conditionOf({ isConnected, phase, choice }: InFlightOperation, reason: FailureReason): RetryCondition {
    if (phase === 'unsent') return 'refused';
    switch (reason) {
      case 'timeout':
      case 'overload':
        return reason;
      case 'disconnected':
        return isConnected ? 'reset' : 'refused';
      case 'leadership-lost':
        return 'reset';
      case 'not-leader':
        return choice === undefined ? 'refused' : 'error';
      default:
        return 'error';
    }
  }

  fail(operation: InFlightOperation, reason: FailureReason): void {
    if (reason === 'timeout') this.late?.unanswered(operation.startedAt);
    const type = operation.lost && operation.f !== 'read' ? 'info' : 'fail';
    this.complete(operation, { type, value: operation.value, reason });
  }

  private complete(operation: InFlightOperation, outcome: OperationOutcome): void {
    this.environment.cancelTimer(operation.slot);
    this.inFlight.delete(operation.id);
    this.bySlot[operation.slot] = undefined;
    releaseSlot(this.sessions, operation.slot);
    this.observer.completed(operation, outcome);
  }
}

function historyValue({ op, value = null, expected = null }: KeyValueCommand): Value {
  return op === 'cas' ? [expected, value] : value;
}

export const sessionClient: BuiltIn<ClientLibrary> = {
  name: 'session-client',
  summary:
    'sends requests to the leader, follows redirects, and retries writes within a session so that each is applied once',
  source: 'Ongaro 2014, §6.2 and §6.3',
  memory: 0,
  hasIndependentRequests: true,
  options: {},
  create: createSessionClient,
};
