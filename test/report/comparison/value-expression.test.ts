import { parse, View } from 'vega';
import { expect, it } from 'vitest';
import { tickExpression, ticksExpression, valueExpression } from '../../../src/report/comparison/templates/parts.ts';
import { formatFigure } from '../../../src/report/format.ts';

const evaluate = (expression: string): unknown =>
  new View(parse({ signals: [{ name: 'text', update: expression }] })).run().signal('text');

it.each([
  ['bytes', [0, 1, 1023, 1023.6, 1500, 1_500_000, 1024 ** 3, 7.5e12]],
  ['seconds', [0, 0.000_25, 0.0421, 1.5, 90]],
] as const)('charts write %s as tables do', (unit, values) => {
  for (const value of values)
    expect(evaluate(valueExpression(`${value}`, `'${unit}'`))).toBe(formatFigure(unit, value));
});

it('ticks of sizes are as round as they lie', () => {
  const tick = (value: number) => evaluate(tickExpression("'bytes'").replaceAll('datum.value', `${value}`));
  expect([0, 500, 5e6, 2.5e9].map(tick)).toEqual(['0 B', '500 B', '5 MB', '2.5 GB']);
});

it('a clamped axis has no tick outside its domain', () => {
  const ticks = evaluate(ticksExpression("'seconds'", '[-192, 32148]', false, true)) as number[];
  expect(ticks.map((seconds) => Math.abs(seconds) / 3600)).toEqual([0, 2, 4, 6, 8]);
});
