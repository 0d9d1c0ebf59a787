/** Explorations through `fivenines/testing`. `npm run validate -- explore` has the larger counts and the planted bugs. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { searchTwoPhase } from '../../../bench/explore/two-phase.ts';
import { unordered } from '../../../bench/explore/unordered.ts';
import type { ConsensusProtocol } from '../../../src/algorithms/consensus/consensus.ts';
import { multiPaxos } from '../../../src/algorithms/consensus/multi-paxos/multi-paxos.ts';
import { raft } from '../../../src/algorithms/consensus/raft/raft.ts';
import { explore } from '../../../src/search/explore/explore.ts';
import {
  type ClusterExplorationOptions,
  checkTranscript,
  type Exploration,
  exploreCluster,
  FailedExploration,
  replayCounterexample,
} from '../../../src/testing/index.ts';
import { temporaryFolder } from '../../cli/fivenines.ts';
import { breadth } from '../../full.ts';
import { toy } from '../../testing/toy.ts';
import { primaryCopy } from './primary-copy.ts';

const outcome = (protocol: ConsensusProtocol, options: ClusterExplorationOptions): Promise<Exploration> =>
  exploreCluster(protocol, options).catch((error) => {
    if (error instanceof FailedExploration) return error.exploration;
    throw error;
  });

const stepsOf = (found: Exploration): string =>
  found.verdict === 'broken' ? found.counterexample.steps.join('\n') : '';

describe('counts', () => {
  it('are exact for two-phase commit', () => {
    expect(searchTwoPhase(3)).toEqual({ status: 'complete', states: 288, depth: 10 });
    expect(searchTwoPhase(5)).toEqual({ status: 'complete', states: 8832, depth: 16 });
  });

  it('agree with an independent prototype for Raft', async () => {
    const found = await exploreCluster(unordered(raft), { terms: 1, timeouts: 3 });
    expect(found).toMatchObject({ states: 18_059, depth: 21, goals: { 'a leader': 3, 'a change of leader': null } });
  });
});

describe.each([raft, multiPaxos])('$name', (protocol) => {
  it('holds for one term with a crash', async () => {
    const found = await exploreCluster(protocol, { terms: 1, crashes: 1, timeouts: breadth({ ci: 1, full: 2 }) });
    expect(found.goals['a recovery']).not.toBeNull();
    expect(found.invariants).toContain('commit-quorum');
  });

  it('is refused with leases', () =>
    expect(exploreCluster(protocol, { terms: 1, configuration: { readMode: 'lease' } })).rejects.toThrow(
      'cannot explore readMode: lease',
    ));
});

describe('a counterexample', () => {
  it('has a crash that loses a write, and becomes a regression test', async () => {
    const [eager, correct, writeTo] = [await toy('eager'), await toy('correct'), temporaryFolder()];
    const found = await outcome(eager, { timeouts: 1, writes: 0, crashes: 1, writeTo });
    expect(found).toMatchObject({ verdict: 'broken', depth: 6, counterexample: { property: 'commit-quorum' } });
    expect(stepsOf(found)).toMatch(/the disk of (n\d) stalls[\s\S]*\1 crashes and keeps none/);
    const file = join(writeTo, 'commit-quorum.transcript');
    expect(() => replayCounterexample(file, eager)).toThrow('commit-quorum is violated in 6 steps');
    replayCounterexample(file, correct);
    checkTranscript(file, eager);
  });

  it.each<[string, ClusterExplorationOptions, RegExp]>([
    ['reordering', { writes: 2, transport: 'datagram' }, /applies 1\/t1 x2=2/],
    ['a duplicate', { writes: 1, transport: 'datagram', duplicates: 1 }, /duplicates a message/],
    ['a broken connection', { writes: 2, disconnects: 1 }, /connection from n1 to n\d breaks/],
    ['a crash', { writes: 2, crashes: 1 }, /crashes/],
  ])('is found where it needs %s', async (_, bounds, step) => {
    expect((await exploreCluster(primaryCopy(), { writes: bounds.writes })).invariants).not.toContain('commit-quorum');
    // The second copy of a write is applied at an index that no write has.
    const invariants: ClusterExplorationOptions['invariants'] = {
      once: ({ replicas }) => replicas.every(({ applied, cells }) => applied.length === cells.size),
    };
    expect(stepsOf(await outcome(primaryCopy(), { ...bounds, invariants }))).toMatch(step);
  });

  it('lets time pass without a timer', async () => {
    expect(stepsOf(await outcome(primaryCopy('expiring'), { writes: 1 }))).toMatch(/a long time passes.*expired/);
  });

  it("violates the user's invariant over the protocol's state, with options that the transcript keeps", async () => {
    const writeTo = temporaryFolder();
    const invariants = {
      '../never <b>': ({ replicas }: { replicas: readonly { state: { commitIndex: number } }[] }) =>
        replicas.every(({ state }) => state.commitIndex === 0),
    };
    const configuration = { votes: '3 1 1' };
    await expect(
      exploreCluster(raft, { terms: 1, slowSyncs: 'all', invariants, configuration, writeTo }),
    ).rejects.toThrow('in 3 steps');
    expect(readdirSync(writeTo).sort()).toEqual([
      '-never-b-.html',
      '-never-b-.transcript',
      '-never-b-.txt',
      '.fivenines.files',
    ]);
    expect(() => replayCounterexample(join(writeTo, '-never-b-.transcript'), raft, { invariants })).toThrow(
      'never <b>',
    );
  });
});

describe('the verdict is not "holds"', () => {
  it.each<[string, () => ConsensusProtocol | Promise<ConsensusProtocol>, ClusterExplorationOptions, string]>([
    ['no goal is reached', () => toy('idle'), { timeouts: 1, writes: 0 }, 'goals'],
    ['no write can commit', () => toy('stuck'), { timeouts: 1, writes: 1 }, 'goals'],
    ["the user's goal is missed", primaryCopy, { writes: 1, goals: { never: () => false } }, 'goals'],
    ['the state omits promises', () => toy('secretive'), { replicas: 5, timeouts: 1 }, 'incomplete-state'],
    ['a private field matters', () => primaryCopy('hidden-counter'), { writes: 1 }, 'incomplete-state'],
    ['a peer is chosen at random', () => primaryCopy('random-peer'), { writes: 1 }, 'random-choice'],
    ['a handler modifies a message', () => primaryCopy('modifies'), { writes: 1 }, 'not-reproduced'],
    ['messages multiply', () => primaryCopy('endless'), { writes: 1 }, 'messages'],
    ['the memory is used up', () => raft, { terms: 2, memoryBytes: 1 }, 'memory'],
    ['the time is up', () => raft, { terms: 2, seconds: 0 }, 'time'],
  ])('if %s', async (_, protocol, options, reason) => {
    expect(await outcome(await protocol(), options)).toMatchObject({ reason });
  });

  it.each<[string, ConsensusProtocol, object]>([
    ['contains a function', primaryCopy('function-in-state'), { writes: 1 }],
    ['did you mean "crashes"', raft, { crashs: 1 }],
    ['writes must be a whole number from 0 to 15', raft, { writes: 16 }],
    ['must return true or false', raft, { writes: 1, invariants: { forgetful: () => {} } }],
    ['relies on clocks', { ...primaryCopy(), options: { drift: { type: 'ppm', doc: '', default: 1 } } }, { writes: 1 }],
  ])('but an error: %s', (message, protocol, options) =>
    expect(exploreCluster(protocol, options)).rejects.toThrow(message),
  );
});

describe('widening', () => {
  /** Stops at the first search with a heartbeat. */
  function widen(reason: 'time' | 'interrupt'): Exploration {
    const work = explore({ protocol: raft, options: {}, transport: 'stream', bounds: {} });
    let step = work.next();
    while (!step.done) step = work.next(step.value.bounds.heartbeats > 0 ? reason : undefined);
    return step.value;
  }

  it('reports the largest bounds that held when the time is up', () => {
    const widening = [{ verdict: 'holds' }, { verdict: 'stopped' }];
    expect(widen('time')).toMatchObject({ verdict: 'holds', bounds: { timeouts: 1, heartbeats: 0 }, widening });
  });

  it('reports how far it got when it is interrupted', () => {
    expect(widen('interrupt')).toMatchObject({ verdict: 'stopped', reason: 'interrupt', bounds: { heartbeats: 1 } });
  });
});
