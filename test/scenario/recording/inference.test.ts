import { describe, expect, it } from 'vitest';
import { lines, loadText } from './load-text.ts';
import { load, readText } from './read-text.ts';

/** A row for each of `minutes` past nine. */
const table = (header: string, cells: string | readonly string[], minutes = [0, 1, 2]): string =>
  lines(
    header,
    ...minutes.map(
      (minute, at) =>
        `2026-03-02 09:${String(minute).padStart(2, '0')}:00,${typeof cells === 'string' ? cells : cells[at]}`,
    ),
  );

describe('a table in no known format', () => {
  it.each([
    [
      'Besuche im März;;\n\nDatum;Besucher;x\n02.03.2026 00:00;950;\n02.03.2026 01:00;1.035;\n02.03.2026 02:00;1.100;\n',
      'rates',
      { time: 'Datum', rate: 'Besucher', per: 3600e6, decimal: 'comma' },
    ],
    [
      'Date,Page Views\n3/1/2026,"12,000"\n3/2/2026,"13,000"\n3/3/2026,900\n',
      'rates',
      { time: 'Date', dates: 'month-first', rate: 'Page Views', per: 86400e6 },
    ],
    ['Time,requests/s\n2026-03-02 09:00:00,5\n2026-03-02 09:00:15,6\n', 'rates', { rate: 'requests/s' }],
    [
      'id,created_at,bytes\n7,2026-03-02T09:00:01Z,512\n8,2026-03-02T09:00:01Z,3\n',
      'timestamps',
      { time: 'created_at', spread: 1e6 },
    ],
    ['1,2\n3,4\n', 'rates', {}],
    ['time_ms,rate\n0,5\n1500,6\n', 'rates', { time: 'time_ms', unit: 'ms' }],
    [
      'when,note,x\n2026-03-02 09:30:00.5,"a\nb",1\n2026-03-02 09:30:07,c,1\n2026-03-02 09:30:07.7,c,1\n',
      'timestamps',
      { time: 'when' },
    ],
    ['time\n0.5\n', 'timestamps', {}],
    ['timestamp\n1772443800.5\n1772443801\n', 'timestamps', { time: 'timestamp' }],
    ['x,2026-03-02 09:00:00.5,7\ny,2026-03-02 09:00:01.7,7\nz,2026-03-02 09:00:01.8,7\n', 'timestamps', { time: '2' }],
    [
      'date,time,hits\n2026-03-02,23:59,5\n2026-03-03,00:00,6\n',
      'rates',
      { time: 'date+time', rate: 'hits', per: 60e6 },
    ],
    ['minute,requests\n0,60\n1,90\n2,30\n', 'rates', { time: 'minute', unit: 'min', rate: 'requests', per: 60e6 }],
    ['end_time,start_time\n1772443805,1772443800\n1772443806,1772443803\n', 'timestamps', { time: 'start_time' }],
    [
      table('ts,latency_ms,requests_per_minute', '12,600'),
      'rates',
      { time: 'ts', rate: 'requests_per_minute', per: 60e6 },
    ],
    [table('ts,status,latency_ms', '200,12'), 'timestamps', { time: 'ts' }],
    [
      table('ts,http_requests_total', ['9000', '9600', '9900', '9960'], [0, 1, 2, 3]),
      'rates',
      { time: 'ts', rate: 'http_requests_total', values: 'counter' },
    ],
    [
      '[{"at":"2026-03-02T09:00:00Z","count":5},\n{"at":"2026-03-02T09:01:00Z","count":7}]',
      'rates',
      { time: 'at', rate: 'count', per: 60e6 },
    ],
  ])('%j holds %s, in a scenario as well', (text, kind, reading) => {
    const loaded = loadText(text);
    expect(loaded.problems).toEqual([]);
    expect({ kind: loaded.recording?.kind, reading: loaded.recording?.reading }).toEqual({ kind, reading });
    expect(load(text, `{${kind}: x.csv}`, '9d')).toEqual(loaded.load);
    expect(load(text, loaded.arrivals ?? '', '9d')).toEqual(loaded.load);
  });

  it('asks what numbers without a telling name are, and each answer reads them', () => {
    const text = table('timestamp,value', '3000', [0, 5, 10, 20, 25, 30]);
    expect(loadText(text).problems).toEqual([
      '1: the file does not say what the numbers in "value" mean = --rate value --values count --per 5min (each row counts the requests of 5 min); or --rate value --values rate (each row is a rate per second); or --kind timestamps (each row is one request)',
    ]);
    expect(loadText(text, { values: 'count' }).requests).toBe(18_000);
    expect(loadText(text, { per: 300e6 }).requests).toBe(18_000);
    expect(loadText(text, { values: 'rate' }).requests).toBe(3000 * 35 * 60);
    expect(loadText(text, {}, 'timestamps').requests).toBe(6);
    expect(readText(text, '{rates: x.csv}').problems[0]).toContain('= rate: value, values: count, per: 5min (each');
  });

  it.each([
    [table('time,requests', '12.5'), '1: the file does not say what the numbers in "requests" mean'],
    [table('time,requests', ['9000', '9600', '9900', '9960'], [0, 1, 2, 3]), '--values counter'],
    [table('time,orders,visits', '1,5'), '--rate orders; or --rate visits; or --rate orders+visits'],
    [table('time,cpu', '55'), '"cpu" is not named like a rate'],
    [table('time,latency', '55', [0, 1, 2, 3]), '"latency" is not named like a rate'],
    [table('time,path,requests', ['/a,5', '/b,6', '/a,7'], [0, 0, 1]), '3: line 2 has a rate for this time already'],
    ['1772443800,300\n1772443860,400\n', '--kind timestamps'],
    ['time,value\n0,10\n60,20\n200,5\n', '--values rate'],
    ['GET,200,14\nGET,503,9\nGET,404,2\n', 'no column of this file holds dates or times'],
    ['status,response_time\n200,14\n503,9\n', 'none of the columns "status", "response_time" holds dates'],
    ['date,hour,hits\n2026-03-02,0,5\n2026-03-02,1,6\n', 'the time is split'],
    ['month,hits\n01/01/2026,5\n01/02/2026,6\n01/03/2026,7\n', '3: "01/02/2026" can be meant in two ways'],
    ['when,path\n23:59:59,/a\n00:00:01,/b\n', '3: this time lies before the one on line 2'],
    ['time,rate\n(s),(1/s)\n0,5\n', '2: cannot read "(s)"'],
    ['timestamp,requests\nUTC,per minute\n2026-03-02 09:30,5\n2026-03-02 09:31,5\n', '2: cannot read "UTC"'],
    [table('minute,visits', ['', '800', '900']), '2: expected a rate'],
    [table('minute,visits', ['800', '', '900']), '3: expected a rate'],
    ['timestamp\n1772443800\n17724', '3: cannot read "17724" as a time'],
    ['timestamp\n1.77244E+12\n1.77244E+12\n', '2: cannot read "1.77244E+12" as a time'],
    ['time,rps\n46094,1\n46094.25,2\n46094.5,3\n', '2: "46094" can be seconds, or a date'],
    ['date;rps\n46094;1\n46094,5;2\n', '2: "46094" can be seconds, or a date'],
    ['date,hits\n46094,1\n46095,2\n46096,3\n', '2: "46094" can be seconds, or a date'],
    ['day,hits\n46083,5\n46083.0416666667,6\n', '3: "46083.0416666667" can be seconds, or a date'],
    ['minute,visits\n', '1: the file has no rows'],
    [table('time,host,rps', ['a,5', 'b,5', 'a,5', 'b,5', 'a,5', 'b,5'], [0, 1, 3, 4, 6, 7]), '--where host=a'],
    ['{"earliest":"2026-03-02T09:00:00Z","duration":1e10,"requests":500,"rate":50,"success":1}', 'like a summary'],
    ['', '1: the file has no rows'],
  ])('%j is refused with %j', (text, message) => {
    expect(loadText(text).problems[0]).toContain(message);
  });

  it('has no requests in a gap between counts, and says so', () => {
    const text = table('timestamp,requests', ['600', '600', '600', '6', '6'], [0, 1, 2, 58, 59]);
    for (const given of [{}, { rate: 'requests', per: 60e6 }]) {
      expect(loadText(text, given)).toMatchObject({
        requests: 1812,
        warnings: ['5: there is a gap of 55 min before this row: no requests arrive in a gap'],
      });
    }
    expect(load(text, '{rates: {file: x.csv, time: timestamp, rate: requests, per: 1min}}')).toContainEqual([180, 0]);
  });

  it('keeps the previous rate in a gap between rates, and says so', () => {
    const { requests, warnings } = loadText(table('time,rps', '2', [0, 1, 2, 9]));
    expect(requests).toBe(1200);
    expect(warnings[0]).toContain('5: there is a gap of 6 min before this row: the previous rate holds');
  });

  it.each([
    ['in reverse order', ['09:03:00', '09:02:00', '09:00:00']],
    ['that come a little late', ['09:00:00', '09:01:01', '09:02:00', '09:03:02', '09:04:02']],
  ])('keeps the total of counts %s', (_, clocks) => {
    expect(loadText(lines('time,hits', ...clocks.map((clock) => `2026-03-02 ${clock},90`))).requests).toBe(
      90 * clocks.length,
    );
  });

  it('takes rates at uneven times as changes of the rate', () => {
    expect(loadText(table('time,rate', '1', [0, 30, 35, 55]))).toMatchObject({ requests: 75 * 60, warnings: [] });
    expect(loadText('t,c\n0,6\n60,2\n300,0\n', { rate: 'c' }).requests).toBe(840);
  });

  it('takes text and numbers without a header as a log if the time is named', () => {
    expect(loadText('a 1772443800.5 17\nb 1772443801.5 23\n', { time: '2' }).load).toEqual([0, 1]);
  });

  it('names the numeric columns that it does not use', () => {
    expect(loadText(table('time,requests,errors,host,p99', '60,1,a,250')).recording?.understood.unusedColumns).toEqual([
      'errors',
      'p99',
    ]);
  });

  it('leaves out a last date that lost its time', () => {
    expect(loadText('timestamp\n2026-03-02 09:30:00\n2026-03-02 09:30:01\n2026-03-02')).toMatchObject({
      load: [0, 1],
      warnings: [expect.stringContaining('cut off')],
    });
  });
});

describe('a scenario', () => {
  it('spreads whole seconds as load does, unless spread is 0s', () => {
    const text = lines('timestamp', '1772443800', '1772443800', '1772443801');
    const times = load(text, '{timestamps: x.csv}');
    expect(times).toEqual(loadText(text).load);
    expect(new Set<unknown>(times).size).toBe(3);
    expect(load(text, '{timestamps: {file: x.csv, spread: 0s}}')).toEqual([0, 0, 1]);
    expect(load('0\n0\n1\n', '{timestamps: x.csv}')).toEqual([0, 0, 1]);
  });

  it('that names its columns is read as written, with a warning if the file suggests otherwise', () => {
    const text = table('time,requests', '60');
    const { arrivals, warnings } = readText(text, '{rates: {file: x.csv, rate: requests}}');
    expect(arrivals).toMatchObject({ steps: [{ rate: 60 }, { rate: 60 }, { rate: 60 }] });
    expect(warnings[0]).toContain('"requests" is read as requests per second = per: 1min');
    expect(readText(text, '{timestamps: x.csv}').warnings[0]).toContain('the column "requests" is not used');
  });
});
