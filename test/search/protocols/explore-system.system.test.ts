import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { raft } from '../../../src/algorithms/consensus/raft/raft.ts';
import { replicationSchemes } from '../../../src/algorithms/replication/registry.ts';
import type { ReplicationScheme } from '../../../src/algorithms/replication/replication.ts';
import {
  type ClusterPredicate,
  checkSystem,
  exploreCluster,
  exploreSystem,
  replayCounterexample,
  replaySystem,
  systemOfAlgorithm,
} from '../../../src/testing/index.ts';
import { breadth } from '../../full.ts';
import { type Relay, relay } from './relay.ts';

const writeTo = mkdtempSync(join(tmpdir(), 'fivenines-systems-'));
afterAll(() => rmSync(writeTo, { recursive: true }));

describe('exploreSystem', () => {
  const always: Relay['always'] = {
    stored: ({ nodes, history }) =>
      history.every(({ status, operation }) => status !== 'ok' || nodes[1].state.values.includes(operation)),
  };

  it.each(['stream', 'datagram'] as const)('finds a write that a crash loses, over a %s', async (transport) => {
    const broken = relay({ always, transport }, { syncsFirst: false });
    await exploreSystem(relay({ always, transport }), { operations: 1, crashes: 1 });
    await exploreSystem(broken, { operations: 1 });
    await expect(exploreSystem(broken, { writeTo })).rejects.toThrow('store crashes, and loses 1 unsynced write');
    expect(() => replaySystem(broken, join(writeTo, 'stored.steps.json'))).toThrow('stored is violated');
  });

  it.each(['stream', 'datagram'] as const)('shows properties the nodes that are down, over a %s', async (transport) => {
    const oneIsUp: Relay['always'] = { 'one-is-up': ({ nodes }) => nodes.some(({ up }) => up) };
    const system = relay({ always: oneIsUp, transport });
    await exploreSystem(system, { operations: 1, crashes: 1 });
    await exploreSystem({ ...system, reliable: ['front'] }, { operations: 1, crashes: 2 });
    await expect(exploreSystem(system, { operations: 1, crashes: 2 })).rejects.toThrow(
      'one-is-up is violated in 2 steps',
    );
  });

  it('lets a peer react to a broken stream while the node is still down', async () => {
    const create: Relay['create'] = () => {
      const state = { values: [] as number[] };
      return { state, disconnected: (peer) => void state.values.push(peer) };
    };
    const unnoticed: Relay['always'] = {
      unnoticed: ({ nodes }) => nodes[0].state.values.every((peer) => nodes[peer].up),
    };
    const system = relay({ create, always: unnoticed, transport: 'stream', operations: undefined });
    await expect(exploreSystem(system, { crashes: 1 })).rejects.toThrow('unnoticed is violated');
  });

  it('is inconclusive if a variable is missing from a state that is declared complete', async () => {
    const create: Relay['create'] = (env) => {
      let calls = 0;
      return { state: { values: [] }, request: (_, call) => env.reply(call, calls++) };
    };
    await expect(exploreSystem(relay({ create, stateIsComplete: true }), { operations: 2 })).rejects.toThrow(
      'the state is incomplete',
    );
  });
});

describe('exploreCluster', () => {
  const bounds = { replicas: 2, timeouts: 0 };

  it('tells the ticks of EPaxos apart', async () => {
    await exploreCluster(replicationSchemes.get('epaxos')!, { replicas: 2, timeouts: 1, operations: 1, crashes: 1 });
  });

  it.each(['epaxos', 'chain', 'craq', 'primary-backup', 'quorum'])('takes the scheme %s', async (name) => {
    await exploreCluster(replicationSchemes.get(name)!, {
      ...bounds,
      replicas: name === 'quorum' ? 3 : 2,
      operations: 1,
    });
  });

  it('finds and replays the stale reads of a scheme', async () => {
    const epaxos = replicationSchemes.get('epaxos')!;
    const stale: ReplicationScheme = {
      ...epaxos,
      create: (environment, clients, config) =>
        epaxos.create(
          environment,
          { answer: (request) => clients.answer(request, { status: 'ok', value: null }) },
          config,
        ),
    };
    await checkSystem(systemOfAlgorithm(epaxos), { runs: breadth({ ci: 5, full: 20 }) });
    await expect(checkSystem(systemOfAlgorithm(stale), { endOnFailure: true })).rejects.toThrow(
      'linearizability is violated',
    );
    await expect(exploreCluster(stale, { ...bounds, writeTo })).rejects.toThrow('linearizability is violated');
    expect(() => replayCounterexample(join(writeTo, 'linearizability.steps.json'), stale)).toThrow('is violated');
  });

  it('writes a counterexample that does not replay without its invariant', async () => {
    const leaderless: ClusterPredicate = ({ history }) => history.leaders.length === 0;
    await expect(exploreCluster(raft, { terms: 1, invariants: { leaderless }, writeTo })).rejects.toThrow(
      '{ invariants }',
    );
    expect(() => replayCounterexample(join(writeTo, 'leaderless.transcript'), raft)).toThrow(
      'which this replay would not check',
    );
  });
});
