import { describe, expect, it } from 'vitest';
import type { Result } from '../../../src/engine/measure/result.ts';
import { findingsOf } from '../../../src/report/findings/findings.ts';
import { keyNumbers } from '../../../src/report/findings/key-numbers.ts';
import { renderSummary } from '../../../src/report/text/summary.ts';
import { runText } from '../../engine/measure/overview/run-text.ts';

const rowOf = (result: Result): string =>
  keyNumbers(findingsOf(result), result).find(({ label }) => label.startsWith('Backlog'))?.value ?? '';

const numbersOf = (result: Result): number[] =>
  rowOf(result)
    .match(/^peaks at (\d+), lasts about ([\d.]+) s$/)
    ?.slice(1)
    .map(Number) ?? [];

/** 400 arrivals within a second, on top of one every 10 s. */
const BURST = '{schedule: [{rate: 6/min}, {at: 1min, rate: 400/s, for: 1s}]}';

/** The worker completes 100 messages a second. */
const queue = (duration: string, arrivals = BURST): string => `duration: ${duration}
services:
  orders: {kind: queue, instances: 1}
  worker: {kind: pool, instances: 1, node: {cores: 1}, serviceTime: 10ms, consumes: orders}
clients: {shop: {target: orders, arrivals: ${arrivals}}}`;

describe.each(['2min', '3h'])('a burst in a run of %s', (duration) => {
  it('has the measured peak of a queue, and lasts until it has drained', () => {
    const { run, result } = runText(queue(duration));
    const [peak, seconds] = numbersOf(result);
    expect(peak).toBe(run.queues?.orders.maxBacklog);
    expect(Math.abs(peak - 300)).toBeLessThan(60);
    expect(Math.abs(seconds - (1 + peak / 100))).toBeLessThan(0.4);
    expect(renderSummary(result, { color: false, width: 80, isBrief: true })).toMatch(/backlog ·*[▁-█]*█/);
  });

  it('has the measured peak of a batch cluster', () => {
    // The cluster completes 20 jobs a second.
    const { result } = runText(`duration: ${duration}
services: {grid: {kind: batch, scheduler: first-come-first-served, instances: 5, node: {cores: 4}}}
jobs: {reports: {target: grid, arrivals: ${BURST}, runtime: 1s}}`);
    const [peak, seconds] = numbersOf(result);
    expect(Math.abs(peak - 380)).toBeLessThan(60);
    expect(Math.abs(seconds - peak / 20)).toBeLessThan(2);
  });
});

it('leaves out the chance maxima of ordinary queueing', () => {
  expect(rowOf(runText(queue('5min', '{poisson: 60/s}')).result)).toBe('');
});

it('calls the largest mean of an older result a mean', () => {
  const { result } = runText(queue('1000s'));
  const values = Array.from({ length: 200 }, (_, window) => (window === 12 ? 140 : 0));
  const series = { title: 'backlog', unit: 'count', isBacklog: true, values };
  const services = result.overview?.services.map((service) => (service.series ? { ...service, series } : service));
  expect(rowOf({ ...result, overview: { ...result.overview, services } } as Result)).toBe(
    'up to 140 on average over 5 s',
  );
});
