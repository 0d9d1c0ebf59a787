/**
 * The checks of `bench/validation/checks`, with fewer trials where they are many: tolerances grow by the root of how many
 * fewer. `npm run validate -- references` runs them in full.
 *
 * @overBudget Each of about a hundred checks needs the trials that its tolerance assumes.
 */
import { describe, expect, it } from 'vitest';
import { allChecks } from '../../../bench/validation/checks/all-checks.ts';
import { isInformative, verdict } from '../../../bench/validation/verdict.ts';

/** Slow checks of a mechanism that another check here has too. */
const LEFT_TO_VALIDATE = [
  'alerts/silent-machine',
  'availability/three-of-five',
  'caches/che',
  'connections/separate',
  'connections/shared',
  'quorums/freshness-disk',
  'raft/wan-elections-0-dead',
];
const checks = allChecks.filter(({ name, trials }) => trials.short > 0 && !LEFT_TO_VALIDATE.includes(name));

describe('reference values', () => {
  it.each(checks.map((check) => [check.name, check] as const))('%s', (_, check) => {
    const { full, short } = check.trials;
    const simulated = check.simulate(short);
    expect(simulated).toHaveLength(check.figures.length);
    check.figures.forEach((figure, index) => {
      const { outcome, off, allowed } = verdict(figure, simulated[index], full / short);
      const { value } = simulated[index];
      expect
        .soft(outcome, `${figure.quantity}: ${value}, expected ${figure.expected}, off ${off} of ${allowed}`)
        .not.toBe('new miss');
    });
    const informative = check.figures.some((figure, i) =>
      isInformative(figure, simulated[i].standardError, full / short),
    );
    expect(informative, `with ${short} trials, no row excludes the null model: ${check.nullModel}`).toBe(true);
  });

  it('names each check once', () => {
    const names = allChecks.map(({ name }) => name);
    expect(new Set(names).size).toBe(names.length);
    expect(names).toEqual(expect.arrayContaining(LEFT_TO_VALIDATE));
  });
});
