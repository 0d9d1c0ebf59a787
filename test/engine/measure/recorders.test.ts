/** Recorders of a run with a warm-up, skipped time or extrapolated time, on scripted observations. */

import { expect, it, vi } from 'vitest';
import { SECOND } from '../../../src/core/time.ts';
import { NO_SOURCE } from '../../../src/engine/measure/causes/attribution.ts';
import { HarmLog } from '../../../src/engine/measure/harm-log.ts';
import { watchDowntime } from '../../../src/engine/measure/incidents/watch-downtime.ts';
import { watchLatency } from '../../../src/engine/measure/latency.ts';
import { watchLoad } from '../../../src/engine/measure/load.ts';
import { InOrder, observeUntil } from '../../../src/engine/measure/measured-requests.ts';
import { MetricMeter } from '../../../src/engine/measure/meter.ts';
import { WITHOUT_TOTALS } from '../../../src/engine/measure/metric-family.ts';
import { means } from '../../../src/engine/measure/metric-meaning.ts';
import { observeServices } from '../../../src/engine/measure/observe-services.ts';
import { policyMetersOf } from '../../../src/engine/measure/policy-metrics.ts';
import { watchRecovery } from '../../../src/engine/measure/recovery-time.ts';
import { watchRegions } from '../../../src/engine/measure/region-metrics.ts';
import { watchSteadyStateLatencies } from '../../../src/engine/measure/steady-state-latencies.ts';
import { watchThroughput } from '../../../src/engine/measure/throughput.ts';
import { watchTimeline } from '../../../src/engine/measure/timeline.ts';
import { watchTraffic } from '../../../src/engine/measure/traffic-metrics.ts';
import { createWindowedTimes, windowsOf } from '../../../src/engine/measure/windows.ts';
import { degradedAt, downAt, during, emit, histogramWith, near, secondsSpan, stub, USERS } from './partial-inputs.ts';
import { createScript, micros } from './script.ts';

const PERIOD = during(10, 130);

it('harms are joined by slot and origin, within the period', () => {
  const log = new HarmLog(during(10, 2010));
  const origin = { service: 'db', cause: 'restore' };
  const crash = { ...origin, source: 'crash of n1', sourceKind: 'crash' };
  log.of('none').add(0, 0, origin);
  expect(log.finish()).toBeUndefined();
  for (const [at, count] of [
    [11, 2],
    [5, 3],
    [3000, 1],
  ])
    log.of('lost').add(micros(at), count, { ...origin, ...NO_SOURCE });
  log.of('lost').add(micros(11), 7, crash);
  for (const at of [12, 13]) log.of('lost').judge(micros(at));
  const { lost } = log.finish() ?? {};
  expect(lost.bursts).toEqual([
    { ...origin, ...secondsSpan(10, 11), count: 5 },
    { ...origin, ...secondsSpan(2010, 2010), count: 1 },
    { ...crash, ...secondsSpan(11, 11), count: 7 },
  ]);
  expect(lost.of?.slice(0, 3)).toEqual([0, 2, 0]);
});

it('extrapolated requests count, and their time is no part of the latency of a carried request', () => {
  const script = createScript();
  const latency = watchLatency(script.trace, PERIOD);
  const regions = watchRegions(script.trace, PERIOD, () => 'eu');
  const throughput = watchThroughput(script.trace, [{ name: 'store', received: { made: 0, answered: 0 } }], PERIOD);
  const carried = script.invoke(20);
  const caller = { client: 'probes', f: 'write', service: 'store' };
  const requests = [
    {
      caller,
      answered: 40,
      failures: [{ count: 5 }],
      latencies: [{ histogram: histogramWith(0.5, 9), weight: 1 }],
      latencyLimit: 4,
    },
  ];
  emit(script, 'extrapolation', 22, { from: micros(20), carriedSince: micros(20), requests });
  carried('ok', 25);
  script.operation('ok', 30, 31);
  const { overTime, simulated, answersOf } = latency();
  expect(overTime.map(({ startSeconds, count, max }) => [startSeconds, count, max])).toEqual([
    [20, 20, expect.closeTo(0.5, 1)],
    [21, 20, expect.closeTo(0.5, 1)],
    [25, 1, 3],
    [31, 1, 1],
  ]);
  expect([simulated, answersOf('probes')[10].count, answersOf('others')]).toEqual([{ 'probes.write': 2 }, 20, []]);
  expect(regions().eu).toMatchObject({ requests: 47, answered: 42, latency: { count: 42, max: 3 } });
  expect(throughput.addTo({ services: { store: {} } }, true).services.store).toEqual({
    offeredLoad: 47 / 120,
    throughput: 42 / 120,
  });
});

it('calls between services count within the period, and are unknown after a skip', () => {
  const received = { made: 0, answered: 0 };
  const watch = watchThroughput(createScript().trace, [{ name: 'db', received }], PERIOD);
  for (const at of [10, 50, 130, 140]) {
    Object.assign(received, { made: 3 * at, answered: 2 * at });
    watch.look(micros(at));
  }
  expect([false, true].map((skipped) => watch.addTo({ services: { db: {} } }, skipped).services.db)).toEqual([
    { offeredLoad: 3, throughput: 2 },
    {},
  ]);
});

it('extrapolated load counts at the end of the period, and a skip without a sample goes to its server', () => {
  const script = createScript();
  const served = watchLoad(script.trace, PERIOD);
  script.served(5, 0);
  script.node(6, 0, 'crash');
  emit(script, 'skip', 50, { state: 'a', credits: [{ service: 'store', servedBy: 1, count: 9 }] });
  emit(script, 'served', 130, { service: 'store', node: 0, extrapolated: 7 });
  script.served(130, 0);
  expect([served('store', 0), served('store', 1)]).toEqual([7, 9]);
});

it('traffic leaves out drops, the warm-up and services without operations', () => {
  const script = createScript();
  const traffic = watchTraffic(script.trace, PERIOD, (process) => ['web', 'db'][process]);
  for (const [at, type] of [
    [9, 'send'],
    [10, 'send'],
    [11, 'drop'],
  ] as const)
    emit(script, 'message', at, { type, from: 0, fromNode: 0, to: 1, toNode: 1, bytes: 12 });
  expect(traffic((service) => (service === 'db' ? 4 : 0))).toEqual({
    db: {
      operations: 4,
      messagesPerOperation: 0.25,
      bytesPerOperation: 3,
      busiestNodeMessages: 0,
      busiestNodeBytes: 0,
    },
  });
});

it.each([
  [[21, 22, 23], 20],
  [[21, 22], 0],
])('sparse users who fail at %j recover after %d s, whatever probes see', (failing, expected) => {
  const script = createScript();
  const recovery = watchRecovery(script.trace, PERIOD.start, PERIOD.end, false);
  for (let at = 0; at < 130; at++) script.operation(failing.includes(at) ? 'fail' : 'ok', at, at, USERS);
  for (let i = 0; i < 5; i++) script.operation('fail', 129, 129);
  expect(recovery()).toBe(expected);
});

it.each([0, 1, 40])('outcomes are handed on in the order of their requests, with the guessed age %d', (age) => {
  const handed: number[][] = [];
  const inOrder = new InOrder((...entry) => handed.push(entry));
  // Three requests at a time, at a pace that rises and then falls.
  const requests = Array.from({ length: 1200 }, (_, i) => [(Math.floor(i / 3) - 100) ** 3, i % 3, i % 128]);
  for (const batch of [requests.slice(0, 600), requests.slice(600)]) {
    for (const [time, who] of batch) inOrder.made(time, who);
    for (let i = 1; i <= 600; i++) {
      const [time, who, outcome] = batch[(i * 7) % 600];
      inOrder.ended(time, who, outcome, age);
    }
  }
  for (const who of [1, 2]) inOrder.made(1e9, who);
  inOrder.ended(1e9, 2, 4);
  inOrder.ended(1e9 - 1, 1, 5);
  expect(handed).toHaveLength(1200);
  inOrder.endAll(6);
  expect(handed).toEqual([...requests, [1e9, 1, 6], [1e9, 2, 4]]);
});

it('a view of a trace includes its last instant', () => {
  const script = createScript();
  const watcher = vi.fn();
  observeUntil(script.trace, micros(5)).subscribe('node', watcher);
  for (const at of [4, 5, 6]) script.node(at, 0, 'crash');
  expect(watcher).toHaveBeenCalledTimes(2);
});

it('a steady state samples no retries for a minute after a crash, and no first answer after a handshake', () => {
  const script = createScript();
  const steady = watchSteadyStateLatencies(script.trace);
  script.node(1, 0, 'crash');
  steady.found('a');
  script.operation('ok', 2, 3);
  script.operation('ok', 2, 4);
  script.operation('ok', 3, 6);
  for (const event of [{ type: 'compacted' }, { type: 'catch-up' }, { type: 'snapshot', action: 'taken' }])
    script.protocol(7, 1, stub(event));
  for (const at of [60, 61]) script.operation('ok', 56, at, { attempts: 2 });
  steady.awaitHandshake();
  expect([steady.present, steady.presentButForHandshakes]).toEqual([undefined, 'a']);
  steady.found('a');
  script.operation('ok', 70, 71);
  script.protocol(72, 1, stub({ type: 'snapshot', action: 'installed' }));
  expect(steady.presentButForHandshakes).toBeUndefined();
  expect([steady.latenciesOf('a', ['users', 'probes']).sum, steady.latenciesOf('a', ['probe']).count]).toEqual([
    3 + 5,
    0,
  ]);
});

it('policies have sums and means of the period', () => {
  const clock = { now: 0 };
  const meters = policyMetersOf(clock);
  meters.period = PERIOD;
  const metrics = {
    total: { measures: 'sum' },
    typical: { measures: 'mean' },
    zero: { measures: 'sum' },
    none: { measures: 'mean' },
  };
  for (const at of [9, 10, 30, 130]) {
    clock.now = micros(at);
    const record = policyMetersOf(clock).recorderOf('web')(stub({ metrics }));
    record('total', at);
    record('typical', at);
  }
  expect(meters.results(false)).toEqual({ web: { total: 40, typical: 20, zero: 0 } });
  expect(meters.results(true)).toEqual({ web: { [WITHOUT_TOTALS]: 1 } });
});

it('a meter extrapolates its counters, and then leaves out its gauges', () => {
  const clock = { now: micros(10) };
  const metrics = {
    level: means('count', 'lower'),
    rate: { ...means('per second', 'lower'), series: true },
    unused: means('count', 'lower'),
  };
  const meter = new MetricMeter({ section: 'belts', metrics }, clock, during(10, 410));
  meter.add('rate', 10);
  meter.set('level', 3);
  clock.now = micros(18);
  meter.set('level', 4);
  meter.extrapolate(micros(12), [5, 30, 0]);
  expect(meter.counters()).toEqual([0, near(40), 0]);
  const { series, ...values } = meter.finish({ timeline: true, isSkipped: true });
  expect(values).toEqual({ rate: near(0.1), unused: 0, [WITHOUT_TOTALS]: 1 });
  expect(series?.rate.points.slice(3, 5)).toMatchObject([
    { seconds: 16, value: near(5) },
    { seconds: 18, value: 0 },
  ]);
});

it('each window has the quantiles of its own times', () => {
  const times = createWindowedTimes(windowsOf(PERIOD, 3));
  for (const value of [1, 2, 3]) times.record(micros(49), value);
  times.addScaled(2, histogramWith(1), 5);
  expect(times.finish().map(({ p50, p99, max }) => [p50, p99, max].map(Math.round))).toEqual([
    [2, 3, 3],
    [0, 0, 0],
    [1, 1, 1],
  ]);
});

it('a timeline leaves out a removed replica, and shows a zone as down while any shard is', () => {
  const script = createScript();
  const finish = watchTimeline(script.trace, { service: 'store', names: ['n1'], nodes: [0], ...PERIOD });
  emit(script, 'reconfiguration', 15, { service: 'other', running: [] });
  emit(script, 'reconfiguration', 20, { service: 'store', running: [] });
  emit(script, 'reconfiguration', 30, { service: 'store', running: [0] });
  script.node(40, 0, 'halt');
  script.node(50, 0, 'wipe');
  const shard = (from: number, to: number) => ({
    zone: 'a',
    runs: [
      { outcome: 'ok', ...during(10, from) },
      { outcome: 'fail', ...during(from, to) },
      { outcome: 'ok', ...during(to, 130) },
    ],
  });
  const { spans, probes } = finish(stub([shard(40, 50), shard(20, 40), shard(25, 30)]), []);
  expect(spans).toMatchObject([secondsSpan(10, 20), secondsSpan(30, 40), { state: 'down', ...secondsSpan(40, 130) }]);
  expect(probes).toMatchObject([
    secondsSpan(10, 20),
    { outcome: 'fail', ...secondsSpan(20, 50) },
    secondsSpan(50, 130),
  ]);
});

it('the observers of services share sections, and may count their own load', () => {
  const { trace } = createScript();
  const observers = [
    { nextLook: 7, finish: () => ({ pools: { a: 1 }, queues: {} }) },
    {
      nextLook: 9,
      finish: () => ({ pools: { b: 2 } }),
      load: (_: string, node: number) => (node === 1 ? { requests: 0, queueMean: 8 } : undefined),
    },
    {},
  ];
  const options = {
    trace,
    nodes: ['n1'],
    ...PERIOD,
    observeServices: () => observers,
    lostWrites: new Map([['db', (counted: number) => counted + 3]]),
  };
  const services = observeServices(stub(options), trace, vi.fn(), undefined);
  const use = { busyShare: 0.1, queueMean: 2 };
  expect(services.nextLook()).toBe(7);
  expect(
    services.finish(
      {
        a: [
          { node: 0, ...use, onShare: 0.5 },
          { node: 1, ...use },
        ],
      },
      () => 40,
      () => 0.5,
    ),
  ).toEqual({
    sections: { pools: { a: 1, b: 2 }, stores: { db: { lostWrites: 3 } } },
    load: {
      a: [
        { id: 'n1', requests: 40, ...use, onShare: 0.5 },
        { id: 'node 1', requests: 0, ...use, queueMean: 8, inServiceShare: 0.5 },
      ],
    },
  });
});

it.each([
  ['restore', false, true],
  ['replica down', false, false],
  ['replica down', true, true],
  ['leader crash', true, false],
] as const)('downtime by %s (awaits detection: %s) waits for a repair: %s', (cause, awaitsDetection, waits) => {
  const script = createScript();
  const log = {
    name: 'store',
    nodes: new Set([3]),
    conditions: [downAt(10, cause), degradedAt(20, cause), downAt(90, cause)],
    awaitsDetection,
    settle() {},
  };
  const options = {
    trace: script.trace,
    ...PERIOD,
    clients: [{ name: 'probes', probe: { every: SECOND, timeout: SECOND } }],
    system: [{ name: 'store', nodes: [3], calls: [], health: () => [log] }],
  };
  const downtime = watchDowntime(stub(options), script.trace);
  script.operation('fail', 10, 11);
  script.operation('ok', 11, 12);
  const waited = vi.fn(() => ({ noticing: 1, deciding: 0, doing: 0 }));
  downtime.finish(stub({ waited }));
  expect(waited.mock.calls).toEqual(waits ? [[[3], micros(10), micros(11)]] : []);
  expect([downtime.outagesOf('store'), downtime.outagesOf('web')]).toEqual([[during(10, 20), during(90, 130)], []]);
});
