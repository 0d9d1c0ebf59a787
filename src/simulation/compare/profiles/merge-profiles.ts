/** The profile of a variant from those of its runs. */

import { getOrCreate } from '../../../core/get-or-create.ts';
import { latencyName } from '../../../engine/measure/combine/run-parts.ts';
import { poolTimes, type TimesByRun } from '../../../engine/measure/combine/run-times.ts';
import { sameRank } from '../../../engine/measure/overview/peak-load/measure-peak-load.ts';
import { summarizePeakLoad } from '../../../engine/measure/overview/peak-load/summarize-peak-load.ts';
import { quantileWithTimeouts } from '../../../engine/measure/timed-out-latency.ts';
import {
  type Curve,
  type CurveName,
  inWiderWindows,
  type MarkedFault,
  PERCENTILES,
  type RunProfile,
  type SeedRange,
  shortened,
  type VariantProfile,
} from './profile.ts';

function spreadOf(values: readonly number[]): SeedRange | null {
  if (values.length === 0) return null;
  const mean = values.reduce((sum, value) => sum + value) / values.length;
  return [shortened(mean), values.reduce((a, b) => Math.min(a, b)), values.reduce((a, b) => Math.max(a, b))];
}

/** It is as long as the shortest curve, so that a tail does not continue with only some of the seeds. */
function mergeCurves(curves: readonly Curve<number>[]): Curve<SeedRange> {
  const shortest = curves.reduce((a, b) => (b.values.length < a.values.length ? b : a));
  // Runs can have different numbers of servers.
  const placeIn = ({ servers, values: own }: Curve<number>, i: number): number =>
    servers === undefined ? i : sameRank(i, shortest.values.length, own.length);
  const values = shortest.values.map((_, i) =>
    spreadOf(curves.flatMap((curve) => curve.values[placeIn(curve, i)] ?? [])),
  );
  const ends = shortest.ends?.map((name, i) => (curves.every((curve) => curve.ends?.[i] === name) ? name : ''));
  return { ...shortest, values, ...(ends && { ends }) };
}

/** The line has the percentiles of all runs together, and ends where timeouts begin. The band stays that of the single runs. */
function withPooledTimes(curve: Curve<SeedRange>, times: TimesByRun | undefined): Curve<SeedRange> {
  if (times === undefined) return curve;
  const { histogram, timeouts } = poolTimes(times);
  const values = curve.values.flatMap((range, i): SeedRange[] => {
    const pooled = quantileWithTimeouts(histogram, timeouts?.count ?? 0, PERCENTILES[i]);
    if (range === null || pooled === undefined) return [];
    const value = shortened(pooled);
    return [[value, Math.min(value, range[1]), Math.max(value, range[2])]];
  });
  return { ...curve, values };
}

const COUNTED: readonly CurveName[] = ['offered', 'goodput', 'errors', 'demand'];
/** With fewer requests in a window, a line of counts is mostly noise. */
const REQUESTS_MIN = 30;

/** How many windows to join. */
function widthOfCounts({ curves, seconds }: RunProfile): number {
  const rates = curves.find(({ name }) => name === 'offered')?.values ?? [];
  const perWindow = ((inWiderWindows(rates, rates.length)[0] ?? 0) * seconds) / rates.length;
  return [1, 2].find((size) => size * perWindow >= REQUESTS_MIN) ?? 4;
}

/** The bars of the report of a run. */
const peakCurves = (runs: readonly RunProfile[]): Curve<SeedRange>[] =>
  Object.entries(summarizePeakLoad(runs.map(({ peakLoad }, seed) => ({ seed, peakLoad })))).map(([service, load]) => {
    const { resource, to, of, use, low, high, servers, names, isAlwaysBusiest } = load;
    return {
      name: 'peak',
      of: service,
      values: use.map((mean, i): SeedRange => [mean, low[i], high[i]]),
      servers,
      ends: [isAlwaysBusiest && use[0] > (use[1] ?? 0) ? names[0] : '', ''],
      shows: { resource, ...(to !== undefined && { to }), ...(of !== undefined && { of }) },
    };
  });

/** Null without a run. */
export function mergeProfiles(
  runs: readonly RunProfile[],
  timesOf?: (name: string) => TimesByRun | undefined,
): VariantProfile | null {
  if (runs.length === 0) return null;
  const width = widthOfCounts(runs[0]);
  const alike = new Map<string, Curve<number>[]>();
  for (const curve of runs.flatMap(({ curves }) => curves))
    getOrCreate(alike, `${curve.name} ${curve.of}`, () => []).push(
      COUNTED.includes(curve.name) ? { ...curve, values: inWiderWindows(curve.values, width) } : curve,
    );
  const faults = runs[0].faults.flatMap(({ kind, startSeconds }): MarkedFault[] => {
    const same = runs.flatMap((run) =>
      run.faults.filter((each) => each.kind === kind && each.startSeconds === startSeconds),
    );
    return same.length < runs.length ? [] : [same.reduce((a, b) => (b.endSeconds < a.endSeconds ? b : a))];
  });
  return {
    seconds: runs[0].seconds,
    curves: [...alike.values()]
      .map(mergeCurves)
      .map((curve) => (curve.name === 'latency' ? withPooledTimes(curve, timesOf?.(latencyName(curve.of))) : curve))
      .concat(peakCurves(runs)),
    faults,
    hasOtherFaults: runs.some((run) => run.hasOtherFaults || run.faults.length > faults.length),
  };
}
