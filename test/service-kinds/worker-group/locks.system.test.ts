/** Which stores can keep a lock, and how a lock is released. */
import { describe, expect, it } from 'vitest';
import { problemsOf, runText } from '../../engine/service-runtime/run-text.ts';

const LOCK_SERVICE = 'consensus: raft, stateMachine: lock-service';

const scenario = (store: string, election: string, faults = '', workers = 'nodes: n4..n6'): string => `duration: 2min
topology: {nodes: 6}
services:
  locks: {kind: replicated-store, nodes: n1..n3, ${store}}
  workers: {kind: worker-group, store: locks, election: ${election}, ${workers}}
faults: [${faults}]`;

function leaderless(...parts: Parameters<typeof scenario>): number {
  const { elections, violations } = runText(scenario(...parts));
  expect(violations).toEqual([]);
  expect(elections?.workers.twoLeadersSeconds).toBe(0);
  return elections!.workers.leaderlessSeconds;
}

describe('an orderly stop of the leader', () => {
  const STOP = '{stop: leader of workers, at: 20s}';

  it.each(['chubby', 'zookeeper'])('frees the lock of %s at once', (recipe) => {
    expect(leaderless(LOCK_SERVICE, recipe, STOP)).toBeLessThan(0.1);
  });

  it('frees it after an election when the node also hosts the leader of the store', () => {
    const rolling = '{stop: n1, at: 20s, for: 5s}, {stop: n2, at: 40s, for: 5s}, {stop: n3, at: 60s, for: 5s}';
    expect(leaderless(LOCK_SERVICE, 'chubby', rolling, 'nodes: n1..n3')).toBeLessThan(10);
  });

  it('frees the lease of client-go within one poll, but only with releaseOnCancel', () => {
    expect(leaderless('consensus: raft', '{client-go: {releaseOnCancel: true}}', STOP)).toBeLessThan(2 * 2.2);
    expect(leaderless('consensus: raft', 'client-go', STOP)).toBeGreaterThan(15 - 2);
  });

  it.each([
    ['crashes', '{crash: leader of workers, at: 20s}'],
    ['is cut off', `{partition: [n1 and n2 and n3, n4 and n5 and n6], at: 19s, for: 2s}, ${STOP}`],
  ])('is not what happens when it %s: the lock-delay applies', (_, faults) => {
    expect(leaderless(LOCK_SERVICE, 'chubby', faults)).toBeGreaterThan(60);
  });
});

describe('a lock in a replication scheme', () => {
  it.each(['chain', 'craq', 'primary-backup'])('passes to another worker after a crash: %s', (scheme) => {
    const faults = '{crash: n1, at: 20s, for: 20s}, {crash: leader of workers, at: 70s, for: 30s}';
    const { elections, violations } = runText(scenario(`replication: ${scheme}`, 'client-go', faults));
    expect(violations).toEqual([]);
    expect(elections?.workers.takeover.count).toBe(1);
    expect(elections?.workers.takeover.max).toBeLessThan(15 + 2 * 2 * 2.2);
  });

  it.each([
    ['replication: quorum', 'client-go', 'has no compare-and-set'],
    [
      'replication: primary-backup, options: {acknowledge: asynchronous}',
      'client-go',
      'can lose an acknowledged write',
    ],
    ['replication: chain, stateMachine: lock-service', 'zookeeper', 'does not expire sessions'],
    ['replication: craq', 'chubby', 'does not expire sessions'],
    ['consensus: raft, shards: 2', 'client-go', 'has several shards'],
  ])('is refused at store: with %s and %s', (store, election, reason) => {
    const problems = problemsOf(scenario(store, election));
    expect(problems.map(({ message }) => message)).toEqual([expect.stringContaining(reason)]);
    const [{ sourceLine, column }] = problems;
    expect(sourceLine.slice(0, column - 1)).toMatch(/store: $/);
  });
});

it.each(['0s', '1us', '{constant: 0s}', '{uniform: 0s..0s}', '{exponential: 10us}'])(
  'refuses writeEvery: %s',
  (every) => {
    const problems = problemsOf(scenario('consensus: raft', 'client-go', '', `writeEvery: ${every}`));
    expect(problems.map(({ expected }) => expected)).toEqual([expect.stringContaining('at least 1 ms')]);
  },
);

it('moves a watch away from a spare, which has no keys', () => {
  const run = runText(`duration: 5s
warmup: 0s
topology: {nodes: 9}
services:
  keeper: {kind: replicated-store, nodes: n1, spares: [n2, n3], consensus: raft, stateMachine: lock-service}
  workers: {kind: worker-group, nodes: n4..n9, store: keeper, election: zookeeper}
verify: {maxEvents: 20000}`);
  expect(run.violations).toEqual([]);
  expect(run.events).toBeLessThan(10_000);
});
