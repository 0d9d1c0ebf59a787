/**
 * Vega-Lite specifications of the page's charts, of which rows and parameters are set later: here for drawings on paper, in
 * the page by its script. Rows carry their colour, so that a variant keeps it from metric to metric.
 */
import type { TopLevelSpec } from 'vega-lite';
import { type Chart, ROWS, type Row } from '../chart.ts';
import { forest } from './templates/forest.ts';
import { groupedBars } from './templates/grouped-bars.ts';
import { heat } from './templates/heat.ts';
import { lines } from './templates/lines.ts';
import type { Spec } from './templates/parts.ts';
import { tradeOff } from './templates/trade-off.ts';

/** By name, as drawings refer to them. */
export function comparisonTemplates(): Map<string, TopLevelSpec> {
  const templates: [string, Spec][] = [
    ['lines', lines(false, false)],
    ['lines-log', lines(true, false)],
    ['lines-over-log', lines(false, true)],
    ['lines-log-over-log', lines(true, true)],
    ['bars', groupedBars('bar', false)],
    ['dots', groupedBars('dot', false)],
    ['dots-log', groupedBars('dot', true)],
    ['heat', heat(false)],
    ['heat-log', heat(true)],
    ['forest', forest()],
    ['trade-off', tradeOff(false, false)],
    ['trade-off-log', tradeOff(false, true)],
    ['trade-off-over-log', tradeOff(true, false)],
    ['trade-off-log-over-log', tradeOff(true, true)],
  ];
  return new Map(templates.map(([name, spec]) => [name, { data: { name: ROWS }, ...spec } as unknown as TopLevelSpec]));
}

/** A chart of the page as plain data: which template, its rows, and what the template's parameters are to be. */
export interface Drawing {
  /** A name of `templates.ts`. */
  readonly template: string;
  readonly title: string;
  readonly caption: string;
  readonly signals: Readonly<Record<string, unknown>>;
  readonly rows: readonly Row[];
}

/** A drawing as a chart that stands alone: the template with its parameters set. Throws if there is no such template. */
export function toChart(name: string, drawing: Drawing, templates: ReadonlyMap<string, TopLevelSpec>): Chart {
  const template = templates.get(drawing.template);
  if (template === undefined) throw new Error(`no template ${drawing.template}`);
  const params = (template.params ?? []) as readonly { readonly name: string }[];
  const spec = {
    ...template,
    params: params.map((param) =>
      Object.hasOwn(drawing.signals, param.name) ? { ...param, value: drawing.signals[param.name] } : param,
    ),
  } as TopLevelSpec;
  const { title, caption, rows } = drawing;
  return { name, title, caption, spec, rows, columns: Object.keys(rows[0] ?? {}) };
}
