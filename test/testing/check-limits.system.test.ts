/** All checks take the same limits and seeds, from their options and from the environment. */
import { afterEach, beforeEach, describe, expect, it, type MockInstance, vi } from 'vitest';
import { raft } from '../../src/algorithms/index.ts';
import type { RandomCheckOptions } from '../../src/host/campaigns/checks/check-options.ts';
import { checkCluster, checkSystem, exploreCluster, exploreSystem } from '../../src/testing/index.ts';
import { relay, small } from '../search/protocols/relay.ts';

/** Any run takes longer. */
const NO_TIME = 1e-9;

let warn: MockInstance;
beforeEach(() => {
  warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});
const warnings = (): string => warn.mock.calls.join('\n');

describe.each([
  ['checkSystem', (options: RandomCheckOptions) => checkSystem(relay(), options)],
  ['checkCluster', async (options: RandomCheckOptions) => checkCluster(raft, options)],
])('%s', (_, check) => {
  it('passes when its time is up, and says how much it has checked', async () => {
    await check({ seconds: NO_TIME, runs: 300, seed: 4 });
    expect(warnings()).toMatch(/no violation in 1 of 300 runs of seed 4 \(.*\) until its time was up/);
  });

  it('fails when it is aborted', async () => {
    await expect(check({ signal: AbortSignal.abort() })).rejects.toThrow(
      /inconclusive: no violation in 1 of .* aborted/,
    );
  });

  it('takes its length and its seed from the environment', async () => {
    vi.stubEnv('FIVENINES_SECONDS', String(NO_TIME));
    vi.stubEnv('FIVENINES_SEED', '77');
    await check({ runs: 300 });
    await check({ seed: 'fresh' });
    await check({ seed: 5 });
    expect(warnings().match(/in 1 run of seed \d+/g)).toEqual([77, 77, 5].map((seed) => `in 1 run of seed ${seed}`));
  });

  it.each([
    ['FIVENINES_SEED', 'random'],
    ['FIVENINES_RUNS', '1.5'],
    ['FIVENINES_SECONDS', '10min'],
  ])('refuses %s=%s', async (name, value) => {
    vi.stubEnv(name, value);
    await expect(check({})).rejects.toThrow(`${name} must be`);
  });

  it.each([{ seconds: -1 }, { seconds: '3' }, { signal: true }, { seed: 'new' }, { runs: 0 }])(
    'refuses %j',
    (options) => expect(check(options as never)).rejects.toThrow(`${Object.keys(options)[0]} must be`),
  );
});

it('a failure says how to repeat it, also with a fresh seed', async () => {
  const failure = (options: RandomCheckOptions) =>
    checkSystem(relay({ always: small }), options).catch((error) => error);
  const { message, report } = await failure({ seed: 'fresh' });
  expect((await failure({ seed: 'fresh' })).report.seed).not.toBe(report.seed);
  for (const [, name, value] of message.matchAll(/(FIVENINES_\w+)=(\d+)/g)) vi.stubEnv(name, value);
  expect((await failure({ seed: 'fresh' })).message).toBe(message);
});

it('an abort stops a search that is in progress', async () => {
  const controller = new AbortController();
  const check = checkSystem(relay(), { runs: 1e9, signal: controller.signal });
  controller.abort();
  await expect(check).rejects.toThrow('no violation in 20 of 1,000,000,000 runs');
});

it.each([
  ['exploreSystem', (signal: AbortSignal) => exploreSystem(relay(), { operations: 2, signal })],
  ['exploreCluster', (signal: AbortSignal) => exploreCluster(raft, { terms: 1, signal })],
])('%s fails when it is aborted', (_, explore) => expect(explore(AbortSignal.abort())).rejects.toThrow('interrupted'));
