/** Tables for the metric families that have no layout of their own in the reports. */

import { metricFamilies } from '../measure/metric-families.ts';
import { sectionOf } from '../measure/metric-family.ts';
import type { Result } from '../measure/result.ts';
import { formatFigure } from './format.ts';

export interface MetricTable {
  readonly title: string;
  /** Service, metric and its value over all runs. */
  readonly rows: readonly (readonly [service: string, metric: string, value: string])[];
  /** See `MetricFamily.notes`. */
  readonly notes: readonly string[];
}

export function metricTables({ summary }: Result): MetricTable[] {
  return [...metricFamilies.values()].flatMap((family) => {
    const { title, metrics } = family;
    if (title === undefined) return [];
    const services = Object.entries(sectionOf(summary, family) ?? {});
    const notes = services.flatMap(([service, summarized]) => family.notes?.(service, summarized) ?? []);
    const rows = services.flatMap(([service, summarized]) =>
      [...family.values(summarized)]
        .filter(([name]) => Object.hasOwn(metrics, name))
        .map(
          ([name, value]) => [service, metrics[name].title ?? name, formatFigure(metrics[name].unit, value)] as const,
        ),
    );
    return rows.length === 0 ? [] : [{ title, rows, notes }];
  });
}
