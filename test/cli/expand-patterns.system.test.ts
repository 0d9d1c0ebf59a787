import { join } from 'node:path';
import { expect, it } from 'vitest';
import { expandPattern } from '../../src/cli/expand-patterns.ts';
import { fivenines, folderWith, SMALL } from './fivenines.ts';

const cwd = folderWith({
  'b.yaml': SMALL,
  'a.yaml': SMALL,
  'x (1)/c[1].yaml': SMALL,
  'x (1)/c1.yaml': SMALL,
  'y/*.yaml': '',
  'y/d.yaml': '',
});

it.each([
  ['*.yaml', ['a.yaml', 'b.yaml']],
  ['x (1)/c?.yaml', ['x (1)/c1.yaml']],
  ['x*/c[1].*', ['x (1)/c[1].yaml']],
  ['x*', ['x (1)']],
  ['**/d.yaml', ['y/d.yaml']],
  ['y/*.yaml', ['y/*.yaml']],
  ['nowhere/*.yaml', ['nowhere/*.yaml']],
])('expands %s', (pattern, paths) => {
  expect(expandPattern(join(cwd, pattern))).toEqual(paths.map((path) => join(cwd, path)));
});

it('reads a backslash as the separator of Windows', () => {
  expect(expandPattern(`${cwd}\\x (1)\\c?.yaml`, '\\')).toEqual([`${cwd}/x (1)/c1.yaml`]);
});

it('expands the paths of commands, and no other argument', () => {
  const { stdout } = fivenines(['run', '*.yaml', '--set', 'name=a*', '--json', '--no-report'], { cwd });
  expect(JSON.parse(stdout)).toMatchObject([{ scenario: { name: 'a*' } }, { scenario: { name: 'a*' } }]);
  for (const shard of ['1/2', '2/2']) fivenines(['run', 'a.yaml', '--shard', shard, '--no-page'], { cwd });
  expect(JSON.parse(fivenines(['merge', 'reports/a-*-of-2', '--json'], { cwd }).stdout).runs).toHaveLength(3);
});

it.each([
  ['hunt', '*.yaml', '*.yaml matches 2 paths, and hunt takes one'],
  ['compare', '*.yaml', 'compare takes one scenario'],
  ['validate', '*.yml', '*.yml: no such file'],
])('refuses %s %s', (command, pattern, message) => {
  expect(fivenines([command, pattern], { cwd })).toMatchObject({ status: 2, stderr: expect.stringContaining(message) });
});
