import { measurementsOf } from '../metric-families.ts';
import type { RunResult } from '../result.ts';
import type { FastForwardSummary, JobFastForward, RunFastForward } from './fast-forward-result.ts';
import { addSamplings, backgroundBound, boundOf } from './sampling-error.ts';

/** Undefined if no run was fast-forwarded. */
export function summarizeFastForward(runs: readonly RunResult[]): FastForwardSummary | undefined {
  const all = runs.flatMap(({ fastForward }) => fastForward ?? []);
  if (all.length === 0) return undefined;
  const total = (of: (run: RunFastForward) => number): number => all.reduce((sum, run) => sum + of(run), 0);
  const extrapolatedSeconds = total((run) => run.extrapolatedSeconds);
  const nearThreshold = sumByName(all.map(({ alertsNearThreshold = {} }) => alertsNearThreshold));
  const samplings = all.map((run) => run.clients);
  const clients = [...addSamplings(samplings)].map(([name, sum]) => [name, { ...sum, bound: boundOf([sum]) }]);
  return {
    extrapolatedSeconds,
    sampledRequests: total((run) => run.sampledRequests),
    sampledFailures: total((run) => run.sampledFailures),
    clients: Object.fromEntries(clients),
    regimes: total((run) => run.regimes),
    simulatedBecause: sumByName(all.map((run) => run.simulatedBecause)),
    ...(Object.keys(nearThreshold).length > 0 && { alertsNearThreshold: nearThreshold }),
    ...(all[0].jobs && { jobs: sumJobs(all) }),
    backgroundBound: Math.max(backgroundBound('time', samplings), backgroundBound('requests', samplings)),
    omitted: extrapolatedSeconds > 0 ? omittedMetrics(runs) : {},
  };
}

/** Longest first. */
function sumByName(runs: readonly Readonly<Record<string, number>>[]): Record<string, number> {
  const sums = new Map<string, number>();
  for (const [name, seconds] of runs.flatMap((run) => Object.entries(run)))
    sums.set(name, (sums.get(name) ?? 0) + seconds);
  return Object.fromEntries([...sums].sort(([, a], [, b]) => b - a));
}

function sumJobs(runs: readonly RunFastForward[]): Record<string, JobFastForward> {
  const sumOf = (service: string): JobFastForward => {
    const all = runs.flatMap(({ jobs }) => jobs?.[service] ?? []);
    return {
      extrapolatedSeconds: all.reduce((sum, run) => sum + run.extrapolatedSeconds, 0),
      sampledJobs: all.reduce((sum, run) => sum + run.sampledJobs, 0),
      simulatedBecause: sumByName(all.map((run) => run.simulatedBecause)),
    };
  };
  return Object.fromEntries(Object.keys(runs[0].jobs ?? {}).map((service) => [service, sumOf(service)]));
}

function omittedMetrics(runs: readonly RunResult[]): Record<string, string> {
  const reason = 'single keys and sessions are not followed through extrapolated time';
  const names = runs.flatMap(measurementsOf).flatMap(({ family: { section, metrics }, measured }) =>
    Object.entries(metrics).flatMap(([name, metric]) => {
      const isOmitted = metric.perKey && !(name in (measured as object)) && metric.of?.(measured, 1) === undefined;
      return isOmitted ? `${section}.*.${name}` : [];
    }),
  );
  return Object.fromEntries(names.map((name) => [name, reason]));
}
