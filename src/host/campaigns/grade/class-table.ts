/** The rows of a class's table, which several commands build up, and the page that belongs to each student. */
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { nameOfAlgorithm } from '../../../algorithms/one-function/source.ts';
import { replaceHidden } from '../../../core/sanitize-text.ts';
import { participantAt, type Solution } from '../../files/find-solutions.ts';

export interface StudentRow extends Solution {
  /** Its path from the output folder, which stays the same if a course's folder is moved. */
  readonly place: string;
  /** The name of its page in the output folder. */
  readonly page: string;
  /** The key of its verdict in the journal. Absent after an interrupt. */
  readonly key?: string;
}

/** What one command changes in the table of its settings. */
export interface TableUpdate {
  readonly settings: string;
  /** The places of the files and folders on its command line. */
  readonly given: readonly string[];
  readonly removed: readonly StudentRow[];
  readonly rows: readonly StudentRow[];
}

/** A character takes up to 4 of the 255 bytes of a file name. */
const STEM_LENGTH_MAX = 50;

/** `ada-lovelace` for Ada Lovelace, and `王伟` for 王伟. */
function stemOf(name: string): string {
  const person = name.replace(/\.m?[jt]s$/i, '').normalize();
  const isAscii = /^\p{ASCII}*$/u.test(person);
  const words = person.match(/[\p{L}\p{M}\p{N}\p{So}]+/gu);
  return isAscii || words === null ? nameOfAlgorithm(person) : [...words.join('-')].slice(0, STEM_LENGTH_MAX).join('');
}

/** Files of one name, such as `ada/mine.js` and `bob/mine.js`, are named by their paths. */
export function withDistinctNames<Row extends Solution>(rows: readonly Row[]): Row[] {
  const counts = new Map<string, number>();
  for (const { name } of rows) counts.set(name, 1 + (counts.get(name) ?? 0));
  return rows.map((row) => (counts.get(row.name) === 1 ? row : { ...row, name: replaceHidden(row.path) }));
}

const tailOf = (path: string): string => join(basename(dirname(path)), basename(path));

const isWithin = (folder: string, path: string): boolean => join(path, sep).startsWith(join(folder, sep));

export class ClassTable {
  /** By place. */
  readonly rows = new Map<string, StudentRow>();
  /** The place that owns each page, under any settings. Names are in lower case, since some file systems ignore case. */
  private readonly owners = new Map<string, string>();
  private readonly given = new Set<string>();
  private readonly folder: string;
  private readonly settings: string;

  constructor(folder: string, settings: string, updates: readonly TableUpdate[]) {
    this.folder = realpathSync(folder);
    this.settings = settings;
    for (const update of updates) this.apply(update);
  }

  /** A file such as `class/bob/mine.js` that is given by itself gets its student's name, if an earlier command has read `class`. */
  withStudentNames(solutions: readonly Solution[], read: (folder: string) => Solution[]): Solution[] {
    const unnamed = solutions.filter(({ name, path }) => name === basename(path));
    const parents = unnamed.map(({ path }) => dirname(this.absolute(this.placeOf(path))));
    const classes = [...this.given]
      .map((place) => this.absolute(place))
      .filter((folder) => parents.some((parent) => parent !== folder && isWithin(folder, parent)));
    const names = new Map(classes.flatMap(read).map(({ name, path }) => [this.placeOf(path), name]));
    return solutions.map((each) =>
      unnamed.includes(each)
        ? { ...each, name: names.get(this.placeOf(each.path)) ?? participantAt(each.path) ?? each.name }
        : each,
    );
  }

  /** Replaces the rows of the given files and folders, and returns the change for the journal. */
  update(paths: readonly string[], solutions: readonly Omit<StudentRow, 'place' | 'page'>[]): TableUpdate {
    const given = paths.map((path) => this.placeOf(path));
    const placed = solutions.map((each) => ({ ...each, place: this.placeOf(each.path) }));
    const places = new Set(placed.map(({ place }) => place));
    const names = new Set(placed.map(({ name }) => name));
    const tails = new Set([...places].map(tailOf));
    const isObsolete = ({ name, place, fault }: StudentRow): boolean => {
      const path = this.absolute(place);
      // A namesake changes a student's name, and not the end of the path.
      const hasMoved = !existsSync(path) && (names.has(name) || tails.has(tailOf(place)));
      const isSuperseded = hasMoved || (fault !== undefined && names.has(name));
      return isSuperseded || given.some((each) => isWithin(this.absolute(each), path));
    };
    const others = [...this.rows.values()].filter(({ place }) => !places.has(place));
    const removed = others.filter(isObsolete);
    const change = { settings: this.settings, given, removed, rows: [] };
    this.apply(change);
    const distinct = withDistinctNames([...placed, ...others.filter(({ place }) => this.rows.has(place))]);
    const rows = placed.map((row, i) => ({ ...row, page: this.claimPage(distinct[i].name, row.place) }));
    this.apply({ ...change, rows });
    return { ...change, rows };
  }

  private apply({ settings, given, removed, rows }: TableUpdate): void {
    for (const place of given) this.given.add(place);
    for (const { page } of removed) this.owners.delete(page.toLowerCase());
    for (const { page, place } of rows) this.owners.set(page.toLowerCase(), place);
    // A row under these settings is also gone if a command with other settings has found its file gone.
    for (const { place } of removed) this.rows.delete(place);
    if (settings === this.settings) for (const row of rows) this.rows.set(row.place, row);
  }

  private claimPage(name: string, place: string): string {
    for (let number = 1; ; number++) {
      const page = `${stemOf(name)}${number === 1 ? '' : `-${number}`}.html`;
      if ((this.owners.get(page.toLowerCase()) ?? place) !== place) continue;
      this.owners.set(page.toLowerCase(), place);
      return page;
    }
  }

  /** Links are not followed, since two students may link to one file. */
  private placeOf(path: string): string {
    return relative(this.folder, resolve(path));
  }

  private absolute(place: string): string {
    return resolve(this.folder, place);
  }
}
