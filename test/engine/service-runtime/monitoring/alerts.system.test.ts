/** Alerts on whole simulations: each figure that a threshold can be set on, and what skipping calendar leaves as it is. */
import { describe, expect, it } from 'vitest';
import { MONITORED_METRICS } from '../../../../src/algorithms/alerting/monitored-metrics.ts';
import { toSeconds } from '../../../../src/core/time.ts';
import type { RunResult } from '../../../../src/engine/measure/result.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';

interface Watched {
  readonly result: RunResult;
  /** `alert machine? change`, and when. */
  readonly changes: readonly (readonly [what: string, seconds: number])[];
}

function watch(text: string, seed = 1, skip = true): Watched {
  const parsed = parseScenario({ name: 'test', text, sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  const changes: [string, number][] = [];
  const result = runScenario(parsed.scenario, seed, {
    skip,
    watch: (trace) =>
      trace.subscribe('alert', ({ alert, change, nodes = [], time }) =>
        changes.push([[alert, ...nodes.map((node) => `n${node + 1}`), change].join(' '), toSeconds(time)]),
      ),
  }) as RunResult;
  return { result, changes };
}

describe('thresholds', () => {
  /** Ten seconds too slow for its load, then without two of its servers. */
  const pool = (alerts: string, rate = '100/s'): string => `name: pool
duration: 5min
topology: {nodes: 4, node: {cores: 1}}
services: {web: {kind: pool, serviceTime: 10ms, queue: 1000, balancer: power-of-two}}
clients: {users: {target: web, arrivals: {poisson: ${rate}}, timeout: 1s, retry: {attempts: 1}}}
faults:
  - {slow-cpu: each node, factor: 8, at: 60s, for: 30s}
  - {crash: n1 and n2, at: 3min, for: 1min}
alerts: {${alerts}}
monitoring: {scrapeInterval: 5s, evaluationInterval: 5s}
`;
  const EXPRESSIONS: Readonly<Record<string, readonly [expression: string, from: number, to: number]>> = {
    errors: ['errors > 30%', 61, 75],
    requests: ['requests < 99999/min', 0, 15],
    p50: ['p50 > 300ms', 61, 80],
    p90: ['p90 > 300ms', 61, 80],
    p95: ['p95 > 300ms', 61, 80],
    p99: ['p99 > 300ms', 61, 80],
    p999: ['p999 > 300ms', 61, 80],
    utilization: ['utilization > 90%', 61, 80],
    queue: ['queue > 50', 61, 80],
    ready: ['ready <= 2', 180, 190],
    up: ['up == 0', 180, 190],
  };

  it('can be set on every metric that monitoring has', () => {
    expect(Object.keys(EXPRESSIONS)).toEqual([...MONITORED_METRICS.keys()]);
    const alerts = Object.entries(EXPRESSIONS).map(([name, [expr]]) => `${name}: {expr: ${expr}, window: 10s}`);
    const { changes } = watch(pool(alerts.join(', ')));
    for (const [name, [, from, to]] of Object.entries(EXPRESSIONS)) {
      const [, at] = changes.find(([what]) => what.startsWith(`${name} `)) ?? [];
      expect(at, name).toBeGreaterThanOrEqual(from);
      expect(at, name).toBeLessThanOrEqual(to);
    }
    const silent = changes.filter(([what]) => what.startsWith('up ')).map(([what]) => what);
    expect(silent).toEqual(['up n1 firing', 'up n2 firing', 'up n1 resolved', 'up n2 resolved']);
  });

  it('hear of it as much later as their metrics are', () => {
    const text = pool('silent: {expr: up == 0}', '1/s');
    const [[, soon]] = watch(text).changes;
    const [[, late]] = watch(text.replace('evaluationInterval: 5s', 'evaluationInterval: 5s, delay: 20s')).changes;
    expect(late - soon).toBe(20);
  });

  it('leave a machine alone that only pauses for less than a scrape waits', () => {
    const paused = (length: string): string =>
      pool('silent: {expr: up == 0}', '1/s').replace(
        /crash: n1 and n2, at: 3min, for: 1min/,
        `pause: n1, at: 3min, for: ${length}`,
      );
    expect(watch(paused('9s')).changes).toEqual([]);
    expect(watch(paused('40s')).changes.map(([what]) => what)).toEqual(['silent n1 firing', 'silent n1 resolved']);
  });
});

describe('simulated time skipped while idle', () => {
  const STORE = `name: store
duration: 30h
topology: {zones: {a: {nodes: 1}, b: {nodes: 1}, c: {nodes: 1}}}
services: {store: {kind: replicated-store, consensus: raft, options: {heartbeatInterval: 1s, electionTimeout: 4s..8s}}}
clients: {probes: {kind: probe, target: store, every: 20s, timeout: 1s}}
faults:
  - {crash: n1 and n2, at: 4h, for: 10min}
  - {crash: n3, at: 12h, for: 3h}
  - {partition: [zone c, rest], at: 20h, for: 15min}
alerts:
  budget: sre-workbook
  failing: {expr: errors > 5%, for: 5min, keepFiringFor: 1h}
  silent: {expr: up == 0, for: 2h, severity: ticket}
`;

  it('moves no alert by more than an evaluation', () => {
    const [skipped, simulated] = [true, false].map((skip) => watch(STORE, 1, skip));
    expect(skipped.result.skippedSeconds).toBeGreaterThan(0.9 * 30 * 3600);
    expect(simulated.changes.length).toBeGreaterThan(10);
    expect(skipped.changes.map(([what]) => what)).toEqual(simulated.changes.map(([what]) => what));
    skipped.changes.forEach(([what, at], i) => {
      expect(Math.abs(at - simulated.changes[i][1]), what).toBeLessThanOrEqual(15);
    });
    expect(skipped.result.alerts?.pages.judged).toMatchObject({ justified: 2, incidents: 2, noticed: 2 });
  });
});
