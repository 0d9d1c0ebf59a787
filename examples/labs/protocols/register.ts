/**
 * A quorum register with several writers (after Attiya, Bar-Noy and Dolev, 1995). Every replica keeps one value with its version, and
 * coordinates the operations that it gets. An operation has up to two phases, and one rule, left open, ends each of them:
 *
 * 1. Query: the coordinator asks replicas for their values. A read takes the newest one, and a write picks a higher version.
 * 2. Store: the coordinator stores that value on replicas. For a read, this is called a write-back.
 *
 * The paper sends each request to all replicas at once. Here the coordinator asks one after the other, beginning with itself, so a phase
 * reaches no more replicas than the rule wants. It goes on to the next one if a reply is late.
 *
 * There are no disks and no restarts. One replica may crash for good, and a client may abandon a write halfway. Messages may be late
 * for any time, but are not lost.
 */
import { defineSystem, type SystemEnvironment, type SystemProcess, type SystemView } from 'fivenines';

export interface Progress {
  kind: 'read' | 'write';
  phase: 'query' | 'store';
  replicas: number;
}

/** `replies` has the version in each reply of this phase. The first one is the coordinator's own. */
export type NextStep = (operation: Progress, replies: number[]) => 'wait' | 'store' | 'answer';

interface Operation {
  f: 'read' | 'write';
  value?: string;
  /** The client abandons this write once its value has been sent to so many replicas. */
  stopsAfter?: number;
}

/** The state of a replica, and the result of an operation. */
interface Cell {
  version: number;
  value: string | null;
}

/** `call` is the number of the operation. */
type Request = { kind: 'query'; call: number } | { kind: 'store'; call: number; cell: Cell };
type Message = Request | { kind: 'value' | 'ack'; call: number; cell: Cell };

/** The current phase of an operation at its coordinator. */
interface Round {
  operation: Operation;
  request: Request;
  /** How many replicas the request has been sent to. */
  asked: number;
  replies: Cell[];
}

/** In microseconds. */
const REPLY_TIMEOUT = 100_000;

function replica(
  env: SystemEnvironment<Message>,
  replicas: number,
  nextStep: NextStep,
): SystemProcess<Cell, Operation, Message> {
  const state: Cell = { version: 0, value: null };
  /** By the number of the operation, which also names its timer. */
  const rounds: Record<number, Round> = {};
  /** The version of this coordinator's latest write. */
  let lastVersion = 0;

  function send(to: number, message: Message): void {
    if (to === env.self) receive(to, message);
    else env.send(to, message);
  }

  // The replica

  function onQuery(coordinator: number, call: number): void {
    send(coordinator, { kind: 'value', call, cell: { ...state } });
  }

  function onStore(coordinator: number, call: number, cell: Cell): void {
    if (cell.version > state.version) Object.assign(state, cell);
    send(coordinator, { kind: 'ack', call, cell: { ...state } });
  }

  // The coordinator

  function startPhase(operation: Operation, request: Request): void {
    rounds[request.call] = { operation, request, asked: 0, replies: [] };
    askNext(request.call);
  }

  function askNext(call: number): void {
    const round = rounds[call];
    const isAbandoned = round.request.kind === 'store' && round.asked === round.operation.stopsAfter;
    if (isAbandoned || round.asked === replicas) return;
    const next = (env.self + round.asked) % replicas;
    round.asked += 1;
    env.setTimer(call, REPLY_TIMEOUT);
    send(next, round.request);
  }

  function onReply(call: number, phase: Progress['phase'], reply: Cell): void {
    const round = rounds[call];
    if (round?.request.kind !== phase) return;
    env.cancelTimer(call);
    round.replies.push(reply);
    const versions = round.replies.map(({ version }) => version);
    const step = nextStep({ kind: round.operation.f, phase, replicas }, versions);
    if (step === 'answer') answer(call, cellOf(round));
    else if (step === 'store' && phase === 'query')
      startPhase(round.operation, { kind: 'store', call, cell: cellOf(round) });
    else askNext(call);
  }

  /** The cell that an operation stores and returns. */
  function cellOf({ operation, request, replies }: Round): Cell {
    if (request.kind === 'store') return request.cell;
    const newest = replies.reduce((best, each) => (each.version > best.version ? each : best));
    if (operation.f === 'read') return newest;
    return { version: versionAbove(newest.version), value: operation.value ?? null };
  }

  /** No two writes share a version: replica0 has 1, 11, 21, …, and replica1 has 2, 12, 22, … */
  function versionAbove(newest: number): number {
    let version = env.self + 1;
    while (version <= Math.max(newest, lastVersion)) version += 10;
    lastVersion = version;
    return version;
  }

  function answer(call: number, cell: Cell): void {
    delete rounds[call];
    env.reply(call, cell);
  }

  function receive(from: number, message: Message): void {
    if (message.kind === 'query') onQuery(from, message.call);
    if (message.kind === 'value') onReply(message.call, 'query', message.cell);
    if (message.kind === 'store') onStore(from, message.call, message.cell);
    if (message.kind === 'ack') onReply(message.call, 'store', message.cell);
  }

  return {
    state,
    request: (operation, call) => startPhase(operation, { kind: 'query', call }),
    timeout: askNext,
    receive,
  };
}

// The properties. The first two make the register linearizable, in the order of the versions.

type Cluster = SystemView<Cell, Operation>;
type Call = Cluster['history'][number];

const versionOf = ({ result }: Call): number => (result as Cell).version;

const describe = (call: Call): string =>
  `a ${call.operation.f} at replica${call.node} ended with version ${versionOf(call)}`;

/** No operation of this kind has a lower version than an operation that ended before it began. */
function keepsOrder(f: Operation['f'], { history }: Cluster): true | string {
  for (const [began, later] of history.entries()) {
    if (later.status !== 'ok' || later.operation.f !== f) continue;
    const earlier = history.find(
      (call) => (call.endedBefore ?? Infinity) <= began && versionOf(call) > versionOf(later),
    );
    if (earlier !== undefined) return `${describe(later)}, although it began after ${describe(earlier)}`;
  }
  return true;
}

function operationsEnd({ history }: Cluster): true | string {
  const call = history.find(({ status, operation }) => status === 'pending' && operation.stopsAfter === undefined);
  return call === undefined || `a ${call.operation.f} at replica${call.node} waits for ever`;
}

/** Half of the operations are reads, since it takes two of them to show a missing write-back. */
const READS: Operation[] = [{ f: 'read' }, { f: 'read' }, { f: 'read' }];
const WRITES: Operation[] = [{ f: 'write' }, { f: 'write', stopsAfter: 1 }, { f: 'write', stopsAfter: 2 }];

export const register = (nextStep: NextStep) =>
  defineSystem<Cell, Operation, Message>({
    name: 'lab-register',
    nodes: { replica: { min: 3, max: 5 } },
    create: (env, { peers }) => replica(env, peers.length + 1, nextStep),
    operations: [...READS, ...WRITES],
    stamp: (operation, call) => (operation.f === 'write' ? { ...operation, value: `v${call}` } : operation),
    faults: ['permanent-crash'],
    always: {
      'fresh-reads': (cluster) => keepsOrder('read', cluster),
      'ordered-writes': (cluster) => keepsOrder('write', cluster),
    },
    eventually: { 'operations-end': operationsEnd },
  });
