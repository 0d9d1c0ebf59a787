import { describe, expect, it } from 'vitest';
import { dateFromDays, daysFromDate, parseDate } from '../../../src/scenario/files/recording/parse-date.ts';
import { load, readText } from './read-text.ts';

const times = (rows: readonly string[], reading = '') =>
  load(`time\n${rows.join('\n')}\n`, `{timestamps: {file: x.csv${reading}}}`);

describe('recorded times', () => {
  it.each([
    ['Unix times in seconds', ['1772443800', '1772443801.5', '1772443803']],
    ['in milliseconds', ['1772443800000', '1772443801500', '1772443803000']],
    ['in microseconds', ['1772443800000000', '1772443801500000', '1772443803000000']],
    ['in nanoseconds', ['1772443800000000999', '1772443801500000999', '1772443803000000999']],
    ['dates of ISO 8601', ['2026-03-02T09:30:00Z', '2026-03-02T10:30:01.500+01:00', '2026-03-02T04:30:03-0500']],
    ['dates of databases', ['2026-03-02 09:30:00.0000000', '2026-03-02 09:30:01.5 UTC', '2026-03-02 09:30:03+00']],
    ['dates of loggers', ['2026/03/02 09:30:00', '2026/03/02 09:30:01.500', '2026/03/02 09:30:03']],
    [
      'dates in brackets',
      ['[02/Mar/2026:09:30:00 +0000]', '[02/Mar/2026:10:30:01.5 +0100]', '[02/Mar/2026:09:30:03 +0000]'],
    ],
    ['syslog', ['Mar  2 09:30:00', 'Mar  2 09:30:01.5', 'Mar  2 09:30:03']],
    ['German dates', ['02.03.2026 09:30:00', '02.03.2026 09:30:01.5', '02.03.2026 09:30:03']],
    ['digits alone', ['20260302T093000Z', '2026-03-02 09:30:01.5', '20260302T093003Z']],
    ['the time of day', ['09:30:00', '09:30:01.5', '09:30:03']],
  ])('count from the first row: %s', (_, rows) => {
    expect(times(rows)).toEqual([0, 1.5, 3]);
  });

  it.each([
    ['0.5', '2', '1min', [0.5, 2, 60]],
    ['600', '900', '1200', [600, 900, 1200]],
  ])('count from the start where they are no clock: %s', (a, b, c, expected) => {
    expect(times([a, b, c])).toEqual(expected);
  });

  it('have a unit', () => {
    expect(times(['600000000', '601500000'], ', unit: us')).toEqual([600, 601.5]);
    expect(times(['1772443800000', '1772443801000'], ', unit: ms')).toEqual([0, 1]);
    expect(times(['0.5', '1'], ', unit: h')).toEqual([1800, 3600]);
  });

  it('tell an hour in ten digits from a Unix time', () => {
    expect(load('time,rate\n2015100100,5\n2015100101,6\n', '{rates: x.csv}')).toEqual([
      [0, 5],
      [3600, 6],
    ]);
  });

  it('may stand in any order, where a clock wrote them', () => {
    expect(times(['1772443803', '1772443800', '1772443801'])).toEqual([0, 1, 3]);
    expect(readText('3\n1\n', '{timestamps: x.csv}').problems[0]).toContain('this time lies before the one on line 1');
    expect(readText('23:59:59\n00:00:01\n', '{timestamps: x.csv}').problems[0]).toContain('past midnight');
    expect(times(['3', '1'], ', where: {time: "> 0"}')).toEqual([1, 3]);
  });

  it('keep the parts of a file in step', () => {
    const text = 'time,path\n2026-03-02 09:00,/a\n2026-03-02 09:01,/b\n';
    expect(load(text, '{timestamps: {file: x.csv, where: {path: /b}}}')).toEqual([60]);
  });

  it('ask where a date can be meant in two ways', () => {
    const rows = ['03/02/2026 9:30 AM', '03/02/2026 1:00 PM'];
    expect(times(rows)).toEqual([
      'x.csv:2:1: "03/02/2026 9:30 AM" can be meant in two ways = dates: day-first, or dates: month-first, beside the file; or dates such as 2026-03-02',
    ]);
    expect(times(rows, ', dates: month-first')).toEqual([0, 12_600]);
    expect(times(['01/02/2026', '01/03/2026'], ', dates: day-first, start: 1d')).toEqual(expect.any(Array));
    expect(times(['13/02/2026 09:00', '13/02/2026 09:01'])).toEqual([0, 60]);
  });

  it('ask whether a number is a date of a spreadsheet', () => {
    const rows = ['46083.3958333333', '46083.3965277778'];
    expect(times(rows)).toEqual([
      'x.csv:2:1: "46083.3958333333" can be seconds, or a date as spreadsheets count them = unit: d for dates, or unit: s for seconds, beside the file',
    ]);
    expect(times(rows, ', unit: d')).toEqual([0, 60]);
    expect(times(rows, ', unit: s')).toEqual([46083.395833, 46083.396528]);
  });

  it.each(['2026-02-30 09:00', '2026-03-02 09:61', '1772443800', ''])('say what is wrong with %j', (wrong) => {
    const { problems } = readText(`x,time\n1,2026-03-02 09:00\n2,${wrong}\n`, '{timestamps: x.csv}');
    expect(problems).toHaveLength(1);
    expect(problems[0]).toMatch(/^x\.csv:3:\d: (cannot read ".*" as a time|there is no time here)/);
  });
});

describe('the runPeriod', () => {
  it('has the same days both ways', () => {
    expect(daysFromDate(1970, 1, 1)).toBe(0);
    expect(daysFromDate(2026, 3, 2)).toBe(20_514);
    for (let days = -200_000; days < 200_000; days += 37) {
      const { year, month, day } = dateFromDays(days);
      expect(daysFromDate(year, month, day)).toBe(days);
      // The engine's own runPeriod is the reference.
      if (days % 1000 === 0)
        expect(parseDate(new Date(days * 864e5).toISOString().replace(/^\+00/, ''))).toBe(days * 864e8);
    }
  });
});
