import { expect, it } from 'vitest';
import { commandDigest } from '../../../src/algorithms/state-machine/command-digest.ts';
import { createKeyValueState, keyValue, readKeyValue } from '../../../src/algorithms/state-machine/key-value.ts';
import type { KeyValueCommand } from '../../../src/algorithms/state-machine/key-value-command.ts';
import { lockService } from '../../../src/algorithms/state-machine/lock-service.ts';
import {
  admit,
  copySessionTable,
  createSessionTable,
  recordResponse,
} from '../../../src/algorithms/state-machine/session-table.ts';

const stamp = (session: number, client = 1, sequence = 1) => ({ client, session, sequence });

it('a session table remembers the highest dropped session of each client, independently of its copies', () => {
  const table = createSessionTable(1);
  const copy = copySessionTable(table);
  for (const session of [5, 2, 7]) recordResponse(table, stamp(session), 'done');
  expect([stamp(5), stamp(6), stamp(7), stamp(0, 2), stamp(6, 2)].map((each) => admit(table, each).type)).toEqual([
    'expired',
    'new',
    'repeated',
    'new',
    'new',
  ]);
  expect(admit(copy, stamp(5)).type).toBe('new');
});

it('a snapshot counts sessions, and a state restored from it appends to a register without changing it', () => {
  const state = createKeyValueState();
  keyValue.apply(state, { op: 'write', key: 'abc', value: 0, valueBytes: 7, session: stamp(0) });
  const { data, bytes } = keyValue.snapshot(state);
  const restored = keyValue.restore(data);
  keyValue.apply(restored, { op: 'append', key: 'abc', value: 2, valueBytes: 5, session: stamp(1) });
  expect([bytes, keyValue.size?.(state), readKeyValue(state, 'abc')]).toEqual([3 + 7 + 48, 2, 0]);
  expect([keyValue.read(restored, 'abc'), restored.carriedOut]).toEqual([{ value: [0, 2], bytes: 12 }, 1]);
});

it('every part of a command changes its digest', () => {
  const changes: Partial<KeyValueCommand>[] = [
    {},
    { op: 'write' },
    { key: 'ac' },
    { key: 'cb' },
    { expected: 1 },
    ...[null, 1, '1', 1.5, 1 + 2 ** 32].map((value) => ({ value })),
    ...[stamp(1), stamp(2), stamp(1, 2), stamp(1, 1, 2)].map((session) => ({ session })),
  ];
  expect(new Set(changes.map((change) => commandDigest({ op: 'cas', key: 'ab', ...change }))).size).toBe(
    changes.length,
  );
});

it('a lock service numbers no retry or refusal, and delays only what an expired session held', () => {
  const state = createKeyValueState();
  const apply = (command: KeyValueCommand) => lockService.apply(state, command);
  for (const name of 'abc') apply({ op: 'cas', key: `session/${name}`, value: '70/30' });
  for (const session of [0, 0, 1]) apply({ op: 'append', key: 'lock', value: 'session/a', session: stamp(session) });
  apply({ op: 'append', key: 'lock', value: 'session/b' });
  apply({ op: 'delete', key: 'session/a', expected: '1 70/30' });
  apply({ op: 'delete', key: 'session/c', expected: '3 70/30' });
  expect(readKeyValue(state, 'lock')).toEqual(['4 session/a/lock-delay', '5 session/b']);
  expect([...lockService.leases!(state)]).toMatchObject([
    { key: 'session/b', duration: 70 },
    { key: 'session/a/lock-delay', duration: 30 },
  ]);
});
