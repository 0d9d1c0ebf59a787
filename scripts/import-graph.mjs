/** What TypeScript modules import at run time, read from their text. The build and the test runner's watch mode use it. */
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

/** `import type` and `export type` are erased by the compiler. `import { type A }` is not: it still loads the module. */
const STATIC_IMPORT = /^(?:import\s+|(?:import|export)\s+(?!type\s)[\w$\s,{}*]*?\bfrom\s+)['"]([^'"]+)['"]/gm;
const DYNAMIC_IMPORT = /(?<!typeof )\bimport\(\s*['"]([^'"]+)['"]\s*\)/g;
const COMMENT = /^\s*\/\*[\s\S]*?\*\/|(?:^|\s)\/\/.*$/gm;

/**
 * @param {string} file Absolute path.
 * @returns {string[]} Absolute paths for relative imports; other specifiers as they are written.
 */
export function importsOf(file) {
  const text = readFileSync(file, 'utf8').replace(COMMENT, '');
  return [...text.matchAll(STATIC_IMPORT), ...text.matchAll(DYNAMIC_IMPORT)].map(([, specifier]) =>
    specifier.startsWith('.') ? resolve(dirname(file), specifier) : specifier,
  );
}

/**
 * @param {readonly string[]} starts
 * @param {(node: string) => readonly string[]} neighbours
 * @returns {Set<string>} `starts` and everything that can be reached from them.
 */
export function reachable(starts, neighbours) {
  const found = new Set(starts);
  for (const node of found) for (const next of neighbours(node)) found.add(next);
  return found;
}
