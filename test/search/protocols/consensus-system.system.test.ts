import { describe, expect, it } from 'vitest';
import type { ConsensusProtocol } from '../../../src/algorithms/consensus/consensus.ts';
import { raft } from '../../../src/algorithms/consensus/raft/raft.ts';
import { consensusProtocols } from '../../../src/algorithms/consensus/registry.ts';
import { overrideEnvironment } from '../../../src/algorithms/override-environment.ts';
import type { SystemView } from '../../../src/search/protocols/system.ts';
import { checkSystem, exploreSystem, systemOfAlgorithm } from '../../../src/testing/index.ts';
import { breadth } from '../../full.ts';

describe('a consensus protocol as a system', () => {
  it.each(['raft', 'multi-paxos'].flatMap((name) => ['read-index', 'lease'].map((readMode) => [name, readMode])))(
    'passes for %s with reads by %s',
    async (name, readMode) => {
      const system = systemOfAlgorithm(consensusProtocols.get(name)!, { configuration: { readMode } });
      await checkSystem(system, { runs: breadth({ ci: 10, full: 3000 }) });
    },
  );

  it('fails with stale reads', async () => {
    await expect(
      checkSystem(systemOfAlgorithm(raft, { configuration: { readMode: 'stale' }, replicas: 2 }), {
        endOnFailure: true,
      }),
    ).rejects.toThrow('linearizability is violated');
  });

  it('fails if a replica keeps nothing on its disk', async () => {
    const forgetful: ConsensusProtocol = {
      ...raft,
      create: (environment, machine, config) =>
        raft.create(
          overrideEnvironment(environment, { storage: { ...environment.storage, append() {}, rewrite() {} } }),
          machine,
          config,
        ),
    };
    await expect(
      checkSystem(systemOfAlgorithm(forgetful), { ignore: ['linearizability'], endOnFailure: true }),
    ).rejects.toThrow(/(election-safety|log-matching|state-machine-agreement) is violated/);
  });

  it('takes a property of its user, in a hunt and in an exploration', async () => {
    const system = {
      ...systemOfAlgorithm(raft, { configuration: { preVote: false } }),
      always: {
        leaderless: ({ nodes }: SystemView) =>
          nodes.every(({ state }) => (state as { status: { role: string } }).status.role !== 'leader'),
      },
    };
    await expect(checkSystem(system, { endOnFailure: true })).rejects.toThrow('leaderless is violated');
    await expect(exploreSystem(system, { operations: 0, timeouts: 1 })).rejects.toThrow('leaderless is violated');
  });
});
