/** What `fivenines grade` writes and prints: a page for each counterexample, and the table of verdicts. */

import { basename } from 'node:path';
import { csvField, replaceHidden } from '../../core/sanitize-text.ts';
import type { Grade } from '../../host/campaigns/grade/grade-solutions.ts';
import type { Solution } from '../../host/files/find-solutions.ts';
import type { OutputFolder } from '../../host/files/output/output-folder.ts';
import { readBuilt, readLicences } from '../../host/files/read-built.ts';
import { packageVersion } from '../../host/process/package-version.ts';
import { align, plain } from '../../report/text/typeset.ts';
import { describeNeeded, propertyName } from '../../report/walkthrough/messages.ts';
import { renderWalkthrough } from '../../report/walkthrough/render-walkthrough.ts';
import type { Walkthrough } from '../../report/walkthrough/walkthrough.ts';
import type { TracedViolation } from '../../search/explore/exploration.ts';
import { describeTrace } from '../../search/explore/messages.ts';
import { describeEffort, describeFinding, describeVerdict, NO_PROOF } from '../../search/protocols/lab/messages.ts';
import type { ProtocolLab } from '../../search/protocols/lab/protocol-lab.ts';

export const VERDICTS_FILE = 'verdicts.csv';
/** The columns that make up a student's mark. */
export const MARK_COLUMNS = ['file', 'verdict', 'property', 'runs', 'seed', 'reason'] as const;
export const COLUMNS = ['name', ...MARK_COLUMNS, 'page'] as const;
export type VerdictColumn = (typeof COLUMNS)[number];
export type Cells = Readonly<
  Record<VerdictColumn, string | number | null> & Record<'name' | 'file' | 'verdict', string>
>;
/** The table has room for this much of a reason. The CSV file has all of it. */
const REASON_WIDTH = 110;

export interface GradedSolution extends Solution {
  /** Undefined after an interrupt. */
  readonly grade: Grade | undefined;
  /** Where its counterexample goes. Undefined if no page is written. */
  readonly page: string | undefined;
}

const verdictOf = (grade: Grade | undefined): string => grade?.verdict ?? 'not judged';

const reasonOf = (grade: Grade | undefined): string =>
  grade === undefined ? '' : grade.verdict === 'failed' ? grade.reason : describeVerdict(grade);

/** The page of an earlier version of a rule is removed, so that it cannot contradict the verdict. A page that the teacher has edited stays. */
export async function writePages(folder: OutputFolder, all: readonly GradedSolution[]): Promise<void> {
  const script = readBuilt('walkthrough-page.js');
  const licences = readLicences('walkthrough-page');
  for (const { name, grade, page } of all) {
    if (page === undefined || !folder.canWrite(basename(page))) continue;
    if (grade?.verdict === 'broken') {
      const origin = `a counterexample of ${name}`;
      folder.write(
        basename(page),
        await renderWalkthrough(grade.walkthrough, { version: packageVersion(), origin, script, licences }),
      );
    } else if (grade !== undefined) folder.remove(basename(page));
  }
}

export function cellsOf({ name, path, grade, page }: GradedSolution): Cells {
  const { runs = null, seed = null } = grade === undefined || grade.verdict === 'failed' ? {} : grade.report;
  const isBroken = grade?.verdict === 'broken';
  return {
    name,
    file: replaceHidden(path),
    verdict: verdictOf(grade),
    property: isBroken ? replaceHidden(grade.walkthrough.property) : null,
    runs,
    seed,
    reason: plain(reasonOf(grade), Number.POSITIVE_INFINITY),
    page: isBroken ? (page ?? null) : null,
  };
}

/** A teacher's cell comes from this file, and returns to it as it was. An apostrophe would change a mark such as `-0,5`. */
const addedField = (cell = ''): string => (/[",\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);

/** `headings`: those of the columns that a teacher has added, for which each row has its `added` cells. */
export function verdictsToCsv(
  rows: readonly { readonly cells: Cells; readonly added: readonly string[] }[],
  headings: readonly string[],
): string {
  const lines = rows.map(({ cells, added }) => [
    ...COLUMNS.map((column) => csvField(cells[column])),
    ...headings.map((_, i) => addedField(added[i])),
  ]);
  return [[...COLUMNS, ...headings.map((each) => addedField(each))], ...lines]
    .map((line) => `${line.join(',')}\r\n`)
    .join('');
}

/** In the words of the lab, with the decisions that the violation needs. */
function traceOf(found: TracedViolation, walk: Walkthrough): string[] {
  const steps = walk.steps.map(({ text }) => text);
  for (const each of walk.needed ?? []) steps[each.step] += `. ◆ ${describeNeeded(each)}`;
  return describeTrace({ ...found, property: propertyName(walk), steps: steps.slice(1) });
}

/** For a student: the verdict with its whole counterexample. */
export function describeOne({ name, grade, page }: GradedSolution): string[] {
  const head = `${name}: ${verdictOf(grade)}${grade === undefined ? '' : `: ${reasonOf(grade)}`}`;
  if (grade === undefined || grade.verdict === 'failed') return [head];
  const { report } = grade;
  if (report.verdict === 'passed') return [head, `${describeEffort(report)} ${NO_PROOF}`];
  if (report.verdict === 'inconclusive' || grade.verdict !== 'broken') return [head, describeEffort(report)];
  return [
    head,
    '',
    ...traceOf(report.counterexample, grade.walkthrough),
    '',
    describeFinding(report),
    ...(page === undefined ? [] : [`Step through it: ${page}`]),
  ];
}

/** For a teacher. */
export function describeClass(all: readonly GradedSolution[], lab: ProtocolLab, table: string): string[] {
  const rows = all.map(({ name, grade }) => [plain(name), verdictOf(grade), plain(reasonOf(grade), REASON_WIDTH)]);
  const passed = all.filter(({ grade }) => grade?.verdict === 'passed').length;
  const hasPages = all.some(({ grade, page }) => grade?.verdict === 'broken' && page !== undefined);
  return [
    `${lab.title} ${passed} of ${all.length} passed${all.every(({ grade }) => grade) ? '' : ' so far'}.`,
    '',
    ...align([['Name', 'Verdict', 'Why'], ...rows], ['left', 'left', 'left']),
    '',
    `Written   ${table}${hasPages ? ', and beside it the page of each counterexample' : ''}`,
  ];
}
