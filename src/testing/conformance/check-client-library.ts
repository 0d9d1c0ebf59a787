/** Conformance tests for client libraries of replicated stores, under arbitrary request outcomes. */
import * as fc from 'fast-check';
import type {
  ClientLibrary,
  ClientPlan,
  OperationName,
  OperationOutcome,
  StoreOperation,
} from '../../algorithms/client-library/client-library.ts';
import {
  isPing,
  isStoreRequest,
  pong,
  type StoreAnswer,
  type StoreRequest,
  type StoreResponse,
} from '../../algorithms/client-library/store-messages.ts';
import type { Environment, Message, ProcessId } from '../../algorithms/environment.ts';
import { checkingRecord } from '../../algorithms/metric-registry.ts';
import { applyKeyValue, createKeyValueState, readKeyValue } from '../../algorithms/state-machine/key-value.ts';
import { deepEqual } from '../../core/deep-equal.ts';
import type { ParameterValues } from '../../core/parameters.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import { MILLISECOND, type Micros, SECOND } from '../../core/time.ts';
import { optionValues } from './option-values.ts';
import { type ConformanceOptions, demand, runConformanceTests } from './run-conformance-tests.ts';

const REPLICAS = [0, 1, 2];
const CLIENT = 9;
const TIMEOUT = SECOND;
const ATTEMPT = 100 * MILLISECOND;
/** Small enough that some sessions are evicted while in use. */
const SESSIONS = 4;

/** The possible outcomes of a request. With `late`, `unanswered` and `deposed`, it still takes effect. */
const FATES = [
  ...(['answered', 'answered', 'answered', 'elsewhere', 'nowhere', 'overload'] as const),
  ...(['lost', 'late', 'unanswered', 'deposed', 'broken'] as const),
] as const;

interface Call {
  readonly f: OperationName;
  readonly key: string;
  /** Milliseconds after the one before. */
  readonly after: number;
}

const calls = fc.array(
  fc.record<Call>({
    f: fc.constantFrom('read', 'write', 'cas', 'append', 'delete'),
    key: fc.constantFrom('a', 'b'),
    after: fc.constantFrom(0, 1, 50, 400),
  }),
  { minLength: 1, maxLength: 12, size: 'max' },
);
/** The outcomes of successive requests. Later requests succeed. */
const fates = fc.array(fc.constantFrom(...FATES), { maxLength: 40, size: 'max' });

/** The record of one call. */
interface Told {
  readonly operation: StoreOperation;
  readonly begun: Micros;
  /** How often the store executed it. */
  effects: number;
  /** The values that the store returned to its reads. */
  readonly found: unknown[];
  ended?: { readonly at: Micros; readonly outcome: OperationOutcome };
}

/**
 * Checks a client library. Throws an Error that names the failed test and shows a small case:
 *
 * - `calls`: each call is reported once, immediately, when it starts and once, in time, when it ends; `pending` counts
 *   the calls in between;
 * - `outcomes`: a call that ended `ok` was executed or read, and one that ended `fail` never takes effect, however late
 *   its request arrives;
 * - `sessions`: no command is executed twice, however often it is retried;
 * - `repeatability`: the same calls and responses give the same requests.
 *
 * @example
 * it('conforms', () => checkClientLibrary(anyReplica));
 */
export function checkClientLibrary(library: ClientLibrary, options: ConformanceOptions = {}): void {
  const values = optionValues(library.options, options.options);
  const tests = {
    calls: fc.property(values, calls, fates, (chosen, script, callFates) => {
      const { told, pending } = play(library, chosen, script, callFates);
      demand(told.length === script.length, `${script.length} calls were made, and ${told.length} begun`);
      demand(pending === 0, `${pending} calls are pending when all are over`);
      for (const { operation, begun, ended } of told) {
        demand(ended !== undefined, `${nameOf(operation)} never completes`);
        const took = ended.at - begun;
        demand(took <= TIMEOUT, `${nameOf(operation)} took ${took / 1000} ms of ${TIMEOUT / 1000}`);
      }
    }),
    outcomes: fc.property(values, calls, fates, (chosen, script, callFates) => {
      for (const { operation, effects, found, ended } of play(library, chosen, script, callFates).told) {
        if (ended === undefined) continue;
        const { type, value } = ended.outcome;
        const name = nameOf(operation);
        if (operation.f !== 'read') {
          demand(type !== 'ok' || effects > 0, `${name} ended ok, and was never carried out`);
          demand(type !== 'fail' || effects === 0, `${name} ended as fail, and took effect`);
        } else if (type === 'ok') {
          demand(
            found.some((each) => deepEqual(each, value)),
            `${name} ended with ${JSON.stringify(value)}, which no replica returned`,
          );
        }
      }
    }),
    sessions: fc.property(values, calls, fates, (chosen, script, callFates) => {
      for (const { operation, effects } of play(library, chosen, script, callFates).told) {
        demand(effects < 2, `${nameOf(operation)} was carried out ${effects} times`);
      }
    }),
    repeatability: fc.property(values, calls, fates, (chosen, script, callFates) => {
      const [one, other] = [0, 1].map(() => play(library, chosen, script, callFates).requests);
      demand(deepEqual(one, other), 'other requests were sent the second time');
    }),
  };
  runConformanceTests(library.name, tests, options);
}

const nameOf = ({ f, key, id }: StoreOperation): string => `${f} of ${key}, operation ${id},`;

/**
 * Runs the library against a fake store of three replicas. The replica that is asked acts as the leader, unless the
 * request's scripted outcome says otherwise.
 */
function play(library: ClientLibrary, options: ParameterValues, script: readonly Call[], callFates: readonly Fate[]) {
  let now: Micros = 0;
  let asked = 0;
  const queue: { readonly at: Micros; readonly run: () => void }[] = [];
  const timers = new Map<number, () => void>();
  const told = new Map<number, Told>();
  const requests: (readonly [Micros, ProcessId, StoreRequest])[] = [];
  const store = createKeyValueState(SESSIONS);

  const later = (delay: Micros, run: () => void): void => {
    const at = now + Math.max(0, delay);
    const place = queue.findIndex((event) => event.at > at);
    queue.splice(place < 0 ? queue.length : place, 0, { at, run });
  };
  const carryOut = ({ operation, command }: StoreRequest): StoreAnswer => {
    const call = told.get(operation);
    if (command.op === 'read') {
      const value = readKeyValue(store, command.key);
      call?.found.push(value);
      return { status: 'ok', value };
    }
    const before = store.carriedOut;
    const response = applyKeyValue(store, command);
    if (response.status === 'stale') return { status: 'unknown', leader: undefined };
    if (response.status === 'ok' && store.carriedOut > before && call !== undefined) call.effects++;
    return response;
  };
  const serve = (to: ProcessId, request: StoreRequest, fate: Fate): void => {
    const { operation, attempt } = request;
    const answer = (content: StoreAnswer): void => {
      const response: StoreResponse = { kind: 'store/response', operation, attempt, answer: content };
      later(MILLISECOND, () => client.receive(to, response));
    };
    const refused = (leader?: ProcessId): void => answer({ status: 'not-leader', leader });
    if (fate === 'answered') answer(carryOut(request));
    else if (fate === 'elsewhere') refused(REPLICAS[(to + 1) % REPLICAS.length]);
    else if (fate === 'nowhere') refused();
    else if (fate === 'overload') answer({ status: 'overload' });
    else if (fate === 'late') later(3 * ATTEMPT, () => answer(carryOut(request)));
    else if (fate === 'unanswered') carryOut(request);
    else if (fate === 'deposed') {
      answer({ status: 'unknown', leader: undefined });
      later(ATTEMPT, () => carryOut(request));
    } else if (fate === 'broken') later(MILLISECOND, () => client.disconnected?.(to));
  };

  const environment: Environment<Message, unknown> = {
    self: CLIENT,
    incarnation: 0,
    now: () => now,
    wallClock: () => now,
    random: randomStream(1, 'client'),
    setTimer(id, delay) {
      const ring = (): void => {
        if (timers.get(id) !== ring) return;
        timers.delete(id);
        client.timeout(id);
      };
      timers.set(id, ring);
      later(delay, ring);
    },
    cancelTimer: (id) => void timers.delete(id),
    send(to, message) {
      if (library.needsForwarding && isPing(message)) return later(MILLISECOND, () => client.receive(to, pong(true)));
      demand(isStoreRequest(message), `sends ${message.kind}, which no store understands`);
      requests.push([now, to, message]);
      const fate = callFates[asked++] ?? 'answered';
      if (fate !== 'lost') later(MILLISECOND, () => serve(to, message, fate));
    },
    storage: { append() {}, rewrite() {}, sync() {} },
    observe() {},
    record: checkingRecord(library),
    halt() {},
  };
  const plan: ClientPlan = {
    replicas: REPLICAS,
    first: 0,
    timeout: TIMEOUT,
    attemptTimeout: ATTEMPT,
    valueBytes: 10,
    retry: { attempts: 5, backoff: { min: MILLISECOND, max: 20 * MILLISECOND }, budget: Number.POSITIVE_INFINITY },
    random: randomStream(1, 'retry'),
  };
  const observer = {
    invoked(operation: StoreOperation) {
      demand(!told.has(operation.id), `${nameOf(operation)} begins a second time`);
      told.set(operation.id, { operation, begun: now, effects: 0, found: [] });
    },
    completed(operation: StoreOperation, outcome: OperationOutcome) {
      const call = told.get(operation.id);
      demand(call !== undefined, `${nameOf(operation)} completes, but never began`);
      demand(call.ended === undefined, `${nameOf(operation)} completes a second time`);
      call.ended = { at: now, outcome };
    },
  };
  const client = library.create(environment, plan, observer, options);
  client.start({ records: [], integrity: 'clean' });
  let begin = 0;
  for (const { f, key, after } of script) {
    begin += after * MILLISECOND;
    later(begin, () => {
      const before = told.size;
      client.invoke(f, key, 0);
      demand(told.size === before + 1, `${f} of ${key} does not begin when it is called`);
    });
  }
  // Late requests have arrived by then. The run needs an end, because a library may rearm its timers forever.
  const end = begin + 2 * TIMEOUT;
  for (let next = queue.shift(); next !== undefined && next.at <= end; next = queue.shift()) {
    now = next.at;
    next.run();
  }
  return { told: [...told.values()], pending: client.pending(), requests };
}

type Fate = (typeof FATES)[number];
