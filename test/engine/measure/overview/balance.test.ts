import { describe, expect, it } from 'vitest';
import { metricsOf } from '../../../../src/engine/measure/metrics.ts';
import { sampled } from '../../../full.ts';
import { balanceOf, pool, runText } from './run-text.ts';

const SIX = 'instances: 6, serviceTime: {exponential: 50ms}, balancer: round-robin';

describe('the balance of a pool', () => {
  it.each(sampled([1, 2, 3, 4, 5, 6], 5))(
    'names the planted slow server web-%i and its period, although all get equal requests',
    (n) => {
      const text = pool(SIX, 60, `faults: [{slow-cpu: web-${n}, factor: 3, at: 30s, for: 30s}]`);
      const { result, run } = runText(text, n);
      const { verdict, uneven } = run.loadBalance!.web;
      expect(result.summary.load.web.jain).toBeGreaterThan(0.99);
      expect(verdict).toBe('uneven');
      expect(uneven).toMatchObject({ server: `web-${n}`, hot: 1, ready: 6, isThroughout: false });
      expect(uneven!.requestRatio).toBeCloseTo(1, 1);
      expect(uneven!.startSeconds).toBeGreaterThanOrEqual(30);
      expect(uneven!.startSeconds).toBeLessThan(42);
      expect(uneven!.peakWaiting).toBeGreaterThan(50);
      // The slow server is at 100 % and the five others at 50 %.
      expect(metricsOf(result.summary).get('load.web.worstImbalance')).toBeGreaterThan(1.6);
    },
  );

  it('finds a slow server that has no queue', () => {
    const { uneven } = balanceOf(
      pool('instances: 4, serviceTime: 10ms', 80, 'faults: [{slow-cpu: web-3, factor: 2, at: 0s}]'),
    );
    expect(uneven).toMatchObject({ server: 'web-3', isThroughout: true });
    expect(uneven!.use / uneven!.othersUse).toBeCloseTo(2, 0);
    expect(uneven!.peakWaiting).toBeUndefined();
  });

  it('names a zone whose servers all stand out', () => {
    const text = pool('instances: 6, serviceTime: 10ms', 120, 'faults: [{slow-cpu: zone b, factor: 2, at: 0s}]');
    expect(balanceOf(text).uneven).toMatchObject({ zone: 'b', hot: 2 });
  });

  it('compares only the servers that are ready, so an outage leaves the load even', () => {
    const balance = balanceOf(
      pool(`${SIX}, healthChecks: {every: 1s}`, 40, 'faults: [{outage: zone a, at: 20s, for: 60s}]'),
    );
    expect(balance).toMatchObject({ verdict: 'even', ready: [4, 6] });
  });

  it('does not count a server as idle while it starts', () => {
    const settings =
      'instances: 2, serviceTime: 10ms, startUp: {readiness: 40s}, balancer: round-robin, healthChecks: {every: 1s}';
    const { result } = runText(pool(settings, 20, 'faults: [{kill: web-2, at: 10s, for: 1s}]'));
    const [, late] = result.summary.load.web.nodes;
    expect(late.inServiceShare).toBeCloseTo(0.59, 1);
    expect(result.summary.loadBalance!.web.imbalance).toBeLessThan(1.05);
    // Its 10 requests a second are scaled up to the whole run.
    expect(late.requests / late.inServiceShare!).toBeGreaterThan(900);
  });

  it('says when all servers were overloaded alike', () => {
    const { verdict, overloaded } = balanceOf(pool('instances: 3, serviceTime: 50ms, balancer: round-robin', 70));
    expect(verdict).toBe('even');
    expect(overloaded?.endSeconds).toBe(100);
  });

  it('judges slots where they, and not the CPU, are the limit', () => {
    const text = pool('instances: 2, concurrency: 4, serviceTime: 1ms, waitTime: 100ms', 40);
    expect(balanceOf(text).resource).toBe('slots');
    expect(balanceOf(text).meanUse).toBeCloseTo(0.5, 1);
  });
});

describe('the balance of other kinds', () => {
  const store = (settings: string, keys = '{uniform: 10000}', rest = '') => `duration: 60s
topology: {nodes: 3}
services: {db: {kind: replicated-store, consensus: raft, ${settings}}}
clients: {users: {target: db, arrivals: {poisson: 50/s}, keys: ${keys}}}
${rest}`;

  it('takes the load of a single leader as its design', () => {
    expect(balanceOf(store(''), 1, 'db')).toMatchObject({ verdict: 'leader', leaderShare: 1 });
  });

  it('names leaders that crowd on one node', () => {
    const restart = 'faults: [{rolling-restart: nodes of db, down: 3s, gap: 3s, at: 1s}]';
    const { uneven } = balanceOf(store('shards: 6', undefined, restart), 1, 'db');
    expect(uneven?.leaders?.onServer).toBeGreaterThan(2.5);
    expect(uneven?.hotShard).toBeUndefined();
  });

  it('names a hot shard', () => {
    const settings = 'shards: 3, options: {leaderPreference: weight}';
    expect(balanceOf(store(settings, '{uniform: 1}'), 1, 'db').uneven?.hotShard?.share).toBeCloseTo(1);
  });
});
