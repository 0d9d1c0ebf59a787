import { describe, expect, it } from 'vitest';
import { runText } from '../../engine/measure/overview/run-text.ts';
import { causesOf, store, web } from './causes-of.ts';

const UNRELATED = `duration: 50s
services: {db: {kind: replicated-store, consensus: raft, instances: 5}}
clients: {users: {target: db, arrivals: {poisson: 200/s}, timeout: 1s}}
faults: [{name: A, crash: leader of db, at: 5s, for: 5s}, {name: B, isolate: leader of db, at: 35s, for: 8s}]`;

/** The budget, in units of five million events, for the work of so many runs. Building one counts as 10,000. */
const budgetOf = (runs: number, text: string, seed = 1): number =>
  (runs * (runText(text, seed).run.events + 10_000)) / 5e6;

describe('a joint cause', () => {
  it.each([
    ['four other seeds happen to have a shorter one too', 40, 20],
    ['the budget ends before other seeds', 140, 4.5],
  ])('is not made of an election that another fault has only reseeded, if %s', (_, seed, runs) => {
    const { causes } = causesOf(UNRELATED, { seed, budget: budgetOf(runs, UNRELATED, seed) }).findings;
    expect(causes.map(({ name }) => name).sort()).toEqual(['A', 'B']);
  });

  it.each([
    [
      'two of three replicas',
      store('{name: A, crash: db-1, at: 5s, for: 60s}, {name: B, crash: db-2, at: 20s, for: 30s}'),
    ],
    [
      'a wiped disk and a much later crash',
      store('{name: A, wipe: db-1, at: 5s}, {name: B, crash: db-2, at: 50s, for: 25s}'),
    ],
    [
      'a crash during a rush',
      web(
        '{schedule: [{rate: 10/s}, {at: 40s, rate: 28/s, for: 60s}]}',
        'faults: [{name: B, crash: web-1 and web-2, at: 45s, for: 50s}]',
        ', healthChecks: {every: 1s, timeout: 500ms}',
      ),
    ],
  ])('of %s is found without other seeds', (_, text) => {
    // Three experiments are all subsets of one seed.
    const { findings, experiments } = causesOf(text, { budget: budgetOf(3.75, text) });
    expect(experiments?.runs).toBeLessThanOrEqual(4);
    expect(findings.causes[0]).toMatchObject({ form: 'together', goneShare: expect.closeTo(1, 0) });
  });
});

it('a steady harm is not all during a short fault', () => {
  const { findings } = causesOf(
    `duration: 20min
topology: {zones: [a, b], links: {cross-zone: {latency: 50ms}}}
services: {db: {kind: replicated-store, replication: primary-backup, instances: 2, options: {acknowledge: asynchronous, reads: any}}}
clients: {users: {target: db, arrivals: {poisson: 10/s}, mix: {read: 70%, write: 30%}, keys: {uniform: 1}}}
faults: [{name: fan, slow-cpu: db-1, factor: 1.1, at: 10min, for: 1min}]`,
    { budget: 0 },
  );
  // Half of the run is before the fault, and the fault with the minute after it is a tenth.
  const shareOf = (wanted: string) => findings.causes.find(({ name }) => name === wanted)?.share;
  expect(shareOf('unexplained')).toBeCloseTo(0.5, 1);
  expect(shareOf('during fan')).toBeLessThan(0.1);
});

it('a large loss is not charged with the small one of another service at the same time', () => {
  const { findings } = causesOf(`duration: 5min
services:
  shop: {kind: pool, instances: 1, serviceTime: 1ms, startUp: {readiness: 0s}}
  admin: {kind: pool, instances: 1, serviceTime: 1ms}
clients:
  buyers: {target: shop, arrivals: {constant: 40/s}, timeout: 1s, retry: none}
  office: {target: admin, arrivals: {constant: 1/s}, timeout: 1s, retry: none}
faults: [{name: oom, kill: shop-1, at: 60s, for: 40s}, {name: freeze, pause: admin-1, at: 70s, for: 60s}]`);
  // One request a second fails for 60 s, but the last is answered in time.
  expect(findings.causes.find(({ name }) => name === 'freeze')?.amount).toBeCloseTo(59, -0.7);
});
