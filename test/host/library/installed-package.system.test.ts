/**
 * The packed tarball in a project of its own, which has only the package's declared dependencies, test runners and Node's types.
 * All tests of the tarball are in this file, so that the suite packs and installs it once.
 */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { fivenines, folderWith, PROJECT, SMALL } from '../../cli/fivenines.ts';
import { breadth } from '../../full.ts';
import { CRASH, withoutWallTimes, YEAR } from './scenarios.ts';

/** One call follows the other, so that they share a process. `functions.system.test.ts` has concurrent calls. */
const CALLS = `import { compare, run } from 'fivenines';
const calls = [
  () => run('a.yaml', { jobs: 1, causeBudget: 0, set: { 'services.web.instances': 4 } }),
  () => run('year.yaml', { jobs: 1, causeBudget: 0, out: 'estimate', page: false }),
  () => compare('a.yaml', { jobs: 1, vary: { 'services.web.balancer': ['random', 'power-of-two'] } }),
  () => compare('a.yaml', { jobs: 1, budget: 2 }),
];
export const answers = (count) => Array.fromAsync(calls.slice(0, count), (call) => call());`;
const COMMANDS = [
  'run a.yaml --cause-budget 0 --set services.web.instances=4',
  'run year.yaml --cause-budget 0',
  'compare a.yaml --vary services.web.balancer=random,power-of-two',
  'compare a.yaml --budget 2',
];
const CALLS_UNDER_VITEST = breadth({ ci: 1, full: COMMANDS.length });

const MAIN = 'node_modules/fivenines/dist/program/main.js';
const IMPORT = "import { usePackage } from './use-package.mjs';";

const cwd = folderWith({
  'package.json': '{"type": "module"}',
  'a.yaml': CRASH,
  'year.yaml': YEAR,
  'store.yaml': SMALL.replace('duration: 20s', 'duration: 6s').replace('consensus: raft', 'consensus: random-timers'),
  'vitest.test.js': `${IMPORT} import { it } from 'vitest'; it('works', usePackage, 900_000);`,
  'jest.test.js': `${IMPORT} it('works', usePackage, 900_000);`,
  'jest.config.json': '{"transform": {}, "watchman": false}',
  'node.test.js': `${IMPORT} import { it } from 'node:test'; it('works', usePackage);`,
  'watched.js': `${IMPORT} await usePackage();`,
  'calls.js': CALLS,
  'script.js': "import { answers } from './calls.js';\nconsole.log(JSON.stringify(await answers()));",
  'calls.test.js': `import { writeFileSync } from 'node:fs';
import { it } from 'vitest';
import { answers } from './calls.js';
it('answers', async () => writeFileSync('answers.json', JSON.stringify(await answers(${CALLS_UNDER_VITEST}))), 900_000);`,
});
const node = (...words: string[]) => spawnSync(process.execPath, words, { cwd, encoding: 'utf8', maxBuffer: 1 << 28 });

beforeAll(() => {
  const installed = join(cwd, 'node_modules/fivenines');
  const { version, dependencies } = JSON.parse(readFileSync(join(PROJECT, 'package.json'), 'utf8'));
  cpSync(join(import.meta.dirname, 'user-project'), cwd, { recursive: true });
  mkdirSync(installed, { recursive: true });
  execFileSync('npm', ['pack', '--silent', '--ignore-scripts', '--pack-destination', cwd], { cwd: PROJECT });
  execFileSync('tar', ['-xzf', join(cwd, `fivenines-${version}.tgz`), '--strip-components=1'], { cwd: installed });
  for (const name of [...Object.keys(dependencies), 'vitest', 'jest', '@types/node']) {
    const link = join(cwd, 'node_modules', name);
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(join(PROJECT, 'node_modules', name), link);
  }
});

it('returns the JSON of its commands under Node and vitest, and neither prints nor writes unasked', () => {
  const before = readdirSync(cwd);
  const { status, stdout, stderr } = node('script.js');
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  expect(readdirSync(cwd).sort()).toEqual([...before, 'estimate'].sort());
  const printed = COMMANDS.map((command) =>
    withoutWallTimes(fivenines([...command.split(' '), '--json'], { cwd }).stdout),
  );
  expect(printed).toMatchObject([
    { runs: { length: 3 } },
    { method: { name: 'incidents' } },
    { variants: { length: 2 } },
    { remedies: { budget: 2 } },
  ]);
  expect(withoutWallTimes(stdout)).toEqual(printed);
  expect(node('node_modules/vitest/vitest.mjs', 'run', 'calls.test.js', '--pool=threads')).toMatchObject({ status: 0 });
  expect(withoutWallTimes(readFileSync(join(cwd, 'answers.json'), 'utf8'))).toEqual(
    printed.slice(0, CALLS_UNDER_VITEST),
  );
});

it('has a type that accepts every shipped scenario, and refuses wrong keys and names', () => {
  const folder = join(PROJECT, 'scenarios');
  const shipped = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.yaml'))
    .map((name) => `run(${JSON.stringify(parse(readFileSync(join(folder, name), 'utf8'), { merge: true }))});`);
  const wrong = [
    "{ durration: '1s' }",
    "{ services: { web: { kind: 'pool', instancs: 3 } } }",
    "{ services: { web: { kind: 'pool', balancer: 'nope' } } }",
    "{ services: { web: { kind: 'pool', consensus: 'raft' } } }",
    "{ faults: [{ crash: 'n1', att: '1s' }] }",
    "'a.yaml', { vary: {} }",
  ].map((words) => `// @ts-expect-error\nrun(${words});`);
  expect(shipped.length).toBeGreaterThan(100);
  writeFileSync(join(cwd, 'typed.ts'), ["import { run } from 'fivenines';", ...shipped, ...wrong].join('\n'));
  const flags = '--noEmit --strict --module nodenext --types node'.split(' ');
  const { status, stdout } = node(join(PROJECT, 'node_modules/typescript/bin/tsc'), ...flags, 'typed.ts');
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
});

describe('under test runners', () => {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(VITEST|FIVENINES_)/.test(name)));
  const success = 'availability 1, check passed';

  /** The output of `node --watch` until it waits for a change. */
  async function watch(...words: string[]): Promise<string> {
    const watcher = spawn(process.execPath, ['--watch', ...words], { cwd, env });
    onTestFinished(() => void watcher.kill());
    let output = '';
    for (const stream of [watcher.stdout, watcher.stderr]) {
      stream.on('data', (chunk) => {
        output += chunk;
        if (/(Completed|Failed) running/.test(output)) watcher.kill();
      });
    }
    await once(watcher, 'close');
    return output;
  }

  it.for([
    ['vitest', 'node_modules/vitest/vitest.mjs run vitest.test.js --reporter=verbose'],
    ['jest', '--experimental-vm-modules node_modules/jest/bin/jest.js jest.test.js'],
    ['node --test', '--test node.test.js'],
  ])('runs a script under %s', ([, command]) => {
    const { status, stdout, stderr } = spawnSync(process.execPath, command.split(' '), { cwd, env, encoding: 'utf8' });
    expect(status, stdout + stderr).toBe(0);
    expect(stdout).toContain(success);
  });

  it('runs a script under node --watch', async () => {
    expect(await watch('watched.js')).toMatch(new RegExp(`${success}\n.*Completed running`, 's'));
  });

  it('locates the difference of two runs under node --watch', async () => {
    const plugin = join(PROJECT, 'test/determinism/plugins/random-timers.mjs');
    const command = 'run store.yaml --verify-determinism --no-report --runs 1 --jobs 1 --plugin'.split(' ');
    expect(await watch(MAIN, ...command, plugin)).toMatch(/first difference event \d/);
  });
});
