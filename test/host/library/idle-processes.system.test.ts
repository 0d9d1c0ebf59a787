/** Calls share an idle child process, and must not notice that. Each script is a caller of its own. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it, vi } from 'vitest';
import { folderWith, PROJECT } from '../../cli/fivenines.ts';
import { CRASH, withoutWallTimes } from './scenarios.ts';

const PRELUDE = `
  import children from 'node:child_process';
  import fs from 'node:fs';
  import { compare, run } from '${pathToFileURL(join(PROJECT, 'dist/program/fivenines.js'))}';
  const started = [];
  const { fork } = children;
  children.fork = (...words) => started[started.push(fork(...words)) - 1];
  const quick = { jobs: 1, runs: 1, causeBudget: 0 };
  const print = (value) => console.log(JSON.stringify({ value, pids: started.map(({ pid }) => pid) }));
`;

function caller(script: string, files: Record<string, string> = {}) {
  const cwd = folderWith({ 'a.yaml': CRASH, ...files, 'caller.mjs': PRELUDE + script });
  const { stdout, stderr } = spawnSync(process.execPath, ['caller.mjs'], { cwd, encoding: 'utf8' });
  expect(stderr).toBe('');
  return withoutWallTimes(stdout) as { value: unknown[]; pids: number[] };
}

const hasEnded = (pid: number) => vi.waitFor(() => expect(() => process.kill(pid, 0)).toThrow(), { timeout: 60_000 });

it('gives a later call the result of a new process, with its causes and notices', () => {
  const { value, pids } = caller(`
    const call = async () => {
      const notices = [];
      return [await run('a.yaml', { jobs: 1, onNotice: (line) => notices.push(line) }), notices];
    };
    const first = await call();
    await compare('a.yaml', { jobs: 1, runs: 2, vary: { 'services.web.instances': [2, 4] } });
    print([first, await call()]);`);
  expect(pids).toHaveLength(1);
  expect(value[1]).toEqual(value[0]);
});

it('reads changed files, and follows the working directory even if it was replaced', () => {
  const { value, pids } = caller(
    `const names = [];
    const call = async () => names.push((await run('b.yaml', quick)).scenario.name);
    const write = (name) => fs.writeFileSync('b.yaml', base.replace('A crash', name));
    const base = fs.readFileSync('a.yaml', 'utf8');
    for (const name of ['one', 'two']) await (write(name), call());
    for (const name of ['three', 'four']) {
      fs.mkdirSync('inner');
      process.chdir('inner');
      await (write(name), call());
      process.chdir('..');
      fs.rmSync('inner', { recursive: true });
    }
    print(names);`,
  );
  expect([value, pids.length]).toEqual([['one', 'two', 'three', 'four'], 1]);
});

/** An idle process ends after 10 s, and on a busy machine the calls with a plug-in take longer than that. */
const LONG_IDLE = `const later = setTimeout;
globalThis.setTimeout = (act, ms, ...rest) => later(act, ms === 10_000 ? 900_000 : ms, ...rest);`;

it('starts a new process for a plug-in, after it, and for another environment', () => {
  const { value } = caller(
    `process.env.NODE_OPTIONS += ' --require ./long-idle.cjs';
    const counts = [];
    const call = async (more) => counts.push((await run('a.yaml', { ...quick, ...more }), started.length));
    await call();
    await call({ plugin: 'p.mjs' });
    await call({ plugin: 'p.mjs' });
    await call();
    process.env.TZ = 'Asia/Tokyo';
    await call();
    print(counts);`,
    { 'p.mjs': 'export default () => {};', 'long-idle.cjs': LONG_IDLE },
  );
  expect(value).toEqual([1, 2, 3, 3, 4]);
});

it('repeats a call whose idle process has just been killed', () => {
  const { value, pids } = caller(`
    const first = await run('a.yaml', quick);
    started[0].kill('SIGKILL');
    print([first, await run('a.yaml', quick)]);`);
  expect(pids).toHaveLength(2);
  expect(value[1]).toEqual(value[0]);
});

it('does not stop a call because a listener of an earlier one fails late', () => {
  const { value, pids } = caller(`
    let fail;
    const late = new Promise((_, reject) => (fail = reject));
    const first = await run('a.yaml', { ...quick, onProgress: () => late });
    const second = run('a.yaml', quick);
    setImmediate(fail);
    print([first, await second]);`);
  expect(pids).toHaveLength(1);
  expect(value[1]).toEqual(value[0]);
});

it('lets the caller end while a process is idle, and leaves none behind', async () => {
  const ends = caller(`
    await run('a.yaml', quick);
    process.once('beforeExit', () => print([started[0].connected]));`);
  const isKilled = caller(`
    await run('a.yaml', quick);
    print([]);
    process.kill(process.pid, 'SIGKILL');`);
  expect(ends.value).toEqual([true]);
  await Promise.all([...ends.pids, ...isKilled.pids].map(hasEnded));
});
