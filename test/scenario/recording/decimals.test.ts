import { describe, expect, it } from 'vitest';
import { load, readText } from './read-text.ts';

const rates = (rows: readonly string[], separator: string, reading = '') => {
  const read = load(
    `time${separator}rate\n${rows.map((rate, i) => `${i}${separator}${rate}`).join('\n')}\n`,
    `{rates: {file: x.csv${reading}}}`,
  );
  return read.map((step) => (Array.isArray(step) ? step[1] : step));
};

describe('thousands and decimals', () => {
  it.each([
    ['commas between columns', ',', ['1.250', '"2,500"', '"1,250,000.5"'], [1.25, 2500, 1_250_000.5]],
    ['a German spreadsheet', ';', ['1.250', '2.500,5', '12'], [1250, 2500.5, 12]],
    ['a German spreadsheet, settled late', ';', ['1.250', '1.500', '0,5'], [1250, 1500, 0.5]],
    ['an English one', ';', ['1,250', '2.5', '0.125'], [1250, 2.5, 0.125]],
    ['three decimals throughout', '\t', ['0.125', '1.250', '1234.500'], [0.125, 1.25, 1234.5]],
    ['marks that part thousands anywhere', ';', ["1'250", '1 250', '1\u00a0250', '1_250'], [1250, 1250, 1250, 1250]],
    ['points between two groups', ';', ['1.250.000', '1.250'], [1_250_000, 1250]],
    ['units', ';', ['1.250/min', '0,5/s'], [1250 / 60, 0.5]],
  ])('are distinguished in %s', (_, separator, rows, expected) => {
    expect(rates(rows, separator)).toEqual(expected);
  });

  it('are asked about where nothing tells', () => {
    expect(readText('time;rate\n0;1.250\n10;2.500\n', '{rates: x.csv}').problems).toEqual([
      'x.csv:2:3: "1.250" can be 1250 or 1.25 = {rates: {file: x.csv, decimal: comma}} for 1250, or decimal: point for 1.25',
    ]);
    expect(rates(['1.250', '2.500'], ';', ', decimal: comma')).toEqual([1250, 2500]);
    expect(rates(['1.250', '2.500'], ';', ', decimal: point')).toEqual([1.25, 2.5]);
  });

  it('keep to one mark in a file', () => {
    expect(rates(['1,5', '1.5'], ';')[0]).toMatch(/^x\.csv:3:3: "1\.5" has another mark before its decimals/);
    expect(rates(['"1,25"'], ',')[0]).toMatch(/^x\.csv:2:4: "1,25" has another mark/);
    expect(rates(['"1,25"'], ',', ', decimal: comma')).toEqual([1.25]);
  });
});
