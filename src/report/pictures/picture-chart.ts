/** A picture as a chart for export. Its SVG file is the drawing of the page; its PDF and PNG files are a Vega-Lite chart. */
import type { TopLevelSpec } from 'vega-lite';
import { replaceHidden } from '../../core/sanitize-text.ts';
import type { Chart, Row } from '../chart.ts';
import { WIDTH } from '../charts/layout.ts';
import { drawPicture, PICTURE_WIDTHS } from './draw-picture.ts';
import { linesSpec } from './lines-spec.ts';
import { type Picture, rowsOfPicture } from './picture.ts';
import { gridSpec, tableSpec } from './table-spec.ts';

/** Names come from scenario files, and neither XML nor Vega's expressions allow every character. */
function withVisibleText<Value>(value: Value): Value {
  if (typeof value === 'string') return replaceHidden(value, (hidden) => (/\s/.test(hidden) ? ' ' : '')) as Value;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(withVisibleText) as Value;
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, withVisibleText(part)])) as Value;
}

function specOf(picture: Picture, width: number): object {
  if (picture.kind === 'table') return tableSpec(picture, width);
  return picture.kind === 'grid' ? gridSpec(picture, width) : linesSpec(picture, width);
}

/** `rows`: those of its CSV file. `printed`: what the chart shows, where paper needs another arrangement than the page. */
export function pictureChart(
  picture: Picture,
  rows: readonly Row[] = rowsOfPicture(picture),
  printed = picture,
): Chart {
  const hasFaintBars =
    printed.kind === 'table' && printed.groups.some(({ bars }) => bars.some(({ emphasis }) => emphasis === 'grey'));
  const atWidth = (width: number): Chart => ({
    name: picture.name,
    title: picture.title,
    caption: [printed.key, hasFaintBars && 'Faint bars are ruled out.', printed.caption].filter(Boolean).join(' '),
    spec: specOf(withVisibleText(printed), width) as TopLevelSpec,
    rows,
    columns: Object.keys(rows[0] ?? {}),
    atWidth,
    draw: (pixels = PICTURE_WIDTHS.wide) => drawPicture(picture, pixels).html,
  });
  return atWidth(WIDTH);
}
