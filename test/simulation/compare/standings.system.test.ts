import { describe, expect, it } from 'vitest';
import { normalQuantile } from '../../../src/core/maths/normal-quantile.ts';
import { randomStream } from '../../../src/core/random/random-stream.ts';
import { standingsOf } from '../../../src/simulation/compare/findings/standings.ts';
import { compare, RATE } from '../../report/comparison/invented-runs.ts';

const choices = (count: number) => ({
  path: 'services.web.balancer',
  values: Array.from({ length: count }, (_, i) => `v${i}`),
});

const placesOf = (rows: readonly (readonly number[])[]): string[] =>
  standingsOf(compare(rows, { axes: [choices(rows.length)] }), 0)[0].order.map(
    ({ variant, place }) => `${variant} ${place}`,
  );

describe('the standings of a comparison', () => {
  it('confirm a gap of several times among many variants, although it varies widely', () => {
    const near = Array.from({ length: 12 }, (_, i) =>
      [1, 1.1, 0.9, 1.05, 0.95].map((each, seed) => each * (1.3 + i / 10 + ((seed * i) % 3) / 100)),
    );
    const places = placesOf([[4, 15, 5, 3.5, 8], [1, 1.1, 0.9, 1.05, 0.95], ...near]);
    expect([places[0], places.at(-1)]).toEqual(['1 best', '0 behind']);
  });

  it('keep a near miss out of a tie at the very same value', () => {
    const none = [0, 0, 0, 0, 0];
    expect(placesOf([[9, 10, 11, 9, 10], none, [1, 0, 0, 0, 1], none])).toEqual([
      '1 tied',
      '3 tied',
      '2 open',
      '0 behind',
    ]);
  });

  it('count times within the resolution of their histograms as a tie', () => {
    expect(
      placesOf([
        [1, 2, 3, 4],
        [1.001, 2.001, 3.0011, 4.001],
      ]),
    ).toEqual(['0 tied', '1 tied']);
  });

  it.each([
    [2, 1],
    [6, 1],
    [14, 1],
    [3, 2],
  ])(
    'of %i equal choices in %i conditions put one behind in about 5 % of the comparisons at most',
    (count, conditions) => {
      const random = randomStream(1, 'standings');
      const axes = [choices(count), ...(conditions > 1 ? [RATE] : [])];
      const trials = 400;
      const base = compare(Array(count * conditions).fill([1]), { axes });
      const wrong = Array.from({ length: trials }, () => {
        const rows = base.variants.map(() => Array.from({ length: 5 }, () => Math.exp(0.5 * normalQuantile(random()))));
        const variants = base.variants.map((variant, i) => ({
          ...variant,
          means: [{ mean: rows[i].reduce((a, b) => a + b) / 5, ci95: null, runs: 5 }],
        }));
        const comparison = { ...base, variants, values: rows.map((row) => row.map((value) => [value])) };
        return standingsOf(comparison, 0).some(({ order }) => order.some(({ place }) => place === 'behind'));
      }).filter(Boolean).length;
      // Two standard errors above 5 %.
      expect(wrong / trials).toBeLessThan(0.072);
    },
  );
});
