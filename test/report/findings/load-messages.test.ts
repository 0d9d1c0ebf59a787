import { describe, expect, it } from 'vitest';
import { findingsOf } from '../../../src/report/findings/findings.ts';
import { loadClause, loadNumber } from '../../../src/report/findings/load-messages.ts';
import { pool, runText } from '../../engine/measure/overview/run-text.ts';

function wordsOf(text: string) {
  const { result } = runText(text);
  const { load } = findingsOf(result);
  const clauses = Object.fromEntries(load.map((finding) => [finding.service, loadClause(finding, result)]));
  return { ...loadNumber(load, result)!, clauses };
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
    expect({ value, isBad }).toEqual({ value: 'even', isBad: false });
    expect(label).toMatch(/^load; web at 30 % CPU(, peak 3\d %)?$/);
  });

  it('names the server that stands out in any service', () => {
    expect(wordsOf(tiers(SLOW))).toMatchObject({
      value: 'uneven',
      label: 'load; web-3 at 60 % CPU, the others average 30 %',
      isBad: true,
    });
  });

  it('prefers an overload to the hot shard of a store that is hardly used', () => {
    const { value, label, clauses } = wordsOf(`duration: 40s
services:
  web: {kind: pool, instances: 2, node: {cores: 1}, serviceTime: 50ms, concurrency: 4, queue: {limit: 10}, calls: [{target: db}]}
  db: {kind: sharded-store, instances: 3, ranges: 3}
clients: {users: {target: web, arrivals: {poisson: 60/s}, keys: {uniform: 1}, retry: none}}`);
    expect(clauses.db).toMatch(/^uneven/);
    expect([value, label]).toEqual(['even, overloaded', expect.stringContaining('web at')]);
  });

  it('says that an overload was even', () => {
    const { value, label } = wordsOf(pool('instances: 3, serviceTime: 50ms, balancer: round-robin', 70));
    expect(value).toBe('even, overloaded');
    expect(label).toMatch(/^load; web at \d+ % CPU/);
  });

  it('calls a store with hardly any requests idle, although one shard gets them all', () => {
    const { value } = wordsOf(`duration: 20min
services: {db: {kind: replicated-store, consensus: raft, instances: 3, shards: 3}}
clients: {users: {target: db, arrivals: {constant: 0.5/s}, keys: {uniform: 1}}}`);
    expect(value).toBe('idle');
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
    expect(loadNumber(load, result)?.value).toBe('on one leader');
  });

  it('calls an idle service idle, however its servers differ', () => {
    const { value, isBad, clauses } = wordsOf(pool('instances: 4, serviceTime: 100us', 80, SLOW));
    expect({ value, isBad, clauses }).toEqual({ value: 'idle', isBad: false, clauses: { web: 'idle' } });
  });
});
