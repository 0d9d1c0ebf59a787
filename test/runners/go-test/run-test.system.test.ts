/** Single runs of the tests in lab/, which are built once. */
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { SECOND } from '../../../src/core/time.ts';
import { buildTests, type TestPackage } from '../../../src/runners/go-test/build-tests.ts';
import { type GoRun, listTests, runTest, type TestSettings } from '../../../src/runners/go-test/run-test.ts';
import { shortenOutput } from '../../../src/runners/go-test/shorten-output.ts';
import { breadth } from '../../full.ts';
import { BUILD_TIMEOUT_MS, goRelease, hasGo } from '../../programs/go/has-go.ts';

const SETTINGS: TestSettings = {
  timeout: 600 * SECOND,
  short: false,
  env: {},
  parallel: 8,
  steps: 1e9,
  isVerbose: false,
  args: [],
  failsOnLeak: false,
};
const seedsUpTo = (last: number): number[] => Array.from({ length: last }, (_, index) => index + 1);
const LEAK_SEEDS = seedsUpTo(breadth({ ci: 1, full: 3 }));

describe.skipIf(!hasGo)('a run of a Go test (needs go)', () => {
  let lab: TestPackage;
  beforeAll(async () => {
    [lab] = (await buildTests([join(import.meta.dirname, 'lab')], { tags: 'http', isTimed: true })).packages;
  }, BUILD_TIMEOUT_MS);

  function runnerOf(pattern: string, changes: Partial<TestSettings> = {}): (seed: number) => GoRun {
    const settings = { ...SETTINGS, ...changes };
    const [test] = listTests(lab, pattern, settings);
    return (seed) => runTest(lab, test, seed, settings) as GoRun;
  }

  it.each(['DoubleVote', 'ApplyOrder', 'LostWakeup', 'DuplicateID', 'StaleLeader', 'TwoOwners', 'RewrittenFile'])(
    'finds the bug of %s within 100 seeds, repeats it, and finds none in its correction',
    (name) => {
      const [planted, fixed] = [runnerOf(name), runnerOf(name, { env: { FIXED: '1' } })];
      const seed = seedsUpTo(100).find((each) => planted(each).verdict === 'failed') as number;
      expect(seed).toBeDefined();
      expect(planted(seed)).toEqual(planted(seed));
      for (const each of [seed, ...seedsUpTo(breadth({ ci: 3, full: 200 }))])
        expect(fixed(each).verdict).toBe('passed');
    },
  );

  it('has another schedule for each seed, and keeps it if the test logs and collects garbage', () => {
    const seeds = seedsUpTo(breadth({ ci: 4, full: 40 }));
    const [quiet, noisy] = [runnerOf('Schedule'), runnerOf('Schedule', { env: { NOISY: '1' } })].map((run) =>
      seeds.map((seed) => /schedule (\w+)/.exec(run(seed).output)?.[1]),
    );
    expect(new Set(quiet).size).toBe(seeds.length);
    expect(noisy).toEqual(quiet);
  });

  it('keeps the order of the goroutines if a log line reads the clock', () => {
    const [quiet, noisy] = [runnerOf('Schedule'), runnerOf('Schedule', { env: { NOISY: 'clock' } })].map((run) =>
      seedsUpTo(4).map((seed) => /order (\w+)/.exec(run(seed).output)?.[1]),
    );
    expect([new Set(quiet).size, noisy]).toEqual([4, quiet]);
  });

  describe.each([
    ['a quiescent process', {}],
    ['a process with a sleeping loop', { BUSY: '1' }],
  ])('in %s', (_, env) => {
    it.each([
      ['LeakLockOrder', 2],
      ['LeakLateResult', 1],
      ['LeakAfterHours', 1],
      ['LeakInTimer', 1],
      ['LeakCondition', 1],
      ['LeakBeforePanic', 1],
    ])('names the goroutines of %s, and fails only with the flag', (name, count) => {
      for (const seed of LEAK_SEEDS) {
        const { verdict, leakedStacks = '' } = runnerOf(name, { env })(seed);
        expect([verdict, leakedStacks.match(/^goroutine /gm)?.length]).toEqual(['passed', count]);
        expect(leakedStacks).toContain(`lab.Test${name}.func`);
      }
      expect(runnerOf(name, { env, failsOnLeak: true })(1).verdict).toBe('failed');
    });

    it.each([
      'WorkerOfInit',
      'SleepingLoops',
      'WokenByLoop',
      'DistantTimers',
      'Listener',
      'SignalHandler',
      'Finalizer',
      'ExitAfterwards',
    ])('finds no leak in %s', (name) => {
      for (const run of LEAK_SEEDS.map(runnerOf(`Tidy${name}`, { env, failsOnLeak: true })))
        expect([run.verdict, run.leak, run.leakedStacks]).toEqual(['passed', undefined, undefined]);
    });
  });

  it('takes the branches for Linux', () => {
    expect(runnerOf('SystemName')(1)).toMatchObject({
      verdict: 'passed',
      output: expect.stringContaining('runtime.GOOS is linux'),
    });
  });

  it('passes, and says that leaks are unchecked, if a goroutine loops forever after the test', () => {
    expect(runnerOf('Restless', { steps: 5e6 })(1)).toMatchObject({ verdict: 'passed', leak: 'unchecked' });
  });

  it('lets loops, recursion and encoders take virtual time, but not logging', () => {
    const [loop, recursion, encoder, logging] = (runnerOf('Computation')(1).output.match(/(?<=took )\d+/g) ?? []).map(
      Number,
    );
    // A million iterations, 242,784 calls and 10,000 entries, of which the rounding drops at most 66 µs.
    expect(Math.abs(loop - 1000)).toBeLessThanOrEqual(66);
    expect(Math.abs(recursion - 243)).toBeLessThanOrEqual(66);
    expect(encoder).toBeGreaterThan(50);
    expect(logging).toBe(0);
  });

  it('moves the clock with every reading, and never back', () => {
    for (const { output } of seedsUpTo(5).map(runnerOf('Readings'))) expect(output).toContain('--- PASS');
  });

  it.skipIf(goRelease < 25)('passes a correct test that uses testing/synctest (needs Go 1.25)', () => {
    for (const { output } of seedsUpTo(40).map(runnerOf('Bubble'))) expect(output).toContain('--- PASS');
  });

  it('draws other numbers from math/rand for each seed, also in Go 1.19', () => {
    const drawn = [1, 2].map(runnerOf('Draws')).map(({ output }) => /drawn \d+/.exec(output)?.[0]);
    expect(new Set(drawn).size).toBe(2);
  });

  it.each([
    ['Loopback', {}, 'passed', /PASS: TestLoopbackAndFiles/],
    ['Long', {}, 'passed', /PASS: TestLong \(300\.0\ds\)/],
    ['Long', { short: true }, 'skipped', /SKIP/],
    [
      'Long',
      { timeout: 60 * SECOND },
      'failed',
      /timed out after 1m0s[\s\S]*\[sleep\]:\n +at lab\.TestLong \(lab\/features_test\.go:\d+\)/,
    ],
    ['Forever', {}, 'failed', /timed out after 10m0s[\s\S]*at lab\.TestAcceptsForever/],
    ['Forever', { timeout: 0 }, 'failed', /all goroutines are asleep[\s\S]*at lab\.TestAcceptsForever/],
    ['Spins', { steps: 5e6 }, 'failed', /endless loop.*\n +at lab\.TestSpins \(lab\/features_test\.go:\d+\)/],
    ['Subprocess', {}, 'unsupported', /a subprocess \(os\/exec\) is not simulated/],
    ['UnixSocket', {}, 'unsupported', /the network unix is not simulated/],
    ['QuotesFailure', {}, 'passed', /PASS: TestQuotesFailure/],
    ['CountsGoroutines', {}, 'passed', /goroutines \[3 3\] \[4 4\] \[3 3\]/],
    ['Cases/good', {}, 'passed', /PASS: TestCases\/good/],
    ['Cases', {}, 'failed', /wrong[\s\S]*FAIL: TestCases\/bad/],
  ])('of %s with %o has the verdict %s', (pattern, changes, verdict, text) => {
    const run = runnerOf(pattern, changes)(1);
    expect([run.verdict, shortenOutput(run.output)]).toEqual([verdict, expect.stringMatching(text)]);
  });

  it('lists the same tests whatever TestMain prints', () => {
    expect(listTests(lab, '', { ...SETTINGS, env: { BANNER: '1' } })).toEqual(listTests(lab, '', SETTINGS));
  });

  it('is refused for a pattern that Go cannot parse', () => {
    expect(() => runnerOf('(')).toThrow(/invalid regexp/);
  });
});
