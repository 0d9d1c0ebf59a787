import { expect, it } from 'vitest';
import type { ComparedRun } from '../../../src/simulation/compare/assemble-comparison.ts';
import { availabilitiesOf } from '../../../src/simulation/compare/availability-intervals.ts';
import { scenarioOf } from '../run-text.ts';

const scenario = scenarioOf(`duration: 1h
services: {web: {kind: pool, instances: 3, serviceTime: 1ms}}
clients: {users: {target: web, arrivals: {constant: 1/s}}}
faults: [{crash: each node of web, mtbf: {exponential: 5min}, repair: 1s}]`);

function intervalWith(outcome: 'failed' | 'unknown') {
  const runs = [20, 22, 19, 21].map((lost, i) => ({
    seed: i + 1,
    metrics: {
      'availability.requests': 1 - lost / 3600,
      'availability.requests.attempted': 3600,
      [`availability.requests.${outcome}`]: lost,
    },
  }));
  return availabilitiesOf(scenario, runs as unknown as ComparedRun[])('availability.requests')?.ci95;
}

it('counts a request with an unknown outcome like one that failed', () => {
  expect(intervalWith('failed')).toHaveLength(2);
  expect(intervalWith('unknown')).toEqual(intervalWith('failed'));
});
