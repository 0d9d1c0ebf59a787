/** The health of a store on the nodes 0 to 2, and the causes of its outages, from scripted faults. */

import { describe, expect, it } from 'vitest';
import { SECOND } from '../../../../src/core/time.ts';
import type { ProbePlace } from '../../../../src/engine/measure/availability/probe-log.ts';
import { attributeOutage, type PlaceContext } from '../../../../src/engine/measure/incidents/attribute-outage.ts';
import { watchRefusals } from '../../../../src/engine/measure/incidents/fault-log.ts';
import { sampleHealth } from '../../../../src/engine/measure/incidents/health.ts';
import { incidentsOf } from '../../../../src/engine/measure/incidents/incidents.ts';
import { type LeaderlessOptions, watchLeaderless } from '../../../../src/engine/measure/incidents/leaderless.ts';
import { type LeadershipOptions, watchLeadership } from '../../../../src/engine/measure/incidents/leadership.ts';
import { createVoters } from '../../../../src/engine/measure/incidents/voters.ts';
import {
  degradedAt,
  downAt,
  during,
  emit,
  MILD,
  near,
  type ScriptedFault,
  scriptFaults,
  secondsSpan,
  servingAt,
  stub,
  USERS,
} from '../partial-inputs.ts';
import { createScript, micros, type Script } from '../script.ts';

const NODES = new Set([0, 1, 2]);

const contextWith = (more: Partial<PlaceContext>, ...faults: ScriptedFault[]): PlaceContext => ({
  conditions: [],
  cuts: [],
  faults: scriptFaults(...faults).faults,
  nodes: NODES,
  grace: micros(2),
  otherwise: 'unknown',
  refusals: undefined,
  known: [],
  cpuShortages: [],
  blame: (piece) => ({ ...piece, service: 'db', source: piece.fault }),
  ...more,
});
const refused = (reason: string, at: number) => ({
  refusals: { overload: [], denied: [], [reason]: [{ time: micros(at) }] },
});

it.each<[string, Partial<PlaceContext>, ...ScriptedFault[]]>([
  ['10-20 overload', { cpuShortages: [micros(8)] }],
  ['10-20 overload', { cpuShortages: [micros(22)] }],
  ['10-20 unknown', { cpuShortages: [7.9, 22.1].map(micros), bandwidthShortages: [0] }],
  ['10-20 bandwidth saturated', { cpuShortages: [micros(15)], bandwidthShortages: [micros(15)] }],
  ['10-20 overload (slow-cpu 1)', { bandwidthShortages: [micros(15)] }, ['slow-cpu', [1], 5]],
  ['10-20 overload', { cpuShortages: [micros(15)] }, ['delay', [1], 5, 99, MILD]],
  ['10-20 disk stall (slow-disk 1)', { cpuShortages: [micros(15)], ...refused('overload', 15) }, ['slow-disk', [1], 5]],
  [
    '10-20 election (pause)',
    {
      cpuShortages: [micros(15)],
      conditions: [downAt(5, 'election', { episode: { trigger: { description: 'pause' } } })],
    },
  ],
  ['10-20 overload', refused('overload', 10), ['delay', [1], 5, 99, MILD]],
  ['10-20 overload', refused('overload', 22)],
  ['10-20 unknown', refused('overload', 9.9)],
  ['10-20 access denied', { ...refused('denied', 15), conditions: [degradedAt(5, 'replica lag')] }],
  [
    '10-20 restore',
    { ...refused('denied', 15), conditions: [downAt(5, 'restore')], cuts: [degradedAt(6, 'partition')] },
  ],
  ['10-12 restore; 12-20 restore', { conditions: [downAt(12, 'restore')] }],
  ['10-13 unknown; 13-20 restore', { conditions: [downAt(13, 'restore')] }],
  ['10-11 restore; 11-20 restore', { conditions: [downAt(5, 'restore'), servingAt(9)] }],
  [
    '10-12 disk stall (slow-disk 1); 12-20 replica down (crash 2)',
    { conditions: [downAt(12, 'replica down')] },
    ['slow-disk', [1], 5],
    ['crash', [2], 12],
  ],
  [
    '10-11 replica down (crash 2); 11-20 replica down (crash 2)',
    { conditions: [downAt(11, 'replica down')] },
    ['slow-disk', [1], 5],
    ['crash', [2], 11],
  ],
  ['10-14 unknown; 14-20 disk stall (slow-disk 1)', {}, ['slow-disk', [1], 16]],
  ['10-20 disk stall (slow-disk 1)', {}, ['slow-disk', [1], 5], ['partition', [1], 16]],
  [
    '10-15 replica down (crash 1); 15-20 replica down (crash 2)',
    { conditions: [degradedAt(5, 'replica down')] },
    ['crash', [1], 5, 15],
    ['crash', [2], 7],
  ],
  [
    '10-20 partition (partition 2)',
    { conditions: [degradedAt(5, 'partition')], cuts: [degradedAt(7, 'partition')] },
    ['partition', [1], 5],
    ['partition', [2], 7],
  ],
  [
    '10-16 restore; 16-20 clock',
    {
      known: stub([
        { ...during(9, 10) },
        { ...during(11, 12), cause: 'restore' },
        { ...during(16, 17), cause: 'clock' },
        { ...during(25, 26) },
      ]),
    },
  ],
])('an outage is cut into %s (case %#)', (expected, more, ...faults) => {
  const pieces = attributeOutage(during(10, 20), contextWith(more, ...faults));
  expect(
    pieces
      .map(
        ({ start, end, cause, source }) =>
          `${start / SECOND}-${end / SECOND} ${cause}${source ? ` (${source.description})` : ''}`,
      )
      .join('; '),
  ).toBe(expected);
});

describe('the incidents of a run of 30 s', () => {
  const place = (zone: string, outages: number[][], more = {}) =>
    stub<ProbePlace>({
      zone,
      every: SECOND,
      timeout: SECOND,
      runs: outages.map(([start, end]) => ({ outcome: 'fail', ...during(start, end) })),
      ...more,
    });
  const incidents = (places: ProbePlace[], context = contextWith({})) =>
    incidentsOf(
      places,
      () => context,
      micros(30),
      () => new Map(),
    );

  it('join failures within a sweep of the keys, unless a fault begins between them', () => {
    const places = [
      place(
        'a',
        [
          [10, 11],
          [15, 17],
          [22, 26],
        ],
        { sweep: 5 },
      ),
    ];
    expect(incidents(places)).toMatchObject([
      { ...secondsSpan(10, 17), segments: [{ seconds: 3 }], censored: false },
      { ...secondsSpan(22, 26), censored: true },
    ]);
    expect(incidents(places, contextWith({}, ['crash', [1], 16]))).toHaveLength(3);
  });

  it('weigh downtime and repairs by zones and shards', () => {
    const places = [
      place('a', [[10, 20]]),
      place(
        'b',
        [
          [12, 13],
          [15, 18],
        ],
        { shards: 4 },
      ),
    ];
    const context = contextWith({ waited: ({ start, end }) => ({ noticing: 0, deciding: 0, doing: end - start }) });
    const seconds = near((10 + 4 / 4) / 2);
    expect(incidents(places, context)).toMatchObject([
      { ...secondsSpan(10, 20), zones: ['a', 'b'], segments: [{ seconds }], repair: { doing: seconds } },
    ]);
  });
});

describe('the log of faults', () => {
  it('has a fault from its start to its end', () => {
    const { faults } = scriptFaults(['delay', [], 3, 7, { name: 'lag', category: 'network' }]);
    const times = [2, 3, 7, 8].map(micros);
    expect(times.map((time) => faults.activeAt(time).length)).toEqual([0, 1, 0, 0]);
    expect(times.map((time) => faults.latestAt(time, NODES)?.description)).toEqual([
      undefined,
      'lag',
      'lag',
      undefined,
    ]);
    expect(times.map((time) => faults.degradation(time, time, NODES)?.fault.id)).toEqual([undefined, 0, 0, undefined]);
    expect(faults.faults[0].category).toBeUndefined();
  });

  it('selects a degradation by severity, cause and start', () => {
    const { faults } = scriptFaults(
      ['slow-disk', [0], 1, 50],
      ['slow-disk', [1], 2, 10],
      ['delay', [1], 3, 10],
      ['partition', [1], 4, 99, MILD],
      ['partition', [7], 5],
    );
    expect([6, 20, 60].map((at) => faults.degradation(micros(at), micros(at), NODES)?.fault.id)).toEqual([1, 0, 3]);
  });

  it('keeps one refusal a second, and only the denials of probes', () => {
    const script = createScript();
    const refusals = watchRefusals(script.trace);
    for (const at of [1, 1.9, 2]) script.operation('fail', 0, at, { ...USERS, reason: 'overload' });
    script.operation('fail', 3, 3, { ...USERS, reason: 'denied' });
    script.operation('fail', 4, 4, { reason: 'denied' });
    expect(refusals('store')).toEqual({
      overload: [{ time: micros(1) }, { time: micros(2) }],
      denied: [{ time: micros(4) }],
    });
  });
});

it('sampled health keeps the last change of each instant, and never goes back in time', () => {
  const script = createScript();
  let health = downAt(0, 'clock');
  const log = sampleHealth(stub(script), { name: 'db', nodes: [], health: () => health });
  script.node(1, 0, 'crash');
  health = downAt(0, 'restore');
  log.settle(0);
  log.settle(micros(2));
  health = degradedAt(0, 'restore');
  script.fault(3, 1, 'start', 'crash', [0]);
  const named = degradedAt(4, 'restore', { source: { description: 'backup' } });
  health = named;
  script.node(4, 0, 'restart');
  health = servingAt(0);
  script.operation('ok', 5, 5);
  expect(log.conditions).toEqual([downAt(1, 'restore'), degradedAt(3, 'restore'), named, servingAt(5)]);
});

describe('a leaderless store', () => {
  function health(options: Partial<LeaderlessOptions>, ...changes: Parameters<Script['node']>[]) {
    const script = createScript();
    const log = watchLeaderless(script.trace, {
      service: 'store',
      voters: [...NODES],
      needed: 2,
      machines: new Set([9]),
      ...options,
    });
    for (const change of changes) script.node(...change);
    log.settle(micros(100));
    return log;
  }

  it('is down with fewer replicas than a write needs', () => {
    const { conditions, cuts } = health({}, [1, 0, 'crash'], [2, 1, 'crash'], [3, 0, 'restart'], [3, 1, 'restart']);
    expect(conditions).toEqual([degradedAt(1, 'replica down'), downAt(2, 'too few replicas'), servingAt(3)]);
    expect(cuts?.get(9)).toEqual([]);
  });

  it('needs each of its write quorums', () => {
    const writeQuorums = [
      { among: [0], count: 1 },
      { among: [1, 2], count: 1 },
    ];
    expect(health({ writeQuorums }, [1, 0, 'crash']).conditions).toEqual([downAt(1, 'too few replicas')]);
    expect(health({ writeQuorums }, [1, 1, 'crash']).conditions).toEqual([degradedAt(1, 'replica down')]);
  });

  it('is degraded by a replica that is cut off', () => {
    const { conditions, cuts } = health({ connected: (from) => from !== 2 }, [1, 0, 'start']);
    expect(conditions).toEqual([degradedAt(1, 'partition')]);
    expect(cuts?.get(9)).toEqual(conditions);
  });

  it('counts stand-ins for a window, which a contact or a restart begins again', () => {
    const lateWriteQuorums = { after: micros(10), quorums: [{ among: [0], count: 1 }] };
    expect(
      health({ lateWriteQuorums }, [1, 0, 'crash'], [5, 0, 'restart'], [7, 0, 'crash'], [30, 1, 'restart']).conditions,
    ).toEqual([
      degradedAt(1, 'replica down'),
      servingAt(5),
      degradedAt(7, 'replica down'),
      downAt(17, 'too few replicas'),
      degradedAt(30, 'too few replicas'),
      downAt(40, 'too few replicas'),
    ]);
  });
});

describe('a store that node 0 leads', () => {
  function begin(options: Partial<LeadershipOptions> = {}) {
    const { script, faults } = scriptFaults();
    const log = watchLeadership(script.trace, { service: 'store', voters: [...NODES], faults, ...options });
    script.role(0, 0, 'leader', 1);
    const crash = (at: number, node: number) => {
      script.fault(at, node, 'start', 'crash', [node], `crash ${node}`);
      script.node(at, node, 'crash');
    };
    const history = () => {
      log.settle(micros(100));
      return log.conditions.map(
        ({ time, cause = 'serving', source }) => `${time / SECOND} ${cause}${source ? ` (${source.description})` : ''}`,
      );
    };
    return { script, log, crash, history };
  }

  it('blames the fault that took the last needed voter while that lasts, and not in the next episode', () => {
    const { script, crash, history } = begin();
    for (const node of NODES) crash(node + 1, node);
    script.fault(4, 1, 'end', 'crash', [1]);
    script.node(4, 1, 'restart');
    for (const node of [0, 2]) script.node(5, node, 'restart');
    script.role(6, 1, 'leader', 2);
    script.node(7, 1, 'stop');
    expect(history()).toEqual([
      '1 leader crash',
      '2 loss of quorum (crash 1)',
      '4 loss of quorum (crash 2)',
      '6 serving',
      '7 orderly stop',
    ]);
  });

  it('blames the crash of the leader in a scheme that could have gone on with it alone', () => {
    const { crash, history } = begin({ membersNeeded: () => ({ toServe: 1, toFailOver: 2 }) });
    crash(1, 0);
    crash(2, 1);
    expect(history()).toEqual(['1 leader crash', '2 too few replicas (crash 0)']);
  });

  it.each([
    [2, 'full-disk'],
    [7, 'no fault'],
  ])('blames full disks, with a fault of node %d, on %s', (filled, source) => {
    const { script, history } = begin();
    script.fault(1, 1, 'start', 'full-disk', [filled]);
    for (const node of [1, 2]) {
      emit(script, 'disk', 2, { node, change: 'full' });
      script.node(2, node, 'halt');
    }
    expect(history()).toEqual([`2 disk full (${source})`]);
  });

  it('forgets a full disk at a restart', () => {
    const { script, history } = begin();
    emit(script, 'disk', 1, { node: 0, change: 'full' });
    script.node(2, 0, 'restart');
    script.node(3, 0, 'halt');
    expect(history()).toEqual(['3 leader crash']);
  });

  it('needs enough Sentinels for a failover', () => {
    const { crash, history } = begin({ sentinels: { among: [5, 6, 7], count: 2 } });
    for (const node of [0, 5, 6, 7]) crash(node + 1, node);
    expect(history()).toEqual(['1 leader crash', '7 loss of quorum (crash 6)']);
  });

  it('blames the configuration store once the fault of the leader has ended', () => {
    const { script, crash, history } = begin({ configuration: { service: 'store', voters: [5, 6, 7] } });
    for (const node of [0, 5, 6]) crash(node + 1, node);
    script.fault(9, 0, 'end', 'crash', [0]);
    expect(history()).toEqual(['1 leader crash', '9 configuration down (crash 6)']);
  });

  it('forgets a demotion and a transfer in the next term', () => {
    const { script, history } = begin();
    script.protocol(1, 0, stub({ type: 'transfer', phase: 'started' }));
    script.protocol(1, 0, { type: 'role', role: 'follower', term: 1, demoted: true });
    script.role(2, 0, 'leader', 2);
    script.role(3, 0, 'follower', 2);
    expect(history()).toEqual(['1 configuration down', '2 serving', '3 election']);
  });

  it('waits for a needed laggard until it applies the log and a write is answered', () => {
    const { script, crash, history } = begin();
    script.protocol(1, 1, stub({ type: 'snapshot', action: 'installed' }));
    crash(2, 2);
    script.operation('ok', 3, 3);
    script.apply(4, 1, 1, 1);
    script.operation('ok', 5, 5, { f: 'read' });
    script.operation('ok', 6, 6);
    expect(history()).toEqual(['2 replica lag', '6 serving']);
  });

  it('is held up by a transfer or any missing member if it waits for each', () => {
    const { script, crash, history } = begin({ waitsForEach: true });
    script.protocol(1, 0, stub({ type: 'transfer', phase: 'started' }));
    script.protocol(2, 0, stub({ type: 'transfer', phase: 'aborted' }));
    crash(3, 2);
    expect(history()).toEqual(['1 leadership transfer', '2 serving', '3 replica down']);
    expect(begin({ waitsForEach: true, connected: (from) => from !== 2 }).history()).toEqual(['0 partition']);
  });

  it('notes the writes that were made and answered during an episode', () => {
    const { script, log, crash } = begin();
    for (const node of [1, 2]) crash(2, node);
    emit(script, 'server-write', 3, { service: 'store', type: 'ok', invokedAt: micros(2) });
    emit(script, 'server-write', 4, { service: 'store', type: 'fail', invokedAt: micros(2) });
    script.operation('ok', 1, 5);
    expect(log.episodes).toMatchObject([{ servedUntil: micros(3) }]);
  });

  it('is down only from the last write that its leader applied', () => {
    const { script, history } = begin();
    script.apply(4, 0, 1, 1, 7);
    script.apply(5, 1, 1, 1, 7);
    script.apply(6, 0, 2, 1);
    script.suspect(8, 1, 1, 7);
    script.role(9, 1, 'leader', 2);
    expect(history()).toEqual(['4 election', '9 serving']);
  });
});

it('half of the votes are no majority, and an isolated primary cannot lead', () => {
  const options = { service: 'store', voters: [...NODES], connected: (from: number) => from !== 0 };
  const canLead = (more: object) => [0, 1].map(createVoters({ ...options, ...more }).canLead);
  expect(canLead({ votes: (node: number) => [2, 1, 1][node] })).toEqual([false, false]);
  expect(canLead({ votes: (node: number) => [3, 1, 1][node] })).toEqual([true, false]);
  expect(canLead({ membersNeeded: () => ({ toServe: 1 }) })).toEqual([false, true]);
  expect(canLead({ membersNeeded: () => ({ toServe: 3 }) })).toEqual([false, false]);
});
