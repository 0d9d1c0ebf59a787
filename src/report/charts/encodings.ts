/** The Vega-Lite encodings that several charts share. */

import type { AxisUnit } from './layout.ts';
import { LOG_SECONDS_LABEL, logSecondsAxis, NAME_LIMIT } from './layout.ts';

/** Simulated time from 0 to `seconds`, for rows whose `start` is in `unit`. */
export const timeAxis = (unit: AxisUnit, seconds: number, axis: { readonly grid?: false } = {}) => ({
  field: 'start',
  type: 'quantitative' as const,
  title: `simulated time, ${unit.name}`,
  scale: { domain: [0, seconds / unit.seconds], nice: false },
  axis: { format: '~f', ...axis },
});

/** A logarithmic axis in seconds that holds all of `values`, each above zero. */
export function logSeconds(values: readonly number[]) {
  const { domain, ticks } = logSecondsAxis(values);
  return {
    type: 'quantitative' as const,
    scale: { type: 'log' as const, domain, nice: false },
    axis: { labelExpr: LOG_SECONDS_LABEL, values: ticks },
  };
}

/** A vertical axis with a row for each name. `sort`: their order; null for that of the data. */
export const nameAxis = (field: string, sort: string[] | null) => ({
  field,
  type: 'nominal' as const,
  sort,
  title: null,
  axis: { ticks: false, domain: false, labelFontSize: 12, labelOpacity: 1, labelLimit: NAME_LIMIT },
});

const PANEL_HEADER = { labelAngle: 0, labelOrient: 'top', labelAnchor: 'start', labelPadding: 6 } as const;

/** The facet that puts a panel for each value of `field` below the last. */
export const panelsBy = (
  field: string,
  sort: string[],
  header: { readonly labelLimit?: number; readonly labelPadding?: number } = {},
) => ({
  row: { field, type: 'nominal' as const, title: null, sort, header: { ...PANEL_HEADER, ...header } },
});

/** A line of a tooltip. A field with a `format` is a number. */
export const tip = (field: string, title = field, format?: string) =>
  format === undefined
    ? { field, type: 'nominal' as const, title }
    : { field, type: 'quantitative' as const, title, format };
