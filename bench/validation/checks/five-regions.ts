/**
 * The latency of writes over five regions follows from the round trips. With a leader it is the round trip to the leader, plus that to
 * its second nearest peer, or with a quorum of 2 to its nearest.
 * EPaxos needs the round trip to the client's own second nearest peer: once on the fast path, twice on the slow
 * path. The tolerance leaves room for the jitter of the links.
 */
import { getOrCreate } from '../../../src/core/get-or-create.ts';
import { MILLISECOND } from '../../../src/core/time.ts';
import type { Override } from '../../../src/scenario/parse-scenario.ts';
import { buildSimulation } from '../../../src/simulation/build-simulation.ts';
import type { Check, Measured } from '../check.ts';
import { loadScenario } from '../load-scenario.ts';

const SITES = ['California', 'Oregon', 'Virginia', 'Japan', 'Europe'];
const CLIENTS = ['ca', 'or', 'va', 'jp', 'eu'];
const [FAST, SLOW] = [
  [60, 62, 62, 106, 147],
  [120, 124, 124, 212, 294],
];
const WITH_LEADER = [60, 85, 120, 166, 207];

const median = (times: number[] = []): Measured => ({
  value: times.sort((a, b) => a - b)[times.length >> 1] / MILLISECOND,
});

const simulationOf = (seconds: number, overrides: readonly Override[]) =>
  buildSimulation(loadScenario('five-regions', [['duration', `${seconds}s`], ...overrides]), 1);

/** As the clients of each site see it. */
function writeLatencies(seconds: number, overrides: readonly Override[]): Measured[] {
  const { kernel, trace, end } = simulationOf(seconds, overrides);
  const times = new Map<string, number[]>();
  trace.subscribe('operation', ({ type, client, time, invokedAt }) => {
    if (type === 'ok' && invokedAt >= end - seconds * 1e6) getOrCreate(times, client, () => []).push(time - invokedAt);
  });
  kernel.run(end);
  return CLIENTS.map((client) => median(times.get(client)));
}

/** At each proposer, with one key. No command is delayed before it is proposed. */
function slowCommits(seconds: number): Measured[] {
  const { kernel, trace, end } = simulationOf(seconds, [
    ['clients.*.keys', '{uniform: 1}'],
    ['services.store.options.blockedLimit', '1000'],
  ]);
  const times = new Map<number, number[]>();
  trace.subscribe('ordered-command', ({ node, isFast, commitLatency }) => {
    if (!isFast) getOrCreate(times, node, () => []).push(commitLatency);
  });
  kernel.run(end);
  return SITES.map((_, node) => median(times.get(node)));
}

const check = (
  [name, title, nullModel]: readonly string[],
  expected: readonly number[],
  nullValues: readonly number[],
  simulate: Check['simulate'],
): Check => ({
  name,
  title,
  nullModel,
  simulate,
  source: 'closed form, with the round trips of fantoch’s latency_gcp',
  exercised: 'whole simulator: five-regions.yaml',
  figures: SITES.map((site, at) => ({
    quantity: `median from ${site}, ms`,
    expected: expected[at],
    nullValue: nullValues[at],
    tolerance: { kind: 'relative', by: 0.05 },
  })),
  trials: { full: 100, short: 10 },
});

const LEADER: readonly Override[] = [
  ['services.store.replication', 'multi-paxos'],
  ['services.store.options', '{leaderPreference: voter-order, leaderPreferenceDelay: 2s}'],
];

const FLEXIBLE: readonly Override[] = [
  ...LEADER,
  ['services.store.options.phase1Quorum', '4'],
  ['services.store.options.phase2Quorum', '2'],
];

export const fiveRegions: readonly Check[] = [
  check(
    [
      'paxos/flexible-five-regions',
      'Writes over five regions with quorums of 4 and 2, led from California',
      'the leader waits for a majority',
    ],
    [25, 50, 85, 131, 172],
    WITH_LEADER,
    (seconds) => writeLatencies(seconds, FLEXIBLE),
  ),
  check(
    [
      'paxos/five-regions',
      'Writes to Multi-Paxos over five regions, led from California',
      'the leader waits for no peer',
    ],
    WITH_LEADER,
    [0, 25, 60, 106, 147],
    (seconds) => writeLatencies(seconds, LEADER),
  ),
  check(
    ['epaxos/fast-path', 'Writes to EPaxos over five regions, without conflicts', 'every write takes the slow path'],
    FAST,
    SLOW,
    (seconds) => writeLatencies(seconds, []),
  ),
  check(
    ['epaxos/slow-path', 'Commits of EPaxos over five regions, on the slow path', 'every write takes the fast path'],
    SLOW,
    FAST,
    slowCommits,
  ),
];
