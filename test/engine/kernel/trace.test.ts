import { expect, it, vi } from 'vitest';
import { callName, endpointIn, isCall } from '../../../src/engine/kernel/observations/call-name.ts';
import {
  CHANGES_TIMERS,
  ENDS_PROCESSES,
  hasAnyEffect,
  hasOnlyEffects,
  MAKES_UNREACHABLE,
} from '../../../src/engine/kernel/observations/fault-effects.ts';
import { affectsProcess } from '../../../src/engine/kernel/observations/node-change-scope.ts';
import {
  ANSWERED,
  FAILED,
  INVOKED,
  OUTCOMES,
  UNKNOWN,
} from '../../../src/engine/kernel/observations/observation-columns.ts';
import { createTrace } from '../../../src/engine/kernel/trace.ts';

const CRASH = { kind: 'node', time: 0, node: 1, change: 'crash' } as const;

it('gives a subscriber to all kinds each observation once', () => {
  const trace = createTrace();
  const watcher = vi.fn();
  const live = trace.watchersOf('message');
  trace.subscribeToAll(watcher);
  for (const kind of ['log', 'message', 'disk']) trace.publish({ kind } as never);
  expect(watcher).toHaveBeenCalledTimes(3);
  expect([live.length, trace.operations.recorded, trace.attempts.recorded]).toEqual([1, true, true]);
});

it('wants only the kind that has a subscriber', () => {
  const kinds = ['operation', 'attempt', 'log', 'apply', 'protocol', 'node'] as const;
  for (const kind of kinds) {
    const trace = createTrace();
    trace.subscribe(kind, () => {});
    expect(kinds.filter(trace.wants)).toEqual([kind]);
  }
});

it.each(['operation', 'attempt'] as const)('hands over a row of an %s before the next ordered observation', (kind) => {
  const trace = createTrace();
  const seen: string[] = [];
  trace[`${kind}s`].take(() => seen.push('rows'));
  trace.subscribe('node', () => seen.push('node'));
  trace.publish({ kind } as never);
  trace.publishUnordered(CRASH);
  trace.publish(CRASH);
  trace[`${kind}s`].flush();
  expect([trace.wants(kind), seen]).toEqual([true, ['node', 'rows', 'node']]);
});

it('has one caller for each operation, node, client and service', () => {
  const { operations } = createTrace();
  operations.take(() => {});
  for (const other of [{}, { f: 'write' }, { node: 2 }, { client: 'app' }, { service: 'cache' }, {}])
    operations.addRecord({ f: 'read', node: 1, client: 'web', service: 'db', ...other } as never);
  expect([...operations.subjects.subarray(0, 6)]).toEqual([0, 1, 2, 3, 4, 0]);
  const states = operations.bySubject(({ node }) => ({ node }));
  const [first, other, again] = [0, 2, 0].map((subject) => states.get(subject));
  expect(again).toBe(first);
  expect(other.node).toBe(2);
});

it('turns records into columns', () => {
  const { operations, attempts } = createTrace();
  operations.take(() => {});
  for (const record of [
    { type: 'invoke' },
    { type: 'fail', reason: 'cas-mismatch' },
    { type: 'fail', failure: { symptom: 'cpu' } },
    { type: 'info' },
  ])
    operations.addRecord(record as never);
  expect([...operations.changes.subarray(0, 4)]).toEqual([INVOKED, ANSWERED, FAILED, UNKNOWN]);
  expect([operations.made, operations.failures[2]?.symptom]).toEqual([1, 'cpu']);
  const attempt = { kind: 'attempt', service: 'web', node: 2, time: 30, arrivedAt: 20, wait: 3, inService: 7 } as const;
  attempts.addRecord({ ...attempt, outcome: 'ok', late: true, key: 8, session: 9 });
  attempts.addRecord({ ...attempt, outcome: 'lost' });
  const { subjects, nodes, times, arrivedAt, waits, inService, late, keys, sessions, outcomes } = attempts;
  const row = (i: number) =>
    [subjects, nodes, times, arrivedAt, waits, inService, late, keys, sessions, outcomes].map((column) => column[i]);
  expect(row(0)).toEqual([0, 2, 30, 20, 3, 7, 1, 8, 9, 0]);
  expect(row(1)).toEqual([0, 2, 30, 20, 3, 7, 0, -1, -1, OUTCOMES.indexOf('lost')]);
});

it.each([
  [undefined, ENDS_PROCESSES, false, false],
  [{}, ENDS_PROCESSES, false, true],
  [{ processes: 'stopped' }, ENDS_PROCESSES, true, true],
  [{ processes: 'paused' }, ENDS_PROCESSES, false, false],
  [{ processes: 'killed', disk: 'erased' }, ENDS_PROCESSES, true, false],
  [{ processes: 'paused', links: 'isolated-from-servers' }, MAKES_UNREACHABLE, true, true],
  [{ clock: 'advanced' }, CHANGES_TIMERS, true, true],
  [{ clock: 'offset' }, CHANGES_TIMERS, false, false],
] as const)('compares the effects %j with %j', (effects, set, hasAny, hasOnly) => {
  expect([hasAnyEffect(effects, set), hasOnlyEffects(effects, set)]).toEqual([hasAny, hasOnly]);
});

it('limits a node event to its processes', () => {
  expect([1, 2].map((home) => affectsProcess(CRASH, 7, home))).toEqual([true, false]);
  expect([7, 8].map((process) => affectsProcess({ ...CRASH, processes: [7] }, process, 1))).toEqual([true, false]);
});

it('distinguishes an endpoint from an operation of a store', () => {
  const names = [callName(undefined), callName('read'), 'read'];
  expect(names.map(isCall)).toEqual([true, true, false]);
  expect(names.map(endpointIn)).toEqual([undefined, 'read', undefined]);
});
