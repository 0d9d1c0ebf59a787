import { describe, expect, it } from 'vitest';
import { compare } from '../../../bench/estimates/compare.ts';
import { evidenceOf, judge, type Outcome } from '../../../bench/estimates/judge.ts';
import { normalQuantile } from '../../../src/core/maths/normal-quantile.ts';
import { poissonCount } from '../../../src/core/random/poisson-count.ts';
import { randomStream } from '../../../src/core/random/random-stream.ts';

/** A run has 5 faults on average, and each loses a thousandth. Its budget allows 5, which is enough with a chance of 61.6 %. */
const [FAULTS, FAULT_SHARE, CHANCE] = [5, 0.001, 0.616];
const TRUTH = FAULTS * FAULT_SHARE;

const forAllMeasures = <T>(value: T): Record<string, T> => ({
  time: value,
  requests: value,
  objective: value,
  'client a': value,
});

/** `error` and `stated`: the estimator's relative standard error, and the one that its intervals claim. */
function outcome(number: number, { bias = 1, error = 0.1, stated = 0.1, chance = CHANCE } = {}): Outcome {
  const random = randomStream(number, 'made-up');
  const mean = bias * TRUTH * (1 + error * normalQuantile(random()));
  const margin = 1.96 * stated * mean;
  const runs = Array.from({ length: 12 }, () =>
    forAllMeasures([FAULT_SHARE * poissonCount(FAULTS, random), 1] as const),
  );
  const claims = { losses: forAllMeasures({ mean, low: mean - margin, high: mean + margin }), chance };
  return { number, kind: 'compared', ...compare(claims, { budget: TRUTH, runs }, FAULT_SHARE) };
}

const campaign = (estimator?: Parameters<typeof outcome>[1]): Outcome[] =>
  Array.from({ length: 200 }, (_, number) => outcome(number, estimator));
const failures = (outcomes: readonly Outcome[]): string[] =>
  judge(outcomes).flatMap(({ name, holds }) => (holds ? [] : name));

describe('the judge of estimates', () => {
  it('passes a right estimator, and an exact one despite the noise of the reference', () => {
    expect(failures(campaign())).toEqual([]);
    expect(failures(campaign({ error: 0, stated: 0 }))).toEqual([]);
  });

  it.each([
    ['client: mean error', { bias: 0.9 }],
    ['time: mean error', { bias: 1.1 }],
    ['objective: coverage', { error: 0.2, stated: 0.02 }],
    ['chances of 50 to 90 %', { chance: 0.75 }],
  ])('fails "%s" for an estimator with %o', (criterion, estimator) => {
    expect(failures(campaign(estimator))).toContain(criterion);
  });

  it.each([0, 0.15, 7])('fails if one scenario has %f times its loss', (bias) => {
    const planted = campaign().with(3, outcome(3, { bias }));
    expect(evidenceOf(planted, campaign())).toEqual(['a factor of two outside', 'scenario 3']);
  });

  it('fails for a crash, which is no evidence of a planted error', () => {
    const crashed = campaign().with(0, { number: 0, kind: 'failed', reason: 'TypeError' });
    expect(failures(crashed)).toEqual(['crashed or timed out']);
    expect(evidenceOf(crashed, campaign())).toEqual([]);
  });

  it('fails an estimator that refuses everything', () => {
    expect(failures([{ number: 1, kind: 'refused', reason: 'no' }])).toEqual(
      expect.arrayContaining(['refused', 'time: coverage']),
    );
  });

  it.each([
    [0, 'unresolved'],
    [1e-4, 'unresolved'],
    [1e-2, 'far'],
  ])('judges a loss of %f as %s if the reference has seen none', (mean, verdict) => {
    const claims = { losses: { time: { mean, low: mean, high: mean } }, chance: undefined };
    const runs = new Array(10).fill({ time: [0, 1] });
    expect(compare(claims, { budget: 0.01, runs }, FAULT_SHARE).comparisons[0].verdict).toBe(verdict);
  });
});
