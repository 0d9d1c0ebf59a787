/** Checks in a user's own vitest, with its default timeout, and under plain Node. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { folderWith, PROJECT } from '../cli/fivenines.ts';
import { breadth } from '../full.ts';

const GUIDE = readFileSync(join(PROJECT, 'docs/guides/testing-a-protocol.md'), 'utf8');

const COUNTER = `import { defineSystem } from 'fivenines';
/* TYPES */
const isKept = (total, results) => {
  if (results.some((result) => result > total)) return String(total);
  return true;
};

export const counter = defineSystem({
  name: 'counter',
  nodes: { server: 1 },
  operations: ['add'],
  create: (env) => ({
    state: { total: 0 },
    start({ records }) {
      this.state.total = records.length;
      if (records.length < 0) throw new Error('impossible');
    },
    *request(_, call) {
      const total = ++this.state.total;
      if (total % 80 === 0) {
        env.storage.rewrite([]);
      }
      yield* env.persist('add');
      env.reply(call, total ?? 0);
    },
  }),
  always: { kept: ({ nodes, history }) => isKept(nodes[0].state.total, history.map(({ result }) => result)) },
});
`;
/** A test runner removes these lines, and so moves the others. */
const TYPES = 'interface Unused {\n  first: number;\n}';

const TESTS = `import { checkSystem, exploreSystem } from 'fivenines/testing';
import { afterEach, beforeEach, describe, it } from 'vitest';
import { counter } from './counter.ts';

it('compacts', () => checkSystem(counter, { runs: 30 }), 60_000);
it('overlaps', () => Promise.all([8, 8, 100].map((maxOperations, i) => checkSystem({ ...counter, name: 'counter-' + i, faults: [] }, { runs: 70, maxOperations }))), 60_000);
it('is not awaited', () => void checkSystem(counter, { runs: 1e9 }));
it('asks for too much', () => checkSystem(counter, { runs: 1e9 }), 500);
it('is cut short', () => checkSystem({ ...counter, name: 'cut', faults: [] }, { seconds: 1e6, maxOperations: 100 }));
const block = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
const slow = { ...counter, name: 'slow', faults: [], always: {}, create: (env) => (block(60), { request: (_, call) => env.reply(call) }) };
it('has no time for faults', () => checkSystem(slow), 1000);
describe.concurrent('concurrent', () => {
  it('has time', () => checkSystem(slow, { runs: 5 }), 60_000);
  it('has none', () => {}, 200);
});
describe('hooks', () => {
  beforeEach(() => checkSystem(slow, { runs: 5 }), 60_000);
  afterEach(() => checkSystem(slow, { runs: 5 }), 60_000);
  it('have time', () => {}, 200);
});
it('ends before its test', () => void exploreSystem(counter, { operations: 1 }));
`;

/** Seeds 1, 2 and 5 have no crash, and seed 6 cannot make its property fail. */
const SEEDS = `import { checkSystem } from 'fivenines/testing';
import { counter } from './counter.js';
export async function checkSeeds() {
  for (let seed = 1; seed <= ${breadth({ ci: 6, full: 30 })}; seed++) await checkSystem(counter, { seed, runs: 1, maxOperations: 3 });
}`;
const testsOfSeeds = (runner: string): string => `import { it } from '${runner}';
import { checkSeeds } from './seeds.js';
it('checks many seeds', { timeout: 900_000 }, checkSeeds);
it('checks them again', { timeout: 900_000 }, checkSeeds);`;

let cwd: string;
beforeAll(() => {
  cwd = folderWith({
    'package.json': '{ "type": "module" }',
    'linked.config.js': `import guide from './vitest.config.js';
      export default { ...guide, resolve: { alias: [{ find: '@', replacement: '/src' }, { find: /^~(.*)/, replacement: '/src/$1' }] },
        test: { server: { deps: { external: [/dist/] } } } };`,
    'src/aliased.ts': "import { a } from '@/a'; export default () => ({ state: a, start() { throw new Error(a); } });",
    'src/a.ts': "export { a } from '~deep';",
    'src/deep.ts': "export const a = 'from deep';",
    'aliased.test.js': `import { asyncNode, checkSystem } from 'fivenines/testing'; import { it } from 'vitest';
      it('runs', async () => checkSystem({ name: 'aliased', nodes: { server: 1 }, create: await asyncNode('src/aliased.ts') }), 60_000);`,
    'counter.ts': COUNTER.replace('/* TYPES */', TYPES),
    'counter.js': COUNTER,
    'checks.test.ts': TESTS,
    'seeds.js': SEEDS,
    'seeds-vitest.test.js': testsOfSeeds('vitest'),
    'seeds-node.test.js': testsOfSeeds('node:test'),
    'deposed.test.js': /```js\n\/\/ deposed.test.js\n([\s\S]*?)```/.exec(GUIDE)?.[1] as string,
    ...Object.fromEntries(
      [...GUIDE.matchAll(/```ts\n\/\/ (\S+)\n([\s\S]*?)```/g)].map(([, name, code]) => [name, code]),
    ),
    'elector.ts': readFileSync(join(PROJECT, 'examples/async/elector.ts'), 'utf8'),
    'guide.test.js': /```js\n([\s\S]*?)```/.exec(GUIDE)?.[1] as string,
  });
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(PROJECT, join(cwd, 'node_modules/fivenines'));
  for (const name of ['vitest', 'fast-check'])
    symlinkSync(join(PROJECT, 'node_modules', name), join(cwd, 'node_modules', name));
  for (const name of ['raft.ts', 'two-phase-commit.ts'])
    cpSync(join(PROJECT, 'examples/systems', name), join(cwd, name));
});

function node(args: string[], variables = {}): { status: number | null; output: string } {
  const own = Object.entries(process.env).filter(([name]) => !/^(VITEST|FIVENINES_|NODE_V8_COVERAGE)/.test(name));
  const env = { ...Object.fromEntries(own), NO_COLOR: '1', ...variables };
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, env, encoding: 'utf8' });
  return { status, output: stdout + stderr };
}

const GUIDE_LENGTH = breadth({ ci: { FIVENINES_RUNS: '50' }, full: {} });

const VITEST_FLAGS = ['--run', '--config=linked.config.js', '--reporter=verbose'];

const vitest = (file: string, variables = {}, command = 'run') =>
  node([join(PROJECT, 'node_modules/vitest/vitest.mjs'), command, file, ...VITEST_FLAGS], variables);

describe('under vitest', () => {
  let output: string;
  beforeAll(() => {
    output = vitest('checks.test.ts').output;
  });

  it('each check names the line that never ran, as it is written, and no other', () => {
    // Of the overlapping checks, the one with 100 operations reaches it.
    expect(output.match(/- counter\.ts:.*/g)).toEqual(Array(3).fill('- counter.ts:23: env.storage.rewrite([]);'));
  });

  it('a check that is not awaited fails its test', () => {
    expect(output).toMatch(
      /FAIL .* is not awaited\nError: checkSystem returns a promise that the test does not await[\s\S]*?❯ checks\.test\.ts:7:/,
    );
    expect(output).toMatch(
      /FAIL .* ends before its test\nError: exploreSystem returns a promise that the test does not await/,
    );
  });

  it('runs that were asked for fail at the timeout, and the search says how far it came', () => {
    expect(output).toContain('× checks.test.ts > asks for too much');
    expect(output).toMatch(/inconclusive: no violation in [\d,]+ of 1,000,000,000 runs/);
  });

  it('a check that the timeout cuts short says how far it came, and is inconclusive if that is too little', () => {
    expect(output).toContain('✓ checks.test.ts > is cut short');
    expect(output).toMatch(/cut: no violation in [\d,]+ runs/);
    expect(output).not.toContain('cut passed');
    expect(output).toContain('× checks.test.ts > has no time for faults');
    expect(output).toContain('slow: inconclusive');
  });

  it('hooks and concurrent tests do not get the timeout of another', () => {
    expect(output).toContain('✓ checks.test.ts > concurrent > has time');
    expect(output).toContain('✓ checks.test.ts > hooks > have time');
  });

  it("the guide's async examples pass as written, and are related to a file that their node imports", () => {
    const { status, output } = vitest('elector.ts', GUIDE_LENGTH, 'related');
    expect(status).toBe(0);
    expect(output).toMatch(/Test Files +1 passed \(1\).*Tests +2 passed/s);
  });

  it('an async node is bundled with the aliases, and its test is related to the files behind them', () => {
    expect(vitest('src/deep.ts', {}, 'related')).toMatchObject({
      status: 1,
      output: expect.stringContaining('throws Error: from deep'),
    });
  });

  it("the guide's driven run passes as written, without a note", () => {
    const { status, output } = vitest('deposed.test.js');
    expect(status).toBe(0);
    expect(output).not.toContain('passed, but');
  });

  it("the guide's first example passes as written", () => {
    expect(vitest('guide.test.js', GUIDE_LENGTH)).toMatchObject({ status: 0 });
  });
});

it.each([
  ['vitest', 2, () => vitest('seeds-vitest.test.js')],
  ['node --test', 2, () => node(['--test', 'seeds-node.test.js'])],
  ['a script', 1, () => node(['--input-type=module', '-e', "await (await import('./seeds.js')).checkSeeds()"])],
])('under %s, each test names once the gaps that all its checks have', (_, tests, run) => {
  const { status, output } = run();
  expect(status).toBe(0);
  expect(output.match(/counter passed.*| {2}- .*/g)).toEqual(
    Array(tests)
      .fill(['counter passed, but this code never ran:', '  - counter.js:21: env.storage.rewrite([]);'])
      .flat(),
  );
});

it('a script that does not await a check is told so, and still gets its result', () => {
  const script = `import { checkSystem } from 'fivenines/testing'; import { counter } from './counter.js';`;
  const run = (call: string) => node(['--input-type=module', '-e', `${script} ${call}`]).output;
  expect(run('checkSystem(counter, { runs: 100 })')).toMatch(/does not await[\s\S]*counter\.js:21: env\.storage/);
  expect(run('await checkSystem(counter, { runs: 100 })')).not.toContain('does not await');
});
