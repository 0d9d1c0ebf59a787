import { symlinkSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { expect, it } from 'vitest';
import { findSolutions } from '../../../src/host/files/find-solutions.ts';
import { folderWith } from '../../cli/fivenines.ts';

/** A file whose name has `mine` is a solution. */
const folderOf = (paths: readonly string[]): string =>
  folderWith(Object.fromEntries(paths.map((path) => [path, path.includes('mine') ? 'solution' : ''])));

function found(folder: string, warnings: string[] = []): string[] {
  const solutions = findSolutions(
    folder,
    (text) => text === 'solution',
    (text) => warnings.push(text),
  );
  return solutions.map(
    ({ name, path, fault }) => `${name}: ${fault ? 'none' : relative(folder, path).replaceAll(sep, '/')}`,
  );
}

const moodle = (name: string, id: number, way = 'file'): string => `${name}_${id}_assignsubmission_${way}_`;

it.each([
  [
    ['ada.js', 'bob/a/b/mine.js', 'bob/helper.js', 'bob/mine.test.js', 'bob/node_modules/x/mine.js'],
    ['ada.js: ada.js', 'bob: bob/a/b/mine.js'],
  ],
  [['__MACOSX/bob/mine.js', 'bob/._mine.js', 'bob/mine.js'], ['bob: bob/mine.js']],
  [
    ['ada/essay.pdf', 'bob/attempt.js', 'cy/mine.js', 'cy/mine2.js'],
    ['ada: none', 'bob: bob/attempt.js', 'cy/mine.js: cy/mine.js', 'cy/mine2.js: cy/mine2.js'],
  ],
  [
    ['export/ada/mine.js', 'export/bob/mine.js', 'export/cy/essay.pdf'],
    ['ada: export/ada/mine.js', 'bob: export/bob/mine.js', 'cy: none'],
  ],
  [
    [`${moodle('Dora Lee', 1)}/mine.js`, `${moodle('Dora Lee', 1, 'onlinetext')}/a.html`, `${moodle('Emil', 2)}/a.zip`],
    [`Dora Lee: ${moodle('Dora Lee', 1)}/mine.js`, 'Emil: none'],
  ],
  [
    [`a/${moodle('Li', 1)}/x.pdf`, `a/${moodle('Li', 2)}/x.pdf`, `b/${moodle('Wu', 3)}/x.pdf`, 'Wu/x.pdf'],
    ['Wu: none', 'Li (1): none', 'Li (2): none', 'Wu (2): none'],
  ],
])('finds the students of %j', (paths, expected) => {
  expect(found(folderOf(paths))).toEqual(expected);
});

it('warns of what may be the work of a student, and has no entry', () => {
  const warnings: string[] = [];
  found(folderOf(['ada.zip', 'bob/mine.js', 'group/cy/mine.js', 'group/di/mine.js', 'group/ed/a.pdf']), warnings);
  expect(warnings.join('\n')).toMatch(/ada\.zip\n.*2 solutions in .*group.*\n.*no solution in .*ed$/);
});

it.skipIf(process.platform === 'win32')('follows no link in a circle, or to another student', () => {
  const folder = folderOf(['ada/mine.js', 'bob/mine.js']);
  for (const [link, target] of Object.entries({ 'ada/up': '..', 'ada/b': '../../bob', all: '.', 'self.js': 'self.js' }))
    symlinkSync(target, join(folder, link));
  expect(found(folder)).toEqual(['ada: ada/mine.js', 'bob: bob/mine.js']);
});
