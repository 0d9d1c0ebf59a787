/**
 * A command that was interrupted, or whose plug-in has failed, does not look like one that has passed.
 *
 * @overBudget Each call loads a plug-in or is interrupted, and so needs a new process.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { BUILD_TIMEOUT_MS, hasGo } from '../programs/go/has-go.ts';
import { start, until } from './background.ts';
import { fivenines, folderWith, MAIN, PROJECT } from './fivenines.ts';

const SCENARIO = `name: own balancer
duration: 5s
warmup: 1s
runs: 4
topology: {nodes: 3}
services: {web: {kind: pool, serviceTime: {exponential: 50ms}, balancer: round-robin}}
clients: {users: {target: web, arrivals: {poisson: 20/s}}}
expect: [violations == 0]
`;

const balancer = (pick: string, top = ''): string => `${top}
export default ({ registerBalancing }) => registerBalancing({
  name: 'mine', summary: 'a test', source: 'a test', complexity: 'O(1)', options: {},
  create: () => ({ update() {}, sent() {}, ended() {},
    pick() { ${pick}; },
  }),
});`;

function call(command: string, plugin: string) {
  const cwd = folderWith({ 'a.yaml': SCENARIO, 'mine.mjs': plugin });
  return start(`${command} --plugin mine.mjs`.split(' '), cwd, MAIN, { FIVENINES_PLUGIN_SECONDS: '0.5' }).ended;
}

const RUN = 'run a.yaml --set services.web.balancer=mine --no-report --cause-budget 0';
const COMPARE = 'compare a.yaml --vary services.web.balancer=round-robin,mine,random --no-page --jobs 1';

describe('a plug-in', () => {
  it('draws the same numbers from Math.random with any number of threads, and others for another seed', () => {
    const plugin = balancer(
      'return Math.floor((random() + offset) * 1.5)',
      'const { random } = Math; const offset = random();',
    );
    const cwd = folderWith({ 'a.yaml': SCENARIO, 'mine.mjs': plugin });
    const runs = (flags: string, fresh = false): string[] => {
      const words = `${RUN} --json --plugin mine.mjs ${flags}`.split(' ');
      const { stdout } = fivenines(words, { cwd, fresh, keepsPlugins: true });
      return JSON.parse(stdout).runs.map((run: { fingerprint: string }) => run.fingerprint);
    };
    const all = runs('--jobs 1 --seed 1');
    expect(runs('--jobs 2 --seed 1', true)).toEqual(all);
    expect(runs('--jobs 1 --seed 2').slice(0, 3)).toEqual(all.slice(1));
  });

  it('gets a warning for Date.now()', async () => {
    const { status, stdout, stderr } = await call(`${RUN} --json --jobs 1`, balancer('Date.now(); return 0'));
    const warning = expect.stringMatching(/reads the wall clock with \S+ at mine\.mjs:5:/);
    expect([status, JSON.parse(stdout).warnings, stderr]).toEqual([0, [warning], warning]);
  });

  // A thread notices only its first reading, so each clock needs a process.
  it.each(['performance.now()', 'new Date()', 'process.hrtime.bigint()', 'new Intl.DateTimeFormat().format()'])(
    'is noticed if it calls %s',
    (clock) => {
      const watch = pathToFileURL(join(PROJECT, 'dist/host/plugins/watch-wall-clock.js'));
      const cwd = folderWith({
        'mine.mjs': `export const pick = () => ${clock};`,
        'thread.mjs': `import { wallClockWarnings, watchWallClock } from '${watch}';
          watchWallClock([import.meta.dirname + '/mine.mjs']);
          (await import('./mine.mjs')).pick();
          console.log(JSON.stringify(wallClockWarnings()));`,
      });
      const warnings = JSON.parse(execFileSync(process.execPath, ['thread.mjs'], { cwd, encoding: 'utf8' }));
      expect(warnings).toEqual([expect.stringMatching(/reads the wall clock with \S+ at mine\.mjs:1:/)]);
    },
  );

  it('gets no warning for a date that it computes, or for a log line', async () => {
    const { stdout, stderr } = await call(`${RUN} --jobs 1 --runs 1`, balancer('console.log(new Date(0)); return 0'));
    expect(stdout + stderr).not.toContain('wall clock');
  });

  const FAILURES = [
    ['for (;;);', /mine\.mjs:5:\d+: in the run .*seed 42, a plug-in did not return/],
    ['return this.missing.length', /mine\.mjs:5:\d+: in the run .*seed 42, a plug-in threw TypeError/],
    ['return 17', /a plug-in broke its contract: the balancer mine picks 17/],
    ['throw "no"', /a plug-in threw 'no'/],
  ] as const;

  it.each(FAILURES)('is stopped and named for %s', async (pick, message) => {
    const { status, stdout, stderr } = await call(`${RUN} --jobs 1`, balancer(pick));
    expect([status, stdout, stderr]).toEqual([2, '', expect.stringMatching(message)]);
    expect(stderr).not.toMatch(/internal error|chunk-/);
  });

  it.each(FAILURES.slice(0, 2))('fails only its own variant of a comparison for %s', async (pick, message) => {
    const { status, stdout, stderr } = await call(`${COMPARE} --json`, balancer(pick));
    expect([status, stderr]).toEqual([1, expect.stringMatching(/balancer=mine failed/)]);
    const { variants, interrupted, rankings } = JSON.parse(stdout);
    expect(variants).toMatchObject([{ runs: 4 }, { runs: 0, failure: expect.stringMatching(message) }, { runs: 4 }]);
    expect([interrupted, rankings.length > 0]).toEqual([false, true]);
  });

  it('is stopped if it loops while it is loaded', async () => {
    const { status, stderr } = await call('validate a.yaml', 'export default () => { for (;;); };');
    expect([status, stderr]).toEqual([
      2,
      expect.stringMatching(/^fivenines: mine\.mjs:1:.*did not return.*\n +at .*\n$/),
    ]);
  });

  it('is not stopped if each of its calls is slow, but returns', async () => {
    // About 120 calls of 15 ms take over three times the limit, on any machine.
    const slow = balancer('const since = process.cpuUsage(); while (process.cpuUsage(since).user < 15_000); return 0');
    expect((await call(`${RUN} --jobs 1 --runs 1`, slow)).status).toBe(0);
  });
});

describe('an interrupted command', { timeout: BUILD_TIMEOUT_MS }, () => {
  const example = (path: string): string => join(PROJECT, 'examples', path);
  const hasRuns = (file: string) => (out: string) =>
    existsSync(join(out, file)) && readFileSync(join(out, file), 'utf8').split('\n').length > 3;
  /** The folder is locked after the handler of the signal is installed. */
  const isLocked = (out: string): boolean => existsSync(out) && readdirSync(out).length > 0;

  async function expectNoPass(words: string[], hasBegun: (out: string) => boolean): Promise<void> {
    const cwd = folderWith({ 'a.yaml': SCENARIO });
    const out = join(cwd, 'out');
    const started = start([...words, '--jobs', '1', '--out', out], cwd);
    await until(() => hasBegun(out));
    started.process.kill('SIGINT');
    const { status, stdout } = await started.ended;
    const stored = readdirSync(out).flatMap((name) =>
      name.endsWith('.json') ? readFileSync(join(out, name), 'utf8') : [],
    );
    expect([status, stdout]).toEqual([130, expect.stringMatching(/interrupted|stopped early/i)]);
    expect(stdout).not.toMatch(/passed|is valid|no violations? found|^ok /im);
    expect(stored.join()).not.toMatch(/"verdict": ?"passed"|^ {2}"valid": true/m);
  }

  it('run', () => expectNoPass(['run', 'a.yaml', '--runs', '100000', '--no-page'], hasRuns('runs.jsonl')));

  it('hunt of a protocol', () =>
    expectNoPass(['hunt', join(PROJECT, 'scenarios/hunt/raft.yaml'), '--runs', '1000000'], hasRuns('hunt.jsonl')));

  it('hunt of a system', () =>
    expectNoPass(
      ['hunt', example('systems/two-phase-commit.yaml'), '--plugin', example('systems/plugin.ts'), '--runs', '1000000'],
      isLocked,
    ));

  it('maelstrom test', () =>
    expectNoPass(
      [
        'maelstrom',
        'test',
        '-w',
        'broadcast',
        '--bin',
        example('maelstrom/broadcast.ts'),
        '--time-limit',
        '2',
        '--test-count',
        '100000',
      ],
      isLocked,
    ));

  it.skipIf(!hasGo)('go test (needs go)', () =>
    expectNoPass(['go', 'test', example('go-election'), '-run', 'Elects', '--seeds', '1000000'], hasRuns('runs.jsonl')),
  );
});
