/** The journal of `grade`. It has a line for each verdict, and one for the rows that each command has put into the table. */
import { readFileSync, realpathSync } from 'node:fs';
import { extname, resolve } from 'node:path';
import type { Solution } from '../../files/find-solutions.ts';
import { explain } from '../../files/input.ts';
import type { OutputFolder } from '../../files/output/output-folder.ts';
import { loopLimitSeconds } from '../../plugins/endless-loop.ts';
import { codeDigests } from '../../plugins/plugin-files.ts';
import { shortPath } from '../../plugins/plugin-frames.ts';
import type { Build, StoredBuild } from '../../process/build.ts';
import { digestOf } from '../journal/finished-runs.ts';
import { type Journal, openJournal } from '../journal/journal.ts';
import type { StudentRow, TableUpdate } from './class-table.ts';
import type { Grade } from './grade-solutions.ts';
import { restoreUpdate, type StoredUpdate, storeUpdate } from './stored-update.ts';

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

export const GRADE_JOURNAL = 'grades.jsonl';

export class GradeJournal {
  readonly file: string;
  /** The digest of the settings. */
  readonly settings: string;
  /** Those of all settings, the oldest first. */
  readonly updates: TableUpdate[] = [];
  /** By the digest of their settings and their key. It has those of other builds too, whose rows stay in the table. */
  private readonly grades = new Map<string, StoredGrade>();
  private readonly journal: Journal;
  private readonly folder: string;

  /** `folder` must exist. */
  constructor(folder: OutputFolder, { labFile, seed, runs, build }: GradeSettings) {
    this.file = folder.pathOf(GRADE_JOURNAL);
    this.folder = realpathSync(folder.path);
    const lab = codeDigests([labFile]);
    const settingsOf = ({ version, engine }: StoredBuild): string => digestOf([lab, seed, runs, { version, engine }]);
    this.settings = settingsOf(build);
    this.journal = openJournal(folder, GRADE_JOURNAL, { fivenines: 'grade', ...build }, (record, header) => {
      const settings = String(record.settings);
      const isOfTable = settings === settingsOf(header);
      const hasRun = (key?: string): boolean => (this.gradeOf({ settings, key })?.verdict ?? 'failed') !== 'failed';
      if (Array.isArray(record.rows))
        this.updates.push({ ...restoreUpdate(record as unknown as StoredUpdate, this.folder, hasRun), isOfTable });
      else if (isOfTable) this.grades.set(`${settings} ${record.key}`, record as unknown as StoredGrade);
    });
  }

  /** Undefined if the row was not judged, or has another lab, seed or number of runs. */
  gradeOf({ settings, key }: Pick<StudentRow, 'settings' | 'key'>): Grade | undefined {
    return this.grades.get(`${settings} ${key}`)?.grade;
  }

  /** Reads the file. Its extension decides whether types are allowed. */
  keyOf(solution: Solution): string {
    return digestOf([extname(solution.path), contentOf(solution)]);
  }

  find(solution: Solution): StoredGrade | undefined {
    const key = this.keyOf(solution);
    return (
      this.grades.get(`${this.settings} ${key}`) ?? this.grades.get(`${this.settings} ${failureKey(key, solution)}`)
    );
  }

  add(solution: Solution, key: string, grade: Grade): StoredGrade {
    const stored = { key: grade.verdict === 'failed' ? failureKey(key, solution) : key, grade };
    this.journal.append({ settings: this.settings, ...stored });
    this.grades.set(`${this.settings} ${stored.key}`, stored);
    return stored;
  }

  addUpdate(update: TableUpdate): void {
    this.journal.append({ ...storeUpdate(update, this.settings, this.folder) });
  }
}
