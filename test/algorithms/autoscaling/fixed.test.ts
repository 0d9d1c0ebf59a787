import { expect, it } from 'vitest';
import { fixed } from '../../../src/algorithms/autoscaling/fixed.ts';
import { observed } from './observations.ts';

it.each([0, 1])('keeps its three instances at a utilization of %d', (use) => {
  expect(fixed.create({}, { min: 1, max: 10 }).decide(observed([use, use, use])).replicas).toBe(3);
});
