/** The current command line, and the version of the program. */
import { readFileSync } from 'node:fs';
import type { Build } from '../node/build.ts';
import { commandText, wordsWithout } from '../node/command-text.ts';

/**
 * The command line that repeats this call. It omits `--queue`, which does not affect the result and may hold a
 * password.
 */
export const commandLine = (): string => commandText(wordsWithout(process.argv.slice(2), { queue: true }));

/** The URL of a file or folder, given its path within the package. */
export const packagePlace = (path: string): URL => new URL(`../../${path}`, import.meta.url);

/** The version in package.json. */
export function packageVersion(): string {
  const text = readFileSync(packagePlace('package.json'), 'utf8');
  return (JSON.parse(text) as { version: string }).version;
}

/** The build that is on disk now. An upgrade or a rebuild may have replaced the one that this process loaded. */
export function installedBuild(): Build {
  const text = readFileSync(packagePlace('dist/program/engine.json'), 'utf8');
  return { version: packageVersion(), engine: (JSON.parse(text) as { engine: string }).engine };
}

let loaded: Build | undefined;

/** The build of this process. */
export function currentBuild(): Build {
  loaded ??= installedBuild();
  return loaded;
}
