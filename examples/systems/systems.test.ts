/** `npx vitest run --root examples/systems` */
import { checkSystem, exploreSystem } from 'fivenines/testing';
import { describe, expect, it } from 'vitest';
import { abd } from './abd.ts';
import { paxos } from './paxos.ts';
import { raft } from './raft.ts';
import { twoPhaseCommit } from './two-phase-commit.ts';

const broken = true;
const runs = 5000;

describe('two-phase commit', { timeout: 300_000 }, () => {
  const bounds = { operations: 1, crashes: 1 };
  it('passes', () => checkSystem(twoPhaseCommit(), { runs }));
  it('holds with one crash', () => exploreSystem(twoPhaseCommit(), bounds));
  it('must sync a commit before it tells of it', async () => {
    await expect(checkSystem(twoPhaseCommit({ broken }), { runs })).rejects.toThrow('atomic is violated');
    await expect(exploreSystem(twoPhaseCommit({ broken }), bounds)).rejects.toThrow('atomic is violated');
  });
});

describe('ABD', { timeout: 300_000 }, () => {
  it('passes', () => checkSystem(abd(), { runs }));
  it('must write back what a read returns', async () => {
    await expect(checkSystem(abd({ broken }), { runs })).rejects.toThrow('linearizability is violated');
    await expect(
      exploreSystem(abd({ broken }), { operations: 3, choices: [{ f: 'read' }, { f: 'write', value: 1 }] }),
    ).rejects.toThrow('linearizability is violated');
  });
});

describe('Paxos', { timeout: 300_000 }, () => {
  it('passes', () => checkSystem(paxos(), { runs }));
  it('must promise what it accepts', async () => {
    await expect(checkSystem(paxos({ broken }), { runs })).rejects.toThrow(/(vote|agreement) is violated/);
    await expect(exploreSystem(paxos({ broken }), { operations: 2 })).rejects.toThrow(/(vote|agreement) is violated/);
  });
});

describe('Raft', { timeout: 300_000 }, () => {
  it('passes', () => checkSystem(raft(), { runs: 100 }));
  it('holds with two servers and one election', () =>
    exploreSystem(raft(), { operations: 1, timeouts: 1, nodes: { server: 2 } }));
  it('must not commit an entry of an earlier term by counting', () =>
    expect(checkSystem(raft({ broken }), { runs, nodes: { server: 3 } })).rejects.toThrow(
      'state-machine-safety is violated',
    ));
});
