/** Years of stores, autoscalers, closed loops, caches and queues at over 1,000 requests a second, with one rare fault as in `real-rates.ts`. */

import { type Pattern, pool, type RealRateScenario, yearWithOneFault } from './real-rates.ts';

export const BUSY_KINDS = { first: 241, count: 21 };
const RATES = [1200, 2400, 5000];
const FAULT_SECONDS = 10;
const ZONES = { zones: ['a', 'b', 'c'] };
const ELECTIONS = { options: { electionTimeout: '1s..2s' } };
const STORE_CLIENT = { timeout: '500ms', retry: undefined };
/** A run of the reference must first fill the retry budgets, which remember ten seconds. */
const WARMUP = '15s';
const THINK_SECONDS = 5;

/** `turn`: the index of the rate. */
const PATTERNS: Readonly<Record<string, (turn: number, rate: number) => Pattern>> = {
  consensus: (turn) => ({
    topology: ZONES,
    services: {
      api: { kind: 'replicated-store', consensus: turn === 1 ? 'multi-paxos' : 'raft', instances: 3, ...ELECTIONS },
    },
    client: STORE_CLIENT,
    fault: { crash: 'leader of api' },
  }),
  'sharded store': (turn) => ({
    topology: ZONES,
    services: { api: { kind: 'sharded-store', instances: 6, ranges: 12, partitioning: 'hash', ...ELECTIONS } },
    client: { ...STORE_CLIENT, keys: { uniform: 10_000 } },
    fault: { crash: turn === 1 ? 'zone a' : 'a random node of api' },
  }),
  'quorums across regions': (turn) => ({
    topology: { regions: { us: { zones: ['a'] }, eu: { zones: ['b'] }, ap: { zones: ['c'] } } },
    services: {
      api: { kind: 'replicated-store', replication: 'quorum', instances: 3, options: { handoff: 'strict' } },
    },
    client: { retry: undefined },
    fault: turn === 1 ? { crash: 'api-1, api-2' } : { partition: ['region ap', 'rest'] },
  }),
  autoscaler: (turn, rate) => ({
    topology: ZONES,
    services: {
      api: { kind: 'load-balancer', instances: 2, target: 'web', failover: '5s' },
      web: {
        ...pool(6, 0.2, rate),
        node: { cores: 4 },
        autoscaler: { horizontal: { cpu: '20%' } },
        scaling: { min: 2, max: 9, request: 4 },
      },
    },
    fault: { crash: ['api-1', 'a server of web', 'nodes of api'][turn] },
  }),
  'closed loop': (turn, rate) => ({
    services: { api: pool(6, turn === 1 ? 0.6 : 0.2, rate) },
    users: { concurrency: THINK_SECONDS * rate, think: { exponential: `${THINK_SECONDS}s` } },
    fault: { crash: turn === 1 ? 'zone a' : 'api-1' },
  }),
  // A quarter of the lookups miss. With two servers cold, the origin is overloaded.
  'expiring cache': (turn, rate) => ({
    topology: ZONES,
    services: {
      api: {
        kind: 'cache',
        instances: 3,
        origin: 'db',
        capacity: 10 * rate,
        ttl: '30s',
        healthChecks: { every: '2s' },
      },
      db: pool(3, turn === 1 ? 1.5 : 0.5, rate),
    },
    client: { keys: { uniform: 10 * rate } },
    fault: { crash: ['api-1', 'api-1, api-2', 'nodes of db'][turn] },
    tailSeconds: 70,
  }),
  // Without consumers, the queue is full after half of the fault.
  queue: (turn, rate) => ({
    topology: ZONES,
    services: {
      api: { ...pool(3, 0.1, rate), concurrency: 2 * rate, calls: [{ target: 'orders' }] },
      orders: { kind: 'queue', instances: 3, capacity: (rate * FAULT_SECONDS) / 2, ...ELECTIONS },
      worker: { ...pool(3, 0.2, rate), concurrency: 64, consumes: 'orders' },
    },
    fault: { crash: ['nodes of worker', 'leader of orders', 'api-1'][turn] },
  }),
};

export function busyKindScenario(number: number): RealRateScenario {
  const index = number - BUSY_KINDS.first;
  const turn = index % RATES.length;
  const rate = RATES[turn];
  const [pattern, create] = Object.entries(PATTERNS)[Math.floor(index / RATES.length)];
  return yearWithOneFault(
    number,
    `${pattern} at ${rate}/s`,
    rate,
    { ...create(turn, rate), warmup: WARMUP },
    FAULT_SECONDS,
  );
}
