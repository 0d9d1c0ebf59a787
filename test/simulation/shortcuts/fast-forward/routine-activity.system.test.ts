import { describe, expect, it } from 'vitest';
import { backgroundBound } from '../../../../src/engine/measure/fast-forward/sampling-error.ts';
import type { RunResult } from '../../../../src/engine/measure/result.ts';
import { usesFastForward } from '../../../../src/scenario/fast-forward-eligibility.ts';
import { runMetrics } from '../../../../src/simulation/run-metrics.ts';
import { breadth } from '../../../full.ts';
import { compiled } from '../../../scenario/describe-system.ts';
import { runText } from '../../run-text.ts';
import { expectWithin, extrapolatedShare, fastForwarded } from './paired-runs.ts';

const SEEDS = Array.from({ length: breadth({ ci: 3, full: 20 }) }, (_, i) => i + 1);
const meanOf = (runs: readonly RunResult[], metric: string): number =>
  runs.reduce((sum, run) => sum + runMetrics(run)[metric], 0) / runs.length;

/** The mean of fast-forwarded runs against that of a third as many full ones, by the tolerance of failures in docs/measures.md. */
function expectNoBias(text: string, metrics: readonly string[]): void {
  const fast = SEEDS.map((seed) => fastForwarded(text, seed));
  const full = SEEDS.slice(0, SEEDS.length / 3).map((seed) => runText(text, seed, { skip: false }));
  for (const run of fast) expect(extrapolatedShare(run)).toBeGreaterThan(0.4);
  for (const metric of metrics) expectWithin(metric, meanOf(fast, metric), meanOf(full, metric), 0.1);
}

const pool = (web: string, errors: string, rest = 'duration: 2h'): string => `name: pool
${rest}
services:
  web: {kind: pool, serviceTime: 5ms, calls: [{target: pay, retry: none}], ${web}}
  pay: {kind: external, errors: ${errors}}
clients: {users: {target: web, arrivals: {poisson: 5/s}, timeout: 1s, retry: none}}`;

describe('routine ejections', () => {
  const NGINX = 'outlierEjection: {nginx: {http500: true}}';

  const ENVOY = 'outlierEjection: {consecutiveFailures: 2, baseTime: 5s, maxTime: 15s, maxShare: 50%}';
  const BREAKER = 'circuitBreaker: {window: 2s, minimum: 5, failures: 40%, open: 2s}';
  const cases = [
    ['that leave no server', pool(`instances: 2, ${NGINX}`, '5%'), 'ejections'],
    [
      'of a broken server, which grow longer at first',
      pool(
        'instances: 3, outlierEjection: {baseTime: 10s, maxTime: 40s, maxShare: 50%}',
        '0%',
        'duration: 3h\nfaults: [{slow-cpu: web-1, factor: 1000, at: 10min, for: 1d}]',
      ),
      'ejections',
    ],
    ['by the rules of nginx', pool(`instances: 12, ${NGINX}`, '5%'), 'ejections'],
    ['by the rules of Envoy', pool(`instances: 6, ${ENVOY}`, '30%'), 'ejections'],
    [
      'that health checks end early',
      pool(`instances: 6, healthChecks: {every: 3s}, ${ENVOY.replace('}', ', earlyReturn: passed-check}')}`, '30%'),
      'ejections',
    ],
    [
      'that make requests spill over to other zones',
      pool(
        `instances: 6, zones: [a, b, c], balancer: {nearest: {by: zone, overprovisioning: 1.4}}, ${ENVOY}`,
        '30%',
        'duration: 2h\ntopology: {zones: [a, b, c]}',
      ),
      'ejections',
    ],
    ['of all servers by a circuit breaker', pool(`instances: 2, ${BREAKER}`, '20%'), 'breakerOpened'],
  ];

  it.each(cases)('%s are extrapolated without bias', (_, text, count) => {
    expectNoBias(text, [`pools.web.${count}`, 'errors']);
  });

  describe('that rarely leave no server', () => {
    // 30 requests a second eject a server for 10 s at a rate of 0.003 a second. Erlang's formula gives the time without either of two.
    const TRUTH = 1e-4 + 0.03 ** 2 / 2 / (1 + 0.03 + 0.03 ** 2 / 2);
    const text = (instances: number): string => `name: rare
duration: 2d
topology: {zones: [a]}
services: {web: {kind: pool, instances: ${instances}, serviceTime: 1ms, endpoints: {get: {errors: 0.01%}}, ${NGINX}}}
clients: {users: {target: web, arrivals: {poisson: 30/s}, timeout: 1s, retry: none}}`;
    const boundOf = (run: RunResult): number => backgroundBound('requests', [run.fastForward?.clients]);

    it.each(SEEDS.slice(0, breadth({ ci: 1, full: 2 })))(
      'are within the bound, even if the sample has no such outage: seed %i',
      (seed) => {
        const run = fastForwarded(text(2), seed);
        expect(1 - runMetrics(run)['availability.requests'] + boundOf(run)).toBeGreaterThan(TRUTH);
      },
    );

    it('do not widen the bound of a pool with many servers', () => {
      expect(boundOf(fastForwarded(text(6), 1))).toBeLessThan(2e-4);
    });
  });

  it('are simulated if a repair rule acts on them', () => {
    const rest = 'duration: 20min\nrepair: {hung: {when: unhealthy, service: web, do: restart}}';
    expect(extrapolatedShare(fastForwarded(pool(`instances: 12, ${NGINX}`, '5%', rest)))).toBe(0);
  });
});

describe('a local cache in an autoscaled pool', () => {
  // All keys fit and never expire, so every miss is that of a new server.
  const text = `name: cache
duration: 30h
services:
  web:
    kind: pool
    instances: 3
    node: {cores: 1}
    serviceTime: 800ms
    autoscaler: {horizontal: {cpu: 30%}}
    scaling: {min: 2, max: 3, every: 1min, metrics: {every: 1min, window: 3min}}
    cache: {origin: db, capacity: 100}
    calls: [{target: db}]
  db: {kind: external, latency: 5ms}
clients: {users: {target: web, arrivals: {diurnal: {low: 0.6/s, high: 0.9/s, period: 1h}}, timeout: 20s, keys: {uniform: 20}}}`;

  it('is extrapolated, and each new server misses every key once', () => {
    const runs = SEEDS.slice(0, breadth({ ci: 1, full: 20 })).map((seed) => fastForwarded(text, seed));
    for (const run of runs) expect(extrapolatedShare(run)).toBeGreaterThan(0.4);
    const [starts, decisions] = [meanOf(runs, 'caches.web.coldStarts'), meanOf(runs, 'pools.web.scalingDecisions')];
    expect(starts).toBeGreaterThan(20);
    expectWithin('cold starts', starts, decisions / 2, 0.05);
    expectWithin('misses', meanOf(runs, 'caches.web.originRate') * 30 * 3600, 20 * starts, 0.1);
  });
});

describe('a store on limited disks', () => {
  const store = (disk: string, duration: string, users = ''): string => `duration: ${duration}
services: {db: {kind: replicated-store, consensus: raft, instances: 3, node: {disk: {${disk}}}}}
clients: {users: {target: db, arrivals: {poisson: 20/s}, ${users}}}`;

  it.each(['bandwidth: 200MB/s', 'groupCommit: false'])('is fast-forwarded, since it is never idle: %s', (disk) => {
    expect(usesFastForward(compiled(store(disk, '1y')))).toBe(true);
    expect(usesFastForward(compiled(store(disk, '1min')))).toBe(false);
  });

  it('has the latencies of a full simulation', () => {
    const text = `name: store\n${store('bandwidth: 1MB/s', '15min', 'valueSize: 20kB')}`;
    const [fast, full] = [fastForwarded(text), runText(text, 1, { skip: false })];
    expect(extrapolatedShare(fast)).toBeGreaterThan(0.4);
    expectWithin('p50', meanOf([fast], 'latency.users.write.p50'), meanOf([full], 'latency.users.write.p50'), 0.05);
  });

  it('is simulated while its disks are near saturation', () => {
    const users = 'valueSize: 48kB, mix: {write: 100%}, timeout: 10s';
    const run = fastForwarded(`name: store\n${store('bandwidth: 1MB/s', '5min', users)}`);
    expect(Object.keys(run.fastForward?.simulatedBecause ?? {})).toContain('the disks of db were near saturation');
  });
});
