/**
 * Go programs. The tests are in one file, so that the standard library is compiled once.
 *
 * @overBudget Each program is built by the Go toolchain.
 */
import { execFileSync } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { buildGo } from '../../../src/programs/go/build-go.ts';
import { findToolchain } from '../../../src/programs/go/toolchain.ts';
import type { Executable } from '../../../src/programs/guest-process.ts';
import { loadExecutable } from '../../../src/programs/load-executable.ts';
import { fivenines, PROJECT, temporaryFolder } from '../../cli/fivenines.ts';
import { inFolder, type StartOptions, startProgram } from '../simulate.ts';
import { BUILD_TIMEOUT_MS, hasGo } from './has-go.ts';

const GUEST = join(import.meta.dirname, 'guest');
const BROADCAST = join(PROJECT, 'examples/maelstrom/go-broadcast');
const MODULE = { 'go.mod': 'module mine\n\ngo 1.19\n' };

const maelstrom = (words: string[], cwd?: string) => fivenines(['maelstrom', 'test', '--jobs', '1', ...words], { cwd });
const load = (files: Record<string, string>, name = '') =>
  inFolder(files, (folder) => loadExecutable(join(folder, name), 'stdio'));

afterEach(() => void vi.unstubAllEnvs());

describe.skipIf(!hasGo)('a Go program (needs go)', { timeout: BUILD_TIMEOUT_MS }, () => {
  let guest: Executable;
  beforeAll(async () => {
    guest = await loadExecutable(GUEST, 'network');
  }, BUILD_TIMEOUT_MS);

  function run(mode: string, options: StartOptions = {}) {
    const { instances, runFor } = startProgram(guest, { args: [mode], ...options });
    runFor(10);
    return { ...instances[0], end: instances[0].ends[0] };
  }

  it.skipIf(process.platform !== 'linux')('sees files, TCP and UDP as on a real machine', () => {
    const cwd = temporaryFolder();
    execFileSync('go', ['build', '-buildvcs=false', '-o', cwd, '.'], { cwd: GUEST });
    const real = execFileSync(join(cwd, 'guest'), ['portable'], { cwd, encoding: 'utf8' });
    expect(run('portable')).toMatchObject({ stdout: real, end: { reason: 'exit', code: 0 } });
  });

  it('draws map order, select, random bytes, the clock and the order of goroutines by the seed', () => {
    const [one, again, other] = [1, 1, 2].map((seed) => run('chance', { seed }).stdout.split('\n'));
    expect(again).toEqual(one);
    expect(one.map((line, index) => line !== other[index])).toEqual([true, true, true, true, true]);
  });

  it('keeps only synced data in a crash', () => {
    const { instances, cluster, runFor } = startProgram(guest, { args: ['durable'] });
    runFor(1);
    cluster.crash(0);
    cluster.restart(0);
    runFor(1);
    expect(instances[0].stdout.trim().split('\n').sort()).toEqual(['synced', 'synchronous']);
  });

  it('reaches another node by its name, except while that is down', () => {
    const { instances, cluster, runFor } = startProgram(guest, { args: ['peers'], nodes: 2 });
    runFor(1.5);
    cluster.pause(0);
    runFor(1.2);
    cluster.resume(0);
    runFor(0.8);
    expect(instances[1].stdout.trim().split('\n')).toEqual([
      'lookup nowhere: no such host',
      'n1 ok',
      '  i/o timeout true',
      'n1 ok',
    ]);
  });

  it.each([
    [
      'panic',
      'uncaught-exception',
      /^panic: assignment to entry in nil map\n {4}at main\.\(\*account\)\.deposit \(guest\/main\.go:\d+\)\n.*at go in main\./s,
    ],
    ['fatal', 'exit', /^the process exited with code 1, after printing: 2025\/01\/01 00:00:00 no quorum$/],
    ['deadlock', 'uncaught-exception', /^fatal error: all goroutines are asleep - deadlock!\n.*guest\/main\.go:\d+/],
    ['loop', 'endless-loop', /busy waiting.*\n {4}at main\.spin \(guest\/main\.go:\d+\)/s],
    ['retry', 'endless-loop', /either\n {4}at main\.retryForever \(guest\/schedules\.go:\d+\)/],
    ['branches', 'endless-loop', /\n {4}at main\.fibonacci \(guest\/main\.go:\d+\)/],
    ['symlink', 'unsupported-module', /^a link between files is not simulated/],
    ['unix', 'unsupported-module', /^the network unix is not simulated/],
  ])('ends in the mode %s with %s, and the same each time', (mode, reason, detail) => {
    const [first, second] = [1, 2].map(() => run(mode, { limits: { steps: 5_000_000 } }).end);
    expect(first).toMatchObject({ reason, detail: expect.stringMatching(detail) });
    expect(second).toEqual(first);
  });

  it.each(['poll', 'yield', 'ping-pong'])('lets time pass while goroutines are busy in the mode %s', (mode) => {
    expect(run(mode).end).toMatchObject({ reason: 'exit', code: 0 });
  });

  it('loses an update with some seeds if a lock is released too early', () => {
    const totals = Array.from({ length: 20 }, (_, seed) => run('window', { seed }).stdout);
    expect(totals).toContain('9\n');
    expect(new Set(totals).size).toBeGreaterThan(1);
  });

  it('names a recursion that overflows the stack', () => {
    expect(run('recursion').end.detail).toMatch(/^stack overflow.*\n {4}at main\.fibonacci$/);
  });

  it('refuses arguments that do not fit', () => {
    expect(run('x'.repeat(9000)).end).toMatchObject({
      reason: 'unsupported-module',
      detail: expect.stringContaining('8 KiB'),
    });
  });

  describe('as a Maelstrom node', () => {
    const flags = '-w broadcast --node-count 3 --time-limit 2 --rate 5 --nemesis partition'.split(' ');

    it('gives the same results from its folder, from its module, and in other threads', async () => {
      const module = join(temporaryFolder(), 'node.wasm');
      writeFileSync(module, await buildGo(BROADCAST, await findToolchain(BROADCAST, BROADCAST), 'stdio'));
      const words = [...flags, '--test-count', '2', '--json'];
      const built = maelstrom([...words, '--bin', BROADCAST]);
      expect(JSON.parse(built.stdout)).toMatchObject({ valid: true, tests: [{ seed: 1 }, { seed: 2 }] });
      expect(maelstrom([...words, '--bin', module, '--jobs', '2']).stdout).toBe(built.stdout);
    });

    it('loses a value without retries', () => {
      const { status, stdout } = maelstrom([...flags, '--bin', BROADCAST, 'once', '--test-count', '20']);
      expect([status, stdout]).toEqual([1, expect.stringMatching(/lost-element[\s\S]*1 request and 1 fault/)]);
    });

    it('may write a log file, but has no disk to read', () => {
      const { status, stderr } = maelstrom(['-w', 'echo', '--bin', GUEST, 'log']);
      expect([status, stderr]).toEqual([
        2,
        expect.stringMatching(/reading the file \/app\/state\.json .* not simulated/),
      ]);
    });
  });

  it.each([
    [
      'an error of its own',
      { 'main.go': 'package main\nfunc main() { missing() }' },
      /main\.go:2:15: undefined: missing$/,
    ],
    ['a library', { 'main.go': 'package mine' }, /is not a main package/],
    [
      'a dependency that needs mmap',
      {
        'main.go': 'package main\nimport _ "mine/db"\nfunc main() {}',
        'db/db.go': 'package db\nimport "syscall"\nvar _ = syscall.Mmap',
      },
      /undefined: syscall\.Mmap\nThe package mine\/db may not support WebAssembly/,
    ],
  ])('explains why %s cannot be built', async (_, files, message) => {
    await expect(load({ ...MODULE, ...files })).rejects.toThrow(message);
  });

  it("refuses a module with Go's own network as a service", async () => {
    const module = join(temporaryFolder(), 'server.wasm');
    writeFileSync(module, await buildGo(GUEST, await findToolchain(GUEST, GUEST), 'stdio'));
    await expect(loadExecutable(module, 'network')).rejects.toThrow(/in-memory network/);
  });
});

describe.skipIf(!existsSync('/bin/sh'))('without a usable Go', () => {
  it.each([
    [undefined, /needs Go, and there is no go command/],
    ['echo go1.18.10', /go1\.18\.10 is too old: install Go 1\.19/],
    ['echo go1.30.0; echo /nowhere; echo', /\/nowhere lacks wasm_exec\.js/],
  ])('says what to install: %s', async (script, message) => {
    const folder = temporaryFolder();
    if (script !== undefined) {
      writeFileSync(join(folder, 'go'), `#!/bin/sh\n${script}\n`);
      chmodSync(join(folder, 'go'), 0o755);
    }
    vi.stubEnv('PATH', folder);
    await expect(load({ 'main.go': 'package main' })).rejects.toThrow(message);
  });

  it('names the tested versions if the overlay does not fit', async () => {
    const root = temporaryFolder();
    for (const folder of ['bin', 'lib/wasm']) mkdirSync(join(root, folder), { recursive: true });
    writeFileSync(join(root, 'lib/wasm/wasm_exec.js'), '');
    const script = `#!/bin/sh\n[ $1 = env ] && printf 'go1.99.0\\n${root}\\n\\n' && exit\necho '# net' >&2; exit 1\n`;
    writeFileSync(join(root, 'bin/go'), script, { mode: 0o755 });
    vi.stubEnv('PATH', join(root, 'bin'));
    await expect(load({ 'main.go': 'package main' })).rejects.toThrow(
      /does not fit .* go1\.99\.0: use one of Go 1\.19/,
    );
  });

  it.each(['', '\0asm\x01\0\0\0'])('refuses a module of another origin: %j', async (content) => {
    await expect(load({ 'node.wasm': content }, 'node.wasm')).rejects.toThrow(/not a module that Go has built/);
  });
});
