/** A picture as a chart for export. Its Vega-Lite file is a plain chart of the same data, as a start for changes of one's own. */
import type { TopLevelSpec } from 'vega-lite';
import { type Chart, ROWS, type Row } from '../chart.ts';
import { WIDTH } from '../charts/layout.ts';
import { drawPicture, PICTURE_WIDTHS } from './draw-picture.ts';
import { type Picture, rowsOfPicture, X_COLUMNS } from './picture.ts';

/** The rows of a chart's CSV file, and the fields that its Vega-Lite file draws. */
export interface PictureData {
  readonly rows: readonly Row[];
  /** Fields of the rows that are no columns of the file begin with `draw_`. */
  readonly fields: {
    readonly mark: 'line' | 'bar' | 'point';
    readonly x: string;
    readonly y: readonly [mean: string, low: string, high: string];
    readonly series?: string;
    readonly panel?: string;
    /** The position along a line. Default: `x`. */
    readonly order?: string;
  };
}

function plainSpec(picture: Picture, { rows, fields }: PictureData): TopLevelSpec {
  const { mark, x, y, series, panel, order } = fields;
  const isVaried = (field: string | undefined): boolean => new Set(rows.map((row) => row[field ?? ''])).size > 1;
  const isNamed = rows.some((row) => typeof row[x] === 'string');
  const [across, up] = isNamed ? ['y', 'x'] : ['x', 'y'];
  const lines = picture.kind === 'lines' ? picture : undefined;
  const value = (field: string): object => ({ field, type: 'quantitative', title: lines?.y.title ?? picture.title });
  const bySeries = isVaried(series) && { field: series, type: 'nominal', title: null };
  const title = typeof lines?.along === 'object' ? lines.along.title : isNamed ? null : x;
  const unit = {
    width: isVaried(panel) ? WIDTH / 3 : WIDTH,
    encoding: {
      [across]: { field: x, title, ...(isNamed ? { type: 'nominal', sort: null } : { type: 'quantitative' }) },
      ...(bySeries && isNamed && { yOffset: bySeries }),
    },
    layer: [
      {
        mark,
        encoding: {
          [up]: value(y[0]),
          ...(bySeries && { color: { ...bySeries, legend: { labelLimit: 0, direction: 'vertical' } } }),
          ...(order && mark === 'line' && { order: { field: order, type: 'quantitative' } }),
        },
      },
      ...(rows.some((row) => row[y[1]] !== null)
        ? [{ mark: { type: 'rule', opacity: 0.4 }, encoding: { [up]: value(y[1]), [`${up}2`]: { field: y[2] } } }]
        : []),
    ],
  };
  const facet = { field: panel, type: 'nominal', title: null, sort: null, header: { labelLimit: 0 } };
  return { data: { name: ROWS }, ...(isVaried(panel) ? { facet, columns: 3, spec: unit } : unit) } as TopLevelSpec;
}

export const MEAN_FIELDS = ['mean', 'low', 'high'] as const;

function ownData(picture: Picture): PictureData {
  const rows = rowsOfPicture(picture);
  if (picture.kind !== 'lines') return { rows, fields: { mark: 'bar', x: 'variant', y: MEAN_FIELDS } };
  const x = typeof picture.along === 'string' ? X_COLUMNS[picture.along] : 'x';
  const mark = picture.along === 'rank' ? 'bar' : 'line';
  return { rows, fields: { mark, x, y: MEAN_FIELDS, series: 'series', panel: 'panel' } };
}

export function pictureChart(picture: Picture, data = ownData(picture)): Chart {
  const { name, title, caption } = picture;
  return {
    name,
    title,
    caption,
    spec: plainSpec(picture, data),
    rows: data.rows,
    columns: Object.keys(data.rows[0] ?? {}).filter((column) => !column.startsWith('draw_')),
    draw: (width = PICTURE_WIDTHS.wide) => drawPicture(picture, width).html,
  };
}
