/** Durations that the end of a run or a timeout may cut off. */
import { describe, expect, it } from 'vitest';
import { createHistogram } from '../../../src/core/statistics/histogram.ts';
import { backupFamily, type RunBackups } from '../../../src/engine/measure/backups/backup-metrics.ts';
import { censoredStatistics, recordInFlight } from '../../../src/engine/measure/censoring.ts';
import { failoversOf } from '../../../src/engine/measure/failover.ts';
import { latencyWithTimeouts } from '../../../src/engine/measure/timed-out-latency.ts';
import { micros } from './script.ts';

describe('in-flight items beside completed ones of 1 to 100 s', () => {
  function withAges(ages: number[]) {
    const times = createHistogram();
    for (let seconds = 1; seconds <= 100; seconds++) times.record(seconds);
    recordInFlight(times, ages);
    return times;
  }

  it('count if more than 5 % have outlasted the median', () => {
    expect(withAges([40, 60, 60, 60, 60, 60]).count).toBe(100);
    expect(withAges([40, 60, 60, 60, 60, 60, 60]).count).toBe(106);
  });

  it('count from the median on if one has outlasted all completed ones', () => {
    expect(withAges([40, 60, 60, 500]).count).toBe(103);
  });

  it('make lower bounds of only the statistics that they could raise', () => {
    expect(censoredStatistics(withAges([100]))).toEqual([]);
    expect(censoredStatistics(withAges([500]))).toEqual(['mean', 'p999', 'max']);
  });
});

describe('a time without a leader from 2 s to 5 s of 10 s', () => {
  it.each([
    ['is a failover', {}, [{ startSeconds: 2, seconds: 3 }]],
    ['begins after the last answered write', { servedUntil: micros(4) }, [{ startSeconds: 4, seconds: 1 }]],
    ['is censored if it outlasts the run', { led: micros(11) }, [{ seconds: 8, censored: true }]],
    ['is no failover if the old leader returns', { elected: false }, []],
    ['is no failover after the boot', { first: true }, []],
    ['is no failover if it began in the warm-up', { start: -1 }, []],
    ['is no failover if it is planned', { cause: 'leadership transfer' }, []],
    ['is a failover if a transfer splits the vote', { cause: 'leadership transfer', splitVotes: 1 }, [{ seconds: 3 }]],
  ])('%s', (_, changes, failovers) => {
    const episode = {
      start: micros(2),
      led: micros(5),
      elected: true,
      cause: 'leader crash',
      splitVotes: 0,
      ...changes,
    };
    expect(failoversOf('db', [episode as never], { start: 0, end: micros(10) })).toMatchObject(failovers);
  });
});

describe('an unfinished restore and an overdue backup', () => {
  const run: RunBackups = {
    job: {
      completed: 2,
      busySeconds: 20,
      overdueSeconds: 40,
      skipped: 0,
      transferredBytes: 1,
      storedBytes: 1,
      meanAge: 1,
      maxAge: 1,
    },
    damages: 2,
    lostForGood: 0,
    unresolved: 1,
    unusable: 0,
    restores: [
      { damagedAt: 0, rpo: 7, rolledBack: 13, rto: 20, detecting: 2, deciding: 4, transferring: 6, replaying: 8 },
    ],
    unfinished: [{ damagedAt: 70, rto: 30, detecting: 10, deciding: 20, transferring: 0, replaying: 0 }],
  };

  it('count with their time so far', () => {
    expect(backupFamily.summarize?.([run], [100])).toMatchObject({
      rpo: 7,
      rolledBack: 13,
      rto: 25,
      maxRto: 30,
      detecting: 6,
      deciding: 12,
      transferring: 3,
      replaying: 4,
      duration: 20,
    });
  });

  it('censor the phases that have not ended', () => {
    expect(backupFamily.censored?.(run)).toEqual([
      'rto',
      'maxRto',
      'deciding',
      'transferring',
      'replaying',
      'duration',
      'maxAge',
    ]);
  });
});

describe('a request that timed out', () => {
  it('is slower than every answered one', () => {
    const answered = createHistogram();
    for (let i = 1; i <= 95; i++) answered.record(i / 1000);
    expect(latencyWithTimeouts(answered, { count: 5, waitedSeconds: 1 })).toEqual({
      mean: expect.closeTo(0.0956),
      p50: 0.05,
      p90: 0.09,
      p99: 1,
      p999: 1,
      max: 1,
      censored: ['mean', 'p99', 'p999', 'max'],
    });
  });

  it('has a latency even if no request was answered', () => {
    expect(latencyWithTimeouts(createHistogram(), { count: 1, waitedSeconds: 2 })).toMatchObject({ mean: 2, p50: 2 });
  });
});
