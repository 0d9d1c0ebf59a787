/** Versions of a protocol on one disk, life after life, and what they make of each other's messages. */
import { describe, expect, it } from 'vitest';
import type { Consensus, ConsensusProtocol, StateMachine } from '../../../src/algorithms/consensus/consensus.ts';
import { raft } from '../../../src/algorithms/consensus/raft/raft.ts';
import { raft2 } from '../../../src/algorithms/consensus/raft-2/raft-2.ts';
import { consensusProtocols, registerConsensus } from '../../../src/algorithms/consensus/registry.ts';
import { TIMER } from '../../../src/algorithms/consensus/timers.ts';
import { lineageOf, versionsOf } from '../../../src/algorithms/consensus/versions/lineage.ts';
import { finalization, withMixedVersions } from '../../../src/algorithms/consensus/versions/mixed-versions.ts';
import type { Environment, Message } from '../../../src/algorithms/environment.ts';
import { defaultValues } from '../../../src/core/parameters.ts';
import { SECOND } from '../../../src/core/time.ts';

interface Life {
  readonly consensus: Consensus;
  readonly applied: unknown[];
  readonly sent: Message[];
  readonly gaveUp: string[];
  /** As the only voter: elected at once, and every command is committed. */
  write(...commands: string[]): void;
}

/** A life of a replica that is alone in its cluster, on the disk of those before it. */
function begin(protocol: ConsensusProtocol, disk: unknown[]): Life {
  let now = 0;
  const syncs: number[] = [];
  const [applied, sent, gaveUp]: [unknown[], Message[], string[]] = [[], [], []];
  const environment: Environment<Message, unknown> = {
    self: 0,
    now: () => now,
    wallClock: () => now,
    random: () => 0.5,
    setTimer() {},
    cancelTimer() {},
    send: (_, message) => void sent.push(message),
    storage: {
      append: (record) => void disk.push(record),
      rewrite: (records) => void disk.splice(0, disk.length, ...records),
      sync: (token) => void syncs.push(token),
    },
    observe() {},
    halt: (reason) => void gaveUp.push(reason),
  };
  const machine: StateMachine = {
    apply: (_index, _term, command) => void applied.push(command?.data),
    snapshot: () => ({ data: [...applied], bytes: 10 }),
    restore: (data) => void applied.splice(0, applied.length, ...(data as unknown[])),
    readReady() {},
    readFailed() {},
    leaderChanged() {},
    leadershipLost() {},
  };
  const options = defaultValues(protocol.options, { snapshotEvery: 3, snapshotKeep: 0 });
  const consensus = protocol.create(environment, machine, { voters: [0], learners: [], options });
  const settle = (): void => {
    for (let token = syncs.shift(); token !== undefined; token = syncs.shift()) consensus.synced(token);
  };
  consensus.start({ records: [...disk], integrity: 'clean' });
  settle();
  return {
    consensus,
    applied,
    sent,
    gaveUp,
    write(...commands) {
      now += 10 * SECOND;
      if (consensus.status().role !== 'leader') consensus.timeout(TIMER.election);
      settle();
      for (const data of commands) {
        consensus.propose(data === 'finalize' ? finalization('raft-2') : { data, bytes: 1 });
        settle();
      }
    },
  };
}

const LINEAGE = [raft, raft2];
const [first, second] = LINEAGE.map((version) => withMixedVersions(version, LINEAGE, 'raft'));
const kindsOn = (disk: readonly unknown[]): unknown[] =>
  disk.map((signed) => (signed as { record: { kind: string } }).record.kind);
const written = ({ applied }: Life): unknown[] => applied.filter((data) => data !== undefined);

describe('raft-2', () => {
  it('writes both forms until it is finalized, so that one can go back and up again', () => {
    const disk: unknown[] = [];
    begin(first, disk).write('a', 'b');
    const upgraded = begin(second, disk);
    upgraded.write('c', 'd', 'e');
    expect(kindsOn(disk).slice(0, 2)).toEqual(['snapshot', 'members']);

    const back = begin(first, disk);
    back.write('f', 'g', 'h', 'i');
    expect(written(back)).toEqual([...'abcdefghi']);
    // What it does not know stays where it was.
    expect(kindsOn(disk)).toContain('members');
    const again = begin(second, disk);
    again.write('j');
    expect(written(again)).toEqual([...'abcdefghij']);
    expect(again.consensus.status().membership.voters).toEqual([0]);
    expect([upgraded, back, again].flatMap(({ gaveUp }) => gaveUp)).toEqual([]);
  });

  it('leaves the configuration out of snapshots from then on, and the first version does not start on them', () => {
    const disk: unknown[] = [];
    const upgraded = begin(second, disk);
    upgraded.write('a', 'finalize', 'b', 'c', 'd');
    expect(upgraded.consensus.status().versions).toEqual({ runs: 'raft-2', finalized: 'raft-2' });
    expect(kindsOn(disk).slice(0, 2)).toEqual(['bare-snapshot', 'members']);
    const next = begin(second, disk);
    next.write('e');
    expect(written(next)).toEqual([...'abcde']);
    expect(next.consensus.status()).toMatchObject({ membership: { voters: [0] }, versions: { finalized: 'raft-2' } });
    expect(begin(first, disk).gaveUp).toEqual([
      'raft cannot read a record of raft-2: the snapshot says nothing of the configuration',
    ]);
  });

  it('is no secret to a first version that finds nothing new but the decision', () => {
    const disk: unknown[] = [];
    begin(second, disk).write('finalize');
    const back = begin(first, disk);
    back.write('a');
    expect(back.gaveUp).toEqual(['it runs raft, and raft-2 has been finalized: there is no way back']);
    expect(written(back)).toEqual([]);
  });

  it('is all new where there is no other version', () => {
    const disk: { kind: string }[] = [];
    begin(raft2, disk).write('a', 'b', 'c');
    expect(disk.slice(0, 2).map(({ kind }) => kind)).toEqual(['bare-snapshot', 'members']);
  });
});

/** Three versions of something that writes down what it hears: each knows a word more than the one before. */
const speaker = (number: number): ConsensusProtocol =>
  ({
    name: `speaker-${number}`,
    options: {},
    ...(number === 1
      ? {}
      : {
          succeeds: {
            of: `speaker-${number - 1}`,
            up: { message: (message: Message) => ({ kind: `${message.kind}+${number}` }) },
            down: {
              message: (message: Message) =>
                message.kind === 'news' ? undefined : { kind: `${message.kind}-${number}` },
            },
          },
        }),
    create: (environment: Environment) => ({
      start() {},
      receive: (_: number, { kind }: Message) => environment.send(0, { kind }, 1),
    }),
  }) as unknown as ConsensusProtocol;

describe('messages between versions', () => {
  const lineage = [1, 2, 3].map(speaker);
  const hear = (reader: number, writer: number, kind: string): string[] => {
    const { consensus, sent } = begin(withMixedVersions(lineage[reader - 1], lineage, 'speaker-1'), []);
    consensus.receive(1, { kind, writtenBy: `speaker-${writer}` } as Message);
    return sent.map((message) => message.kind);
  };

  it('are read step by step, through every version in between', () => {
    expect(hear(3, 1, 'word')).toEqual(['word+2+3']);
    expect(hear(1, 3, 'word')).toEqual(['word-3-2']);
    expect(hear(2, 2, 'word')).toEqual(['word']);
  });

  it('are passed over where a node on the way does not know them', () => expect(hear(1, 3, 'news')).toEqual([]));
});

describe('the line of versions', () => {
  it('goes from the earliest to the latest that are asked for', () => {
    const names = (...asked: string[]) => lineageOf(asked, consensusProtocols)?.map(({ name }) => name);
    expect(names('raft-2', 'raft')).toEqual(['raft', 'raft-2']);
    expect(names('raft-2')).toEqual(['raft-2']);
    expect(names('raft', 'multi-paxos')).toBeUndefined();
    expect(names('raft', 'nothing')).toBeUndefined();
    expect(versionsOf('raft-2', consensusProtocols)).toEqual(['raft', 'raft-2']);
  });

  it('is registered from the first version on', () => {
    expect(() => registerConsensus(speaker(2))).toThrow('succeeds "speaker-1", which has to be registered before it');
  });
});
