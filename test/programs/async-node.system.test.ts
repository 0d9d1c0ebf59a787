import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { asyncNode } from '../../src/programs/async-node/async-node.ts';
import { DEFAULT_LIMITS } from '../../src/programs/guest-process.ts';
import { defineSystem } from '../../src/search/protocols/define-system.ts';
import { asyncModules } from '../../src/search/protocols/registry.ts';
import { checkSystem, exploreSystem, replaySystem } from '../../src/testing/index.ts';
import { folderWith } from '../cli/fivenines.ts';
import { breadth } from '../full.ts';

/** `body` is that of the handler of a call, on line 4. `members` replace those of the process. */
async function systemOf(body: string, { top = '', members = '', more = {} } = {}) {
  const code = `import assert from 'node:assert'; ${top}
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
export default (env, { peers }) => ({ state: {}, async request(_, call) {
${body};
env.reply(call); }, ${members} });`;
  const create = await asyncNode(join(folderWith({ 'node.mjs': code }), 'node.mjs'));
  return defineSystem({ name: 'subject', nodes: { server: 2 }, operations: ['go'], create, ...more });
}
const check = async (...given: Parameters<typeof systemOf>) => checkSystem(await systemOf(...given), { runs: 30 });
/** For a behavior that every run shows, whatever its schedule. */
const checkBriefly = async (...given: Parameters<typeof systemOf>) =>
  checkSystem(await systemOf(...given), { runs: breadth({ ci: 8, full: 30 }) });
const PASSED = { verdict: 'passed' };

beforeEach(() => {
  vi.spyOn(console, 'warn').mockImplementation(() => {});
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
});
afterEach(() => vi.restoreAllMocks());
// Test files share their modules, and checks behave differently once an async node is loaded.
afterAll(() => void asyncModules.splice(0));

describe('an async node', () => {
  it.each([
    ['a module variable', 'let used;', 'used'],
    ['a global', '', 'globalThis.used'],
    ['a prototype', '', 'Map.prototype.used'],
    ['the environment', '', 'process.env.used'],
    ['a module of Node', "import util from 'node:util';", 'util.used'],
    ['a lazy global', '', 'performance.used'],
  ])('shares %s with no other node or incarnation', async (_, top, place) => {
    const members = `start() { assert(!${place}); ${place} = 1; }`;
    expect(await checkBriefly('', { top, members })).toMatchObject(PASSED);
  });

  it('starts with the default limit of listeners', async () => {
    const members = 'start() { assert(events.defaultMaxListeners++ === 10); }';
    expect(await checkBriefly('', { top: "import events from 'node:events';", members })).toMatchObject(PASSED);
  });

  it('starts without the clocks, marks and immediates of an earlier process', async () => {
    const members = `start() {
      assert(performance.now() === 0 && performance.getEntries().length === 0 && +setTimeout(() => {}) === 1);
      const { pid } = process;
      performance.mark('start');
      setImmediate(() => assert(pid === process.pid));
    }`;
    expect(await check('await sleep(5)', { members })).toMatchObject(PASSED);
  });

  it('fires its timers in order, and never early', async () => {
    const body = `const order = []; const begin = Date.now();
      setImmediate(() => order.push(0));
      await Promise.all([30, 1, 20].map((ms) => sleep(ms).then(() => order.push(ms))));
      assert(order.join() === '0,1,20,30' && Date.now() - begin >= 30)`;
    expect(await check(body)).toMatchObject(PASSED);
  });

  const race = (wait: string) =>
    `assert(!this.state.busy); this.state.busy = true; await ${wait}; this.state.busy = false`;

  it.each([
    'sleep(1)',
    'new Promise(setImmediate)',
    'env.persist(1)',
    "env.ask(peers[0], { kind: 'ping' }, { timeout: 9 })",
  ])('takes another call during await %s', async (wait) => {
    const system = await systemOf(race(wait), { members: 'receive() {}' });
    const { counterexample } = await checkSystem(system, { runs: 30 }).catch((error) => error.report);
    expect(counterexample.steps).toHaveLength(2);
    expect(() => replaySystem(system, counterexample.schedule)).toThrow('exception is violated');
  });

  it('takes none between microtasks', async () => {
    expect(await check(race('Promise.resolve()'))).toMatchObject(PASSED);
  });

  it('keeps maps, sets and buffers in messages and states', async () => {
    const body = `const reply = await env.ask(peers[0], { kind: 'echo', data: new Map([[1, new Set([Buffer.from('a')])]]) });
      assert(reply.data instanceof Map && String([...reply.data.get(1)][0]) === 'a')`;
    const members =
      "state: new Map(), receive: (_, request) => env.respond(request, { kind: 'echoed', data: request.data })";
    const always = { map: ({ nodes }: { nodes: { state: unknown }[] }) => nodes[0].state instanceof Map };
    expect(await checkBriefly(body, { members, more: { always } })).toMatchObject(PASSED);
  });

  it.each([
    [
      "sleep(1).then(() => { throw new Error('lost'); })",
      /throws Error: lost \(unhandled rejection\)\s+in node\.mjs:4:/,
    ],
    ['process.exit(3)', /exited with code 3/],
    ["try { await fetch('http://peer'); } catch {}", /^fetch is not simulated.*runs as a program.*node\.mjs:4/s],
    ["(await import('node:net')).default.connect(1)", /^node:net \(connect\) is not simulated/],
    ["await (await import('node:fs/promises')).writeFile('/wal', '')", /^node:fs \(\/wal\) .* not simulated/],
    ["try { env.send(peers[0], 'text'); } catch {}", /must be an object with a text as its kind/],
    ['this.state.self = this.state', /contains itself/],
  ])('reports %s', (body, message) => expect(check(body)).rejects.toThrow(message));

  it('reports an endless loop of promises', async () => {
    // Every attempt of the shrinker runs up to the limit.
    const { steps } = DEFAULT_LIMITS;
    Object.assign(DEFAULT_LIMITS, { steps: breadth({ ci: 100_000, full: steps }) });
    onTestFinished(() => void Object.assign(DEFAULT_LIMITS, { steps }));
    await expect(check('for (;;) await null')).rejects.toThrow(/endless loop/);
  });

  it('must not wait before it returns its process', () =>
    expect(check('', { top: 'await new Promise(setImmediate);' })).rejects.toThrow('move that to async start()'));

  it('is audited for durability after its start has ended', async () => {
    const members =
      'async start({ records }) { await sleep(1); await env.persist(); this.state.kept = records.length; }, receive() {}';
    const more = { durable: { saved: (_: unknown, { kept }: { kept: number }) => kept > 0 } };
    const send = "env.send(peers[0], { kind: 'saved' })";
    expect(await check(`await env.persist(1); ${send}`, { members, more })).toMatchObject(PASSED);
    await expect(check(`env.persist(1); ${send}`, { members, more })).rejects.toThrow('saved is violated');
  });

  it('is called again after healing if a refusal has changed it', async () => {
    const body = 'if (!this.state.isWarm) { this.state.isWarm = true; return env.refuse(call); }';
    expect(await check(body, { more: { succeedsAfterHealing: true } })).toMatchObject(PASSED);
  });

  describe('shows properties', () => {
    const top = `class Base { #isBad = true; get isBad() { return this.#isBad; } }
      class Member extends Base { get self() { return this; } get next() { return new Member(); } get leader() { throw new Error('none'); } }
      class Log extends Array { get isBad() { return true; } }`;
    const reading = (state: string, read: (state: Record<string, never>) => unknown) =>
      checkBriefly('', {
        top,
        members: `state: ${state}`,
        more: { always: { good: ({ nodes }: never) => !read(Object(nodes[0]).state) } },
      });

    it.each([
      ['an inherited getter', '{ part: new Member() }'],
      ['a getter of a list', '{ part: new Log() }'],
      ['a non-enumerable field', "{ part: Object.defineProperty({}, 'isBad', { value: true }) }"],
    ])('%s', (_, state) =>
      expect(reading(state, ({ part }) => Object(part).isBad)).rejects.toThrow(
        'good is violated: the property is false',
      ),
    );

    it('no getter that fails, and refuses it by name only if one reads it', async () => {
      expect(await reading('new Member()', () => false)).toMatchObject(PASSED);
      await expect(reading('new Member()', ({ leader }) => leader)).rejects.toThrow(
        /^a property reads leader.*it throws Error: none/,
      );
      await expect(reading('new Member()', ({ self }) => self)).rejects.toThrow(
        /^a property reads self.*contains the object/,
      );
    });
  });

  it('disposes of resources and timers with using', async () => {
    const body = `const order = [];
      { using timer = setTimeout(() => assert.fail(), 1);
        using a = { [Symbol.dispose]: () => order.push('a') };
        await using b = { [Symbol.asyncDispose]: async () => order.push('b') }; }
      assert(order.join() === 'b,a')`;
    expect(await checkBriefly(body)).toMatchObject(PASSED);
  });

  it('takes no other call during persistSync, and may crash there', async () => {
    const members = 'start({ records }) { this.state.kept = records.length; }';
    const more = { always: { even: ({ nodes }: never) => Object(nodes[0]).state.kept % 2 === 0 } };
    expect(await check(race('env.persistSync(1)'))).toMatchObject(PASSED);
    await expect(check('env.persistSync(1); env.persistSync(2)', { members, more })).rejects.toThrow(
      'crashes during persistSync',
    );
  });

  it('cannot be explored', async () => {
    await expect(exploreSystem(await systemOf(''), { operations: 1 })).rejects.toThrow('cannot copy or compare');
  });
});
