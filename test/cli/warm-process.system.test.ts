/** Most tests of the command line rely on this: a call in a warm process ends as it does in a new one. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { fivenines, folderWith, SMALL } from './fivenines.ts';

function runWithMissedExpectation(fresh: boolean) {
  const cwd = folderWith({ 'small.yaml': `${SMALL}  - incidents == 0\n` });
  const { stdout, ...ended } = fivenines(['run', 'small.yaml', '--runs', '1', '--json'], { cwd, fresh });
  const folder = join(cwd, 'reports/small');
  const texts = [stdout, readFileSync(join(folder, 'result.json'), 'utf8')];
  return {
    ...ended,
    files: readdirSync(folder),
    texts: texts.map((text) => text.replace(/"wallSeconds": ?[\d.e-]+/g, '')),
  };
}

it('gives the exit code, output and files of a new process, whatever was called before', () => {
  const expected = runWithMissedExpectation(true);
  expect(expected.status).toBe(1);
  expect(fivenines(['run', 'small.yaml', '--seed', '99'], { cwd: folderWith() }).status).toBe(0);
  expect(fivenines(['run', 'missing.yaml']).status).toBe(2);
  expect(runWithMissedExpectation(false)).toEqual(expected);
  expect(fivenines(['list']).status).toBe(0);
});

it('forgets a plug-in that a call has loaded without naming it', () => {
  const cwd = folderWith({ 'small.yaml': SMALL, 'mine.mjs': 'export const pick = (servers) => servers[0];' });
  fivenines(['run', 'small.yaml', '--shard', '1/1', '--out', 'shard', '--plugin', 'mine.mjs'], { cwd });
  expect(fivenines(['merge', 'shard'], { cwd }).status).toBe(0);
  expect(fivenines(['list', 'balancers', '--json']).stdout).not.toContain('"mine"');
});
