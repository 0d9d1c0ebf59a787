/** One-function files on the command line: alone with `--plugin`, and a folder of them with `compare --algorithms`. */
import { readdirSync, readFileSync } from 'node:fs';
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

const failuresIn = (cwd: string): Record<string, string | number> =>
  Object.fromEntries(comparisonIn(cwd).variants.map((v) => [v.name.replace('balancer=', ''), v.failure ?? v.runs]));

it('blames every error of a run on its submission, and shows names and messages as text', () => {
  const failing: Record<string, readonly [code: string, reason: RegExp]> = {
    'async.js': ['export async function pick() { return 0; }', /promise/],
    'rejects.js': ['export function pick() { Promise.reject(1); return 0; }', /promise/],
    'spins.js': ['(async () => { for (;;) await 0; })();\nexport const pick = () => 0;', /promise/],
    'timer.js': ['export const pick = () => setTimeout(() => {});', /a timer would fire after the run/],
    'generator.js': ['export const pick = function* () {};', /must return a server/],
    'symbol.js': ['export function pick() { throw Symbol(); }', /Symbol/],
    'bare.js': ['export function pick() { throw { __proto__: null, f() {} }; }', /null prototype/],
    'deep.js': ['export const pick = () => pick() + 1;', /call stack/],
    'exit.js': ['export const pick = () => globalThis.process.exit(0);', /TypeError/],
    'mine (1).js': ['count = 0;\nexport const pick = () => 0;', /^class.mine \(1\)\.js:1:.*count is not defined/],
    'red.js': ['export function pick() { throw Error("\\x1b[31m\\nred\\uffff"); }', /Error: \[31m red\n/],
    'stray.js': ['export const pick = () => 0; })() }, Math.round = 0, class { #_; a = (function () {', /SyntaxError/],
  };
  const files = Object.entries(failing).map(([name, [code]]) => [`class/${name}`, code]);
  const odd = process.platform === 'win32' ? '=1+1&.js' : '=1+1\u001b&.js';
  const cwd = folderWith({ 'a.yaml': SCENARIO, [`class/${odd}`]: TURNS, ...Object.fromEntries(files) });
  const args = ['compare', 'a.yaml', '--algorithms', 'class', '--out', 'out', '--runs', '2'];
  const { status, stdout, stderr } = fivenines(args, { cwd, fresh: true, page: true });
  expect(status).toBe(1);
  const reasons = Object.entries(failing).map(([name, [, reason]]) => [name, expect.stringMatching(reason)]);
  expect(failuresIn(cwd)).toEqual({ '=1+1&.js': 2, ...Object.fromEntries(reasons) });
  const written = readdirSync(join(cwd, 'out'), { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(csv|svg)$/.test(name))
    .map((name) => readFileSync(join(cwd, 'out', name), 'utf8'));
  for (const text of [stdout, stderr, ...written]) expect(text).not.toMatch(/(?!\r?\n)[\p{Cc}\uffff]|(^|,)=1/mu);
});

it('names every failure if no variant is left', () => {
  const cwd = folderWith({ 'a.yaml': SCENARIO, 'class/a.js': 'export const pick = () => 9;', 'class/b/x.txt': '' });
  expect(call(cwd, 'compare', 'a.yaml', '--algorithms', 'class', ...QUIET)).toMatchObject({
    status: 1,
    stderr: expect.stringMatching(/a\.js failed: .*returned 9.*\n.*b failed: .*no solution, only x\.txt/),
  });
});

it('lets no submission change the runs of another', () => {
  const patch = (target: string): string => `${target}.floor = () => 0; export const pick = () => 0;`;
  const cwd = folderWith({
    'a.yaml': SCENARIO,
    'alone/z.js': TURNS,
    'class/z.js': TURNS,
    'class/a.js': `globalThis.Math.round = globalThis.Math.log = () => 1;\n${TURNS}`,
    'class/b.js': patch('Object.prototype'),
    'class/c.js': patch('Function("return Math")()'),
  });
  const run = (folder: string): Comparison => {
    call(cwd, 'compare', 'a.yaml', '--algorithms', folder, '--vary', 'services.web.balancer=random', ...QUIET);
    return comparisonIn(cwd);
  };
  const [random, turns] = run('alone').values;
  const { values, variants } = run('class');
  expect([values[0], values[1], values[4]]).toEqual([random, turns, turns]);
  expect(variants.map(({ failure }) => failure !== undefined)).toEqual([false, false, true, true, false]);
});

it('runs programs and other plug-ins beside a one-function file', () => {
  const cwd = folderWith({
    'a.yaml': SCENARIO.replace('services: {', 'services: {app: {kind: program, program: app}, '),
    'mine.js': TURNS,
    'app.mjs': 'Array.prototype.last = 1;\nsetTimeout(() => process.exit(3), 1000);',
    'plugin.mjs': `export default ({ registerProgram }) =>
      registerProgram({ name: 'app', entry: 'app.mjs', async perform() { globalThis.calls = 1; } });`,
  });
  const plugins = ['--plugin', 'plugin.mjs', '--plugin', 'mine.js'];
  const [own, builtIn] = ['mine', 'round-robin'].map((name) =>
    call(cwd, 'run', 'a.yaml', ...plugins, '--set', `services.web.balancer=${name}`, '--runs', '2', ...QUIET),
  );
  expect(own.status).toBe(builtIn.status);
  expect(own.stdout).toContain('app.mjs:2');
});

it('tells the author of a single run what the function has done wrong', () => {
  const cwd = folderWith({ 'a.yaml': SCENARIO, 'mine.js': 'export const pick = (all) => all.reverse() && 0;' });
  expect(call(cwd, 'run', 'a.yaml', '--plugin', 'mine.js', '--set', 'services.web.balancer=mine')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('the balancer mine reordered its list'),
  });
});

it('ranks the folders of students over scenarios of different kinds', () => {
  const cwd = folderWith({
    'a.yaml': `${SCENARIO}compare: {vary: {services.web.balancer: [random, round-robin]}, metrics: [latency.users.call.mean]}`,
    'b.yaml': `name: b
duration: 10s
runs: 2
services: {cache: {kind: cache, origin: db, capacity: 10}, db: {kind: external, latency: 5ms}}
clients: {users: {target: cache, arrivals: {poisson: 50/s}, keys: {zipf: 1, count: 100}}}
compare: {vary: {services.cache.policy: [lru, fifo]}, metrics: [caches.cache.hitRate]}`,
    'class/=ada/pick.js': 'export const pick = () => 0;',
    'class/=ada/evict.js': 'export const evict = () => 0;',
    'class/bob/pick.js': TURNS,
    'class/bob/evict.js': 'export const evict = (all) => all.reduce((a, b) => (b.hits < a.hits ? b : a));',
    'class/cy/essay.txt': '',
  });
  const { status, stdout } = call(cwd, 'compare', 'a.yaml', 'b.yaml', '--algorithms', 'class', ...QUIET);
  expect(status).toBe(1);
  expect(stdout).toMatch(/1 +bob +1\.00 +[\d.]+ ms \(1\) +[\d.]+ % \(1\)\n +2 +=ada +2\.00 +ruled out \(2\)/);
  expect(readFileSync(join(cwd, 'out/ranking.csv'), 'utf8').split('\n')).toEqual([
    'rank,submission,mean_place,a: latency.users.call.mean,a: status,a: place,b: caches.cache.hitRate,b: status,b: place',
    expect.stringMatching(/^1,bob,1,[\d.]+,ranked,1,[\d.]+,ranked,1$/),
    expect.stringMatching(/^2,'=ada,2,[\d.]+,ruled out,2,[\d.]+,ranked,2$/),
    '3,cy,3,,failed,3,,failed,3',
    '',
  ]);
});

it('marks the submissions whose queues had not settled in the ranking of a class', () => {
  // Two servers at 95 % load need hours to settle, and at 20 % seconds.
  const withRate = (rate: string) => `duration: 5min
runs: 5
services: {web: {kind: pool, instances: 2, node: {cores: 1}, serviceTime: {exponential: 1s}}}
clients: {users: {target: web, arrivals: {poisson: ${rate}}, timeout: none}}
compare: {vary: {services.web.balancer: [random]}, metrics: [latency.users.call.mean]}`;
  const cwd = folderWith({ 'busy.yaml': withRate('1.9/s'), 'idle.yaml': withRate('0.4/s'), 'class/ada.js': TURNS });
  const { stdout } = call(cwd, 'compare', 'busy.yaml', 'idle.yaml', '--algorithms', 'class', ...QUIET);
  expect(stdout).toMatch(/ada\.js +1\.00 +[\d.]+ s, not settled \(1\) +[\d.]+ s \(1\)\n/);
  expect(stdout.replaceAll('\n', ' ')).toMatch(/In busy, queues had not settled .* Set `warmup: \w+`/);
  expect(stdout).not.toContain('In idle');
  expect(readFileSync(join(cwd, 'out/ranking.csv'), 'utf8')).toMatch(/idle: place,not_settled\n.*,ranked,1,busy\n$/);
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
  expect(strict.answer).toMatch(/^Only queue = 20 meets the requirements, with this /);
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
  [['b.yaml'], /takes one scenario, unless --algorithms/],
  [['a.yaml', '--algorithms', '.'], /a\.yaml is named twice/],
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
  // These folders have code to load, which would end the warm process.
  const fresh = args.includes('.') || args.includes('caches');
  expect(fivenines(['compare', 'a.yaml', ...args, ...QUIET], { cwd, fresh })).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(message),
  });
});
