import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderWith, PROJECT } from './cli/fivenines.ts';
import { usesBundles } from './uses-bundles.ts';

it('builds no bundle for a test of the kernel', () => {
  const files = ['test/engine/kernel/kernel.test.ts', 'test/register-kinds.ts'].map((file) => join(PROJECT, file));
  expect(usesBundles(PROJECT, files)).toBe(false);
});

it.each([
  'host/commands/parts/command-line',
  'host/library/functions',
  'host/files/bundle-engine',
  'host/files/read-built',
  'host/plugins/load-plugins',
  'programs/go/write-overlay',
  'programs/guest-script',
])('builds the bundles for a test that loads %s', (module) => {
  expect(usesBundles(PROJECT, [join(PROJECT, `src/${module}.ts`)])).toBe(true);
});

it.each([
  ["import { temporaryFolder } from './cli/fivenines.ts';", false],
  ["import { fivenines } from './cli/fivenines.ts';", true],
  ["import { MAIN } from './cli/fivenines.ts';", true],
  ["import { spawn } from 'node:child_process';", true],
  ["import '../examples/plugin.ts';", true],
  ["import '../src/pool.ts';", true],
  ['await import(example);', true],
])('a test with %s uses the bundles: %s', (code, expected) => {
  const project = folderWith({
    'test/a.test.ts': code,
    'test/cli/fivenines.ts': "export const MAIN = 'dist/program/main.js';",
    'examples/plugin.ts': "import { raft } from 'fivenines/algorithms';",
    'src/pool.ts': "new Worker(new URL('./worker.js', import.meta.url));",
    'src/worker.ts': "read('../program/guest.js');",
  });
  expect(usesBundles(project, [join(project, 'test/a.test.ts')])).toBe(expected);
});
