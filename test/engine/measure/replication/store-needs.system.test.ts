/** Causes, warnings and metrics follow what each kind of store needs in order to serve, and count every loss. */
import { describe, expect, it } from 'vitest';
import type { RunResult } from '../../../../src/engine/measure/result.ts';
import { summarize } from '../../../../src/engine/measure/summarize.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';

function parse(topology: string, store: string, rest: string) {
  const text = `name: test
warmup: 2s
topology: ${topology}
services: {db: {kind: replicated-store, ${store}}}
${rest}`;
  const parsed = parseScenario({ name: 'test.yaml', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  return parsed;
}

const run = (topology: string, store: string, rest: string): RunResult =>
  runScenario(parse(topology, store, rest).scenario, 1) as RunResult;
const probed = (faults: string): string =>
  `duration: 40s\nclients: {probes: {kind: probe, target: db, every: 250ms}}\nfaults: [${faults}]`;
const causesOf = ({ incidents }: RunResult): string[] => [
  ...new Set(incidents.flatMap(({ segments }) => segments.map(({ cause }) => cause))),
];
const SEMI = 'primary-backup, options: {acknowledge: semi-synchronous, timeout: 0s}';
const ZONES = '{zones: {a: {nodes: 3}, b: {nodes: 3}, c: {nodes: 3}}}';

describe('the cause of downtime', () => {
  it.each([
    ['primary-backup', 2, 'crash: n1', 'leader crash'],
    ['chain', 2, 'crash: n1', 'leader crash'],
    ['craq', 2, 'crash: n1', 'leader crash'],
    ['primary-backup', 2, 'crash: n2', 'replica down'],
    ['chain', 3, 'crash: n2 and n3', 'replica down'],
    ['primary-backup', 2, 'isolate: n1', 'leader isolated'],
    ['primary-backup', 2, 'crash: n1 and n2', 'too few replicas'],
    [SEMI, 2, 'crash: n2', 'too few replicas'],
    [SEMI, 3, 'crash: n1 and n2', 'too few replicas'],
  ])('of %s on %i nodes after %s is %s', (scheme, nodes, fault, cause) => {
    const result = run(`{nodes: ${nodes}}`, `replication: ${scheme}`, probed(`{${fault}, at: 5s, for: 1min}`));
    expect(causesOf(result)).toEqual([cause]);
  });

  it.each(['primary-backup', 'chain'])('of a switchover of %s that outlasts the probes is the transfer', (scheme) => {
    const result = run(
      '{nodes: 3, links: {same-zone: {latency: 40ms}}}',
      `replication: ${scheme}, operations: [{at: 5s, transfer-leadership: n2}]`,
      'duration: 20s\nclients: {probes: {kind: probe, target: db, every: 20ms, timeout: 230ms, attemptTimeout: 230ms}}',
    );
    expect(causesOf(result)).toEqual(['leadership transfer']);
  });
});

describe('a sloppy quorum with a hint window', () => {
  const store = 'replication: quorum, options: {hintWindow: 15s}';

  it.each([
    ['crash: n1 and n2, at: 5s, for: 1min', 20],
    // The window of the second replica ends last.
    ['crash: n1, at: 2s, for: 1min}, {crash: n2, at: 10s, for: 1min', 25],
  ])('has too few replicas once the window has passed, after %s', (faults, from) => {
    const result = run('{nodes: 5}', store, probed(`{${faults}}`));
    const late = result.incidents.filter(({ endSeconds }) => endSeconds > from);
    expect(late[0].startSeconds).toBeGreaterThanOrEqual(from);
    expect(causesOf({ ...result, incidents: late })).toEqual(['too few replicas']);
  });
});

describe('a quorum store in three zones', () => {
  const strict = 'replication: quorum, options: {handoff: strict}';

  it('keeps two copies of every key and serves them while a zone is down', () => {
    const clients =
      'clients: {app: {target: db, from: zone b, arrivals: {poisson: 50/s}, keys: {uniform: 1000}, timeout: 5s}}';
    const result = run(ZONES, strict, `duration: 10s\n${clients}\nfaults: [{outage: zone a, at: 0s, for: 1min}]`);
    expect(result.availability.requests).toBe(1);
    expect(result.stores?.db.singleCopySeconds).toBe(0);
  });

  it('has too few replicas only when some key lacks its write quorum', () => {
    const down = (nodes: string) => causesOf(run(ZONES, strict, probed(`{crash: ${nodes}, at: 5s, for: 1min}`)));
    expect(down('n1 and n2 and n3')).not.toContain('too few replicas');
    expect(down('n1 and n2 and n3 and n4')).toContain('too few replicas');
  });
});

it.each([
  ['consensus: raft', 1],
  ['replication: quorum', 0],
  ['replication: primary-backup', 0],
  ['replication: chain', 0],
])('warns of the majority of twelve replicas with %s %i times', (store, count) => {
  const { warnings } = parse('{nodes: 12}', store, probed(''));
  expect(warnings.filter(({ message }) => message.includes('vote'))).toHaveLength(count);
});

it.each(['quorum', 'primary-backup', 'chain'])('maintenance of %s takes one replica after another', (scheme) => {
  const restarted: number[] = [];
  const rest = `duration: 3min
clients: {probes: {kind: probe, target: db, every: 2s}}
maintenance: {kernel: {at: 1s, nodes: n1..n3, takes: 20s}}`;
  const result = runScenario(parse('{nodes: 3}', `replication: ${scheme}`, rest).scenario, 1, {
    watch: (trace) =>
      trace.subscribe('node', ({ node, change }) => void (change === 'restart' && restarted.push(node))),
  }) as RunResult;
  expect(restarted.sort()).toEqual([0, 1, 2]);
  expect(result.stores?.db.singleCopySeconds).toBe(0);
});

describe('lost writes', () => {
  const writes = (count: number, from: number): string[] =>
    Array.from({ length: count }, (_, i) => `{at: ${from + 20 * i}ms, write: k${i}}`);
  const scripted = (operations: readonly string[], faults: string): string =>
    `duration: 20s\nclients: {app: {target: db, operations: [${operations}]}}\nfaults: [${faults}]`;
  const POWER_LOSS = '{lost-fsync: all nodes, at: 3s}, {crash: all nodes, at: 6s, for: 1s}';

  it.each(['raft', 'multi-paxos', 'raft, shards: 3'])(
    'of %s are all counted, with or without later writes',
    (protocol) => {
      for (const later of [0, 5, 100]) {
        const operations = [...writes(20, 2000), ...writes(60, 4000), ...writes(later, 14_000)];
        const result = run('{nodes: 3}', `consensus: ${protocol}`, scripted(operations, POWER_LOSS));
        expect(result.stores?.db.lostWrites).toBe(60);
      }
    },
  );

  it('give more violations than a run lists, and the summary counts them all', () => {
    const result = run(
      '{nodes: 3}',
      'consensus: raft',
      scripted([...writes(60, 4000), ...writes(100, 14_000)], POWER_LOSS),
    );
    const unlisted = result.violations.flatMap(({ detail }) => /^and (\d+) more/.exec(detail)?.[1] ?? []).map(Number);
    expect(unlisted.length).toBeGreaterThan(0);
    const all = unlisted.reduce((sum, more) => sum + more - 1, result.violations.length);
    expect(summarize([result]).violations).toBe(all);
  });

  it('are none when a consensus store restarts with its disks', () => {
    const rest = scripted([...writes(60, 4000), ...writes(5, 14_000)], '{crash: all nodes, at: 6s, for: 1s}');
    expect(run('{nodes: 3}', 'consensus: raft', rest).stores?.db.lostWrites).toBe(0);
  });

  it('of one key are counted beyond the recent writes, and so are the versions that a read has missed', () => {
    // n1 stamps the first write an hour ahead, so it wins against all later ones. The restart resets n1's time stamps.
    const { stores } = run(
      '{nodes: 3}',
      'replication: quorum',
      `duration: 7s
clients:
  first: {target: db, operations: [{at: 100ms, write: k0, via: n1}, {at: 6.9s, read: k0}]}
  app: {target: db, arrivals: {constant: 500/s}, mix: {write: 100%}, keys: {uniform: 1}}
faults: [{clock-skew: n1, by: 1h, at: 90ms, for: 20ms}, {crash: n1, at: 200ms, for: 10ms}]`,
    );
    expect(stores?.db.lostWrites).toBeGreaterThan(2200);
    expect(stores?.db.versionsBehind).toBeGreaterThan(2200);
  });
});
