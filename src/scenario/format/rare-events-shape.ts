/** `rareEvents`: extra simulation that estimates outages too rare for plain runs. */

import { quantity } from '../decode/quantity.ts';
import { record, withDefault } from '../decode/record.ts';
import { type Decoded, located } from '../decode/shape.ts';
import { DEFAULTS } from '../defaults.ts';

/** The same limit as for runs: more would take too long. */
export const CYCLES_MAX = 1_000_000;

export const rareEventsShape = located(
  record('{cycles: 1000}, or with {bias: 50%} as well', {
    cycles: withDefault(
      quantity('integer', { min: 1, max: CYCLES_MAX }),
      DEFAULTS.rareEventCycles,
      'the number of failure cycles that each run simulates. A cycle lasts from a first failure until all nodes are up again',
    ),
    bias: withDefault(
      quantity('share', { min: 0.01, max: 0.99 }),
      DEFAULTS.rareEventBias,
      'how strongly failures are made more likely: the probability that a further node fails during a repair of average length. The estimate corrects for this',
    ),
  }),
);

export type RareEventsDraft = Decoded<typeof rareEventsShape>;
