/** `fivenines grade`, on a teacher's lab from the manual and on a shipped one. */

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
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

const grade = (cwd: string, ...words: string[]) =>
  spawnSync(process.execPath, [MAIN, 'grade', 'lock-lab.js', '--runs', '50', ...words], {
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
    expect(ran(grade(cwd, 'class').stderr)).toEqual(['c']);
    writeFileSync(join(cwd, 'class/d.js'), audible('d'));
    expect(ran(grade(cwd, 'class').stderr)).toEqual(['d']);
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
    expect(grade(cwd, 'class').status).toBe(0);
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
    const { status, stdout, stderr } = grade(cwd, 'class');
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
    const { status, stderr } = fivenines(['grade', ...words], { cwd, fresh: true });
    expect(stderr).toContain(message);
    expect(status).toBe(2);
  });

  it("writes the page of a teacher's lab", () => {
    const cwd = project({});
    expect(fivenines(['play', 'lock-lab.js'], { cwd, fresh: true })).toMatchObject({ status: 0, stderr: '' });
    expect(readFileSync(join(cwd, 'reports/play/lock-lab/index.html'), 'utf8')).toContain('When may the server grant');
  });
});
