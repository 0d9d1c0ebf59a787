/**
 * A quorum register with several writers (after Attiya, Bar-Noy and Dolev, 1995). Every replica keeps one value with its version, and
 * coordinates the operations that it gets. An operation has up to two phases, and one rule, left open, ends each of them:
 *
 * 1. Query: the coordinator asks all replicas for their values. A read takes the newest one, and a write picks a higher version.
 * 2. Store: the coordinator sends that value to all replicas. For a read, this is called a write-back.
 *
 * There are no disks and no restarts. One replica may crash for good. Messages may be late for any time, but are not lost.
 */
import { defineSystem, type SystemEnvironment, type SystemProcess, type SystemView } from 'fivenines';

export interface Progress {
  kind: 'read' | 'write';
  phase: 'query' | 'store';
  replicas: number;
}

/** `replies` has the version in each reply of this phase. The first one is the coordinator's own. */
export type NextStep = (operation: Progress, replies: number[]) => 'wait' | 'store' | 'answer';

type Operation = { f: 'read' } | { f: 'write'; value?: string };

/** The state of a replica, and the result of an operation. */
interface Cell {
  version: number;
  value: string | null;
}

/** `call` is the number of the operation. */
type Message =
  | { kind: 'query'; call: number }
  | { kind: 'value'; call: number; cell: Cell }
  | { kind: 'store'; call: number; cell: Cell }
  | { kind: 'ack'; call: number; cell: Cell };

/** The current phase of an operation at its coordinator. */
type Round =
  | { phase: 'query'; operation: Operation; replies: Cell[] }
  | { phase: 'store'; operation: Operation; replies: Cell[]; cell: Cell };

function replica(
  env: SystemEnvironment<Message>,
  peers: readonly number[],
  nextStep: NextStep,
): SystemProcess<Cell, Operation, Message> {
  const state: Cell = { version: 0, value: null };
  /** By the number of the operation. */
  const rounds = new Map<number, Round>();
  /** The version of this coordinator's latest write. */
  let lastVersion = 0;

  function send(to: number, message: Message): void {
    if (to === env.self) receive(to, message);
    else env.send(to, message);
  }

  function broadcast(message: Message): void {
    for (const to of [...peers, env.self]) send(to, message);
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

  function startQuery(operation: Operation, call: number): void {
    rounds.set(call, { phase: 'query', operation, replies: [] });
    broadcast({ kind: 'query', call });
  }

  function onReply(call: number, phase: Round['phase'], reply: Cell): void {
    const round = rounds.get(call);
    if (round?.phase !== phase) return;
    round.replies.push(reply);
    const versions = round.replies.map(({ version }) => version);
    const step = nextStep({ kind: round.operation.f, phase, replicas: peers.length + 1 }, versions);
    if (step === 'store' && phase === 'query') startStore(round.operation, call, cellOf(round));
    if (step === 'answer') answer(call, cellOf(round));
  }

  /** The cell that an operation stores and returns. */
  function cellOf(round: Round): Cell {
    if (round.phase === 'store') return round.cell;
    const newest = round.replies.reduce((best, each) => (each.version > best.version ? each : best));
    if (round.operation.f === 'read') return newest;
    return { version: versionAbove(newest.version), value: round.operation.value ?? null };
  }

  /** No two writes share a version: replica0 has 1, 11, 21, …, and replica1 has 2, 12, 22, … */
  function versionAbove(newest: number): number {
    let version = env.self + 1;
    while (version <= Math.max(newest, lastVersion)) version += 10;
    lastVersion = version;
    return version;
  }

  function startStore(operation: Operation, call: number, cell: Cell): void {
    rounds.set(call, { phase: 'store', operation, replies: [], cell });
    broadcast({ kind: 'store', call, cell });
  }

  function answer(call: number, cell: Cell): void {
    rounds.delete(call);
    env.reply(call, cell);
  }

  function receive(from: number, message: Message): void {
    if (message.kind === 'query') onQuery(from, message.call);
    if (message.kind === 'value') onReply(message.call, 'query', message.cell);
    if (message.kind === 'store') onStore(from, message.call, message.cell);
    if (message.kind === 'ack') onReply(message.call, 'store', message.cell);
  }

  return { state, request: startQuery, receive };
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
  const call = history.find(({ status }) => status === 'pending');
  return call === undefined || `a ${call.operation.f} at replica${call.node} waits for ever`;
}

export const register = (nextStep: NextStep) =>
  defineSystem<Cell, Operation, Message>({
    name: 'lab-register',
    nodes: { replica: { min: 3, max: 5 } },
    create: (env, { peers }) => replica(env, peers, nextStep),
    operations: [{ f: 'read' }, { f: 'write' }],
    stamp: ({ f }, call) => (f === 'write' ? { f, value: 'abcdefghijklmnopqrstuvwxyz'[call % 26] } : { f }),
    faults: ['permanent-crash'],
    always: {
      'fresh-reads': (cluster) => keepsOrder('read', cluster),
      'ordered-writes': (cluster) => keepsOrder('write', cluster),
    },
    eventually: { 'operations-end': operationsEnd },
  });
