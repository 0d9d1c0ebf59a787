/** The recorded work of each test file, in `recorded.json`. A file that does no work has no entry. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { type Work, type WorkByFile, weigh } from './budget.ts';

export const TESTS: string = join(import.meta.dirname, '..');
const RECORD = join(import.meta.dirname, 'recorded.json');

/** Turns the absolute path of a test file into its key in the record. */
export const nameInRecord = (path: string): string => relative(TESTS, path).replaceAll(sep, '/');

export const readRecord = (): WorkByFile => JSON.parse(readFileSync(RECORD, 'utf8'));

/** Two digits keep small changes out of the diff. */
const formatEntry = (work: Work): string =>
  `{ "events": ${Number(work.events.toPrecision(2))}, "processes": ${work.processes} }`;

/** Replaces the entries of the measured files, and drops those of deleted files. */
export function updateRecord(measured: WorkByFile): void {
  const lines = Object.entries({ ...readRecord(), ...measured })
    .filter(([file, work]) => weigh(work) > 0 && existsSync(join(TESTS, file)))
    .map(([file, work]) => `  "${file}": ${formatEntry(work)}`)
    .sort();
  writeFileSync(RECORD, `{\n${lines.join(',\n')}\n}\n`);
}
