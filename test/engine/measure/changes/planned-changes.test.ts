import { describe, expect, it, vi } from 'vitest';
import { CHANGE_METRICS, summarizeChanges } from '../../../../src/engine/measure/changes/change-metrics.ts';
import type { RunChange } from '../../../../src/engine/measure/changes/change-result.ts';
import { watchCosts } from '../../../../src/engine/measure/changes/cost-of-changes.ts';
import { watchChangesWithOrigins } from '../../../../src/engine/measure/changes/draw-changes.ts';
import { unfinishedChanges } from '../../../../src/engine/measure/changes/unfinished-changes.ts';
import { valuesOf } from '../../../../src/engine/measure/metric-family.ts';
import { during } from '../partial-inputs.ts';
import { micros } from '../script.ts';
import { near, sparseScript } from '../sparse-script.ts';

function planned(blamed: readonly object[] = []) {
  const script = sparseScript();
  const onLost = vi.fn();
  const costs = watchCosts(script.trace, [{ name: 'web', zones: ['a'], users: 1 }], during(0, 1000), {
    onLost,
    probesFrom: () => blamed,
  } as never);
  const drawn = watchChangesWithOrigins(script.trace, ['n1', 'n2'], micros(1000));
  return {
    ...script,
    costs,
    drawn,
    lose: onLost.mock.calls[0][0],
    bars: () =>
      drawn().map(
        ({ startSeconds, endSeconds, detail, waits }) =>
          `${startSeconds}-${endSeconds} ${detail}${waits ? ' (blocked)' : ''}`,
      ),
    release: (at: number, release: number, change: string, detail?: string) =>
      script.publish(at, 'release', { release, change, detail }),
    maintain: (at: number, change: string, more = {}) =>
      script.publish(at, 'maintenance', { name: 'kernel', change, ...more }),
  };
}

it('draws the steps of a release within the period', () => {
  const { release, bars, drawn, costs } = planned();
  release(-9, 1, 'begun');
  release(-2, 1, 'step', '1 of 3');
  release(5, 1, 'superseded');
  release(5, 2, 'begun');
  release(8, 2, 'stalled', 'no room');
  expect(bars()).toEqual(['0-5 step: 1 of 3', '5-8 begun', '8-1000 stalled: no room (blocked)']);
  expect(drawn()[2].origin).toEqual({
    kind: 'release',
    description: 'release v2 of store',
    service: 'store',
    start: micros(5),
  });
  release(1001, 2, 'done');
  expect(Object.values(costs([]))).toMatchObject([
    { outcome: 'superseded' },
    { outcome: 'not over', waitsFor: 'no room' },
  ]);
});

it('follows each machine of a maintenance', () => {
  const { maintain, bars, costs } = planned();
  maintain(1, 'begun');
  maintain(2, 'waiting', { detail: 'quorum' });
  maintain(4, 'draining', { node: 0 });
  maintain(5, 'off', { node: 1 });
  maintain(7, 'done', { node: 1 });
  maintain(9, 'on', { node: 0 });
  expect(bars()).toEqual([
    '2-4 waits: quorum (blocked)',
    '4-9 n1 is drained',
    '5-7 n2 is under maintenance',
    '9-1000 n1 is back and catches up',
  ]);
  const { machineHours, waitsFor } = costs([]).kernel;
  expect([machineHours, waitsFor]).toEqual([near((996 + 2) / 3600), undefined]);
});

it('ends a reconfiguration when it is given up', () => {
  const { publish, bars, drawn, costs } = planned();
  for (const [change, at] of Object.entries({ begun: 2, waiting: 5, 'given-up': 11, done: 20 }))
    publish(at, 'reconfiguration', { service: 'db/1', order: 3, change, surplus: 2 });
  expect(bars()).toEqual(['2-5 begun', '5-11 waiting (blocked)']);
  expect(drawn()[0].origin.service).toBe('db');
  expect(costs([])['db.run-on-3']).toMatchObject({ outcome: 'given up', seconds: 9, machineHours: near(18 / 3600) });
});

it('draws the machines that do not run their first version', () => {
  const { publish, bars } = planned();
  const start = (at: number, node: number, before: string, version: string) =>
    publish(at, 'upgrade', { change: 'started', node, before, version });
  start(1, 0, 'v1', 'v2');
  start(3, 0, 'v2', 'v1');
  start(5, 0, 'v1', 'v2');
  start(6, 1, 'v1', 'v2');
  publish(9, 'upgrade', { change: 'finalized', version: 'v2' });
  expect(bars()).toEqual(['1-3 n1 runs v2', '5-6 n1 runs v2', '6-9 n1 runs v2, n2 runs v2', '9-1000 v2 is finalized']);
});

it.each([
  [3, 3, '5-7 n1 is under maintenance', '15-1000 n1 is under maintenance'],
  [4, 4, '5-7 number 1', '20-1000 number 4: 1 bad, 0 rolled back'],
  [121, 61, '5-12 numbers 1 to 2', '605-1000 number 121'],
])('a series of %d has %d bars', (count, length, first, last) => {
  const { publish, maintain, bars, costs } = planned();
  const series = { id: 'kernel', what: 'patches' };
  for (let i = 1; i <= count; i++) {
    publish(5 * i, 'series', { ...series, change: 'begun', isBad: i === 4 });
    maintain(5 * i, 'begun');
    maintain(5 * i, 'off', { node: 0 });
    if (i === count) break;
    maintain(5 * i + 2, 'done', { node: 0 });
    maintain(5 * i + 2, 'over');
  }
  for (const at of [999, 1000]) publish(at, 'series', { ...series, change: 'reverted' });
  const all = bars();
  expect([all.length, all[0], all.at(-1)]).toEqual([length, first, last]);
  expect(costs([]).kernel).toMatchObject({
    what: 'patches',
    outcome: 'done',
    startSeconds: 5,
    seconds: 2 * (count - 1) + 1000 - 5 * count,
    occurrences: { count, reverted: 1 },
  });
});

it('charges an extra server to the latest release, which a rollback reopens', () => {
  const { publish, release, costs } = planned();
  publish(0, 'instance', { node: 0, change: 'ready' });
  release(10, 1, 'begun');
  for (const node of [0, 1]) publish(12, 'instance', { node, second: true, change: 'started' });
  release(15, 1, 'done');
  release(20, 2, 'begun');
  publish(23, 'instance', { node: 0, change: 'stopped' });
  release(25, 2, 'done');
  release(40, 2, 'failed');
  release(47, 2, 'rolled-back');
  expect(Object.values(costs([]))).toMatchObject([
    { machineHours: near(8 / 3600) },
    { machineHours: near(3 / 3600), seconds: 5 + 7, outcome: 'rolled back' },
  ]);
});

it('counts the skipped and extrapolated requests of users during a change', () => {
  const { publish, maintain, operation, costs } = planned();
  for (const [change, at] of Object.entries({ begun: 10, over: 50 })) {
    maintain(at, change);
    operation('fail', at, at);
    publish(at + 5, 'skip', { credits: [{ count: 100 }, { probe: true, count: 7 }] });
    publish(at + 9, 'extrapolation', {
      from: micros(at + 5),
      requests: [false, true].map((probe) => ({
        caller: { probe },
        answered: 20,
        failures: [{ count: 1 }, { count: 2 }],
      })),
    });
  }
  expect(costs([]).kernel).toMatchObject({ requests: 123, lostRequests: 3 });
});

it('charges the failures of a bad version to its release alone', () => {
  const blame = { cause: 'release', source: { change: 'store.release-1' } };
  const { release, maintain, operation, lose, costs } = planned([{ ...blame, ...during(8, 14) }]);
  release(1, 1, 'begun');
  release(2, 1, 'done');
  maintain(10, 'begun');
  for (const at of [11, 12, 15]) operation('fail', at, at, { probe: false });
  lose(blame, micros(11), 2);
  lose({ ...blame, cause: 'overload' }, micros(15), 1);
  maintain(30, 'over');
  const place = { shards: 2, runs: [{ outcome: 'fail', ...during(8, 40) }] };
  expect(Object.values(costs([place] as never))).toMatchObject([
    { lostRequests: 2, downSeconds: 6 / 2 },
    { lostRequests: 1, downSeconds: (20 - 4) / 2 },
  ]);
});

describe('results', () => {
  const occurrences = { count: 9, bad: 5, rolledBack: 4, reverted: 2, skipped: 1 };
  const DONE: RunChange = {
    what: 'patches',
    outcome: 'done',
    startSeconds: 0,
    seconds: 10,
    requests: 70,
    lostRequests: 3,
    machineHours: 6,
  };

  it('are averaged over the runs that have them', () => {
    const changes = [
      DONE,
      DONE,
      { ...DONE, waitsFor: 'nothing' },
      { ...DONE, outcome: 'not over', waitsFor: 'quorum', seconds: 50, downSeconds: 8, occurrences },
    ];
    const { kernel } = summarizeChanges([{}, ...changes.map((change) => ({ changes: { kernel: change } }))] as never)!;
    expect(kernel).toMatchObject({ outcomes: { done: 3, 'not over': 1 }, waitsFor: 'quorum', requests: { mean: 70 } });
    expect(Object.fromEntries(valuesOf({ metrics: CHANGE_METRICS } as never, kernel))).toEqual({
      time: 20,
      undone: 0.25,
      lostRequests: 3,
      downtime: 8,
      machineHours: 6,
      ...occurrences,
    });
  });

  it.each([
    ['done', 1, 0, false],
    ['rolled back', 1, 0, false],
    ['not over', 2, 0, false],
    ['not over', 1, 0, true],
    ['given up', 2, 0, true],
    ['done', 2, 1, true],
  ] as const)('%s after %d occurrences and %d skipped is unfinished: %s', (outcome, count, skipped, isUnfinished) => {
    expect(
      unfinishedChanges({
        single: DONE,
        kernel: { ...DONE, outcome, occurrences: { ...occurrences, count, skipped } },
      }),
    ).toEqual(isUnfinished ? ['patches'] : []);
  });
});
