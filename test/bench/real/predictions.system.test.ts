/** The simulator against the committed measurements of real programs. Starts none of them. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { GROUPS } from '../../../bench/real/groups.ts';
import { renderPages } from '../../../bench/real/pages.ts';
import { predict } from '../../../bench/real/predict.ts';
import { isHit, readComparisons } from '../../../bench/real/score.ts';
import { breadth } from '../../full.ts';

const UPDATE = 'npm run validate:real -- --predict updates it';
const comparisons = readComparisons();

describe('predictions of real programs', () => {
  it('count as hits within 20 % of the mean or within the range', () => {
    expect([79, 80, 120, 121].map((value) => isHit(value, [99, 101]))).toEqual([false, true, true, false]);
    expect([0.9, 1, 5, 5.1].map((value) => isHit(value, [1, 1, 1, 5]))).toEqual([false, true, true, false]);
  });

  it('are compared for every experiment', () => {
    const ids = GROUPS.flatMap(({ experiments }) => experiments.map(({ id }) => id));
    expect(comparisons.map(({ id }) => id)).toEqual(ids);
  });

  // Four standard errors, and one request or write for a value that did not vary.
  it.each(comparisons)('are still those of the simulator: $id', (comparison) => {
    const { current, unit } = comparison;
    const { mean, runs } = predict(comparison, breadth({ ci: 2, full: 20 }));
    const error = current.deviation * Math.sqrt(1 / runs + 1 / current.runs);
    expect(Math.abs(mean - current.mean), UPDATE).toBeLessThanOrEqual(4 * error + (unit === 's' ? 0.1 : 1));
  });

  it('are those that the manual shows', () => {
    for (const [path, text] of renderPages(comparisons)) expect(readFileSync(path, 'utf8'), UPDATE).toBe(text);
  });
});
