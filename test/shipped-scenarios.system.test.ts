/**
 * Every shipped scenario meets its own expectations, with its own faults and duration. CI makes the first run or a rough
 * estimate of each, and `npm run test:full` all runs. The docs test runs only shortened copies.
 *
 * @overBudget It runs every shipped scenario at its full duration.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { fivenines, PROJECT, temporaryFolder } from './cli/fivenines.ts';
import { breadth } from './full.ts';

/** `scenarios-storage`, `scenario/security` and `work` simulate these, and check their expectations. */
const CHECKED_ELSEWHERE = /^scenarios.(storage|security|shop\.yaml)/;
/** Their expectations hold only for their runs together. */
const NEEDS_ALL_RUNS = /liveness-cascade|repair-loop/;
/** `--runs` would replace their estimates by slow sequential runs. */
const ESTIMATED = /^scenarios.(shop|templates.three-tiers)\.yaml/;

function lessWork(file: string): string[] {
  if (ESTIMATED.test(file)) return ['--precision', '0.5'];
  return NEEDS_ALL_RUNS.test(file) ? [] : ['--runs', '1'];
}

const files = ['scenarios', 'examples']
  .flatMap((folder) =>
    readdirSync(join(PROJECT, folder), { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
  )
  .filter((file) => file.endsWith('.yaml'))
  .map((file) => [file, readFileSync(join(PROJECT, file), 'utf8')])
  .filter(([, text]) => /^expect:/m.test(text));

it('finds the scenarios', () => {
  expect(files.length).toBeGreaterThan(60);
});

it.each(breadth({ ci: files.filter(([file]) => !CHECKED_ELSEWHERE.test(file)), full: files }))(
  '%s meets its expectations',
  (file, text) => {
    // A scenario that needs a plug-in names it in its description.
    const plugins = [...text.matchAll(/--plugin (\S+)/g)].flatMap(([, plugin]) => ['--plugin', join(PROJECT, plugin)]);
    const runs = breadth({ ci: lessWork(file), full: [] });
    const flags = ['--json', '--no-report', '--jobs', '1', ...runs, ...plugins];
    const { status, stdout, stderr } = fivenines(['run', join(PROJECT, file), ...flags], { cwd: temporaryFolder() });
    expect(stdout, stderr).not.toBe('');
    const { expectations } = JSON.parse(stdout) as { expectations: { pass: boolean }[] };
    expect(expectations).not.toEqual([]);
    expect(expectations.filter(({ pass }) => !pass)).toEqual([]);
    expect(status, stderr).toBe(0);
  },
);
