/** Where the servers of a pool start and stop, and the age of those that exist when the run starts. */
import { describe, expect, it } from 'vitest';
import { SECOND } from '../../../src/core/time.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { type Run, runOf, scenarioOf } from '../../engine/service-runtime/control-plane/clusters.ts';

const ZONES = 'topology: {zones: {a: {nodes: 6}, b: {nodes: 6}, c: {nodes: 6}}}';

/** Servers by failure domain at the end of the run. */
function countBy(domain: 'region' | 'zone' | 'rack', { pools: [pool], scenario }: Run): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const [machine, node] of pool.replicas().entries()) {
    const name = scenario.topology.nodes[node][domain];
    if (pool.wanted(machine)) counts[name] = (counts[name] ?? 0) + 1;
  }
  return counts;
}

const poolOn = (topology: string, keys: string, rest = 'duration: 1s'): Run =>
  runOf(`${topology}\nservices: {web: {kind: pool, serviceTime: 5ms, ${keys}}}\n${rest}`);

describe('placement', () => {
  it('spreads initial servers over regions, then zones, then racks', () => {
    const racks = '{racks: {r1: {nodes: 4}, r2: {nodes: 4}}}';
    const regions = `{eu: {zones: {a: ${racks}, b: ${racks}}}, us: {zones: {c: ${racks}}}}`;
    const run = poolOn(`topology: {regions: ${regions}}`, 'initial: 8');
    expect(countBy('region', run)).toEqual({ eu: 4, us: 4 });
    expect(Object.values(countBy('rack', run))).toEqual([1, 1, 1, 1, 2, 2]);
  });

  it('does not depend on the order of zones or nodes in the file', () => {
    const reversed = 'topology: {zones: {c: {nodes: 6}, b: {nodes: 6}, a: {nodes: 6}}}';
    for (const run of [
      poolOn(ZONES, 'initial: 4'),
      poolOn(reversed, 'initial: 4'),
      poolOn(ZONES, 'initial: 4, nodes: [zone c, zone a, zone b]'),
    ]) {
      expect(countBy('zone', run)).toEqual({ a: 2, b: 1, c: 1 });
    }
  });

  it('takes the machines of one rack in the order of `nodes`, whatever their names', () => {
    const [pool] = poolOn('topology: {nodes: 3}', 'initial: 1, nodes: [n3, n1, n2]').pools;
    expect(pool.replicas().filter((_, machine) => pool.wanted(machine))).toEqual([2]);
  });

  it.each([
    [3, 12],
    [18, 6],
  ])('keeps zones even when an autoscaler goes from %i to %i servers', (initial, servers) => {
    const keys = `initial: ${initial}, autoscaler: {scheduled: {plan: '00:00 ${servers}'}}`;
    const each = servers / 3;
    expect(countBy('zone', poolOn(ZONES, keys, 'duration: 5min'))).toEqual({ a: each, b: each, c: each });
  });

  it('starts in the first node pool, wherever its nodes are listed', () => {
    const pools = '[{name: own, nodes: [zone b, zone c]}, {name: rented, nodes: zone a}]';
    const run = poolOn(ZONES, `autoscaler: horizontal, scaling: {min: 4, pools: ${pools}}`);
    expect(countBy('zone', run)).toEqual({ b: 2, c: 2 });
  });

  it('spreads the replacements for a lost zone over the other zones', () => {
    const run = poolOn(ZONES, 'initial: 6', 'duration: 10min\nfaults: [{outage: zone a, at: 0s, for: 1h}]');
    expect(countBy('zone', run)).toEqual({ b: 3, c: 3 });
  });

  it.each(['strategy: {canary: {steps: [{share: 17%, for: 1h}]}}', 'batch: 3, pause: 1h'])(
    'spreads the first servers of a release (%s)',
    (release) => {
      const run = poolOn(ZONES, `releases: [{at: 1s, ${release}}]`, 'duration: 1min');
      const started = run.of('instance').filter(({ change, time }) => change === 'started' && time > 0);
      expect(started.map(({ node }) => run.scenario.topology.nodes[node].zone).sort()).toEqual(['a', 'b', 'c']);
    },
  );
});

describe('servers that exist when the run starts', () => {
  it('are ready, warm and known to callers from the first request on', () => {
    const slow = 'startUp: {readiness: 1min, length: 1min, slowdown: 50}, slowStart: {window: 1min}';
    const run = runOf(`
duration: 5s
warmup: 0s
topology: {nodes: 4}
services:
  web: {kind: pool, nodes: n1..n2, serviceTime: 5ms, calls: [{target: api}], ${slow}}
  api: {kind: pool, nodes: n3..n4, serviceTime: 5ms, ${slow}}
clients: {users: {target: web, arrivals: {constant: 20/s}, timeout: 50ms, retry: none}}`);
    expect(run.answered()).toBe(1);
  });

  it('are protected by the limits of an early release', () => {
    const { changes } = runScenario(
      scenarioOf(`
duration: 12min
topology: {nodes: 4}
services:
  web: {kind: pool, serviceTime: 5ms, releases: [{at: 0s, minReady: 2min, strategy: {rolling: {surge: 0, unavailable: 1}}}]}
clients: {users: {target: web, arrivals: {constant: 2/s}, retry: none}}`),
      1,
    );
    expect(changes?.['web.release-1']).toMatchObject({
      outcome: 'done',
      seconds: expect.closeTo(4 * 121, 2),
      lostRequests: 0,
    });
  });

  it('count in the metric of an autoscaler that has a warm-up time', () => {
    const run = poolOn(
      'topology: {nodes: 4, node: {cores: 1}}',
      'initial: 2, autoscaler: {step-scaling: {warmup: 1h}}',
      'duration: 3min\nclients: {users: {target: web, arrivals: {constant: 320/s}}}',
    );
    expect(run.of('scaling')[0]).toMatchObject({ from: 2, to: 3 });
    expect(run.of('scaling')[0].time).toBeLessThan(180 * SECOND);
  });
});
