import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { columnOf, doubtOf, type TippingMap } from '../../../src/simulation/compare/tipping-map.ts';
import { fivenines, folderWith, PROJECT } from '../../cli/fivenines.ts';
import { compiled, messagesOf } from '../../scenario/describe-system.ts';

describe('a column of a tipping map', () => {
  it('is in doubt if a longer trigger recovers', () => {
    const column = { ...columnOf([[1], [Infinity], [2], [Infinity]]), violatingRuns: 0 };
    expect([column.tipsAt, doubtOf({} as TippingMap, column)]).toEqual([1, 'uneven']);
  });

  it('takes the median of the seeds', () => {
    const cellOf = (times: number[]) => columnOf([times]).cells[0];
    expect(cellOf([Infinity, 4, 2])).toEqual({ seconds: 4, neverRuns: 1 });
    expect(cellOf([Infinity, 4, Infinity, 2])).toEqual({ seconds: null, neverRuns: 2 });
  });
});

/** One server answers 50 requests a second, and hardly any during the trigger. Its clients wait for 1 s. */
const queue = (trigger = 'faults.0.for: [4s, 8s, 16s]', more = ''): string => `duration: 40s
warmup: 1s
runs: 1
services: {web: {kind: pool, instances: 1, node: {cores: 1}, serviceTime: 20ms, queue: 10000}}
clients: {users: {target: web, arrivals: {constant: 10/s}, timeout: 1s, retry: none}}
faults: [{pause: web-1, at: 2s, for: 1s}]
compare: {tipping: {load: {clients.users.arrivals.constant: [25/s, 40/s]}, trigger: {${trigger}}}, ${more}}`;

describe('a tipping map', () => {
  it('shows the drain time of a backlog, and draws it', () => {
    const cwd = folderWith({ 'q.yaml': `name: <q>\n${queue()}` });
    const { status, stdout } = fivenines(['compare', 'q.yaml'], { cwd, page: true });
    const read = (name: string): string => readFileSync(join(cwd, 'reports/compare/q', name), 'utf8');
    const [half, high] = (JSON.parse(read('tipping.json')) as TippingMap).panels[0].columns;
    // The backlog is rate × length, and shrinks by 50 − rate a second. Requests are answered in time below 50.
    expect(Math.abs((half.cells[0].seconds ?? 0) - 2)).toBeLessThanOrEqual(1);
    expect(Math.abs((half.cells[2].seconds ?? 0) - 14)).toBeLessThanOrEqual(1);
    expect(Math.abs((high.cells[0].seconds ?? 0) - 11)).toBeLessThanOrEqual(1);
    // After 8 s at 40 a second it takes 27 s, which ends within the last tenth of the run.
    expect([status, half.tipsAt, high.tipsAt]).toEqual([0, null, 1]);
    expect(stdout).toMatch(/as written +> 16 s +8 s/);
    expect(stdout).toContain('At 40/s, a shorter trigger already takes much of the run');
    expect(read('index.html')).toMatch(/&lt;q&gt;[\s\S]*<svg[\s\S]*>never</);
  });

  it('of a retry storm has a smaller region without recovery if retries have a budget', () => {
    const loads = 'compare.tipping.load={clients.users.arrivals.poisson: [40/s]}';
    const file = join(PROJECT, 'scenarios/retry-storm-map.yaml');
    const { stdout } = fivenines(['compare', file, '--runs', '1', '--set', loads, '--json']);
    const [without, budget] = (JSON.parse(stdout) as TippingMap).panels.map(({ columns }) => columns[0].tipsAt);
    expect(without).toBeGreaterThan(0);
    expect(budget).toBeNull();
  });

  it('sees the outage of a user who waits for each answer', () => {
    const text = `name: q
duration: 30s
runs: 1
services:
  web: {kind: pool, instances: 1, serviceTime: 20ms, startUp: {readiness: 8s}}
clients: {users: {target: web, concurrency: 1, think: 10ms, timeout: 1s, retry: {attempts: 100, backoff: 1s..1s}}}
faults: [{crash: web-1, at: 2s, for: 1s}]
compare: {tipping: {load: {clients.users.concurrency: [1]}, trigger: {faults.0.for: [1s, 2s]}}}`;
    const { stdout } = fivenines(['compare', 'q.yaml', '--json'], { cwd: folderWith({ 'q.yaml': text }) });
    const [{ seconds }] = (JSON.parse(stdout) as TippingMap).panels[0].columns[0].cells;
    expect(Math.abs((seconds ?? 0) - 8)).toBeLessThanOrEqual(1);
  });

  it('is printed back', () => {
    expect(compiled(queue()).compare?.tipping?.start).toBe(2e6);
  });

  it.each([
    [queue('faults.0.at: [1s, 2s]'), 'is not the length of a fault'],
    [queue('faults.0.for: [8s, 4s]'), 'must ascend'],
    [queue('faults.0.for: [4s, 35s]'), 'leaves too little of the run'],
    [queue('faults.0.for: [4s], warmup: [1s]'), 'takes exactly one path'],
    [queue(undefined, 'until: availability.requests ± 1%'), 'has no intervals'],
  ])('refuses bad input %#', (text, message) => {
    expect(messagesOf(text)).toEqual([expect.stringContaining(message)]);
  });

  it.each([
    [['--resume'], '--resume does not apply'],
    [['--vary', 'faults[0].at=1s,2s'], 'cannot be varied'],
  ])('refuses %j', (flags, message) => {
    const { status, stderr } = fivenines(['compare', 'q.yaml', ...flags], {
      cwd: folderWith({ 'q.yaml': `name: q\n${queue()}` }),
    });
    expect([status, stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});
