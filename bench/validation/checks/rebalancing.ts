/**
 * One more node beside n equally full ones: to balance them, the new node needs 1/(n + 1) of the replicas, and nothing else has to move.
 *
 * Source: arithmetic.
 */

import { sectionOf } from '../../../src/engine/measure/metric-family.ts';
import { type RangesRun, rangeFamily } from '../../../src/service-kinds/sharded-store/measure/range-metrics.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import type { Check } from '../check.ts';
import { loadScenario } from '../load-scenario.ts';

const RANGES = 40;
const REPLICAS = 3;
const SIZES = [4, 9];

export const rebalancing: Check = {
  name: 'ranges/node-joins',
  title: `A node joins a sharded store of ${RANGES} ranges`,
  source: 'closed form: 1/(n + 1)',
  exercised: 'the placement driver with by-count, and membership changes of Raft',
  nullModel: 'nothing moves',
  figures: SIZES.flatMap((n) => [
    {
      quantity: `share of the replicas that moved, n = ${n}`,
      expected: 1 / (n + 1),
      nullValue: 0,
      tolerance: { kind: 'relative', by: 0.02 },
    },
    { quantity: `data moved ÷ least, n = ${n}`, expected: 1, nullValue: 0, tolerance: { kind: 'absolute', by: 0.02 } },
  ]),
  trials: { full: 10, short: 1 },
  simulate: (runs) =>
    SIZES.flatMap((n) => {
      const scenario = loadScenario('node-joins', [
        ['topology.nodes', String(n + 1)],
        ['services.db.operations', `[{at: 1s, join: n${n + 1}}]`],
      ]);
      const results = Array.from(
        { length: runs },
        (_, seed) => sectionOf(runScenario(scenario, seed + 1), rangeFamily)?.db as RangesRun,
      );
      const mean = (metric: 'moves' | 'movedOverLeast'): number =>
        results.reduce((sum, { values }) => sum + (values[metric] ?? 0), 0) / runs;
      return [{ value: mean('moves') / (RANGES * REPLICAS) }, { value: mean('movedOverLeast') }];
    }),
};
