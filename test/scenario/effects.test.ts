/** Settings that mean nothing beside the rest of the file, and faults that nothing ends: said, with their place, and run all the same. */
import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';

const STORE = 'store: {kind: replicated-store, consensus: raft}';
const POOL = 'web: {kind: pool, serviceTime: 1ms}';
const USERS = 'users: {target: web, arrivals: {poisson: 1/s}}';

interface Parts {
  readonly topology?: string;
  readonly services?: string;
  readonly clients?: string;
  readonly rest?: string;
}

/** `KEY: sentence` for each warning, KEY being what is marked. */
const warnings = ({ topology = 'nodes: 3', services = POOL, clients = USERS, rest = '' }: Parts): string[] => {
  const text = `name: Effects
duration: 1min
topology: {${topology}}
services: {${services}}
clients: {${clients}}
${rest}`;
  const parsed = parseScenario({ name: 'effects.yaml', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  return parsed.warnings.map(
    ({ sourceLine, column, length, message }) => `${sourceLine.slice(column - 1, column - 1 + length)}: ${message}`,
  );
};

const pool = (more: string): Parts => ({ services: `web: {kind: pool, serviceTime: 1ms, ${more}}` });
const users = (more: string): Parts => ({ clients: `users: {target: web, arrivals: {poisson: 1/s}, ${more}}` });
const links = (more: string, topology = 'nodes: 3'): Parts => ({ topology: `${topology}, links: {${more}}` });
const calls = (call: string): Parts => ({
  services: `web: {kind: pool, serviceTime: 1ms, calls: [{target: back, ${call}}]}, back: {kind: pool, serviceTime: 1ms}`,
});
const jobs = (job: string, grid = 'memory: 8GiB'): Parts => ({
  services: `web: {kind: pool, nodes: n1, serviceTime: 1ms}, grid: {kind: batch, nodes: n2 and n3, scheduler: priority, ${grid}}`,
  rest: `jobs: {reports: {target: grid, arrivals: {poisson: 1/min}, runtime: 1s, ${job}}}`,
});
const stored = (faults: string): Parts => ({
  services: STORE,
  clients: 'probes: {kind: probe, target: store}',
  rest: `faults: [${faults}]`,
});

const uncalled = (expr: string): Parts => ({
  services: `${POOL}, back: {kind: pool, serviceTime: 1ms}`,
  rest: `alerts: {nobody: {expr: ${expr}, service: back}}`,
});

it('says that rare events do not have the downtime of planned work', () => {
  const { rest, ...parts } = stored('{crash: each node, mtbf: {exponential: 1d}, repair: 1min}');
  const planned = { ...parts, rest: `${rest}\nrareEvents: {cycles: 10}\nmaintenance: {kernel: {at: 10s}}` };
  expect(warnings(planned)).toEqual([expect.stringMatching(/^rareEvents: .*omits downtime from maintenance/)]);
  expect(warnings({ ...parts, rest: `${rest}\nrareEvents: {cycles: 10}` })).toEqual([]);
});

describe('a setting without effect', () => {
  it.each<[key: string, idle: Parts, useful: Parts]>([
    ['nobody', uncalled('errors > 5%'), uncalled('requests < 1/s')],
    [
      'cross-region',
      links('cross-region: {loss: 1%}'),
      links('cross-region: {loss: 1%}', 'regions: {a: {nodes: 1}, b: {nodes: 1}}'),
    ],
    [
      'cross-zone',
      links('cross-zone: {loss: 1%}'),
      links('cross-zone: {loss: 1%}', 'zones: {a: {nodes: 1}, b: {nodes: 1}}'),
    ],
    [
      'reorder',
      links('same-zone: {reorder: 1%}'),
      { ...links('same-zone: {reorder: 1%}'), ...pool('transport: datagram') },
    ],
    [
      'round-trip-jitter',
      links('round-trip-jitter: 1%'),
      links('round-trip-jitter: 1%, round-trips: {a: {b: 1ms}}', 'regions: {a: {nodes: 1}, b: {nodes: 1}}'),
    ],
    [
      'disk',
      { topology: 'nodes: 3, node: {disk: {fsync: 1ms}}' },
      { topology: 'nodes: 3, node: {disk: {fsync: 1ms}}', services: `${POOL}, ${STORE}` },
    ],
    [
      'linearizability',
      { rest: 'verify: {linearizability: true}' },
      { rest: 'verify: {linearizability: true}', services: `${POOL}, ${STORE}` },
    ],
    ['target', pool('queue: {target: 10ms}'), pool('queue: {discipline: codel, target: 10ms}')],
    ['queue', pool('queue: priority'), { ...pool('queue: priority'), ...users('priorities: {0: 90%, 1: 10%}') }],
    [
      'priorities',
      users('priorities: {0: 90%, 1: 10%}'),
      { ...pool('shedding: {expectedWait: 1s, exempt: 1}'), ...users('priorities: {0: 90%, 1: 10%}') },
    ],
    ['slowdown', pool('startUp: {slowdown: 2}'), pool('startUp: {slowdown: 2, length: 10s}')],
    ['length', pool('startUp: {length: 10s}'), pool('startUp: {slowdown: 2, length: 10s}')],
    ['drain', pool('drain: 1s'), pool('drain: 1s, releases: [{at: 10s}]')],
    ['every', pool('healthChecks: {every: 1s, timeout: 2s}'), pool('healthChecks: {every: 1s}')],
    [
      'baseTime',
      pool('outlierEjection: {baseTime: 10min, maxTime: 1min, maxShare: 50%}'),
      pool('outlierEjection: {baseTime: 10min, maxShare: 50%}'),
    ],
    [
      'autoscaler',
      pool('autoscaler: horizontal, scaling: {min: 2, max: 2}'),
      { ...pool('autoscaler: vertical, scaling: {min: 2, max: 2}'), rest: 'warmup: 1d' },
    ],
    [
      'poll',
      pool('balancer: power-of-two, balancers: {poll: 1s}'),
      pool('balancer: {power-of-two: {load: reported}}, balancers: {poll: 1s}'),
    ],
    ['gang', jobs('gang: true'), jobs('gang: true, tasks: 2')],
    ['speculation', jobs('tasks: 1', 'speculation: {}'), jobs('tasks: 1..2', 'speculation: {}')],
    ['parallel', calls('parallel: true'), calls('parallel: false')],
    ['budget', calls('retry: {budget: 10%}'), calls('attemptTimeout: 100ms, retry: {attempts: 2, budget: 10%}')],
    ['backoff', users('retry: {attempts: 1, backoff: 1s..2s}'), users('retry: {backoff: 1s..2s}')],
    ['after', users('timeout: 1s, hedge: {after: 1s}'), users('timeout: 1s, hedge: {after: 500ms}')],
    ['hedge', { ...users('hedge: {}'), topology: 'nodes: 1' }, users('hedge: {}')],
    ['weights', pool('balancer: random, weights: {n1: 5}'), pool('weights: {n1: 5}')],
    [
      'burst',
      stored('{partition: n1, at: 1s, for: 1s, burst: {share: 1, within: rack}}'),
      stored('{crash: n1, at: 1s, for: 1s, burst: {share: 1, within: rack}}'),
    ],
  ])('%s is warned of, and not where it has one', (key, idle, useful) => {
    const found = warnings(idle);
    expect(found).toHaveLength(1);
    expect(found[0]).toMatch(new RegExp(`^${key}: `));
    expect(warnings(useful)).toEqual([]);
  });

  it('is no matter where comparisons vary what it depends on', () => {
    const compared = (axis: string) => warnings({ ...pool('drain: 1s'), rest: `compare: {vary: {${axis}}}` });
    expect(compared('services.web.releases: [[], [{at: 10s}]]')).toEqual([]);
  });
});

describe('a fault', () => {
  it('that comes again and again needs an end', () => {
    const endless = 'every: nothing ever ends this crash: the affected nodes accumulate and never recover';
    expect(warnings(stored('{crash: leader of store, every: 1min}'))).toEqual([endless]);
    expect(warnings(stored('{crash: leader of store, every: 1min, for: 10s}'))).toEqual([]);
    expect(warnings(stored('{crash: leader of store, every: 1min, limit: 1}'))).toEqual([]);
    expect(warnings(stored('{crash: leader of store, every: 1min}, {heal: all, at: 50s}'))).toEqual([]);
    expect(warnings(stored('{crash: n1, name: c, every: 1min}, {heal: c, every: 90s}'))).toEqual([]);
    expect(warnings(stored('{rolling-restart: nodes of store, every: 1min}'))).toEqual([]);
    expect(warnings(stored('{clock-jump: n1, by: 1s, every: 1min}'))).toEqual([]);
  });

  it('needs a service on its target', () => {
    const crash = (target: string) =>
      warnings({ ...pool('nodes: n1'), rest: `faults: [{crash: ${target}, at: 1s, for: 1s}]` });
    expect(crash('n2')).toEqual(['n2: crash has no effect here: no service runs on it']);
    expect(crash('n1')).toEqual([]);
    expect(crash('n1 and n2')).toEqual([]);
  });

  it('needs something to break', () => {
    const slow = (target: string, services: string) =>
      warnings({ services, rest: `faults: [{slow-disk: ${target}, factor: 2, at: 1s, for: 1s}]` });
    const idle = (target: string) => [`${target}: slow-disk has no effect here: no service on it holds data`];
    const both = `${POOL}, store: {kind: replicated-store, consensus: raft, nodes: n1}`;
    expect(slow('n1', POOL)).toEqual(idle('n1'));
    expect(slow('n2', both)).toEqual(idle('n2'));
    expect(slow('nodes of web', POOL)).toEqual(idle('nodes of web'));
    expect(slow('nodes of web', both)).toEqual([]);
    expect(slow('n1', both)).toEqual([]);
    expect(slow('n1 and n2', both)).toEqual([]);
    expect(slow('each node', both)).toEqual([]);
    expect(warnings(stored('{duplicate: all nodes, share: 10%, at: 0s}'))[0]).toContain('uses streams');
  });
});
