/** `.ci/run` on a machine whose programs are shell scripts. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { PROJECT, temporaryFolder } from './cli/fivenines.ts';

const NEEDED = ['chromium', 'redis-server', 'go', 'script'];
const TOOLS = ['bash', 'dirname', 'mktemp', 'rm', 'tee', 'sed', 'grep', 'awk', 'sort'];
const COMMANDS = { quick: 'test', system: 'run --silent test:system', site: 'run test:site' };

/**
 * The machine has `programs`, an npm whose tests pass unless their command is `failing`, and an apt-get that fails.
 * The script's clock starts at `seconds`.
 */
function runCi(programs: readonly string[], failing = 'none', seconds = 0) {
  const bin = join(temporaryFolder(), 'bin');
  mkdirSync(bin);
  const paths = spawnSync('bash', ['-c', `command -v ${TOOLS.join(' ')}`], { encoding: 'utf8' }).stdout;
  for (const path of paths.trim().split('\n')) symlinkSync(path, join(bin, basename(path)));
  const write = (name: string, body: string) => writeFileSync(join(bin, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
  write(
    'npm',
    `case "$*" in
    '${failing}') echo "Tests  1 failed (1)"; exit 1;;
    test) echo "Tests  3 passed (3)";;
    '${COMMANDS.system}')
      for n in 3 12 1 2 4 5 6 7 8 9 10 11; do echo " ✓ |together| test/$n.test.ts (2 tests | 1 skipped) $((n * 1000))ms"; done
      echo "Tests  4 passed (4)";;
  esac`,
  );
  write('apt-get', 'exit 100');
  for (const program of programs) write(program, '');
  return spawnSync(join(bin, 'bash'), [join(PROJECT, '.ci/run')], {
    env: { PATH: bin, SECONDS: String(seconds) },
    encoding: 'utf8',
  });
}

describe.runIf(process.platform === 'linux')('.ci/run', () => {
  it('passes with a browser, Redis, Go and script', () => {
    expect(runCi(NEEDED)).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/^8 passed, 0 failed, 0 skipped/m),
    });
  });

  it('prints its ten slowest files before its last line', () => {
    const lines = runCi(NEEDED).stdout.trimEnd().split(/\n */);
    expect(lines.slice(-12, -1)).toEqual([
      expect.stringMatching(/^The slowest test files/),
      ...[12, 11, 10, 9, 8, 7, 6, 5, 4, 3].map((n) => `${n} s  test/${n}.test.ts`),
    ]);
  });

  it.each([
    ['quick', '5 passed, 1 failed'],
    ['system', '4 passed, 1 failed'],
    ['site', '7 passed, 1 failed'],
  ] as const)('fails if the %s tests fail, and still runs the others', (part, total) => {
    expect(runCi(NEEDED, COMMANDS[part])).toMatchObject({ status: 1, stdout: expect.stringContaining(`\n${total}`) });
  });

  it('runs the same tests on a slow machine', () => {
    expect(runCi(NEEDED, 'none', 100_000).stdout).toContain('\n8 passed, 0 failed, 0 skipped\n');
  });

  it.each(NEEDED)('fails if it lacks %s and cannot install it', (lacking) => {
    expect(runCi(NEEDED.filter((program) => program !== lacking))).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('could not be installed'),
    });
  });
});
