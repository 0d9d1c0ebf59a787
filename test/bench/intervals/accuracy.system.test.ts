/** A short version of `npm run validate -- intervals estimates`. */

import { describe, expect, it } from 'vitest';
import { accuracyOf } from '../../../bench/intervals/accuracy.ts';
import { ESTIMATED_SYSTEMS } from '../../../bench/intervals/estimated-systems.ts';
import { breadth } from '../../full.ts';

describe('the estimates of the simulator', () => {
  it.each([
    ['path-probe', 2],
    ['small-client', 6],
    ['rare-errors', 2],
    ['external-outages', 2],
    ['bad-releases', 2],
    ['bad-configs', 2],
  ] as const)('have no bias beyond chance for %s, and their intervals cover the true value', (name, trials) => {
    const system = ESTIMATED_SYSTEMS[name]();
    const { bias, standardError, reported, covered } = accuracyOf(system, breadth({ ci: trials, full: system.trials }));
    expect(Math.abs(bias)).toBeLessThan(3 * standardError);
    expect(reported).toBeGreaterThan(0);
    expect(covered).toBeGreaterThanOrEqual(0.9 * reported);
  });
});
