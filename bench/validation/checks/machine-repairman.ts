/**
 * n machines fail at the rate λ each, and r repairers repair one machine each at the rate μ. The number of machines that are down is a
 * birth–death process with the rates (n − i)λ and min(i, r)μ.
 *
 * Source: closed form, e.g. Trivedi, "Probability and Statistics with Reliability, Queuing, and Computer Science Applications" (2002).
 */
import type { Check } from '../check.ts';
import { loadScenario } from '../load-scenario.ts';
import { quorumOutages } from '../quorum-outages.ts';
import { rareOutages } from '../rare-outages.ts';
import { estimate } from '../statistics.ts';

interface Workshop {
  readonly machines: number;
  readonly repairers: number;
  /** The machines that have to be up. */
  readonly needed: number;
  readonly upHours: number;
  readonly repairHours: number;
}

/** The share of the time in which too few machines are up. */
function unavailability({ machines, repairers, needed, upHours, repairHours }: Workshop): number {
  let weight = 1;
  let all = 1;
  let lost = 0;
  for (let down = 1; down <= machines; down++) {
    weight *= ((machines - down + 1) * repairHours) / (Math.min(down, repairers) * upHours);
    all += weight;
    if (machines - down < needed) lost += weight;
  }
  return lost / all;
}

const overridesOf = ({ machines, repairers, upHours, repairHours }: Workshop): [string, string][] => [
  ['topology.nodes', String(machines)],
  ['faults[0].mtbf', `{exponential: ${upHours}h}`],
  ['faults[0].repair', `{exponential: ${repairHours}h}`],
  ['faults[0].repairConcurrency', String(repairers)],
];

function claimsOf(workshop: Workshop): Pick<Check, 'name' | 'title' | 'source' | 'nullModel' | 'figures'> {
  const { machines, repairers, needed, upHours, repairHours } = workshop;
  return {
    name: `availability/repairman-${needed}-of-${machines}`,
    title: `${needed} of ${machines}, MTBF ${upHours} h, MTTR ${repairHours} h, ${repairers} repaired at once`,
    source: 'closed form; machine repairman model',
    nullModel: 'every repair begins at once',
    figures: [
      {
        quantity: 'unavailability',
        expected: unavailability(workshop),
        nullValue: unavailability({ ...workshop, repairers: machines }),
        tolerance: { kind: 'sigma', by: 3 },
      },
    ],
  };
}

const simulated = (workshop: Workshop): Check => ({
  ...claimsOf(workshop),
  exercised: 'faults, machines, idle Raft: quorum-of-three.yaml, from observations of machines',
  trials: { full: 200, short: 10 },
  simulate(runs) {
    const scenario = loadScenario('quorum-of-three', [...overridesOf(workshop), ['duration', '1y']]);
    const lossOf = (run: number): number =>
      1 - quorumOutages(scenario, workshop.needed, scenario.seed + run).availability;
    return [estimate(Array.from({ length: runs }, (_, run) => lossOf(run)))];
  },
});

const biased = (workshop: Workshop): Check => ({
  ...claimsOf(workshop),
  exercised: 'failure biasing on the whole simulator: rare-quorum-loss.yaml, as probes see it',
  // With as few cycles as a test can afford, three standard errors include the null value.
  trials: { full: 2000, short: 0 },
  simulate: (cycles) => [rareOutages(loadScenario('rare-quorum-loss', overridesOf(workshop)), cycles).unavailability],
});

export const machineRepairman: readonly Check[] = [
  simulated({ machines: 2, repairers: 1, needed: 1, upHours: 10, repairHours: 2 }),
  simulated({ machines: 9, repairers: 3, needed: 5, upHours: 40, repairHours: 10 }),
  biased({ machines: 3, repairers: 1, needed: 2, upHours: 100_000, repairHours: 10 }),
];
