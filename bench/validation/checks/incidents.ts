/** The estimate by incidents against closed forms, and against long sequential runs of generated systems. */

import type { Check, Figure, Measured } from '../check.ts';
import { SOLVED_SYSTEMS } from '../incidents/closed-forms.ts';
import { generatedTrials, reducedOverWhole, solvedTrial, type Trial } from '../incidents/trials.ts';
import { estimate, mean } from '../statistics.ts';

const AGREEMENT: readonly Figure[] = [
  {
    quantity: 'share of the intervals that cover',
    expected: 1,
    nullValue: 0.5,
    tolerance: { kind: 'absolute', by: 0.1 },
  },
  { quantity: 'mean ratio to the reference', expected: 1, nullValue: 0.5, tolerance: { kind: 'relative', by: 0.05 } },
];

/** The trials of one system share their reference, so the error of the ratio is that between systems. */
const agreement = (bySystem: readonly (readonly Trial[])[]): Measured[] => [
  { value: mean(bySystem.flat().map(({ covers }) => Number(covers))) },
  estimate(bySystem.map((trials) => mean(trials.map(({ downtime, reference }) => downtime / reference)))),
];

export const incidentsClosedForms: Check = {
  name: 'incidents/closed-forms',
  title:
    'Estimates by incidents of systems in series and in parallel, with a quorum, zones, releases and an external service',
  source: 'closed forms for independent components with repair',
  exercised: 'estimate by incidents to ± 0.1 nines',
  nullModel: 'half of the downtime is missed',
  figures: [
    ...SOLVED_SYSTEMS.map(
      ({ name, unavailability }): Figure => ({
        quantity: `${name}, hours down a year`,
        expected: 8760 * unavailability,
        nullValue: 4380 * unavailability,
        // The margin of one estimate, over the root of the number of estimates.
        tolerance: { kind: 'relative', by: 0.13 },
      }),
    ),
    ...AGREEMENT,
  ],
  trials: { full: 4, short: 0 },
  simulate(seeds) {
    const bySystem = SOLVED_SYSTEMS.map((system) =>
      Array.from({ length: seeds }, (_, i) => solvedTrial(system, i + 1)),
    );
    const hours = bySystem.map((trials) => estimate(trials.map(({ downtime }) => downtime / 3600)));
    return [...hours, ...agreement(bySystem)];
  },
};

export const incidentsSequential: Check = {
  name: 'incidents/sequential',
  title: 'Estimates by incidents of generated systems; in every sixth, a crash can start a retry storm',
  source:
    'a sequential run of 60 days of each; an interval covers if it does after that run’s error is added in quadrature',
  exercised: 'estimate by incidents to ± 0.1 nines',
  internal: true,
  nullModel: 'half of the downtime is missed',
  figures: AGREEMENT,
  trials: { full: 12, short: 0 },
  simulate: (systems) => agreement(Array.from({ length: systems }, (_, i) => generatedTrials(i + 1))),
};

export const incidentsReduced: Check = {
  name: 'incidents/reduced',
  title: 'Crashes in a busy system of two tiers, a cache and a store, with a quarter of the load and fewer machines',
  source: 'the same incidents in the whole system',
  exercised: 'reduced samples of an estimate by incidents',
  internal: true,
  nullModel: 'the lost requests are not scaled up to the whole load',
  figures: [
    { quantity: 'ratio of the lost requests', expected: 1, nullValue: 0.25, tolerance: { kind: 'relative', by: 0.1 } },
  ],
  trials: { full: 2, short: 0 },
  simulate: (samples) => [{ value: reducedOverWhole(samples) }],
};
