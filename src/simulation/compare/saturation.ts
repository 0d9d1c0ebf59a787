/** Finds the axis of a comparison that raises the load, and the variants in which a service no longer keeps up with it. */
import { findMetric } from '../../engine/measure/metric-families.ts';
import { STATISTIC_AT_END } from '../../engine/measure/percentiles.ts';
import type { Comparison } from './comparison.ts';
import { linesOf } from './grid.ts';

const LOAD_PATH = /^(clients|jobs)\.[^.]+\.(arrivals|concurrency|think)\b/;
const CLOSED_LOOP_PATH = /\.concurrency$/;

/** An axis is a load axis if it changes the offered load by this factor. */
const LOAD_RATIO_MIN = 1.2;
/** A service keeps up while its throughput is at least this share of the offered load. */
export const SERVED_SHARE_MIN = 0.95;
/** Closed-loop clients offer only what is served. A service keeps up while 1 % more clients get this many % more throughput. */
const ELASTICITY_MIN = 0.1;

export interface LoadSweep {
  readonly axis: number;
  /** The indices of the axis's values, from the lowest load to the highest. */
  readonly order: readonly number[];
  readonly isClosedLoop: boolean;
  /** By variant. */
  readonly saturated: readonly boolean[];
}

/** Undefined if no axis changes the load of the service, or if its throughput was not measured. */
export function loadSweep(comparison: Comparison, service: string): LoadSweep | undefined {
  const { axes, variants } = comparison;
  const offered = meansOf(comparison, `services.${service}.offeredLoad`);
  const throughput = meansOf(comparison, `services.${service}.throughput`);
  const loadsOf = (axis: number): number[] =>
    axes[axis].values.map((_, value) =>
      variants.reduce((most, { at }, i) => (at[axis] === value ? Math.max(most, offered[i] ?? 0) : most), 0),
    );
  const isClosed = (axis: number): boolean =>
    CLOSED_LOOP_PATH.test(axes[axis].path) && axes[axis].values.every(({ number }) => number !== null);
  const axis = axes.findLastIndex(({ path, values }, i) => {
    if (!LOAD_PATH.test(path) || values.length < 2) return false;
    const loads = loadsOf(i);
    return Math.max(...loads) > (isClosed(i) ? 0 : LOAD_RATIO_MIN * Math.min(...loads));
  });
  if (axis < 0) return undefined;
  const isClosedLoop = isClosed(axis);
  const loads = isClosedLoop ? axes[axis].values.map(({ number }) => number ?? 0) : loadsOf(axis);
  const order = loads.map((_, value) => value).sort((a, b) => loads[a] - loads[b]);
  const hasFaults = lostToFaults(comparison);
  const saturated = variants.map(() => false);
  for (const line of linesOf(variants.map(({ at }) => at)).filter((each) => each.axis === axis)) {
    const points = order.flatMap((value) => {
      const variant = line.variants.find((each) => variants[each].at[axis] === value) ?? -1;
      const asked = offered[variant];
      const served = throughput[variant];
      return asked && served !== undefined ? [{ variant, load: loads[value], served, share: served / asked }] : [];
    });
    // Faults lose requests at every load, so the best share of the line is then the reference.
    const best = Math.min(1, Math.max(...points.map(({ share }) => share)));
    const reference = line.variants.some((variant) => hasFaults[variant]) ? best : 1;
    for (const [i, { variant, load, served, share }] of points.entries()) {
      const before = points[i - 1];
      const isFlat =
        isClosedLoop && i > 0 && served - before.served < ELASTICITY_MIN * before.served * (load / before.load - 1);
      saturated[variant] = isFlat || share < SERVED_SHARE_MIN * reference;
    }
  }
  return { axis, order, isClosedLoop, saturated };
}

/** The service whose response time a metric measures. Undefined for any other metric. */
export function serviceOfLatency({ scenario: { targets = {} } }: Comparison, metric: string): string | undefined {
  if (!STATISTIC_AT_END.test(metric)) return undefined;
  const client = /^latency\.(.+)\.[^.]+\.\w+$/.exec(metric)?.[1];
  if (client !== undefined) return Object.hasOwn(targets, client) ? targets[client] : undefined;
  const declared = findMetric(metric);
  return declared?.metric.risesWithLoad ? declared.service : undefined;
}

function meansOf({ metrics, variants }: Comparison, metric: string): (number | undefined)[] {
  const index = metrics.findIndex(({ name }) => name === metric);
  return variants.map(({ means }) => means[index]?.mean);
}

/** By variant. */
function lostToFaults({ metrics, variants }: Comparison): boolean[] {
  const counts = metrics.flatMap(({ name }, i) => (/^lostRequests\.source\.(?!none\.).*\.count$/.test(name) ? i : []));
  return variants.map(({ means }) => counts.some((i) => (means[i]?.mean ?? 0) > 0));
}
