/** Lets a step of the build be skipped. Its stamp is a file that it writes last. Paths start at the project's root. */
import { readdirSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';

const statOf = (path) => statSync(path, { throwIfNoEntry: false });

/** Folders count too, because they change when a file is removed. Unlike mtime, ctime also shows a file that `cp -p` has restored. */
export function isUpToDate(stamp) {
  const sources = ['src', 'scripts'].flatMap((folder) => [
    folder,
    ...readdirSync(folder, { recursive: true }).map((name) => join(folder, name)),
  ]);
  const builtAt = statOf(stamp)?.mtimeMs;
  const settings = ['package.json', 'tsconfig.json', 'node_modules/.package-lock.json'];
  return [...sources, ...settings].every((path) => statOf(path)?.ctimeMs < builtAt);
}

/** The stamp gets the time at which the step started, so that a file saved during the step counts as changed. */
export const markAsBuilt = (stamp, startedAt) => utimesSync(stamp, startedAt, startedAt);
