/**
 * From the results of independent runs to their summary; pure. How runs are put together:
 * - availabilities: the share of all time or of all requests, with a 95 % interval where the runs support one; see `intervals/`. Runs without the
 *   measure (no probes, no requests) are left out.
 * - windowed user uptime: the mean over runs of each window's MCR, since the worst over all runs would fall with the
 *   number of runs. At the whole period it equals the mean user uptime.
 * - downtime: seconds by cause over all runs; an incident with several causes counts once, for the one that it began with.
 * - latency and failover: quantiles of all observations together. Without observations all values are 0.
 * - rare events: cycles of all runs together, see `rare-events/`.
 * - load: nodes and measures of imbalance averaged over runs; averaging nodes first would hide a hot spot that moves.
 *   Servers of a pool are compared by what they served per time that they were ready.
 * - the metrics of services: as their families declare; see `metric-family.ts`.
 */

import { getOrCreate } from '../../core/get-or-create.ts';
import { createHistogram, type Histogram } from '../../core/statistics/histogram.ts';
import { loadBalance, lorenzCurve } from '../../core/statistics/load-balance.ts';
import { toSeconds, YEAR } from '../../core/time.ts';
import { endpointIn } from '../kernel/observations/call-name.ts';
import { groupByName, mean, quantilesOf, sum } from './aggregate-runs.ts';
import { summarizeAlerts } from './alerts/alert-metrics.ts';
import { summarizeCauses } from './causes/summarize-causes.ts';
import { withCensored } from './censored-metrics.ts';
import { summarizeChanges } from './changes/change-metrics.ts';
import { summaryOf } from './combine/aggregate-metrics.ts';
import { meanLatencyIntervals } from './combine/mean-latency-intervals.ts';
import { withOtherPercentiles } from './combine/other-percentiles.ts';
import { timesOfRun } from './combine/run-parts.ts';
import { type MergedTimes, poolTimes } from './combine/run-times.ts';
import { summarizePercentiles } from './combine/summarize-percentiles.ts';
import { failoverByStore, failoverTimes } from './failover.ts';
import { summarizeFastForward } from './fast-forward/summarize-fast-forward.ts';
import { summarizeFinalStates } from './final-state.ts';
import { estimateAvailability } from './intervals/estimate-availability.ts';
import { type IntervalContext, NO_SCENARIO } from './intervals/fault-survey.ts';
import { AVAILABILITY_MEASURES, runLosses } from './intervals/run-losses.ts';
import { type RunLatencies, withLatencyTotals } from './latency-totals.ts';
import { metricFamilies } from './metric-families.ts';
import { sectionOf } from './metric-family.ts';
import { summarizeObjective } from './objective/objective.ts';
import { summarizePeakLoad } from './overview/peak-load/summarize-peak-load.ts';
import { summarizeBalance } from './overview/summarize-balance.ts';
import { addMoments } from './rare-events/cycle-moments.ts';
import { estimateRareEvents } from './rare-events/estimate-rare-events.ts';
import { summarizeRepairs } from './repair/repair-metrics.ts';
import type { LoadSummary, NodeLoad, Quantiles, RequestCounts, RunResult, Summary, WindowedUptime } from './result.ts';
import { addTimeouts, latencyWithTimeouts } from './timed-out-latency.ts';

/** `named`: metrics by name. The summary also has those of them that are other percentiles than the usual ones. */
export function summarize(
  runs: readonly RunResult[],
  context: IntervalContext = NO_SCENARIO,
  named: readonly string[] = [],
): Summary {
  const alerts = summarizeAlerts(runs);
  const fastForward = summarizeFastForward(runs);
  const objective = summarizeObjective(runs.map((run) => run.objective));
  const repair = summarizeRepairs(runs);
  const changes = summarizeChanges(runs);
  const finalState = summarizeFinalStates(runs);
  const moments = runs.flatMap((run) => run.rareEvents ?? []);
  const rareEvents = moments.length === 0 ? undefined : estimateRareEvents(moments.reduce(addMoments));
  const sections: Summary = {
    virtualSeconds: sum(runs.map((run) => run.virtualSeconds)),
    skippedSeconds: sum(runs.map((run) => run.skippedSeconds)),
    ...(fastForward === undefined ? {} : { fastForward }),
    ...costOf(runs),
    availability: availabilityOf(runs, context),
    windowedUserUptime: meanWindows(runs),
    downtime: downtimeByCause(runs),
    incidents: sum(runs.map((run) => run.incidents.length)),
    failover: failoverTimes(runs.flatMap((run) => run.failovers)),
    ...(runs.some((run) => run.stores !== undefined) ? { failoverByStore: failoverByStore(runs) } : {}),
    latency: latencyByClient(withLatencyTotals(runs)),
    ...meanLatencyIntervals(runs),
    load: loadByService(runs),
    ...(runs.some((run) => run.loadBalance !== undefined) && { loadBalance: summarizeBalance(runs) }),
    ...(runs.some((run) => run.peakLoad !== undefined) && { peakLoad: summarizePeakLoad(runs) }),
    errors: sumByName(runs.map((run) => run.errors)),
    errorsByService: Object.fromEntries(
      [...groupByName(runs.map((run) => run.errorsByService))].map(([service, of]) => [service, sumByName(of)]),
    ),
    violations: sum(runs.flatMap((run) => run.violations.map(({ count = 1 }) => count))),
    ...(finalState && { finalState }),
    ...serviceSections(runs),
    ...(alerts === undefined ? {} : { alerts }),
    ...(objective === undefined ? {} : { objective }),
    ...(repair && { repair }),
    ...(changes && { changes }),
    ...(rareEvents && { rareEvents }),
  };
  const summary = withOtherPercentiles(sections, named, (name) => timesOfAll(runs, name));
  return withCensored(
    { ...summary, ...summarizeCauses(runs, summary), ...summarizePercentiles(runs, summary, context) },
    runs,
  );
}

function timesOfAll(runs: readonly RunResult[], name: string): MergedTimes | undefined {
  const times = runs.map((run) => timesOfRun(run).get(name) ?? null);
  // Only failovers have percentiles without any observation.
  return times.some(Boolean) || name.startsWith('failover') ? poolTimes(times) : undefined;
}

/** One section for each metric family that the runs have. */
function serviceSections(runs: readonly RunResult[]): Record<string, unknown> {
  const sections: Record<string, unknown> = {};
  for (const family of metricFamilies.values()) {
    const measured = runs.filter((run) => sectionOf(run, family) !== undefined);
    const seconds = measured.map(({ virtualSeconds }) => virtualSeconds);
    const services = [...groupByName(measured.map((run) => sectionOf(run, family)))];
    if (services.length === 0) continue;
    sections[family.section] = Object.fromEntries(services.map(([name, of]) => [name, summaryOf(family, of, seconds)]));
  }
  return sections;
}

function costOf(runs: readonly RunResult[]): Pick<Summary, 'cost'> {
  const rates = runs.flatMap(({ cost, virtualSeconds }) => (cost === undefined ? [] : [cost / virtualSeconds]));
  return rates.length === 0 ? {} : { cost: { perYear: mean(rates) * toSeconds(YEAR) } };
}

function availabilityOf(runs: readonly RunResult[], context: IntervalContext): Summary['availability'] {
  const losses = runs.map((run) => ({ ...runLosses(run), atSetTimes: context.setTimeLoss?.(run) }));
  const [time, requests, uptime] = AVAILABILITY_MEASURES.map((measure) =>
    estimateAvailability(measure, losses, context),
  );
  const counted = (count: keyof RequestCounts): number => sum(runs.map((run) => run.availability.counts[count]));
  const counts: RequestCounts = {
    attempted: counted('attempted'),
    ok: counted('ok'),
    failed: counted('failed'),
    unknown: counted('unknown'),
  };
  return {
    ...(time === undefined ? {} : { time: { ...time, byZone: meanByZone(runs) } }),
    ...(requests === undefined ? {} : { requests: { ...requests, ...counts } }),
    ...(uptime === undefined ? {} : { userUptime: uptime }),
  };
}

function meanByZone(runs: readonly RunResult[]): Record<string, number> {
  const zones = groupByName(runs.map(({ availability }) => availability.timeByZone));
  return Object.fromEntries([...zones].map(([zone, shares]) => [zone, mean(shares)]));
}

function meanWindows(runs: readonly RunResult[]): WindowedUptime[] {
  const byWindow = new Map<number, number[]>();
  for (const { availability } of runs) {
    for (const { windowSeconds, mcr } of availability.windowedUserUptime) {
      getOrCreate(byWindow, windowSeconds, (): number[] => []).push(mcr);
    }
  }
  return [...byWindow]
    .sort(([a], [b]) => a - b)
    .map(([windowSeconds, values]) => ({ windowSeconds, mcr: mean(values) }));
}

function downtimeByCause(runs: readonly RunResult[]): Summary['downtime'] {
  const secondsByCause = new Map<string, number>();
  const incidentsByCause = new Map<string, number>();
  for (const { incidents } of runs) {
    for (const { cause, segments } of incidents) {
      incidentsByCause.set(cause, (incidentsByCause.get(cause) ?? 0) + 1);
      for (const { cause, seconds } of segments) {
        secondsByCause.set(cause, (secondsByCause.get(cause) ?? 0) + seconds);
      }
    }
  }
  const all = sum([...secondsByCause.values()]);
  return [...secondsByCause]
    .sort(([a, s], [b, t]) => t - s || (a < b ? -1 : 1))
    .map(([cause, seconds]) => ({
      cause,
      incidents: incidentsByCause.get(cause) ?? 0,
      seconds,
      share: all === 0 ? 0 : seconds / all,
    }));
}

function latencyByClient(runs: readonly RunLatencies[]): Record<string, Record<string, Quantiles>> {
  const merged = new Map<string, Histogram>();
  const missing = sumByName(runs.map(({ unanswered = {} }) => unanswered));
  for (const name of Object.keys(missing)) merged.set(name, createHistogram());
  const timeouts = groupByName(runs.map((run) => run.timeouts));
  const simulated = new Map<string, number>();
  for (const { latency, latencySimulated } of runs) {
    for (const [name, data] of Object.entries(latency)) {
      getOrCreate(merged, name, createHistogram).merge(data);
      simulated.set(name, (simulated.get(name) ?? 0) + (latencySimulated?.[name] ?? data.count));
    }
  }
  const byClient = new Map<string, Record<string, Quantiles>>();
  for (const [name, histogram] of merged) {
    // A client's name may hold dots, an operation's does not.
    const dot = name.lastIndexOf('.');
    const operation = name.slice(dot + 1);
    const timedOut = timeouts.get(name)?.reduce(addTimeouts);
    const real = simulated.get(name) ?? 0;
    getOrCreate(byClient, name.slice(0, dot), (): Record<string, Quantiles> => ({}))[
      endpointIn(operation) ?? operation
    ] = {
      ...quantilesOf(histogram),
      ...(missing[name] > 0 ? { unanswered: missing[name] } : {}),
      ...(timedOut && { withTimeouts: latencyWithTimeouts(histogram, timedOut) }),
      ...(real < histogram.count ? { simulated: real } : {}),
    };
  }
  return Object.fromEntries(byClient);
}

const loadByService = (runs: readonly RunResult[]): Record<string, LoadSummary> =>
  Object.fromEntries(
    [...groupByName(runs.map(({ load }) => load))].map(([service, loads]) => [service, meanLoad(loads)]),
  );

/** A node that was on for less tells nothing about balance. */
const ON_SHARE_MIN = 0.01;

/** 60 steps: exact for as many nodes as divide them. */
const LORENZ_POINTS = 61;

/** What each node served while it was in service; nodes that hardly were are left out. */
const loadsWhileOn = (nodes: readonly NodeLoad[]): number[] =>
  nodes.flatMap(({ requests, onShare = 1, inServiceShare = onShare }) =>
    inServiceShare < ON_SHARE_MIN ? [] : requests / inServiceShare,
  );

export function meanLoad(loads: readonly (readonly NodeLoad[])[]): LoadSummary {
  const measures = loads.map((nodes) => loadBalance(loadsWhileOn(nodes)));
  const curves = loads.map((nodes) => lorenzCurve(loadsWhileOn(nodes), LORENZ_POINTS));
  const over = (name: keyof (typeof measures)[number]): number => mean(measures.map((measure) => measure[name]));
  const byNode = new Map<string, NodeLoad[]>();
  for (const load of loads.flat()) getOrCreate(byNode, load.id, (): NodeLoad[] => []).push(load);
  return {
    mean: over('mean'),
    stddev: over('stddev'),
    cv: over('cv'),
    peakToMean: over('peakToMean'),
    jain: over('jain'),
    gini: over('gini'),
    lorenz: curves[0].map((_, i) => mean(curves.map((curve) => curve[i]))),
    nodes: [...byNode].map(([id, of]) => ({
      id,
      requests: mean(of.map(({ requests }) => requests)),
      busyShare: mean(of.map(({ busyShare }) => busyShare)),
      queueMean: mean(of.map(({ queueMean }) => queueMean)),
      ...(of.every(({ onShare }) => onShare === undefined)
        ? {}
        : { onShare: mean(of.map(({ onShare = 1 }) => onShare)) }),
      ...(of.some(({ inServiceShare }) => inServiceShare !== undefined) && {
        inServiceShare: mean(of.map(({ onShare = 1, inServiceShare = onShare }) => inServiceShare)),
      }),
    })),
  };
}

/** Added up by name, largest first. */
function sumByName(records: readonly Readonly<Record<string, number>>[]): Record<string, number> {
  const sums = new Map<string, number>();
  for (const record of records) {
    for (const [name, count] of Object.entries(record)) sums.set(name, (sums.get(name) ?? 0) + count);
  }
  return Object.fromEntries([...sums].sort(([a, n], [b, m]) => m - n || (a < b ? -1 : 1)));
}
