import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { quorumsOf } from '../../../src/algorithms/replication/epaxos/options.ts';
import type { ReplicaState } from '../../../src/algorithms/replication/epaxos/replica.ts';
import { admit, mergeSessions, record, type Sessions } from '../../../src/algorithms/replication/epaxos/sessions.ts';
import { replicationSchemes, withReplication } from '../../../src/algorithms/replication/registry.ts';
import { SECOND } from '../../../src/core/time.ts';
import { runPlan } from '../../../src/search/hunt/run-plan.ts';
import { breadth } from '../../full.ts';
import { MIXED, parse, run, writes } from './epaxos-store.ts';

describe('EPaxos', () => {
  it('has fast quorums of 2, 3 and 5 among 3, 5 and 7 replicas', () => {
    expect([1, 2, 3, 4, 5, 7].map((replicas) => quorumsOf(replicas).fast)).toEqual([1, 2, 2, 3, 3, 5]);
  });

  it.each(breadth({ ci: [1, 3], full: [1, 3, 7] }))(
    'commits in one round trip without conflicts, with %i replicas',
    (nodes) => {
      const { store } = run({ nodes, latency: '50ms', load: writes(20, 1e6) });
      expect(store('fastPathShare')).toBe(1);
      expect(store('executionP50')).toBeLessThan(nodes === 1 ? 0.01 : 0.11);
    },
  );

  it.each(breadth({ ci: [3], full: [3, 5] }))(
    'is linearizable through crashes and partitions, keeps a short log and catches up: %i replicas',
    (nodes) => {
      const states: ReplicaState[] = [];
      const epaxos = replicationSchemes.get('epaxos')!;
      const create: typeof epaxos.create = (...parts) => {
        const replica = epaxos.create(...parts);
        states.push(replica.state as ReplicaState);
        return replica;
      };
      const parts = {
        nodes,
        options: 'recoveryTimeout: 200ms..400ms, snapshotEvery: 20, logKept: 2, copyChunk: 1KiB',
        faults: `{crash: each node, every: {exponential: 4s}, for: {exponential: 1s}, to: 8s},
        {partition: [n1, n2], every: {exponential: 3s}, for: 1s, to: 8s}`,
        duration: '20s',
        more: 'verify: {logs: true, linearizability: true, liveness: {after: 12s, within: 7s}}',
      };
      const { store } = withReplication({ ...epaxos, create }, () => run(parts));
      expect(store('lostWrites')).toBe(0);
      expect(store('catchUpBytes')).toBeGreaterThan(0);
      expect(Math.max(...states.flatMap(({ instances }) => instances.rows.map(({ size }) => size)))).toBeLessThan(100);
    },
  );

  it('numbers the commands of a replica with a new disk after its earlier ones', () => {
    const { availability } = run({ faults: '{wipe: n2, at: 2s, for: 1s}', load: `${MIXED}, timeout: 5s` });
    expect(availability).toBe(1);
  });

  it('blames the loss of its majority for downtime, and skips that time', () => {
    const load = 'kind: probe, every: 10s, timeout: 1s';
    const { result } = run({ load, faults: '{crash: n1 and n2, at: 10min, for: 30min}', duration: '1h', more: '' });
    expect(JSON.stringify(result)).toContain('too few replicas');
    expect(result.skippedSeconds).toBeGreaterThan(2700);
  });

  it('is not blamed for a key that waits for the recovery of a command from before a crash', () => {
    const write = (seconds: number, key: string) => ({
      at: seconds * SECOND,
      f: 'write' as const,
      key,
      client: 0,
      via: 0,
    });
    const answers: string[] = [];
    const plan = {
      seed: 1,
      protocol: 'epaxos',
      voters: 3,
      spares: 0,
      transport: 'datagram' as const,
      duration: 10 * SECOND,
      options: { recoveryTimeout: { min: 6 * SECOND, max: 7 * SECOND } },
      latency: { min: 1000, max: 1000 },
      fsync: { min: 1000, max: 1000 },
      backoff: { min: 60_000, max: SECOND },
      // The proposer has its command on disk, and no reply yet.
      faults: [{ kind: 'crash', groups: ['n1'], at: SECOND + 3000, for: 1000, parameters: {} }],
      operations: [write(1, 'y'), write(3, 'x'), write(4, 'y')],
      adminOperations: [],
      healing: undefined,
    };
    const { violations } = runPlan(plan, {
      watch: (trace) =>
        trace.subscribe('operation', ({ type, key }) => type !== 'invoke' && answers.push(`${key} ${type}`)),
    });
    expect(answers).toEqual(['y info', 'x ok', 'y info']);
    expect(violations).toEqual([]);
  });

  it('refuses a state machine, which would need one order of all commands', () => {
    const parsed = parse({ options: '}, stateMachine: {key-value: {}' });
    expect(parsed.ok ? [] : parsed.problems.map(({ message }) => message)).toEqual([
      expect.stringContaining('no stateMachine'),
    ]);
  });
});

it('the sessions of EPaxos know exactly the executed numbers, in any order and after a merge', () => {
  const stamp = (sequence: number) => ({ client: 3, session: 1, sequence });
  const numbers = fc.uniqueArray(fc.nat(12));
  const law = fc.property(numbers, numbers, (own, other) => {
    const [sessions, theirs] = [own, other].map((executed) => {
      const table: Sessions = new Map();
      for (const sequence of executed) record(table, stamp(sequence), { status: 'ok', value: sequence });
      return table;
    });
    mergeSessions(sessions, theirs);
    const all = [...own, ...other];
    for (let sequence = 0; sequence < 14; sequence++) {
      const known = sequence === Math.max(...all) ? { status: 'ok', value: sequence } : { status: 'stale' };
      expect(admit(sessions, stamp(sequence))).toEqual(all.includes(sequence) ? known : undefined);
    }
  });
  fc.assert(law, { seed: 1 });
});
