/** Raft and Multi-Paxos agree within 10 % or their noise, unless a property of the protocols explains the gap. */
import { expect, it } from 'vitest';
import { breadth } from '../../full.ts';
import { type ConsensusSetting, drawSettings, scenarioOf } from './draw-consensus-setting.ts';
import { metricsOf } from './experiment.ts';

const WRITES = ['p50', 'mean', 'p99'].map((statistic) => `latency.users.write.${statistic}`);
const LATENCIES = [...WRITES, 'latency.users.read.mean'];
const SEEDS = [1, 2, 3, 4, 5, 6];
/** Student's t for 5 degrees of freedom at 99 %, two-sided. */
const T = 4.032;

/** The reasons in docs/consensus.md. Each allows one protocol to be the slower one. No setting has an election, or split votes. */
const REASONS = [
  {
    name: 'Raft appends in order',
    slower: 'raft',
    applies: ({ fault, transport }: ConsensusSetting) =>
      fault === 'returning follower' || (fault === 'loss' && transport === 'datagram'),
  },
  {
    name: 'Paxos drains its window before new voters take over',
    slower: 'multi-paxos',
    applies: ({ fault }: ConsensusSetting) => fault === 'membership change',
  },
];

const meanOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value) / values.length;
const isClose = (a: number, b: number): boolean => Math.abs(a - b) <= 0.1 * Math.min(a, b);

function unexplainedGap(setting: ConsensusSetting, metric: string): string[] {
  const valuesAt = (seed: number) =>
    ['raft', 'multi-paxos'].map((protocol) => metricsOf(scenarioOf(setting, protocol), seed)[metric] ?? 0);
  const isExplained = ([raft, paxos]: readonly number[]): boolean =>
    isClose(raft, paxos) ||
    (LATENCIES.includes(metric) &&
      REASONS.some(({ slower, applies }) => slower === (raft > paxos ? 'raft' : 'multi-paxos') && applies(setting)));
  if (isExplained(valuesAt(SEEDS[0]))) return [];
  const pairs = SEEDS.map(valuesAt);
  const [raft, paxos] = [0, 1].map((side) => meanOf(pairs.map((pair) => pair[side])));
  const noise = T * Math.sqrt(meanOf(pairs.map(([a, b]) => (a - b - raft + paxos) ** 2)) / (SEEDS.length - 1));
  return isExplained([raft, paxos]) || Math.abs(raft - paxos) <= noise ? [] : [`${metric}: ${raft} against ${paxos}`];
}

// The first eight settings have every fault, transport and read mode.
it.each(drawSettings(breadth({ ci: 8, full: 200 }), 1))('setting %#', (setting) => {
  expect(metricsOf(scenarioOf(setting, 'raft'), 1)['availability.requests']).toBeGreaterThan(0.5);
  const gaps = ['availability.requests', 'violations', ...LATENCIES].flatMap((each) => unexplainedGap(setting, each));
  expect(gaps, JSON.stringify(setting)).toEqual([]);
});

it('Multi-Paxos repairs losses no later than Raft, at 120 datagrams for each round trip', () => {
  const setting: ConsensusSetting = {
    ...drawSettings(1, 1)[0],
    replicas: 3,
    hopMs: 40,
    fsyncMs: 0.5,
    rate: 1500,
    reads: 0,
    portLoad: 0,
    diskLoad: 0,
    transport: 'datagram',
    fault: 'loss',
  };
  const options = { ...setting.options, batchDelay: '0s', maxInflight: 512 } as const;
  expect(WRITES.flatMap((metric) => unexplainedGap({ ...setting, options }, metric))).toEqual([]);
});
