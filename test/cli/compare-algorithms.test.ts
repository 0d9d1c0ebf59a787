/** One-function files on the command line: alone with `--plugin`, and a folder of them with `compare --algorithms`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Comparison } from '../../src/simulation/compare/comparison.ts';
import { fivenines, folderWith } from './fivenines.ts';

const SCENARIO = `name: a
duration: 10s
runs: 4
topology: {nodes: 3, node: {cores: 1}}
services: {web: {kind: pool, serviceTime: 100ms, queue: 1}}
clients: {users: {target: web, arrivals: {poisson: 12/s}, retry: none}}
expect: [availability.requests >= 90%]
`;
const TURNS = 'let n = 0;\nexport const pick = (servers) => n++ % servers.length;';
const QUIET = ['--out', 'out', '--jobs', '1', '--no-page'];

const call = (cwd: string, ...args: string[]) => fivenines(args, { cwd, fresh: true });
const comparisonIn = (cwd: string): Comparison => JSON.parse(readFileSync(join(cwd, 'out/comparison.json'), 'utf8'));

it('ranks a folder, with a row for each file that fails, and those that miss an expectation last', () => {
  vi.stubEnv('FIVENINES_PLUGIN_SECONDS', '1');
  onTestFinished(() => void vi.unstubAllEnvs());
  const cwd = folderWith({
    'a.yaml': SCENARIO,
    'class/Zoë <b>.js': TURNS,
    'class/random.ts':
      'export const pick = (all: { inFlight: number }[]) => all.reduce((a, b) => (b.inFlight < a.inFlight ? b : a));',
    'class/first.js': 'export const pick = () => 0;',
    'class/hangs.js': 'while (true);\nexport const pick = () => 0;',
    'class/throws.js': 'export function pick(servers) {\n  return servers[9].index;\n}',
    'class/unclosed.js': 'export function pick(servers) {\n  return 0;\n',
    'class/wrong.js': 'export const evict = () => 0;',
    'class/notes.txt': 'no code',
  });
  const { status, stdout, stderr } = call(
    cwd,
    'compare',
    'a.yaml',
    '--algorithms',
    'class',
    '--metrics',
    'pools.web.goodput,load.web.peakToMean',
    ...QUIET,
  );
  expect(status).toBe(1);
  expect(stderr).toContain('leaves out what is no .js or .ts file: notes.txt');
  expect(stdout).toMatch(/ first\.js .* ruled out .*\n +hangs\.js +failed/);
  const { variants } = comparisonIn(cwd);
  expect(
    Object.fromEntries(variants.map(({ name, failure, runs }) => [name.replace('balancer=', ''), failure ?? runs])),
  ).toEqual({
    'Zoë <b>.js': 4,
    'random.ts': 4,
    'first.js': 4,
    'hangs.js': expect.stringMatching(/^class.hangs\.js:1:.*did not return/),
    'throws.js': expect.stringMatching(/^class.throws\.js:2:.*TypeError/),
    'unclosed.js': expect.stringMatching(/^class.unclosed\.js:2: SyntaxError/),
    'wrong.js': expect.stringMatching(/exports no function named pick/),
  });
});

it('does not let a variant win by rejecting requests', () => {
  const vary = 'compare: {vary: {services.web.queue: [0, 20]}, metrics: [latency.users.call.mean]';
  const [plain, strict] = ['}', ', disqualify: true}'].map((end) => {
    const cwd = folderWith({ 'a.yaml': SCENARIO.replace('12/s', '25/s') + vary + end });
    fivenines(['compare', 'a.yaml', ...QUIET], { cwd });
    return comparisonIn(cwd) as Comparison & { answer: string };
  });
  expect(plain.rankings[0].order).toMatchObject([{ variant: 0 }, { variant: 1 }]);
  expect(strict.rankings[0].order).toMatchObject([
    { variant: 1, places: [1, 1] },
    { variant: 0, places: [2, 2] },
  ]);
  expect(strict.answer).toMatch(/^Only “Queue: 20” meets the requirements/);
});

it('gives a file with variables the same numbers on any number of threads, and as a plug-in', () => {
  const cwd = folderWith({ 'a.yaml': SCENARIO, 'class/mine.js': TURNS });
  const values = (...args: string[]): Comparison['values'] => {
    expect(call(cwd, 'compare', 'a.yaml', '--out', 'out', '--no-page', ...args).status).toBe(0);
    return comparisonIn(cwd).values;
  };
  expect(values('--plugin', 'class/mine.js', '--vary', 'services.web.balancer=random,mine', '--jobs', '2')).toEqual(
    values('--algorithms', 'class', '--vary', 'services.web.balancer=random', '--jobs', '1'),
  );
});

it.each([
  [['--plugin', 'random.js'], /"random" is registered already: rename the file/],
  [['--algorithms', 'random.js'], /takes a folder/],
  [['--algorithms', 'missing'], /--algorithms: missing: /],
  [['--algorithms', 'empty'], /has no \.js or \.ts file that exports pick, scale or evict/],
  [['--algorithms', 'caches'], /eviction policy, and no service/],
  [['--algorithms', '.', '--change', 'topology.nodes=2'], /cannot be combined with --change/],
])('refuses %j', (args, message) => {
  const cwd = folderWith({
    'a.yaml': SCENARIO,
    'random.js': TURNS,
    'empty/a.txt': '',
    'caches/a.js': 'export const evict = () => 0;',
  });
  expect(call(cwd, 'compare', 'a.yaml', ...args, ...QUIET)).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(message),
  });
});
