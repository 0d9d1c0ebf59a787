/**
 * Every check of `bench/truth/checks`, with fewer trials where they are many: tolerances grow by the root of how many
 * fewer. `npm run validate:truth` runs them in full.
 */
import { describe, expect, it } from 'vitest';
import { allChecks } from '../../../bench/truth/checks/all-checks.ts';
import { verdict } from '../../../bench/truth/verdict.ts';
import { breadth } from '../../full.ts';

/** Slow checks that differ only in a parameter from one that CI runs. */
const ONLY_IN_FULL = [
  'availability/rare-2-of-3-0.0001',
  'availability/rare-3-of-5-0.001',
  'availability/three-of-five',
  'quorums/freshness-disk',
  'raft/wan-elections-0-dead',
];
const checks = breadth({ ci: allChecks.filter(({ name }) => !ONLY_IN_FULL.includes(name)), full: allChecks });

describe('held against the truth', () => {
  it.each(checks.map((check) => [check.name, check] as const))('%s', (_, check) => {
    const { full, short } = check.trials;
    const simulated = check.simulate(short);
    expect(simulated).toHaveLength(check.figures.length);
    check.figures.forEach((figure, index) => {
      if (figure.needsAllTrials) return;
      const { pass, off, allowed } = verdict(figure, simulated[index], full / short);
      const { value } = simulated[index];
      expect
        .soft(pass, `${figure.quantity}: ${value}, expected ${figure.expected}, off ${off} of ${allowed}`)
        .toBe(true);
    });
  });

  it('names each check once', () => {
    const names = allChecks.map(({ name }) => name);
    expect(new Set(names).size).toBe(names.length);
    expect(names).toEqual(expect.arrayContaining(ONLY_IN_FULL));
  });
});
