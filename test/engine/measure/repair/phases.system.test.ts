/** Downtime by phase of repair adds up to the time that was waited. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { metricsOf } from '../../../../src/engine/measure/metrics.ts';
import type { RunResult } from '../../../../src/engine/measure/result.ts';
import { summarize } from '../../../../src/engine/measure/summarize.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import { scenarioOf } from '../../service-runtime/control-plane/clusters.ts';

const run = (text: string, seed = 1): RunResult => runScenario(scenarioOf(text), seed);

const scenario = (faults: string, more = ''): string => `
duration: 4h
topology: {zones: {a: {nodes: 1}, b: {nodes: 1}, c: {nodes: 1}}}
services: {store: {kind: replicated-store, consensus: raft}}
clients: {probes: {kind: probe, target: store, every: 5s, timeout: 1s}}
controlPlane: swarm
faults: [${faults}]
${more}`;

describe('a repair', () => {
  it('is noticing, deciding and doing: of a machine that is restarted', () => {
    const { repair } = run(scenario('{crash: n1, at: 10min}', 'repair: {dead: {do: restart}}'));
    expect(repair?.actions).toEqual({ restart: { needed: 1, needless: 0 } });
    // Swarm: silent after 10 to 16 s, given up 5 s later.
    expect(repair?.phases.noticing).toBeGreaterThan(10);
    expect(repair?.phases.noticing).toBeLessThan(16.1);
    expect(repair?.phases.deciding).toBeCloseTo(5, 1);
    expect(repair?.phases.doing).toBe(60);
    expect(repair?.unrepaired).toBe(0);
  });

  it('is what a service waits for that has lost its majority, and not while it chooses another leader', () => {
    const people = 'repair: {dead: {when: silent, do: {page: {reacts: 5min, takes: 10min}}}}';
    const lost = run(scenario('{crash: n1 and n2, at: 10min}', people)).repair?.downtime;
    expect(lost?.noticing).toBeGreaterThan(8);
    expect(lost?.deciding).toBeCloseTo(300, 0);
    expect(lost?.doing).toBeGreaterThan(590);
    expect(lost?.otherwise).toBeLessThan(15);
    const led = run(scenario('{crash: leader of store, at: 10min}', people)).repair?.downtime;
    expect(led).toMatchObject({ noticing: 0, deciding: 0, doing: 0 });
  });

  it('was needless where the machine was well', () => {
    const early = 'repair: {dead: {when: silent, do: {page: {reacts: 10min, takes: 10min}}}}';
    const { repair } = run(scenario('{crash: n1, at: 10min, for: 1min}', early));
    expect(repair?.actions).toEqual({ page: { needed: 0, needless: 1 } });
    expect(repair?.timeToRepair.count).toBe(0);
  });
});

describe('over random scenarios', () => {
  const fault = fc.constantFrom(
    '{crash: each node, mtbf: {exponential: 40min}}',
    '{crash: each node, mtbf: {exponential: 40min}, repair: {exponential: 10min}}',
    '{outage: 2 random nodes, every: {exponential: 1h}}',
    '{partition: [zone a, rest], every: {exponential: 1h}, for: 5min}',
    '{pause: leader of store, every: {exponential: 1h}}',
    '{slow-disk: each node, factor: 1000, every: {exponential: 90min}, for: 10min}',
  );
  it('the parts add up, of downtime as of repairs', () => {
    let waited = 0;
    fc.assert(
      fc.property(
        fc.uniqueArray(fault, { minLength: 1, maxLength: 3 }),
        fc.constantFrom('people', 'automatic', '{dead: {when: silent, do: [restart, page], maxBroken: 100%}}'),
        fc.nat(1000),
        (faults, repair, seed) => {
          const runs = [run(scenario(faults.join(', '), `repair: ${repair}`), seed)];
          const metrics = metricsOf(summarize(runs));
          const sum = (...names: string[]): number => names.reduce((all, name) => all + (metrics.get(name) ?? 0), 0);
          const repaired = sum('repair.noticing', 'repair.deciding', 'repair.doing');
          expect(repaired).toBeCloseTo(metrics.get('repair.timeToRepair.mean') ?? 0, 5);
          const downtime = ['noticing', 'deciding', 'doing'].map((phase) => `repair.downtime.${phase}`);
          waited += sum(...downtime);
          expect(sum(...downtime, 'repair.downtime.otherwise')).toBeCloseTo(metrics.get('downtime.seconds') ?? 0, 5);
          for (const { downSeconds, repair: parts } of runs[0].incidents) {
            const { noticing = 0, deciding = 0, doing = 0 } = parts ?? {};
            expect(noticing + deciding + doing).toBeLessThanOrEqual(downSeconds + 1e-6);
          }
        },
      ),
      { numRuns: 12, seed: 19 },
    );
    expect(waited).toBeGreaterThan(1800);
  });
});
