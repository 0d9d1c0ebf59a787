/**
 * Keeps the result of an earlier command from looking like that of a later one that wrote none. Its files are renamed when the later
 * command begins, so that not even a killed command leaves them. They stay in their folder, where links and journals still work.
 */
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { renameFile } from './rename-file.ts';
import { checkGuards } from './write-file.ts';

/** The file of a result, and then the pages and tables that show it. */
export type ResultFiles = readonly [result: string, ...others: string[]];

/** `result.previous.json` for result.json. */
export const previousName = (file: string): string => file.replace(/\.\w+$/, '.previous$&');

export const hasResult = (folder: string, [result]: ResultFiles): boolean => existsSync(join(folder, result));

export const partialName = (file: string): string => file.replace(/\.\w+$/, '.partial$&');

/** The result goes last, so that a kill in between leaves nothing that the next command would overlook. */
const pathsOf = (folder: string, files: ResultFiles): string[] => files.map((name) => join(folder, name)).reverse();

function removeRenamed(folder: string, files: ResultFiles, rename: (file: string) => string): void {
  if (!existsSync(join(folder, rename(files[0])))) return;
  checkGuards(join(folder, files[0]));
  for (const file of pathsOf(folder, files)) rmSync(rename(file), { force: true });
}

/** Returns the new name of the result, if there was one. Without one, a page in the folder is not known to belong to it, and stays. */
export function setResultAside(folder: string, files: ResultFiles): string | undefined {
  if (!hasResult(folder, files)) return undefined;
  // A command that ends removes the previous result. If that is still there, the current one is from an interrupted command.
  const rename = existsSync(join(folder, previousName(files[0]))) ? partialName : previousName;
  removeRenamed(folder, files, rename);
  for (const file of pathsOf(folder, files)) if (existsSync(file)) renameFile(file, rename(file));
  return rename(files[0]);
}

/** Removes the earlier results if the folder has a new one, which must be complete. */
export function dropReplacedResult(folder: string, files: ResultFiles): void {
  if (hasResult(folder, files)) for (const rename of [previousName, partialName]) removeRenamed(folder, files, rename);
}
