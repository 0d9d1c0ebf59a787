/** A short version of `npm run validate -- intervals`. */
import { describe, expect, it } from 'vitest';
import { coverageOf, fixedRuns, toPrecision } from '../../../bench/intervals/coverage.ts';
import { grayFailure, REPAIRS, singleNode, threeReplicas } from '../../../bench/intervals/systems.ts';

describe('the interval of availability', () => {
  const lognormal = singleNode(3, REPAIRS.lognormal);

  it.each([
    ['one node with lognormal repairs', lognormal, 5],
    ['a gray failure with Pareto lengths', grayFailure(3, REPAIRS.pareto), 5],
    ['failovers whose count only just allows an interval', threeReplicas(1.5, REPAIRS.constant), 5],
    ['failovers with a rare loss of quorum', threeReplicas(10, REPAIRS.exponential), 10],
  ])('covers the true value of %s in nine of ten trials that report it', (_, system, runs) => {
    const { reported, covered } = coverageOf(system, fixedRuns(runs), 150);
    expect(reported).toBeGreaterThan(20);
    expect(covered / reported).toBeGreaterThanOrEqual(0.9);
  });

  it('keeps its coverage when runs are added until it is narrow', () => {
    const { reported, covered, medianNines } = coverageOf(lognormal, toPrecision(0.3, 200), 30);
    expect(reported).toBeGreaterThan(25);
    expect(covered / reported).toBeGreaterThanOrEqual(0.9);
    expect(medianNines).toBeLessThanOrEqual(0.3);
  });
});
