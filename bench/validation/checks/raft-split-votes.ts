/**
 * How often no candidate wins the first round: Pr = Σ_{k=c−1..s} C(s, k) l^k (1 − l)^(s−k) with c = s − ⌊n/2⌋ + 1, where
 * s of n servers are available, timeouts are U[1, 2] and every message takes l.
 *
 * Source: Ongaro, "Consensus: Bridging Theory and Practice" (2014), chapter 9.
 */
import type { Check } from '../check.ts';
import { simulateElections } from '../elections.ts';
import { loadScenario } from '../load-scenario.ts';

const SERVERS = 5;
const AVAILABLE = 4;

/** c of the s servers must time out within a latency of the first for nobody to get a majority. */
export function splitVoteProbability(servers: number, available: number, latency: number): number {
  const candidates = available - Math.floor(servers / 2) + 1;
  let sum = 0;
  for (let k = candidates - 1; k <= available; k++) {
    let term = 1;
    for (let i = 0; i < k; i++) term *= (latency * (available - i)) / (i + 1);
    for (let i = k; i < available; i++) term *= 1 - latency;
    sum += term;
  }
  return sum;
}

function splitVotes(latency: number, trials: Check['trials']): Check {
  const expected = splitVoteProbability(SERVERS, AVAILABLE, latency);
  return {
    name: `raft/split-votes-${latency}`,
    title: `Raft split votes, 1 of 5 dead, latency ${latency}`,
    source: 'Ongaro, dissertation, ch. 9, closed form',
    exercised: 'whole simulator: split-votes.yaml',
    nullModel: 'votes never split',
    figures: [{ quantity: 'share of elections', expected, nullValue: 0, tolerance: { kind: 'sigma', by: 3 } }],
    trials,
    simulate(count) {
      const scenario = loadScenario('split-votes', [['topology.links.same-rack.latency', `${latency * 1000}ms`]]);
      const split = simulateElections(scenario, SERVERS - AVAILABLE, count, 1).filter(({ term }) => term > 1);
      return [{ value: split.length / count, standardError: Math.sqrt((expected * (1 - expected)) / count) }];
    },
  };
}

export const raftSplitVotes: readonly Check[] = [
  // Three standard errors are half of so small a share only from 61,000 elections on.
  splitVotes(0.01, { full: 80_000, short: 0 }),
  splitVotes(0.1, { full: 40_000, short: 4000 }),
  splitVotes(0.2, { full: 40_000, short: 4000 }),
];
