import { describe, expect, it } from 'vitest';
import { load, readText } from './read-text.ts';

const STEPS = [
  [1, 2],
  [3, 4],
];
const problems = (text: string, arrivals: string) => readText(text, arrivals).problems;

describe('a table of rates', () => {
  it.each([
    ['\uFEFFtime, rate\r\n# said who\r\n1, "2"\r\n\r\n 3 ,4\r\n', 'comments, blank lines, a byte order mark'],
    ['sep=;\n1;2\n3;4\n', 'semicolons'],
    ['1,2\n  \n\t\n3,4\n', 'lines of nothing but spaces'],
    ['sep=|\n1|2\n3|4\n', 'a separator that it names'],
    ['1\t2\n3\t4\n', 'tabs'],
    ['time   rate\n   1      2\n   3      4\n', 'columns lined up with spaces'],
    ['time,rate\r1,2\r3,4\r', 'line breaks of old'],
    ['Rate,region,Time\n2,eu,1\n4,,3\n', 'other columns, in another order, if a header names them'],
    ['time,rate,50%\n1,2,5\n3,4,6\n', 'other columns with digits in their names'],
    ['time,rate,\n1,2,\n3,4,,\n,,,\n', 'rows that are filled up with separators'],
    ['Load of last week\n\ntime,rate\n1,2\n3,4\n', 'a title above the header'],
    ['time,note,rate\n1,"sale, day 1\nand ""2""",2\n3,quiet,4\n', 'separators, quotes and line breaks within quotes'],
    ['time,note,rate\n1,5" pipe,2\n3,"a; b",4\n', 'a quote that is a character like others'],
    ['"time";"rate"\n"1";"2"\n"3";"4"\n', 'quotes around everything'],
  ])('is read from %j: %s', (text) => {
    expect(load(text, '{rates: x.csv}')).toEqual(STEPS);
  });

  it('takes an error of a spreadsheet for a wrong value, not for a comment', () => {
    expect(problems('1,2\n#REF!,4\n', '{rates: x.csv}')).toEqual([
      'x.csv:2:1: cannot read "#REF!" as a duration: expected one such as 150ms',
    ]);
  });

  it('points at what is wrong, wherever it stands', () => {
    expect(problems('1,2\n3, x\n', '{rates: x.csv}')[0]).toMatch(/^x\.csv:2:4: cannot read "x" as a rate/);
    expect(problems('time,note,rate\n1,"a\nb",2\n3,"x, x",x\n', '{rates: x.csv}')[0]).toMatch(/^x\.csv:4:10: cannot/);
    expect(problems('1,2\n3\n', '{rates: x.csv}')[0]).toMatch(/^x\.csv:2:1: this row has one column/);
    // With decimal commas, this would be 2.5 and 100.
    expect(problems('time,rate\n2,5,100\n', '{rates: x.csv}')[0]).toMatch(/^x\.csv:2:1: this row has 3 columns/);
    expect(problems('rate,x,time\n1,2\n', '{rates: x.csv}')[0]).toMatch(/^x\.csv:2:1: this row has 2 columns/);
    expect(problems('time,note,rate\n1,"a,2\n3,b,4\n', '{rates: x.csv}')[0]).toMatch(
      /^x\.csv:2:1: a quote in this row is never closed/,
    );
    expect(problems('', '{rates: x.csv}')[0]).toMatch(/^x\.csv:1:1: the file has no rows/);
    expect(problems('time\n1\nlater\n', '{timestamps: x.csv}')[0]).toMatch(/^x\.csv:3:1: cannot read "later"/);
    expect(problems(`1\n${'x\n'.repeat(1000)}`, '{timestamps: x.csv}')).toHaveLength(10);
  });

  it('is the same in pieces, wherever they are cut', () => {
    const rows = Array.from({ length: 15_000 }, (_, i) => `${i},"note ${i},\r\nwith a ""break""",${i % 7}`);
    const text = `time,note,rate\r\n${rows.join('\r\n')}\r\n`;
    const whole = load(text, '{rates: x.csv}');
    expect(whole).toHaveLength(15_000);
    expect(whole[14_999]).toEqual([14_999, 14_999 % 7]);
    const pieces = [100_003, 262_145, 600_001].reduce<string[]>(
      (cut, at) => [...cut.slice(0, -1), cut[cut.length - 1].slice(0, at), cut[cut.length - 1].slice(at)],
      [text],
    );
    expect(load(pieces, '{rates: x.csv}')).toEqual(whole);
    const [wrong] = problems(text.replace('14000,"', 'x,"'), '{rates: x.csv}');
    expect(wrong).toMatch(/^x\.csv:28002:1: cannot read "x"/);
  });

  it('has one rate for each time, unless they add up', () => {
    const text = 'time,name,rate\n2026-01-01 00:00,a,10\n2026-01-01 00:00,b,5\n2026-01-01 01:00,a,20\n';
    expect(problems(text, '{rates: x.csv}')[0]).toMatch(
      /^x\.csv:3:1: line 2 has a rate for this time already = where:/,
    );
    expect(load(text, '{rates: {file: x.csv, where: {name: a}}}')).toEqual([
      [0, 10],
      [3600, 20],
    ]);
    expect(load(text, '{rates: {file: x.csv, sum: true}}')).toEqual([
      [0, 15],
      [3600, 20],
    ]);
    // Drawn by hand, it is an upright edge.
    expect(load('0,10\n60,10\n60,20\n', '{rates: x.csv}')).toHaveLength(3);
  });
});

describe('columns', () => {
  const k6 = 'metric_name,timestamp,metric_value,status\nvus,1772443799,3,\nhttp_reqs,1772443800,1.0,200\n';

  it('are named as in the header, or by their number', () => {
    expect(load(k6, '{timestamps: {file: x.csv, time: timestamp, where: {metric_name: http_reqs}}}')).toEqual([1]);
    expect(load(k6, '{timestamps: {file: x.csv, time: 2, where: {4: [200, 204]}}}')).toEqual([1]);
    expect(load('a,5,0\nb,6,1\nb,7,0\n', '{timestamps: {file: x.csv, time: 2, where: {3: 0, 1: "!= a"}}}')).toEqual([
      7,
    ]);
  });

  it.each([
    ['">= 2"', [2, 3]],
    ['"< 2"', [1]],
    ['"!= 2"', [1, 3]],
    ['[1, 3.0]', [1, 3]],
  ])('are filtered by %s', (condition, times) => {
    expect(load('t,n\n1,1\n2,2\n3,3\n', `{timestamps: {file: x.csv, time: t, where: {n: ${condition}}}}`)).toEqual(
      times,
    );
  });

  it('that there are not are named where the scenario has them', () => {
    const at = (arrivals: string) => problems(k6, `{timestamps: {file: x.csv, ${arrivals}}}`)[0];
    expect(at('time: timestmp')).toMatch(
      /^a\.yaml:5:\d+: x\.csv has no column "timestmp" = did you mean "timestamp"\?$/,
    );
    expect(at('time: timestamp, where: {state: 1}')).toContain('has no column "state" = did you mean "status"?');
    expect(at('time: 9')).toContain('has no column "9"');
    expect(at('time: timestamp, where: {metric_name: http_req}')).toContain(
      'no row of x.csv that is left has "http_req" in "metric_name" = did you mean "http_reqs"?',
    );
    expect(at('time: timestamp, where: {status: "> x"}')).toContain('"> x" compares with no number');
    expect(problems('1,2\n', '{timestamps: {file: x.csv, time: when}}')[0]).toContain(
      'x.csv has no header that names "when" = the number of the column, from 1',
    );
  });

  it('are paths into the objects of JSON Lines', () => {
    const text = '{"at":5,"http":{"status":200}}\n\n{"at":6,"http":{"status":500},"x":[1]}\n';
    expect(load(text, '{timestamps: {file: x.csv, time: at, where: {http.status: 500}}}')).toEqual([6]);
    expect(problems(`${text}{"at":`, '{timestamps: {file: x.csv, time: at}}')).toEqual([
      'x.csv:4:1: this line holds no JSON object = one object on each line',
    ]);
  });

  it('may hold counts', () => {
    const text = 'Owner,Trigger,1,2,3\no1,http,60,120,0\no2,http,0,"1,200",\no3,timer,9,9,9\n';
    expect(load(text, '{rates: {file: x.csv, counts: 1..3, per: 1min, where: {Trigger: http}}}')).toEqual([
      [0, 1],
      [60, 22],
      [120, 0],
      [180, 0],
    ]);
    const wrong = (arrivals: string) => problems(text, `{rates: {file: x.csv, ${arrivals}}}`)[0];
    expect(wrong('counts: 1..3')).toContain('counts needs per');
    expect(wrong('counts: 3..1, per: 1min')).toContain('run backwards');
    expect(wrong('counts: 1..3, per: 1min, time: Owner')).toContain('time means nothing beside counts');
    expect(wrong('counts: Trigger..3, per: 1min')).toContain('"http" is no number of requests');
  });
});

describe('a part of a recording', () => {
  const text = '0,10\n60,20\n120,30\n';

  it('begins where the run does', () => {
    expect(load(text, '{rates: {file: x.csv, start: 90s}}')).toEqual([
      [0, 20],
      [30, 30],
    ]);
    expect(load('1\n2\n3\n', '{timestamps: {file: x.csv, start: 2s}}')).toEqual([0, 1]);
  });

  it('is a share of its load, each request by itself', () => {
    expect(load(text, '{rates: {file: x.csv, share: 10%}}')).toEqual([
      [0, 1],
      [60, 2],
      [120, 3],
    ]);
    const all = Array.from({ length: 10_000 }, (_, i) => i).join('\n');
    const kept = load(all, '{timestamps: {file: x.csv, share: 10%}}');
    // 99.99 % of binomial draws lie within this.
    expect(Math.abs(kept.length - 1000)).toBeLessThan(4 * 30);
  });

  it('is spread over the resolution of its clock', () => {
    const rows = Array.from({ length: 3000 }, (_, i) => 1_772_443_800 + Math.floor(i / 1000)).join('\n');
    const times = load(rows, '{timestamps: {file: x.csv, spread: 1s}}') as number[];
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    for (const second of [0, 1, 2]) {
      const within = times.slice(second * 1000, (second + 1) * 1000).map((time) => time - second);
      expect(Math.min(...within)).toBeGreaterThanOrEqual(0);
      expect(Math.max(...within)).toBeLessThan(1);
      // Four standard errors of the mean of evenly drawn moments.
      expect(Math.abs(within.reduce((sum, time) => sum + time, 0) / 1000 - 0.5)).toBeLessThan(4 * 0.00913);
    }
    expect(load(rows, '{timestamps: {file: x.csv, spread: 1s}}')).toEqual(times);
  });
});
