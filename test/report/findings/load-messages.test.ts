import { describe, expect, it } from 'vitest';
import { findingsOf } from '../../../src/report/findings/findings.ts';
import { loadClause, loadNumbers } from '../../../src/report/findings/load-messages.ts';
import { pool, runText } from '../../engine/measure/overview/run-text.ts';

function wordsOf(text: string) {
  const { result } = runText(text);
  const { load } = findingsOf(result);
  const clauses = Object.fromEntries(load.map((finding) => [finding.service, loadClause(finding, result)]));
  return { ...loadNumbers(load, result)[0], clauses };
}

const SLOW = 'faults: [{slow-cpu: web-3, factor: 2, at: 0s}]';

const tiers = (rest = ''): string => `duration: 40s
services:
  lb: {kind: pool, instances: 2, concurrency: 100, serviceTime: 100us, calls: [{target: web}]}
  web: {kind: pool, instances: 4, node: {cores: 1}, concurrency: 10, serviceTime: 20ms, balancer: round-robin, calls: [{target: db}]}
  db: {kind: replicated-store, consensus: raft, instances: 3}
clients: {users: {target: lb, arrivals: {constant: 60/s}}}
${rest}`;

describe('the labelled number of the load', () => {
  it('names the busiest service if all are even', () => {
    const { value, label, isBad } = wordsOf(tiers());
    expect({ label, value, isBad }).toEqual({ label: 'Load on web', value: 'even, 30 % CPU', isBad: undefined });
  });

  it('names the server that stands out in any service', () => {
    expect(wordsOf(tiers(SLOW))).toMatchObject({
      value: 'uneven throughout',
      note: 'web-3 at 60 % CPU, the others at 30 %',
      isBad: true,
    });
  });

  it('prefers an overload to the hot shard of a store that is hardly used', () => {
    const { value, label, note, clauses } = wordsOf(`duration: 40s
services:
  web: {kind: pool, instances: 2, node: {cores: 1}, serviceTime: 50ms, concurrency: 4, queue: {limit: 10}, calls: [{target: db}]}
  db: {kind: sharded-store, instances: 3, ranges: 3}
clients: {users: {target: web, arrivals: {poisson: 60/s}, keys: {uniform: 1}, retry: none}}`);
    expect(clauses.db).toMatch(/^uneven/);
    expect(`${label}: ${value} (${note})`).toMatch(/^Load on web: overloaded for \d+ s \(evenly spread\)$/);
  });

  it('says that an overload was even', () => {
    const { value, label, note } = wordsOf(pool('instances: 3, serviceTime: 50ms, balancer: round-robin', 70));
    expect(value).toMatch(/^overloaded for /);
    expect([label, note]).toEqual(['Load on web', 'evenly spread']);
  });

  it('prefers an overload to a load that is uneven in only a few of the runs', () => {
    const { result } = runText(pool('instances: 3, serviceTime: 50ms, balancer: round-robin', 70));
    const [overloaded] = findingsOf(result).load;
    const { uneven } = findingsOf(runText(tiers(SLOW)).result).load[0];
    const ofThree = { ...result, runs: Array(3).fill(result.runs[0]) };
    const inRuns = (runs: number) => loadNumbers([{ ...overloaded, verdict: 'uneven', uneven, runs }], ofThree)[0];
    expect(inRuns(1)).toMatchObject({ value: expect.stringMatching(/^overloaded/), note: 'uneven in 1 of 3 runs' });
    expect(inRuns(2).value).toMatch(/^uneven/);
  });

  it('calls a store with hardly any requests idle, although one shard gets them all', () => {
    const { value } = wordsOf(`duration: 20min
services: {db: {kind: replicated-store, consensus: raft, instances: 3, shards: 3}}
clients: {users: {target: db, arrivals: {constant: 0.5/s}, keys: {uniform: 1}}}`);
    expect(value).toMatch(/^all on one server, which is nearly idle/);
  });

  it.each([42, 43, 44, 45])('finds the load of a leader although nearly all windows are skipped, seed %d', (seed) => {
    const { result } = runText(
      `duration: 1min
topology: {nodes: 6}
services:
  store: {kind: replicated-store, consensus: raft, nodes: n4..n6, stateMachine: lock-service}
  workers: {kind: worker-group, nodes: n1..n3, store: store, election: client-go}`,
      seed,
    );
    const { load } = findingsOf(result);
    // One of three servers has all requests.
    expect(load[0].imbalance).toBeCloseTo(3, 1);
    expect(loadNumbers(load, result)[0].value).toMatch(/^all on the leader, /);
  });

  it('calls an idle service idle, however its servers differ', () => {
    const { value, isBad, clauses } = wordsOf(pool('instances: 4, serviceTime: 100us', 80, SLOW));
    expect(value).toMatch(/^all nearly idle, /);
    expect({ isBad, clauses }).toEqual({ isBad: undefined, clauses: { web: value } });
  });
});
