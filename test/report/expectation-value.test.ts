import { expect, it } from 'vitest';
import { columnFormat } from '../../src/report/comparison/column-format.ts';
import { formatMetric } from '../../src/report/expectation-value.ts';

it('shows an expectation in the unit of its bound', () => {
  expect(formatMetric('availability.time >= 99.999%', 0.999_991_2)).toBe('99.99912 %');
  expect(formatMetric('failover.p99 < 4s', 2.3141)).toBe('2.31 s');
  expect(formatMetric('violations == 0', 0)).toBe('0');
  expect(formatMetric('load.store.jain >= 0.9', 0.912_345_67)).toBe('0.912346');
  expect(formatMetric('failover.p99 < 4s', null)).toBe('not measured');
});

it.each([
  ['downtime.seconds < 15s', 14.996, 15, '14.996 s'],
  ['downtime.seconds < 2min', 119.7, 120, '119.7 s'],
  ['downtime.seconds >= 125s', 125, 125, '125 s'],
  ['latency.users.call.p99 < 200ms', 0.200_04, 0.2, '200.04 ms'],
  ['availability.time > 99.77%', 0.997_74, 0.9977, '99.774 %'],
  ['stores.db.staleReads == 0%', 0.000_02, 0, '0.002 %'],
  ['errors < 20000000', 20_000_001, 20_000_000, '20,000,001'],
])('does not round the value of %s onto or across its limit', (expression, value, limit, text) => {
  expect(formatMetric(expression, value, limit)).toBe(text);
});

it('keeps the values of a comparison on their side of its goal', () => {
  const values = [14.996, 15.004, 20].map((mean) => ({ mean, ci95: null, runs: 1 }));
  expect(values.map(columnFormat('seconds', values, [15]).mean)).toEqual(['14.996 s', '15.004 s', '20 s']);
});
