/** Whether tests need the bundles of dist/program/, or only the compiled modules. In doubt they need them. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, isAbsolute, join, resolve, sep } from 'node:path';
// @ts-expect-error: a plain module
import { importsOf } from '../scripts/import-graph.mjs';

/** A thread's module, named as it will be in dist/. */
const THREAD = /new URL\('(\.[^']+)\.js', import\.meta\.url\)/g;
const COMMENT = /^\s*\/\*[\s\S]*?\*\/|^\s*\/\/.*$/gm;
/** Source code reads a bundle by its path, or loads a plug-in, which may import the package. */
const IN_SOURCE = /(dist|\.\.)\/program\b|(?<![\w`'])import\((?!\s*')/;
/** Other code can also import the package, start a process or a thread, or take the command line from its helper. */
const IN_TEST =
  /\bdist\b|(from |import\()['"]fivenines\b|node:(child_process|worker_threads)|\bimport\((?!\s*')|^import \{[^}]*\b(fivenines|MAIN)\b/m;

/** The absolute paths of the modules that a file imports or starts as threads. */
export function modulesLoadedBy(file: string): string[] {
  const threads = [...readFileSync(file, 'utf8').matchAll(THREAD)];
  return [...importsOf(file).filter(isAbsolute), ...threads.map(([, name]) => resolve(dirname(file), `${name}.ts`))];
}

/** `files`: the absolute paths of tests and of their setup files. */
export function usesBundles(project: string, files: readonly string[]): boolean {
  // Many tests import only a temporary folder from this helper.
  const commandLine = join(project, 'test/cli/fivenines.ts');
  const found = new Set(files.map((file) => resolve(file)));
  for (const file of found) {
    if (file === commandLine || !existsSync(file)) continue;
    const use = file.startsWith(join(project, 'src', sep)) ? IN_SOURCE : IN_TEST;
    if (use.test(readFileSync(file, 'utf8').replace(COMMENT, ''))) return true;
    for (const loaded of modulesLoadedBy(file)) found.add(loaded);
  }
  return false;
}
