/**
 * All runs of a comparison and what they come to. With a wanted width, seeds are added until the intervals of all variants
 * are as narrow: see `simulation/compare/sequential.ts`. Without a number of runs, they are added until the verdicts are clear: see `seed-stages.ts`.
 */

import type { Scenario } from '../../../scenario/scenario.ts';
import { assembleComparison, type ComparisonContext } from '../../../simulation/compare/assemble-comparison.ts';
import type { Comparison } from '../../../simulation/compare/comparison.ts';
import { withRunNotes } from '../../../simulation/compare/run-notes.ts';
import { nextStage } from '../../../simulation/compare/seed-stages.ts';
import { nextLook, SEEDS_FIRST } from '../../../simulation/compare/sequential.ts';
import type { PluginFailure } from '../../plugins/plugin-failure.ts';
import type { FinishedRuns } from '../journal/finished-runs.ts';
import { type CompareAllOptions, type ComparedAll, compareAll } from './compare-all.ts';
import type { CompareAnswer } from './compare-worker.ts';

export interface RunComparisonOptions
  extends Omit<CompareAllOptions, 'scenarios' | 'seeds' | 'shard' | 'known' | 'onRun'> {
  /** By variant; they have `seed` and `runs` in common. */
  readonly scenarios: readonly Scenario[];
  readonly context: Omit<ComparisonContext, 'interrupted'>;
  /** By variant: what its runs are known by in the journal. */
  readonly keys: readonly string[];
  readonly journal: FinishedRuns<JournaledRun>;
  /** Makes the runs. Default: threads of this process. */
  readonly all?: (options: CompareAllOptions) => Promise<ComparedAll>;
  /** Before each look, with the number of runs that it needs in all. */
  readonly onLook?: (runs: number) => void;
  /** After each run. `soFar` compares the seeds that all variants have finished, once there are two. */
  readonly onPart?: (soFar: () => Comparison | undefined) => void;
}

/** As the journal has it. */
export interface JournaledRun extends CompareAnswer {
  readonly seed: number;
}

export interface RanComparison {
  /** undefined when not a single run was finished. */
  readonly comparison: Comparison | undefined;
  /** Those of the comparison, if it was made from runs. */
  readonly runs?: ComparedAll['runs'];
  /** Finished, and needed for the last look. */
  readonly finished: number;
  readonly needed: number;
  /** By variant. Present if there is no comparison because all have failed, and some of them were handed in. */
  readonly failures?: ReadonlyMap<number, PluginFailure>;
}

/** What `compareAll` needs of the journal: what it has is not run again, and what is run is kept there. */
export const throughJournal = (
  journal: FinishedRuns<JournaledRun>,
  keys: readonly string[],
): Pick<CompareAllOptions, 'known' | 'onRun'> => ({
  known: ({ variant, seed }) => journal.find(keys[variant], seed),
  onRun: ({ variant, ...run }) => journal.append(keys[variant], run),
});

export async function runComparison(options: RunComparisonOptions): Promise<RanComparison> {
  const {
    scenarios,
    context,
    keys,
    journal,
    all = compareAll,
    onLook,
    onPart,
    failures = new Map<number, PluginFailure>(),
    ...how
  } = options;
  const { until } = context;
  const [{ seed: first, runs: atLeast }] = scenarios;
  let seeds = until === undefined ? atLeast : Math.min(until.most, Math.max(SEEDS_FIRST, atLeast));
  const made = new Map<string, CompareAnswer>();
  const comparisonOf = (runs: ComparedAll['runs'], interrupted: boolean): Comparison =>
    withRunNotes(assembleComparison(runs, { ...context, scenarios, interrupted }), runs, failures, scenarios);
  for (;;) {
    const needed = seeds * scenarios.length;
    onLook?.(needed);
    const wanted = Array.from({ length: seeds }, (_, i) => first + i);
    const { known, onRun } = throughJournal(journal, keys);
    const soFar = (): Comparison | undefined => {
      const bySeed = wanted.map((seed) =>
        keys.flatMap((_, variant) => {
          const run = made.get(`${variant} ${seed}`) ?? known({ variant, seed });
          return run === undefined ? [] : { ...run, variant, seed };
        }),
      );
      const whole = bySeed.filter(({ length }) => length === keys.length);
      const isPart = whole.length >= 2 && whole.length < seeds;
      return isPart ? comparisonOf(whole.flat(), true) : undefined;
    };
    const { runs, interrupted } = await all({
      ...how,
      scenarios,
      failures,
      seeds: wanted,
      known,
      onRun(run) {
        onRun?.(run);
        made.set(`${run.variant} ${run.seed}`, run);
        onPart?.(soFar);
      },
    });
    const finished = runs.length;
    if (finished === 0 && failures.size > 0 && !how.handedIn?.size) throw [...failures.values()][0];
    if (finished === 0) return { comparison: undefined, finished, needed, ...(!interrupted && { failures }) };
    const comparison = comparisonOf(runs, interrupted);
    const more = interrupted ? undefined : until ? nextOfUntil(comparison, until, seeds) : nextStage(comparison, runs);
    if (more === undefined) return { comparison, runs, finished, needed };
    seeds = more;
  }
}

function nextOfUntil(
  comparison: Comparison,
  { metric, most }: NonNullable<ComparisonContext['until']>,
  seeds: number,
): number | undefined {
  const isEnough = comparison.until?.reached === true || seeds >= most || !isMeasured(comparison, metric);
  return isEnough ? undefined : nextLook(seeds, most);
}

/** In any run of any variant: what ten seeds do not have once, such as availability by time without a probe, no seed has. */
function isMeasured({ metrics, values }: Comparison, metric: string): boolean {
  const at = metrics.findIndex(({ name }) => name === metric);
  return values.some((ofVariant) => ofVariant.some((ofRun) => ofRun[at] !== null));
}
