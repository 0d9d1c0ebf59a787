/** Finds the files that a class has handed in, as course platforms export them. It runs none of them. */
import { readdirSync, readFileSync, realpathSync, type Stats, statSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { replaceHidden } from '../../core/sanitize-text.ts';
import { decodeText, explain } from './input.ts';

export interface Solution {
  /** Unique, and safe to display. */
  readonly name: string;
  /** Begins with the searched folder. */
  readonly path: string;
  /** Present if `path` cannot be read, or is a student's folder without a solution. It is a sentence that begins with the path. */
  readonly fault?: string;
}

interface Search {
  isSolution(text: string): boolean;
  warn(text: string): void;
}

const CODE = /\.m?[jt]s$/;
const TEST = /(^|[\\/._-])(tests?|specs?)[\\/._-]/i;
const IGNORED = /^(\.|__MACOSX$|node_modules$)/;
/** `Dora Lee_123_assignsubmission_file_`: the name, and the participant's number. */
const MOODLE = /^(.+)_(\d+)_assignsubmission_[a-z]+_?$/;

const messages = {
  unused: (paths: readonly string[]) => `finds no solution in ${paths.join(', ')}`,
  leftOut: (names: readonly string[]) => `leaves out what is no .js or .ts file: ${names.join(', ')}`,
  none: (path: string, files: readonly string[]) =>
    `${path}: the folder has no solution${files.length === 0 ? '' : `, only ${files.slice(0, 5).join(', ')}`}`,
  several: (path: string, count: number) => `finds ${count} solutions in ${path}, and takes each of them`,
};

const namesIn = (folder: string): string[] =>
  readdirSync(folder)
    .filter((name) => !IGNORED.test(name))
    .sort();

/** Undefined for a link that leads nowhere. */
function statOf(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
}

const isCode = (path: string): boolean => CODE.test(path) && statOf(path)?.isFile() === true;

/** It follows no link to a folder, which could lead in a circle or to another student. */
const filesBelow = (folder: string): string[] =>
  readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !IGNORED.test(name))
    .flatMap((entry) => (entry.isDirectory() ? filesBelow(join(folder, entry.name)) : join(folder, entry.name)))
    .sort();

function textOf(path: string): string {
  const bytes = readFileSync(path);
  return decodeText(bytes) ?? bytes.toString('utf8');
}

const nameBelow = (folder: string, path: string): string => relative(folder, path).replaceAll(sep, '/');

/** Tests count only if the folder has no other solution. */
function solutionFiles(folder: string, { isSolution }: Search): string[] {
  const all = filesBelow(folder).filter((path) => isCode(path) && isSolution(textOf(path)));
  const proper = all.filter((path) => !TEST.test(nameBelow(folder, path)));
  return proper.length > 0 ? proper : all;
}

function solutionsOfStudent(folder: string, name: string, search: Search): Solution[] {
  const found = solutionFiles(folder, search);
  if (found.length === 1) return [{ name, path: found[0] }];
  if (found.length > 1) {
    search.warn(messages.several(folder, found.length));
    // The folder may be a group of students.
    const unused = namesIn(folder)
      .map((each) => join(folder, each))
      .filter((each) => isSubfolder(folder, each) && !found.some((path) => path.startsWith(each + sep)));
    if (unused.length > 0) search.warn(messages.unused(unused));
    return found.map((path) => ({ name: `${name}/${nameBelow(folder, path)}`, path }));
  }
  const files = filesBelow(folder);
  const code = files.filter(isCode);
  // The caller can tell the student what this file lacks.
  if (code.length === 1) return [{ name, path: code[0] }];
  const names = files.map((path) => nameBelow(folder, path));
  return [{ name, path: folder, fault: messages.none(folder, names) }];
}

/** Whether a folder holds students and is none itself, as the one that unpacking an archive makes. */
function isWrapper(folder: string, isAlone: boolean, search: Search): boolean {
  const names = namesIn(folder);
  if (names.some((name) => MOODLE.test(name))) return true;
  const holders = solutionFiles(folder, search).map((path) => nameBelow(folder, path).split('/'));
  return isAlone && new Set(holders.filter(({ length }) => length > 1).map(([first]) => first)).size > 1;
}

/** Moodle has a folder for each way to hand in, such as files and online text. One with a solution stands for the others. */
function withoutSideFolders(byFolder: ReadonlyMap<string, readonly Solution[]>): Solution[] {
  const participantOf = (name: string): string => MOODLE.exec(name)?.slice(1).join('/') ?? name;
  const isSound = (solutions: readonly Solution[]): boolean => solutions.some(({ fault }) => fault === undefined);
  const served = new Set([...byFolder].flatMap(([name, own]) => (isSound(own) ? participantOf(name) : [])));
  return [...byFolder].flatMap(([name, own]) => (isSound(own) || !served.has(participantOf(name)) ? own : []));
}

/** A link to the folder itself, or to one around it, is none. */
const isSubfolder = (folder: string, path: string): boolean =>
  statOf(path)?.isDirectory() === true && !join(realpathSync(folder), sep).startsWith(join(realpathSync(path), sep));

/** The student whose folder of Moodle's export holds this file, if any. */
export const participantAt = (path: string): string | undefined =>
  path
    .split(/[\\/]/)
    .map((name) => MOODLE.exec(replaceHidden(name))?.[1])
    .findLast(Boolean);

/** Two participants with one name keep their numbers. */
function studentName(name: string, siblings: readonly string[]): string {
  const [, person = name, number] = MOODLE.exec(name) ?? [];
  const hasNamesake = siblings.some((other) => {
    const [, otherPerson = other, otherNumber] = MOODLE.exec(other) ?? [];
    return otherPerson === person && otherNumber !== number;
  });
  return number !== undefined && hasNamesake ? `${person} (${number})` : person;
}

function solutionsOfClass(folder: string, search: Search): Solution[] {
  const names = namesIn(folder);
  const taken = names.filter((name) => isCode(join(folder, name)) || isSubfolder(folder, join(folder, name)));
  const others = names.filter((name) => !taken.includes(name));
  if (others.length > 0) search.warn(messages.leftOut(others));
  const solutionsAt = (name: string): Solution[] => {
    const path = join(folder, name);
    try {
      if (isCode(path)) return [{ name, path }];
      // Only real folders are wrappers, so links cannot make the search endless.
      const mayWrap = !MOODLE.test(name) && realpathSync(path) === join(realpathSync(folder), name);
      if (mayWrap && isWrapper(path, taken.length === 1, search)) return solutionsOfClass(path, search);
      return solutionsOfStudent(path, studentName(name, taken), search);
    } catch (error) {
      return [{ name: studentName(name, taken), path, fault: `${path}: ${explain(error)}` }];
    }
  };
  return withoutSideFolders(new Map(taken.map((name) => [name, solutionsAt(name)])));
}

/**
 * Each code file directly in `folder` is a student's, and has its own name. So is each subfolder, in which `isSolution` tells the solution
 * from other code at any depth. Every student gets an entry, so a file in the result need not be a solution. `warn` gets predicates, such
 * as `leaves out …`. Throws if `folder` cannot be read.
 */
export function findSolutions(
  folder: string,
  isSolution: (text: string) => boolean,
  warn: (text: string) => void = () => {},
): Solution[] {
  const used = new Set<string>();
  const found = solutionsOfClass(folder, { isSolution, warn: (text) => warn(replaceHidden(text)) });
  return found.map(({ name: given, path, fault }) => {
    const own = replaceHidden(given).trim() || 'unnamed';
    let name = own;
    for (let n = 2; used.has(name); n++) name = `${own} (${n})`;
    used.add(name);
    return { name, path, ...(fault !== undefined && { fault: replaceHidden(fault) }) };
  });
}
