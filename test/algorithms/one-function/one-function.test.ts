import { runInThisContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { autoscalingAlgorithms } from '../../../src/algorithms/autoscaling/registry.ts';
import { balancingAlgorithms } from '../../../src/algorithms/balancing/registry.ts';
import { BoundedCache } from '../../../src/algorithms/caching/bounded-cache.ts';
import { cachePolicies } from '../../../src/algorithms/caching/registry.ts';
import { pickKind } from '../../../src/algorithms/one-function/pick.ts';
import {
  exportedKinds,
  nameOfAlgorithm,
  registerOneFunction,
  scriptOf,
  whyNotOfKind,
} from '../../../src/algorithms/one-function/source.ts';
import { randomStream } from '../../../src/core/random/random-stream.ts';

let count = 0;

function register(text: string): string {
  const [kind] = exportedKinds(text);
  const name = `own-${++count}`;
  registerOneFunction({ name, kind, factory: runInThisContext(scriptOf(text, kind.functionName)), log() {} });
  return name;
}

/** Over four backends, of which the second is down. */
function balancer(name: string) {
  const environment = {
    zone: 'a',
    now: () => 0,
    random: randomStream(1, 'a'),
    available: (i: number) => i !== 1,
    reportedLoad: () => 0,
  };
  const made = balancingAlgorithms.get(name)!.create(environment, {});
  made.update(['a', 'b', 'c', 'd'].map((each) => ({ name: each, weight: 1, zone: 'a' })));
  return { ...made, picks: (length: number) => Array.from({ length }, () => made.pick({ key: 0, session: -1 })) };
}

describe('a balancer', () => {
  it.each([
    'let n = 0;\nexport function pick(servers) { return n++ % servers.length; }',
    '\uFEFFlet n = 0;\r\nexport const pick = (servers) => servers[n++ % 3]; // the end',
    'let n = 0; function pick(servers) { return servers.reverse()[2 - (n++ % 3)]; }\nexport { pick };',
  ])('sees only available servers, and has new variables in each instance: %j', (text) => {
    const name = register(text);
    expect([balancer(name).picks(4), balancer(name).picks(4)]).toEqual([
      [0, 2, 3, 0],
      [0, 2, 3, 0],
    ]);
  });

  it('knows what it has sent, and how that ended', () => {
    const own = balancer(
      register(
        'export const pick = (all) => all.find((s) => s.inFlight === 1 && s.latency === 0.5 && s.failures === 1);',
      ),
    );
    own.sent(3);
    own.sent(3);
    own.ended(3, 500_000, false);
    own.update(['d', 'b', 'a'].map((name) => ({ name, weight: 1, zone: 'a' })));
    expect(own.picks(1)).toEqual([0]);
  });

  it.each([
    'all.sort((a, b) => b.index - a.index)[0]',
    'all.sort((a, b) => b.index - a.index)[0].index',
    'all.reverse().map(({ index }) => index)[0]',
    'all.reverse().map((server) => ({ ...server, cost: 1 }))[0]',
    'all.splice(2, 1)[0].index',
    '[...all].reverse() && 2',
    'all[-1] ?? all[undefined] ?? (all.push(all.shift()) && all[1])',
  ])('may reorder its list if the choice stays clear: %s', (choice) => {
    expect(balancer(register(`export const pick = (all) => ${choice};`)).picks(1)).toEqual([3]);
  });

  it('may return the first index from a reordered list', () => {
    expect(balancer(register('export const pick = (all) => all.reverse().at(-1).index;')).picks(1)).toEqual([0]);
  });

  it.each([
    'let last; export const pick = (all) => (last = all[(all.indexOf(last) + 1) % all.length]);',
    'const sent = new Map(); export const pick = ([s]) => sent.set(s, (sent.get(s) ?? 0) + 1) && s;',
    'const seen = new WeakSet(); export const pick = ([s]) => (seen.has(s) || seen.add(s)) && s;',
  ])('cannot look for a server among those of another call: %s', (text) => {
    expect(() => balancer(register(text)).picks(2)).toThrow('new objects in each call');
  });

  it.each([
    'const memo = new Map(); export function pick(all) { memo.clear(); memo.has(all[0]); memo.set(all[0], 0); return memo.get(all[0]); }',
    'export const pick = (all) => new Map(all.map((s) => [s, all.indexOf(s)])).get(all[0]);',
    'const old = new Map(); export const pick = ([s]) => (old.get(s.name)?.ended ?? 0) + (old.set(s.name, s) instanceof Map ? 0 : 1);',
  ])('may have servers as keys within a call, and keep them as snapshots: %s', (text) => {
    expect(balancer(register(text)).picks(2)).toEqual([0, 0]);
  });

  it('draws Math.random from its own stream', () => {
    const [a, b] = ['Math.floor(Math.random() * 3)', 'random.pick(servers)'].map((choice) =>
      balancer(register(`export const pick = (servers, random) => ${choice};`)).picks(20),
    );
    expect(a).toEqual(b);
  });

  it.each([
    ['export function pick() {}', /returned nothing, but must return a server or its index, from 0 to 2/],
    ['export const pick = () => 3;', /returned 3/],
    ['export const pick = () => "0";', /returned "0"/],
    ['export async function pick() { return 0; }', /returned a promise/],
    ['export const pick = () => Date.now() % 2;', /real clock/],
    ['export const pick = () => new Date() % 2;', /real clock/],
    ['export const pick = (all) => all[0].inflight;', /a server has no field "inflight": did you mean inFlight/],
    ['export const pick = (all, random, request) => request.tme;', /request has no field "tme": did you mean time/],
    ['export const pick = (all) => all.lenght;', /list has no field "lenght": did you mean length/],
    ['export const pick = (all) => all.reverse() && 0;', /reordered its list and returned 0/],
    ['export const pick = (all) => all.sort((a, b) => b.index - a.index) && 0;', /reordered its list/],
    ['export const pick = (all) => all.splice(0, 1) && 1;', /reordered its list/],
    ['export function pick(all) { [all[0], all[1]] = [all[1], all[0]]; return 0; }', /reordered its list/],
    ['export const pick = (all) => all.reverse().map(({ index }) => index) && 0;', /reordered its list/],
    ['export const pick = 1;', /no function/],
  ])('fails with a reason: %s', (text, reason) => {
    expect(() => balancer(register(text)).picks(1)).toThrow(reason);
  });
});

it('an eviction policy can be exactly LRU', () => {
  const own = register('export const evict = (entries) => entries.reduce((a, b) => (b.idle > a.idle ? b : a));');
  const [mine, lru] = [own, 'lru'].map((name) => {
    const random = randomStream(1, 'keys');
    const cache = new BoundedCache(cachePolicies.get(name)!, {}, { capacity: 8, random });
    return Array.from({ length: 2000 }, (_, i) => {
      const key = Math.floor(20 * random());
      if (i % 50 === 0) cache.delete(key);
      return cache.lookup(key) >= 0 || (cache.insert(key, 1) && false);
    });
  });
  expect(mine).toEqual(lru);
});

it('an eviction policy and an autoscaler are told of a misspelt field', () => {
  const policy = cachePolicies.get(register('export const evict = (all) => all[0].hit;'))!;
  const cache = new BoundedCache(policy, {}, { capacity: 1, random: () => 0 });
  cache.insert(1, 1);
  expect(() => cache.insert(2, 1)).toThrow(/an entry has no field "hit": did you mean hits/);
  const autoscaler = autoscalingAlgorithms
    .get(register('export const scale = (pool) => pool.CPU;'))!
    .create({}, { min: 1, max: 2 });
  expect(() => autoscaler.decide({ now: 0, replicas: 1, instances: [], queueLength: 0 })).toThrow(/did you mean cpu/);
});

it('an autoscaler is rounded up, kept within its bounds, and asked only once there are metrics', () => {
  const autoscaler = autoscalingAlgorithms
    .get(register('export const scale = (pool) => pool.rate;'))!
    .create({}, { min: 2, max: 9 });
  const wanted = (requestsPerSecond?: number): number =>
    autoscaler.decide({ now: 0, replicas: 4, instances: [], requestsPerSecond, queueLength: requestsPerSecond })
      .replicas;
  expect([undefined, 0, 5.1, Infinity].map(wanted)).toEqual([4, 2, 6, 9]);
  expect(() => wanted(Number.NaN)).toThrow(/returned NaN/);
});

it.each([
  ['function pick() {}', /exports no function named pick/],
  ['// export function pick() {}', /exports no function named pick/],
  ['export default function pick() {}', /no default export/],
  ['import x from "y";\nexport function pick() {}', /cannot import/],
])('%j is no balancer', (text, reason) => {
  expect(whyNotOfKind(text, pickKind)).toMatch(reason);
});

it('names an algorithm so that a scenario can write it', () => {
  expect(['Zoë Müller (2)', '42', 'true'].map(nameOfAlgorithm)).toEqual(['zoe-muller-2', 'file-42', 'file-true']);
});
