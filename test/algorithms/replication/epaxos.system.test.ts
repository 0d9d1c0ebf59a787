import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { quorumsOf } from '../../../src/algorithms/replication/epaxos/options.ts';
import type { ReplicaState } from '../../../src/algorithms/replication/epaxos/replica.ts';
import { admit, mergeSessions, record, type Sessions } from '../../../src/algorithms/replication/epaxos/sessions.ts';
import { replicationSchemes, withReplication } from '../../../src/algorithms/replication/registry.ts';
import { SECOND } from '../../../src/core/time.ts';
import { metricsOf } from '../../../src/engine/measure/metrics.ts';
import { summarize } from '../../../src/engine/measure/summarize.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runPlan } from '../../../src/search/hunt/run-plan.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

interface Parts {
  readonly nodes?: number;
  readonly latency?: string;
  readonly options?: string;
  readonly load?: string;
  readonly faults?: string;
  readonly duration?: string;
  readonly more?: string;
}

const CHECKED = 'verify: {logs: true, linearizability: true}';
const MIXED =
  'arrivals: {poisson: 60/s}, keys: {uniform: 5}, mix: {read: 40%, write: 30%, cas: 10%, append: 10%, delete: 10%}';
const writes = (rate: number, keys: number): string =>
  `arrivals: {poisson: ${rate}/s}, keys: {uniform: ${keys}}, mix: {write: 100%}`;

const parse = ({
  nodes = 3,
  latency = '1ms',
  options = '',
  load = MIXED,
  faults = '',
  duration = '6s',
  more = CHECKED,
}: Parts) =>
  parseScenario({
    name: 'test',
    sha256: '',
    text: `name: epaxos
duration: ${duration}
warmup: 1s
topology: {nodes: ${nodes}, links: {same-rack: {latency: ${latency}}}}
services: {store: {kind: replicated-store, replication: epaxos, options: {${options}}}}
clients: {web: {target: store, ${load}}}
faults: [${faults}]
${more}`,
  });

function run(parts: Parts, options: Parameters<typeof runScenario>[2] = {}) {
  const parsed = parse(parts);
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  const result = runScenario(parsed.scenario, 1, options)!;
  expect(result.violations).toEqual([]);
  const metrics = metricsOf(summarize([result]));
  const store = (name: string): number => metrics.get(`stores.store.${name}`) ?? Number.NaN;
  return { result, store, availability: metrics.get('availability.requests') };
}

describe('EPaxos', () => {
  it('has fast quorums of 2, 3 and 5 among 3, 5 and 7 replicas', () => {
    expect([1, 2, 3, 4, 5, 7].map((replicas) => quorumsOf(replicas).fast)).toEqual([1, 2, 2, 3, 3, 5]);
  });

  it.each([1, 3, 7])('commits in one round trip without conflicts, with %i replicas', (nodes) => {
    const { store } = run({ nodes, latency: '50ms', load: writes(20, 1e6) });
    expect(store('fastPathShare')).toBe(1);
    expect(store('executionP50')).toBeLessThan(nodes === 1 ? 0.01 : 0.11);
  });

  it('takes the slow path without a fast quorum, and stops waiting for one', () => {
    const faults = '{crash: n1 and n2 and n3, at: 0s}';
    const { store } = run({
      nodes: 7,
      latency: '10ms',
      load: `${writes(20, 1e6)}, timeout: 5s`,
      faults,
      duration: '10s',
    });
    expect(store('fastPathShare')).toBe(0);
    expect(store('commitP50')).toBeLessThan(0.06);
  });

  it('stops aborting commands when round trips are longer than recoveryTimeout', () => {
    const { availability } = run({
      nodes: 5,
      latency: '400ms',
      options: 'recoveryTimeout: 300ms..600ms, heartbeatInterval: 50ms',
      load: `${writes(5, 1e6)}, timeout: 10s`,
      duration: '30s',
    });
    expect(availability).toBe(1);
  });

  it('executes later than it commits with one hot key, but not ever later', () => {
    const [short, long] = ['3s', '12s'].map((duration) =>
      run({ nodes: 5, latency: '20ms', load: writes(200, 1), duration, more: 'verify: {logs: true}' }),
    );
    expect(long.store('fastPathShare')).toBeLessThan(0.5);
    expect(long.store('executionP50')).toBeGreaterThan(1.1 * long.store('commitP50'));
    expect(long.store('executionP99')).toBeLessThan(1.3 * short.store('executionP99'));
    expect(long.availability).toBe(1);
  });

  it.each([3, 5])(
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

  it('measures the same fast path and latencies when time is skipped', () => {
    const parts = {
      nodes: 3,
      load: writes(2, 100),
      faults: '{crash: n1, at: 1min, for: 3min}',
      duration: '10min',
      more: '',
    };
    const [skipped, simulated] = [true, false].map((skip) => run(parts, { skip }));
    expect(skipped.result.skippedSeconds).toBeGreaterThan(200);
    for (const name of ['fastPathShare', 'commitP50', 'executionP50'])
      expect(skipped.store(name) / simulated.store(name)).toBeCloseTo(1, 1);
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
