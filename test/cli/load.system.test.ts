import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { fivenines, folderWith } from './fivenines.ts';

const K6 = `metric_name,timestamp,metric_value,status
vus,1772443800,1.000000,
http_reqs,1772443801,1.000000,200
http_reqs,1772443801,1.000000,500
http_reqs,1772443804,1.000000,200
`;
const cwd = folderWith({
  'k6.csv': K6,
  'rates.csv': 'time,rate\n0,10\n60,20\n120,0\n',
  'points.csv': 'time;rate\n0;1.250\n10;2.500\n',
  'hourly.csv': 'time,rate\n2026-01-01 00:00,7200\n2026-01-01 01:00,3600\n',
  'gap.csv': 'time,value\n2026-01-01 00:00,30\n2026-01-01 00:05,30\n2026-01-01 00:20,30\n',
  'empty.csv': 'time,rate\n0,0\n',
});
const load = (...args: string[]) => fivenines(['load', ...args], { cwd });

describe('fivenines load', () => {
  it('shows the load, what was understood, and how a scenario says so', () => {
    const { status, stdout, stderr } = load('k6.csv');
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(stdout).toBe(`k6.csv

2/s │      ██████
    │      ██████
    │      ██████
    │      ██████
    │      ██████            ██████
    │      ██████            ██████
    │      ██████            ██████
    │      ██████            ██████
  0 └──────────────────────────────
     0                           5 s

Requests  3, 39.5/min on average
Peak      2/s, 1.18 s after the start
Span      4.556 s
Time      "timestamp", Unix time in seconds, from 2026-03-02 09:30:00 UTC
Rows      4
Left out  1: metric_name is not http_reqs

Read as k6; \`fivenines list traces\` lists the other formats.

The timestamps have a resolution of one second, so requests are spread within each second.

In a scenario, as a key of a client:

    arrivals: {timestamps: {file: k6.csv, time: timestamp, where: {metric_name: http_reqs}, spread: 1s}}
`);
  });

  it('prints lines that a scenario takes', () => {
    const { scenario } = JSON.parse(load('k6.csv', '--where', 'status=200', '--json').stdout);
    const text = `name: replay
duration: 10s
runs: 1
topology: {nodes: 1}
services: {web: {kind: pool, serviceTime: 1ms}}
clients:
  users:
    target: web
    ${scenario}`;
    writeFileSync(join(cwd, 'replay.yaml'), text);
    const run = fivenines(['run', 'replay.yaml', '--no-report', '--json'], { cwd });
    expect(run).toMatchObject({ status: 0, stderr: '' });
    expect(JSON.parse(run.stdout).summary.availability.requests.attempted).toBe(2);
    const printed = fivenines(['validate', '--print', 'replay.yaml'], { cwd }).stdout;
    expect(printed).toContain(scenario.trim().replace('arrivals: ', ''));
  });

  it('answers in JSON', () => {
    const { stdout } = load('rates.csv', '--share', '50%', '--json');
    expect(JSON.parse(stdout)).toMatchObject({
      kind: 'rates',
      seconds: 120,
      requests: 900,
      meanPerSecond: 7.5,
      peakPerSecond: 10,
      peakAtSeconds: 60,
      rows: 3,
      reading: { share: 0.5 },
    });
    expect(JSON.parse(load('k6.csv', '--json').stdout)).toMatchObject({
      trace: 'k6',
      clock: 'unix',
      leftOut: [{ rows: 1, why: 'metric_name is not http_reqs' }],
    });
  });

  it('has the options of scenarios', () => {
    expect(load('points.csv', '--decimal', 'comma').stdout).toContain('{rates: {file: points.csv, decimal: comma}}');
    expect(load('hourly.csv').stdout).toContain('--per 1h');
    expect(load('hourly.csv', '--per', '1h').stdout).toMatch(/^2\/s │█/m);
    expect(load('k6.csv', '--where', '{metric_name: vus}').stdout).toContain('Requests  1,');
    expect(load('k6.csv', '--where', 'status>=400').stdout).toContain('Requests  1,');
  });

  it('asks what a column means, and reports gaps', () => {
    const asked = load('gap.csv');
    expect(asked).toMatchObject({ status: 2, stdout: '' });
    const answer = /= expected (.*?) \(/.exec(asked.stderr)?.[1].split(' ') ?? [];
    const { stdout, stderr } = load('gap.csv', ...answer, '--json');
    expect(JSON.parse(stdout)).toMatchObject({ requests: 90, seconds: 1500, gaps: { count: 1, seconds: 600 } });
    expect(stderr).toContain('gap.csv:4:1: warning: there is a gap of 10 min before this row');
  });

  it('reads standard input and packed files', () => {
    expect(fivenines(['load', '-'], { cwd, input: K6 }).stdout).toContain('file: load.csv');
    writeFileSync(join(cwd, 'k6.csv.gz'), gzipSync(K6));
    expect(load('k6.csv.gz').stdout).toContain('Requests  3,');
  });

  it.each([
    [['points.csv'], 'points.csv:2:3: "1.250" can be 1250 or 1.25'],
    [['k6.csv', '--time', 'timestmp'], '= did you mean "timestamp"?'],
    [['k6.csv', '--where', 'status=418'], 'no row of k6.csv that is left has "418" in "status"'],
    [['k6.csv', '--unit', 'seconds'], '--unit:1:1: unknown value "seconds"'],
    [['k6.csv', '--where', 'status'], '--where takes a column and a value'],
    [['k6.csv', '--kind', 'jobs'], '--kind takes any of timestamps, rates'],
    [['empty.csv'], 'empty.csv gives no load: all of its rates are 0'],
    [['missing.csv'], 'fivenines: missing.csv: no such file'],
    [['replay.yaml'], 'looks like a scenario'],
    [[], 'load needs a recorded file'],
  ])('%j is wrong input', (args, message) => {
    const { status, stdout, stderr } = load(...args);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toContain(message);
  });
});

describe('fivenines list', () => {
  it('has the keys of recordings, and traces with their lines', () => {
    expect(fivenines(['list', 'recordings']).stdout).toMatch(/^ {2}where {2,}a filter on rows/m);
    const { stdout } = fivenines(['list', 'traces']);
    expect(stdout).toContain(
      'example: arrivals: {timestamps: {file: FILE, time: timestamp, where: {metric_name: http_reqs}}}',
    );
  });
});
