import { expect, it } from 'vitest';
import { renderSummary } from '../../../src/report/text/summary.ts';
import { assembleResult } from '../../../src/simulation/assemble-result.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { scenarioOf } from '../../engine/service-runtime/control-plane/clusters.ts';

it('the table of losses names faults, lists a shared incident for both services, and calls no probe a zone', () => {
  const scenario = scenarioOf(`
duration: 2min
topology: {zones: [a]}
services: {shop: {kind: pool, instances: 1, serviceTime: 1ms}, mail: {kind: pool, instances: 1, serviceTime: 1ms}}
clients: {buy: {kind: probe, target: shop, every: 2s}, send: {kind: probe, target: mail, every: 2s}}
faults: [{name: power, outage: zone a, at: 10s, for: 30s}, {pause: shop-1, at: 80s, for: 20s}]`);
  const run = runScenario(scenario, 1, { timeline: true });
  if (run === undefined) throw new Error('the run was interrupted');
  const context = { version: '', interrupted: false, text: '', overrides: [] };
  const result = assembleResult(scenario, [{ result: run, wallSeconds: 0 }], context);
  const text = renderSummary(result, { color: false, width: 200 });
  expect(text).toMatch(/shop: too few replicas +power, pause of shop-1 .*\n +mail: too few replicas +power /);
  expect(text).toContain('the mean over the 2 pairs of probe and zone');
  expect(run.incidents.map(({ trigger }) => trigger)).toEqual(['power', 'pause of shop-1']);
  expect(run.timeline?.faults[0].description).toBe('power: outage of zone a');
});
