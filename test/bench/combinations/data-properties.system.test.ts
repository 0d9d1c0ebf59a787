/** Each property of data holds for a real run, and reports a run whose history or metrics were altered. */
import { describe, expect, it } from 'vitest';
import { AGREES, agreesWithClients } from '../../../bench/combinations/properties/client-view.ts';
import { COUNTED, lostDataStaysLost, NEVER_READ } from '../../../bench/combinations/properties/lost-data.ts';
import { type Outcome, simulate } from '../../../bench/combinations/simulate.ts';
import type { OperationObservation } from '../../../src/engine/kernel/observation.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';

const RAFT = 'db: {kind: replicated-store, consensus: raft, instances: 3}';
const FILES = 'db: {kind: file-system, blocks: 20, blockSize: 1MB, instances: 3}';
const WIPE = 'faults: [{wipe: nodes of db, at: 5s, for: 1s}]';
const DELETION = 'faults: [{delete-data: nodes of db, share: 50%, at: 2s, detect: 6s}]';
const BACKUPS = 'backups: {db: {size: 200MB, full: 1h, restore: {decide: 5s}}}';

function run(services: string, ...more: string[]): Outcome {
  const users = '{target: db, arrivals: {constant: 10/s}, mix: {read: 50%, write: 50%}, keys: {uniform: 8}}';
  const text = [
    `name: data\nduration: 20s\nwarmup: 3s\nskipIdle: false\nservices: {${services}}\nclients: {users: ${users}}`,
    ...more,
  ].join('\n');
  const parsed = parseScenario({ name: 'test', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  const outcome = simulate(parsed.scenario, 1);
  expect(broken(outcome)).toEqual([]);
  return outcome;
}

const broken = (outcome: Outcome): string[] =>
  [...lostDataStaysLost(outcome), ...agreesWithClients(outcome)].map(({ property }) => property);

const withMetric = (outcome: Outcome, name: string, value: number): Outcome => ({
  ...outcome,
  metrics: new Map(outcome.metrics).set(name, value),
});

/** With one more answered read, like the first request that `pick` selects, at this second. */
function withRead(
  outcome: Outcome,
  second: number,
  pick: (request: OperationObservation) => boolean,
  value?: null,
): Outcome {
  const like = outcome.data.requests.find(pick) as OperationObservation;
  const times = { invokedAt: second * 1e6, time: second * 1e6 + 10 };
  const read = {
    ...like,
    ...times,
    f: 'read',
    type: 'ok',
    reason: undefined,
    ...(value === null && { value }),
  } as const;
  return { ...outcome, data: { ...outcome.data, requests: [...outcome.data.requests, read] } };
}

const isWrite = ({ f, type, invokedAt, attempts }: OperationObservation): boolean =>
  f === 'write' && type === 'ok' && invokedAt > 0 && attempts === 1;

describe('the properties of data report', () => {
  it('a wiped value that is read, and lost writes that are not counted or were never made', () => {
    const outcome = run(RAFT, WIPE);
    expect(broken(withRead(outcome, 15, isWrite))).toContain(NEVER_READ);
    expect(broken(withMetric(outcome, 'stores.db.lostWrites', 3))).toEqual([COUNTED]);
    expect(broken(withMetric(outcome, 'stores.db.lostWrites', 1000))).toEqual([AGREES]);
  });

  it('answers before and during a restore, and a loss that is no damage', () => {
    const outcome = run('db: {kind: sharded-store, ranges: 2, instances: 3}', WIPE, BACKUPS);
    expect(broken(withRead(outcome, 8, isWrite))).toContain(NEVER_READ);
    expect(agreesWithClients(withRead(outcome, 11, isWrite)).map(({ detail }) => detail)).toContainEqual(
      expect.stringContaining('during a restore'),
    );
    expect(broken(withMetric(outcome, 'backups.db.damages', 0))).toEqual([COUNTED]);
    expect(
      broken({
        ...outcome,
        run: { ...outcome.run, load: { db: outcome.run.load.db.map((node) => ({ ...node, requests: 1 })) } },
      }),
    ).toEqual([AGREES]);
  });

  it('a deleted key that comes back, and a file system that counts as readable', () => {
    const outcome = run(FILES, DELETION, BACKUPS);
    expect(broken(withRead(outcome, 7.5, ({ reason }) => reason === 'failed'))).toEqual([NEVER_READ]);
    expect(broken(withMetric(outcome, 'files.db.readAvailability', 1))).toEqual([AGREES]);
    expect(broken(withMetric(run(FILES, WIPE), 'files.db.blocksLost', 19))).toEqual([COUNTED]);
  });

  it('a stale read that is not counted', () => {
    const outcome = run('db: {kind: replicated-store, replication: chain, instances: 3}');
    expect(agreesWithClients(withRead(outcome, 15, isWrite, null)).map(({ detail }) => detail)).toContainEqual(
      expect.stringContaining('no stale reads'),
    );
  });

  it('a cache that counts fewer requests than it answered', () => {
    const outcome = run(
      `db: {kind: cache, instances: 1, capacity: 100, origin: store}, ${RAFT.replace('db', 'store')}`,
    );
    const caches = { db: { counts: { reads: 10, writes: 10 } } };
    expect(broken({ ...outcome, run: { ...outcome.run, caches } as Outcome['run'] })).toEqual([AGREES]);
  });
});
