import { describe, expect, it } from 'vitest';
import type { Figure, Tolerance } from '../../../bench/validation/check.ts';
import { exitCodeOf, verdict } from '../../../bench/validation/verdict.ts';

const within = (value: number, tolerance: Tolerance, fewer?: number, standardError?: number): boolean =>
  verdict({ quantity: 'x', expected: 200, nullValue: 0, tolerance }, { value, standardError }, fewer).pass;

describe('verdict', () => {
  it('takes relative tolerances of the expected value', () => {
    expect(within(204, { kind: 'relative', by: 0.02 })).toBe(true);
    expect(within(204.01, { kind: 'relative', by: 0.02 })).toBe(false);
    expect(within(195.9, { kind: 'relative', by: 0.02 })).toBe(false);
  });

  it('takes absolute tolerances in the unit of the metric', () => {
    expect(within(203, { kind: 'absolute', by: 3 })).toBe(true);
    expect(within(196.9, { kind: 'absolute', by: 3 })).toBe(false);
  });

  it('takes bands as shares of the expected value, each side by itself', () => {
    const band = { kind: 'band', below: 0.01, above: 0.06 } as const;
    expect([197.9, 198, 200, 212, 212.1].map((value) => within(value, band))).toEqual([false, true, true, true, false]);
    expect(within(196, band, 4)).toBe(true);
    expect(within(195.9, band, 4)).toBe(false);
  });

  it('takes tolerances in standard errors, which must be stated', () => {
    expect(within(206, { kind: 'sigma', by: 3 }, 1, 2)).toBe(true);
    expect(within(206.1, { kind: 'sigma', by: 3 }, 1, 2)).toBe(false);
    expect(() => within(200, { kind: 'sigma', by: 3 })).toThrow('standard error');
  });

  it('takes distances below a limit, however few the trials', () => {
    const distance = (value: number) =>
      verdict(
        { quantity: 'distance', expected: 0, nullValue: 1, tolerance: { kind: 'below', by: 0.21 } },
        { value },
        100,
      ).pass;
    expect(distance(0.2)).toBe(true);
    expect([0.21, 0.22].map(distance)).toEqual([false, false]);
  });

  it('is wider by the root of how many fewer trials there were, but not in standard errors', () => {
    expect(within(208, { kind: 'relative', by: 0.02 }, 4)).toBe(true);
    expect(within(208.1, { kind: 'relative', by: 0.02 }, 4)).toBe(false);
    expect(within(206.1, { kind: 'sigma', by: 3 }, 4, 2)).toBe(false);
  });

  it('fails what is not a number', () => {
    expect(within(Number.NaN, { kind: 'relative', by: 1 })).toBe(false);
  });
});

const row = (expected: number, nullValue: number, tolerance: Tolerance): Figure => ({
  quantity: 'x',
  expected,
  nullValue,
  tolerance,
});

describe('a tolerance that is too wide', () => {
  it.each<[string, Figure, number?]>([
    ['includes 0', row(0.000592, 0, { kind: 'absolute', by: 0.008 })],
    ['includes 0, whatever the null value', row(0.1, 5, { kind: 'absolute', by: 0.1 })],
    ['includes the null value', row(38.7, 40.1, { kind: 'relative', by: 0.04 })],
    ['reaches more than half way to it', row(10, 12, { kind: 'absolute', by: 1.1 })],
    ['does so on one side of a band', row(10, 12, { kind: 'band', below: 0, above: 0.11 })],
    ['does so by the standard error that was measured', row(10, 12, { kind: 'sigma', by: 3 }), 0.4],
    ['is exact, but the null model gives the same', row(1, 1, { kind: 'absolute', by: 0 })],
    ['is a limit above the null value', row(0, 7, { kind: 'below', by: 19 })],
    ['is a limit at the null value, where chance decides', row(0, 1, { kind: 'below', by: 1 })],
  ])('%s', (_, figure, standardError) => {
    const judged = verdict(figure, { value: figure.expected, standardError });
    expect([judged.outcome, exitCodeOf([judged])]).toEqual(['uninformative', 2]);
  });

  it('is not one that stops short of half way', () => {
    expect(verdict(row(10, 12, { kind: 'absolute', by: 0.9 }), { value: 10 }).outcome).toBe('pass');
    expect(verdict(row(10, 12, { kind: 'band', below: 0.4, above: 0 }), { value: 10 }).outcome).toBe('pass');
  });

  it('is not a limit at the null value that must be undercut by three standard errors', () => {
    const ratio = (value: number) =>
      verdict(row(0, 1, { kind: 'below', by: 1 }), { value, standardError: 0.01 }).outcome;
    expect([0.96, 0.98].map(ratio)).toEqual(['pass', 'new miss']);
  });

  it('does not hide a miss', () => {
    expect(verdict(row(1, 0, { kind: 'absolute', by: 2 }), { value: 4 }).outcome).toBe('new miss');
  });
});

describe('a known miss', () => {
  const figure = { ...row(100, 0, { kind: 'absolute', by: 2 }), knownMiss: { value: 110, reason: 'why' } };

  it.each([
    [110, 'known miss', 0],
    [104, 'known miss', 0],
    [112, 'known miss', 0],
    [112.1, 'new miss', 1],
    [95, 'new miss', 1],
    [Number.NaN, 'new miss', 1],
  ])('at %d is a %s, with exit code %d', (value, outcome, code) => {
    const judged = verdict(figure, { value });
    expect([judged.pass, judged.outcome, exitCodeOf([judged])]).toEqual([false, outcome, code]);
  });
});
