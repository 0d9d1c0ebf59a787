/** Planned changes in the summary: what each cost, then those that came to nothing. */
import type { Result } from '../../measure/result.ts';
import { CHANGE_COLUMNS, CHANGE_MEANS, changeRows, undoneSentences } from '../change-table.ts';
import { type Paint, plain, type Section, tableSection, wrap } from './typeset.ts';

const MAX_CHANGES = 6;

export function changesSection(result: Result, paint: Paint, width: number): Section {
  const rows = changeRows(result, ' ').map(([name, ...figures]) => [plain(name, 26), ...figures]);
  if (rows.length === 0) return [];
  const table = tableSection(
    paint,
    ['Changes', ...CHANGE_COLUMNS],
    [...rows.slice(0, MAX_CHANGES), ...(rows.length > MAX_CHANGES ? [[`… ${rows.length - MAX_CHANGES} more`]] : [])],
    ['left', ...CHANGE_COLUMNS.map(() => 'right' as const)],
  );
  const notes = [...(result.runs.length > 1 ? [CHANGE_MEANS] : []), ...undoneSentences(result).slice(0, MAX_CHANGES)];
  return [
    ...table,
    ...notes.flatMap((text) => wrap(plain(text, 400), width - 2).map((line) => paint('dim', `  ${line}`))),
  ];
}
