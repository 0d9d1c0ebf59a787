/** What a result says about time that was extrapolated. */
import { formatShare } from '../core/units/format-quantity.ts';
import type { FastForwardSummary, JobFastForward } from '../engine/measure/fast-forward/fast-forward-result.ts';
import type { Summary } from '../engine/measure/result.ts';
import { formatCount, formatRare, formatSeconds } from './format.ts';

/** Simulating more than this share of the time needs an explanation. */
const MUCH_SIMULATED = 0.01;
const SMALL_CLIENTS = { factor: 3, named: 2 };

/** How the time divides into simulated and extrapolated, as a clause. */
export function extrapolationClause(
  { extrapolatedSeconds, jobs = {} }: FastForwardSummary,
  virtualSeconds: number,
): string {
  const hasEstimatedJobs = Object.values(jobs).some((cluster) => cluster.extrapolatedSeconds > 0);
  if (extrapolatedSeconds === 0)
    return hasEstimatedJobs ? 'all requests simulated' : 'none of it skipped or extrapolated';
  return `${formatSeconds(virtualSeconds - extrapolatedSeconds)} of it simulated in full and ${formatSeconds(extrapolatedSeconds)} extrapolated`;
}

/** The sentences that belong next to the availabilities. Empty unless the runs were fast-forwarded. */
export function extrapolationSentences({ fastForward, virtualSeconds, latency }: Summary): string[] {
  if (fastForward === undefined) return [];
  const { jobs = {} } = fastForward;
  const ofJobs = Object.entries(jobs).flatMap(([service, cluster]) => jobSentences(service, cluster, virtualSeconds));
  const isBatchOnly = ofJobs.length > 0 && Object.keys(latency).length === 0 && fastForward.sampledRequests === 0;
  return isBatchOnly ? ofJobs : [...requestSentences(fastForward, virtualSeconds), ...ofJobs];
}

/** The part of `extrapolationSentences` that a brief summary needs: the bound, unless every availability has an interval that includes it. */
export function boundSentence({
  fastForward,
  availability: { time, requests, userUptime },
}: Summary): string | undefined {
  if (fastForward === undefined || fastForward.backgroundBound === 0) return undefined;
  if (![time, requests, userUptime].some((estimate) => estimate?.ci95 === null)) return undefined;
  return `The samples of extrapolated time cannot rule out a further unavailability of ${formatRare(fastForward.backgroundBound)}.`;
}

function jobSentences(service: string, cluster: JobFastForward, virtualSeconds: number): string[] {
  const { extrapolatedSeconds, sampledJobs, simulatedBecause } = cluster;
  const [[reason, seconds] = ['', 0]] = Object.entries(simulatedBecause);
  const estimate = `For ${formatShare(extrapolatedSeconds / virtualSeconds)} of the time, the metrics of ${service} are an estimate from ${formatCount(sampledJobs)} sampled jobs.`;
  const why = `Its jobs were simulated for ${formatShare(seconds / virtualSeconds)} of the time because ${reason}.`;
  if (extrapolatedSeconds === 0) return [`All jobs of ${service} were simulated, mostly because ${reason}.`];
  return seconds < MUCH_SIMULATED * virtualSeconds ? [estimate] : [estimate, why];
}

function requestSentences(fastForward: FastForwardSummary, virtualSeconds: number): string[] {
  const { extrapolatedSeconds, sampledRequests, sampledFailures, backgroundBound, simulatedBecause } = fastForward;
  const [[reason, seconds] = ['', 0]] = Object.entries(simulatedBecause);
  const share = seconds / virtualSeconds;
  const why =
    share < MUCH_SIMULATED ? [] : [`${formatShare(share)} of the time was simulated in full because ${reason}.`];
  if (extrapolatedSeconds === 0) return why;
  const failed = sampledFailures === 0 ? 'none' : formatCount(sampledFailures);
  return [
    `Extrapolated time is an estimate from ${formatCount(sampledRequests)} sampled requests, of which ${failed} failed.`,
    `They cannot rule out a further unavailability of ${formatRare(backgroundBound)} between incidents; intervals include it.`,
    ...smallClientSentences(fastForward),
    ...why,
  ];
}

/** Names the clients whose own bound is well above that of the others, the worst first. */
function smallClientSentences({ clients = {} }: FastForwardSummary): string[] {
  const estimated = Object.entries(clients).filter(([, { extrapolated }]) => extrapolated > 0);
  const least = Math.min(...estimated.map(([, { bound }]) => bound));
  return estimated
    .filter(([, { bound }]) => bound > SMALL_CLIENTS.factor * least)
    .sort(([, a], [, b]) => b.bound - a.bound)
    .slice(0, SMALL_CLIENTS.named)
    .map(
      ([name, { sampled, bound }]) =>
        `${formatCount(sampled)} of them are requests of ${name}, whose failure rate may be up to ${formatRare(bound)} higher than estimated.`,
    );
}
