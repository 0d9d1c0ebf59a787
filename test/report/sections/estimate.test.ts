import { expect, it } from 'vitest';
import { classNotes, classTable, shareText } from '../../../src/report/sections/estimate.ts';
import { TERMINAL } from '../../../src/report/table.ts';

it('shows a stored estimate of version 0.3.0 without its negative overlap, and with a row for steady time', () => {
  const row = (name: string, seconds: number) => ({
    name,
    perYear: 1,
    lengthSeconds: 60,
    downSeconds: seconds,
    downtimeSecondsPerYear: seconds,
  });
  const stored = {
    measure: 'time',
    classes: [row('crash', 30), row('2 at once', -3)],
    steady: { downtimeSecondsPerYear: 10 },
  };
  expect(
    classTable(stored as never, TERMINAL).rows.map((cells) =>
      [cells[0], ...cells.slice(-2)].join('|').replace(/\s/g, ' '),
    ),
  ).toEqual(['1. crash|30 s|75 %', 'steady time, between incidents|—|25 %', '2. 2 at once|0 s|0 %']);
});

it('rounds away the error of a sum of shares', () => {
  expect([1 - Number.EPSILON / 2, 0.0004].map(shareText)).toEqual(['100 %', '< 0.1 %']);
});

it.each([
  [1, 'One class was simulated with a part of the load'],
  [2, '2 classes were simulated with a part of the load'],
])('counts %i reduced classes in a sentence', (count, sentence) => {
  const classes = Array.from({ length: count }, () => ({ loadShare: 0.1 }));
  const estimate = { classes, steady: { requests: 100 }, leftOut: [] };
  expect(classNotes(estimate as never, TERMINAL).join(' ')).toContain(sentence);
});
