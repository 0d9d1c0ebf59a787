/**
 * Every check of `bench/truth/checks`, with fewer trials where they are many: tolerances grow by the root of how many
 * fewer. `npm run validate:truth` runs them in full.
 */
import { describe, expect, it } from 'vitest';
import { allChecks } from '../../../bench/truth/checks/all-checks.ts';
import { verdict } from '../../../bench/truth/verdict.ts';

/** The slowest check. It differs from `availability/rare-3-of-5-0.0002` only in the failure rate. */
const ONLY_IN_FULL = 'availability/rare-3-of-5-0.001';
const checks = allChecks.filter(({ name }) => name !== ONLY_IN_FULL);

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
  });
});
