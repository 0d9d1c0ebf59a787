/** `npm run test:system` runs the files named `NAME.system.test.ts`, and `npm test` runs all others. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { expect, it } from 'vitest';
// @ts-expect-error: a plain module
import { importsOf, reachable } from '../scripts/import-graph.mjs';

const TESTS = import.meta.dirname;
/** An import of a way to start a process: Node's, a browser's, or the helper that runs the command line. */
const STARTS_PROCESS = /^import (?!type )[^;]*'(node:child_process|playwright-core)';|^import \{[^}]*\bfivenines\b/m;
/** Many tests import only a path or a temporary folder from this helper. */
const COMMAND_LINE = join(TESTS, 'cli/fivenines.ts');

const helpersOf = (file: string): string[] =>
  importsOf(file).filter((used: string) => used.startsWith(TESTS + sep) && used !== COMMAND_LINE && existsSync(used));
const startsProcess = (name: string): boolean =>
  [...reachable([join(TESTS, name)], helpersOf)].some((file) => STARTS_PROCESS.test(readFileSync(file, 'utf8')));

const quick = readdirSync(TESTS, { recursive: true, encoding: 'utf8' })
  .filter((name) => /(?<!\.system)\.test\.ts$/.test(name))
  .map((name) => name.replaceAll(sep, '/'));

it.each(['cli/run', 'report/page', 'host/campaigns/queue/serve-campaigns', 'programs/go/go'])(
  '%s starts a process, and is a system test',
  (name) => {
    expect(startsProcess(`${name}.system.test.ts`)).toBe(true);
  },
);

it.each(['engine/kernel/kernel', 'cli/terminal', 'suites', 'search/protocols/check-system', 'examples/availability'])(
  '%s is a quick test',
  (name) => {
    expect(quick).toContain(`${name}.test.ts`);
  },
);

it('no quick test starts a process', () => {
  expect(quick.filter(startsProcess), 'name them NAME.system.test.ts').toEqual([]);
});
