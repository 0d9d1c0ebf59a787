/** The sections of the metric families that have no layout of their own. */

import { isCensored } from '../../engine/measure/censored-metrics.ts';
import { findMetric, metricFamilies } from '../../engine/measure/metric-families.ts';
import { type MetricFamily, sectionOf, valuesOf, WITHOUT_TOTALS } from '../../engine/measure/metric-family.ts';
import type { Result } from '../../engine/measure/result.ts';
import { downtimeBasis } from '../downtime-basis.ts';
import { atLeast, formatFigure } from '../format.ts';
import { note, PAGE, type ReportSection, type ReportTable, type TableColumn, tableOf } from '../table.ts';

interface Row {
  readonly service: string;
  readonly metric: string;
  readonly value: string;
  /** It is 0, and more would not be better. */
  readonly isIdle: boolean;
}

const SHOWN_QUANTILES: readonly (string | undefined)[] = [undefined, 'p50', 'p99', 'max'];

/** A metric that is known to grow with time is put on the basis of the report. Any other is that of the mean run. */
function rowsOf(result: Result, family: MetricFamily, service: string, summary: unknown): Row[] {
  const { per, scale, scaleMean } = downtimeBasis(result);
  return [...valuesOf(family, summary)].flatMap(([path, measured]) => {
    if (!SHOWN_QUANTILES.includes(findMetric(`${family.section}.service.${path}`)?.quantile)) return [];
    const [name, ...rest] = path.split('.');
    const { title = name, unit, better, over = 'mean', estimated, isLostData, whenCensored } = family.metrics[name];
    const isBound = isCensored(result.summary, `${family.section}.${service}.${path}`);
    const grows = estimated === undefined ? isLostData === true && unit !== 'seconds' : estimated.of === undefined;
    const isAmount = over === 'sum' || (over === 'mean' && grows);
    const value = over === 'sum' ? scale(measured) : isAmount ? scaleMean(measured) : measured;
    const basis = per === 'in the run' ? [] : isAmount ? [per] : unit === 'count' && over === 'mean' ? ['per run'] : [];
    return {
      service,
      metric: [title, ...rest, ...basis].join(', '),
      value: (isBound && whenCensored) || atLeast(isBound, formatFigure(unit, value)),
      isIdle: value === 0 && !isBound && better !== 'higher',
    };
  });
}

/** A table has room for this many metrics side by side. */
const COLUMNS_MAX = 6;

/** A row for each service. With more metrics than fit, each service has a table of its own, which the page sets as labelled values. */
function pageTables(rows: readonly Row[]): ReportTable[] {
  const metrics = [...new Set(rows.filter(({ isIdle }) => !isIdle).map(({ metric }) => metric))];
  const services = [...new Set(rows.map(({ service }) => service))];
  if (metrics.length === 0) return [];
  if (metrics.length > COLUMNS_MAX && services.length > 1)
    return services.flatMap((name) => pageTables(rows.filter(({ service }) => service === name)));
  const columns = metrics.map(
    (metric): TableColumn<string> => [
      null,
      metric,
      (service) => rows.find((row) => row.service === service && row.metric === metric)?.value ?? '',
    ],
  );
  return [tableOf(PAGE, services, [[null, 'name', (service) => service], ...columns])];
}

const notesOf = (family: MetricFamily, service: string, summary: unknown, isBrief: boolean): string[] => [
  ...((!isBrief && family.notes?.(service, summary)) || []),
  ...(WITHOUT_TOTALS in (summary as object)
    ? [`${service}: totals are left out, because time was skipped; --no-skip measures them.`]
    : []),
];

const sectionOfFamily = (family: MetricFamily, heading: string, isBrief: boolean): ReportSection => ({
  heading,
  blocks(result, medium) {
    const services = Object.entries(sectionOf(result.summary, family) ?? {});
    const warned = services.filter((each) => family.warnings?.(...each).length);
    const healthy = services.filter((each) => !warned.includes(each));
    const omitsHealthy = isBrief && warned.length > 0 && healthy.length > 0;
    const rows = (omitsHealthy ? warned : [...warned, ...healthy])
      .flatMap((each) => rowsOf(result, family, ...each))
      .filter(({ value }) => !isBrief || value !== '0');
    const notes = services.flatMap((each) => notesOf(family, ...each, isBrief)).map((text) => note(text, 'notice'));
    const warnings = services.flatMap((each) => family.warnings?.(...each) ?? []).map((text) => note(text, 'warning'));
    if (rows.length + notes.length === 0) return [];
    if (medium.isPage) return [...pageTables(rows), ...warnings, ...notes];
    const columns: TableColumn<Row>[] = [
      [heading, null, ({ service, metric }) => `${service} ${metric}`],
      ['value', null, ({ value }) => value],
    ];
    const omitted = omitsHealthy && note(`--full also shows ${healthy.map(([name]) => name).join(', ')}.`);
    return [tableOf(medium, rows, columns, { nameWidth: 40 }), ...warnings, ...notes, omitted];
  },
});

export const declaredSections = ({ isBrief } = { isBrief: false }): ReportSection[] =>
  [...metricFamilies.values()].flatMap((family) =>
    family.title === undefined ? [] : sectionOfFamily(family, family.title, isBrief),
  );
