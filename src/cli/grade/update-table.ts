/** Puts the verdicts of one command into the table of its class, and loses nothing of an earlier table. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { replaceHidden } from '../../core/sanitize-text.ts';
import {
  type ClassTable,
  type JudgedHandIn,
  type RowOwner,
  type StudentRow,
  successorsOf,
} from '../../host/campaigns/grade/class-table.ts';
import { GRADE_JOURNAL, type GradeJournal } from '../../host/campaigns/grade/grade-journal.ts';
import { studentOfRow } from '../../host/campaigns/grade/stored-update.ts';
import { idOf, possibleDoubles, withDistinctNames } from '../../host/files/hand-ins/student.ts';
import type { OutputFolder } from '../../host/files/output/output-folder.ts';
import { partialName } from '../../host/files/output/previous-results.ts';
import { freeName } from '../../host/files/write-file.ts';
import { shortPath } from '../../host/plugins/plugin-frames.ts';
import { sayAside } from '../../host/process/line-aside.ts';
import { counted } from '../../search/explore/messages.ts';
import {
  type Cells,
  cellsOf,
  type GradedSolution,
  MARK_COLUMNS,
  VERDICTS_FILE,
  verdictsToCsv,
  writePages,
} from './report-grades.ts';
import { readSavedTable, type SavedRow, type SavedTable } from './saved-table.ts';

export interface GradedCall {
  readonly folder: OutputFolder;
  readonly journal: GradeJournal;
  readonly table: ClassTable;
  /** The files and folders of the command line. */
  readonly paths: readonly string[];
  readonly handIns: readonly JudgedHandIn[];
  readonly isInterrupted: boolean;
  /** Gets predicates. */
  warn(text: string): void;
}

const messages = {
  kept: (rows: number, copy: string) =>
    `The new table lacks or changes ${counted(rows, 'earlier row')}, so the earlier table is kept as ${copy}`,
  unreadable: (copy: string) =>
    `The earlier table is no CSV file in UTF-8 with the columns name and verdict, so it is kept as ${copy}, and the new table lacks its added columns`,
  changed: (name: string, from: string, to: string, hasAdded: boolean) =>
    `The verdict on ${name} has changed from ${from} to ${to}${hasAdded ? ': check the columns that you have added' : ''}`,
  sameClass: (earlier: string, later: string) =>
    `takes ${later} for a later download of ${earlier}, since they have the same names: give another class its own --out`,
  possibleDouble: (paths: readonly string[]) =>
    `cannot tell whether these belong to one student, so each has a row: ${paths.join(', ')}`,
  partial: (file: string) => `${file} is unchanged. The verdicts so far are in ${partialName(file)}`,
  joined: (file: string, rows: number) => `${file} also has ${counted(rows, 'row')} of earlier commands`,
};

/** A row of the table, with its cells in the file. */
interface Line {
  readonly row: StudentRow;
  readonly cells: Cells;
}

/** Spreadsheets differ in whether they keep the apostrophe that protects a text, and in the Unicode form. */
const textOf = (cell = ''): string => cell.trim().replace(/^'/, '').normalize();

const hasMark = ({ cells }: SavedRow, line: Line | undefined): boolean =>
  line !== undefined &&
  MARK_COLUMNS.every(
    (column) => !(column in cells) || textOf(cells[column]) === textOf(String(line.cells[column] ?? '')),
  );

/** The line that a saved row was written as. The teacher may have edited its name, or deleted the column `file`. */
function originOf({ cells }: SavedRow, before: readonly Line[]): Line | undefined {
  const found = 'file' in cells ? before.filter((line) => textOf(line.cells.file) === textOf(cells.file)) : before;
  if (found.length === 1 && 'file' in cells) return found[0];
  return found.find((line) => textOf(line.cells.name) === textOf(cells.name));
}

/** The owner of a saved row that the journal lacks under these settings. It takes the path to lead from the working directory. */
function ownerOf({ cells }: SavedRow): RowOwner {
  const place = resolve(cells.file?.replace(/^'(?=[=+\-@])/, '') ?? '');
  return { place, student: studentOfRow(textOf(cells.name), place), hasSolution: cells.verdict !== 'failed' };
}

interface Carried {
  /** By line of the new table: the cells of the teacher's columns. */
  readonly added: ReadonlyMap<Line, readonly string[]>;
  /** The number of saved rows with a mark or an added cell that the new table lacks. */
  readonly lost: number;
  /** What to tell the teacher about verdicts that another file has changed, or that added cells may refer to. */
  readonly notes: readonly string[];
}

/** `graded`: the lines of `call.handIns`, which are among `after`. */
function carryOver(saved: SavedTable, call: GradedCall, before: Line[], graded: Line[], after: Line[]): Carried {
  const origins = saved.rows.map((row) => originOf(row, before));
  const owners = saved.rows.map((row, i) => origins[i]?.row ?? ownerOf(row));
  const successors = successorsOf(owners, call.handIns);
  const added = new Map<Line, string[]>();
  const notes: string[] = [];
  let lost = 0;
  for (const [i, row] of saved.rows.entries()) {
    const origin = origins[i];
    const hasOwner = origin !== undefined || Boolean(row.cells.file);
    const kept = after.find((line) => line.row.place === owners[i].place);
    const line = hasOwner ? (graded[successors[i]] ?? kept) : undefined;
    if (line === undefined) {
      if (row.cells.verdict !== 'not judged' || row.added.some(Boolean)) lost++;
      continue;
    }
    // An earlier table can have several rows of one student. The later cell stays.
    const earlier = added.get(line) ?? [];
    const overwrites = row.added.some((cell, column) => cell && earlier[column] && cell !== earlier[column]);
    added.set(
      line,
      row.added.map((cell, column) => cell || (earlier[column] ?? '')),
    );
    const isRegraded =
      origin?.row.settings === line.row.settings &&
      idOf(origin.row.student) === idOf(line.row.student) &&
      hasMark(row, origin);
    if (overwrites || !(isRegraded || hasMark(row, line) || row.cells.verdict === 'not judged')) lost++;
    const hasAdded = row.added.some(Boolean);
    const { verdict = line.cells.verdict } = row.cells;
    if (verdict !== line.cells.verdict && (hasAdded || owners[i].place !== line.row.place))
      notes.push(messages.changed(line.cells.name, verdict, line.cells.verdict, hasAdded));
  }
  return { added, lost, notes };
}

/** Plain names do not prove whether two rows belong to one student, so the teacher learns how they were read. */
function doubtsOf(before: readonly StudentRow[], graded: readonly StudentRow[], call: GradedCall): Set<string> {
  const moves = successorsOf(before, call.handIns).flatMap((successor, i) => {
    const from = before[i].student;
    const to = graded[successor]?.student;
    if (from.folder === undefined || to?.folder === undefined || from.folder === to.folder) return [];
    return from.key === to.key ? messages.sameClass(shortPath(from.folder) || '.', shortPath(to.folder) || '.') : [];
  });
  const doubles = possibleDoubles(call.table.rows)
    .filter((group) => group.some((row) => graded.includes(row)))
    .map((group) => messages.possibleDouble(group.map(({ path }) => path)));
  return new Set([...moves, ...doubles]);
}

/** Throws a UsageError if a file of the user has the name of the table. A table that the teacher has edited is no such file. */
export function requireOwnTable(folder: OutputFolder): void {
  if (!folder.lists(VERDICTS_FILE) && !folder.has(GRADE_JOURNAL)) folder.requireWritable([VERDICTS_FILE]);
}

/** Returns the rows of this command, and the table that has them. */
export async function updateTable(call: GradedCall): Promise<{ all: GradedSolution[]; written: string }> {
  const { folder, journal, table, isInterrupted } = call;
  const file = folder.pathOf(VERDICTS_FILE);
  const earlier = existsSync(file) ? readFileSync(file) : undefined;
  // After an interrupt, the pages and the journal's rows remain those of the earlier table.
  const replaces = !isInterrupted || earlier === undefined;
  const solutionOf = (row: StudentRow): GradedSolution => ({
    ...row,
    grade: journal.gradeOf(row),
    page: replaces ? folder.pathOf(row.page) : undefined,
  });
  const currentLines = (): Line[] =>
    withDistinctNames(table.rows).map((row) => ({ row, cells: cellsOf(solutionOf(row)) }));
  const before = currentLines();
  const update = table.update(call.paths, call.handIns);
  const after = currentLines();
  const graded = update.rows.map((row) => after[table.rows.indexOf(row)]);
  const saved = earlier === undefined ? { added: [], rows: [] } : readSavedTable(earlier);
  const carried = saved && carryOver(saved, call, before, graded, after);
  if (replaces) {
    if (earlier !== undefined && carried?.lost !== 0) {
      const copy = freeName(file);
      folder.write(basename(copy), earlier);
      sayAside(carried === undefined ? messages.unreadable(copy) : messages.kept(carried.lost, copy));
    }
    for (const note of carried?.notes ?? []) sayAside(replaceHidden(note));
    const pages = new Set(table.rows.map(({ page }) => page));
    for (const { row } of before) if (!pages.has(row.page)) folder.remove(row.page);
    journal.addUpdate(update);
    await writePages(
      folder,
      after.map(({ row }) => solutionOf(row)),
    );
  }
  const written = replaces ? file : partialName(file);
  const rows = after.map((line) => ({ cells: line.cells, added: carried?.added.get(line) ?? [] }));
  // The new table, or the copy, has all that the teacher has added.
  if (replaces && earlier !== undefined) folder.takeBack(VERDICTS_FILE);
  folder.write(basename(written), verdictsToCsv(rows, saved?.added ?? []));
  if (replaces) folder.remove(partialName(VERDICTS_FILE));
  else sayAside(messages.partial(file));
  if (after.length > graded.length) sayAside(messages.joined(written, after.length - graded.length));
  for (const doubt of doubtsOf(
    before.map(({ row }) => row),
    update.rows,
    call,
  ))
    call.warn(doubt);
  return { all: withDistinctNames(update.rows).map(solutionOf), written };
}
