/**
 * `fivenines go test`, and the commands of its guide.
 *
 * @overBudget Every call starts the Go toolchain several times, and a process for each run.
 */
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { BUILD_TIMEOUT_MS, hasGo } from '../programs/go/has-go.ts';
import { fivenines, folderWith, PROJECT, temporaryFolder } from './fivenines.ts';

const LAB = join(PROJECT, 'test/runners/go-test/lab');
const EXAMPLE = 'examples/go-election';
const GUIDE = readFileSync(join(PROJECT, 'docs/guides/go-test.md'), 'utf8');

const call = (command: string, cwd: string) =>
  fivenines([...command.replaceAll("'", '').split(' '), '--jobs', '1'], { cwd });
const goTest = (flags: string, cwd = temporaryFolder()) => call(`go test ${LAB} ${flags}`, cwd);
const blocksOfGuide = (language: string): string[] =>
  [...GUIDE.matchAll(new RegExp(`\`\`\`${language}\n([^\`]*)\`\`\``, 'g'))].map(([, text]) => text);
/** Which seeds fail depends on the release of Go. */
const withoutSeeds = (text: string): string => text.replace(/failed: .*/, '').replace(/\d+/g, 'N');

describe.skipIf(!hasGo)('go test (needs go)', { timeout: BUILD_TIMEOUT_MS }, () => {
  it('finds the bug of its guide, replays it with a further log line, and passes the correction', () => {
    const cwd = temporaryFolder();
    const source = join(cwd, EXAMPLE, 'election.go');
    const edit = (from: string, to: string) => writeFileSync(source, readFileSync(source, 'utf8').replace(from, to));
    cpSync(join(PROJECT, EXAMPLE), join(cwd, EXAMPLE), { recursive: true });
    const [, search] = /^npx fivenines (.*)/.exec(blocksOfGuide('bash')[0]) as RegExpExecArray;
    const found = call(search, cwd);
    expect([found.status, withoutSeeds(found.stdout)]).toEqual([1, withoutSeeds(blocksOfGuide('console')[0])]);

    const [, replay, file] = /Replay: npx fivenines (.*)\nOutput: (.*)/.exec(found.stdout) as RegExpExecArray;
    edit('"math/rand"', '"log"; $&');
    edit('return true', 'log.Printf("votes in term %d", term); $&');
    const replayed = call(`${replay} -v`, cwd);
    expect([replayed.status, replayed.stdout]).toEqual([1, expect.stringContaining('votes in term')]);
    expect(replayed.stdout.replace(/.*votes in term.*\n/g, '')).toContain(readFileSync(join(cwd, file), 'utf8'));

    cpSync(join(PROJECT, EXAMPLE), join(cwd, EXAMPLE), { recursive: true });
    const lines = blocksOfGuide('diff')[0].split(/(?<=\n)/);
    const [before, after] = ['+', '-'].map((other) =>
      lines.flatMap((line) => (line[0] === other ? [] : line.slice(1))).join(''),
    );
    edit(before, after);
    expect(call(`${search} -run OneLeader`, cwd).status).toBe(0);
  });

  it.each([
    ['-run Long|Cases -skip Cases -short', 3, /2 seeds skipped/],
    ['-run Subprocess|Long -timeout=1h', 2, /TestSubprocess +cannot be simulated\nok +TestLong +2 seeds passed/],
    ['-run Cases -failfast', 1, /1 of 1 seed failed/],
  ])('ends %s with exit code %i', (flags, code, text) => {
    const { status, stdout } = goTest(`${flags} --seeds 2`);
    expect([status, stdout]).toEqual([code, expect.stringMatching(text)]);
  });

  it('gives the same result when it is resumed and when it is merged from shards', () => {
    const [cwd, flags] = [temporaryFolder(), '-run DoubleVote --seeds 30'];
    goTest('-run DoubleVote --seeds 20', cwd);
    const resumed = goTest(`${flags} --resume --json`, cwd);
    expect(readFileSync(join(cwd, 'reports/go-test/runs.jsonl'), 'utf8').match(/"seed"/g)).toHaveLength(30);
    for (const shard of [1, 2]) goTest(`${flags} --shard ${shard}/2`, cwd);
    const shards = ['reports/go-test-1-of-2', 'reports/go-test-2-of-2'];
    const merged = fivenines(['merge', ...shards, '--json'], { cwd, fresh: true });
    expect([resumed.status, merged.status, merged.stdout]).toEqual([1, 1, resumed.stdout]);
    expect(JSON.parse(merged.stdout).tests[0].firstFailure.output).toContain('2 votes in one term');
  });

  it('names leaked goroutines with a replay command, also when resumed, and fails only with --fail-on-leak', () => {
    const [cwd, flags] = [temporaryFolder(), '-run LeakLateResult --seeds 2'];
    const noted = goTest(flags, cwd);
    expect([noted.status, noted.stdout]).toEqual([
      0,
      expect.stringMatching(
        /\[chan send\]:\n +at lab\.TestLeakLateResult.*leaks_test\.go:\d+[\s\S]*--seed 1\n\nleak +TestLeakLateResult/,
      ),
    ]);
    expect(goTest(`${flags} --resume`, cwd).stdout).toBe(noted.stdout);
    const failed = goTest(`${flags} --fail-on-leak`, cwd);
    expect([failed.status, failed.stdout]).toEqual([
      1,
      expect.stringMatching(/chan send[\s\S]*--fail-on-leak --seed 1/),
    ]);
  });

  it('passes -v and the words behind -args to the tests, and repeats them at the end of the replay command', () => {
    const words = ['-args', '-greeting', '"a b"', '--', '-', '--help'];
    const run = (...flags: string[]) =>
      fivenines(['go', 'test', LAB, '--seed', '1', '--jobs', '1', ...flags, ...words], { cwd: temporaryFolder() })
        .stdout;
    expect(run('-run', 'TestFlags', '-v')).toMatch(
      /flags true "\\"a b\\"" \["-" "--help"\][\s\S]*--seed 1 -args -greeting '"a b"' -- - --help\n/,
    );
    expect(run('-run', 'FailsWithFlags')).toContain('flags false');
  });

  it('keeps the files of a failed test with --keep-files', () => {
    const cwd = temporaryFolder();
    expect(goTest('-run Evidence --seeds 2', cwd).stdout).toContain('the test wrote 1 file; add --keep-files');
    expect(readdirSync(join(cwd, 'reports/go-test')).filter((name) => name.endsWith('-files'))).toEqual([]);
    const [, file] = /Files: +(.*)/.exec(goTest('-run Evidence --seeds 2 --keep-files', cwd).stdout) as RegExpExecArray;
    const notes = join(cwd, `${file}.notes`);
    writeFileSync(notes, 'mine');
    expect(goTest('-run Evidence --seeds 2 --keep-files', cwd).status).toBe(1);
    const log = file.replace(/-files.*/, '.log');
    writeFileSync(join(cwd, log), 'mine');
    expect(goTest('-run Evidence --seeds 2', cwd)).toMatchObject({ status: 2, stderr: expect.stringContaining(log) });
    expect([notes, join(cwd, log)].map((path) => readFileSync(path, 'utf8'))).toEqual(['mine', 'mine']);
    expect(readFileSync(join(cwd, file), 'utf8')).toBe('<p>evidence');
  });

  it('builds the files for Linux, and is inconclusive if one with a selected test does not compile', () => {
    const test = (name: string, body: string) =>
      `package mine\nimport "testing"\nfunc Test${name}(t *testing.T) { ${body} }\n`;
    const cwd = folderWith({
      'go.mod': 'module mine\n',
      'system_linux.go': 'package mine\nconst system = "linux"\n',
      'system_other.go': '//go:build !linux\n\npackage mine\nconst system = "other"\n',
      'a_test.go': `//go:build unix\n\n${test('Unix', 't.Log(system)')}`,
      'b_linux_test.go': `${test('Mmap', '_ = syscall.Mmap').replace('\n', '; import "syscall"\n')}`,
      'c_windows_test.go': test('Windows', 't.Fail()'),
    });
    const all = call('go test --seeds 1 -v', cwd);
    expect([all.status, all.stdout]).toEqual([
      3,
      expect.stringMatching(
        / a_test\.go:5: linux[\s\S]*b_linux_test\.go:3.*Mmap[\s\S]*\nok +TestUnix.*\n\? +TestMmap +not built.*\n\n.*\nInconclusive/,
      ),
    ]);
    const selected = call('go test --seeds 1 -run Unix', cwd);
    expect([selected.status, selected.stdout]).toEqual([
      0,
      expect.stringContaining('b_linux_test.go is built on Linux'),
    ]);
  });

  it('shows a compile error as Go prints it', () => {
    const cwd = folderWith({ 'go.mod': 'module mine\n', 'a_test.go': 'package mine\nvar _ = missing\n' });
    const { status, stderr } = fivenines(['go', 'test'], { cwd });
    expect([status, stderr]).toEqual([2, expect.stringMatching(/\n\.\/a_test\.go:2:9: undefined: missing\n$/)]);
  });

  it.each([
    ['-race', /race detector needs threads/],
    ['-run Nothing', /no test matches -run Nothing/],
    ['-skip Cases/bad', /only whole tests/],
    ['-timeout 5', /-timeout takes a duration/],
    ['-bench .', /unknown option/],
  ])('refuses %s', (flags, message) => {
    expect(goTest(flags)).toMatchObject({ status: 2, stderr: expect.stringMatching(message) });
  });
});
