/** `measured.tsv` has the last full measurement of each row. The pages are written from it, so that a check can be repeated alone. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Check, Measured } from './check.ts';
import { NOT_YET } from './checks/all-checks.ts';
import { projectRoot } from './project-root.ts';
import { replaceBlock } from './replace-block.ts';
import { allRows, type CheckResult, summary } from './table.ts';
import { verdict } from './verdict.ts';

const DATA = 'bench/validation/measured.tsv';
const HEAD = 'check\tmetric\tvalue\tstandard error';

const readProjectFile = (path: string): string => readFileSync(join(projectRoot(), path), 'utf8');

/** The recorded values, judged by today's tolerances. A row that was never measured is not a number, and so a miss. */
export function recordedResults(checks: readonly Check[], text = readProjectFile(DATA)): CheckResult[] {
  const rows = text.split(/\r?\n/).map((row) => row.split('\t'));
  const recorded = (name: string, quantity: string): Measured => {
    const row = rows.find((cells) => cells[0] === name && cells[1] === quantity);
    if (row === undefined) return { value: Number.NaN, standardError: Number.NaN };
    return { value: Number(row[2]), standardError: row[3] ? Number(row[3]) : undefined };
  };
  return checks.map((check) => ({
    check,
    verdicts: check.figures.map((figure) => verdict(figure, recorded(check.name, figure.quantity))),
  }));
}

export function dataOf(results: readonly CheckResult[]): string {
  const rows = results.flatMap(({ check, verdicts }) =>
    verdicts.map(({ figure, simulated: { value, standardError } }) =>
      [check.name, figure.quantity, value, standardError].join('\t').trimEnd(),
    ),
  );
  return `${[HEAD, ...rows].join('\n')}\n`;
}

/** The recorded values, the page and its table, by their paths in the project. */
export function filesOf(results: readonly CheckResult[]): (readonly [path: string, text: string])[] {
  const page = (path: string, block: string) =>
    [path, replaceBlock(readProjectFile(path), 'validation', `\n${block}\n`)] as const;
  return [
    [DATA, dataOf(results)],
    page('docs/validation.md', summary(results, NOT_YET)),
    ['docs/validation/values.tsv', allRows(results)],
  ];
}
