/** Gives each of several things with one name its own files. */
import { readFileSync } from 'node:fs';
import { entryAt } from '../write-file.ts';
import type { OutputFolder } from './output-folder.ts';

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
 * Writes the identifying file, and returns its name without the ending. That is the first of `stem`, `stem-2`, `stem-3` and so on
 * whose files are absent, or are unedited files of the same thing. Tests in several processes may share the folder without a lock.
 */
export function claimName(folder: OutputFolder, stem: string, files: NamedFiles): string {
  const { ending, content, siblings, isOwn = () => true } = files;
  for (let number = 1; ; number++) {
    const name = number === 1 ? stem : `${stem}-${number}`;
    const path = folder.pathOf(name + ending);
    const others = siblings.map((sibling) => name + sibling);
    const isSame = entryAt(path)?.isFile() && readFileSync(path, 'utf8') === content;
    if (isSame && others.every((other) => folder.canWrite(other)) && isOwn(name)) return name;
    const isFree = others.every((other) => entryAt(folder.pathOf(other)) === undefined);
    if (isFree && folder.create(name + ending, content)) return name;
  }
}
