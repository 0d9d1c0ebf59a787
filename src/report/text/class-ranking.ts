/** The ranking of a class over several scenarios, for a terminal and as CSV. Both have one row for each submission. */
import { csvField } from '../../core/sanitize-text.ts';
import type { ClassColumn, ClassRanking, ClassResult } from '../../simulation/compare/class-ranking.ts';
import { columnFormat } from '../comparison/column-format.ts';
import type { ComparisonStyle } from './comparison.ts';
import { align, createPaint, plain, wrap, wrapName } from './typeset.ts';

const NAME_WIDTH = 32;

const RULE =
  "A cell has the mean of the scenario's first metric, and in brackets the place among the submissions. Those that are ruled out " +
  'follow the others, and those that failed come last. Ties share their places. The mean place over the scenarios decides the rank.';

const titleOf = ({ scenario, condition }: ClassColumn): string =>
  condition === '' ? scenario : `${scenario}, ${condition}`;

/** Ends with a line feed. */
export function renderClassRanking({ columns, rows }: ClassRanking, { color, width }: ComparisonStyle): string {
  const paint = createPaint(color);
  const formats = columns.map(({ metric }, i) =>
    columnFormat(
      metric?.unit ?? 'number',
      rows.map(({ results }) => results[i].value),
    ),
  );
  const cellOf = ({ status, value, place }: ClassResult, column: number): string =>
    `${status === 'ranked' && value !== null ? formats[column].mean(value) : status} (${place})`;
  const body = rows.flatMap(({ rank, name, meanPlace, results }) =>
    wrapName(name, NAME_WIDTH).map((piece, line) =>
      line === 0 ? [String(rank), piece, meanPlace.toFixed(2), ...results.map(cellOf)] : ['', `  ${piece}`],
    ),
  );
  const [titles, metrics, ...lines] = align(
    [
      ['', '', '', ...columns.map((column) => plain(titleOf(column)))],
      ['Rank', 'Submission', 'Mean place', ...columns.map(({ metric }) => plain(metric?.name ?? ''))],
      ...body,
    ],
    ['right', 'left', 'right', ...columns.map(() => 'right' as const)],
  );
  const note = wrap(RULE, width).map((line) => paint('dim', line));
  return `${[paint('bold', titles), paint('dim', metrics), ...lines, '', ...note].join('\n')}\n`;
}

/** Values are in the units of result.json. */
export function classRankingToCsv({ columns, rows }: ClassRanking): string {
  const head = columns.flatMap((column) =>
    [column.metric?.name ?? 'value', 'status', 'place'].map((field) => `${titleOf(column)}: ${field}`),
  );
  const body = rows.map(({ rank, name, meanPlace, results }) => [
    rank,
    name,
    meanPlace,
    ...results.flatMap(({ value, status, place }) => [value?.mean, status, place]),
  ]);
  const table = [['rank', 'submission', 'mean_place', ...head], ...body];
  return table.map((cells) => `${cells.map(csvField).join(',')}\n`).join('');
}
