/** The service web runs on the nodes 0 to 2, and db on node 5. A call from node 9 to node 1 fails from 100 s to 104 s. */

import { expect, it } from 'vitest';
import type { CallFailure } from '../../../../src/engine/kernel/observations/call-failure.ts';
import { FailureAttribution } from '../../../../src/engine/measure/causes/attribute-failure.ts';
import type { WatchedPart } from '../../../../src/engine/measure/causes/inquiry.ts';
import type { Condition } from '../../../../src/engine/measure/incidents/health.ts';
import { degradedAt, downAt, emit, MILD, type ScriptedFault, scriptFaults, servingAt } from '../partial-inputs.ts';
import { micros } from '../script.ts';

interface Setting {
  readonly faults?: ScriptedFault[];
  readonly web?: Condition[];
  readonly db?: Condition[];
  readonly part?: Partial<WatchedPart>;
  readonly isInferred?: boolean;
}

const call = (symptom: CallFailure['symptom'], more: Partial<CallFailure> = {}): CallFailure => ({
  service: 'web',
  symptom,
  caller: 9,
  node: 1,
  since: micros(100),
  until: micros(104),
  ...more,
});
const toDb = (symptom: CallFailure['symptom'], more = {}) =>
  call(symptom, { service: 'db', caller: 1, node: 5, ...more });

function begin({ faults = [], web = [], db = [], part, isInferred }: Setting = {}) {
  const { script, find } = scriptFaults(...faults);
  const partOf = (name: string, nodes: number[], conditions: Condition[]): WatchedPart => ({
    service: name,
    log: { name, conditions, nodes: new Set(nodes), isInferred, settle() {} },
    allNodes: new Set(nodes),
    lacksCores: () => false,
    isCutOff: () => false,
  });
  const parts = new Map([
    ['web', { ...partOf('web', [0, 1, 2], web), ...part }],
    ['db', partOf('db', [5], db)],
  ]);
  const attribution = new FailureAttribution(parts, find);
  const blame = (failure: CallFailure): string => {
    const { service, cause, source } = attribution.attribute(failure);
    return `${service}: ${cause}${source ? ` (${source.description})` : ''}`;
  };
  return { script, blame };
}

const after = (...faults: ScriptedFault[]): Setting => ({ faults });
const NO_CORES = { lacksCores: () => true };
const NO_BANDWIDTH = { lacksBandwidth: (waited: number) => waited === micros(4) };
const SILENT = call('no-answer');
const TIMEOUT = call('no-answer', { timedOut: true });

it.each<[string, CallFailure]>([
  ['web: release (bad release v3 of web)', call('defect', { release: 3 })],
  ['web: dependency', call('error')],
  ['web: application error', call('own-error')],
  ['web: access denied', call('denied')],
  ['web: rate limit', call('rate-limit')],
  ['web: too many connections', call('connection-limit')],
  ['web: connection pool exhausted (bad release v0 of db)', call('no-connection', { suspect: toDb('defect') })],
  ['web: queue timeout', call('queue-timeout')],
  ['web: too few replicas', call('no-instance')],
  ['web: unknown', SILENT],
  ['web: slow response', TIMEOUT],
  ['web: overload', call('no-answer', { reason: 'overload' })],
  ['web: election', call('no-answer', { reason: 'not-leader' })],
  ['web: election', call('no-answer', { reason: 'leadership-lost' })],
  ['web: election', call('no-answer', { misrouted: { movedAt: 0 } })],
  ['db: overload', call('slots', { suspect: toDb('cpu') })],
  ['db: overload', call('slow', { suspect: toDb('cpu') })],
  ['db: overload', call('no-answer', { suspect: toDb('cpu') })],
  ['web: all slots busy', call('slots', { suspect: toDb('slow') })],
  ['db: slow response', call('breaker-open', { suspect: toDb('slow') })],
  ['db: slow response', call('no-instance', { suspect: toDb('slow') })],
  ['db: slow response', call('breaker-open', { service: 'sharded', suspect: toDb('slow') })],
  ['sharded: rate limit', call('rate-limit', { service: 'sharded' })],
  ['sharded: unknown', call('slow', { service: 'sharded' })],
  ['db: replica down', call('cpu', { followedBy: toDb('instance-down') })],
  ['db: partition', call('cpu', { followedBy: call('slow', { suspect: toDb('cut-off') }) })],
  ['web: overload', call('cpu', { followedBy: toDb('error') })],
  ['db: slow response', call('not-ready', { blockedBy: { call: toDb('slow'), hasFailed: true } })],
  ['web: replica down', call('not-ready', { blockedBy: { call: toDb('slow'), hasFailed: false } })],
])('the evidence alone gives %s (case %#)', (expected, failure) => {
  expect(begin().blame(failure)).toBe(expected);
});

const KILLS = { effects: { processes: 'killed' } };
const BRIDGE = { effects: { links: 'impaired' } };
const delayOf = (seconds: number) => after(['delay', [1], 90, 200, { ...MILD, addedLatency: micros(seconds) }]);

it.each<[string, CallFailure, Setting, string]>([
  [
    'a partition before a later delay',
    call('cut-off'),
    after(['partition', [9], 80], ['delay', [1], 90]),
    'partition (partition 9)',
  ],
  [
    'the path before other nodes',
    call('cut-off'),
    after(['delay', [1], 80], ['partition', [7], 90]),
    'partition (delay 1)',
  ],
  ['a partition of other nodes', call('cut-off'), after(['partition', [7], 90]), 'partition (partition 7)'],
  [
    'the later of two bridges',
    call('cut-off'),
    after(['partition', [1], 80, 200, BRIDGE], ['partition', [7], 90, 200, BRIDGE]),
    'partition (partition 7)',
  ],
  [
    'the fault of the instance',
    call('instance-down'),
    after(['crash', [1], 80], ['crash', [2], 90]),
    'replica down (crash 1)',
  ],
  ['the fault of another instance', call('instance-down'), after(['crash', [2], 90]), 'replica down (crash 2)'],
  [
    'a lasting stop before a restart',
    call('instance-down'),
    after(['crash', [1], 80, 200, KILLS], ['restart', [1], 90]),
    'replica down (crash 1)',
  ],
  [
    'a partition before the crash',
    call('instance-down', { isCutOff: true }),
    after(['partition', [9], 80], ['crash', [1], 90]),
    'partition (partition 9)',
  ],
  [
    'a crash before the partition',
    call('instance-down', { isCutOff: true }),
    after(['crash', [1], 80], ['partition', [9], 90]),
    'replica down (crash 1)',
  ],
  [
    'a crash of a reachable node',
    call('instance-down'),
    after(['partition', [9], 80], ['crash', [1], 90]),
    'replica down (crash 1)',
  ],
  ['a recent crash', call('not-ready'), after(['crash', [1], 90, 95]), 'replica down (crash 1)'],
  [
    'a slow CPU before lost capacity',
    call('cpu'),
    after(['slow-cpu', [1], 80], ['crash', [2], 90]),
    'overload (slow-cpu 1)',
  ],
  ['recently lost capacity', call('cpu'), after(['crash', [2], 90, 95]), 'overload (crash 2)'],
  ['no disk and no mild fault', call('cpu'), after(['slow-disk', [1], 80], ['delay', [1], 90, 200, MILD]), 'overload'],
  [
    'a lost cache',
    call('cpu'),
    { ...after(['crash', [7], 90, 95]), part: { caches: [{ service: 'cache', nodes: new Set([7]) }] } },
    'overload (crash 7)',
  ],
  ['a slow CPU with a free core', call('slow'), after(['slow-cpu', [1], 90]), 'slow response (slow-cpu 1)'],
  ['a delay of a 20th of the call', call('slow'), delayOf(0.2), 'network degradation (delay 1)'],
  ['no shorter delay', call('slow'), delayOf(0.199), 'slow response'],
  ['a recent delay', call('slow'), after(['delay', [9], 90, 95]), 'network degradation (delay 9)'],
  [
    'a fault that held the call up for 1 s',
    call('slow'),
    after(['delay', [1], 90], ['crash', [1], 101]),
    'network degradation (delay 1)',
  ],
  [
    'a fault within the first second',
    call('slow'),
    after(['delay', [1], 90], ['crash', [1], 100.9]),
    'replica down (crash 1)',
  ],
  ['a certificate', call('slow'), { web: [degradedAt(90, 'expired certificate')] }, 'expired certificate'],
  ['no other degradation', call('slow'), { web: [degradedAt(90, 'replica lag')] }, 'slow response'],
  ['the longest condition', SILENT, { web: [downAt(90, 'data loss'), downAt(103, 'restore')] }, 'data loss'],
  ['the later of equal conditions', SILENT, { web: [downAt(90, 'data loss'), downAt(102, 'restore')] }, 'restore'],
  ['down before degraded', SILENT, { web: [downAt(90, 'restore'), degradedAt(101, 'replica lag')] }, 'restore'],
  ['an outage within 2 s', TIMEOUT, { web: [downAt(50, 'restore'), servingAt(98.1)] }, 'restore'],
  ['no outage 2 s ago', TIMEOUT, { web: [downAt(50, 'restore'), servingAt(98)] }, 'slow response'],
  ['an outage within 30 s', SILENT, { web: [downAt(50, 'restore'), servingAt(70.1)] }, 'restore'],
  ['no outage 30 s ago', SILENT, { web: [downAt(50, 'restore'), servingAt(70)] }, 'unknown'],
  [
    'the failover that moved the leader',
    call('no-answer', { misrouted: { movedAt: micros(21) } }),
    { web: [downAt(10, 'leader crash'), servingAt(20)] },
    'leader crash',
  ],
  ['nothing after a long timeout of a store', TIMEOUT, { isInferred: true }, 'unknown'],
  ['a lack of cores', SILENT, { part: NO_CORES }, 'overload'],
  ['a lack of cores behind an election', SILENT, { web: [downAt(90, 'election')], part: NO_CORES }, 'overload'],
  ['a restore despite a lack of cores', SILENT, { web: [downAt(90, 'restore')], part: NO_CORES }, 'restore'],
  ['a lack of cores before a mild fault', SILENT, { ...delayOf(1), part: NO_CORES }, 'overload'],
  [
    'a lack of cores before a mild source',
    SILENT,
    { web: [downAt(90, 'clock', { source: MILD })], part: NO_CORES },
    'overload',
  ],
  ['a mild delay', TIMEOUT, delayOf(1), 'network degradation (delay 1)'],
  ['a disk of the service', TIMEOUT, after(['slow-disk', [2], 90]), 'disk stall (slow-disk 2)'],
  [
    'an isolation before a degradation',
    SILENT,
    { ...after(['partition', [7], 90]), web: [degradedAt(80, 'replica lag')], part: { isCutOff: () => true } },
    'partition (partition 7)',
  ],
  [
    'the fault that began a shortage',
    SILENT,
    { ...after(['crash', [0], 80], ['crash', [2], 90]), web: [downAt(80, 'loss of quorum')] },
    'loss of quorum (crash 0)',
  ],
  [
    'a fault that ended long ago',
    SILENT,
    { ...after(['crash', [0], 10, 11]), web: [downAt(10, 'restore')] },
    'restore (crash 0)',
  ],
  [
    'a node of the configuration store',
    SILENT,
    { ...after(['crash', [7], 80]), web: [downAt(80, 'configuration down')] },
    'configuration down (crash 7)',
  ],
  [
    'a bridge behind a lost quorum',
    SILENT,
    { ...after(['partition', [7], 80]), web: [downAt(80, 'loss of quorum')] },
    'loss of quorum (partition 7)',
  ],
  [
    'the isolation of its own leader',
    call('no-answer', { replica: 2 }),
    { ...after(['partition', [2], 80]), web: [degradedAt(80, 'leader crash')] },
    'leader isolated (partition 2)',
  ],
  [
    'the pause of its own leader',
    call('no-answer', { replica: 2 }),
    { ...after(['pause', [2], 80, 200, { effects: { processes: 'paused' } }]), web: [degradedAt(80, 'leader crash')] },
    'leader pause (pause 2)',
  ],
  ['the bandwidth', call('slow'), { part: NO_BANDWIDTH }, 'bandwidth saturated'],
  ['the bandwidth of the caller', toDb('slow'), { part: NO_BANDWIDTH }, 'bandwidth saturated'],
  ['the CPU before the bandwidth', call('cpu'), { part: NO_BANDWIDTH }, 'overload'],
  ['an error before the bandwidth', call('error'), { part: NO_BANDWIDTH }, 'dependency'],
])('blames %s', (_, failure, setting, expected) => {
  expect(begin(setting).blame(failure)).toBe(`web: ${expected}`);
});

it('blames a later call only if its service is down', () => {
  const failure = call('cpu', { followedBy: toDb('no-answer') });
  expect(begin({ db: [downAt(90, 'restore')] }).blame(failure)).toBe('db: restore');
  expect(begin({ db: [degradedAt(90, 'restore')] }).blame(failure)).toBe('web: overload');
});

it('keeps the blame on the first partition of a route while that lasts', () => {
  const { blame } = begin(
    after(['partition', [1], 10, 110, { effects: { links: 'partitioned' } }], ['partition', [1, 2], 50]),
  );
  blame(call('cut-off', { since: micros(20), until: micros(21) }));
  expect(blame(call('cut-off'))).toBe('web: partition (partition 1)');
  expect(blame(call('cut-off', { caller: 8 }))).toBe('web: partition (partition 1,2)');
  expect(blame(call('cut-off', { until: micros(110) }))).toBe('web: partition (partition 1,2)');
});

it('blames missing instances on a congestion for 30 s', () => {
  const { blame } = begin({ part: NO_BANDWIDTH });
  blame(call('slow'));
  expect(blame(call('no-instance', { until: micros(134) }))).toBe('web: bandwidth saturated');
  expect(blame(call('no-instance', { until: micros(135) }))).toBe('web: too few replicas');
});

it.each([
  ['release', { service: 'web', release: 2 }, 'release (release v2 of web)'],
  ['maintenance', { name: 'kernel', node: 1 }, 'maintenance (maintenance kernel)'],
  ['reconfiguration', { service: 'web', order: 3 }, 'membership change (reconfiguration 3 of web)'],
  ['repair', { rule: 'dead', action: 'reboot', nodes: [1] }, 'replica down (reboot by the repair rule dead)'],
])('blames a %s of the instance until its aftermath is over', (kind, fields, expected) => {
  const { script, blame } = begin();
  emit(script, kind, 85, { ...fields, change: 'begun' });
  emit(script, kind, 90, { ...fields, change: 'done' });
  expect(blame(call('not-ready'))).toBe(`web: ${expected}`);
  expect(blame(toDb('not-ready'))).toBe('db: replica down');
  expect(blame(call('not-ready', { since: micros(101) }))).toBe('web: replica down');
});
