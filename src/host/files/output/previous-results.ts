/**
 * Keeps the result of an earlier command from looking like that of a later one that wrote none. Its files are renamed when the later
 * command begins, so that not even a killed command leaves them. They stay in their folder, where links and journals still work.
 */
import type { OutputFolder } from './output-folder.ts';

/** The file of a result, and then the pages and tables that show it. */
export type ResultFiles = readonly [result: string, ...others: string[]];

/** `result.previous.json` for result.json. */
export const previousName = (file: string): string => file.replace(/\.\w+$/, '.previous$&');

export const partialName = (file: string): string => file.replace(/\.\w+$/, '.partial$&');

/** The result goes last, so that a kill in between leaves nothing that the next command would overlook. */
function removeRenamed(folder: OutputFolder, files: ResultFiles, rename: (file: string) => string): void {
  if (folder.has(rename(files[0]))) for (const file of files.toReversed()) folder.remove(rename(file));
}

/** A command that ends removes the previous result. If that is still there, the current one is from an interrupted command. */
const renamingIn = (folder: OutputFolder, [result]: ResultFiles): ((file: string) => string) =>
  folder.has(previousName(result)) ? partialName : previousName;

/** The names that `setResultAside` needs. */
export const namesAside = (folder: OutputFolder, files: ResultFiles): string[] =>
  folder.has(files[0]) ? files.filter((file) => folder.has(file)).map(renamingIn(folder, files)) : [];

/** Returns the new name of the result, if there was one. Without one, a page in the folder is not known to belong to it, and stays. */
export function setResultAside(folder: OutputFolder, files: ResultFiles): string | undefined {
  if (!folder.has(files[0])) return undefined;
  folder.requireWritable(namesAside(folder, files));
  const rename = renamingIn(folder, files);
  removeRenamed(folder, files, rename);
  for (const file of files.toReversed()) folder.rename(file, rename(file));
  return rename(files[0]);
}

/** Removes the earlier results if the folder has a new one, which must be complete. */
export function dropReplacedResult(folder: OutputFolder, files: ResultFiles): void {
  if (folder.has(files[0])) for (const rename of [previousName, partialName]) removeRenamed(folder, files, rename);
}
