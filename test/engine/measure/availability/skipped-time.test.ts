import { expect, it } from 'vitest';
import { FAILED, UNKNOWN } from '../../../../src/engine/kernel/observations/observation-columns.ts';
import { watchRequests } from '../../../../src/engine/measure/availability/by-request.ts';
import {
  availabilityByTime,
  outagesOfPlace,
  totalWeight,
} from '../../../../src/engine/measure/availability/by-time.ts';
import { UserActivity, watchUsers } from '../../../../src/engine/measure/availability/by-user.ts';
import { firstAndLastRequest } from '../../../../src/engine/measure/availability/extrapolated-requests.ts';
import { ExtrapolatedUsers } from '../../../../src/engine/measure/availability/extrapolated-users.ts';
import { watchProbes } from '../../../../src/engine/measure/availability/probe-log.ts';
import { type UptimeCurve, userUptime } from '../../../../src/engine/measure/availability/uptime-curve.ts';
import { UNANSWERED } from '../../../../src/engine/measure/measured-requests.ts';
import { during } from '../partial-inputs.ts';
import { micros } from '../script.ts';
import { near, sparseScript } from '../sparse-script.ts';

const WEB = { name: 'web', zones: ['a', 'b'], users: 2 };
const PROBES = { name: 'probes', zones: ['a', 'b'], users: 1, probe: { every: micros(2), timeout: micros(1) } };
const USER = { client: 'web', probe: false, service: 'store', zone: 'a', f: 'write' } as const;
const PROBE = { ...USER, client: 'probes', probe: true };
const stepsOf = ({ times, up, down }: UptimeCurve) => [...times].map((time, i) => [time, up[i], down[i]]);

it('counts simulated, skipped and extrapolated requests together', () => {
  const { trace, operation, invoke, publish } = sparseScript();
  const watch = watchRequests(trace, [WEB, PROBES], during(0, 100));
  operation('ok', 0, 1, { ...USER, f: 'read' });
  operation('info', 1, 3, { ...USER, reason: 'timeout' });
  operation('info', 4, 9, { ...USER, reason: 'timeout', service: 'store/2' });
  publish(20, 'skip', { credits: [{ ...USER, count: 100 }] });
  const failures = [
    { change: FAILED, reason: 'overload', count: 11 },
    { change: UNKNOWN, reason: 'timeout', count: 5 },
  ];
  publish(30, 'extrapolation', { requests: [USER, PROBE].map((caller) => ({ caller, answered: 40, failures })) });
  invoke(99, USER);
  expect(watch.inFlight).toBe(1);
  const result = watch.finish();
  expect(result).toEqual({
    share: 141 / 160,
    counts: { attempted: 160, ok: 141, failed: 11, unknown: 8 },
    errors: { overload: 11, timeout: 7, [UNANSWERED]: 1 },
    errorsByService: { store: { overload: 11, timeout: 6, [UNANSWERED]: 1 }, 'store/2': { timeout: 1 } },
    unanswered: { 'web.write': 19, 'probes.write': 16 },
    timeouts: { 'web.write': { count: 8, waitedSeconds: 2 }, 'probes.write': { count: 5, waitedSeconds: 0 } },
  });
  expect(Object.values(result.errors)).toEqual([11, 7, 1]);
});

it('logs extrapolated ticks in order, and the shortages of failed probes, by shard', () => {
  const { trace, operation, publish } = sparseScript();
  const probe = {
    ...PROBES.probe,
    shards: 2,
    lacksCores: () => true,
    lacksBandwidth: (waited: number) => waited === micros(1),
  };
  const log = watchProbes(trace, [{ ...PROBES, probe }], during(0, 100));
  operation('fail', 1, 2);
  operation('fail', 2, 2.5, { service: 'store/2' });
  operation('ok', 3, 4);
  publish(20, 'extrapolation', {
    requests: [
      {
        caller: PROBE,
        failures: [
          { change: FAILED, ticks: [micros(11)] },
          { change: UNKNOWN, ticks: [micros(9)] },
        ],
      },
    ],
  });
  const places = log.finish();
  expect(places[0].runs.map(({ outcome }) => outcome)).toEqual(['fail', 'ok', 'info', 'fail', 'ok']);
  expect(places.map(outagesOfPlace)).toEqual([[during(0, 3), during(9, 13)], [during(2, 4)]]);
  expect(places).toMatchObject([
    { cpuShortages: [micros(2)], bandwidthShortages: [micros(2)] },
    { bandwidthShortages: undefined },
  ]);
  const all = [...places, { ...places[1], client: 'other', shards: 1 }];
  expect(availabilityByTime(all, micros(100))).toEqual({
    mean: near(1 - 6.5 / 200),
    byZone: { 'probes/a': near(0.955), 'other/a': near(0.98) },
  });
  expect([totalWeight(all), [...log.machines]]).toEqual([2, [10]]);
});

it('splices gaps into the curve, with the users that are active in them', () => {
  const gaps = new ExtrapolatedUsers([{ ...WEB, users: 8 }, PROBES]);
  const calls = (caller: object, answered: number, count: number) => ({ caller, answered, failures: [{ count }] });
  gaps.add({ from: 10, time: 30, requests: [calls(USER, 40, 6), calls(USER, 8, 10)] } as never);
  gaps.add({ from: 35, time: 75, requests: [calls(PROBE, 1, 3)] } as never);
  expect([10, 30, 35, 80].map((time) => gaps.withoutGaps(time))).toEqual([10, 10, 15, 20]);
  const curve = {
    times: Float64Array.of(0, 10, 12, 20),
    up: Float64Array.of(5, 4, 3, 0),
    down: Float64Array.of(0, 1, 2, 0),
  };
  // A user makes 8 requests in the first gap, and so 2 within the cutoff. Both zones of the probe are always active.
  const active = 8 * (1 - Math.exp(-2));
  expect(stepsOf(gaps.splice(curve, 5))).toEqual([
    [0, 5, 0],
    [10, near(2 + 0.75 * active), near(0.25 * active)],
    [30, 4, 1],
    [32, 3, 2],
    [35, 0.5, 1.5],
    [75, 3, 2],
    [80, 0, 0],
  ]);
  expect(stepsOf(gaps.splice(curve, Infinity))[1]).toEqual([10, 2 + 6, 2]);
});

it.each([
  [WEB, USER],
  [PROBES, PROBE],
])('skipped requests end the downtime of the user of their machine (%#)', (client, caller) => {
  const { trace, operation, publish } = sparseScript();
  const finish = watchUsers(trace, [client], during(0, 100));
  operation('fail', 8, 8, caller);
  operation('fail', 9, 9, { ...caller, zone: 'b', user: 1 });
  const credit = { ...caller, zone: 'b', rhythm: { first: micros(11), every: micros(5) } };
  publish(40, 'skip', {
    from: micros(10),
    credits: [
      { ...credit, count: 4 },
      { ...credit, f: 'read', count: 2 },
    ],
  });
  // The cutoff is the interval of 5 s, and the sixth request comes at 36 s.
  expect(userUptime(finish())).toBeCloseTo(30 / (30 + 5 + 2), 9);
});

it('the state of a user carries over an extrapolated gap', () => {
  const { trace, operation, publish } = sparseScript();
  const finish = watchUsers(trace, [WEB, PROBES], during(0, 60));
  operation('fail', 3, 3, USER);
  publish(55, 'extrapolation', { from: micros(10), requests: [] });
  operation('ok', 57, 57, USER);
  expect(userUptime(finish())).toBe(3 / (7 + 2 + 3));
});

it('keeps users and requests when their tables grow', () => {
  const activity = new UserActivity({ start: 0, end: 100 });
  for (let user = 0; user <= 1024; user++) activity.record(user, 3, user > 0);
  activity.record(0, 10, true);
  expect(stepsOf(activity.finish()).slice(1, 4)).toEqual([
    [3, 1024, 1],
    [10, 1, 0],
    [17, 0, 0],
  ]);
  const calibrated = new UserActivity({ start: 0, end: 100 }, 2);
  for (const time of [3, 10]) calibrated.record(0, time, false);
  calibrated.credit(20, { first: 1024, step: 1, users: 1, requests: 3, length: 30, rhythm: { first: 1, every: 4 } });
  expect(userUptime(calibrated.finish())).toBe((8 + 7) / (8 + 7 + 14));
});

it('a single skipped request is the first and the last of its user', () => {
  expect(firstAndLastRequest({ users: 1, requests: 1, length: 9, rhythm: { first: 2, every: 9 } }, 0)).toEqual({
    first: 2,
    last: 2,
  });
});
