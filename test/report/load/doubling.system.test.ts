/** Where a generated scenario is overloaded, doubling the resource that the report shows first must help. */
import { describe, expect, it } from 'vitest';
import { randomStream } from '../../../src/core/random/random-stream.ts';
import { resourceName } from '../../../src/report/load/messages.ts';
import { serviceLoads } from '../../../src/report/load/service-loads.ts';
import { breadth } from '../../full.ts';
import { resultOf } from './results.ts';

const RATE = 60;
const RESOURCES = [
  'web CPU',
  'web slots',
  'web connections to api',
  'api CPU',
  'api slots',
  'api bandwidth',
  'db CPU',
  'db thread',
  'db disk',
] as const;

/** By resource: its capacity divided by the demand. */
type Room = Record<string, number>;

/** Each request holds a slot or a connection for about 350 ms if nothing queues. */
function scenarioWith(room: Room): string {
  const work = (name: string, parts = 1): string => `${Math.round(1e6 / RATE / room[name] / parts)}us`;
  const count = (name: string): number => Math.round(RATE * 0.35 * room[name]);
  const bandwidth = Math.round(RATE * 20 * room['api bandwidth']);
  return `duration: 15s
warmup: 15s
fastForward: never
services:
  web: {kind: pool, instances: 1, node: {cores: 1}, serviceTime: ${work('web CPU')}, concurrency: ${count('web slots')}, queue: 10,
    calls: [{target: api, timeout: 1min, retry: none, maxConnections: ${count('web connections to api')}}]}
  api: {kind: pool, instances: 1, node: {cores: 1, bandwidth: ${bandwidth}kB/s}, responseSize: 20kB,
    serviceTime: ${work('api CPU')}, waitTime: 300ms, concurrency: ${count('api slots')}, queue: 1000,
    calls: [{target: db, write: true, timeout: 1min, attemptTimeout: 1min, retry: none}]}
  db: {kind: replicated-store, consensus: raft, instances: 3, options: {maxEntriesPerMessage: 1},
    cpu: {request: ${work('db CPU')}, message: ${work('db thread', 3)}},
    node: {cores: ${room['db thread'] < 2 ? 16 : 1}, disk: {write: ${work('db disk')}}}}
clients: {users: {target: web, arrivals: {poisson: ${RATE}/s}, timeout: 5s, retry: none, keys: {uniform: 10}}}`;
}

function measure(room: Room) {
  const result = resultOf(scenarioWith(room));
  const [first] = serviceLoads(result);
  return { served: result.summary.availability.requests?.mean ?? 0, shown: `${first.service} ${resourceName(first)}` };
}

/** In CI the resources take turns at the systems with one shortage and with two. */
const CASES = RESOURCES.flatMap((short, index) =>
  breadth({ ci: [index % 2], full: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9] }).map((seed) => [short, seed] as const),
);

describe('an overloaded system of three tiers', () => {
  it.each(CASES)('serves more with twice the first resource: too little %s, seed %i', (short, seed) => {
    const random = randomStream(seed, short);
    const room: Room = Object.fromEntries(RESOURCES.map((name) => [name, 2 + 3 * random()]));
    room['db thread'] *= 10;
    room[short] = 0.4 + 0.25 * random();
    // Every second system has another resource that is too small, though less so.
    const other = RESOURCES[Math.floor(5 * random())];
    if (seed % 2 === 1 && other !== short) room[other] = 0.9;

    const before = measure(room);
    expect(before.served).toBeLessThan(0.95);
    expect(RESOURCES).toContain(before.shown);
    const after = measure({ ...room, [before.shown]: 2 * room[before.shown] });
    expect(after.served, before.shown).toBeGreaterThan(before.served + 0.05);
  });
});
