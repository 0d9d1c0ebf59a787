/**
 * A primary that acknowledges before its backups have a write loses those of the last one-way delay when it dies: Poisson
 * arrivals at rate λ leave Poisson(λ · delay) of them, so mean and variance are the same.
 */
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import type { Check } from '../check.ts';
import { loadScenario } from '../load-scenario.ts';
import { estimate, mean } from '../statistics.ts';

/** Rate × delay. */
const LOST = 1000 * 0.005;

export const lostWrites: Check = {
  name: 'replication/lost-writes',
  title: 'Writes lost by asynchronous replication',
  source: 'closed form: Poisson(rate × one-way delay)',
  exercised: 'whole simulator: lost-writes.yaml',
  nullModel: 'no write is lost',
  figures: [
    { quantity: 'mean', expected: LOST, nullValue: 0, tolerance: { kind: 'sigma', by: 3.5 } },
    { quantity: 'variance', expected: LOST, nullValue: 0, tolerance: { kind: 'sigma', by: 3.5 } },
  ],
  trials: { full: 1000, short: 100 },
  simulate(trials) {
    const scenario = loadScenario('lost-writes');
    const lost = Array.from({ length: trials }, (_, seed) => runScenario(scenario, seed).stores?.store.lostWrites ?? 0);
    const average = mean(lost);
    const squares = lost.map((each) => ((each - average) * (each - average) * trials) / (trials - 1));
    // Of a sample variance of Poisson numbers. One from the sample itself is too small whenever the variance is.
    const standardError = Math.sqrt((LOST + 2 * LOST ** 2) / trials);
    return [estimate(lost), { value: mean(squares), standardError }];
  },
};
