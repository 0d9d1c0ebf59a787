import { expect, it } from 'vitest';
import type { ScalingObservation } from '../../../src/algorithms/autoscaling/autoscaler.ts';
import { scaleLimit } from '../../../src/algorithms/autoscaling/horizontal/scaling-policies.ts';
import { createAlarm } from '../../../src/algorithms/autoscaling/parts/alarm.ts';
import { createDataPoints } from '../../../src/algorithms/autoscaling/parts/data-points.ts';
import { instancesFor, readMetric, signalOfTargets } from '../../../src/algorithms/autoscaling/parts/metric.ts';
import { wakeOnCall } from '../../../src/algorithms/autoscaling/parts/wake-on-call.ts';

const reading = (value: number | undefined) => (value === undefined ? undefined : { value, total: 3 * value });
const observing = (fields: object) => fields as ScalingObservation;

it('a data point averages the readings of its period, and counts an outage as two intervals', () => {
  const points = createDataPoints(30);
  const completed = [[5, 99], [15, 2], [25], [35, 8], [500, 1], [513, 3], [530], [543]].flatMap(
    ([now, value]) => points.add(now, reading(value)) ?? [],
  );
  expect(completed).toEqual([{ length: 30, mean: reading(5) }, { length: 33, mean: reading(2) }, { length: 30 }]);
});

it('an alarm waits again after a low or missing data point', () => {
  const alarm = createAlarm(20, 10, (value) => value > 5);
  expect(
    [9, 9, 6, 1, 9, undefined, 9, 7, 8].flatMap((value, i) => alarm.look(10 * i, reading(value))?.value ?? []),
  ).toEqual([6, 7, 8]);
});

it.each([
  [0, 4, 1],
  [0, undefined, 0],
  [3, 4, 3],
])('a decision for %i with %s unserved calls becomes %i', (replicas, unserved, woken) => {
  expect(
    wakeOnCall({ decide: () => ({ replicas, reason: '' }) }).decide(observing({ replicas: 0, unserved })).replicas,
  ).toBe(woken);
});

it('the total CPU load counts an instance whose sample is late, but not one that is too new', () => {
  const instances = [
    { usage: { cores: 1, sampledAt: 100, window: 30 } },
    { readinessChangedAt: 70 },
    { readinessChangedAt: 71 },
    { terminating: true },
    { ready: false },
  ].map((changes) => ({ phase: 'running', ready: true, request: 4, readinessChangedAt: 0, ...changes }));
  const observation = observing({ instances, queueLength: 21 });
  expect(readMetric('cpu', observation)).toEqual({ value: 0.25, total: 0.5 });
  expect(readMetric('queue', observation, observation.instances.slice(0, 1))).toEqual({ value: 7, total: 21 });
  expect(readMetric('queue', observation, [])).toBeUndefined();
});

it('a rounding error adds no instance', () =>
  expect([instancesFor(0.1 + 0.2, 0.1), instancesFor(0.31, 0.1)]).toEqual([3, 4]));

it('only a single target is a signal, and its latency is in seconds', () => {
  const options: Record<string, number>[] = [{}, { latency: 250_000 }, { cpu: 0.5, queue: 3 }];
  expect(options.map((each) => signalOfTargets(each, 0.8)?.target)).toEqual([0.8, 0.25, undefined]);
});

it.each([
  ['up', 'percent', 50, 6, 2, 6],
  ['up', 'instances', 3, 6, 2, 7],
  ['down', 'percent', 50, 8, -2, 5],
  ['down', 'instances', 3, 8, -2, 7],
] as const)(
  'a policy %s by %s counts from the size at the start of its period',
  (direction, kind, value, current, change, limit) => {
    const events = [{ time: 85, change }];
    expect(scaleLimit(direction, current, [{ kind, value, period: 60 }], 'max', events, 100)).toBe(limit);
  },
);
