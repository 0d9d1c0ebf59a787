/** The current command line, and the version of the program. */
import { readFileSync } from 'node:fs';
import type { Build } from '../../process/build.ts';
import { commandText, wordsWithout } from '../../process/command-text.ts';
import { packagePlace, packageVersion } from '../../process/package-version.ts';

/**
 * The command line that repeats this call. It omits `--queue`, which does not affect the result and may hold a
 * password.
 */
export const commandLine = (): string => commandText(wordsWithout(process.argv.slice(2), { queue: true }));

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
