/** A pass names what could have hidden a bug, and nothing else. */
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { SystemDefinition } from '../../../src/search/protocols/system.ts';
import { checkSystem, exploreSystem } from '../../../src/testing/index.ts';
import { breadth } from '../../full.ts';

// biome-ignore lint/suspicious/noExplicitAny: the properties read fields that no type has.
type System = SystemDefinition<any, string>;

class Lock {
  owner = 0;

  isHeld(): boolean {
    return Reflect.get(this, 'holder') !== undefined;
  }
}

/** A register on a disk. Its second node gets a copy. */
const register = (more: Partial<System>): System => ({
  name: 'register',
  nodes: { server: 2 },
  operations: ['add'],
  faults: ['crash'],
  stateIsComplete: true,
  create: (env, { peers }) => ({
    state: {
      count: 0,
      voters: new Set([0]),
      byKey: { first: 0 },
      key: 'absent',
      locks: new Map([['a', new Lock()]]),
      frozen: Object.freeze({ term: 0 }),
    },
    request(_, call) {
      this.state.count++;
      env.storage.append(this.state.count);
      for (const peer of peers) env.send(peer, { kind: 'copy' });
      env.reply(call);
    },
    receive() {
      // Only a single step has this field.
      this.state.copied = true;
      if (this.state.count === 0) delete this.state.copied;
    },
  }),
  always: { counts: ({ nodes }) => nodes.every(({ state }) => state.count >= 0) },
  ...more,
});

afterEach(() => vi.restoreAllMocks());

describe.each([
  ['checkSystem', (system: System) => checkSystem(system, { runs: breadth({ ci: 20, full: 60 }) })],
  ['exploreSystem', (system: System) => exploreSystem(system, { operations: 2, crashes: 1 })],
])('%s', (_, test) => {
  const gapsOf = async (more: Partial<System>) => {
    vi.spyOn(console, 'warn').mockImplementation(() => {});
    return (await test(register(more))).neverOccurred;
  };
  const all = (holds: (state: never) => boolean): Partial<System> => ({
    always: { holds: ({ nodes }) => nodes.every(({ state }) => holds(state as never)) },
  });

  it.each<[string, Partial<System>]>([
    ['the field nodes[].state.cuont, which "holds" reads', all(({ cuont }) => !(cuont < 0))],
    ['the field nodes[].state.voters.length, which "holds" reads', all(({ voters: { length } }) => !(length > 1))],
    ['the field nodes[].state.frozen.trem, which "holds" reads', all(({ frozen: { trem } }) => !trem)],
    [
      'the field nodes[].state.locks[].ownr, which "holds" reads',
      all(({ locks }) => [...(locks as Map<string, never>).values()].every(({ ownr }) => !ownr)),
    ],
    [
      'the field nodes[].state.locks[].holder, which "holds" reads',
      all(({ locks }) => !(locks as Map<string, Lock>).get('a')?.isHeld()),
    ],
    ['the field after.term, which "grows" reads', { everyStep: { grows: (_, after) => !(after.term < 0) } }],
    ['the field sent.count, which "kept" reads', { durable: { kept: (sent) => !Reflect.get(sent, 'count') } }],
    [
      'a failure of "one", even on corrupted states and answers: check the names and values that it looks for',
      { always: { one: ({ nodes }) => nodes.filter(({ role }) => role === 'leader').length <= 1 } },
    ],
    ['a check of a property: there is none, so only exceptions and halts fail the test', { always: {} }],
    ['the declared message snapshot', { messages: ['copy', 'snapshot'] }],
    ['a restart of server, although it writes to its disk: add crash to faults', { faults: ['pause'] }],
  ])('names %s', async (gap, more) => {
    const gaps = await gapsOf(more);
    // A misspelt field also keeps its property from failing.
    expect(gaps?.slice(gap.startsWith('the field') ? 1 : 0)).toEqual([gap]);
  });

  it.each<[string, Partial<System>]>([
    ['a field that only some states have', all(({ copied }) => copied !== false)],
    ['a key that comes from the data', all(({ byKey, key }) => byKey[key] === undefined)],
    ['a property of the history alone', { always: { few: ({ history }) => history.length < 100 } }],
    ['a field in a map', all(({ locks }) => (locks as Map<string, Lock>).get('a')?.owner === 0)],
    ['a property that reads a set', all(({ voters }) => [...(voters as Set<number>)].length === 1)],
    ['a disk that is declared reliable', { faults: ['crash'], reliable: ['server'] }],
  ])('is silent about %s', async (_, more) => expect(await gapsOf(more)).toEqual([]));

  it('is silent about faults that the definition has not listed', async () => {
    expect(await gapsOf({ faults: undefined })).toEqual([]);
  });

  it('is silent about the network of one node', async () => {
    const create: System['create'] = (env) => ({ state: { count: 0 }, request: (_, call) => env.reply(call) });
    expect(await gapsOf({ nodes: { server: 1 }, faults: undefined, create })).toEqual([]);
  });
});

describe('checkSystem', () => {
  const quietly = (more: Partial<System>) => {
    vi.spyOn(console, 'warn').mockImplementation(() => {});
    return checkSystem(register(more), { runs: 60 });
  };

  it('names clocks that a protocol relies on and that never drift', async () => {
    expect((await quietly({ reliesOnClocks: true })).neverOccurred).toEqual([expect.stringContaining('clock drift')]);
    expect((await quietly({ reliesOnClocks: true, faults: ['crash', 'clock-drift'] })).neverOccurred).toEqual([]);
  });

  it.each([(call: number) => `i${call}`, (call: number) => call])(
    'takes the timers of calls for one',
    async (nameOf) => {
      const create: System['create'] = (env) => ({
        state: { count: 0 },
        request(_, call) {
          env.setTimer(nameOf(call), 1000);
          if (call > 0) env.cancelTimer(nameOf(call));
          env.reply(call);
        },
        timeout() {},
      });
      expect((await quietly({ create })).neverOccurred).toEqual([]);
    },
  );

  it('still fails a property that remembers the last state', async () => {
    let last = 0;
    const neverFalls: NonNullable<System['always']>[string] = ({ nodes, history }) => {
      const hasFallen = history.length > 0 && nodes[0].state.count < last;
      last = nodes[0].state.count;
      return !hasFallen;
    };
    await expect(quietly({ always: { neverFalls } })).rejects.toThrow('neverFalls is violated');
  });
});
