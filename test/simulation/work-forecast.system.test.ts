import { describe, expect, it } from 'vitest';
import { scenarioOf } from '../../bench/validation/fast-forward/agreement.ts';
import { drawSystem } from '../../bench/validation/fast-forward/draw-system.ts';
import type { RunResult } from '../../src/engine/measure/result.ts';
import type { Scenario } from '../../src/scenario/scenario.ts';
import { type RunOptions, runScenario } from '../../src/simulation/run-scenario.ts';
import { breadth } from '../full.ts';

/** The prediction is taken when this share of a run's events is done. A real pilot is longer than these whole runs. */
const PILOT = 0.1;

function expectWithinThree(scenario: Scenario, options: RunOptions = {}): RunResult {
  const predictions: { readonly events: number; readonly total: number }[] = [];
  let kernel = { events: 0 };
  const result = runScenario(scenario, 1, {
    ...options,
    watch(_, watched) {
      kernel = watched;
    },
    onProgress: (_, work) => predictions.push({ events: kernel.events, total: kernel.events / work }) > 0,
  }) as RunResult;
  const { total = Number.NaN } = predictions.find(({ events }) => events >= PILOT * result.events) ?? {};
  expect(total / result.events).toBeGreaterThan(1 / 3);
  expect(total / result.events).toBeLessThan(3);
  return result;
}

describe('the predicted events of a run are within a factor of three', () => {
  const faults = [{ crash: 'each node', mtbf: { exponential: '2d' }, repair: '10min' }];

  it.each(breadth({ ci: [1, 7], full: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12] }))(
    'for generated system %i',
    (number) => {
      const system = drawSystem(number, { minutes: 360, rate: 1 });
      expectWithinThree(scenarioOf({ ...system, jobs: undefined, faults }), { fastForward: 'always' });
    },
  );

  it('for a store whose idle time is skipped', () => {
    const services = { db: { kind: 'replicated-store', consensus: 'raft', instances: 3 } };
    const clients = { probes: { kind: 'probe', target: 'db', every: '10s' } };
    expectWithinThree(scenarioOf({ name: 'store', duration: '20d', services, clients, faults }));
  });

  const pool = (duration: string, arrivals: object): Scenario =>
    scenarioOf({
      name: 'pool',
      duration,
      services: { web: { kind: 'pool', instances: 1, node: { cores: 1 }, serviceTime: '950ms' } },
      clients: { users: { target: 'web', arrivals, timeout: '10min', retry: 'none' } },
    });

  it('for a service that is too busy to be extrapolated', () => {
    expectWithinThree(pool('6h', { poisson: '1/s' }), { fastForward: 'always' });
  });

  it('for a full simulation that begins at the lowest load, which it leaves unchanged', () => {
    const scenario = pool('1d', { diurnal: { low: '0.01/s', high: '1/s' } });
    const { fingerprint } = expectWithinThree(scenario, { skip: false });
    expect(fingerprint).toBe(runScenario(scenario, 1, { skip: false })?.fingerprint);
  });
});
