/** The search spends its steps where operations succeed, and injects the faults that a definition lists. */
import { describe, expect, it } from 'vitest';
import { LocalClock } from '../../../src/search/protocols/schedule/local-clock.ts';
import type { SystemDefinition, SystemEnvironment, SystemFault } from '../../../src/search/protocols/system.ts';
import { checkSystem, exploreSystem, replaySystem } from '../../../src/testing/index.ts';

type System = SystemDefinition<{ isBad: boolean }>;

const system = (
  handlers: (env: SystemEnvironment, state: { isBad: boolean }) => object,
  more: Partial<System> = {},
): System => ({
  name: 'subject',
  nodes: { node: 2 },
  faults: [],
  stateIsComplete: true,
  always: { good: ({ nodes }) => nodes.every(({ state }) => !state.isBad) },
  create(env) {
    const state = { isBad: false };
    return { state, ...handlers(env, state) };
  },
  ...more,
});
const check = (subject: System, runs = 100) => checkSystem(subject, { runs });

describe('clients', () => {
  const onlyLast = (redirect?: number): System =>
    system(
      (env) => ({
        request: (_: unknown, call: number) => (env.self === 7 ? env.reply(call) : env.refuse(call, redirect)),
      }),
      {
        nodes: { node: 8 },
        operations: ['go'],
      },
    );

  it('try the other nodes after a refusal, and the named one first', async () => {
    const blind = (await check(onlyLast())).tried;
    const guided = (await check(onlyLast(7))).tried;
    expect(blind.operations.ok).toBeGreaterThan(20 * (blind.operations.refused ?? 0));
    expect(guided.retries).toBeLessThanOrEqual(guided.operations.ok);
    expect(blind.retries).toBeGreaterThan(blind.operations.ok);
  });

  it('get runs that are long enough for a slow protocol', async () => {
    const relaying = system(
      (env) => ({
        request: (_: unknown, call: number) => env.send(0, { kind: 'hop', call, left: 150 } as never),
        receive: (_: number, { call, left }: { call: number; left: number }) =>
          left === 0 ? env.reply(call) : env.send(0, { kind: 'hop', call, left: left - 1 } as never),
      }),
      {
        operations: ['go'],
        nodes: { node: 1 },
        sometimes: { many: ({ history }) => history.slice(8).some(({ status }) => status === 'ok') },
      },
    );
    await check(relaying, 64);
  });

  it('make a search inconclusive if almost none succeeds', async () => {
    const rarely = system(
      (env) => ({ request: (_: unknown, call: number) => env.random() < 0.01 && env.reply(call) }),
      { operations: ['go'] },
    );
    await expect(check(rarely, 200)).rejects.toThrow('inconclusive: almost no operation succeeded');
  });
});

/** The timer of node 1 must fire before that of node 0, which is `margin` times as long. */
const race = (margin: number): System =>
  system(
    (env) => ({
      start: () => env.setTimer(0, env.self === 0 ? 1000 * margin : 1000),
      timeout: () => env.report({ type: 'fired' }),
    }),
    { reliesOnClocks: true, always: { ordered: ({ nodes }) => nodes[1].events.length >= nodes[0].events.length } },
  );

const BROKEN_BY: [SystemFault, System, string][] = [
  [
    'clock-skew',
    system((env, state) => ({
      start: () => env.send(1 - env.self, { kind: 'time', at: env.wallClock() } as never),
      receive: (_: number, { at }: { at: number }) =>
        Object.assign(state, { isBad: env.wallClock() > at + 100_000 && env.now() === 0 }),
    })),
    'has its wall clock set',
  ],
  ['clock-drift', race(1.05), 'has a clock that runs 10 %'],
  ['pause', race(100), 'node1 pauses'],
  [
    'failed-write',
    system((env, state) => ({
      start: () => env.storage.sync(),
      storageFailed: () => Object.assign(state, { isBad: true }),
    })),
    'fails to sync',
  ],
  [
    'permanent-crash',
    system((env) => ({ start: () => env.setTimer(0, 1), timeout() {} }), {
      eventually: { up: ({ nodes }) => nodes.every(({ up }) => up) },
    }),
    'crashes, and stays down',
  ],
];

describe.each(BROKEN_BY)('the fault %s', (fault, subject, sentence) => {
  it('is off unless it is listed, and its counterexample replays', async () => {
    await check(subject);
    const listing = { ...subject, faults: [fault] };
    const { message, report } = await check(listing).catch((error) => error);
    expect(message).toContain(sentence);
    const stored = JSON.parse(JSON.stringify(report.counterexample.schedule));
    expect(stored.format).toBe(2);
    expect(() => replaySystem(listing, stored)).toThrow('is violated');
    expect(() => replaySystem(subject, stored)).toThrow(`rules out what this run had: ${fault}`);
  });
});

describe('the bounds of faults', () => {
  it('limit drift', async () => {
    await check({ ...race(1.25), faults: ['clock-drift'] });
    await check({ ...race(1.05), faults: ['clock-drift'], faultBounds: { drift: 0.02 } });
  });

  it('limit the nodes that stay down, also in an exploration', async () => {
    const survivor: System = {
      ...BROKEN_BY[4][1],
      faults: ['permanent-crash'],
      eventually: { survivor: ({ nodes }) => nodes.some(({ up }) => up) },
    };
    await check(survivor);
    await exploreSystem(survivor, { crashes: 2 });
    const both = { ...survivor, faultBounds: { down: 2 } };
    await expect(check(both)).rejects.toThrow('survivor is violated');
    await expect(exploreSystem(both, { crashes: 2 })).rejects.toThrow('survivor is violated');
  });

  it.each([{ drift: 1 }, { skew: -1 }, { down: 0.5 }, { dirft: 0.1 }])('refuse %j', (faultBounds) =>
    expect(check({ ...race(2), faultBounds })).rejects.toThrow('faultBounds'),
  );
});

it('a failed write crashes a process that has no handler for it', async () => {
  const { tried } = await check(system((env) => ({ start: () => env.storage.sync() }), { faults: ['failed-write'] }));
  expect(tried.faults['failed-write']).toBeGreaterThan(0);
});

it.each([-999_000, -100_000, 1, 333_333])('a timer is never early on a clock that drifts by %i ppm', (ppm) => {
  const clock = new LocalClock();
  clock.drift(17, ppm);
  for (let reading = 17; reading < 3000; reading++)
    expect(clock.read(clock.when(reading))).toBeGreaterThanOrEqual(reading);
});
