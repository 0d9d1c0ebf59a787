/**
 * A test bench: replicas of one protocol, with every message, timer and sync under the control of a script. Only steps
 * that the script has given a duration happen automatically. It does not use the simulator, so it shows the protocol in
 * isolation.
 */
import type { Consensus, ConsensusProtocol } from '../../algorithms/consensus/consensus.ts';
import type { Message, ProcessId, Recovered, StorageError, TimerId } from '../../algorithms/environment.ts';
import { defaultValues, type ParameterValues } from '../../core/parameters.ts';
import { MILLISECOND, type Micros } from '../../core/time.ts';
import { type BenchDisk, createBenchDisk } from './bench-disk.ts';
import { type BenchNetwork, createBenchNetwork, type MessageInFlight } from './bench-network.ts';
import { type BootContext, bootReplica, report } from './boot-replica.ts';
import { describeEvent, describeMessage, replicaName } from './describe.ts';
import type { TranscriptOptions } from './transcript-options.ts';

/** `hand`: the step waits for the script. A number: it takes that many microseconds. */
export type BenchDelay = 'hand' | number;

export interface BenchSetup {
  readonly voters: number;
  readonly learners: number;
  /** Replicas outside the first membership. */
  readonly spares: number;
  readonly options: ParameterValues;
  readonly seed: number;
  readonly latency: BenchDelay;
  readonly fsync: BenchDelay;
}

export interface BenchEntry {
  readonly term: number;
  readonly command: string;
}

export interface BenchReplica {
  readonly id: ProcessId;
  readonly disk: BenchDisk;
  up: boolean;
  consensus: Consensus;
  readonly timers: Map<TimerId, { readonly due: Micros; readonly order: number }>;
  /** The key-value state machine. */
  cells: Map<string, string>;
  /** The log as the protocol has reported it, by index. */
  readonly log: Map<number, BenchEntry>;
  committed: number;
  readonly reads: Map<number, string>;
}

export interface Bench {
  readonly replicas: readonly BenchReplica[];
  readonly network: BenchNetwork;
  readonly now: Micros;
  /** How long messages and syncs take, from now on. */
  latency: BenchDelay;
  fsync: BenchDelay;
  /** A line of output. */
  say(text: string): void;
  /** The number of lines printed so far. */
  readonly said: number;
  /** Calls into a replica, then runs the steps that follow immediately. */
  act(replica: BenchReplica, handler: (consensus: Consensus) => void): void;
  deliver(flight: MessageInFlight): void;
  drop(flight: MessageInFlight, reason: string): void;
  repeat(flight: MessageInFlight): void;
  completeSync(replica: BenchReplica): void;
  failSync(replica: BenchReplica, error: StorageError): void;
  /** Fires a timer now, or when it is due if that is later. */
  fire(replica: BenchReplica, timer: TimerId): void;
  /** Advances time and runs the steps that fall due, in time order. `until` ends it early. */
  advance(duration: Micros, until?: () => boolean): void;
  crash(replica: BenchReplica, kept: number): void;
  restart(replica: BenchReplica, integrity: Recovered['integrity']): void;
  read(replica: BenchReplica, key: string): void;
  leader(): BenchReplica | undefined;
}

interface Due {
  readonly time: Micros;
  readonly order: number;
  readonly happen: () => void;
}

/** Boots every replica. Output lines go to `print`. */
export function createBench(
  protocol: ConsensusProtocol,
  setup: BenchSetup,
  describe: TranscriptOptions,
  print: (line: string) => void,
): Bench {
  const network = createBenchNetwork();
  const replicas = Array.from({ length: setup.voters + setup.learners + setup.spares }, (_, id) => createReplica(id));
  const incarnations = new Map<BenchReplica, number>();
  const messageText = describe.describeMessage ?? describeMessage;
  let now: Micros = 0;
  let order = 0;
  let tokens = 0;
  let said = 0;
  const nextOrder = (): number => order++;

  const bench: Bench = {
    replicas,
    network,
    get now() {
      return now;
    },
    latency: setup.latency,
    fsync: setup.fsync,
    get said() {
      return said;
    },
    say(text) {
      said++;
      const timed = typeof bench.latency === 'number' || (typeof bench.fsync === 'number' && bench.fsync > 0);
      print(timed ? `${(now / MILLISECOND).toFixed(3).padStart(10)}  ${text}` : text);
    },
    act(replica, handler) {
      guarded(bench, replica, handler);
      settle(bench);
    },
    deliver: (flight) => deliver(bench, flight, messageText),
    drop(flight, reason) {
      network.remove(flight);
      bench.say(`${link(flight.from, '✗', flight.to)}  ${messageText(flight.message)}${reason}`);
    },
    repeat: (flight) => network.repeat(flight, nextOrder()),
    completeSync(replica) {
      answerSync(bench, replica);
      settle(bench);
    },
    failSync(replica, error) {
      const token = replica.disk.fail();
      if (token !== undefined) bench.act(replica, (consensus) => consensus.storageFailed(token, error));
    },
    fire(replica, timer) {
      now = Math.max(now, replica.timers.get(timer)?.due ?? now);
      replica.timers.delete(timer);
      bench.act(replica, (consensus) => consensus.timeout(timer));
    },
    advance(duration, until) {
      const end = now + duration;
      for (let due = nextDue(bench, end); due !== undefined && !until?.(); due = nextDue(bench, end)) {
        now = Math.max(now, due.time);
        due.happen();
      }
      if (!until?.()) now = end;
    },
    crash(replica, kept) {
      replica.disk.crash(kept);
      replica.up = false;
      replica.timers.clear();
    },
    restart(replica, integrity) {
      const incarnation = (incarnations.get(replica) ?? 0) + 1;
      incarnations.set(replica, incarnation);
      bootReplica(context, replica, incarnation, integrity);
    },
    read(replica, key) {
      const token = tokens++;
      replica.reads.set(token, key);
      bench.act(replica, (consensus) => consensus.read(token));
    },
    leader: () => leaderOf(replicas),
  };
  const context: BootContext = {
    ...{ bench, protocol, setup, nextOrder },
    voters: Array.from({ length: setup.voters }, (_, id) => id),
    learners: Array.from({ length: setup.learners }, (_, i) => setup.voters + i),
    options: defaultValues(protocol.options, setup.options),
    eventText: describe.describeEvent ?? describeEvent,
    send: (from, to, message) => post(bench, { from, to, message }, messageText, nextOrder),
  };
  for (const replica of replicas) bootReplica(context, replica, 0, 'clean');
  return bench;
}

const createReplica = (id: ProcessId): BenchReplica => ({
  ...{ id, disk: createBenchDisk(), up: false, consensus: undefined as unknown as Consensus, committed: 0 },
  ...{ timers: new Map(), cells: new Map(), log: new Map(), reads: new Map() },
});

/** The running leader with the highest term. */
function leaderOf(replicas: readonly BenchReplica[]): BenchReplica | undefined {
  const leaders = replicas.filter(({ up, consensus }) => up && consensus.status().role === 'leader');
  return leaders.sort((a, b) => b.consensus.status().term - a.consensus.status().term)[0];
}

type MessageText = (message: Message) => string;

const link = (from: ProcessId, mark: string, to: ProcessId): string =>
  `${replicaName(from)} ${mark} ${replicaName(to)}`;

/** Puts a message in flight, or drops it if its link is cut. */
function post(
  bench: Bench,
  { from, to, message }: Pick<MessageInFlight, 'from' | 'to' | 'message'>,
  messageText: MessageText,
  nextOrder: () => number,
): void {
  const { network, latency, now } = bench;
  if (network.isCut(from, to)) {
    bench.say(`${link(from, '✗', to)}  ${messageText(message)}`);
    return;
  }
  if (latency === 'hand') bench.say(`${link(from, '⇢', to)}  ${messageText(message)}`);
  network.send({ from, to, message, due: latency === 'hand' ? undefined : now + latency, order: nextOrder() });
}

function deliver(bench: Bench, flight: MessageInFlight, messageText: MessageText): void {
  const { from, to, message } = flight;
  const target = bench.replicas[to];
  if (bench.network.isCut(from, to)) bench.drop(flight, '');
  else if (!target.up) bench.drop(flight, ' (down)');
  else {
    bench.network.remove(flight);
    bench.say(`${link(from, '→', to)}  ${messageText(message)}`);
    bench.act(target, (consensus) => consensus.receive(from, message));
  }
}

/** Disks that take no time are done before anything else happens. */
function settle(bench: Bench): void {
  if (bench.fsync !== 0) return;
  for (let busy = true; busy; ) {
    busy = false;
    for (const replica of bench.replicas) {
      if (!replica.up || replica.disk.syncs.length === 0) continue;
      busy = true;
      answerSync(bench, replica);
    }
  }
}

function answerSync(bench: Bench, replica: BenchReplica): void {
  const token = replica.disk.complete();
  if (token !== undefined) guarded(bench, replica, (consensus) => consensus.synced(token));
}

function guarded(bench: Bench, replica: BenchReplica, handler: (consensus: Consensus) => void): void {
  try {
    handler(replica.consensus);
  } catch (error) {
    replica.up = false;
    report(bench, replica, `throws ${error instanceof Error ? `${error.name}: ${error.message}` : String(error)}`);
  }
}

function nextDue(bench: Bench, end: Micros): Due | undefined {
  const all: Due[] = [];
  for (const flight of bench.network.flights) {
    if (flight.due !== undefined)
      all.push({ time: flight.due, order: flight.order, happen: () => bench.deliver(flight) });
  }
  for (const replica of bench.replicas) {
    if (!replica.up) continue;
    const [sync] = replica.disk.syncs;
    if (sync?.due !== undefined) {
      all.push({ time: sync.due, order: sync.order, happen: () => bench.completeSync(replica) });
    }
    for (const [timer, { due, order: set }] of replica.timers) {
      all.push({ time: due, order: set, happen: () => bench.fire(replica, timer) });
    }
  }
  return all.filter(({ time }) => time <= end).sort((a, b) => a.time - b.time || a.order - b.order)[0];
}
