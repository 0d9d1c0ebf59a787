/** Gives each of several things with one name its own files. */
import { closeSync, existsSync, openSync, readFileSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { checkGuards, makeFolder, writeFileWhole } from './write-file.ts';

export interface NamedFiles {
  /** The file that identifies the thing: the end of its name, and its content. */
  readonly ending: string;
  readonly content: string;
  /** The endings of its other files. */
  readonly siblings: readonly string[];
  /** A further condition for files with an equal `content` to be of the same thing. */
  readonly isOwn?: (stem: string) => boolean;
}

/**
 * Writes the identifying file, and returns its path without the ending. That is the first of `stem`, `stem-2`, `stem-3` and so on
 * whose files are absent or of the same thing. Throws the system's error.
 */
export function claimName(stem: string, { ending, content, siblings, isOwn = () => true }: NamedFiles): string {
  makeFolder(dirname(stem));
  for (let number = 1; ; number++) {
    const name = number === 1 ? stem : `${stem}-${number}`;
    const file = name + ending;
    if (existsSync(file) && readFileSync(file, 'utf8') === content && isOwn(name)) return name;
    if (!siblings.some((sibling) => existsSync(name + sibling)) && create(file, content)) return name;
  }
}

/** False if the file exists. Tests in several processes may share a folder, which has no lock. */
function create(file: string, content: string): boolean {
  checkGuards(file);
  try {
    closeSync(openSync(file, 'wx'));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw error;
  }
  try {
    writeFileWhole(file, content);
    return true;
  } catch (error) {
    rmSync(file, { force: true });
    throw error;
  }
}
