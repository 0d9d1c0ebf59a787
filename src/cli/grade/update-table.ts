/** Puts the verdicts of one command into the table of its class, and loses none of an earlier table. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import Papa from 'papaparse';
import { type ClassTable, type StudentRow, withDistinctNames } from '../../host/campaigns/grade/class-table.ts';
import type { GradeJournal } from '../../host/campaigns/grade/grade-journal.ts';
import { partialName } from '../../host/files/previous-results.ts';
import { freeName, writeFileWhole } from '../../host/files/write-file.ts';
import { sayAside } from '../../host/process/line-aside.ts';
import { counted } from '../../search/explore/messages.ts';
import { type GradedSolution, VERDICTS_FILE, verdictsToCsv, writePages } from './report-grades.ts';

export interface GradedCall {
  readonly folder: string;
  readonly journal: GradeJournal;
  readonly table: ClassTable;
  /** The files and folders of the command line. */
  readonly paths: readonly string[];
  readonly solutions: readonly Omit<StudentRow, 'place' | 'page'>[];
  readonly isInterrupted: boolean;
}

const messages = {
  kept: (rows: number, copy: string) =>
    `The new table lacks or changes ${counted(rows, 'earlier row')}, so the earlier table is kept as ${copy}`,
  partial: (file: string) => `${file} is unchanged. The verdicts so far are in ${partialName(file)}`,
  joined: (file: string, rows: number) => `${file} also has ${counted(rows, 'row')} of earlier commands`,
};

const rowsOf = (csv: string): Record<string, string>[] =>
  Papa.parse<Record<string, string>>(csv, { header: true, skipEmptyLines: true }).data;

/** Counts the rows of `earlier` that `current` lacks, apart from those that `replaced` stands for. It reads the tables themselves, since they may be older than the journal, or edited. */
function countLostRows(earlier: string, current: string, replaced: string): number {
  const markOf = ({ name: _, page: __, ...mark }: Record<string, string>): string => JSON.stringify(mark);
  const known = new Set([...rowsOf(current), ...rowsOf(replaced)].map(markOf));
  return rowsOf(earlier).filter((row) => row.verdict !== 'not judged' && !known.has(markOf(row))).length;
}

/** Returns the rows of this command, and the table that has them. */
export async function updateTable(call: GradedCall): Promise<{ all: GradedSolution[]; written: string }> {
  const { folder, journal, table, isInterrupted } = call;
  const file = join(folder, VERDICTS_FILE);
  const earlier = existsSync(file) ? readFileSync(file) : undefined;
  // After an interrupt, the pages and the journal's rows remain those of the earlier table.
  const replaces = !isInterrupted || earlier === undefined;
  const graded = (row: StudentRow): GradedSolution => ({
    ...row,
    grade: journal.grades.get(row.key ?? '')?.grade,
    page: replaces ? join(folder, row.page) : undefined,
  });
  const before = [...table.rows.values()];
  const update = table.update(call.paths, call.solutions);
  const rows = withDistinctNames([...table.rows.values()]);
  const csv = verdictsToCsv(rows.map(graded));
  if (replaces) {
    const regraded = before.filter(({ place }) => table.rows.has(place));
    const lost = countLostRows(String(earlier ?? ''), csv, verdictsToCsv(regraded.map(graded)));
    if (earlier !== undefined && lost > 0) {
      const copy = freeName(file);
      writeFileWhole(copy, earlier);
      sayAside(messages.kept(lost, copy));
    }
    for (const { place, page } of before)
      if (table.rows.get(place)?.page !== page) rmSync(join(folder, page), { force: true });
    journal.addUpdate(update);
    await writePages(rows.map(graded));
  }
  const written = replaces ? file : partialName(file);
  writeFileWhole(written, csv);
  if (replaces) rmSync(partialName(file), { force: true });
  else sayAside(messages.partial(file));
  if (rows.length > update.rows.length) sayAside(messages.joined(written, rows.length - update.rows.length));
  return { all: withDistinctNames(update.rows).map(graded), written };
}
