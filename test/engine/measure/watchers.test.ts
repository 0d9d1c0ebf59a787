/** Measures that follow a trace, on scripted observations. */
import { describe, expect, it } from 'vitest';
import { watchRequestLosses } from '../../../src/engine/measure/alerts/request-losses.ts';
import { countOccurrences, watchSeries } from '../../../src/engine/measure/changes/series-log.ts';
import { watchRecovery } from '../../../src/engine/measure/recovery-time.ts';
import { watchRegions } from '../../../src/engine/measure/region-metrics.ts';
import { WriteLedger } from '../../../src/engine/measure/replication/write-ledger.ts';
import { watchThroughput } from '../../../src/engine/measure/throughput.ts';
import { watchTraffic } from '../../../src/engine/measure/traffic-metrics.ts';
import { createScript, micros, type Script } from './script.ts';

const PERIOD = { start: 0, end: micros(10) };

/** Publishes an observation with only the fields that the measure reads. */
const publish = ({ trace }: Script, kind: string, seconds: number, fields: object): void =>
  trace.publish({ kind, time: micros(seconds), ...fields } as never);

/** Ten requests in each of ten seconds. `failures`: by second. */
function request(script: Script, failures: Readonly<Record<number, number>>): void {
  for (let second = 0; second < 10; second++)
    for (let i = 0; i < 10; i++) script.operation(i < (failures[second] ?? 0) ? 'fail' : 'ok', second, second);
}

it.each([
  [{}, 0],
  [{ 2: 10, 5: 3 }, 4],
  [{ 2: 10, 5: 2 }, 1],
  [{ 9: 1 }, 0],
  [{ 9: 2 }, Infinity],
])('after a trigger that ends at 2 s, the failures %j give a recovery time of %d s', (failures, seconds) => {
  const script = createScript();
  const recovery = watchRecovery(script.trace, micros(2), PERIOD.end, true);
  request(script, failures);
  expect(recovery()).toBe(seconds);
});

it('a second counts as lost by the share of its requests that fail', () => {
  const script = createScript();
  const lost = watchRequestLosses(script.trace);
  request(script, { 1: 10, 2: 5, 3: 1, 4: 10 });
  publish(script, 'extrapolation', 70, {
    from: micros(10),
    requests: [{ caller: { service: 'store' }, answered: 3, failures: [{ count: 1 }] }],
  });
  expect(lost(2, 4)).toBeCloseTo(0.6);
  expect(lost(10, 71)).toBeCloseTo(60 / 4);
});

it('a region has the requests that its users made in the period', () => {
  const script = createScript();
  const regions = watchRegions(script.trace, PERIOD, ({ zone }) => (zone === 'a' ? 'eu' : undefined));
  script.operation('fail', 1, 2);
  script.operation('ok', 3, 4, { zone: 'b' });
  script.operation('ok', 9, 11);
  script.operation('ok', 11, 12);
  expect(regions()).toMatchObject({ eu: { requests: 2, answered: 1, latency: { sum: 2 } } });
});

it('throughput has the answers that clients and services got within the period', () => {
  const script = createScript();
  const received = { made: 7, answered: 5 };
  const watch = watchThroughput(script.trace, [{ name: 'store', received }], PERIOD);
  watch.look(0);
  request(script, { 0: 10 });
  script.operation('ok', 9, 11);
  publish(script, 'skip', 10, { credits: [{ service: 'store', count: 200 }] });
  received.made += 30;
  received.answered += 20;
  watch.look(PERIOD.end);
  expect(watch.addTo({ services: { store: {} } }, false).services.store).toEqual({
    offeredLoad: (101 + 200 + 30) / 10,
    throughput: (90 + 200 + 20) / 10,
  });
});

it('traffic counts a message once for its service, and at both of its nodes', () => {
  const script = createScript();
  const CLIENT = 9;
  const traffic = watchTraffic(script.trace, PERIOD, (process) => (process === CLIENT ? undefined : 'store'));
  for (const [from, to, bytes] of [
    [CLIENT, 0, 100],
    [0, 1, 20],
    [1, 2, 4],
    [0, 0, 1000],
  ])
    for (const type of ['send', 'deliver'])
      publish(script, 'message', 1, { type, from, to, fromNode: from, toNode: to, bytes });
  expect(traffic(() => 2).store).toEqual({
    operations: 2,
    messagesPerOperation: 3 / 2,
    bytesPerOperation: 124 / 2,
    busiestNodeMessages: 2 / 2,
    busiestNodeBytes: 120 / 2,
  });
});

it('a recurring release counts its occurrences before the end', () => {
  const script = createScript();
  const log = watchSeries(script.trace, PERIOD.end);
  const id = 'web.release-1';
  publish(script, 'series', 1, { id, change: 'begun', version: 1, isBad: false });
  publish(script, 'series', 2, { id, change: 'skipped' });
  publish(script, 'series', 3, { id, change: 'begun', version: 2, isBad: true });
  publish(script, 'release', 4, { service: 'web', release: 2, change: 'failed' });
  publish(script, 'release', 5, { service: 'web', release: 2, change: 'rolled-back' });
  publish(script, 'series', 10, { id, change: 'begun', version: 3, isBad: true });
  const series = log.ofRelease('web', 2)!;
  expect(countOccurrences(series)).toEqual({ count: 2, bad: 1, rolledBack: 1, reverted: 0, skipped: 1 });
  expect(series.occurrences.map(({ end }) => end)).toEqual([undefined, micros(5)]);
});

describe('the ledger of writes', () => {
  const window = (from: number, to: number) => ({ has: () => true, from: micros(from), to: micros(to) });

  it('counts an acknowledged write once in overlapping windows', () => {
    const script = createScript();
    const ledger = new WriteLedger(script.trace, 'store');
    request(script, { 2: 4 });
    expect(ledger.count([window(2, 5), window(1, 3)])).toBe(40 - 4);
  });

  it('spreads skipped writes evenly over their time', () => {
    const script = createScript();
    const ledger = new WriteLedger(script.trace, 'store');
    request(script, {});
    publish(script, 'skip', 20, { from: micros(10), credits: [] });
    publish(script, 'skipped-writes', 20, { service: 'store', count: 500 });
    expect(ledger.count([window(17, 30)])).toBe(150);
  });
});
