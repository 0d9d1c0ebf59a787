/** Downtime by phase of repair adds up to the time that was waited. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { metricsOf } from '../../../../src/engine/measure/metrics.ts';
import { summarize } from '../../../../src/engine/measure/summarize.ts';
import { breadth } from '../../../full.ts';
import { run, scenario } from './repaired-store.ts';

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
          const runs = [run(scenario(faults.join(', '), `repair: ${repair}`, '4h'), seed)];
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
      { numRuns: breadth({ ci: 4, full: 12 }), seed: 19 },
    );
    expect(waited).toBeGreaterThan(1800);
  });
});
