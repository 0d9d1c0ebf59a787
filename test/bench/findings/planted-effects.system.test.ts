import { describe, expect, it } from 'vitest';
import { plantedComparison } from '../../../bench/findings/planted-effects.ts';
import { breadth } from '../../full.ts';

const COUNT = breadth({ ci: 1, full: 200 });

const wrongAnswers = (hasEffect: boolean): string[] =>
  Array.from({ length: COUNT }, (_, i) => plantedComparison(i + 1, hasEffect)).flatMap(({ headline, isRight }) =>
    isRight ? [] : headline,
  );

describe('the answers of generated comparisons', () => {
  it('name at least 95 % of the planted effects', () => {
    expect(wrongAnswers(true).slice(0.05 * COUNT)).toEqual([]);
  });

  it('claim an effect in at most 5 % of those without one', () => {
    expect(wrongAnswers(false).slice(0.05 * COUNT)).toEqual([]);
  });
});
