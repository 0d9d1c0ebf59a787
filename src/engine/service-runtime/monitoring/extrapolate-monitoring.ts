/**
 * Monitoring during a statistical fast-forward. Its scrapes and evaluations keep running on extrapolated metrics with sampling noise.
 * Where no alert is pending or firing, and none could hold at either end of what chance allows, it *dozes*: it takes one sample per
 * segment and evaluates nothing.
 *
 * All extrapolated windows share the error of their sample, so a latency alert near its threshold fires too often on average. Mean
 * firings per run of one pool with exponential service times (12 to 20 seeds fast-forwarded, 4 to 6 in full):
 *
 *   servers, service time, load, duration   alert, window        fast-forward   full
 *   2 × 1 core, 100 ms, 10/s, 12 h          p99 > 1500ms, 1 min  14.3           12.5
 *                                           p50 > 190ms, 1 min   12.6            6.7
 *   2 × 1 core, 12 ms, 100/s, 3 h           p99 > 180ms, 1 min    6.7            6.0
 *                                           p50 > 23ms, 1 min    23.7           23.2
 *   4 × 4 cores, 40 ms, 200/s, 2 h          p99 > 198ms, 1 min    3.5            1.2
 *   4 × 4 cores, 4 ms, 1000/s, 2 h          p99 > 19.3ms, 5 min   2.5            0.3
 */
import type { MonitoredService } from '../../../algorithms/alerting/alerting.ts';
import type { RandomStream } from '../../../core/random/random-stream.ts';
import { type Micros, SECOND, toSeconds } from '../../../core/time.ts';
import type { Meter } from '../extrapolation/extrapolator.ts';
import { type Estimate, quantileOf } from '../extrapolation/tally.ts';
import type { AlertWatch } from './alert-watch.ts';
import { type ExcessByRank, excessByRank } from './latency-bursts.ts';
import { MONITOR_COUNTS as COUNT, type ServiceMonitor } from './service-monitor.ts';

export interface MonitoringPace {
  /** By the name of the service. */
  readonly meters: readonly (readonly [string, Meter])[];
  /** Call after the meters have begun a segment. Returns whether scrapes and evaluations run in it. */
  pace(mayDoze: boolean): boolean;
  /** The names of the latency alerts that are so close to their thresholds in the latest segment that chance decides whether they fire. */
  nearThreshold(): ReadonlySet<string>;
  /** Call when requests are simulated again. */
  wake(): void;
}

export interface MonitoringTimers {
  suspend(): void;
  /** Continues after `suspend`, and leaves out the evaluations in between. */
  restart(): void;
}

/** Standard deviations that no window is expected to exceed. */
const DEVIATIONS = 6;
/** The same for a sample, of which a run has far fewer. */
const SAMPLE_DEVIATIONS = 3;
/** For the drift of the load within a segment, and the error of the estimate. */
const MARGIN = 1.15;
/** A queue varies far more than the work that causes it. */
const QUEUE_FACTOR = 20;

export function extrapolateMonitoring(
  monitors: readonly ServiceMonitor[],
  watches: readonly AlertWatch[],
  timers: MonitoringTimers,
  random: RandomStream,
): MonitoringPace {
  const estimates = new Map<ServiceMonitor, Estimate>();
  let isDozing = false;
  const wake = (): void => {
    if (isDozing) timers.restart();
    isDozing = false;
  };
  const meterOf = (monitor: ServiceMonitor): Meter => ({
    beginWindow: () => monitor.beginWindow(),
    endWindow: () => monitor.endWindow(),
    extrapolate(estimate) {
      const { rates, distributions } = estimate;
      const excess = excessOf(rates);
      estimates.set(monitor, estimate);
      return {
        advance(load) {
          const expected = { answered: rates[COUNT.answered] * load, failed: rates[COUNT.failed] * load };
          monitor.extrapolate(expected, distributions[0] ?? [], isDozing ? undefined : random, excess);
        },
        finish() {
          if (isDozing) monitor.scrapeNow();
        },
      };
    },
  });
  const staysQuiet = (watch: AlertWatch): boolean => {
    const estimate = estimates.get(watch.monitor) as Estimate;
    return watch.staysQuiet([viewOf(watch.monitor, estimate, -1), viewOf(watch.monitor, estimate, 1)]);
  };
  const isNearThreshold = (watch: AlertWatch): boolean => {
    const estimate = estimates.get(watch.monitor) as Estimate;
    const view = viewOf(watch.monitor, estimate, 1);
    return watch.differsBetween(([-1, 1] as const).map((side) => ({ ...view, latency: latencyBound(estimate, side) })));
  };
  return {
    nearThreshold: () => new Set(isDozing ? [] : watches.filter(isNearThreshold).map(({ alert }) => alert.name)),
    meters: monitors.map((monitor) => [monitor.name, meterOf(monitor)]),
    wake,
    pace(mayDoze) {
      if (!mayDoze || watches.some((watch) => watch.isActive()) || !watches.every(staysQuiet)) wake();
      else if (!isDozing) {
        timers.suspend();
        isDozing = true;
      }
      return !isDozing;
    },
  };
}

const excessOf = (rates: Float64Array): ExcessByRank => excessByRank(rates.subarray(COUNT.bursts));

/**
 * The lowest (−1) or highest (1) latency quantile that a window may show, given the errors of the window and of the sample. The rank is
 * an end of Wilson's score interval, which stays below 1 even if a window has few requests beyond the quantile.
 */
function latencyBound({ rates, distributions, sampledSeconds }: Estimate, side: -1 | 1): MonitoredService['latency'] {
  return (quantile, window) => {
    const perRequest = (1 + excessOf(rates)(quantile)) / (rates[COUNT.answered] + rates[COUNT.failed]);
    const width =
      perRequest *
      ((DEVIATIONS * DEVIATIONS) / toSeconds(window) + (SAMPLE_DEVIATIONS * SAMPLE_DEVIATIONS) / sampledSeconds);
    const spread = Math.sqrt(width * quantile * (1 - quantile) + (width * width) / 4);
    const rank = (quantile + width / 2 + side * spread) / (1 + width);
    return Number.isNaN(rank) ? rank : quantileOf(distributions[0] ?? [], rank) * SECOND;
  };
}

/** The service with the lowest (−1) or highest (1) metrics that it may show in the segment, while its windows fill with the estimate. */
function viewOf(monitor: ServiceMonitor, { rates, distributions }: Estimate, side: -1 | 1): MonitoredService {
  const rate = rates[COUNT.answered] + rates[COUNT.failed];
  const inWindow = (window: Micros): number => Math.max(1, rate * toSeconds(window));
  const extreme = (present: number, expected: number, factor: number): number => {
    const known = [present, expected].filter((value) => !Number.isNaN(value));
    if (known.length === 0) return Number.NaN;
    return side > 0 ? Math.max(...known) * factor : Math.min(...known) / factor;
  };
  const byChance = (window: Micros, variation: number): number =>
    MARGIN + (DEVIATIONS * variation) / Math.sqrt(inWindow(window));
  // The counts of time were scaled to the load like all others.
  const time = rates[COUNT.time];
  return {
    name: monitor.name,
    errors(window) {
      if (side < 0) return 0;
      const share = rate > 0 ? rates[COUNT.failed] / rate : 0;
      const chance = share > 0 ? DEVIATIONS * (Math.sqrt(share / inWindow(window)) + 1 / inWindow(window)) : 0;
      return Math.max(0, (monitor.errors(window) || 0) - share) * MARGIN + share + chance;
    },
    requests: (window) => extreme(monitor.requests(window), rate, byChance(window, 1)),
    latency(quantile, window) {
      const independent = inWindow(window) / (1 + excessOf(rates)(quantile));
      const rank = quantile + side * DEVIATIONS * Math.sqrt((quantile * (1 - quantile)) / independent);
      const expected = quantileOf(distributions[0] ?? [], Math.max(0, Math.min(1, rank))) * SECOND;
      return extreme(monitor.latency(quantile, window), expected, MARGIN);
    },
    utilization: (window) =>
      extreme(
        monitor.utilization(window),
        (rates[COUNT.busy] * time) / (rates[COUNT.available] * SECOND),
        byChance(window, 2),
      ),
    queue: (window) => extreme(monitor.queue(window), rates[COUNT.waited] / SECOND, QUEUE_FACTOR),
    ready: () => monitor.machinesNow().ready,
    silent: () => monitor.machinesNow().silent,
    answering: () => monitor.machinesNow().answering,
    nameOf: (machine) => monitor.nameOf(machine),
  };
}
