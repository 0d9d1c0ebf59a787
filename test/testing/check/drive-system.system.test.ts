import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, expectTypeOf, it, vi } from 'vitest';
import { MILLISECOND, SECOND } from '../../../src/core/time.ts';
import { asyncModules } from '../../../src/search/protocols/registry.ts';
import {
  asyncNode,
  type DrivenRun,
  defineSystem,
  driveSystem,
  FailedDrivenRun,
  replaySystem,
  type SystemDefinition,
} from '../../../src/testing/index.ts';
import { folderWith, temporaryFolder } from '../../cli/fivenines.ts';

afterEach(() => vi.restoreAllMocks());
afterAll(() => void asyncModules.splice(0));

type State = { got: number[]; ticks: number; broken: number };
type Copy = { kind: 'copy'; value: number };

/** A node sends each value to its peers, and answers before that value is durable. Its timer ticks each second. */
const relay = (more: Partial<SystemDefinition<State, number, Copy, number>> = {}, ticksIdly = false) =>
  defineSystem<State, number, Copy, number>({
    name: 'relay',
    nodes: { node: 3 },
    operations: [1],
    create(env, { peers }) {
      const state: State = { got: [], ticks: 0, broken: 0 };
      return {
        state,
        start({ records }) {
          state.got = [...records];
          env.setTimer('tick', SECOND);
        },
        timeout() {
          state.ticks++;
          if (!ticksIdly) env.report({ type: 'tick' });
          env.setTimer('tick', SECOND);
        },
        request(value, call) {
          state.got.push(value);
          env.storage.append(value);
          env.storage.sync();
          for (const peer of peers) env.send(peer, { kind: 'copy', value });
          env.reply(call, value);
        },
        receive: (_, { value }) => void state.got.push(value),
        disconnected: () => void state.broken++,
      };
    },
    ...more,
  });

const kept: Parameters<typeof relay>[0] = {
  always: {
    kept: ({ nodes, history }) => history.every(({ node, operation }) => nodes[node].state.got.includes(operation)),
  },
};
type RelayRun = DrivenRun<State, number, Copy>;

// Three nodes tick 100 times each before the third one is old.
it('shows the idle ticks of a driven run as one step', async () => {
  const system = relay({ always: { young: ({ nodes }) => nodes[2].state.ticks < 100 } }, true);
  const { counterexample } = await driveSystem(system, (run) => run.advance(200 * SECOND)).catch((error) => error);
  expect(counterexample.steps).toEqual([expect.stringContaining('following 299 idle ticks')]);
});
const gotOf = ({ nodes }: RelayRun): number[][] => nodes.map(({ state }) => state.got);
const failureOf = (driving: Promise<void>): Promise<FailedDrivenRun> =>
  driving.then(
    () => expect.unreachable(),
    (error) => error,
  );

describe('a driven run', () => {
  it('works only in until and advance, and fires timers on time', () =>
    driveSystem(relay(), (run) => {
      expect(run.call(0, 7)).toEqual({ status: 'ok', result: 7 });
      expect(gotOf(run)).toEqual([[7], [], []]);
      run.until(({ nodes }) => nodes[1].state.got.length === 1);
      expect(gotOf(run)).toEqual([[7], [7], []]);
      run.advance(2.5 * SECOND);
      expect(run.nodes[2]).toMatchObject({ now: 2.5 * SECOND, state: { got: [7], ticks: 2 } });
      run.until(({ nodes }) => nodes[0].now >= 2.7 * SECOND);
      expect(run.nodes[0].now).toBe(2.7 * SECOND);
    }));

  it('loses, holds and partitions until the rule ends', () =>
    driveSystem(relay(), (run) => {
      const release = run.hold(({ message }) => message.value === 1);
      run.lose(({ to, message }) => to === 2 && message.value === 2);
      run.call(0, 1);
      run.call(0, 2);
      run.advance(0);
      release();
      run.advance(0);
      expect(gotOf(run)).toEqual([[1, 2], [2, 1], [1]]);
      run.partition([1]);
      run.call(0, 3);
      run.heal();
      run.call(0, 2);
      run.advance(0);
      expect(gotOf(run).slice(1)).toEqual([
        [2, 1, 2],
        [1, 3, 2],
      ]);
    }));

  it('keeps the order of a stream, and breaks it at a loss', () =>
    driveSystem(relay({ transport: 'stream' }), (run) => {
      const release = run.hold(({ to, message }) => to === 1 && message.value === 1);
      run.lose(({ to, message }) => to === 2 && message.value === 2);
      for (const value of [1, 2, 3]) run.call(0, value);
      run.advance(0);
      expect(gotOf(run).slice(1)).toEqual([[], [1]]);
      release();
      run.advance(0);
      expect(run.nodes.map(({ state }) => state)).toMatchObject([{ broken: 1 }, { got: [1, 2, 3] }, { got: [1] }]);
    }));

  it('pauses a node, and keeps the writes that a crash is told to', () =>
    driveSystem(relay(), (run) => {
      run.pause(1);
      run.call(0, 1);
      run.call(0, 2);
      run.crash(0, { keptWrites: 1 });
      run.restart(0);
      run.advance(3 * SECOND);
      expect(gotOf(run)).toEqual([[1], [], [1, 2]]);
      run.resume(1);
      run.advance(0);
      expect(run.nodes[1].state).toMatchObject({ got: [1, 2], ticks: 1 });
    }));

  it('lets time pass in a network that is never idle', () => {
    const create: SystemDefinition['create'] = (env) => ({
      state: {},
      start: () => env.self === 0 && env.send(1, { kind: 'token' }),
      receive: (from, token) => env.send(from, token),
    });
    return driveSystem({ name: 'ring', nodes: { node: 2 }, create }, (run) => {
      run.advance(SECOND);
      expect(run.nodes[0].now).toBe(SECOND);
    });
  });

  it('drives async nodes of several roles, from an async script', async () => {
    const folder = folderWith({
      'front.mjs': `export default (env) => { let until = 0; return { get state() { return { holds: performance.now() < until }; },
        async request(_, call) { await env.ask(1, { kind: 'get' }); until = performance.now() + 30; env.reply(call); } }; }`,
    });
    const system = defineSystem({
      name: 'roles',
      nodes: { front: 1, store: 1 },
      operations: ['go'],
      create: {
        front: await asyncNode<{ holds?: boolean }>(join(folder, 'front.mjs')),
        store: (env) => ({ state: { holds: false }, receive: (_, request) => env.respond(request, { kind: 'got' }) }),
      },
    });
    await driveSystem(system, async (run) => {
      const call = run.call(0, 'go');
      run.until(() => call.status === 'ok');
      await Promise.resolve();
      run.until(({ nodes }) => !nodes[0].state.holds);
      expect(run.nodes[0].now).toBe(30 * MILLISECOND);
      expect(() => run.call(1, 'go')).toThrow('store has no handler request');
    });
  });

  it('is typed from its definition', () =>
    driveSystem(relay(), (run) => {
      expectTypeOf(run).toEqualTypeOf<RelayRun>();
      expectTypeOf(run.call).parameter(1).toEqualTypeOf<number>();
    }));

  it('names a rule that has matched nothing', async () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    await driveSystem(relay(), (run) => run.lose(({ to }) => to === 9));
    expect(warn.mock.calls).toEqual([['relay passed, but lose(({ to }) => to === 9) matched no message']]);
  });
});

describe('a violation', () => {
  const losesWrite = (run: RelayRun): void => {
    run.call(0, 1);
    run.crash(0);
    run.restart(0);
    expect.unreachable();
  };

  it('has a trace, a page, and steps that replay', async () => {
    const writeTo = temporaryFolder();
    const error = await failureOf(driveSystem(relay(kept), losesWrite, { writeTo, nodes: { node: 2 } }));
    expect(error).toBeInstanceOf(FailedDrivenRun);
    expect(error.message).toMatch(
      /kept is violated in 3 steps, with 2 × node[\s\S]*2 {2}node0 crashes, and loses 1 unsynced write/,
    );
    expect(readdirSync(writeTo).sort()).toEqual(['.fivenines.files', 'kept.html', 'kept.steps.json', 'kept.txt']);
    for (const steps of [error.counterexample.schedule, join(writeTo, 'kept.steps.json')])
      expect(() => replaySystem(relay(kept), steps)).toThrow('kept is violated in 3 steps');
  });

  it('counts although the script catches it', async () => {
    const driving = driveSystem(relay(kept), (run) => expect(() => losesWrite(run)).toThrow());
    await expect(driving).rejects.toThrow('kept is violated');
  });

  it('of liveness is found after the script', async () => {
    const system = relay({ eventually: { copied: ({ nodes }) => nodes[1].state.got.length > 0 } });
    await driveSystem(system, (run) => run.call(0, 1));
    const driving = driveSystem(system, (run) => [run.partition([1]), run.call(0, 1)]);
    await expect(driving).rejects.toThrow('copied is violated');
  });

  it('of a long run shows its calls, faults and last steps, and its file has all', async () => {
    const writeTo = temporaryFolder();
    const script = (run: RelayRun): void => {
      run.call(1, 5);
      run.advance(100 * SECOND);
      losesWrite(run);
    };
    const { message } = await failureOf(driveSystem(relay(kept), script, { writeTo }));
    // A call, its 2 messages and its sync, 3 × 100 ticks, and 3 steps. The first one and the last 15 are shown.
    expect(message).toMatch(/ 1 {2}node1 gets call #0.*\n +…\n 293 {2}[\s\S]*without 291 steps/);
    expect(readFileSync(join(writeTo, 'kept.txt'), 'utf8')).toContain(' 150  node');
  });
});

describe('a mistake of a script', () => {
  it.each<[string, (run: RelayRun) => unknown, Parameters<typeof relay>[0]?]>([
    ['crash: 3 is not the id of a node', (run) => run.crash(3)],
    ['restart is impossible: node0 is running', (run) => run.restart(0)],
    ['call is impossible: node0 is down', (run) => [run.crash(0), run.call(0, 1)]],
    ['call is impossible: node0 is paused', (run) => [run.pause(0), run.call(0, 1)]],
    ['cannot keep 1 of the 0 unsynced writes', (run) => run.crash(0, { keptWrites: 1 })],
    ['node1 is in two groups', (run) => run.partition([0, 1], [1])],
    ['whole number of microseconds', (run) => run.advance(0.5)],
    ['must return true or false', (run) => run.until((() => {}) as never)],
    ['is impossible within a condition', (run) => run.until(() => Boolean(run.call(0, 1)))],
    ['until(() => false) does not hold within 5 s', (run) => run.until(() => false, { within: 5 * SECOND })],
    ['nothing more can happen', (run) => [[0, 1, 2].map((node) => run.crash(node)), run.until(() => false)]],
    [
      'copy from node0 to node1 is held',
      (run) => [run.hold(() => true), run.call(0, 1), run.advance(SECOND)],
      { faultBounds: { delay: MILLISECOND } },
    ],
  ])('is named: %s', async (text, script, more) => {
    await expect(driveSystem(relay(more), script)).rejects.toThrow(text);
  });

  it('keeps its own error, with the last steps of the run', async () => {
    const own = new RangeError('not as expected');
    const script = (run: RelayRun): void => {
      run.advance(5 * SECOND);
      throw own;
    };
    expect(await failureOf(driveSystem(relay(), script))).toBe(own);
    expect(own.message).toMatch(
      /^not as expected\nThe run has made 15 steps, and ends with:\n {3}6 {2}node2 .* sets ticks = 2;/,
    );
  });

  it('cannot act after its end', async () => {
    let late!: RelayRun;
    await driveSystem(relay(), (run) => {
      late = run;
    });
    expect(() => late.crash(0)).toThrow('the script has ended');
  });
});
