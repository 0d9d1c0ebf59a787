import { expect, it } from 'vitest';
import { committedOf, keptBy, latestOf } from '../../../src/algorithms/replication/primary-backup/acknowledge.ts';
import { newLagWatch, noteLogEnd } from '../../../src/algorithms/replication/primary-backup/lag-watch.ts';

const TWO_BACKUPS = { acknowledge: 'semi-synchronous', replicas: 2 } as const;

it.each([
  ['asynchronous', 9],
  ['semi-synchronous', 7],
  ['synchronous', 3],
] as const)('a primary at 9 with backups at 3, 8, 5 and 7 that is %s commits %i', (acknowledge, index) => {
  const rule = { acknowledge, replicas: 2 };
  expect(committedOf(9, [3, 8, 5, 7], rule, false)).toBe(index);
  expect(committedOf(2, [3, 8, 5, 7], rule, false), 'never more than its own disk has').toBe(2);
});

it('the backups that stay keep what two of them have, or the only one', () => {
  expect(keptBy([3, 8, 5, 7], TWO_BACKUPS)).toBe(7);
  expect(keptBy([3], TWO_BACKUPS)).toBe(3);
});

it('a failover hears one of any two backups, and keeps those with the latest log by term and then index', () => {
  const answers = new Map([
    [1, { term: 1, index: 9 }],
    [2, { term: 2, index: 5 }],
    [3, { term: 2, index: 5 }],
    [4, { term: 2, index: 4 }],
  ]);
  expect(latestOf(answers, 3, 5, TWO_BACKUPS)).toEqual([3, 2]);
  expect(latestOf(answers, 3, 6, TWO_BACKUPS)).toBeUndefined();
});

it('an update is overdue once it is as old as the allowed lag', () => {
  const watch = newLagWatch();
  noteLogEnd(watch, 4, 0, 100);
  noteLogEnd(watch, 7, 99, 100);
  expect(watch.overdue).toBe(0);
  noteLogEnd(watch, 8, 100, 100);
  expect(watch.overdue).toBe(4);
});
