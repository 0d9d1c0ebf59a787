import { expect, it } from 'vitest';
import { backupFamily, type RunBackups } from '../../../../src/engine/measure/backups/backup-metrics.ts';
import { near } from '../sparse-script.ts';

const JOB = {
  completed: 3,
  skipped: 1,
  transferredBytes: 100,
  storedBytes: 70,
  busySeconds: 30,
  meanAge: 5,
  maxAge: 9,
};
const RUN: RunBackups = { job: JOB, damages: 5, lostForGood: 1, unresolved: 2, unusable: 3, restores: [] };
const restore = (scale: number) => ({
  damagedAt: 0,
  rpo: 5 * scale,
  rolledBack: 7 * scale,
  rto: 10 * scale,
  detecting: scale,
  deciding: 2 * scale,
  transferring: 3 * scale,
  replaying: 4 * scale,
});

it('averages the RPO over finished restores, and the RTO over all that began', () => {
  const runs = [
    { ...RUN, restores: [restore(1), restore(2)], unfinished: [restore(11)], lackedRoom: 1 },
    { ...RUN, restores: [restore(6)], job: { ...JOB, overdueSeconds: 80, storedBytes: 90, meanAge: 7, maxAge: 20 } },
  ];
  expect(backupFamily.summarize?.(runs, [1, 1])).toEqual({
    damages: 10,
    lostForGood: 2,
    unresolved: 4,
    unusable: 6,
    lackedRoom: 1,
    restores: 3,
    rpo: near(5 * 3),
    rolledBack: near(7 * 3),
    maxRpo: 30,
    rto: near(10 * 5),
    detecting: near(5),
    deciding: near(10),
    transferring: near(15),
    replaying: near(20),
    maxRto: 110,
    completed: 6,
    skipped: 2,
    duration: near(140 / 7),
    meanAge: 6,
    maxAge: 20,
    transferredBytes: 200,
    storedBytes: 90,
  });
});

it('has no times without a backup or a restore', () => {
  const { rpo, rto, duration } = backupFamily.summarize!([{ ...RUN, job: { ...JOB, completed: 0 } }], [1]);
  expect([rpo, rto, duration]).toEqual([undefined, undefined, undefined]);
});

it.each([
  [{}, ''],
  [{ job: { ...JOB, overdueSeconds: 80 } }, 'duration maxAge'],
  [{ unfinished: [{ ...restore(1), replaying: 0 }] }, 'rto maxRto transferring replaying'],
  [{ unfinished: [restore(0)] }, 'rto maxRto detecting deciding transferring replaying'],
])('censors the times that had not ended (%#)', (more, names) => {
  expect(backupFamily.censored?.({ ...RUN, ...more }).join(' ')).toBe(names);
});

it.each([
  [{ lostForGood: 3 }, /3 of 3 cases: it has no backups\.$/],
  [{ lostForGood: 1, completed: 0 }, /1 of 3 cases: no usable backup.*leave these cases out/],
  [{ unresolved: 1 }, /still damaged.*1 of 3/],
  [{ lackedRoom: 1 }, /had to wait in 1 of 3/],
])('warns about %j', (summary, warning) => {
  expect(backupFamily.warnings?.('db', { damages: 3, ...summary })).toEqual([expect.stringMatching(warning)]);
});
