/** Divides the test files between `npm test` (quick) and `npm run test:system`. Each file is in exactly one suite. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
// @ts-expect-error: a plain module
import { importsOf, reachable } from '../scripts/import-graph.mjs';
import { LONG_TESTS } from './long-tests.ts';

/** An import of a way to start a process: Node's, a browser's, or the helper that runs the command line. */
const STARTS_PROCESS = /^import (?!type )[^;]*'(node:child_process|playwright-core)';|^import \{[^}]*\bfivenines\b/m;

/** Paths from the project's root, with forward slashes. */
export interface Suites {
  readonly quick: readonly string[];
  /** They start another process, themselves or through a helper, or are among `LONG_TESTS`. */
  readonly system: readonly string[];
}

export function suitesOf(project: string): Suites {
  const folder = join(project, 'test');
  // Many tests import only a path or a temporary folder from this helper.
  const commandLine = join(folder, 'cli/fivenines.ts');
  const helpersOf = (file: string): string[] =>
    importsOf(file).filter((used: string) => used.startsWith(folder + sep) && used !== commandLine && existsSync(used));
  const startsProcess = (file: string): boolean =>
    [...reachable([join(project, file)], helpersOf)].some((each) => STARTS_PROCESS.test(readFileSync(each, 'utf8')));
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.test.ts'))
    .map((name) => `test/${name.replaceAll(sep, '/')}`);
  const system = files.filter((file) => LONG_TESTS.includes(file) || startsProcess(file));
  return { quick: files.filter((file) => !system.includes(file)), system };
}
