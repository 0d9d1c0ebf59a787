/** `fivenines grade`, on a teacher's lab from the manual and on a shipped one. */

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import Papa from 'papaparse';
import { describe, expect, it } from 'vitest';
import { start, until } from './background.ts';
import { fivenines, folderWith, MAIN, PROJECT } from './fivenines.ts';

const [, LOCK_LAB] = /```js\n(\/\/ lock-lab\.js\n.*?)```/s.exec(
  readFileSync(join(PROJECT, 'docs/teaching.md'), 'utf8'),
) as string[];
const rule = (body: string): string => `export function mayGrant(server) {\n  ${body}\n}\n`;
const RIGHT = rule('return !server.taken;');
const WRONG = rule('return true;');

function project(files: Record<string, string>): string {
  const cwd = folderWith({ 'lock-lab.js': LOCK_LAB, 'package.json': '{"type": "module"}', ...files });
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(PROJECT, join(cwd, 'node_modules/fivenines'));
  return cwd;
}

const GRADE = ['grade', 'lock-lab.js', '--runs', '50'];
const grade = (cwd: string, ...words: string[]) => fivenines([...GRADE, ...words], { cwd });

/** For a rule that never returns, and for a lab that has changed since the warm process has imported it. */
const gradeInNewProcess = (cwd: string, ...words: string[]) =>
  spawnSync(process.execPath, [MAIN, ...GRADE, ...words], {
    cwd,
    encoding: 'utf8',
    env: { ...process.env, FIVENINES_PLUGIN_SECONDS: '1' },
  });

const verdicts = (cwd: string): Record<string, string>[] =>
  Papa.parse<Record<string, string>>(readFileSync(join(cwd, 'reports/grades/lock-lab/verdicts.csv'), 'utf8').trim(), {
    header: true,
  }).data;

const OUT = 'reports/grades/lock-lab';
const marks = (cwd: string): string[] => verdicts(cwd).map(({ name, verdict }) => `${name} ${verdict}`);
const written = (cwd: string, ending: string): string[] =>
  readdirSync(join(cwd, OUT))
    .filter((name) => name.endsWith(ending))
    .sort();
const read = (cwd: string, name: string): string => readFileSync(join(cwd, OUT, name), 'utf8');
/** A rule that tells when it runs. */
const audible = (name: string, text = RIGHT): string => `console.log('ran ${name}');\n${text}`;
const ran = (stderr: string): string[] => [...new Set(stderr.match(/(?<=ran )\w+/g))].sort();

describe('the table of a class', () => {
  it('survives a kill, and a late submission costs only its own runs', async () => {
    const slow = audible('c', rule('for (;;);'));
    const cwd = project({ 'class/a.js': audible('a'), 'class/b.js': audible('b', WRONG), 'class/c.js': slow });
    const killed = start('grade lock-lab.js class --runs 50 --jobs 1'.split(' '), cwd);
    await until(() => existsSync(join(cwd, OUT, 'grades.jsonl')) && /"broken".*\n/.test(read(cwd, 'grades.jsonl')));
    killed.process.kill('SIGKILL');
    await killed.ended;
    expect(ran(gradeInNewProcess(cwd, 'class').stderr)).toEqual(['c']);
    writeFileSync(join(cwd, 'class/d.js'), audible('d'));
    expect(ran(gradeInNewProcess(cwd, 'class').stderr)).toEqual(['d']);
    expect(marks(cwd)).toEqual(['a.js passed', 'b.js broken', 'c.js failed', 'd.js passed']);
    expect([written(cwd, '.csv'), written(cwd, '.html')]).toEqual([['verdicts.csv'], ['b.html']]);
  });

  it('reuses no verdict after a change of the file, the seed, the runs or the lab', () => {
    const cwd = project({ 'class/a.js': audible('a') });
    grade(cwd, 'class');
    writeFileSync(join(cwd, 'class/a.js'), audible('a', WRONG));
    for (const flags of [[], ['--seed', '2'], ['--runs', '60']])
      expect(ran(grade(cwd, 'class', ...flags).stderr)).toEqual(['a']);
    writeFileSync(join(cwd, 'lock-lab.js'), LOCK_LAB.replace('<= 1', '>= 0'));
    expect(gradeInNewProcess(cwd, 'class').status).toBe(0);
  });

  it('keeps its rows and names when one file is graded, and when its folder is renamed', () => {
    const cwd = project({ 'class/ada/mine.js': WRONG, 'class/bob/mine.js': WRONG, 'class/cy/notes.txt': '' });
    grade(cwd, 'class');
    for (const name of ['ada', 'cy']) {
      writeFileSync(join(cwd, `class/${name}/mine.js`), RIGHT);
      expect(grade(cwd, `./class/${name}/mine.js`).status).toBe(0);
    }
    const expected = [['ada passed', 'bob broken', 'cy passed'], ['bob.html']];
    expect([marks(cwd), written(cwd, '.html')]).toEqual(expected);
    renameSync(join(cwd, 'class'), join(cwd, 'autumn'));
    grade(cwd, 'autumn');
    expect([marks(cwd), written(cwd, '.html')]).toEqual(expected);
  });

  it.each([
    ['another seed', ['--seed', '2'], () => {}],
    ['no journal, as in 0.6.0', [], (cwd: string) => rmSync(join(cwd, OUT, 'grades.jsonl'))],
  ])('is kept as a copy if one file is graded with %s', (_, flags, prepare) => {
    const cwd = project({ 'class/a.js': RIGHT, 'class/b.js': WRONG });
    grade(cwd, 'class');
    const table = read(cwd, 'verdicts.csv');
    prepare(cwd);
    expect(grade(cwd, 'class/a.js', ...flags).stderr).toContain('verdicts-1.csv');
    expect([marks(cwd), read(cwd, 'verdicts-1.csv')]).toEqual([['a.js passed'], table]);
  });

  it('stays in place after a refused or interrupted call', async () => {
    const cwd = project({ 'class/a.js': audible('a') });
    grade(cwd, 'class');
    const table = read(cwd, 'verdicts.csv');
    expect(grade(cwd, 'clas').status).toBe(2);
    const endless = start('grade lock-lab.js class --runs 1000000000'.split(' '), cwd);
    await until(() => endless.said().includes('ran a'));
    endless.process.kill('SIGINT');
    expect((await endless.ended).status).toBe(130);
    expect([read(cwd, 'verdicts.csv'), written(cwd, '.csv')]).toEqual([
      table,
      ['verdicts.csv', 'verdicts.partial.csv'],
    ]);
  });

  it("has one row for each student of Moodle's second export", () => {
    const file = (folder: string, number: number) => `${folder}/Li_${number}_assignsubmission_file_/mine.js`;
    const cwd = project({ [file('old', 1)]: RIGHT, [file('new', 1)]: RIGHT, [file('new', 3)]: WRONG });
    grade(cwd, file('old', 1));
    expect(marks(cwd)).toEqual(['Li passed']);
    rmSync(join(cwd, 'old'), { recursive: true });
    grade(cwd, 'new');
    expect(marks(cwd)).toEqual(['Li (1) passed', 'Li (3) broken']);
  });

  it('gives each student a page, in any script and over several commands', () => {
    const names = ['Иван', '王伟', 'Jose A', 'jose-a', 'José A', 'अनु'];
    const cwd = project(Object.fromEntries(names.map((name) => [`${name}.js`, WRONG])));
    for (const name of names) grade(cwd, `${name}.js`);
    for (const [i, page] of ['Иван', '王伟', 'jose-a', 'jose-a-2', 'José-A', 'अनु'].entries())
      expect(read(cwd, `${page}.html`)).toContain(`a counterexample of ${names[i]}.js`);
  });
});

const MISSPELT = RIGHT.replace('mayGrant', 'maygrant');
const moodle = (folder: string, student: string): string => `${folder}/${student}_assignsubmission_file/mine.js`;
const column = (cwd: string, heading: string): string[] => verdicts(cwd).map((row) => row[heading]);

/** As a teacher does in a spreadsheet. `cells`: by row. */
function addColumn(cwd: string, heading: string, cells: readonly string[], delimiter = ','): void {
  const rows = verdicts(cwd).map((row, i) => ({ [heading]: cells[i], ...row }));
  writeFileSync(join(cwd, OUT, 'verdicts.csv'), `\ufeff${Papa.unparse(rows.reverse(), { delimiter })}`);
}

describe("a platform's download", () => {
  it("has a row for each student of Canvas's flat archive", () => {
    const cwd = project({
      'class/submissions/ada_11_501_mine.js': RIGHT,
      'class/submissions/ada_11_505_mine.test.js': '',
      'class/submissions/bob_LATE_12_502_mine-1.js': RIGHT,
      'class/submissions/cy_13_503_mine.js': MISSPELT,
      'class/submissions/di_14_504_mine.zip': '',
      'class/submissions/ed_15_506_mine.js': `import { free } from './free.js';\n${RIGHT}`,
      'class/submissions/ed_15_507_free.js': '',
    });
    expect(grade(cwd, 'class').status).toBe(1);
    expect(marks(cwd)).toEqual(['ada passed', 'bob passed', 'cy failed', 'di failed', 'ed failed']);
    expect(column(cwd, 'reason').slice(2).join('\n')).toMatch(/no function.*\n.*unpack the archive.*\n.*cannot import/);
  });

  it("replaces the rows of the first download, and keeps the teacher's column", () => {
    const cwd = project({
      [moodle('first', 'Ada_11')]: WRONG,
      [moodle('first', 'Bob_12')]: WRONG,
      [moodle('second', 'Ada_11')]: RIGHT,
    });
    grade(cwd, 'first');
    addColumn(cwd, 'points', ['-0,5', 'see "notes"\nof Monday'], ';');
    expect(grade(cwd, 'second').stderr).toContain('The verdict on Ada has changed from broken to passed: check');
    expect(marks(cwd)).toEqual(['Ada passed', 'Bob broken']);
    expect(column(cwd, 'points')).toEqual(['-0,5', 'see "notes"\nof Monday']);
    expect([written(cwd, '.csv'), written(cwd, '.html')]).toEqual([['verdicts.csv'], ['bob.html']]);
  });

  it('says how it has read plain names in a second folder', () => {
    const files = ['a/ada', 'a/bob', 'b/ada', 'b/bob', 'c/ada', 'c/cy'].map((name) => [`${name}.js`, RIGHT]);
    const cwd = project(Object.fromEntries(files));
    grade(cwd, 'a');
    expect(grade(cwd, 'b').stderr).toMatch(/verdicts-1\.csv.*takes b for a later download of a/s);
    expect(grade(cwd, 'c').stderr).toMatch(/cannot tell whether these belong to one student.*b.ada\.js, c.ada\.js/);
    expect(marks(cwd)).toHaveLength(4);
  });
});

describe('a table that a teacher has edited', () => {
  it.each([
    ['another verdict', (text: string) => text.replace('broken', 'passed'), 'changes 1 earlier row'],
    ['another row', (text: string) => `${text}cy,,absent\r\n`, 'changes 1 earlier row'],
    ['a code page', (text: string) => Buffer.from(text.replace('page', 'page,Prüfer'), 'latin1'), 'in UTF-8'],
  ])('is kept as a copy if it has %s', (_, edit, message) => {
    const cwd = project({ 'class/a.js': WRONG });
    grade(cwd, 'class');
    const edited = Buffer.from(edit(read(cwd, 'verdicts.csv')));
    writeFileSync(join(cwd, OUT, 'verdicts.csv'), edited);
    expect(grade(cwd, 'class').stderr).toContain(message);
    expect(readFileSync(join(cwd, OUT, 'verdicts-1.csv'))).toEqual(edited);
  });

  it('keeps an added column with another seed', () => {
    const cwd = project({ 'class/ada/mine.js': RIGHT, 'class/bob.js': RIGHT });
    grade(cwd, 'class');
    addColumn(cwd, 'points', ['1', '2']);
    grade(cwd, 'class', '--seed', '2');
    expect(column(cwd, 'points')).toEqual(['1', '2']);
  });
});

/** Version 0.7.0 wrote the stored files, with `--runs 50`: first for the folder `first`, then for `second`. */
describe('a table of version 0.7.0', () => {
  const FILES = {
    [moodle('first', 'Ada_11')]: MISSPELT,
    'first/bob/mine.js': WRONG,
    'first/cy_13_503_mine.js': RIGHT,
    'first/cy_13_504_mine.test.js': '',
    [moodle('second', 'Ada_11')]: RIGHT,
  };
  function upgraded(files: Record<string, string>): string {
    const stored = join(PROJECT, 'test/cli/graded-by-0.7.0');
    const cwd = project({ ...FILES, ...files });
    cpSync(join(stored, 'lock-lab.js'), join(cwd, 'lock-lab.js'));
    for (const name of ['grades.jsonl', 'verdicts.csv']) cpSync(join(stored, name), join(cwd, OUT, name));
    addColumn(cwd, 'points', ['', '2', '3', '', '1']);
    return cwd;
  }

  it('keeps all rows and pages when a late student joins', () => {
    const cwd = upgraded({ 'first/di/mine.js': RIGHT });
    const earlier = verdicts(cwd).reverse();
    grade(cwd, 'first/di/mine.js');
    const unnamed = (rows: Record<string, string>[]) => rows.map((row) => ({ ...row, name: '' }));
    expect(unnamed(verdicts(cwd).slice(0, -1))).toEqual(unnamed(earlier));
    expect(marks(cwd).at(-1)).toBe('di passed');
    expect([written(cwd, '.csv'), written(cwd, '.html')]).toEqual([['verdicts.csv'], ['bob.html']]);
  });

  it('gets one row for each student of a further download', () => {
    const cwd = upgraded({
      [moodle('third', 'Ada_11')]: RIGHT,
      'third/bob/mine.js': WRONG,
      'third/cy_13_503_mine.js': RIGHT,
    });
    const earlier = read(cwd, 'verdicts.csv');
    rmSync(join(cwd, 'first/bob'), { recursive: true });
    grade(cwd, 'third');
    const rows = verdicts(cwd).map(({ name, verdict, points }) => `${name} ${verdict} ${points}`);
    expect(rows.sort()).toEqual(['Ada passed 1', 'bob broken 2', 'cy passed 3']);
    expect(read(cwd, 'verdicts-1.csv')).toBe(earlier);
  });
});

describe('fivenines grade', () => {
  it('prints the counterexample of one file, and removes its page once the file passes', () => {
    const cwd = project({ 'mine.js': WRONG });
    const page = join('reports', 'grades', 'lock-lab', 'mine.html');
    const broken = grade(cwd, 'mine.js');
    expect(broken.stdout).toMatch(
      /^mine\.js: broken: one-holder is violated in 2 steps\.\n\n {3}1 {2}server gets acquire from client #0.*◆ This decision leads/,
    );
    expect(broken.stdout).toContain(`Step through it: ${page}`);
    expect([broken.status, existsSync(join(cwd, page))]).toEqual([1, true]);
    writeFileSync(join(cwd, 'mine.js'), RIGHT);
    const passed = grade(cwd, 'mine.js');
    expect(passed.stdout).toContain('passed: The search found no violation in 50 runs.');
    expect([passed.status, existsSync(join(cwd, page))]).toEqual([0, false]);
  });

  it('gives every student a row, whatever the others do', () => {
    const cwd = project({
      'class/=ada \u001b[31m.js': RIGHT,
      'class/bob/src/mine.ts': RIGHT.replace('(server)', '(server: { taken: boolean })'),
      'class/cat.js': rule('return false;'),
      'class/dan.js': rule('for (;;);'),
      'class/eve.js': `Array.prototype.filter = () => [];\n${WRONG}`,
      'class/fay.js': rule('return !server.Taken;'),
      'class/gus (1).js': rule('if (true) { return true;'),
      'class/hal.js': RIGHT.replace('export ', 'export async '),
      'class/ivy/notes.txt': '',
      'class/jon.js': rule('throw new Error("\\x1b[2J\\nred");'),
    });
    const { status, stdout, stderr } = gradeInNewProcess(cwd, 'class');
    expect(verdicts(cwd).map(({ name, verdict, reason }) => [name, verdict, reason])).toEqual([
      ["'=ada [31m.js", 'passed', expect.any(String)],
      ['bob', 'passed', expect.any(String)],
      ['cat.js', 'broken', expect.stringContaining('granted')],
      ['dan.js', 'failed', expect.stringContaining('did not return within 1 s')],
      ['eve.js', 'failed', expect.stringMatching(/eve\.js:1:\d+: TypeError/)],
      ['fay.js', 'failed', expect.stringMatching(/fay\.js:2:\d+: .*did you mean taken\?.*server = \{taken: false\}/)],
      ['gus (1).js', 'failed', expect.stringContaining('gus (1).js:3: SyntaxError: the file ends too early')],
      ['hal.js', 'failed', expect.stringContaining('returned a promise')],
      ['ivy', 'failed', expect.stringContaining('no solution')],
      ['jon.js', 'failed', expect.stringContaining('red')],
    ]);
    expect(stdout).toContain('2 of 10 passed');
    expect(stdout + stderr).not.toContain('\u001b');
    expect(status).toBe(1);
  });

  it('keeps the finished verdicts after Ctrl-C', async () => {
    const cwd = project({ 'class/a.js': WRONG, 'class/b.js': `console.log('begun');\n${RIGHT}` });
    const words = ['grade', 'lock-lab.js', 'class', '--runs', '1000000000', '--jobs', '1'];
    const child = spawn(process.execPath, [MAIN, ...words], { cwd });
    await once(child.stderr, 'data');
    child.kill('SIGINT');
    expect(await once(child, 'exit')).toEqual([130, null]);
    expect(verdicts(cwd).map(({ verdict }) => verdict)).toEqual(['broken', 'not judged']);
  });

  it.each([
    [['raft-vot', 'mine.js'], 'did you mean raft-vote?'],
    [['absent.js', 'mine.js'], 'absent.js'],
    [['mine.js', 'mine.js'], 'mine.js: this is no protocol lab'],
    [['lock-lab.js', 'absent.js'], 'cannot read absent.js'],
    [['lock-lab.js', 'empty'], 'empty has no .js or .ts file'],
    [['lock-lab.js'], 'grade needs a lab and a file or a folder'],
    [['lock-lab.js', 'mine.js', '--runs', '0'], '--runs'],
  ])('refuses %j', (words, message) => {
    const cwd = project({ 'mine.js': RIGHT, 'empty/.keep': '' });
    const { status, stderr } = fivenines(['grade', ...words], { cwd });
    expect(stderr).toContain(message);
    expect(status).toBe(2);
  });

  it("writes the page of a teacher's lab", () => {
    const cwd = project({});
    expect(fivenines(['play', 'lock-lab.js'], { cwd, fresh: true })).toMatchObject({ status: 0, stderr: '' });
    expect(readFileSync(join(cwd, 'reports/play/lock-lab/index.html'), 'utf8')).toContain('When may the server grant');
  });
});
