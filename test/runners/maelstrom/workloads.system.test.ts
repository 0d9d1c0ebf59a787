/** Every workload accepts a correct node, and rejects a wrong one with the right property. */

import { describe, expect, it } from 'vitest';
import { SECOND } from '../../../src/core/time.ts';
import { judgeTest } from '../../../src/runners/maelstrom/judge-test.ts';
import { runTest } from '../../../src/runners/maelstrom/run-test.ts';
import { shrinkTest } from '../../../src/runners/maelstrom/shrink-test.ts';
import { drawPlan, type TestOptions } from '../../../src/runners/maelstrom/test-plan.ts';
import { topologyOf } from '../../../src/runners/maelstrom/topologies.ts';
import { WORKLOADS, type WorkloadName } from '../../../src/runners/maelstrom/workloads/registry.ts';
import { codeOf } from '../../programs/simulate.ts';

/** CommonJS in sloppy mode, as such nodes often are. Its first argument names its handlers. */
const code = await codeOf({
  'main.js': `
const lines = require('readline').createInterface({ input: process.stdin, output: process.stdout, terminal: false });
const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }));
const waiting = [];
const rpc = (dest, body) => new Promise((resolve) => send(dest, { ...body, msg_id: waiting.push(resolve) - 1 }));
const set = new Set(), sums = {};
let count = 0, adds = 0;
const gossip = (state) => ({ start: () => setInterval(() => peers.forEach((peer) => send(peer, { type: 'merge', state: state() })), 500) });
const sets = { ...gossip(() => [...set]), add: ({ element }) => (set.add(element), {}), read: () => ({ value: [...set] }),
  merge: ({ state }) => state.forEach((each) => set.add(each)) };
const counter = { ...gossip(() => sums), add: ({ delta }) => ((sums[id + ' ' + ++adds] = delta), {}),
  read: () => ({ value: Object.values(sums).reduce((a, b) => a + b, 0) }), merge: ({ state }) => void Object.assign(sums, state) };
const proxy = (service) => Object.fromEntries(['read', 'write', 'cas'].map((type) => [type, (body) => rpc(service, body)]));
const handlers = {
  echo: { echo: ({ echo }) => ({ echo }) },
  shouts: { echo: ({ echo }) => ({ echo: echo.toUpperCase() }) },
  ids: { generate: () => ({ id: [id, count++] }) },
  oracle: { generate: async () => ({ id: (await rpc('lin-tso', { type: 'ts' })).ts }) },
  clock: { generate: () => ({ id: Math.floor(Date.now() / 1000) }) },
  sets,
  nulls: { ...sets, read: () => ({ value: set.size > 0 ? [...set] : null }) },
  hoards: { ...sets, start() {} },
  invents: { ...sets, read: () => ({ value: [...set, -1] }) },
  counter,
  overwrites: { ...counter, add: ({ delta }) => ((sums[id] = delta), {}) },
  unsure: { ...counter, add: (body) => (count++ % 2 ? counter.add(body) : (count % 4 > 1 && counter.add(body), { type: 'error', code: 13 })) },
  lies: { ...counter, add: (body) => (counter.add(body), count++ % 2 ? {} : { type: 'error', code: 14 }) },
  'lin-kv': proxy('lin-kv'), 'seq-kv': proxy('seq-kv'), 'lww-kv': proxy('lww-kv'),
  refuses: { echo: () => ({ type: 'error', code: 11 }) },
  flaky: { echo: ({ echo }) => (count++ % 2 ? { type: 'error', code: 11 } : { echo }) },
  chats: { echo: () => console.log('got it') },
  forgets: { echo: () => ({}) },
  strays: { echo: () => send('n99', {}) },
  throws: { echo: () => null.length },
  loops: { echo() { for (;;); } },
  exits: { echo: () => process.exit(3) },
  idle: new Proxy({}, { get: (_, type) => (['init', 'topology'].includes(type) ? undefined : () => {}) }),
  amnesiac: { echo: () => ({ echo: '' }), generate: () => ({ id: 0 }), send: () => ({ offset: id.slice(1) * 1e6 + count++ }),
    poll: () => ({ msgs: {} }), list_committed_offsets: () => ({ offsets: {} }),
    read: () => ({ messages: [], value: process.argv[3] === 'g-set' ? [] : 0 }),
    txn: ({ txn }, own = {}) => ({ txn: txn.map(([f, key, value]) =>
      f === 'r' ? [f, key, own[key] ?? null] : ((own[key] = f === 'w' ? value : [...(own[key] ?? []), value]), [f, key, value])) }) },
  mute: { init() {} },
}[process.argv[2]];
lines.on('line', async (line) => {
  const { src, body } = JSON.parse(line);
  console.warn('got', body.type);
  if (body.in_reply_to !== undefined) return waiting[body.in_reply_to](body);
  if (body.type === 'init') (id = body.node_id), (peers = body.node_ids.filter((each) => each !== id)), handlers.start?.();
  const reply = await (handlers[body.type] ?? (() => ({})))(body);
  if (reply) send(src, { type: body.type + '_ok', ...reply, in_reply_to: body.msg_id });
});`,
});

const optionsOf = (workload: TestOptions['workload'], node: string, more: Partial<TestOptions> = {}): TestOptions => ({
  workload,
  bin: '',
  args: [node],
  nodeCount: 3,
  concurrency: 3,
  timeLimit: 6 * SECOND,
  rate: 10,
  keyCount: 1,
  latency: 0,
  latencyDistribution: 'constant',
  nemeses: [],
  nemesisInterval: SECOND,
  topology: 'grid',
  availability: 0,
  maxWritesPerKey: 16,
  maxTxnLength: 4,
  consistencyModels: ['strict-serializable'],
  ...more,
});

const test = (options: TestOptions, seed = 1) =>
  judgeTest(runTest(code, options, drawPlan(options, seed)), options, seed);

describe('a Maelstrom test', () => {
  it.each([
    ['echo', 'echo'],
    ['unique-ids', 'ids'],
    ['unique-ids', 'oracle'],
    ['g-set', 'sets'],
    ['g-set', 'nulls'],
    ['g-counter', 'counter'],
    ['pn-counter', 'counter'],
    ['pn-counter', 'unsure'],
    ['lin-kv', 'lin-kv'],
  ] as const)('of %s accepts the node %s under partitions, pauses and delays', (workload, node) => {
    const faults = { nemeses: ['partition', 'pause'], latency: 20_000, latencyDistribution: 'exponential' } as const;
    for (const seed of [1, 2]) {
      const { valid, failure, availability } = test(optionsOf(workload, node, faults), seed);
      expect({ valid, failure }).toEqual({ valid: true, failure: undefined });
      expect(availability).toBeGreaterThan(0.5);
    }
  });

  it.each([
    ['echo', 'shouts', 'wrong-echo', /echoed "PLEASE ECHO/],
    ['unique-ids', 'clock', 'duplicate-id', /generated the id \d+, then/],
    ['g-set', 'hoards', 'lost-element', /final read lacks it on n\d, n\d/],
    ['g-set', 'invents', 'unexpected-element', /returned -1/],
    ['pn-counter', 'overwrites', 'wrong-count', /acknowledged deltas add up to/],
    ['g-counter', 'lies', 'wrong-count', /acknowledged deltas add up to/],
    ['lin-kv', 'seq-kv', 'linearizability', /not linearizable/],
    ['lin-kv', 'lww-kv', 'linearizability', /not linearizable/],
    ['echo', 'refuses', 'never-succeeds', /no echo request succeeded/],
    ['echo', 'chats', 'malformed-message', /"got it", which is not JSON.*console\.error/],
    ['echo', 'forgets', 'malformed-message', /lacks the field echo/],
    ['echo', 'strays', 'malformed-message', /there is no node "n99"/],
    ['echo', 'throws', 'unhandled-rejection', /TypeError[\s\S]*main\.js:\d+/],
    ['echo', 'loops', 'endless-loop', /^(?![\s\S]*adapter)[\s\S]*main\.js:\d+/],
    ['echo', 'exits', 'node-exited', /code 3/],
    ['echo', 'mute', 'initialization', /did not answer init within 10 s/],
  ] as const)('of %s rejects the node %s: %s', (workload, node, property, detail) => {
    expect(test(optionsOf(workload, node))).toMatchObject({
      valid: false,
      failure: { property, detail: expect.stringMatching(detail) },
    });
  });

  it('checks the availability only if asked to', () => {
    expect(test(optionsOf('echo', 'flaky')).valid).toBe(true);
    expect(test(optionsOf('echo', 'flaky', { availability: 0.9 })).failure?.property).toBe('availability');
  });

  it('restarts a killed node with empty memory, and initializes it again', () => {
    const kills = { nemeses: ['kill'], timeLimit: 20 * SECOND } as const;
    expect(test(optionsOf('unique-ids', 'ids', kills)).failure?.property).toBe('duplicate-id');
    expect(test(optionsOf('unique-ids', 'oracle', kills)).valid).toBe(true);
  });

  it('delays messages between servers only, and counts them', () => {
    const { operations, messages } = test(optionsOf('lin-kv', 'lin-kv', { latency: 100_000 }));
    expect(operations.read.latency?.p50).toBeGreaterThan(200);
    expect(operations.read.latency?.max).toBeLessThan(201.1);
    expect(messages.serversPerOperation).toBe(2);
  });

  it('measures how long elements take to spread: up to one round of gossip and one delay', () => {
    const { stableLatency } = test(optionsOf('g-set', 'sets', { latency: 100_000, rate: 100 }));
    expect(stableLatency?.max).toBeGreaterThan(500);
    expect(stableLatency?.max).toBeLessThan(600);
  });

  it('is the same for the same seed, and only then', () => {
    const options = optionsOf('g-set', 'sets', { nemeses: ['partition', 'kill', 'pause'] });
    expect(test(options, 5)).toEqual(test(options, 5));
    expect(test(options, 5).fingerprint).not.toBe(test(options, 6).fingerprint);
  });

  it('has another fingerprint if only the contents of its messages differ', () => {
    const [right, wrong] = ['echo', 'shouts'].map((node) => test(optionsOf('echo', node), 5).fingerprint);
    expect(wrong).not.toBe(right);
  });

  it('shrinks a lost element to one request on two nodes', () => {
    const options = optionsOf('g-set', 'hoards', { nemeses: ['partition'] });
    const plan = shrinkTest(code, options, { plan: drawPlan(options, 1), property: 'lost-element' }, () => false);
    expect(plan).toMatchObject({ nodeCount: 2, faults: [], requests: [{ body: { type: 'add' } }] });
  });
});

describe('the topologies', () => {
  const nodes = ['a', 'b', 'c', 'd', 'e'];
  it.each([
    ['grid', 'bd ace b ae bd'],
    ['line', 'b ac bd ce d'],
    ['tree', 'bc ade a b b'],
    ['tree4', 'bcde a a a a'],
    ['total', 'bcde acde abde abce abcd'],
  ] as const)('%s', (name, expected) => {
    const neighbours = Object.values(topologyOf(name, nodes)).map((each) => each.join(''));
    expect(neighbours.join(' ')).toBe(expected);
  });
});

describe.each(Object.keys(WORKLOADS) as WorkloadName[])('the workload %s', (workload) => {
  it.each([
    ['does nothing', 'idle', /^(never-succeeds|no-final-read)$/],
    [
      'acknowledges and forgets',
      'amnesiac',
      /^(wrong-echo|duplicate-id|lost-element|wrong-count|linearizability|unseen)$/,
    ],
  ])('fails a node that %s', (_, node, property) => {
    const { valid, failure } = test(
      optionsOf(workload, node, { args: [node, workload], consistencyModels: ['read-uncommitted'] }),
    );
    expect([valid, failure?.property]).toEqual([false, expect.stringMatching(property)]);
  });
});

it.each(['txn-list-append', 'txn-rw-register'] as const)(
  '%s does not accept a forgetful node in a short test',
  (workload) => {
    const options = optionsOf(workload, 'amnesiac', {
      args: ['amnesiac', workload],
      consistencyModels: ['read-uncommitted'],
      timeLimit: 2 * SECOND,
      rate: 5,
    });
    expect(test(options).valid).toBe('unknown');
  },
);
