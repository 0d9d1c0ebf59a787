/** The short version of `npm run validate -- references fast-forward/agreement`. */
import { describe, expect, it } from 'vitest';
import {
  compareRuns,
  extrapolatedShare,
  runPairs,
  scenarioOf,
} from '../../../../bench/validation/fast-forward/agreement.ts';
import { drawSystem } from '../../../../bench/validation/fast-forward/draw-system.ts';
import { breadth } from '../../../full.ts';

const SYSTEMS = breadth({ ci: [5], full: [1, 5] });

describe('a fast-forward of a random multi-tier system', () => {
  it.each(SYSTEMS)('agrees with the full simulation of system %i', (number) => {
    const pairs = runPairs(scenarioOf(drawSystem(number, { minutes: 120, rate: 20 })), 3);
    expect(pairs.fast.flatMap(({ violations }) => violations)).toEqual([]);
    expect(extrapolatedShare(pairs.fast)).toBeGreaterThan(0.6);
    expect(compareRuns(pairs).filter(({ agrees }) => !agrees)).toEqual([]);
  });
});
