import { describe, expect, it } from 'vitest';
import { raft } from '../../../src/algorithms/consensus/raft/raft.ts';
import type { SystemDefinition } from '../../../src/search/protocols/system.ts';
import {
  checkCluster,
  checkSystem,
  defineSystem,
  replaySystem,
  type SystemCheckOptions,
} from '../../../src/testing/index.ts';
import { kept, type Relay, relay, small } from './relay.ts';

const check = (system: unknown, options: SystemCheckOptions = {}) =>
  checkSystem(system as Relay, { runs: 100, ...options });
const failureOf = (system: unknown, options?: SystemCheckOptions) =>
  check(system, options).then(
    () => expect.unreachable(),
    (error) => error,
  );

describe('checkSystem', () => {
  it('shrinks nodes, faults and operations, and uses the words of the system', async () => {
    const { report } = await failureOf(relay({ always: small }));
    expect(report.counterexample.steps).toEqual([
      'front gets call #0 50; sends put to store',
      'store receives put {call: 0, value: 50} from front; sets values = [50], waiting = [{call: 0, value: 50}]; reports stored {value: 50}; writes to its disk',
    ]);
  });

  it('finds an acknowledgement before its sync without a crash', async () => {
    await check(relay({ durable: kept }));
    await expect(check(relay({ durable: kept }, { syncsFirst: false }), { faults: [] })).rejects.toThrow(
      'kept is violated: store has sent ack {call: 0, value: 0}, and would restart with {values: []',
    );
  });

  it.each(['loss', 'partition', 'crash'] as const)('finds a call that waits for ever after a %s', async (fault) => {
    const system = relay({
      eventually: { answered: ({ history }) => history.every(({ status }) => status !== 'pending') },
    });
    await check(system, { faults: [] });
    await expect(checkSystem(system, { faults: [fault] })).rejects.toThrow('answered is violated');
  });

  it('reorders datagrams, and not streams', async () => {
    const system = relay({
      faults: [],
      always: {
        ordered: ({ nodes, history }) => nodes[1].state.values.every((value, i) => value === history[i].operation),
      },
    });
    await check(system, { transport: 'stream' });
    await expect(check(system)).rejects.toThrow('ordered is violated');
  });

  it('fires timers late, unless the system relies on clocks', async () => {
    const system = defineSystem({
      name: 'timers',
      nodes: { node: 2 },
      faults: [],
      create: (env) => ({
        state: {},
        start: () => env.setTimer(0, 1 + env.self),
        timeout: () => env.report({ type: 'fired' }),
      }),
      always: { punctual: ({ nodes }) => nodes[0].events.length >= nodes[1].events.length },
    });
    await check({ ...system, reliesOnClocks: true });
    await expect(check(system)).rejects.toThrow('punctual is violated');
  });

  it('counts only timers towards recoversWithin, however many messages are needed', async () => {
    const system: SystemDefinition<{ hops: number; hasFired: boolean }> = {
      name: 'hops',
      nodes: { node: 1 },
      faults: [],
      recoversWithin: 10,
      create(env) {
        const state = { hops: 0, hasFired: false };
        const hop = () => {
          env.setTimer(0, 100);
          if (++state.hops < 500) env.send(0, { kind: 'hop' });
        };
        return { state, start: hop, receive: hop, timeout: () => Object.assign(state, { hasFired: true }) };
      },
      eventually: {
        arrived: ({ nodes }) => nodes[0].state.hops === 500,
        fired: ({ nodes }) => nodes[0].state.hasFired,
      },
    };
    await check(system, { runs: 5, ignore: ['fired'] });
    await expect(check(system, { maxSteps: 1 })).rejects.toThrow('fired is violated');
  });

  it('checks transactions for isolation', async () => {
    const lists = (node: number): SystemDefinition => ({
      name: 'lists',
      nodes: { node },
      faults: [],
      model: 'serializable',
      operations: [{}],
      stamp: (_, call) => ({
        f: 'txn',
        value: [
          ['r', 'x', null],
          ['append', 'x', call],
        ],
      }),
      create(env) {
        const state: number[] = [];
        return {
          state,
          request(_, call) {
            env.reply(call, [
              ['r', 'x', state],
              ['append', 'x', call],
            ]);
            state.push(call);
          },
        };
      },
    });
    await check(lists(1));
    await expect(check(lists(2))).rejects.toThrow('isolation is violated');
  });

  it('says what it has tried', async () => {
    const { tried, notDelivered } = await check(relay({ messages: ['put', 'ack', 'nack'] }));
    expect(notDelivered).toEqual(['nack']);
    expect(Object.keys(tried.faults).filter((fault) => tried.faults[fault] > 0)).toEqual([
      'crash',
      'partition',
      'loss',
      'duplicate',
    ]);
  });

  let outside = 0;
  it.each<[string, object]>([
    ['inconclusive: no operation succeeded', { create: () => ({ request() {} }) }],
    ['inconclusive: the nodes did nothing', { operations: undefined }],
    ['inconclusive: no run reached never', { sometimes: { never: () => false } }],
    ['exception is violated: front throws SyntaxError', { create: () => ({ request: () => JSON.parse('') }) }],
    ['did you mean', { allways: small }],
    ['must return true or false', { always: { forgot() {} } }],
    ['returns a promise', { create: () => ({ async request() {} }) }],
    ['must be JSON data', { operations: [1n] }],
    ['nodes.front must be', { nodes: { front: { min: 2, max: 1 } } }],
    ['has the form { f, key?, value? }', { model: 'register' }],
    ['do not reproduce', { always: { impure: () => ++outside !== 5 } }],
  ])('rejects with "%s"', (message, more) => expect(check(relay(more))).rejects.toThrow(message));

  it('and checkCluster refuse the subjects of each other', async () => {
    await expect(check(raft)).rejects.toThrow('raft is not a protocol definition');
    expect(() => checkCluster(relay() as never)).toThrow('test a protocol definition with checkSystem');
  });
});

describe('replaySystem', () => {
  it('takes the printed line, fails until the bug is fixed, and never passes by omission', async () => {
    const broken = relay({ durable: kept }, { syncsFirst: false });
    const stored = JSON.parse(/^replaySystem\(system, (.*)\);$/m.exec((await failureOf(broken)).message)![1]);
    expect(() => replaySystem(broken, stored)).toThrow('kept is violated');
    replaySystem(relay({ durable: kept }), stored);
    expect(() => replaySystem({ ...broken, durable: {} }, stored)).toThrow('has no such property');
    expect(() => replaySystem({ ...broken, create: () => ({ state: { values: [] }, request() {} }) }, stored)).toThrow(
      'tests nothing',
    );
    expect(() => replaySystem(broken, { ...stored, steps: [['sync', 7]] })).toThrow('step 1 of the counterexample');
  });
});
