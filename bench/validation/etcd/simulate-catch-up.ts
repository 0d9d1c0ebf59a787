/** What `scenarios/validation/etcd-catch-up.yaml` says about a follower that returns, and when that agrees with a real etcd. */
import { toSeconds } from '../../../src/core/time.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { loadScenario } from '../load-scenario.ts';
import { mean } from '../statistics.ts';

export interface CatchUp {
  /** The snapshots that reached the follower. */
  readonly snapshots: number;
  /** From its start until it has applied all but `LAG_MAX` of the leader's entries. Infinity if it never has. */
  readonly seconds: number;
  /** Among the 2,000 writes after the other follower was killed. */
  readonly failedWrites: number;
}

/** In seconds, as in the scenario. */
export const TIMES = { returns: 36, otherKilled: 105, end: 115 };
/** One second of writes. */
export const LAG_MAX = 200;
const FOLLOWER = 2;

export function simulateCatchUp(seed: number): CatchUp {
  const found = { snapshots: 0, seconds: Infinity, failedWrites: 0 };
  let highest = 0;
  runScenario(loadScenario('etcd-catch-up'), seed, {
    skip: false,
    watch(trace) {
      trace.subscribe('protocol', ({ node, event }) => {
        if (node === FOLLOWER && event.type === 'snapshot' && event.action === 'installed') found.snapshots++;
      });
      trace.subscribe('apply', ({ node, time, index }) => {
        const seconds = toSeconds(time) - TIMES.returns;
        highest = Math.max(highest, index);
        if (node === FOLLOWER && seconds > 0 && index >= highest - LAG_MAX)
          found.seconds = Math.min(found.seconds, seconds);
      });
      trace.subscribe('operation', ({ type, invokedAt }) => {
        if ((type === 'fail' || type === 'info') && toSeconds(invokedAt) >= TIMES.otherKilled) found.failedWrites++;
      });
    },
  });
  return found;
}

/**
 * The metrics that are too far from the mean of the trials. The tolerances were fixed before either side was run: the nearest number of
 * snapshots, a quarter of the time, since etcd's snapshot also has old revisions and free pages, and 1 % of the writes.
 */
export function disagreements(simulated: CatchUp, trials: readonly CatchUp[]): (keyof CatchUp)[] {
  const real = (metric: keyof CatchUp): number => mean(trials.map((trial) => trial[metric]));
  const agrees = {
    snapshots: simulated.snapshots === Math.round(real('snapshots')),
    seconds: Math.abs(simulated.seconds / real('seconds') - 1) <= 0.25,
    failedWrites: Math.abs(simulated.failedWrites - real('failedWrites')) <= 20,
  };
  return (Object.keys(agrees) as (keyof CatchUp)[]).filter((metric) => !agrees[metric]);
}
