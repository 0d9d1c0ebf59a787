/**
 * Which tests watch mode reruns after a change in src/. Vitest cannot tell: the tests load dist/ through Node, outside its
 * module graph.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
// @ts-expect-error: a plain module
import { importsOf, reachable } from '../scripts/import-graph.mjs';
import { modulesLoadedBy } from './uses-bundles.ts';

/** Code that runs the bundled program or imports the package by its name. */
const USES_BUNDLE = /program\/|from 'fivenines\b/;

const GROUPS = ['engine', 'host', 'runners', 'search', 'service-kinds'];

/** The folder of tests that mirrors the part of a source file: a folder of src/, or of one of its groups. */
function mirrorOf(project: string, file: string): string {
  const names = relative(join(project, 'src'), dirname(file)).split(sep);
  return join(project, 'test', ...names.slice(0, GROUPS.includes(names[0]) ? 2 : 1)) + sep;
}

/**
 * The tests of the changed part that depend on the file, and the tests that import it directly. If there are none, all tests that
 * depend on it. A test that uses the bundle depends on every file. Paths are absolute, in `changed` and in the result.
 */
export function affectedTests(project: string, changed: string): string[] {
  const users = new Map<string, string[]>();
  const tests = modulesIn(join(project, 'test'));
  for (const file of [...modulesIn(join(project, 'src')), ...modulesIn(join(project, 'bench')), ...tests]) {
    for (const used of dependenciesOf(file, changed)) users.set(used, [...(users.get(used) ?? []), file]);
  }
  // The tests of a kind reach most of its code through the setup file, which they do not import.
  users.set(
    join(project, 'test/register-kinds.ts'),
    tests.filter((file) => file.startsWith(join(project, 'test/service-kinds'))),
  );
  const affected: Set<string> = reachable([changed], (file: string) => users.get(file) ?? []);
  const dependent = tests.filter((file) => file.endsWith('.test.ts') && affected.has(file));
  const mirror = mirrorOf(project, changed);
  const nearest = dependent.filter((file) => file.startsWith(mirror) || importsOf(file).includes(changed));
  return nearest.length > 0 ? nearest : dependent;
}

function dependenciesOf(file: string, changed: string): string[] {
  return [...modulesLoadedBy(file), ...(USES_BUNDLE.test(readFileSync(file, 'utf8')) ? [changed] : [])];
}

const modulesIn = (folder: string): string[] =>
  (existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [])
    .filter((name) => /\.(ts|mjs)$/.test(name) && !/(^|[\\/])(dist|node_modules)[\\/]/.test(name))
    .map((name) => join(folder, name));
