/** Generates the downloads of a class from its list of students, and expects the table to recover that list. */
import { cpSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { ClassTable, type TableUpdate } from '../../../../src/host/campaigns/grade/class-table.ts';
import { findHandIns, type HandIn } from '../../../../src/host/files/find-solutions.ts';
import { withDistinctNames } from '../../../../src/host/files/hand-ins/student.ts';
import { folderWith } from '../../../cli/fivenines.ts';
import { breadth } from '../../../full.ts';

interface Upload {
  /** The student's position in the class. */
  readonly index: number;
  readonly name: string;
  readonly isLate: boolean;
  /** 0 or 1. */
  readonly download: number;
  /** Unique, and higher in the later download. */
  readonly number: number;
  readonly ownName: string;
}

const late = ({ isLate }: Upload): string => (isLate ? 'LATE_' : '');

const LAYOUTS: Record<string, (upload: Upload) => string> = {
  canvas: (u) => `${u.name.toLowerCase().replace(/\s/g, '')}_${late(u)}${4700 + u.index}_${u.number}_${u.ownName}`,
  'anonymous canvas': (u) => `${late(u)}anon_x7Kp${u.index}_${u.number}_${u.ownName}`,
  moodle: (u) => `${u.name}_${u.index}_assignsubmission_file${u.download ? '_' : ''}/${u.ownName}`,
  'flat moodle': (u) => `${u.name}_${u.index}_assignsubmission_file_${u.ownName}`,
  blackboard: (u) => `Lab_1_${u.name}${u.index}_attempt_2026-10-0${1 + u.download}-10-52-33_${u.ownName}`,
  folders: (u) => `${u.name}-${u.index}/${u.isLate ? 'src/' : ''}${u.ownName}`,
  files: (u) => `${u.name}-${u.index}${u.ownName.replace(/^[^.]*/, '')}`,
};

const work = fc.record({
  isLate: fc.boolean(),
  ownNames: fc.subarray(['mine.js', 'mine.test.js', 'my_2024_100_mine.ts', 'helper.mjs', 'all.zip', 'essay.pdf'], {
    minLength: 1,
    maxLength: 3,
  }),
});

const student = fc.record({
  name: fc.constantFrom('Li', 'Ada Lovelace', 'van_der_Berg', 'team_2', 'r2d2', 'Test Student', 'Zoë', '王伟', '=x'),
  works: fc.tuple(work, work),
});

const course = fc.record({
  layout: fc.constantFrom(...Object.keys(LAYOUTS)),
  students: fc.array(student, { minLength: 2, maxLength: 5 }),
  enclosing: fc.constantFrom('', 'submissions', 'Lab 1/all'),
  second: fc.constantFrom('none', 'over', 'beside', 'in one command'),
});

type Course = typeof course extends fc.Arbitrary<infer Value> ? Value : never;

/** By path: the index of its student. The second download has its names in another Unicode form. */
function downloadOf({ layout, students, enclosing }: Course, download: number, folder: string): [string, number][] {
  const isPlain = layout === 'folders' || layout === 'files';
  return students.flatMap(({ name: written, works }, index) => {
    const name = written.normalize(download === 0 ? 'NFC' : 'NFD');
    const { isLate, ownNames } = works[download];
    // Plain names show a class only by having two solutions.
    const all = isPlain && index < 2 ? [...new Set(['mine.js', ...ownNames])] : ownNames;
    return all.map((ownName, i): [string, number] => {
      const number = 90_000 + 1000 * download + 10 * index + i;
      return [join(folder, enclosing, LAYOUTS[layout]({ index, name, isLate, download, number, ownName })), index];
    });
  });
}

/** Each call starts from the stored updates, as a command does. */
function grade(updates: TableUpdate[], paths: readonly string[]): { handIns: HandIn[]; table: ClassTable } {
  const table = new ClassTable(updates, () => true);
  const handIns = findHandIns(paths, { isSolution: (text) => text.startsWith('solution'), classes: [...table.given] });
  updates.push(
    table.update(
      paths,
      handIns.map((each) => ({ ...each, settings: '' })),
    ),
  );
  return { handIns, table };
}

const textOf = (path: string, index: number): string => `${/mine|-\d\.js$/.test(path) ? 'solution' : 'other'} ${index}`;

it('gives every handed-in file to exactly one row, which is the only row of its student', () => {
  const property = fc.property(course, (drawn) => {
    const { second, students } = drawn;
    const folders = second === 'none' ? ['a'] : ['a', second === 'over' ? 'a' : 'b'];
    const owners = new Map(folders.flatMap((folder, download) => downloadOf(drawn, download, folder)));
    const litter = { 'a/.DS_Store': '', 'a/__MACOSX/x/._mine.js': 'solution', 'a/notes.txt': '' };
    const root = folderWith({
      ...litter,
      ...Object.fromEntries([...owners].map(([path, i]) => [path, textOf(path, i)])),
    });
    const ownerAt = new Map([...owners].map(([path, index]) => [resolve(root, path), index]));
    const updates: TableUpdate[] = [];
    for (const command of second === 'in one command' ? [folders] : folders.map((folder) => [folder])) {
      const paths = command.map((folder) => join(root, folder));
      const { handIns, table } = grade(updates, paths);
      const filesByRow = handIns.map(({ entries }) =>
        entries.flatMap(({ files }) => files.map(({ path }) => path)).sort(),
      );
      const handedIn = [...ownerAt.keys()].filter((path) => paths.some((folder) => path.startsWith(folder))).sort();
      const filesByStudent = students.map((_, index) => handedIn.filter((path) => ownerAt.get(path) === index));
      expect(filesByRow.sort()).toEqual(filesByStudent.sort());
      expect(table.rows.map(({ path }) => path).sort()).toEqual(handIns.map(({ path }) => path).sort());
      expect(new Set(withDistinctNames(table.rows).map(({ name }) => name)).size).toBe(students.length);
      expect(new Set(table.rows.map(({ page }) => page.toLowerCase())).size).toBe(students.length);
    }
    // A file that is given by itself takes the row of its student, unless a plain folder has another solution.
    const last = [...ownerAt.keys()].at(-1) as string;
    if (drawn.layout !== 'folders') expect(grade(updates, [last]).table.rows).toHaveLength(students.length);
  });
  fc.assert(property, { seed: 1, numRuns: breadth({ ci: 50, full: 500 }) });
});

const plain = (folder: string, ...names: string[]): string[] => names.map((name) => `${folder}/${name}/mine.js`);

it.each([
  ['two sections with one namesake', [...plain('a', 'ada', 'bob', 'cy'), ...plain('b', 'ada', 'di', 'ed')], 6],
  ["two students' own folders", ['a/mine.js', 'b/mine.js'], 2],
  ["two students' repositories", [...plain('a', 'src'), ...plain('b', 'src')], 2],
  ['a class and one late student of it', [...plain('a', 'ada', 'bob'), ...plain('b', 'ada')], 2],
  ['an anonymous and a named download', ['a/anon_x7Kp2_501_mine.js', 'b/ada_11_501_mine.js'], 1],
  [
    'Moodle before and after it shows the names',
    ['a/Participant_7', 'b/Li_7'].map((each) => `${each}_assignsubmission_file/mine.js`),
    1,
  ],
])('counts the students of %s, in one command and in two', (_, paths, students) => {
  const root = folderWith(Object.fromEntries(paths.map((path) => [path, 'solution'])));
  const [a, b] = [join(root, 'a'), join(root, 'b')];
  const updates: TableUpdate[] = [];
  grade(updates, [a]);
  expect([grade(updates, [b]), grade([], [a, b])].map(({ table }) => table.rows.length)).toEqual([students, students]);
});

it("keeps the row of a student whose folder is given, alone or beside the class's", () => {
  const root = folderWith({ 'ada/mine.js': 'solution', 'ada/mine.test.js': '', 'bob/mine.js': 'solution' });
  const updates: TableUpdate[] = [];
  for (const paths of [[root, join(root, 'ada')], [join(root, 'ada')], [join(root, 'ada/mine.js')]])
    expect(grade(updates, paths).table.rows.map(({ name }) => name)).toEqual(['ada', 'bob']);
});

it.each([[['late']], [['late/yan.js', 'late/zoe.js']]])(
  'takes no student for the new folder in a class: %j',
  (paths) => {
    const root = folderWith({ 'ada.js': 'solution', 'bob.js': 'solution' });
    const updates: TableUpdate[] = [];
    grade(updates, [root]);
    cpSync(folderWith({ 'yan.js': 'misspelt', 'zoe.js': 'solution' }), join(root, 'late'), { recursive: true });
    const tables = paths.map((path) => grade(updates, [join(root, path)]).table);
    expect(tables.at(-1)?.rows.map(({ path }) => basename(path))).toEqual(['ada.js', 'bob.js', 'yan.js', 'zoe.js']);
  },
);
