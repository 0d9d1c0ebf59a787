/** Expands `*` and `?` in the paths of a command line, since the shells of Windows pass them on as they are. */

import { existsSync } from 'node:fs';
import { sep } from 'node:path';
import { escapePath, globSync } from 'tinyglobby';
import { UsageError } from '../host/process/usage-error.ts';

/** The arguments that are paths, by how many they take. */
const LISTS = ['files', 'more', 'folders', 'solutions', 'plugin', 'from'];
const SINGLE = ['file', 'folder'];

/** Sorted. As in a POSIX shell, a pattern without a match stays, so that the command reports the missing file. */
export function expandPattern(word: string, separator: string = sep): string[] {
  if (!/[*?]/.test(word) || existsSync(word)) return [word];
  // The search starts in the last folder before a wildcard, whose spelling the matches keep.
  const [, folder = '', rest] = /^([^*?]*\/)?(.*)$/s.exec(word.replaceAll(separator, '/')) as RegExpExecArray;
  const pattern = rest.replace(/[^*?]+/g, escapePath);
  const matches = globSync(pattern, { cwd: folder || '.', onlyFiles: false, expandDirectories: false });
  return matches.length === 0 ? [word] : matches.map((path) => folder + path.replace(/\/$/, '')).sort();
}

/** Changes `args`. Throws a UsageError if a pattern matches several paths where the command takes one. */
export function expandPatterns(command: string, args: Record<string, unknown>): void {
  // `init` names a file that it creates.
  for (const name of command === 'init' ? [] : SINGLE) {
    const word = args[name];
    if (typeof word !== 'string') continue;
    const [first, ...others] = expandPattern(word);
    args[name] = first;
    if (others.length === 0) continue;
    if (command !== 'compare')
      throw new UsageError(`${word} matches ${others.length + 1} paths, and ${command} takes one, such as ${first}`);
    args.more = [...others, ...((args.more as string[] | undefined) ?? [])];
  }
  for (const name of LISTS) {
    const words = args[name];
    if (words !== undefined) args[name] = [words].flat().flatMap((word) => expandPattern(String(word)));
  }
}
