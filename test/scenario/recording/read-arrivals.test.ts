import { describe, expect, it } from 'vitest';
import { readText } from './read-text.ts';

const SHORT = { duration: '10min' };

describe('a recording and the runPeriod', () => {
  it('warns of rows after the end of the run, but not of one that closes it', () => {
    expect(readText('0,100\n600,0\n', '{rates: x.csv}', SHORT)).toMatchObject({ problems: [], warnings: [] });
    expect(readText('0,100\n601,0\n', '{rates: x.csv}', SHORT).warnings).toEqual([
      'x.csv:2:1: this row is after the end of the run (10 min): it never happens',
    ]);
    expect(readText('time,rate\n0,100\n300000,800\n600000,100\n', '{rates: x.csv}', SHORT).warnings).toEqual([
      'x.csv:3:1: this row and all below lie after the end of the run (10 min): they never happen',
    ]);
  });

  it('does not warn where a part is asked for', () => {
    expect(readText('0,100\n6000,0\n', '{rates: {file: x.csv, start: 0s}}', SHORT).warnings).toEqual([]);
  });

  it.each([
    ['1000\n2000\n', '{timestamps: x.csv}', 'it begins 16 min 40 s after the start, and the run ends at 10 min'],
    ['600\n', '{timestamps: x.csv}', 'it begins 10 min after the start, and the run ends at 10 min'],
    ['0,0\n60,0\n', '{rates: x.csv}', 'all of its rates are 0'],
    ['0,0\n600,5\n', '{rates: x.csv}', 'it begins 10 min after the start, and the run ends at 10 min'],
    ['1\n2\n', '{timestamps: {file: x.csv, start: 1h}}', 'it ends before the start'],
    ['1\n2\n', '{timestamps: {file: x.csv, share: 0%}}', 'nothing is left of it'],
  ])('%j gives no load, which is an error', (text, arrivals, why) => {
    const { problems } = readText(text, arrivals, SHORT);
    expect(problems).toHaveLength(1);
    expect(problems[0]).toContain(`x.csv gives no load: ${why} = `);
  });
});
