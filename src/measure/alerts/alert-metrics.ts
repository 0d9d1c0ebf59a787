/**
 * The metrics of alerts over runs: `alerts.<name>` for all paging alerts together, and `alerts.<alert>.<name>` for
 * each.
 */
import { createHistogram } from '../../core/statistics/histogram.ts';
import { groupByName, meanOverRuns, quantilesOf } from '../aggregate-runs.ts';
import { type MetricMeaning, means, QUANTILE_METRICS } from '../metric-meaning.ts';
import type { AlertSummary, AlertsSummary, JudgedAlert, Quantiles, RunAlert, RunResult } from '../result.ts';

const TIMES = ['timeToDetect', 'timeToReset'] as const;

/** Every name that an alert may have, and what it means. */
export const ALERT_METRICS: Readonly<Record<string, MetricMeaning>> = {
  perWeek: means('number', 'lower'),
  precision: means('share', 'higher'),
  recall: means('share', 'higher'),
  ...Object.fromEntries(
    TIMES.flatMap((time) => Object.entries(QUANTILE_METRICS).map(([name, meaning]) => [`${time}.${name}`, meaning])),
  ),
};

/**
 * The metrics that the alert has. Precision and recall need probes; precision also needs a firing, and recall an
 * incident.
 */
function metricsOfAlert(alert: AlertSummary): [string, number][] {
  const { perWeek, precision, recall } = alert;
  const quantiles = (name: string, of: Quantiles | undefined): [string, number][] => {
    if (of === undefined) return [];
    if (of.count === 0) return [[`${name}.count`, 0]];
    return Object.entries(of).map(([figure, value]) => [`${name}.${figure}`, value]);
  };
  return [
    ['perWeek', perWeek.mean],
    ...(precision === undefined ? [] : [['precision', precision] satisfies [string, number]]),
    ...(recall === undefined ? [] : [['recall', recall] satisfies [string, number]]),
    ...TIMES.flatMap((time) => quantiles(time, alert[time])),
  ];
}

export function alertMetrics({ pages, byName }: AlertsSummary): Map<string, number> {
  return new Map([
    ...metricsOfAlert(pages),
    ...Object.entries(byName).flatMap(([name, alert]) =>
      metricsOfAlert(alert).map(([figure, value]): [string, number] => [`${name}.${figure}`, value]),
    ),
  ]);
}

const WEEK_SECONDS = 7 * 86_400;

/** Alerts and incidents of all runs are counted together: most runs have too few for a share of their own. */
function summarizeAlert(runs: readonly RunAlert[], virtualSeconds: readonly number[]): AlertSummary {
  const perWeek = meanOverRuns(runs.map(({ firings }, run) => (firings * WEEK_SECONDS) / virtualSeconds[run]));
  const judged = runs.flatMap((run) => run.judged ?? []);
  if (judged.length === 0) return { perWeek };
  const total = (of: (alert: JudgedAlert) => number): number => judged.reduce((sum, alert) => sum + of(alert), 0);
  const firings = runs.reduce((sum, run) => sum + (run.judged === undefined ? 0 : run.firings), 0);
  const incidents = total((alert) => alert.incidents);
  const timesOf = (time: (typeof TIMES)[number]): Quantiles => {
    const times = createHistogram();
    for (const alert of judged) times.merge(alert[time]);
    return quantilesOf(times);
  };
  return {
    perWeek,
    ...(firings === 0 ? {} : { precision: total(({ justified }) => justified) / firings }),
    ...(incidents === 0 ? {} : { recall: total(({ noticed }) => noticed) / incidents }),
    timeToDetect: timesOf('timeToDetect'),
    timeToReset: timesOf('timeToReset'),
  };
}

/** Undefined if no run has alerts. */
export function summarizeAlerts(runs: readonly RunResult[]): AlertsSummary | undefined {
  const watched = runs.flatMap(({ alerts, virtualSeconds }) =>
    alerts === undefined ? [] : [{ alerts, virtualSeconds }],
  );
  if (watched.length === 0) return undefined;
  const seconds = watched.map(({ virtualSeconds }) => virtualSeconds);
  return {
    pages: summarizeAlert(
      watched.map(({ alerts }) => alerts.pages),
      seconds,
    ),
    byName: Object.fromEntries(
      [...groupByName(watched.map(({ alerts }) => alerts.byName))].map(([name, of]) => [
        name,
        summarizeAlert(of, seconds),
      ]),
    ),
  };
}
