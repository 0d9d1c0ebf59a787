/**
 * The usual client library of replicated stores, with all the operations that one client machine has in flight.
 *
 * It keeps a believed leader for the machine (for stores with others to ask see `replica-choice.ts`). An operation is a series of
 * *attempts*; an attempt goes to the believed leader and follows hints from replica to replica until one takes it up. It ends
 * - answered: the operation is over;
 * - refused (`not-leader` without a new hint, `overload`, `session-expired`): certainly no effect;
 * - lost (nothing within `attemptTimeout`, the connection broke, the leader was deposed): effect unknown.
 * After a refusal or a loss comes the next attempt, after a back-off, while attempts, retry budget and total timeout
 * allow. After a `not-leader` or a loss the machine turns to the next replica. A last attempt has all the time left.
 *
 * Writes carry a session stamp, the same in every attempt, so that they take effect at most once. The outcome is `ok`;
 * `fail` when certainly nothing happened (all attempts refused, or a read, or a `cas` that found something else); else
 * `info`.
 */

import type { Micros } from '../../core/time.ts';
import type { Environment, Message, ProcessId } from '../environment.ts';
import { createRetryBudget, deposit, withdraw } from '../retry/budgets.ts';
import { fullJitter } from '../retry/call-policy.ts';
import type { KeyValueCommand, Value } from '../state-machine/key-value-command.ts';
import type {
  ClientLibrary,
  ClientObserver,
  ClientPlan,
  Demand,
  FailureReason,
  OperationName,
  OperationOutcome,
  StoreClient,
  StoreOperation,
} from './client-library.ts';
import {
  type Belief,
  createBeliefs,
  createLastSeen,
  createSessionPool,
  nextStamp,
  releaseSlot,
  renewSession,
  takeSlot,
} from './client-state.ts';
import { createReplicaChoice } from './replica-choice.ts';
import {
  HEALTH_CHECK,
  isStoreResponse,
  requestBytes,
  type StoreRefusal,
  type StoreRequest,
  type StoreResponse,
  type StoreResult,
} from './store-messages.ts';

interface Flight extends StoreOperation {
  /** Its session slot, and the id of its timer. */
  readonly slot: number;
  /** On the machine's monotonic clock. */
  readonly deadline: Micros;
  command: KeyValueCommand;
  readonly belief: Belief;
  target: ProcessId;
  /** Whom this attempt asked before it followed any hint. */
  origin: ProcessId;
  redirects: number;
  /** When this attempt began. */
  since: Micros;
  /** It asks whoever answered last. */
  trusts: boolean;
  /** `attempting`: an answer is due. `last`: the same, until the deadline. `waiting`: for the next attempt. */
  phase: 'attempting' | 'last' | 'waiting';
  /** An attempt was lost: it may have had, or still have, an effect. */
  lost: boolean;
}

const SERIAL_UNIT = 1_000_000;
const NO_DEMAND: Demand = {};

function createSessionClient(
  environment: Environment<Message, unknown>,
  plan: ClientPlan,
  observer: ClientObserver,
): StoreClient {
  const { replicas, retry } = plan;
  const budget = createRetryBudget(retry.budget);
  const pool = createSessionPool(environment.self);
  const flights = new Map<number, Flight>();
  /** The same, by slot. */
  const slots: (Flight | undefined)[] = [];
  const lastSeen = createLastSeen();
  const choice = createReplicaChoice(environment, plan);
  const beliefs = createBeliefs(plan, choice.any);
  /** Who answered last. */
  let trusted: ProcessId | undefined;
  let serial = 0;
  for (const replica of plan.standby ?? []) avoid(replica);

  function invoke(f: OperationName, key: string, user: number, demand: Demand = NO_DEMAND): void {
    const now = environment.now();
    const id = ++serial * SERIAL_UNIT + environment.self;
    const slot = takeSlot(pool);
    const command = commandFor(f, key, id, slot, demand);
    const belief = beliefs.of(f);
    if (demand.via !== undefined) belief.replica = demand.via;
    const flight: Flight = {
      id,
      user,
      f,
      key,
      value: historyValue(command),
      attempts: 1,
      waited: 0,
      slot,
      deadline: now + Math.min(plan.timeout, demand.timeout ?? plan.timeout),
      command,
      belief,
      target: belief.replica,
      origin: belief.replica,
      redirects: 0,
      since: now,
      trusts: false,
      phase: 'waiting',
      lost: false,
    };
    flights.set(id, flight);
    slots[slot] = flight;
    deposit(budget, now);
    observer.invoked(flight);
    attempt(flight);
  }

  function commandFor(f: OperationName, key: string, id: number, slot: number, demand: Demand): KeyValueCommand {
    if (f === 'read') return { op: f, key };
    const session = nextStamp(pool, slot);
    if (f === 'delete') return { op: f, key, session };
    const written = { op: f, key, value: demand.value ?? id, valueBytes: plan.valueBytes, session };
    if (f !== 'cas') return written;
    return { ...written, expected: demand.expected === undefined ? lastSeen.get(key) : demand.expected };
  }

  function attempt(flight: Flight): void {
    flight.phase = 'attempting';
    flight.redirects = 0;
    const { replica } = flight.belief;
    flight.origin = replica;
    flight.since = environment.now();
    flight.trusts = replica === trusted;
    transmit(flight, replica);
    const left = flight.deadline - flight.since;
    environment.setTimer(flight.slot, Math.min(plan.attemptTimeout, left));
  }

  function transmit(flight: Flight, target: ProcessId): void {
    flight.target = target;
    const { id: operation, attempts, command } = flight;
    const request: StoreRequest = { kind: 'store/request', operation, attempt: attempts, command };
    environment.send(target, request, requestBytes(command));
  }

  /** The attempt is over: it was answered, or waited in vain. */
  function noteWait(flight: Flight): void {
    if (flight.trusts && flight.redirects === 0) {
      flight.waited = Math.max(flight.waited, environment.now() - flight.since);
    }
  }

  /**
   * Turns to the next replica, unless the machine has turned away already. The next after the one that was asked first: a
   * stale hint would lead from its target back to whoever gave it, for ever.
   */
  function turnFrom({ belief, target, origin }: Flight): void {
    if (belief.replica === target) belief.replica = replicas[(replicas.indexOf(origin) + 1) % replicas.length];
    if (!belief.isFreeChoice) return;
    choice.markDown(target);
    belief.replica = choice.after(origin);
  }

  function lose(flight: Flight, reason: FailureReason): void {
    flight.lost = true;
    turnFrom(flight);
    tryAgain(flight, reason);
  }

  /** The next attempt after a back-off, or the end. */
  function tryAgain(flight: Flight, reason: FailureReason): void {
    const now = environment.now();
    const delay = fullJitter(flight.attempts, retry.backoff, plan.random);
    if (flight.attempts >= retry.attempts || now + delay >= flight.deadline) {
      giveUp(flight, reason);
    } else if (!withdraw(budget, now)) {
      giveUp(flight, reason === 'timeout' ? reason : 'retry-budget');
    } else {
      flight.phase = 'waiting';
      environment.setTimer(flight.slot, delay);
    }
  }

  /** No further attempt. One that merely takes long may still be answered before the deadline. */
  function giveUp(flight: Flight, reason: FailureReason): void {
    const left = flight.deadline - environment.now();
    if (reason === 'timeout' && left > 0) {
      flight.phase = 'last';
      environment.setTimer(flight.slot, left);
    } else {
      fail(flight, reason);
    }
  }

  function fail(flight: Flight, reason: FailureReason): void {
    const type = flight.lost && flight.f !== 'read' ? 'info' : 'fail';
    complete(flight, { type, value: flight.value, reason });
  }

  function complete(flight: Flight, outcome: OperationOutcome): void {
    environment.cancelTimer(flight.slot);
    flights.delete(flight.id);
    slots[flight.slot] = undefined;
    releaseSlot(pool, flight.slot);
    observer.completed(flight, outcome);
  }

  function finish(flight: Flight, { status, value, position }: StoreResult): void {
    const { f, key, command } = flight;
    if (f !== 'append') lastSeen.set(key, f === 'read' || status === 'mismatch' ? value : (command.value ?? null));
    if (status === 'ok') complete(flight, { type: 'ok', value: f === 'read' ? value : flight.value, position });
    else complete(flight, { type: 'fail', value: flight.value, reason: 'cas-mismatch' });
  }

  function handleRefusal(flight: Flight, refusal: StoreRefusal): void {
    switch (refusal.status) {
      case 'overload':
        tryAgain(flight, 'overload');
        break;
      case 'not-leader':
        if (flight.belief.isFreeChoice) choice.markDown(flight.target);
        if (follow(flight, refusal.leader)) {
          transmit(flight, flight.belief.replica);
        } else {
          turnFrom(flight);
          tryAgain(flight, 'not-leader');
        }
        break;
      case 'unknown':
        flight.lost = true;
        if (!follow(flight, refusal.leader)) turnFrom(flight);
        tryAgain(flight, 'leadership-lost');
        break;
      case 'expired':
        renewSession(pool, flight.slot);
        if (flight.lost) {
          fail(flight, 'session-expired');
        } else {
          flight.command = { ...flight.command, session: nextStamp(pool, flight.slot) };
          tryAgain(flight, 'session-expired');
        }
        break;
    }
  }

  /** Believes a hint, but not for ever: replicas that are behind may send a client in circles. */
  function follow(flight: Flight, leader: ProcessId | undefined): boolean {
    if (leader === undefined || leader === flight.target || flight.redirects >= replicas.length) return false;
    flight.redirects++;
    flight.belief.replica = leader;
    return true;
  }

  /** The replica has failed a health check or is about to be stopped. If it still leads, the next one will say so. */
  function avoid(replica: ProcessId): void {
    choice.markDown(replica);
    for (const belief of beliefs.shared) if (belief.replica === replica) belief.replica = choice.after(replica);
  }

  function receive(from: ProcessId, { operation, attempt: number, answer }: StoreResponse): void {
    if (operation === HEALTH_CHECK.operation) {
      if ('value' in answer) choice.markUp(from);
      else avoid(from);
      return;
    }
    const flight = flights.get(operation);
    if (flight === undefined) return;
    if ('value' in answer) {
      if (flight.phase !== 'waiting') noteWait(flight);
      // A freely chosen replica may be completing its last requests after a shutdown notice.
      if (!flight.belief.isFreeChoice) choice.markUp(from);
      // Elsewhere another replica may answer than is to be asked.
      const leads = plan.entryPoints === undefined || plan.entryPoints === 'one';
      if (leads) flight.belief.replica = from;
      // Its answer then says nothing of the way there, on which a connection may still be backing off.
      trusted = leads || from === flight.target ? from : undefined;
      finish(flight, answer);
    } else if (number === flight.attempts && from === flight.target && flight.phase !== 'waiting') {
      handleRefusal(flight, answer);
    }
  }

  function timeout(slot: number): void {
    const flight = slots[slot];
    if (flight === undefined) return;
    if (flight.phase === 'waiting') {
      flight.attempts++;
      attempt(flight);
      return;
    }
    noteWait(flight);
    if (flight.phase === 'attempting') {
      lose(flight, 'timeout');
    } else {
      fail(flight, 'timeout');
    }
  }

  return {
    invoke,
    pending: () => flights.size,
    waiting() {
      const list = [...flights.values()];
      for (const flight of list) if (flight.phase !== 'waiting') noteWait(flight);
      return list;
    },
    start() {},
    receive(from, message) {
      if (isStoreResponse(message)) receive(from, message);
    },
    timeout,
    synced() {},
    storageFailed() {},
    disconnected(peer) {
      choice.markDown(peer);
      for (const flight of [...flights.values()]) {
        if (flight.target === peer && flight.phase !== 'waiting') lose(flight, 'disconnected');
      }
    },
  };
}

function historyValue({ op, value = null, expected = null }: KeyValueCommand): Value {
  return op === 'cas' ? [expected, value] : value;
}

export const sessionClient: ClientLibrary = {
  name: 'session-client',
  summary:
    'sends requests to the leader, follows redirects, and retries writes within a session so that each is applied once',
  source: 'Ongaro 2014, §6.2 and §6.3',
  options: {},
  create: createSessionClient,
};
