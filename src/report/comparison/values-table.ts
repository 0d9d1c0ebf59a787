/** The table of a comparison's page: every variant with its metrics. */

import { variedAxes } from '../../simulation/compare/axes.ts';
import type { Comparison } from '../../simulation/compare/comparison.ts';
import { furtherDifferences } from '../../simulation/compare/findings/telling-metric.ts';
import { type Html, html, renderTable } from '../html/html.ts';
import { axisName } from './axis-words.ts';
import { comparedMetric } from './compared-metric.ts';
import { UNSETTLED } from './marks.ts';
import { valueText } from './value-words.ts';

const ROWS_MAX = 500;
const COLUMNS_MAX = 8;
/** More are folded away. */
const ROWS_OPEN = 20;

/** Every variant with its values of the requested metrics, and of the others that differ. */
export function valuesTable(comparison: Comparison): Html {
  const { axes, variants, metrics } = comparison;
  const differing = furtherDifferences(comparison).metrics;
  const live = variedAxes(axes);
  const asked = metrics
    .flatMap((info, index) =>
      info.asked || differing.includes(index) ? [{ ...comparedMetric(comparison, index), index }] : [],
    )
    .slice(0, COLUMNS_MAX);
  const hasUnsettled = variants.some(({ unsettled }) => unsettled);
  const rows = variants.slice(0, ROWS_MAX).map(({ at, means, unsettled }) => [
    ...live.map((axis) => valueText(axes[axis], at[axis])),
    ...asked.map(({ format, index }) => {
      const figure = means[index];
      if (figure === null) return 'none';
      return `${format.mean(figure)} ${format.margin(figure)}`.trimEnd();
    }),
    ...(hasUnsettled ? [unsettled ? UNSETTLED : ''] : []),
  ]);
  const cut = rows.length < variants.length;
  const table = html`<div class="values">${cut && html`<p>The first ${rows.length} of ${variants.length} variants.</p>`}${renderTable(
    [
      ...live.map((axis) => ({ title: axisName(axes[axis]) })),
      ...asked.map(({ title }) => ({ title, kind: 'number' as const })),
      ...(hasUnsettled ? [{ title: 'Queues' }] : []),
    ],
    rows,
  )}</div>`;
  return rows.length <= ROWS_OPEN
    ? table
    : html`<details><summary>All ${variants.length} variants</summary>${table}</details>`;
}
