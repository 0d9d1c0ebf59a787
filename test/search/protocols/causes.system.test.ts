/** A failure shows its cause: the stack of an exception, the cycle of a failure of liveness, and what each step changed. */
import { describe, expect, it } from 'vitest';
import { abridged, printedValue, stateChanges } from '../../../src/search/protocols/schedule/state-changes.ts';
import type { SystemDefinition } from '../../../src/search/protocols/system.ts';
import { checkSystem, exploreSystem, replaySystem } from '../../../src/testing/index.ts';

const failureOf = (test: Promise<unknown>): Promise<Error & { cause: Error }> =>
  test.then(
    () => expect.unreachable(),
    (error) => error,
  );

describe.each([
  ['checkSystem', (system: SystemDefinition) => checkSystem(system)],
  ['exploreSystem', (system: SystemDefinition) => exploreSystem(system, { timeouts: 1 })],
])('%s', (_, test) => {
  const lastTerm = (log: { term: number }[]): number => log[0].term;
  const reader = (read: () => unknown): SystemDefinition => ({
    name: 'reader',
    nodes: { server: 1 },
    operations: ['read'],
    create: (env) => ({ state: {}, request: (_, call) => env.reply(call, read()) }),
  });

  it.each([
    ['a handler', reader(() => lastTerm([]))],
    ['a property', { ...reader(() => 1), always: { ordered: () => lastTerm([]) > 0 } }],
  ])("has the user's stack of an exception in %s", async (_, system) => {
    const error = await failureOf(test(system));
    expect(error.message).toMatch(/Cannot read properties.*\n +in lastTerm \(causes\.system\.test\.ts:\d+:\d+\)\n/);
    expect(error.message).not.toMatch(/hosted-node|user-code/);
    expect(error.cause.stack).toContain('lastTerm');
    const stored = JSON.parse(/replaySystem\(system, (.*)\);/.exec(error.message)?.[1] as string);
    expect(() => replaySystem(system, stored)).toThrow(expect.objectContaining({ cause: expect.any(TypeError) }));
  });

  /** After 40 steps of a handshake, the leader installs a snapshot, appends, is rejected, and begins again. */
  const looping: SystemDefinition<{ round: number }> = {
    name: 'looping',
    nodes: { leader: 1, follower: 1 },
    faults: [],
    stateIsComplete: true,
    create: (env, { role }) => ({
      state: { round: 0 },
      start: () => role === 'leader' && env.setTimer('begin', 1000),
      timeout: () => env.send(1, { kind: 'hello' }),
      receive(from, { kind }) {
        const next = { snapshot: 'installed', installed: 'append', append: 'reject' }[kind];
        const isGreeting = kind === 'hello' && ++this.state.round <= 20;
        env.send(from, { kind: isGreeting ? 'hello' : (next ?? 'snapshot') });
      },
    }),
    eventually: { done: ({ nodes }) => nodes[0].state.round > 100 },
  };

  it('shows the cycle of a failure of liveness, also if it begins late', async () => {
    const { message } = await failureOf(test(looping as SystemDefinition));
    expect(message).toMatch(/done is violated in a loop after 4\d steps/);
    expect(message).toContain('These 4 steps then repeat to the end of the run');
    const kinds = [...message.matchAll(/↻ +\w+ receives (\w+)/g)].map(([, kind]) => kind);
    expect(kinds).toEqual(['snapshot', 'installed', 'append', 'reject']);
  });
});

it('shows a stretch with each recurring step if their order varies', async () => {
  const { message } = await failureOf(
    checkSystem({
      name: 'candidates',
      nodes: { server: 3 },
      create(env, { peers }) {
        const wait = (): void => env.setTimer('election', 1000 + Math.floor(env.random() * 1000));
        return { state: {}, start: wait, timeout: () => [env.send(peers[0], { kind: 'vote' }), wait()], receive() {} };
      },
      eventually: { elected: () => false },
    }),
  );
  expect(message).toContain('in a varying order');
  const steps = [...message.matchAll(/↻ +\w+ (times out|receives)/g)].map(([, step]) => step);
  expect(steps).toEqual(Array(3).fill(['times out', 'receives']).flat());
});

it('a long last state shows the end of its log, and its other fields', () => {
  const state = printedValue({ log: Array.from({ length: 200 }, (_, i) => i), term: 7 });
  expect(abridged(state, 500)).toBe('{log: [… 197 more, 197, 198, 199], term: 7}');
});

describe('the changes of a state', () => {
  const entries = (...terms: number[]) => terms.map((term) => ({ term, command: 'set x' }));
  const entry = (term: number): string => `{term: ${term}, command: "set x"}`;

  it.each<[string, unknown, unknown, string[]]>([
    ['an appended entry', entries(1, 1), entries(1, 1, 2), [`log[2] = ${entry(2)}`]],
    ['several', entries(1, 1), entries(1, 1, 2, 3), [`log[2…] = [${entry(2)}, ${entry(3)}]`]],
    ['a truncation', entries(1, 2, 3), entries(1, 2), ['log.length = 2']],
    ['a compaction', entries(1, 2, 3), entries(2, 3), ['log = log[1…]']],
    ['a replaced tail', entries(1, 2, 2, 2), entries(1, 3, 3), [`log[1…] = [${entry(3)}, ${entry(3)}]`]],
    ['a replaced last entry', entries(1, 2, 2), entries(1, 3), [`log[1] = ${entry(3)}`, 'log.length = 2']],
    ['a short list whole', [1, 2], [1, 3], ['log = [1, 3]']],
    ['a slot of a map', new Map(entries(1, 2).entries()), new Map(entries(1, 2, 3).entries()), [`log.2 = ${entry(3)}`]],
    ['a removed slot', { ...entries(1, 2, 3) }, { ...entries(1, 2) }, ['log.2 = undefined']],
  ])('show %s', (_, before, after, changes) => {
    expect(stateChanges(printedValue({ log: before }), printedValue({ log: after }))).toEqual(changes);
  });
});

it('does not present a rising counter as an exact cycle', async () => {
  const counting: SystemDefinition<{ slot: number }> = {
    name: 'counting',
    nodes: { server: 1 },
    create: (env) => ({
      state: { slot: 0 },
      start: () => env.setTimer('next', 1000),
      timeout() {
        this.state.slot++;
        env.setTimer('next', 1000);
      },
    }),
    eventually: { done: ({ nodes }) => nodes[0].state.slot < 0 },
  };
  await expect(checkSystem(counting, { runs: 1 })).rejects.toThrow(
    'to the end of the run, though their values may change:',
  );
});
