import { expect, it } from 'vitest';
import { columnFormat } from '../../../src/report/comparison/column-format.ts';
import type { Interval, MetricInfo } from '../../../src/simulation/compare/comparison.ts';

const interval = ([mean, half]: readonly number[]): Interval => ({ mean, ci95: [mean - half, mean + half], runs: 5 });

function column(unit: MetricInfo['unit'], ...values: readonly (readonly number[])[]): string[] {
  const intervals = values.map(interval);
  const { mean, margin } = columnFormat(unit, intervals);
  return intervals.map((value) => `${mean(value)} ${margin(value)}`.trimEnd());
}

it('writes a column in one unit, each value rounded to its interval', () => {
  expect(column('seconds', [0.31642, 0.05], [1.1873, 0.17])).toEqual([
    '0.32 s (0.27 to 0.37)',
    '1.19 s (1.02 to 1.36)',
  ]);
  expect(column('seconds', [0.002, 0], [3, 0])).toEqual(['2 ms', '3 s']);
  expect(column('money', [1681.92, 0], [30_274.6, 0])).toEqual(['$1,682', '$30,275']);
});

it('never rounds an availability with a loss to 100 %', () => {
  expect(column('share', [0.999_991_4, 0.000_005], [1, 0])).toEqual(['99.9991 % (99.9986 to 99.9996)', '100 %']);
  expect(column('share', [0.999_99, 0], [0.5, 0])).toEqual(['99.999 %', '50 %']);
});

it('keeps the digits in which paired values differ, however wide their own intervals are', () => {
  const [a, b] = column('seconds', [0.101, 0.05], [0.104, 0.05]);
  expect([a, b].map((text) => text.split(' (')[0])).toEqual(['101 ms', '104 ms']);
});

it('marks a lower bound', () => {
  const value = { ...interval([1, 0]), censored: true } as const;
  expect(columnFormat('seconds', [value]).mean(value)).toBe('≥ 1 s');
});
