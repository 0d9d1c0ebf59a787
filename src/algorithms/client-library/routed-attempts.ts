/** The attempts of a session client with a route: each waits for the route's replica and its handshake, and the route may send it again. */
import type { Micros } from '../../core/time.ts';
import type { Environment, ProcessId } from '../environment.ts';
import { endOfAttempt } from '../retry/next-attempt.ts';
import type { ClientPlan, FailureReason, ReplicaRoute } from './client-library.ts';
import type { InFlightOperation } from './in-flight.ts';

/** How long a caller takes to learn that its route has no replica. Callers that call again at once would otherwise stop the clock. */
const REFUSAL_TIME: Micros = 100;

export interface AttemptSender {
  /** Starts the time of the attempt, and sends its request. */
  attemptAt(operation: InFlightOperation, replica: ProcessId): void;
  /** Only sends its request. */
  transmit(operation: InFlightOperation, replica: ProcessId): void;
  /** Ends the attempt. */
  retry(operation: InFlightOperation, reason: FailureReason): void;
  /** Ends the operation. */
  fail(operation: InFlightOperation, reason: FailureReason): void;
}

export class RoutedAttempts {
  private readonly environment: Environment;
  private readonly plan: ClientPlan;
  private readonly route: ReplicaRoute;
  private readonly sender: AttemptSender;

  constructor(environment: Environment, plan: ClientPlan, route: ReplicaRoute, sender: AttemptSender) {
    this.environment = environment;
    this.plan = plan;
    this.route = route;
    this.sender = sender;
  }

  begin(operation: InFlightOperation): void {
    const now = this.environment.now();
    const choice = this.route.next(operation.place);
    operation.choice = choice;
    operation.asked = choice?.replica;
    if (choice === undefined && this.route.waits) {
      operation.redirects = 0;
      operation.since = now;
      this.hold(operation, Number.POSITIVE_INFINITY);
    } else if (choice === undefined) this.waitUnsent(operation, now + REFUSAL_TIME);
    else if (choice.handshake === undefined) this.sender.attemptAt(operation, choice.replica);
    else this.waitUnsent(operation, choice.handshake.dueAt);
  }

  /** The timer of an `unsent` attempt has fired. */
  keepConnecting(operation: InFlightOperation): void {
    const { choice, deadline } = operation;
    if (choice?.handshake === undefined) {
      this.sender.fail(operation, 'not-leader');
      return;
    }
    const now = this.environment.now();
    const state = now < deadline ? choice.handshake.advance(now) : 'timeout';
    if (state === 'timeout') this.sender.retry(operation, 'timeout');
    else if (state === 'waiting') this.waitUnsent(operation, choice.handshake.dueAt);
    else {
      choice.connected?.();
      this.sender.attemptAt(operation, choice.replica);
    }
  }

  /** Sends the request of a `held` attempt, if the route has a replica and the attempt has time left. */
  release(operation: InFlightOperation): void {
    const timeLeft = this.timeLeftOf(operation);
    if (timeLeft === 0) {
      this.sender.retry(operation, 'timeout');
      return;
    }
    operation.choice = this.route.next(operation.place);
    if (operation.choice === undefined) this.hold(operation, timeLeft);
    else {
      operation.phase = 'attempting';
      this.sender.transmit(operation, operation.choice.replica);
      this.environment.setTimer(operation.slot, timeLeft);
    }
  }

  /** Holds a failed request if the route sends it again within its attempt, and returns whether it does. */
  repeats(operation: InFlightOperation, reason: FailureReason): boolean {
    const delay = this.route.repeatAfter?.(operation, reason, operation.redirects);
    if (delay === undefined) return false;
    operation.redirects++;
    this.hold(operation, delay);
    return true;
  }

  private timeLeftOf({ attempts, since, deadline }: InFlightOperation): Micros {
    return Math.max(0, endOfAttempt(this.plan, attempts, since, deadline) - this.environment.now());
  }

  private hold(operation: InFlightOperation, delay: Micros): void {
    operation.phase = 'held';
    this.environment.setTimer(operation.slot, Math.min(delay, this.timeLeftOf(operation)));
  }

  private waitUnsent(operation: InFlightOperation, until: Micros): void {
    operation.phase = 'unsent';
    this.environment.setTimer(operation.slot, Math.min(until, operation.deadline) - this.environment.now());
  }
}
