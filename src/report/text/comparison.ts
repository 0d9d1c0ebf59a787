/** A comparison in a terminal: the answer of its page, and the values of its first picture as a table. */

import { findMetric } from '../../engine/measure/metric-families.ts';
import type { Comparison } from '../../simulation/compare/comparison.ts';
import { baselineSentence, changeTable, methodNote, verdictOf } from '../changes/change-rows.ts';
import { losesData } from '../comparison/answer-words.ts';
import { defaultNotes } from '../comparison/default-notes.ts';
import { answerOf, unfinishedText } from '../comparison/headline.ts';
import {
  answerNotes,
  continuationText,
  countVariants,
  statisticsSentences,
  untilSentence,
} from '../comparison/messages.ts';
import { sentences } from '../comparison/picture-view.ts';
import { countsTable } from '../findings/default-messages.ts';
import { capitalized } from '../metric-title.ts';
import { remedySections } from '../remedies/remedies-text.ts';
import { createPaint, fittedTable, joinSections, type Paint, plain, tableOrRecords, wrap } from './typeset.ts';
import { variantTables } from './variant-tables.ts';

export interface ComparisonStyle {
  /** ANSI colours. */
  readonly color: boolean;
  /** Columns of the terminal, to which sentences are wrapped. */
  readonly width: number;
  /** Without the method, the intervals, and the rows and columns that do not fit. Default: false. */
  readonly isBrief?: boolean;
}

/** Ends with a line feed. */
export function renderComparison(comparison: Comparison, { color, width, isBrief = false }: ComparisonStyle): string {
  const { scenario, metrics, interrupted, changes, remedies } = comparison;
  const paint = createPaint(color);
  const painted = (style: Parameters<Paint>[0], ...texts: readonly string[]): string[] =>
    texts
      .filter(Boolean)
      .flatMap((text) => wrap(plain(text, Infinity), width))
      .map((line) => paint(style, line));
  const { headline, caveat, details } = answerOf(comparison);
  const notes = answerNotes(comparison);
  const warnings = notes.flatMap(({ text, briefText = text, isWarning }) =>
    isWarning ? (isBrief ? briefText : text) : [],
  );
  // Changes that are about another harm may all leave the ranked metric as it is.
  const ranking =
    isBrief && changes?.ranked.every((change) => verdictOf(change) === 'no effect seen') ? undefined : changes;
  const head = [
    [plain(scenario.name, width - (interrupted ? 13 : 0)) + (interrupted ? paint('yellow', '  interrupted') : '')],
    [
      ...painted('bold', headline),
      ...[...details, ...(ranking && !remedies ? [baselineSentence(ranking, comparison)] : [])].flatMap((text) =>
        wrap(text, width),
      ),
      ...painted(
        'yellow',
        caveat,
        ...defaultNotes(comparison),
        comparison.isRough ? unfinishedText(comparison) : '',
        ...warnings,
      ),
    ],
  ];
  const counts =
    comparison.defaults && !isBrief ? [tableOrRecords(countsTable(comparison.defaults), paint, width)] : [];
  if (remedies !== undefined)
    return joinSections([...head, ...counts, ...remedySections(comparison, remedies, paint, width, isBrief)]);
  // A default metric may hide what the changes are for, such as late jobs.
  const hasOtherHarm =
    comparison.hasDefaultMetrics &&
    metrics.some(
      ({ name, better }, i) =>
        better === 'lower' &&
        findMetric(name)?.metric.summaryLabel &&
        comparison.variants.some(({ means }) => means[i]?.mean),
    );
  const hasLostData = comparison.variants.some((_, variant) => losesData(comparison, variant));
  const hasValues =
    ranking === undefined ||
    hasOtherHarm ||
    hasLostData ||
    (!isBrief && metrics.filter(({ asked }) => asked).length > 2);
  const values = hasValues
    ? variantTables(comparison, paint, width, isBrief, isBrief && ranking !== undefined)
    : { tables: [], notes: [] };
  const method = isBrief
    ? [comparison.seeds.length > 1 && 'Verdicts at 95 % confidence.', '--full shows more.']
    : [
        changes ? methodNote(comparison) : statisticsSentences(comparison),
        ...notes.map(({ text, isWarning }) => !isWarning && text),
      ];
  return joinSections([
    ...head,
    ranking ? changeSection(changeTable(ranking, comparison, isBrief), paint, width) : [],
    ...values.tables,
    ...counts,
    painted(
      'dim',
      ...values.notes,
      untilSentence(comparison),
      continuationText(comparison),
      sentences(`${countVariants(comparison)}.`, ...method),
    ),
  ]);
}

function changeSection([titles, ...rows]: string[][], paint: Paint, width: number): string[] {
  const columns = titles.map((title, i) => ({ title: capitalized(title), kind: i === 0 ? 'text' : 'number' }) as const);
  return fittedTable({ columns, rows }, paint, width);
}
