/** Errors that the campaign must notice, as patches of the estimator's source. A patch names its file relative to `src/`. */
import type { Mutant } from '../mutants/mutant.ts';

export type PlantedError = Pick<Mutant, 'id' | 'patches'>;

export const PLANTED_ERRORS: readonly PlantedError[] = [
  {
    // Every episode counts as over once the first tail of its sample has passed.
    id: 'fixed-recovery',
    patches: [
      {
        file: 'simulation/shortcuts/incidents/sample/watch-recovery.ts',
        find: 'if (activity.open.size > 0) return scenario.duration;',
        replace: 'if (end >= start) return end;',
      },
    ],
  },
  {
    id: 'no-triples',
    patches: [
      {
        file: 'simulation/shortcuts/incidents/count/episode-counts.ts',
        find: 'if (parts.length === 1) return;',
        replace: 'if (parts.length !== 2) return;',
      },
    ],
  },
  {
    // Samples have the mean load, whatever their time.
    id: 'no-peak',
    patches: [
      {
        file: 'simulation/shortcuts/fault-schedule/sources/load.ts',
        find: 'const { period, peak } = arrivals;',
        replace:
          "const { period, peak, low, high } = arrivals; if (period > 0) return { kind: 'poisson', rate: (low + high) / 2 };",
      },
    ],
  },
];
