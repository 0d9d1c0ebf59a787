import { describe, expect, it } from 'vitest';
import { RECORDING_FORMATS } from '../../../src/scenario/files/formats/registry.ts';
import { recordingLine } from '../../../src/scenario/print/print-arrivals.ts';
import { lines, loadText } from './load-text.ts';
import { load, readText } from './read-text.ts';
import { json, matrix, minute, SAMPLES } from './samples.ts';

const sample = (name: string): string => SAMPLES[name][0];
const CUT = 'the file is cut off here; the incomplete entry is left out';

describe('known formats', () => {
  it('each have a sample', () => {
    expect(Object.keys(SAMPLES).sort()).toEqual(RECORDING_FORMATS.map(({ name }) => name).sort());
  });

  describe.each(RECORDING_FORMATS)('$name', ({ name, kind, reading, jobs, fixed }) => {
    const [text, expected] = SAMPLES[name];

    it.each(['\n', '\r\n', '\r'])('is recognised and read with the line end %j', (end) => {
      const loaded = loadText(`\uFEFF${text.replaceAll('\n', end)}`);
      expect(loaded).toMatchObject({ problems: [], load: expected, recording: { kind, understood: { format: name } } });
    });

    it('gives a scenario the same load by its name alone, by the printed line and by the listed line', () => {
      const listed = recordingLine(kind, 'x.csv', fixed ? reading : {}).replace('arrivals: ', '');
      for (const arrivals of [`{${kind}: x.csv}`, loadText(text).arrivals ?? '', listed]) {
        if (jobs === undefined) expect(load(text, arrivals, '2d')).toEqual(expected);
        else {
          const { arrivals: spec } = readText(text, arrivals, {
            job: arrivals.includes('end:') ? 'cores: 1' : 'runtime: 1s',
          });
          expect(spec?.kind === 'timestamps' && spec.times.map((time) => time / 1e6)).toEqual(expected);
        }
      }
    });
  });

  it.each([
    ['envoy', '[2026-03-02T09:30:0', 3],
    ['w3c', '12 200 2026-03-03 00:0', 3],
    ['alb', 'h2 2026-03-02T09:3', 3],
    ['access-log', '10.0.0.1 - - [02/Mar/20', 3],
    ['gatling', 'REQUEST\t\thome\t17724438', 3],
    ['jmeter', '17724438', 3],
    ['jmeter', '1772443803000,20,home,500,"Err', 3],
    ['k6', 'http_reqs,17724', 2],
    ['k6-json', '{"metric":"http_reqs","type":"Po', 2],
    ['vegeta', '17724438', 3],
    ['locust', '1772443804,10,,Aggregated,12.500000,0.000000,5,1', 85],
  ])('%s that is cut off at %j is read up to there, with a warning', (name, rest, requests) => {
    const text = sample(name) + rest;
    expect(loadText(text)).toMatchObject({ requests, warnings: [`${text.split('\n').length}: ${CUT}`] });
  });

  it.each(['har', 'prometheus', 'cloudwatch'])('%s that is cut off is an error at its last line', (name) => {
    const text = sample(name).slice(0, -30).trimEnd();
    expect(loadText(text).problems[0]).toContain(`${text.split('\n').length}: the file is cut off`);
  });

  it('name the line of a syntax error or a wrong value in a JSON document', () => {
    expect(loadText(sample('cloudwatch-statistics').replace('600', 'many')).problems[0]).toMatch(
      /^7: this is not valid JSON/,
    );
    expect(loadText(sample('cloudwatch-statistics').replace('600', '-600')).problems).toEqual([
      '7: a rate cannot be negative',
    ]);
  });

  it('are recognised when their column names are respelled', () => {
    expect(
      loadText(sample('k6').replace('metric_name,timestamp,metric_value', 'Metric Name,Timestamp,Metric Value')).load,
    ).toEqual([1, 3]);
    expect(loadText(sample('jmeter').replace('timeStamp', 'Time Stamp')).load).toEqual([0, 1.5, 2]);
  });

  it('are refused as the other kind', () => {
    expect(readText(sample('prometheus'), '{timestamps: x.csv}').problems[0]).toContain('rates instead of timestamps');
    expect(readText(sample('envoy'), '{rates: x.csv}').problems[0]).toContain('timestamps instead of rates');
  });

  it('add no keys to a scenario that names its columns', () => {
    expect(load(sample('azure-functions-2019'), '{rates: {file: x.csv, counts: 1..1, per: 1s}}')[0]).toEqual([0, 121]);
    expect(load(sample('jmeter'), '{timestamps: {file: x.csv, time: timeStamp, spread: 0s}}')).toHaveLength(5);
    expect(
      load(sample('locust'), '{rates: {file: x.csv, time: Timestamp, rate: Requests/s, where: {Name: /}}}'),
    ).toEqual([
      [1, 0],
      [3, 12.5],
    ]);
    expect(readText(sample('k6'), '{timestamps: {file: x.csv, time: timestamp}}').warnings[0]).toContain(
      'where: {metric_name: http_reqs}',
    );
  });

  it('keep their filter beside a filter on another column', () => {
    expect(loadText(sample('k6'), { where: { status: ['200'] } }).load).toEqual([1, 3]);
    expect(loadText(sample('k6'), { where: { 1: ['vus'] } }).load).toEqual([0]);
  });
});

describe('access logs', () => {
  const entry = (second: number, rest = '"GET / HTTP/1.1" 200 5'): string =>
    `192.0.2.1 - - [02/Mar/2026:09:30:0${second} +0000] ${rest}`;

  it.each([
    ['further fields', (line: string) => `${line} "-" "A/1" "10.0.0.1, 10.0.0.2" rt=0.002 uct="0.001"`],
    ['a virtual host', (line: string) => `shop.example:443 ${line}`],
    ["a container's name", (line: string) => `web-1  | ${line}`],
    ['ISO times', (line: string) => line.replace('02/Mar/2026:', '2026-03-02T').replace(' +0000', '+00:00')],
  ])('may have %s', (_, change) => {
    const text = lines(...[entry(2), entry(0), entry(1, '"GET /x HTTP/1.1" 404 0')].map(change));
    expect(loadText(text).load).toEqual([0, 1, 2]);
    expect(loadText(text, { where: { status: ['404'], address: ['192.0.2.1'] } }).load).toEqual([1]);
  });

  it('count a line whose last quote is not closed', () => {
    const text = lines(entry(0), entry(1, '"GET / HTTP/1.1" 200 5 "-" "Brow'), entry(2));
    expect(loadText(text)).toMatchObject({ load: [0, 1, 2], warnings: [] });
    expect(load(text, '{timestamps: x.csv}')).toEqual([0, 1, 2]);
  });

  it('leave out the messages of other programs, with a warning', () => {
    const text = lines('2026/03/02 08:00:00 [notice] 1#1: start worker processes', entry(0), 'stopping', entry(1));
    expect(loadText(text)).toMatchObject({
      load: [0, 1],
      warnings: ['1: this line is not an entry of an access log; 2 such lines are left out'],
    });
    expect(loadText(`[2026-03-02 09:00:00.000][1][info][main] starting\n${sample('envoy')}`).load).toEqual([
      0, 1, 5.75,
    ]);
  });

  it('of CloudFront have tabs, and time-taken in seconds', () => {
    const rows = ['09:30:05\tFRA56\t200\t0.002', '09:30:07\tFRA56\t504\t4.100'].map((row) => `2026-03-02\t${row}`);
    expect(
      loadText(lines('#Version: 1.0', '#Fields: date time x-edge-location sc-status time-taken', ...rows)).load,
    ).toEqual([0, 2]);
  });

  it('in W3C format are not sorted by the time of day across midnight', () => {
    expect(loadText(sample('w3c'), { time: 'time' }).problems[0]).toContain(
      '5: this time lies before the one on line 4',
    );
  });

  it('of a Classic Load Balancer have no type', () => {
    const rows = ['00.5', '02.0'].map(
      (second) =>
        `2026-03-02T09:30:${second}Z shop 192.0.2.1:2817 - -1 -1 -1 503 0 0 0 "GET http://shop.example:80/ HTTP/1.1" "-" - -`,
    );
    expect(loadText(lines(...rows), { where: { elb_status_code: ['503'] } }).load).toEqual([0, 1.5]);
  });
});

describe('load tests', () => {
  it.each([
    ['3.0', (start: number) => `REQUEST\t7\t\thome\t${start}\t${start + 9}\tOK\t `],
    ['2.3', (start: number) => `REQUEST\tBuyers\t7\t\thome\t${start}\t${start + 9}\tOK\t `],
    [
      '2.1',
      (start: number) => `Buyers\t81-0\tREQUEST\t\thome\t${start}\t${start + 1}\t${start + 5}\t${start + 9}\tOK\t `,
    ],
  ])('Gatling %s has its own columns', (_, record) => {
    expect(loadText(lines(record(1_772_443_800_700), record(1_772_443_800_200))).load).toEqual([0, 0.5]);
  });

  it('Gatling columns keep their numbers', () => {
    expect(loadText(sample('gatling'), { time: '4', where: { 1: ['REQUEST'] } }).load).toEqual([0, 0.5, 2]);
  });

  it('a paced JMeter test is a list of requests, with or without its header', () => {
    const rows = [0, 1, 2, 3].map((second) => `177244380${second}000,250,home,200,OK,Users 1-1,text,true,900`);
    const header = 'timeStamp,elapsed,label,responseCode,responseMessage,threadName,dataType,success,bytes';
    for (const text of [lines(header, ...rows), lines(...rows), lines(header, rows[0], header, ...rows.slice(1))])
      expect(loadText(text).load).toEqual([0, 1, 2, 3]);
  });

  it('JMeter transactions count if there is nothing else, or on request', () => {
    expect(loadText(sample('jmeter').replace(/^1772.*(?:\ngot.*)?\n(?=.)/gm, '')).requests).toBe(1);
    expect(loadText(sample('jmeter-xml'), { where: { kind: ['transaction'] } }).requests).toBe(1);
  });

  it('Locust without its cumulative count falls back to Requests/s, with a warning', () => {
    const { load, warnings } = loadText(sample('locust').replace('Total Request Count', 'Other'));
    expect(load?.at(-1)).toEqual([3, 12.5]);
    expect(warnings[0]).toContain('moving average');
  });

  it('JMeter XML may lack its end, but not a quote', () => {
    expect(loadText(sample('jmeter-xml').replace('</testResults>\n', ''))).toMatchObject({
      requests: 3,
      warnings: [`12: ${CUT}`],
    });
    expect(loadText(sample('jmeter-xml').replace('lb="buy"', 'lb="buy')).problems[0]).toMatch(
      /^6: this is not valid XML/,
    );
  });

  it.each([
    [
      'requests before the first row',
      [
        [0, 10],
        [1, 30],
      ],
      30,
    ],
    [
      'two rows in one second',
      [
        [0, 0],
        [1, 10],
        [1, 14],
        [2, 30],
      ],
      30,
    ],
    [
      'a reset of the statistics',
      [
        [0, 0],
        [1, 50],
        [2, 8],
        [3, 20],
      ],
      70,
    ],
  ])('Locust keeps the exact count with %s', (_, rows, requests) => {
    const history = rows.map(([second, total]) => `177244380${second},5,,Aggregated,1.0,${total}`);
    expect(loadText(lines('Timestamp,User Count,Type,Name,Requests/s,Total Request Count', ...history)).requests).toBe(
      requests,
    );
  });
});

describe('monitoring exports', () => {
  it('a Prometheus rate is not divided by its step', () => {
    expect(loadText(matrix([{ job: 'shop' }, [80, 80, 80, 80]])).requests).toBe(4_800);
    expect(loadText(matrix([{}, [80, 'NaN', 80, 80, 80]])).recording?.understood).toMatchObject({
      emptyCells: 1,
      gaps: { count: 1 },
    });
  });

  it('Prometheus counters are read by the increase of each series', () => {
    const __name__ = 'http_requests_total';
    const text = matrix([{ __name__, pod: 'a' }, [9000, 9150, 30]], [{ __name__, pod: 'b' }, ['NaN', 500, 560]]);
    expect(loadText(text).load).toEqual([
      [0, 10],
      [15, 6],
      [30, 0],
    ]);
    expect(loadText(text, { where: { pod: ['b'] } }).requests).toBe(60);
  });

  it('a Prometheus histogram counts by its last bucket', () => {
    expect(loadText(matrix([{ le: '0.1' }, [6, 6]], [{ le: '+Inf' }, [8, 8]])).requests).toBe(240);
  });

  it.each([
    [matrix([{}, [50_000, 50_900, 51_700, 52_600]]), '--values counter'],
    [matrix([{ __name__: 'node_load1' }, [1.5, 2]]), 'does not say what the numbers in "node_load1" mean'],
    [matrix([{ __name__: 'a_total' }, [1, 2]], [{ __name__: 'b_total' }, [1, 2]]), '--where __name__=a_total'],
    [
      json({ status: 'success', data: { resultType: 'vector', result: [{ metric: {}, value: [1, '2'] }] } }),
      'query_range',
    ],
    [json({ status: 'error', errorType: 'bad_data', error: 'parse error' }), 'a query that failed'],
    [
      json({ Label: 'RequestCount', Datapoints: [{ Timestamp: minute('30'), Average: 1, Unit: 'Count' }] }),
      'the statistic Sum',
    ],
    [
      json({ Label: 'CPUUtilization', Datapoints: [{ Timestamp: minute('30'), Sum: 9, Unit: 'Percent' }] }),
      'do not count requests',
    ],
    [json({ Label: 'RequestCount', Datapoints: [{ Timestamp: minute('30'), Sum: 9, Unit: 'Count' }] }), 'the key per'],
    [
      json({ MetricDataResults: [{ Id: 'e1', Timestamps: ['30', '31'].map(minute), Values: [1.5, 2] }] }),
      '--values rate',
    ],
    [lines('"Time","ok","errors"', '2026-03-02 09:30:00,1.5,0.5', '2026-03-02 09:30:15,2,1'), '--rate ok+errors'],
    [lines('"Time","web-1"', '2026-03-02 09:30:00,120', '2026-03-02 09:30:15,118'), '--values count --per 15s'],
    [lines('"Time","web-1"', '2026-03-02 09:30:00,45.5 ms', '2026-03-02 09:30:15,51 ms'), 'not named like a rate'],
  ])('%j is refused with %j', (text, message) => {
    expect(loadText(text).problems[0]).toContain(message);
  });

  it.each([
    ['a query', '"sum(rate(http_requests_total{code=""500""}[5m]))"', '120', 120],
    ['an increase', '"sum(increase(http_requests_total[5m]))"', '600', 2],
    ['fractions in three series', '"a","b","c"', '40.5,40.5,40.5', 121.5],
    ['a total beside its parts', '"a","b","Total"', '1.5,2,3.5', 3.5],
    ['status classes', '"200","404","500"', '10.5,1,0.25', 11.75],
    ['a latency beside the rate', '"api","p99"', '12 req/s,250 ms', 12],
    ['services with any names', '"orders","user-id-service","queue"', '60 req/s,40 req/s,20 req/s', 120],
    ['errors beside the requests', '"Requests","Errors"', '60 req/s,2 req/s', 60],
    ['successes and errors', '"success","errors"', '60 req/s,2 req/s', 62],
    ['series of the same name', '"Value","Value"', '1.5,2', 3.5],
  ])('Grafana with %s', (_, header, cells, rate) => {
    const text = lines('sep=,', `"Time",${header}`, `1772443800000,${cells}`, `1772443815000,${cells}`);
    const expected = [
      [0, rate],
      [15, rate],
    ];
    const loaded = loadText(text);
    expect(loaded.load).toEqual(expected);
    expect(load(text, loaded.arrivals ?? '')).toEqual(expected);
  });

  it('Grafana may leave cells empty, or write its series as rows', () => {
    expect(loadText(lines('"Time","a","b"', '2026-03-02 09:30:00,1.5,', '2026-03-02 09:30:15,2,1'))).toMatchObject({
      load: [
        [0, 1.5],
        [15, 3],
      ],
      warnings: ['2: this cell is empty; it adds nothing to the load'],
    });
    const rows = ['a', 'b'].flatMap((name) => ['00', '15'].map((second) => `${name};2026-03-02T09:30:${second}Z;2.5`));
    expect(loadText(lines('Series;Time;Value', ...rows)).load).toEqual([
      [0, 5],
      [15, 5],
    ]);
  });

  it("Alibaba's trace may call its column metric", () => {
    expect(loadText(sample('alibaba-microservices-2021').replace('metrics', 'metric')).load).toEqual([
      [0, 12],
      [60, 20],
    ]);
  });
});
