/** The journal of `grade`. It has a line for each verdict, and one for the rows that each command has put into the table. */
import { readFileSync } from 'node:fs';
import { extname, join, resolve } from 'node:path';
import type { Solution } from '../../files/find-solutions.ts';
import { explain } from '../../files/input.ts';
import { loopLimitSeconds } from '../../plugins/endless-loop.ts';
import { codeDigests } from '../../plugins/plugin-files.ts';
import { shortPath } from '../../plugins/plugin-frames.ts';
import type { Build } from '../../process/build.ts';
import { digestOf } from '../journal/finished-runs.ts';
import { type Journal, openJournal } from '../journal/journal.ts';
import type { TableUpdate } from './class-table.ts';
import type { Grade } from './grade-solutions.ts';

/** What a verdict depends on, besides the student's file. */
export interface GradeSettings {
  /** An absolute path. */
  readonly labFile: string;
  readonly seed: number;
  readonly runs: number;
  readonly build: Build;
}

export interface StoredGrade {
  readonly key: string;
  readonly grade: Grade;
}

function contentOf({ path, fault }: Solution): string {
  try {
    return fault ?? readFileSync(path, 'base64');
  } catch (error) {
    return explain(error);
  }
}

/** A failure names its file, and may come from the time limit. Other verdicts hold for every file with that content. */
const failureKey = (key: string, { path }: Solution): string =>
  digestOf([key, shortPath(resolve(path)), loopLimitSeconds()]);

export class GradeJournal {
  readonly file: string;
  /** The digest of the settings. */
  readonly settings: string;
  /** Those of all settings, the oldest first. */
  readonly updates: TableUpdate[] = [];
  readonly grades = new Map<string, StoredGrade>();
  private readonly journal: Journal;

  constructor(folder: string, { labFile, seed, runs, build }: GradeSettings) {
    this.file = join(folder, 'grades.jsonl');
    this.settings = digestOf([codeDigests([labFile]), seed, runs, build]);
    this.journal = openJournal(this.file, { fivenines: 'grade', ...build }, (record) => {
      if (Array.isArray(record.rows)) this.updates.push(record as unknown as TableUpdate);
      else if (record.settings === this.settings) this.grades.set(String(record.key), record as unknown as StoredGrade);
    });
  }

  /** Reads the file. Its extension decides whether types are allowed. */
  keyOf(solution: Solution): string {
    return digestOf([extname(solution.path), contentOf(solution)]);
  }

  find(solution: Solution): StoredGrade | undefined {
    const key = this.keyOf(solution);
    return this.grades.get(key) ?? this.grades.get(failureKey(key, solution));
  }

  add(solution: Solution, key: string, grade: Grade): StoredGrade {
    const stored = { key: grade.verdict === 'failed' ? failureKey(key, solution) : key, grade };
    this.journal.append({ settings: this.settings, ...stored });
    this.grades.set(stored.key, stored);
    return stored;
  }

  addUpdate(update: TableUpdate): void {
    this.journal.append({ ...update });
  }
}
