/** Starts one incarnation of a bench replica: its environment, its key-value state machine and its protocol instance. */
import type { ConsensusProtocol, StateMachine } from '../../algorithms/consensus/consensus.ts';
import type { Environment, Message, ProcessId, Recovered } from '../../algorithms/environment.ts';
import type { ProtocolEvent } from '../../algorithms/protocol-event.ts';
import type { ParameterValues } from '../../core/parameters.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import type { Bench, BenchReplica, BenchSetup } from './bench.ts';
import { describeCommand, describePosition, replicaName } from './describe.ts';

/** What all replicas of a bench share. */
export interface BootContext {
  readonly bench: Bench;
  readonly protocol: ConsensusProtocol;
  readonly setup: BenchSetup;
  readonly voters: readonly ProcessId[];
  readonly learners: readonly ProcessId[];
  /** The protocol's options, with defaults filled in. */
  readonly options: ParameterValues;
  readonly eventText: (event: ProtocolEvent) => string | undefined;
  /** Returns the next sequence number, which orders timers, syncs and messages that are due at the same time. */
  readonly nextOrder: () => number;
  readonly send: (from: ProcessId, to: ProcessId, message: Message) => void;
}

/** Prints a line of output about a replica. */
export const report = (bench: Bench, replica: BenchReplica, text: string): void =>
  bench.say(`${replicaName(replica.id)}  ${text}`);

export function bootReplica(
  context: BootContext,
  replica: BenchReplica,
  incarnation: number,
  integrity: Recovered['integrity'],
): void {
  const { bench, protocol, voters, learners, options } = context;
  replica.up = true;
  replica.timers.clear();
  replica.reads.clear();
  replica.log.clear();
  replica.cells = new Map();
  replica.committed = 0;
  const consensus = protocol.create(
    environmentOf(context, replica, incarnation, () => replica.consensus === consensus && replica.up),
    machineOf(bench, replica),
    {
      ...{ voters, learners, options },
      log: {
        appended: (index, term, command) =>
          void replica.log.set(index, { term, command: describeCommand(command?.data) }),
        truncated(from) {
          for (const index of [...replica.log.keys()]) if (index >= from) replica.log.delete(index);
        },
        committed(index) {
          replica.committed = index;
        },
      },
    },
  );
  replica.consensus = consensus;
  bench.act(replica, () => consensus.start({ records: replica.disk.records, integrity }));
}

function environmentOf(
  context: BootContext,
  replica: BenchReplica,
  incarnation: number,
  alive: () => boolean,
): Environment {
  const { bench, setup, eventText, nextOrder, send } = context;
  const { id, disk } = replica;
  return {
    self: id,
    incarnation,
    now: () => bench.now,
    wallClock: () => bench.now,
    random: randomStream(setup.seed, `transcript/${replicaName(id)}/${incarnation}`),
    setTimer: (timer, delay) =>
      void replica.timers.set(timer, { due: bench.now + Math.max(0, delay), order: nextOrder() }),
    cancelTimer: (timer) => void replica.timers.delete(timer),
    send(to, message) {
      if (alive()) send(id, to, message);
    },
    storage: {
      append: (record) => disk.append(record),
      rewrite: (records) => disk.rewrite(records),
      sync(token) {
        const { fsync } = bench;
        disk.sync(token, fsync === 'hand' || fsync === 0 ? undefined : bench.now + fsync, nextOrder());
      },
    },
    observe(event) {
      const text = eventText(event);
      if (text !== undefined) report(bench, replica, text);
    },
    halt(reason) {
      replica.up = false;
      report(bench, replica, `halts: ${reason}`);
    },
  };
}

function machineOf(bench: Bench, replica: BenchReplica): StateMachine {
  const answer = (token: number, text: (key: string) => string): void => {
    const key = replica.reads.get(token);
    if (key === undefined) return;
    replica.reads.delete(token);
    report(bench, replica, text(key));
  };
  return {
    apply(index, term, command) {
      const text = describeCommand(command?.data);
      const [, key, value] = /^([^=]+)=(.*)$/.exec(text) ?? [];
      if (key !== undefined) replica.cells.set(key, value);
      report(bench, replica, `applies ${describePosition(index, term)} ${text}`);
    },
    snapshot: () => ({ data: [...replica.cells], bytes: 32 * replica.cells.size }),
    restore(data, { index }) {
      replica.cells = new Map(data as [string, string][]);
      for (const known of [...replica.log.keys()]) if (known <= index) replica.log.delete(known);
    },
    readReady: (token) => answer(token, (key) => `reads ${key} = ${replica.cells.get(key) ?? 'nothing'}`),
    readFailed: (token) => answer(token, (key) => `cannot read ${key}`),
    leaderChanged() {},
    leadershipLost() {},
  };
}
