/**
 * Failovers: from the moment when no leader works (it crashed, stands still, is isolated or stepped down) to the moment
 * when a newly elected one does. An old leader that comes back by itself is no failover, nor is the first election
 * after boot. One that began before the measured period or did not end within it is left out. Times are in simulated
 * time.
 */
import { createHistogram } from '../core/statistics/histogram.ts';
import { type Micros, toSeconds } from '../core/time.ts';
import { quantilesOf } from './aggregate-runs.ts';
import type { Episode } from './incidents/episodes.ts';
import type { Failover, Quantiles, RunResult, Summary } from './result.ts';

export function failoversOf(
  service: string,
  episodes: readonly Episode[],
  { start, end }: { readonly start: Micros; readonly end: Micros },
): Failover[] {
  return episodes.flatMap((episode) => {
    const { led, first, elected, cause, term, splitVotes } = episode;
    if (first || !elected || led === undefined || led > end || episode.start < start) return [];
    return [
      {
        startSeconds: toSeconds(episode.start),
        seconds: toSeconds(led - episode.start),
        service,
        cause,
        term,
        splitVotes,
      },
    ];
  });
}

/** The failover times of each store of the runs, also of those without any. Shards (`db/1`) count for their store. */
export function failoverByStore(runs: readonly RunResult[]): Record<string, Quantiles> {
  const stores = new Set(runs.flatMap((run) => Object.keys(run.stores ?? {})));
  const times = new Map([...stores].map((store) => [store, createHistogram()]));
  for (const { failovers } of runs) {
    for (const { service, seconds } of failovers) times.get(service.split('/')[0])?.record(seconds);
  }
  return Object.fromEntries([...times].map(([store, histogram]) => [store, quantilesOf(histogram)]));
}

/** Failover times as rows of a table: one for each store that had any, named if the scenario has several stores. */
export function failoverRows({ failover, failoverByStore = {} }: Summary): [name: string, times: Quantiles][] {
  const stores = Object.entries(failoverByStore);
  if (stores.length < 2) return failover.count > 0 ? [['failover', failover]] : [];
  return stores.filter(([, { count }]) => count > 0).map(([store, times]) => [`${store} failover`, times]);
}
