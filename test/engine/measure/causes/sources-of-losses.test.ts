/** How sources are found, kept and discounted, on scripted faults and losses. */

import { describe, expect, it, vi } from 'vitest';
import type { CallFailure } from '../../../../src/engine/kernel/observations/call-failure.ts';
import { attributionFromKey, attributionKey } from '../../../../src/engine/measure/causes/attribution.ts';
import { causeMetrics } from '../../../../src/engine/measure/causes/cause-metrics.ts';
import { indirectSources } from '../../../../src/engine/measure/causes/indirect-sources.ts';
import type { Blame } from '../../../../src/engine/measure/causes/inquiry.ts';
import { availabilityOfMeasure } from '../../../../src/engine/measure/causes/measured-causes.ts';
import { neighbourhoods } from '../../../../src/engine/measure/causes/neighbourhoods.ts';
import { SaturationEpisodes } from '../../../../src/engine/measure/causes/saturation-episodes.ts';
import { saturationReasons } from '../../../../src/engine/measure/causes/saturation-reasons.ts';
import { StandingLosses } from '../../../../src/engine/measure/causes/standing-losses.ts';
import { summarizeCauses } from '../../../../src/engine/measure/causes/summarize-causes.ts';
import { attributionOf, watchCauses } from '../../../../src/engine/measure/causes/watch-causes.ts';
import { findActivity, watchMechanisms } from '../../../../src/engine/measure/causes/watch-mechanisms.ts';
import { type ObservedService, watchSystem } from '../../../../src/engine/measure/causes/watch-system.ts';
import type { Cause } from '../../../../src/engine/measure/incidents/causes.ts';
import { NO_FAULT } from '../../../../src/engine/measure/incidents/missing-voters.ts';
import { UNANSWERED } from '../../../../src/engine/measure/measured-requests.ts';
import {
  degradedAt,
  downAt,
  during,
  emit,
  MILD,
  type ScriptedFault,
  scriptFaults,
  secondsSpan,
  stub,
  USERS,
} from '../partial-inputs.ts';
import { createScript, micros } from '../script.ts';

const CRASH = { kind: 'crash', description: 'crash of n1' };
const OVERLOAD: Blame = { service: 'web', cause: 'overload', source: undefined };
const BY_CRASH: Blame = { ...OVERLOAD, source: CRASH };

describe('a fault source', () => {
  const at = (seconds: number) => ({
    nodes: undefined,
    since: micros(seconds),
    until: micros(seconds),
    aftermath: true,
  });

  it.each([
    [97, 110],
    [75, 125],
    [10, 160],
  ])('from %d s to 100 s has effects until %d s', (start, last) => {
    const { find } = scriptFaults(['crash', [1], start, 100]);
    expect([start - 1, start, last, last + 1].map((time) => find(at(time))?.kind)).toEqual([
      undefined,
      'crash',
      'crash',
      undefined,
    ]);
    expect(find({ ...at(101), aftermath: false })).toBeUndefined();
  });

  it('ranks by severity, then by being active, then by its start', () => {
    const { find } = scriptFaults(['crash', [], 1, 8], ['pause', [1], 2, 4], ['delay', [1], 3, 99, MILD]);
    expect([4, 5, 9, 30].map((time) => find(at(time))?.kind)).toEqual(['pause', 'crash', 'pause', 'delay']);
    expect(find({ ...at(4), nodes: new Set([7]) })?.kind).toBe('crash');
  });

  it.each(['done', 'rolled-back', 'superseded', 'given-up'])(
    'of a release lasts from its first step until %s',
    (last) => {
      const { script, find } = scriptFaults();
      for (const [i, change] of ['begun', 'failed', last].entries())
        emit(script, 'release', i + 1, { service: 'web', release: 1, change });
      expect(find(at(2))).toMatchObject({ ...during(1, 3), change: 'web.release-1' });
    },
  );
});

describe('an episode of saturation', () => {
  const DOWNSTREAM: Blame = { service: 'db', cause: 'leader crash', source: CRASH };
  function blames(first: Blame, downstream: Blame | undefined, times: number[], extendedFrom?: number) {
    const episodes = new SaturationEpisodes();
    episodes.attribute(micros(1), first, downstream);
    if (extendedFrom) episodes.extend(micros(extendedFrom), micros(500));
    return times.map((time) => episodes.attribute(micros(time), OVERLOAD, undefined));
  }

  it('keeps its trigger over gaps of up to 15 s', () => {
    expect(blames(BY_CRASH, undefined, [16, 31, 46.1])).toEqual([BY_CRASH, BY_CRASH, OVERLOAD]);
  });

  it('charges a faulty downstream service with 30 s of backlog', () => {
    expect(blames(OVERLOAD, DOWNSTREAM, [16, 31, 32])).toEqual([DOWNSTREAM, DOWNSTREAM, BY_CRASH]);
    expect(blames(OVERLOAD, { ...DOWNSTREAM, source: undefined }, [2])).toEqual([OVERLOAD]);
  });

  it('does not charge a service that failed only after it began', () => {
    const episodes = new SaturationEpisodes();
    expect([undefined, DOWNSTREAM, undefined].map((each, i) => episodes.attribute(i, OVERLOAD, each))).toEqual([
      OVERLOAD,
      DOWNSTREAM,
      OVERLOAD,
    ]);
  });

  it('lasts through extrapolated time unless it had ended', () => {
    expect(blames(OVERLOAD, DOWNSTREAM, [501], 16)).toEqual([DOWNSTREAM]);
    expect(blames(OVERLOAD, DOWNSTREAM, [501], 17)).toEqual([OVERLOAD]);
  });
});

describe('a standing loss', () => {
  function standing(times: number[]) {
    const losses = new StandingLosses();
    for (const time of times) losses.discount('users', micros(time), OVERLOAD);
    return (time: number, blame = BY_CRASH, client = 'users') => losses.discount(client, micros(time), blame).source;
  }

  it.each([
    [[1, 2, 3, 4, 4], 9, undefined],
    [[1, 2, 3, 4, 4], 9.1, CRASH],
    [[1, 2, 3, 4], 5, CRASH],
    [[1, 2, 3, 3, 3.9], 5, CRASH],
    [[1, 3, 5, 7, 11], 11 + 8 * 2, undefined],
    [[1, 3, 5, 7, 11], 27.1, CRASH],
    [[-5, -4, -3, -2, -1], 1, NO_FAULT],
    [[-4, -3, -2, -1, 0], 1, undefined],
  ])('at %j leaves a loss at %d s with the source %j', (times, time, source) => {
    expect(standing(times)(time)).toBe(source);
  });

  it('explains only its rate, its client and causes of load', () => {
    // The rate is (9 + 2·3) / 8 s = 1.875/s: 6.625 losses at first, and 0.625 + 3.75 after 2 s.
    const lose = standing([1, 2, 3, 4, 5, 6, 7, 8, 9]);
    expect([lose(9, BY_CRASH, 'others'), lose(9, { ...BY_CRASH, cause: 'partition' })]).toEqual([CRASH, CRASH]);
    const explained = (time: number) => Array.from({ length: 10 }).filter(() => lose(time) === undefined).length;
    expect([explained(10), explained(12)]).toEqual([6, 4]);
  });
});

describe('the neighbourhood of a service', () => {
  const system = stub<ObservedService[]>([
    { name: 'web', nodes: [0], calls: [{ target: 'db' }] },
    {
      name: 'db',
      nodes: [1],
      calls: [],
      reliesOn: ['auth'],
      operations: [{ kind: 'revocation', service: 'db', ...during(5, 2000) }],
    },
    { name: 'auth', nodes: [2], calls: [] },
    { name: 'batch', nodes: [2, 3], calls: [] },
    { name: 'far', nodes: [4], calls: [] },
  ]);
  const around = (name: string, ...faults: ScriptedFault[]) =>
    neighbourhoods(system, new Map(), scriptFaults(...faults).find)(name);

  it('follows calls both ways, dependencies and shared nodes', () => {
    expect(around('db').services).toEqual(new Set(['web', 'db', 'auth', 'batch']));
  });

  it.each<[Cause, ScriptedFault, boolean]>([
    ['unknown', ['crash', [3], 689, 690], true],
    ['unknown', ['crash', [3], 688, 689], false],
    ['unknown', ['crash', [4], 990], false],
    ['unknown', ['crash', [9], 990], true],
    ['dependency', ['crash', [0], 990], false],
    ['application error', ['crash', [0], 990], false],
    ['access denied', ['crash', [0], 990], false],
    ['overload', ['crash', [1], 940], true],
    ['overload', ['crash', [1], 939], false],
    ['overload', ['crash', [1], 10, 990], true],
    ['overload', ['crash', [0], 980, 985], false],
    ['overload', ['crash', [0], 10], true],
    ['overload', ['slow-disk', [0], 10], false],
    ['rate limit', ['delay', [0], 990, 2000, { ...MILD, addedLatency: 1 }], false],
    ['slow response', ['delay', [0], 990, 2000, { ...MILD, addedLatency: 1 }], true],
    ['slow response', ['delay', [0], 990, 2000, MILD], false],
  ])('explains %s at 1000 s by %j: %s', (cause, fault, explains) => {
    expect(around('web', fault).sourceOf(cause, micros(1000), micros(1001)) !== undefined).toBe(explains);
  });

  it('prefers an active fault that has the effect', () => {
    const { sourceOf } = around('web', ['partition', [1], 1, 5], ['pause', [1], 2]);
    expect([5, 6].map((at) => sourceOf('partition', micros(at), micros(7))?.kind)).toEqual(['partition', 'pause']);
  });

  it.each<[Cause, number, number, number]>([
    ['overload', 70, 300, 1],
    ['overload', 70, 299, 0],
    ['overload', 71, 9999, 0],
    ['unknown', 310, 9999, 1],
    ['unknown', 311, 9999, 0],
    ['dependency', 11, 9999, 0],
  ])('continues a loss that ended at 10 s with %s at %d s of %d s: %d', (cause, at, length, charged) => {
    // 1.25 losses in 60 s would be 5 in the other 240 s.
    const losses = [
      { ...BY_CRASH, service: 'db', ...during(5, 10), count: 1 },
      { ...OVERLOAD, cause, ...during(at, at), count: 1.25 },
    ];
    expect(indirectSources(losses, around, micros(length)).size).toBe(charged);
  });
});

describe('the log of causes', () => {
  function begin(blame: Blame) {
    const script = createScript();
    const attribution = { attribute: vi.fn((_: CallFailure) => blame), extendSaturation: vi.fn() };
    const clients = [{ name: 'users' }, { name: 'probes', probe: { every: micros(2) } }];
    const causes = watchCauses(script.trace, stub(attribution), stub(clients), during(0, 100), () => new Map());
    const lost = vi.fn();
    causes.onLost(lost);
    return { script, attribution, causes, lost };
  }

  it('divides the measured losses of users at pauses of more than 1 s', () => {
    const { script, causes, lost, attribution } = begin(BY_CRASH);
    for (const [since, until] of [
      [-1, 1],
      [2, 3],
      [4, 5],
      [6.5, 7],
      [99, 103],
    ])
      script.operation('fail', since, until, USERS);
    expect(causes.finish({ web: { [UNANSWERED]: 3 } })).toMatchObject([
      { source: 'crash of n1', sourceKind: 'crash', count: 7 },
    ]);
    expect(causes.losses()).toMatchObject([
      { ...secondsSpan(2, 5), count: 2 },
      { ...secondsSpan(6.5, 7), count: 1 },
      { ...secondsSpan(99, 100), count: 4 },
    ]);
    expect(lost.mock.calls.map(([, madeAt]) => madeAt)).toEqual([2, 4, 6.5, 99].map(micros));
    expect(attribution.attribute).toHaveBeenCalledTimes(6);
  });

  it('merges untraced losses only within a second of the first', () => {
    const { script, causes } = begin(OVERLOAD);
    for (const at of [2, 2.9, 3]) script.operation('fail', at, at, USERS);
    causes.finish({});
    expect(causes.losses().map(({ count, source }) => [count, source])).toEqual([
      [2, undefined],
      [1, undefined],
    ]);
  });

  it('joins successive probes with the same blame, which are no lost requests', () => {
    const { script, causes, attribution } = begin(BY_CRASH);
    attribution.attribute.mockReturnValueOnce(OVERLOAD);
    for (const at of [1, 3, 5, 99]) script.operation('fail', at, at + 1, { f: 'call' });
    expect(causes.finish({})).toEqual([]);
    expect(causes.probesFrom(10)).toMatchObject([during(1, 3), during(3, 7), during(99, 100)]);
  });

  it.each([
    [50, micros(20)],
    [22, micros(19) - 1],
  ])('moves a sampled failure into a segment from 20 s to %d s', (end, since) => {
    const { script, causes, attribution, lost } = begin(BY_CRASH);
    const times = { since: micros(1), until: micros(4) };
    const nested = (each: object) => ({
      ...each,
      suspect: each,
      followedBy: each,
      divertedBy: each,
      blockedBy: { call: each },
    });
    const requests = [false, true].map((probe) => ({
      caller: { probe, f: 'call' },
      failures: [{ count: 7, failure: nested(times) }],
    }));
    emit(script, 'extrapolation', end, { from: micros(20), carriedSince: 0, requests });
    expect(attribution.attribute).toHaveBeenCalledWith(nested({ since, until: since + micros(3) }));
    expect(attribution.extendSaturation).toHaveBeenCalledWith(micros(20), micros(end));
    expect(lost.mock.calls).toEqual([[BY_CRASH, micros(20), 7]]);
    expect(causes.finish({})).toMatchObject([{ count: 7 }]);
  });
});

describe('the log of mechanisms', () => {
  function activity(kind: string, ...events: [number, object][]) {
    const script = createScript();
    const finish = watchMechanisms(script.trace, during(10, 110));
    for (const [at, fields] of events) emit(script, kind, at, { service: 'web', ...fields });
    return finish();
  }

  it('joins actions within a 50th of the period', () => {
    const retry = { event: 'retry' };
    const all = activity('routing', [11, retry], [13, retry], [15.1, retry], [20, { event: 'healthy' }], [110, retry]);
    expect(all).toEqual([{ subject: 'web', action: 'retry', spans: [secondsSpan(11, 13), secondsSpan(15.1, 15.1)] }]);
    expect([
      findActivity(all, 'web', 'retry'),
      findActivity(all, 'db', 'retry'),
      findActivity(all, 'web', 'hedge'),
    ]).toEqual([all[0], undefined, undefined]);
  });

  it('has only growth and bad changes', () => {
    const once = [{ spans: [secondsSpan(20, 20)] }];
    expect(
      activity('scaling', [20, { from: 2, to: 3 }], [30, { from: 3, to: 3 }], [40, { from: 3, to: 1 }]),
    ).toMatchObject(once);
    expect(
      activity(
        'series',
        [20, { change: 'begun', isBad: true }],
        [30, { change: 'begun' }],
        [40, { change: 'skipped', isBad: true }],
      ),
    ).toMatchObject(once);
  });

  it('has the highest reading of a state in the period', () => {
    const state = (until: number, value: number) => ({
      until: micros(until),
      value,
      signal: { metric: 'cpu', target: 2 },
    });
    expect(
      activity('scaling-state', [5, state(10, 9)], [10, state(15, 3)], [15, state(20, 5)], [20, state(25, 4)]),
    ).toMatchObject([{ isState: true, spans: [secondsSpan(10, 25)], reading: { target: 2, peak: 5 } }]);
  });

  it('has the starts of repairs that cured nothing or never ended', () => {
    const step = (node: number, change: string, cured: number[] = []) => ({
      rule: 'dead',
      nodes: [node],
      change,
      cured,
    });
    expect(
      activity(
        'repair',
        [20, step(1, 'begun')],
        [30, step(2, 'begun')],
        [40, step(2, 'done')],
        [50, step(3, 'begun')],
        [60, step(3, 'done', [1])],
      ),
    ).toEqual([{ subject: 'dead', action: 'futile repair', spans: [secondsSpan(20, 20), secondsSpan(30, 30)] }]);
  });
});

it('a service has the mean downtime of its shards, and the use of slots and ports within the period', () => {
  let now = 0;
  const logs = [[downAt(5, 'restore'), degradedAt(14, 'replica lag')], [downAt(28, 'restore')]].map(
    (conditions, i) => ({ name: `db/${i}`, conditions, settle: vi.fn() }),
  );
  const db = {
    name: 'db',
    health: () => logs,
    slotUse: () => ({ taken: now * now, available: 100 * now }),
    portUse: () => [micros(50 + now / 10), micros(now / 4)],
  };
  const system = watchSystem([stub(db)], stub({}), during(10, 30));
  for (now of [10, 20, 30, 40]) system.look(micros(now));
  expect(system.finish().db).toEqual({
    downShare: (4 + 2) / 40,
    slotUtilization: 800 / 2000,
    bandwidthUtilization: 0.25,
  });
  expect(logs[1].settle).toHaveBeenCalledWith(micros(30) + 1);
});

describe('the summary of causes', () => {
  const lost = (service: string, cause: string, count: number, sourceKind = 'none') => ({
    service,
    cause,
    count,
    source: 'x',
    sourceKind,
  });
  function summaryWith(busyShare: number, web: object, lostRequests: object[] = [], db = {}) {
    const services = {
      web: { calls: [{ target: 'db' }], downShare: 0.01, ...web },
      db: { calls: [], downShare: 0.02, ...db },
      batch: { calls: [], downShare: 0 },
    };
    const run = { system: { clients: [{ target: 'web' }], services }, incidents: [], lostRequests };
    const load = { web: { peakToMean: 1, nodes: [{ busyShare }, { busyShare: 0, inServiceShare: 0 }] } };
    return summarizeCauses(
      stub([run, run]),
      stub({ virtualSeconds: 100, availability: { requests: { attempted: 400 } }, load }),
    );
  }

  it.each([
    [0.9, {}, [], 'cpu'],
    [0.89, { slotUtilization: 0.89, bandwidthUtilization: 0.89 }, [], undefined],
    [0.9, { bandwidthUtilization: 0.9 }, [], 'bandwidth'],
    [0.95, { bandwidthUtilization: 0.9 }, [], 'cpu'],
    [0.8, { slotUtilization: 1 }, [], 'cpu'],
    [0.7, { slotUtilization: 0.9 }, [], 'slots'],
    [0.7, { slotUtilization: 0.9 }, [lost('db', 'restore', 1)], undefined],
    [0, {}, [lost('web', 'queue full', 1), lost('db', 'overload', 19)], 'queue'],
    [0, {}, [lost('web', 'queue full', 1), lost('db', 'overload', 20)], undefined],
    [0, {}, [lost('web', 'queue full', 1), lost('web', 'overload', 2)], 'cpu'],
    [0, {}, [lost('web', 'queue full', 1, 'crash')], undefined],
  ])('finds the bottleneck at a CPU use of %d with %j (case %#)', (cpu, web, losses, bottleneck) => {
    expect(summaryWith(cpu, web, losses).system?.services.web.bottleneck).toBe(bottleneck);
  });

  it('does not blame slots that wait for a saturated service', () => {
    expect(
      summaryWith(0, { slotUtilization: 1 }, [], { slotUtilization: 1 }).system?.services.web.bottleneck,
    ).toBeUndefined();
  });

  it('has metrics by service, cause and kind of source', () => {
    const summary = summaryWith(0.3, { throughput: 3, offeredLoad: 4 }, [
      lost('db', 'queue full', 2, 'crash'),
      lost('web', 'queue full', 6),
    ]);
    const metrics = Object.fromEntries(causeMetrics(stub(summary)));
    expect(metrics).toMatchObject({
      'lostRequests.service.web.share': 0.75,
      'lostRequests.cause.queue-full.count': 16,
      'lostRequests.source.crash.count': 4,
      'downtime.service.db.seconds': 0,
      'services.web.availability': 1 - 12 / 400,
      'services.db.availability': 0.98,
      'services.web.utilization': 0.3,
      'services.web.throughput': 3,
      'services.web.offeredLoad': 4,
    });
    expect(Object.keys(metrics).filter((name) => name.includes('batch'))).toEqual([]);
    expect(summary.system?.services.db).toMatchObject({ lostShare: 0.25, downtimeShare: 0 });
  });

  it('reads keys and measures back', () => {
    const attribution = attributionOf(BY_CRASH);
    expect(attributionFromKey(attributionKey(attribution))).toEqual(attribution);
    expect(['time', 'final downtime', 'final lost requests', 'errors'].map(availabilityOfMeasure)).toEqual([
      'time',
      'time',
      'requests',
      undefined,
    ]);
  });
});

// Two runs with 1000 attempts each in 40 s at half of the CPU give a capacity of 100/s.
it.each([
  [{ offeredLoad: 89 }, 0.25, 1, { saturatingRetries: 0.25, duplicateWork: { share: 0.25, queue: 'jobs' } }],
  [{ offeredLoad: 90 }, 0.25, 1, { duplicateWork: { share: 0.25, queue: 'jobs' } }],
  [{ offeredLoad: 1, bottleneck: 'queue' }, 0.25, 1, { duplicateWork: { share: 0.25, queue: 'jobs' } }],
  [{ offeredLoad: 89 }, 0.24, 1.49, {}],
  [{}, 0, 1.5, { hotSpot: { peakToMean: 1.5 } }],
  [{ utilization: 0.9 }, 0, 1.5, {}],
  [{ slotUtilization: undefined }, 0, 1.5, {}],
])(
  'a saturated service with %j, %d of repeated work and a peak of %d has the reasons %j',
  (own, share, peakToMean, reasons) => {
    const pools = { web: { counts: { ok: 1000 }, retryShare: { mean: share } } };
    const queues = { jobs: { duplicates: { mean: share }, processed: { mean: 1 - share } } };
    const web = { bottleneck: 'cpu', utilization: 0.5, slotUtilization: 1, calls: [], ...own };
    const all = new Map(Object.entries({ web, jobs: { calls: [{ target: 'web' }] } }));
    const summary = { virtualSeconds: 40, pools, queues, load: { web: { peakToMean } } };
    expect(saturationReasons('web', stub(web), stub(all), stub(summary), 2)).toEqual(reasons);
  },
);
