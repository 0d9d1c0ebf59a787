/** The table of a class, which several commands build up. It has a row for each student, and knows the page that belongs to each. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { nameOfAlgorithm } from '../../../algorithms/one-function/source.ts';
import type { HandIn, Solution } from '../../files/find-solutions.ts';
import { isWithin } from '../../files/hand-ins/read-entries.ts';
import { type ClassMember, idOf, sameStudentAmong, withDistinctNames } from '../../files/hand-ins/student.ts';

export interface StudentRow extends Solution, ClassMember {
  /** The absolute path of `path`. Links are not followed, since two students may link to one file. */
  readonly place: string;
  /** The name of its page in the output folder. */
  readonly page: string;
  /** The digest of the settings of its verdict. */
  readonly settings: string;
  /** The key of its verdict in the journal. Absent after an interrupt. */
  readonly key?: string;
}

/** What one command changes in the table of its lab, seed and runs. */
export interface TableUpdate {
  /** Whether those are the lab, seed and runs of the current command. The version of fivenines may differ. */
  readonly isOfTable: boolean;
  /** The absolute paths of the files and folders on its command line. */
  readonly given: readonly string[];
  /** Earlier rows whose places have no row any more. */
  readonly removed: readonly StudentRow[];
  readonly rows: readonly StudentRow[];
}

export interface JudgedHandIn extends HandIn, Pick<StudentRow, 'settings' | 'key'> {}

/** What tells whose a row is. */
export type RowOwner = Pick<StudentRow, 'place' | 'student' | 'hasSolution'>;

/** A character takes up to 4 of the 255 bytes of a file name. */
const STEM_LENGTH_MAX = 50;

/** `ada-lovelace` for Ada Lovelace, and `王伟` for 王伟. */
function stemOf(name: string): string {
  const person = name.replace(/\.m?[jt]s$/i, '').normalize();
  const isAscii = /^\p{ASCII}*$/u.test(person);
  const words = person.match(/[\p{L}\p{M}\p{N}\p{So}]+/gu);
  return isAscii || words === null ? nameOfAlgorithm(person) : [...words.join('-')].slice(0, STEM_LENGTH_MAX).join('');
}

/** By row: the index of its student's hand-in, or -1. */
export function successorsOf(rows: readonly RowOwner[], handIns: readonly HandIn[]): number[] {
  const isSame = sameStudentAmong([...rows, ...handIns]);
  const places = handIns.map(({ entries }) => entries.map(({ path }) => resolve(path)));
  return rows.map(({ student, place }) => {
    const candidates = [
      (_: HandIn, i: number) => places[i].some((each) => isWithin(each, place)),
      (handIn: HandIn) => idOf(handIn.student) === idOf(student),
      (handIn: HandIn) => isSame(handIn.student, student),
      // Deleting the earlier file is how a teacher says that two plain names are one student.
      (handIn: HandIn) => handIn.student.key === student.key && !existsSync(place),
    ];
    return candidates.reduce((found, isOwn) => (found >= 0 ? found : handIns.findIndex(isOwn)), -1);
  });
}

export class ClassTable {
  /** A table of version 0.7.0 can have several rows of one student. They stay until that student is graded again. */
  rows: readonly StudentRow[] = [];
  /** The absolute paths that earlier commands were given, under any settings. */
  readonly given = new Set<string>();
  /** The id of the student who owns each page, under any settings. Names are in lower case, since some file systems ignore case. */
  private readonly owners = new Map<string, string>();
  private readonly canWrite: (page: string) => boolean;

  /** `canWrite`: whether no file of the user has the name of a page. */
  constructor(updates: readonly TableUpdate[], canWrite: (page: string) => boolean) {
    this.canWrite = canWrite;
    for (const update of updates) this.apply(update);
  }

  /** Replaces the rows of these students, removes other rows within `paths`, and returns the change. Its rows are in the order of `handIns`. */
  update(paths: readonly string[], handIns: readonly JudgedHandIn[]): TableUpdate {
    const given = paths.map((path) => resolve(path));
    const successors = successorsOf(this.rows, handIns);
    const kept = this.rows.filter(({ place }, i) => successors[i] < 0 && !given.some((each) => isWithin(each, place)));
    const outdated = this.rows.filter((row) => !kept.includes(row));
    for (const { page } of outdated) this.owners.delete(page.toLowerCase());
    const distinct = withDistinctNames([...handIns, ...kept]);
    const rows = handIns.map(({ entries: _, ...row }, i) => ({
      ...row,
      place: resolve(row.path),
      page: this.claimPage(distinct[i].name, idOf(row.student)),
    }));
    const places = new Set(rows.map(({ place }) => place));
    const change = { isOfTable: true, given, removed: outdated.filter(({ place }) => !places.has(place)), rows };
    this.apply(change);
    return change;
  }

  private apply({ isOfTable, given, removed, rows }: TableUpdate): void {
    for (const place of given) this.given.add(place);
    const gone = new Set(removed.map(({ place }) => place));
    const added = isOfTable ? rows : [];
    const byPlace = new Map(added.map((row) => [row.place, row]));
    const byStudent = new Map(added.map((row) => [idOf(row.student), row]));
    // A student keeps the position of the earlier row. A row is also gone if a command with other settings has removed its place.
    const earlier = this.rows.flatMap(
      (row) => byPlace.get(row.place) ?? (gone.has(row.place) ? (byStudent.get(idOf(row.student)) ?? []) : row),
    );
    for (const { page } of removed) this.owners.delete(page.toLowerCase());
    for (const { page, student } of rows) this.owners.set(page.toLowerCase(), idOf(student));
    this.rows = [...new Set([...earlier, ...added])];
  }

  private claimPage(name: string, id: string): string {
    for (let number = 1; ; number++) {
      const page = `${stemOf(name)}${number === 1 ? '' : `-${number}`}.html`;
      if ((this.owners.get(page.toLowerCase()) ?? id) !== id || !this.canWrite(page)) continue;
      this.owners.set(page.toLowerCase(), id);
      return page;
    }
  }
}
