/** Alerts in the summary: all that page together, then a line for each. */
import type { Result } from '../../measure/result.ts';
import { alertRows, nearThresholdSentence, unjudgedSentence } from '../alert-table.ts';
import { type Paint, plain, type Section, tableSection, wrap } from './typeset.ts';

const MAX_ALERTS = 7;

export function alertsSection(result: Result, paint: Paint, width: number): Section {
  const rows = alertRows(result, ' ').map(([name, ...figures]) => [plain(name, 26), ...figures]);
  if (rows.length === 0) return [];
  const shown = rows.slice(0, MAX_ALERTS);
  const table = tableSection(
    paint,
    ['Alerts', 'a week', 'precision', 'recall', 'to detect', 'to reset'],
    [...shown, ...(rows.length > shown.length ? [[`… ${rows.length - shown.length} more`]] : [])],
    ['left', 'right', 'right', 'right', 'right', 'right'],
  );
  const note = (colour: Parameters<Paint>[0], text: string | undefined): string[] =>
    text === undefined ? [] : wrap(plain(text, 800), width - 2).map((line) => paint(colour, `  ${line}`));
  const { summary } = result;
  return [...table, ...note('yellow', nearThresholdSentence(summary)), ...note('dim', unjudgedSentence(summary))];
}
