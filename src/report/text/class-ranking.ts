/** The ranking of a class over several scenarios, for a terminal and as CSV. Both have one row for each submission. */
import { csvField } from '../../core/sanitize-text.ts';
import type { ClassColumn, ClassRanking, ClassResult } from '../../simulation/compare/class-ranking.ts';
import { advisedSettings } from '../../simulation/settling/advice.ts';
import { columnFormat } from '../comparison/column-format.ts';
import { withUnsettled } from '../comparison/marks.ts';
import type { ComparisonStyle } from './comparison.ts';
import { align, createPaint, plain, wrap, wrapName } from './typeset.ts';

const NAME_WIDTH = 32;

const RULE =
  "A cell has the mean of the scenario's first metric, and in brackets the place among the submissions. Those that are ruled out " +
  'follow the others, and those that failed come last. Ties share their places. The mean place over the scenarios decides the rank.';

const titleOf = ({ scenario, condition }: ClassColumn): string =>
  condition === '' ? scenario : `${scenario}, ${condition}`;

/** One sentence for each scenario in which a ranked submission had not settled. */
function unsettledWarnings({ columns, rows }: ClassRanking): string[] {
  return [...new Set(columns.map(({ scenario }) => scenario))].flatMap((scenario) => {
    const results = rows.flatMap((row) => row.results.filter((_, i) => columns[i].scenario === scenario));
    const unsettled = results.flatMap((result) => result.unsettled ?? []);
    if (unsettled.length === 0) return [];
    return `In ${plain(scenario)}, queues had not settled after the warm-up, which may change the places. Set ${advisedSettings(unsettled)}.`;
  });
}

/** Ends with a line feed. */
export function renderClassRanking(ranking: ClassRanking, { color, width }: ComparisonStyle): string {
  const { columns, rows } = ranking;
  const paint = createPaint(color);
  const formats = columns.map(({ metric }, i) =>
    columnFormat(
      metric?.unit ?? 'number',
      rows.map(({ results }) => results[i].value),
    ),
  );
  const cellOf = ({ status, value, place, unsettled }: ClassResult, column: number): string => {
    const text = status === 'ranked' && value !== null ? formats[column].mean(value) : status;
    return `${withUnsettled(text, { unsettled })} (${place})`;
  };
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
  const warnings = unsettledWarnings(ranking).flatMap((text) => wrap(text, width).map((line) => paint('yellow', line)));
  return `${[paint('bold', titles), paint('dim', metrics), ...lines, '', ...warnings, ...note].join('\n')}\n`;
}

/** Values are in the units of result.json. If a submission had not settled, a last column names the scenarios. */
export function classRankingToCsv({ columns, rows }: ClassRanking): string {
  const head = columns.flatMap((column) =>
    [column.metric?.name ?? 'value', 'status', 'place'].map((field) => `${titleOf(column)}: ${field}`),
  );
  const hasUnsettled = rows.some(({ results }) => results.some(({ unsettled }) => unsettled));
  const unsettledIn = (results: readonly ClassResult[]): string =>
    columns.flatMap((column, i) => (results[i].unsettled ? titleOf(column) : [])).join('; ');
  const body = rows.map(({ rank, name, meanPlace, results }) => [
    rank,
    name,
    meanPlace,
    ...results.flatMap(({ value, status, place }) => [value?.mean, status, place]),
    ...(hasUnsettled ? [unsettledIn(results)] : []),
  ]);
  const table = [['rank', 'submission', 'mean_place', ...head, ...(hasUnsettled ? ['not_settled'] : [])], ...body];
  return table.map((cells) => `${cells.map(csvField).join(',')}\n`).join('');
}
