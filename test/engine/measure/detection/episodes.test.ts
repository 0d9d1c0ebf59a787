import { expect, it, vi } from 'vitest';
import { watchHealth } from '../../../../src/engine/measure/detection/machine-health.ts';
import { countTraffic } from '../../../../src/engine/measure/detection/traffic.ts';
import { watchDetection } from '../../../../src/engine/measure/detection/watch-detection.ts';
import { during } from '../partial-inputs.ts';
import { micros } from '../script.ts';
import { sparseScript } from '../sparse-script.ts';

function group(watcher?: number) {
  const script = sparseScript();
  const finish = watchDetection(script.trace, {
    groups: [{ name: 'store', nodes: [0, 1, 2], watcher }],
    names: ['n1', 'n2', 'n3'],
    period: during(0, 200),
    degradationOf: () => undefined,
    watchTraffic: () => {},
    skipped: () => 0,
    timeline: true,
  });
  /** Publishes verdicts on node 0. */
  const judge = (at: number, change: string, ...accusers: number[]) => {
    for (const by of accusers) script.publish(at, 'suspicion', { node: 0, by, change });
  };
  return { ...script, judge, finish: () => finish().store };
}

it('times each measured crash once, and censors the last', () => {
  const { node, judge, finish } = group();
  node(-30, 0, 'crash');
  node(-25, 0, 'restart');
  for (const at of [-20, 10, 50]) {
    node(at, 0, 'crash');
    judge(at + 2, 'suspected', 1, 2);
    judge(at + 5, 'failed', 1, 2);
    judge(at + 6, 'failed', 1);
    node(at + 8, 0, 'restart');
    judge(at + 9, 'cleared', 1, 2);
  }
  node(189, 0, 'crash');
  expect(finish()).toMatchObject({
    firstSuspicion: { sum: 2 + 2 + 11, censored: { count: 1 } },
    everybodyKnows: { sum: 5 + 5 + 11, censored: { count: 1 } },
    undetected: 1,
    flaps: 0,
    wrongedSeconds: 2,
  });
});

it.each([
  ['failed', 7],
  ['suspected', 190],
])('stops waiting for paused members if one has the verdict %s', (verdict, seconds) => {
  const { node, judge, finish } = group();
  node(10, 0, 'crash');
  judge(12, verdict, 1);
  node(17, 2, 'pause');
  node(19, 1, 'pause');
  expect(finish()).toMatchObject({ firstSuspicion: { sum: 2 }, everybodyKnows: { sum: seconds } });
});

it('adds up the false positives of the period, which end when the accuser crashes', () => {
  const { node, judge, finish } = group();
  judge(-9, 'failed', 1);
  judge(-7, 'cleared', 1);
  judge(-5, 'failed', 1);
  judge(3, 'cleared', 1);
  judge(4, 'suspected', 1);
  judge(5, 'cleared', 1);
  node(6, 0, 'crash');
  node(7, 0, 'restart');
  judge(50, 'failed', 1, 1);
  node(57, 1, 'crash');
  judge(180, 'failed', 2);
  const result = finish();
  expect(result).toMatchObject({ falsePositives: 2, flaps: 2, wrongedSeconds: 3 + 7 + 20 });
  expect(result.timeline?.beliefs).toContainEqual({
    node: 'n1',
    state: 'failed for most',
    startSeconds: 0,
    endSeconds: 3,
  });
});

it('takes the suspicion of a central watcher as full detection', () => {
  const { node, judge, finish } = group(7);
  node(10, 0, 'crash');
  judge(14, 'suspected', 7);
  expect(finish()).toMatchObject({ everybodyKnows: { sum: 4 }, undetected: 0 });
});

it('a machine is healthy 30 s after its last impairment', () => {
  const { trace, node, fault } = sparseScript();
  const changed = vi.fn();
  const health = watchHealth(
    trace,
    'store',
    new Set([0]),
    (kind) => (kind === 'isolate' ? 'partition' : undefined),
    changed,
  );
  node(1, 0, 'pause');
  node(2, 0, 'stop');
  node(3, 0, 'start');
  node(4, 0, 'wipe');
  node(4, 1, 'crash');
  fault(4, 9, 'start', 'clock-skew', [0]);
  for (const id of [1, 2]) fault(4 + id, id, 'start', 'isolate', [0]);
  for (const id of [1, 1, 2]) fault(6 + id, id, 'end', 'isolate', []);
  node(9, 0, 'resume');
  expect(changed.mock.calls.map(([, time, before]) => `${before} until ${time / 1e6}`)).toEqual([
    'well until 1',
    'impaired until 2',
    'down until 3',
    'well until 5',
    'impaired until 8',
  ]);
  expect([health.isWell(0, micros(38) - 1), health.isWell(0, micros(38))]).toEqual([false, true]);
});

it('skipped traffic has the rate of the idle group of the same size', () => {
  let skipped = 0;
  let isIdle = false;
  const traffic = countTraffic(
    { start: 10, end: 1000 },
    3,
    () => skipped,
    () => isIdle,
  );
  traffic.sent(15, 1000);
  isIdle = true;
  traffic.sent(17, 10);
  traffic.sent(23, 30);
  skipped += 80;
  traffic.running(2);
  traffic.sent(80 + 23 + 16, 7);
  skipped += 48;
  traffic.running(1);
  skipped += 5;
  traffic.running(3);
  skipped += 8;
  expect(traffic.total()).toEqual({ messages: 4 + 2 * 11 + 3, bytes: 1047 + 40 * 11 + 7 * 3 });
});
