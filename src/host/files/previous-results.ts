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

function removePrevious(folder: string, files: ResultFiles): void {
  checkGuards(join(folder, files[0]));
  for (const name of files) rmSync(join(folder, previousName(name)), { force: true });
}

/** Returns whether there was a result. Without one, a page in the folder is not known to belong to it, and stays. */
export function setResultAside(folder: string, files: ResultFiles): boolean {
  if (!hasResult(folder, files)) return false;
  removePrevious(folder, files);
  // The result goes last, so that a kill in between leaves nothing that the next command would overlook.
  for (const file of files.map((name) => join(folder, name)).reverse())
    if (existsSync(file)) renameFile(file, previousName(file));
  return true;
}

/** Removes the previous result if the folder has a new one. */
export function dropReplacedResult(folder: string, files: ResultFiles): void {
  if (hasResult(folder, files) && existsSync(join(folder, previousName(files[0])))) removePrevious(folder, files);
}
