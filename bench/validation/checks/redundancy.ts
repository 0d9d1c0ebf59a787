/**
 * Redundancy-d with d = 2: each request goes to two of k servers at random, its copies have independent exponential times, and the first
 * to finish cancels the other. In mean service times, the mean response time is the sum over i = 2..k of 1 / (k (k − 1) / (i − 1) − k ρ).
 *
 * Source: K. Gardner, M. Harchol-Balter, A. Scheller-Wolf, M. Velednitsky, S. Zbarsky, "Redundancy-d: the power of d choices for
 * redundancy", Operations Research 65 (2017).
 */
import type { Check } from '../check.ts';
import { meanOf, poolRun } from '../pool-run.ts';

const SERVERS = 20;

/** `waitTime` is drawn for each copy, whereas `serviceTime` would be the same in both. */
const overrides = [
  ['services.web.serviceTime', '0s'],
  ['services.web.waitTime', '{exponential: 10ms}'],
  ['clients.users.hedge', '{after: 1us, budget: 100%, cancel: in-service}'],
] as const;

function meanResponse(load: number): number {
  let sum = 0;
  for (let i = 2; i <= SERVERS; i++) sum += 1 / ((SERVERS * (SERVERS - 1)) / (i - 1) - SERVERS * load);
  return sum;
}

export const redundancy: readonly Check[] = [0.2, 0.5, 0.7].map((load) => ({
  name: `pools/redundancy-2-${load}`,
  title: `Redundancy-2 on ${SERVERS} servers, ρ = ${load}`,
  source: 'closed form (Gardner and others)',
  exercised: 'whole simulator: pool.yaml, as clients see it',
  nullModel: 'no request is hedged',
  figures: [
    {
      quantity: 'mean response time',
      expected: meanResponse(load),
      nullValue: 1 / (1 - load),
      tolerance: { kind: 'relative', by: 0.02 },
    },
  ],
  trials: { full: 500_000, short: 20_000 },
  simulate: (requests) => [
    {
      value: meanOf(poolRun({ servers: SERVERS, cores: 1, load, balancer: 'random', requests, overrides }, 1).sojourns),
    },
  ],
}));
