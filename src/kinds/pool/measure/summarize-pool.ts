/**
 * From a pool in independent runs to its summary: means over runs with their 95 % intervals, times of all runs
 * together. Shares of nothing are 0, but those of keys and sessions, which are left out: where no list ever changed or
 * no session returned, nothing can be said.
 */

import { createHistogram, type HistogramData } from '../../../core/statistics/histogram.ts';
import { meanOverRuns, quantilesOf } from '../../../measure/aggregate-runs.ts';
import type { MeanOverRuns } from '../../../measure/result.ts';
import { countFailedAttempts } from './failed-attempts.ts';
import type { PoolCounts, PoolSummary, RunPool } from './pool-result.ts';

/** `seconds`: the measured period of each run. */
export function summarizePool(found: readonly RunPool[], seconds: readonly number[]): PoolSummary {
  const runs = found.map((run) => ({ ...run, counts: complete(run.counts) }));
  const over = (of: (run: RunPool, i: number) => number, most = Infinity): MeanOverRuns =>
    meanOverRuns(runs.map(of), [0, most]);
  const rate = (count: number, i: number): number => (seconds[i] > 0 ? count / seconds[i] : 0);
  const share = (part: number, whole: number): number => (whole > 0 ? part / whole : 0);
  return {
    goodput: over(({ counts }, i) => rate(counts.answered, i)),
    unanswered: over(({ counts }, i) => rate(Math.max(0, counts.calls - counts.answered), i)),
    failures: over(({ counts }, i) => rate(countFailedAttempts(counts), i)),
    retryShare: over(({ counts }) => share(counts.retries, attemptsOf(counts))),
    lateShare: over(({ counts }) => share(counts.late, counts.ok), 1),
    utilization: over(({ utilization }) => utilization, 1),
    readyMean: over(({ readyMean }) => readyMean),
    queueMean: over(({ queueMean }) => queueMean),
    cost: over(({ cost }) => cost),
    serverHours: over(({ serverHours }) => serverHours),
    scalingDecisions: over(({ decisionCount }) => decisionCount),
    ...affinitiesOf(runs),
    counts: meanCounts(runs.map(({ counts }) => counts)),
    wait: quantilesOf(merged(runs.map(({ wait }) => wait))),
    sojourn: quantilesOf(merged(runs.map(({ sojourn }) => sojourn))),
  };
}

/** The attempts that callers made. A retry counts also if it never arrived, so those that arrived may be far fewer. */
const attemptsOf = ({ calls, retries, hedges, arrived }: PoolCounts): number =>
  Math.max(arrived, calls + retries + hedges);

/** A run that an earlier version left in a journal lacks what has been counted since. */
const complete = (counts: PoolCounts): PoolCounts => ({
  ...counts,
  calls: counts.calls ?? counts.answered,
  unfinished: counts.unfinished ?? 0,
});

function affinitiesOf(runs: readonly RunPool[]): Pick<PoolSummary, 'keysMoved' | 'affinity' | 'sessionAffinity'> {
  const share = (of: (run: RunPool) => readonly [part: number, whole: number]): MeanOverRuns | undefined => {
    const shares = runs.map(of).flatMap(([part, whole]) => (whole > 0 ? [part / whole] : []));
    return shares.length === 0 ? undefined : meanOverRuns(shares, [0, 1]);
  };
  const keysMoved = share(({ keys }) => [keys.moved, keys.followed]);
  const affinity = share(({ keys }) => [keys.same, keys.repeated]);
  const sessionAffinity = share(({ sessions }) => [sessions.same, sessions.repeated]);
  return {
    ...(keysMoved === undefined ? {} : { keysMoved }),
    ...(affinity === undefined ? {} : { affinity }),
    ...(sessionAffinity === undefined ? {} : { sessionAffinity }),
  };
}

function meanCounts(counts: readonly PoolCounts[]): PoolCounts {
  const mean = (name: keyof PoolCounts): number => counts.reduce((sum, of) => sum + (of[name] ?? 0), 0) / counts.length;
  return {
    calls: mean('calls'),
    answered: mean('answered'),
    arrived: mean('arrived'),
    ok: mean('ok'),
    late: mean('late'),
    refused: mean('refused'),
    dropped: mean('dropped'),
    expired: mean('expired'),
    cancelled: mean('cancelled'),
    failed: mean('failed'),
    lost: mean('lost'),
    unfinished: mean('unfinished'),
    retries: mean('retries'),
    hedges: mean('hedges'),
    noBackend: mean('noBackend'),
    breakerRefused: mean('breakerRefused'),
    breakerOpened: mean('breakerOpened'),
    ejections: mean('ejections'),
    ...(mean('degraded') === 0 ? {} : { degraded: mean('degraded') }),
  };
}

function merged(histograms: readonly HistogramData[]) {
  const all = createHistogram();
  for (const histogram of histograms) all.merge(histogram);
  return all;
}
