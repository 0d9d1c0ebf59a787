/**
 * Runs every variant with every seed on worker threads, run by run. What comes out does not depend on the number of threads
 * nor on the order in which runs are dealt: each is a pure function of (scenario, seed).
 */

import { estimateCost } from '../../../scenario/cost-estimate.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { ComparedRun } from '../../../simulation/compare/assemble-comparison.ts';
import { createRunScheduler, type RunAssignment } from '../../../simulation/compare/run-order.ts';
import { blameOnPlugin, failureOfPlugin, type PluginFailure } from '../../plugins/plugin-failure.ts';
import { errorOf, type WriteFailure } from '../records/record-writer.ts';
import type { SimulateOptions } from '../run/simulate-all.ts';
import { isOwn, pieceOf, type Shard } from '../shards/shard.ts';
import { runOnWorkers } from '../threads/run-on-workers.ts';
import type { CompareAnswer, CompareTask, RecordedAnswer } from './compare-worker.ts';

/** The module of the worker threads, which turns a `CompareTask` into a `CompareAnswer`. */
export const compareModule = new URL('./compare-worker.js', import.meta.url);

export interface TimedComparedRun extends ComparedRun {
  readonly wallSeconds: number;
}

export interface CompareAllOptions
  extends Pick<SimulateOptions, 'jobs' | 'plugins' | 'onProgress' | 'signal' | 'records'> {
  /** By variant. */
  readonly scenarios: readonly Scenario[];
  readonly seeds: readonly number[];
  /** Which of these runs to make; default: all. */
  readonly shard?: Shard;
  /** By variant: how many of the seeds it gets. Default: all. */
  readonly seedCounts?: readonly number[];
  /** Whether to skip idle time. */
  readonly skip: boolean;
  /** A run that is known already is not simulated again. */
  readonly known: (deal: RunAssignment) => CompareAnswer | undefined;
  /** After each run, in the order in which they finish. */
  readonly onRun?: (run: TimedComparedRun) => void;
  /** By variant: those whose plug-in has failed, which are not run any further. It is added to. Absent: a failure ends everything. */
  readonly failures?: Map<number, PluginFailure>;
  /** The variants whose plug-in is to blame for any error in their runs. */
  readonly handedIn?: ReadonlySet<number>;
}

export interface ComparedAll {
  readonly runs: readonly TimedComparedRun[];
  /** How many there are to be. */
  readonly needed: number;
  readonly interrupted: boolean;
}

export async function compareAll(options: CompareAllOptions): Promise<ComparedAll> {
  const { scenarios, seeds, plugins, skip, signal, failures, records } = options;
  const runs: TimedComparedRun[] = [];
  const missing: RunAssignment[] = [];
  for (const [i, seed] of seeds.entries()) {
    for (const variant of scenarios.keys()) {
      if (!isOwn(options.shard, pieceOf(i, variant, scenarios.length)) || failures?.has(variant)) continue;
      if (i >= (options.seedCounts?.[variant] ?? Infinity)) continue;
      const known = records?.has({ variant, seed }) === false ? undefined : options.known({ variant, seed });
      if (known === undefined) missing.push({ variant, seed });
      else runs.push({ ...known, variant, seed });
    }
  }
  const reused = [...runs];
  if (missing.length === 0) return { runs, needed: runs.length, interrupted: false };
  const dealer = createRunScheduler(
    missing,
    scenarios.map((scenario) => 1 + estimateCost({ ...scenario, runs: 1 }).expectedEvents),
  );
  for (const { variant, wallSeconds } of runs) dealer.took(variant, wallSeconds);

  let spent = 0;
  await runOnWorkers<RunAssignment, CompareTask, RecordedAnswer | WriteFailure>({
    module: compareModule,
    sharesThreads: true,
    threads: Math.max(1, Math.min(options.jobs, missing.length)),
    plugins,
    signal,
    next() {
      let deal = dealer.next();
      while (deal !== undefined && failures?.has(deal.variant)) deal = dealer.next();
      return deal;
    },
    onError({ variant }, error) {
      const failure = (options.handedIn?.has(variant) ? blameOnPlugin : failureOfPlugin)(plugins, error);
      if (failures === undefined || failure === undefined) throw error;
      if (!failures.has(variant)) failures.set(variant, failure);
    },
    nameOf: ({ variant, seed }) => `the run of variant ${variant + 1} with seed ${seed}`,
    taskOf: ({ variant, seed }) => ({
      scenario: scenarios[variant],
      seed,
      skip,
      records: records?.taskOf({ variant, seed }),
    }),
    onAnswer({ variant, seed }, given) {
      if ('unwritable' in given) throw errorOf(given);
      const { records: tables, ...answer } = given;
      if (tables !== undefined) records?.take({ variant, seed }, tables);
      spent += answer.wallSeconds;
      dealer.took(variant, answer.wallSeconds);
      const run = { variant, seed, ...answer };
      runs.push(run);
      options.onRun?.(run);
    },
    onTick(inFlight) {
      let done = spent;
      let left = dealer.left;
      for (const [{ variant }, share] of inFlight) {
        done += share * dealer.expected(variant);
        left += (1 - share) * dealer.expected(variant);
      }
      options.onProgress?.(done / (done + left), runs.length);
    },
  });
  // The seeds that a failed variant has survived are no fair sample of it.
  const isSound = ({ variant }: RunAssignment): boolean => failures?.has(variant) !== true;
  const kept = runs.filter(isSound);
  const needed = [...reused, ...missing].filter(isSound).length;
  return { runs: kept, needed, interrupted: kept.length < needed };
}
