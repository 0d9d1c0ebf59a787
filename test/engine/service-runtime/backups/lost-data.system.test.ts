import { describe, expect, it } from 'vitest';
import { backupFamily, type RunBackups } from '../../../../src/engine/measure/backups/backup-metrics.ts';
import { sectionOf } from '../../../../src/engine/measure/metric-family.ts';
import type { RunResult } from '../../../../src/engine/measure/result.ts';
import { fileFamily } from '../../../../src/service-kinds/file-system/measure/file-metrics.ts';
import { runText } from '../../../simulation/run-text.ts';
import {
  expectWithin,
  extrapolatedShare,
  failedOf,
  fastForwarded,
} from '../../../simulation/shortcuts/fast-forward/paired-runs.ts';

const WRITERS = 'users: {target: db, from: zone a, arrivals: {constant: 5/s}, mix: {write: 100%}, keys: {uniform: 50}}';
const PROBES = 'probes: {kind: probe, target: db, from: zone a, every: 500ms}';
const WEB = 'web: {kind: pool, instances: 2, zones: region eu, serviceTime: 1ms, calls: [{target: db, write: true}]}';
const THROUGH_WEB = 'users: {target: web, from: zone a, arrivals: {constant: 5/s}, keys: {uniform: 5000}}';
/** A backup every 20 s that takes 1 s. A restore takes 1 s too. */
const BACKUPS = '{db: {size: 100MB, full: 20s, restore: {decide: 5s}}}';

const RAFT = 'kind: replicated-store, consensus: raft';
const SHARDED = 'kind: sharded-store, ranges: 3, data: 300MB';
const FILES = 'kind: file-system, blocks: 100, blockSize: 1MB';
const STORES = [
  RAFT,
  'kind: replicated-store, consensus: multi-paxos, shards: 2',
  'kind: replicated-store, replication: primary-backup',
  'kind: replicated-store, replication: primary-backup, options: {acknowledge: semi-synchronous}',
  'kind: replicated-store, replication: chain',
  'kind: replicated-store, replication: quorum',
  SHARDED,
];

function scenario({
  duration = '60s',
  store = RAFT,
  instances = 3,
  backups = 'none',
  faults = '',
  services = '',
  clients = WRITERS,
  more = '',
}): string {
  return `
name: lost data
duration: ${duration}
warmup: 5s
topology: {regions: {eu: {zones: [a, b, c]}, us: {zones: [d]}}}
services: {db: {${store}, instances: ${instances}, zones: region eu}, ${services}}
clients: {${clients}}
backups: ${backups}
faults: [${faults}]
${more}`;
}

const backupsOf = (run: RunResult): RunBackups => (sectionOf(run, backupFamily) as Record<string, RunBackups>).db;
const filesOf = (run: RunResult) =>
  (sectionOf(run, fileFamily) as Record<string, { values: Record<string, number> }>).db.values;
const lostWritesOf = (run: RunResult): number => run.stores?.db.lostWrites ?? Number.NaN;
const lastFailureOf = ({ incidents }: RunResult): number => Math.max(...incidents.map(({ endSeconds }) => endSeconds));

/** The run, and the times at which the store acknowledged the writes of clients. */
function withWrites(parts: Parameters<typeof scenario>[0]): [RunResult, (from: number, to: number) => number] {
  const times: number[] = [];
  const run = runText(scenario(parts), 1, {
    skip: false,
    watch: (trace) =>
      trace.subscribe(
        'operation',
        ({ type, time, client }) => type === 'ok' && client !== 'readers' && times.push(time / 1e6),
      ),
  });
  return [run, (from, to) => times.filter((time) => time >= from && time < to).length];
}

describe('deleted data', () => {
  const faults = '{delete-data: nodes of db, share: 30%, at: 0s, detect: 1h}';

  it('stays deleted through retries, with and without the fast-forward', () => {
    const parts = { faults, services: WEB.replace(', write: true', ''), clients: THROUGH_WEB.replace('5/s', '10/s') };
    expectWithin('failed requests', failedOf(runText(scenario(parts))), 0.3 * 600, 0.2);
    const fast = fastForwarded(scenario({ ...parts, duration: '30min' }));
    expect(extrapolatedShare(fast)).toBeGreaterThan(0.2);
    expectWithin('extrapolated failures', failedOf(fast), 0.3 * 18_000, 0.15);
  });

  it('fails the same keys for a client and through a pool', () => {
    const outcomes = new Map<string, Set<boolean>>();
    const clients = `${WRITERS}, ${THROUGH_WEB.replace('users', 'visitors').replace('5000', '50')}`;
    runText(scenario({ faults, services: WEB, clients, duration: '30s' }), 1, {
      watch: (trace) =>
        trace.subscribe('operation', ({ type, key, invokedAt }) => {
          if (type !== 'invoke' && invokedAt > 0)
            outcomes.set(key, (outcomes.get(key) ?? new Set()).add(type === 'ok'));
        }),
    });
    expect(new Set([...outcomes.values()].map((each) => [...each].join()))).toEqual(new Set(['true', 'false']));
  });

  it.each([`${RAFT}, shards: 2`, RAFT])('is measured by a probe: %s', (store) => {
    const run = runText(scenario({ store, faults, clients: PROBES.replace('500ms', '100ms') }));
    expect(Math.abs((run.availability.time ?? 0) - 0.7)).toBeLessThan(0.06);
  });

  it('counts against the availability of a file system, as a restore does', () => {
    const deletion = '{delete-data: nodes of db, share: 50%, at: 10s, detect: 15s}';
    const values = filesOf(runText(scenario({ store: FILES, backups: BACKUPS, faults: deletion, clients: '' })));
    expect(values.readAvailability).toBeCloseTo(1 - (20 * 0.5 + 1) / 60, 6);
    expect(values.writeAvailability).toBeCloseTo(values.readAvailability, 6);
  });
});

describe('the writes on wiped disks', () => {
  it.each(
    STORES.flatMap((store) => [
      [store, ''],
      [store, ', for: 5s'],
    ]),
  )('are all lost: %s%s', (store, back) => {
    const [run, written] = withWrites({ store, duration: '35s', faults: `{wipe: nodes of db, at: 10100ms${back}}` });
    expect(written(0, 10.1)).toBeGreaterThan(45);
    expect(lostWritesOf(run)).toBe(written(-5, 10.1));
  });

  it.each(STORES)('are not lost while a crashed node has them: %s', (store) => {
    const faults = '{crash: nodes of db, at: 10100ms}, {wipe: db-1, at: 11s}';
    expect(lostWritesOf(runText(scenario({ store, duration: '15s', faults })))).toBe(0);
  });

  it.each([RAFT, STORES[2], STORES[4], STORES[5], SHARDED])('are lost if the last replica is stale: %s', (store) => {
    const faults = '{crash: db-3, at: 5100ms}, {wipe: db-1, at: 25100ms}, {wipe: db-2, at: 25100ms}';
    const [run, written] = withWrites({ store, duration: '30s', faults });
    expectWithin('lost writes', lostWritesOf(run), written(5.1, 25.1), 0.05);
  });

  it.each([RAFT, STORES[2], STORES[5], SHARDED])('include those of servers: %s', (store) => {
    const faults = '{wipe: nodes of db, at: 20s}';
    const [run, written] = withWrites({ store, duration: '25s', faults, services: WEB, clients: THROUGH_WEB });
    expectWithin('lost writes', lostWritesOf(run), written(-5, 20), 0.05);
  });

  it.each([
    [RAFT, WRITERS],
    [RAFT, THROUGH_WEB],
    [SHARDED, WRITERS],
  ])('include those of skipped and of fast-forwarded time: %s, %s', (store, clients) => {
    const services = clients === WRITERS ? '' : WEB;
    const text = scenario({ store, clients, services, duration: '1210s', faults: '{wipe: nodes of db, at: 1200s}' });
    const fast = fastForwarded(text);
    expect(extrapolatedShare(fast)).toBeGreaterThan(0.2);
    expectWithin('with the fast-forward', lostWritesOf(fast), 6000, 0.05);
    // A pool is never idle.
    if (clients !== WRITERS) return;
    const skipping = runText(text.replace('5/s', '1/s'));
    expect(skipping.skippedSeconds).toBeGreaterThan(600);
    expectWithin('with skips', lostWritesOf(skipping), 1200, 0.03);
  });

  it('are kept by a semi-synchronous store whose only backup with them returns blank', () => {
    const run = runText(
      scenario({
        store: `${STORES[2]}, options: {acknowledge: semi-synchronous, timeout: 0s, heartbeatInterval: 100ms, failureTimeout: 1s}`,
        duration: '20s',
        clients: PROBES.replace('500ms', '50ms'),
        faults:
          '{partition: db-3, at: 5s, for: 1s}, {wipe: db-2, at: 5400ms, for: 100ms}, {isolate: db-1, at: 5400ms, for: 5s}',
        more: 'verify: {logs: true, linearizability: true}',
      }),
    );
    expect([run.violations, lostWritesOf(run)]).toEqual([[], 0]);
    expect(lastFailureOf(run)).toBeLessThan(15);
  });
});

it('keeps the access control of one run away from the erased replicas of the next', () => {
  const parts = {
    store: `${SHARDED}, transport: datagram`,
    duration: '10s',
    faults: '{wipe: nodes of db, at: 2s, for: 1s}',
  };
  const services = 'web: {kind: pool, instances: 40, zones: region eu, serviceTime: 1ms, calls: [{target: db}]}';
  const larger = scenario({ ...parts, services, clients: THROUGH_WEB });
  const { fingerprint } = runText(larger);
  runText(scenario({ ...parts, more: 'security: {access: {db: {permissions: {users: all}}}}' }));
  expect(runText(larger).fingerprint).toBe(fingerprint);
});

describe('the loss of every copy', () => {
  const faults = '{wipe: nodes of db, at: 30100ms, for: 10s}';
  const more = 'verify: {logs: true, linearizability: true}';

  const SIBLINGS = 'kind: replicated-store, replication: quorum, options: {conflicts: siblings, handoff: strict}';

  it.each([...STORES, SIBLINGS, FILES])('is restored once the nodes are back: %s', (store) => {
    const clients = `${PROBES}, ${WRITERS}, ${WRITERS.replace('users', 'readers').replace('write', 'read')}`;
    const [run, written] = withWrites({ store, faults, backups: BACKUPS, clients, more, duration: '70s' });
    expect(backupsOf(run)).toMatchObject({ damages: 1, unresolved: 0, restores: [{ rpo: 10.1, deciding: 5 }] });
    expect(backupsOf(run).restores[0].rto).toBeCloseTo(11, 3);
    expect(written(30.2, 41.1)).toBe(0);
    expect(lastFailureOf(run)).toBeLessThan(60);
    expect(run.violations).toEqual([]);
    if (store === FILES) expect(filesOf(run).blocksLost).toBe(100);
    else expect(lostWritesOf(run)).toBe(written(20, 30.2));
  });

  it.each([SHARDED, RAFT, STORES[2], FILES])('stays while the nodes do not return: %s', (store) => {
    const run = runText(scenario({ store, backups: BACKUPS, faults: '{wipe: nodes of db, at: 10s}', duration: '30s' }));
    expect(backupsOf(run)).toMatchObject({ damages: 1, unresolved: 1, restores: [] });
  });

  it.each([STORES[2], SHARDED])('ends with an empty store if no backup is usable: %s', (store) => {
    const spoiled = `{corrupt-backup: nodes of db, which: all, at: 25s}, ${faults}`;
    const backups = '{db: {size: 1MB, restore: {decide: 0s}}}';
    const run = runText(scenario({ store, backups, faults: spoiled, clients: PROBES, duration: '70s' }));
    expect(backupsOf(run)).toMatchObject({ damages: 1, lostForGood: 1, unresolved: 0 });
    expect(lastFailureOf(run)).toBeLessThan(60);
  });

  it.each([SHARDED, STORES[5], STORES[2], FILES, RAFT, STORES[1], STORES[3], STORES[4]])(
    'does not happen if replication refills each disk in time: %s',
    (store) => {
      const repairing = store.replace('quorum', 'quorum, options: {antiEntropyInterval: 2s}');
      const inTurn = [1, 2, 3].map((node) => `{wipe: db-${node}, at: ${30 * node - 25}s, for: 1s}`).join();
      const run = runText(
        scenario({ store: repairing, backups: BACKUPS, faults: inTurn, duration: '70s', clients: PROBES }),
      );
      expect(backupsOf(run).damages).toBe(0);
    },
  );

  it.each([
    'kind: sharded-store, ranges: 12, replicas: 1, data: 1200MB',
    'kind: file-system, blocks: 100, blockSize: 1MB, replicas: 1',
    'kind: replicated-store, replication: quorum, options: {copies: 1, readQuorum: 1, writeQuorum: 1}',
  ])('of a part restores only that part: %s', (store) => {
    const clients = `${PROBES}, ${WRITERS.replace('write', 'read')}`;
    const wipe = '{wipe: db-6, at: 10s, for: 1s}';
    const [run, answered] = withWrites({
      store,
      instances: 6,
      backups: BACKUPS,
      faults: wipe,
      clients,
      duration: '40s',
    });
    const [{ transferring }] = backupsOf(run).restores;
    expect(Math.abs(transferring - 1 / 6)).toBeLessThan(0.1);
    expect(answered(11, 15) / 28).toBeGreaterThan(0.6);
    expect(answered(11, 15) / 28).toBeLessThan(1);
    expect(answered(25, 40)).toBeGreaterThanOrEqual(7 * 15 - 1);
  });

  it('restores the ranges of machines that never return to the other machines', () => {
    const store = 'kind: sharded-store, ranges: 12, data: 1200MB, spreadOver: node';
    const gone = [1, 2, 3].map((node) => `{wipe: db-${node}, at: 10s}`).join();
    const run = runText(scenario({ store, instances: 6, backups: BACKUPS, faults: gone, clients: PROBES }));
    expect(backupsOf(run)).toMatchObject({ damages: 1, unresolved: 0 });
    expect(lastFailureOf(run)).toBeLessThan(50);
  });

  it('begins a restore again whose destination is wiped', () => {
    const backups = '{db: {size: 1GB, full: 20s, restore: {decide: 0s}}}';
    const twice = '{wipe: nodes of db, at: [11s, 18s], for: 2s}';
    const { restores, unresolved } = backupsOf(runText(scenario({ backups, faults: twice, duration: '35s' })));
    expect([restores[0].rto, unresolved]).toEqual([19, 0]);
  });

  it('loses all files with the namespace', () => {
    const store = 'kind: file-system, blocks: 100, metadata: {nodes: db-1}';
    const values = filesOf(
      runText(scenario({ store, instances: 4, clients: '', faults: '{wipe: db-1, at: 30s, for: 1s}' })),
    );
    expect(values.blocksLost).toBe(100);
    expect(values.readAvailability).toBeCloseTo(0.5, 3);
  });
});
