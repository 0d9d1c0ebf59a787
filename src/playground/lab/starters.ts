/** What a lab offers for each kind of one-function algorithm: the code to start from, and what the function is given. */
import type { EvictedEntry } from '../../algorithms/one-function/evict.ts';
import type { FunctionName } from '../../algorithms/one-function/one-function.ts';
import type { PickedServer } from '../../algorithms/one-function/pick.ts';
import type { ScaledPool } from '../../algorithms/one-function/scale.ts';

export interface Starter {
  readonly tab: string;
  readonly code: string;
  /** What has the fields. */
  readonly subject: string;
  readonly fields: Readonly<Record<string, string>>;
  readonly notes: string;
}

export const COMMON_NOTES =
  'Variables outside the function keep their values during a run. The arguments are new objects in each call, so remember names or keys, and not the objects. random() is a number from 0 to 1, and random.pick(list) one item. console.log prints below.';

export const STARTERS: Readonly<Record<FunctionName, Starter>> = {
  pick: {
    tab: 'Your balancer',
    code: `// Return the server for the next request.
export function pick(servers, random) {
  const a = random.pick(servers);
  const b = random.pick(servers);
  return a.inFlight < b.inFlight ? a : b;
}
`,
    subject: 'Each server',
    fields: {
      inFlight: 'your requests that it has not answered yet',
      latency: 'seconds that its last request took; 0 at first',
      ended: 'requests that have ended there',
      failures: 'failed requests since its last success',
      name: 'such as "n1"',
      index: 'its position in servers',
      weight: 'its relative capacity, as configured',
      zone: 'the name of its zone',
    } satisfies Record<keyof PickedServer, string>,
    notes: 'A third argument, request, has the hash of its key and the time in seconds: request.key, request.time.',
  },
  scale: {
    tab: 'Your autoscaler',
    code: `// Return the number of servers that you want.
export function scale(pool) {
  if (pool.cpu > 0.5) return pool.ready + 4;
  if (pool.cpu < 0.3) return pool.ready - 1;
  return pool.servers;
}
`,
    subject: 'The pool',
    fields: {
      cpu: 'mean utilization of the ready servers, 0 to 1',
      rate: 'requests per second',
      inFlight: 'requests that are queued or in progress',
      latency: 'seconds at a server, 99th percentile',
      ready: 'servers that take requests',
      servers: 'servers that you asked for, ready or starting',
      min: 'the fewest servers allowed',
      max: 'the most servers allowed',
      time: 'in seconds',
    } satisfies Record<keyof ScaledPool, string>,
    notes: 'Metrics are averaged, and arrive late. Your number is rounded up, and kept between min and max.',
  },
  evict: {
    tab: 'Your eviction policy',
    code: `// The cache is full. Return the entry to evict.
export function evict(entries, random) {
  const a = random.pick(entries);
  const b = random.pick(entries);
  return a.idle > b.idle ? a : b;
}
`,
    subject: 'Each entry',
    fields: {
      hits: 'hits since it was inserted',
      idle: 'cache operations since it was last used',
      age: 'cache operations since it was inserted',
      key: 'the hash of its key',
      size: '1, or bytes if the capacity is in bytes',
      index: 'its position in entries',
    } satisfies Record<keyof EvictedEntry, string>,
    notes: 'The oldest entry comes first. An operation is a hit or an insertion.',
  },
};
