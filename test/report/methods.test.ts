import { expect, it } from 'vitest';
import { comparisonMethods, resultMethods } from '../../src/report/methods.ts';
import { resultOfText, scenarioOf } from '../simulation/run-text.ts';
import { around, compare } from './comparison/invented-runs.ts';

const withWarmup = (warmup: string): string => `
name: Pool
duration: 1s
warmup: ${warmup}
topology: {nodes: 1}
services: {web: {kind: pool, serviceTime: 1ms}}
clients: {users: {target: web, arrivals: {poisson: 5/s}}}
`;

const ofVariants = (...warmups: string[]): string =>
  comparisonMethods(compare([around(1), around(2)], { scenarios: warmups.map(withWarmup).map(scenarioOf) }));

it('states the warm-up of a run', () => {
  expect(resultMethods(resultOfText(withWarmup('2s')))).toContain('after a warm-up of 2 s.');
  expect(resultMethods(resultOfText(withWarmup('0s')))).toContain('There was no warm-up.');
});

it('states the warm-up of a comparison, unless it is varied or was not stored', () => {
  expect(ofVariants('2s', '2s')).toContain('after a warm-up of 2 s.');
  expect(ofVariants('2s', '3s')).not.toContain('warm-up');
  expect(comparisonMethods(compare([around(1), around(2)]))).not.toContain('warm-up');
});
