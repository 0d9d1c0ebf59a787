/** No checker passes a system that does nothing, or one that acknowledges and forgets. `maelstrom/workloads.system.test.ts` has the workloads. */

import { describe, expect, it } from 'vitest';
import { consensusProtocols, withConsensus } from '../../../src/algorithms/consensus/registry.ts';
import type { Process } from '../../../src/algorithms/environment.ts';
import { replicationSchemes, withReplication } from '../../../src/algorithms/replication/registry.ts';
import { lookUpMetric } from '../../../src/engine/measure/metrics.ts';
import { checkIsolation } from '../../../src/engine/verify/isolation/check-isolation.ts';
import { ISOLATION_MODEL_NAMES } from '../../../src/engine/verify/isolation/models.ts';
import { checkLinearizable } from '../../../src/engine/verify/linearizability/check-linearizable.ts';
import { MODELS } from '../../../src/engine/verify/linearizability/models.ts';
import { verdictPhrase } from '../../../src/report/isolation/messages.ts';
import { resultOfText } from '../../simulation/run-text.ts';

type Call = readonly [f: string, value: unknown, result?: unknown];

const historyOf = (calls: readonly Call[], type: 'ok' | 'info'): string =>
  calls
    .flatMap(([f, value, result = value], process) => [
      { process, type: 'invoke', f, key: 'x', value },
      { process, type, f, key: 'x', value: type === 'ok' ? result : value },
    ])
    .map((event) => JSON.stringify(event))
    .join('\n');

const REGISTER: Call[] = [
  ['write', 1],
  ['read', null],
];
const QUEUE: Call[] = [
  ['enqueue', 1],
  ['enqueue', 2],
  ['dequeue', null, 1],
  ['dequeue', null, 1],
];

/** By model: calls whose last result has forgotten an earlier call. */
const FORGETFUL: Record<string, Call[]> = {
  kv: REGISTER,
  register: REGISTER,
  'cas-register': REGISTER,
  'multi-register': [
    ['txn', [['w', 'x', 1]]],
    ['txn', [['r', 'x', null]]],
  ],
  mutex: [
    ['acquire', null],
    ['acquire', null],
  ],
  queue: QUEUE,
  'fifo-queue': QUEUE,
  'unordered-queue': QUEUE,
  set: [
    ['add', 1],
    ['read', null, []],
  ],
  counter: [
    ['add', 1],
    ['read', null, 0],
  ],
};

it.each([...MODELS.keys()])('the model %s passes neither', (model) => {
  expect(checkLinearizable(historyOf(FORGETFUL[model], 'info'), model).verdict.verdict).toBe('unknown');
  expect(checkLinearizable(historyOf(FORGETFUL[model], 'ok'), model).verdict.verdict).toBe('not-linearizable');
});

it.each(ISOLATION_MODEL_NAMES)('the isolation model %s passes neither, if it restricts reads', (model) => {
  const events = (type: 'ok' | 'info') =>
    [1, 2].map((element) => ({
      type,
      value: [
        ['append', 'x', element],
        ['r', 'x', [element]],
      ],
    }));
  expect(checkIsolation(events('info'), model).verdicts).toEqual({ [model]: 'unknown' });
  // Read uncommitted makes no promise about reads, so a Maelstrom test adds its own check.
  const verdict = model.endsWith('read-uncommitted') ? 'holds' : 'violated';
  expect(checkIsolation(events('ok'), model).verdicts).toEqual({ [model]: verdict });
});

it('each of several isolation models gets its own verdict', () => {
  const skew = ['xy', 'yx'].map(([read, written]) => ({
    type: 'ok' as const,
    value: [
      ['r', read, []],
      ['append', written, 1],
    ],
  }));
  expect(verdictPhrase(checkIsolation(skew, ['read-committed', 'snapshot-isolation', 'serializable']))).toBe(
    'serializable is violated; read-committed, snapshot-isolation hold',
  );
});

describe('a follower whose snapshots take long', () => {
  // The state of 2 MB takes 40 s. In one chunk, the follower is silent for so long that the leader compacts its log.
  it.each([
    ['10MB', true],
    ['100kB', false],
  ])('with snapshotChunk: %s, loops: %s', (chunk, loops) => {
    const { violations, summary } = resultOfText(`name: loop
duration: 220s
warmup: 200s
topology: {nodes: 3, streamTimeout: 10min, links: {same-zone: {bandwidth: 50kB/s}}}
services: {db: {kind: replicated-store, consensus: raft, options: {snapshotEvery: 4, snapshotKeep: 1, snapshotChunk: ${chunk}}}}
clients: {users: {target: db, arrivals: {constant: 2/s}, mix: {write: 100%}, keys: {uniform: 230}, valueSize: 10kB}}
faults: [{stop: a follower of db, at: 5s, for: 5s}]
verify: {liveness: {after: 10s, within: 200s}}`);
    expect(violations.map(({ detail }) => detail)).toEqual(
      loops ? [expect.stringContaining('snapshots in a row')] : [],
    );
    expect(lookUpMetric(summary, 'stores.db.snapshotLag')! > 0).toBe(loops);
  });
});

it.each([
  'file-system, blocks: 20, code: {data: 3, parity: 2}',
  'sharded-store, ranges: 1',
  'replicated-store, consensus: raft',
  'replicated-store, replication: quorum',
])('a restore of a %s waits for enough servers', (kind) => {
  const { summary } = resultOfText(`name: restore
duration: 2min
services: {db: {kind: ${kind}, instances: 5}}
backups: {db: {size: 100MB, restore: {decide: 0s}}}
faults: [{delete-data: nodes of db, detect: 5s, at: 10s}, {crash: 4 random nodes of db, at: 11s, for: 1min}]`);
  expect(lookUpMetric(summary, 'backups.db.restores')).toBe(1);
  expect(lookUpMetric(summary, 'backups.db.rto')).toBeGreaterThan(60);
});

it('a file system is only as available as its callers find it in a partition', () => {
  const { summary } = resultOfText(`name: partition
duration: 2min
topology: {zones: [a, b, c]}
services: {fs: {kind: file-system, instances: 9, blocks: 100}}
clients: {users: {target: fs, arrivals: {constant: 5/s}, from: zone a, timeout: 2s}}
faults: [{partition: [zone a], at: 30s, for: 1min}]`);
  for (const metric of ['readAvailability', 'writeAvailability'])
    expect(lookUpMetric(summary, `files.fs.${metric}`)).toBeCloseTo(summary.availability.requests!.mean, 1);
});

const LIVENESS = 'liveness: {after: 10s, within: 15s}';

const violatedBy = (services: string, rest: string, clients = ''): string[] =>
  resultOfText(`name: broken
duration: 30s
services: {${services}}
clients: {users: {target: db, arrivals: {constant: 5/s}, mix: {read: 50%, write: 50%}, keys: {uniform: 20}, timeout: 1s}, ${clients}}
${rest}`).violations.map(({ property }) => property);

describe.each([...consensusProtocols.keys(), ...replicationSchemes.keys()])('the checks of a run of %s', (name) => {
  const protocol = consensusProtocols.get(name);

  /** All replicas restart early in the run. */
  function violatedWith(change: (replica: Process) => void): string[] {
    const changed = <T extends { create(...given: never[]): unknown }>(algorithm: T): T => ({
      ...algorithm,
      name: 'changed',
      create(...given: never[]) {
        const replica = algorithm.create(...given);
        change(replica as Process);
        return replica;
      },
    });
    const run = (): string[] =>
      violatedBy(
        `db: {kind: replicated-store, instances: 3, ${protocol ? 'consensus' : 'replication'}: changed}`,
        `faults: [{stop: nodes of db, at: 5s, for: 1s}]\nverify: {logs: true, ${LIVENESS}}`,
      );
    return protocol
      ? withConsensus(changed(protocol), run)
      : withReplication(changed(replicationSchemes.get(name)!), run);
  }

  it('pass the real replicas', () => {
    expect(violatedWith(() => {})).toEqual([]);
  });

  it('fail replicas that do nothing', () => {
    const idle = { receive() {}, timeout() {}, request() {} };
    expect(violatedWith((replica) => Object.assign(replica, idle))).toContain('liveness');
  });

  it('fail replicas that acknowledge and forget', () => {
    const violated = violatedWith((replica) => {
      const start = replica.start.bind(replica);
      replica.start = (recovered) => start({ ...recovered, records: [] });
    });
    expect(violated).not.toEqual([]);
  });
});

describe('liveness is violated by a store', () => {
  const store = 'kind: replicated-store, instances: 3';

  it('whose only lost replica is a leader that cannot be replaced', () => {
    const db = `db: {${store}, replication: primary-backup, options: {failover: manual}}`;
    expect(violatedBy(db, `faults: [{crash: leader of db, at: 5s}]\nverify: {${LIVENESS}}`)).toContain('liveness');
  });

  it('that is down beside a healthy one', () => {
    const services = `db: {${store}, consensus: raft}, other: {${store}, consensus: raft}`;
    const violatedAfter = (length: string): string[] =>
      violatedBy(
        services,
        `faults: [{crash: nodes of other, at: 5s, for: ${length}}]\nverify: {${LIVENESS}}`,
        'others: {target: other, arrivals: {constant: 5/s}, timeout: 1s}',
      );
    expect([violatedAfter('5s'), violatedAfter('1h')]).toEqual([[], ['liveness']]);
  });
});
