import { expect, it } from 'vitest';
import { alertMetrics, summarizeAlerts } from '../../../../src/engine/measure/alerts/alert-metrics.ts';
import { judgeAlert, outagesOf, unionOf, withAlerts } from '../../../../src/engine/measure/alerts/judge-alerts.ts';
import { watchRequestLosses } from '../../../../src/engine/measure/alerts/request-losses.ts';
import { type ObservedAlert, watchAlerts } from '../../../../src/engine/measure/alerts/watch-alerts.ts';
import { timesOf } from '../combine/invented-times.ts';
import { micros } from '../script.ts';
import { near, sparseScript } from '../sparse-script.ts';

const ALERTS: ObservedAlert[] = [
  { name: 'fast', severity: 'page', lateness: 10 },
  { name: 'slow', severity: 'page', lateness: 60 },
  { name: 'disk', severity: 'ticket', lateness: 500 },
];
const incident = (startSeconds: number, endSeconds: number) =>
  ({ startSeconds, endSeconds, downSeconds: endSeconds - startSeconds }) as never;

function monitored(alerts = ALERTS) {
  const script = sparseScript();
  const change = (to: string) => (at: number, alert: string) =>
    script.publish(at, 'alert', { alert, change: to, reason: `at ${at}` });
  return {
    ...script,
    watch: watchAlerts(script.trace, { alerts, significantSeconds: 2 }, 9000),
    fire: change('firing'),
    resolve: change('resolved'),
  };
}

it('an alert fires from its first element to its last, and is drawn within the period', () => {
  const { watch, fire, resolve } = monitored();
  fire(-9, 'slow');
  fire(-5, 'fast');
  resolve(0, 'slow');
  fire(2, 'fast');
  resolve(3, 'fast');
  resolve(7, 'fast');
  fire(20, 'fast');
  fire(21, 'fast');
  resolve(22, 'fast');
  expect(watch.drawn(50)).toEqual([
    { alert: 'fast', reason: 'at -5', startSeconds: 0, endSeconds: 7 },
    { alert: 'fast', reason: 'at 20', startSeconds: 20, endSeconds: 50 },
  ]);
  expect(watch.finish([], false).pages).toEqual({ firings: 1 });
});

it('overlapping pages are one, with the longest lateness, and a ticket is none', () => {
  const { watch, fire } = monitored();
  fire(101, 'disk');
  fire(140, 'fast');
  fire(150, 'slow');
  const incidents = [incident(100, 120)];
  expect(watch.finish(incidents, true)).toMatchObject({
    pages: {
      firings: 1,
      judged: { timeToDetect: { sum: 40 }, timeToReset: { sum: 9000 - 120, censored: { count: 1 } } },
    },
    byName: { fast: { judged: { noticed: 0 } }, slow: { judged: { noticed: 1 } } },
  });
  expect(watch.tell(incidents)).toEqual([{ startSeconds: 100, endSeconds: 120, downSeconds: 20, noticedSeconds: 40 }]);
});

it('a ticket reports an incident if no alert pages', () => {
  const { watch, fire } = monitored(ALERTS.slice(2));
  fire(101, 'fast');
  fire(103, 'disk');
  expect(watch.tell([incident(100, 120)])[0].noticedSeconds).toBe(3);
});

it.each([
  [[400, 3990], 1],
  [[399, 3990], 0],
  [[400, 3989], 0],
])('failures at %j s justify %d firings at 4000 s', (failures, justified) => {
  const { watch, fire, operation } = monitored();
  for (const at of failures) operation('fail', at, at);
  fire(4000, 'fast');
  expect(watch.finish([], true).byName.fast.judged?.justified).toBe(justified);
});

it.each([
  [0, 100, [], []],
  [100, 110, [0], [0]],
  [130, 135, [30], [15]],
  [131, 135, [], []],
])('a firing from %d to %d s meets the edges of an outage from 100 to 120 s', (start, end, detections, resets) => {
  const incidents = [incident(100, 120)];
  const hits = detections.length;
  expect(judgeAlert([{ start, end }], outagesOf(incidents, 1), 10)).toEqual({
    firings: 1,
    judged: {
      incidents: 1,
      justified: hits,
      noticed: hits,
      timeToDetect: timesOf(detections),
      timeToReset: timesOf(resets),
    },
  });
  expect(withAlerts(incidents, [{ start, end }], 10)[0].noticedSeconds).toBe(detections[0]);
});

it('an alert that flaps is reset by its last firing', () => {
  const firings = [
    { start: 102, end: 105 },
    { start: 110, end: 127 },
  ];
  const incidents = [incident(100, 120)];
  expect(judgeAlert(firings, outagesOf(incidents, 1), 10).judged).toMatchObject({
    timeToDetect: { sum: 2 },
    timeToReset: { sum: 7 },
  });
  expect(withAlerts(incidents, firings, 10)).toMatchObject([{ noticedSeconds: 2, resolvedSeconds: 27 }]);
});

it.each([
  [130, { count: 1, least: 30 }],
  [131, undefined],
])('a run that ends at %d s censors the detection as %j', (end, censored) => {
  expect(judgeAlert([], outagesOf([incident(100, 120)], 1), 10, undefined, end).judged?.timeToDetect.censored).toEqual(
    censored,
  );
});

it('joins nested and touching stretches', () => {
  expect(
    unionOf([
      { start: 1, end: 9 },
      { start: 2, end: 3 },
      { start: 9, end: 12 },
    ]),
  ).toEqual([{ start: 1, end: 12 }]);
  expect(outagesOf([incident(1, 9), incident(2, 3), incident(309, 310)], 1)).toHaveLength(1);
});

it('request losses are those of the worst service, with its shards together', () => {
  const { trace, operation, publish } = sparseScript();
  const lost = watchRequestLosses(trace);
  for (const type of ['info', 'fail', 'fail'] as const) operation(type, 0, 1.9, { service: 'db/1' });
  for (const service of ['db/2', 'web']) operation('ok', 0, 1.9, { service });
  operation('fail', 0, 1.9, { service: 'web' });
  expect(lost(1, 2)).toBe(0.75);
  publish(85, 'extrapolation', {
    from: micros(10),
    requests: [
      { caller: { service: 'db/1' }, answered: 1, failures: [{ count: 1 }, { count: 3 }] },
      { caller: { service: 'db/2' }, answered: 5, failures: [] },
    ],
  });
  // Three steps of 25 s, in which 4 of 10 requests fail.
  expect([35, 36, 61, 86].map((to) => lost(10, to))).toEqual([0, 10, 20, 30].map(near));
});

it('precision and recall count the firings and incidents of all runs together', () => {
  const run = (days: number, firings: number, justified: number, incidents: number, noticed: number) =>
    ({
      virtualSeconds: days * 86_400,
      alerts: {
        pages: {
          firings,
          judged: { justified, incidents, noticed, timeToDetect: timesOf([days]), timeToReset: timesOf([9]) },
        },
        byName: { disk: { firings: days } },
      },
    }) as never;
  expect(Object.fromEntries(alertMetrics(summarizeAlerts([run(1, 2, 2, 1, 1), run(7, 8, 1, 4, 3)])!))).toMatchObject({
    perWeek: (14 + 8) / 2,
    precision: 0.3,
    recall: 0.8,
    'timeToDetect.mean': 4,
    'timeToReset.mean': 9,
    'disk.perWeek': 7,
  });
  const { precision, recall } = summarizeAlerts([run(1, 0, 0, 0, 0)])!.pages;
  expect([precision, recall]).toEqual([undefined, undefined]);
});
