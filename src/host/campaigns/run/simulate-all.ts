/**
 * Runs all seeds of a scenario on worker threads. The result does not depend on the number of threads: each run is a
 * pure function of (scenario, seed), and runs are put back into the order of their seeds.
 */
import { rmSync } from 'node:fs';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { FinishedRun } from '../../../simulation/assemble-result.ts';
import type { TraceOutcome, TraceRequest } from '../../files/trace-file.ts';
import { temporaryName } from '../../files/write-file.ts';
import { ensureRoom } from '../../process/memory.ts';
import type { RecordFolder } from '../records/record-folder.ts';
import { errorOf } from '../records/record-writer.ts';
import { runOnWorkers } from '../threads/run-on-workers.ts';
import type { SimulateAnswer, SimulateTask } from './simulate-worker.ts';
import { onSlowRunNotice, type SlowRunNotice } from './slow-run-notices.ts';

export interface SimulateOptions {
  /** Those to run of the scenario's; default: all of them. */
  readonly seeds?: readonly number[];
  /** Worker threads at most. */
  readonly jobs: number;
  /** Absolute paths of modules that register algorithms, loaded in every worker. */
  readonly plugins: readonly string[];
  /** Start with the last seed, and in new threads. */
  readonly backwards?: boolean;
  /** Whether to skip idle time. Default: true. */
  readonly skip?: boolean;
  /** Whether to hash the contents of messages, which makes runs slower. */
  readonly contents?: boolean;
  /** The seed whose timeline is kept. */
  readonly timelineSeed: number;
  /** A run that is traced is simulated even if it is known. */
  readonly trace?: TraceRequest & { readonly seed: number };
  /** Called if the trace will be full before its window ends, with the approximate simulated time. */
  readonly onTraceFilling?: (fullAt: number) => void;
  readonly onTraced?: (outcome: TraceOutcome) => void;
  /** Takes the rows of the runs that it lacks. */
  readonly records?: RecordFolder | undefined;
  /** Runs that are known already, by seed: not simulated again. */
  readonly known?: ReadonlyMap<number, FinishedRun>;
  /** After each run, in the order in which they finish. */
  readonly onRun?: (run: FinishedRun) => void;
  /** Now and then, with the share done in 0..1 and the number of finished runs. */
  readonly onProgress?: (share: number, finished: number) => void;
  /** Where a run has to simulate for long what is skipped elsewhere: once for each reason. */
  readonly onSlowRun?: (notice: SlowRunNotice) => void;
  /** Aborting it discards the runs in progress and keeps the finished ones. */
  readonly signal?: AbortSignal;
}

export interface Simulated {
  readonly runs: readonly FinishedRun[];
  readonly interrupted: boolean;
}

/** The module of the worker threads, which turns a `SimulateTask` into a `SimulateAnswer`. */
export const simulateModule = new URL('./simulate-worker.js', import.meta.url);

export const seedsOf = ({ seed, runs }: Scenario): number[] => Array.from({ length: runs }, (_, i) => seed + i);

export async function simulateAll(scenario: Scenario, options: SimulateOptions): Promise<Simulated> {
  const { plugins, known, signal, trace, records } = options;
  const { seeds = seedsOf(scenario) } = options;
  const missing = seeds.filter((seed) => !known?.has(seed) || seed === trace?.seed);
  if (options.backwards === true) missing.reverse();
  const finished = new Map<number, FinishedRun>(known ?? []);

  const traceFullAt = new Float64Array(new SharedArrayBuffer(8)).fill(Infinity);
  let isFilling = false;
  const lookAtTrace = () => {
    if (isFilling || traceFullAt[0] === Infinity) return;
    isFilling = true;
    options.onTraceFilling?.(traceFullAt[0]);
  };

  const slowRuns = options.onSlowRun && onSlowRunNotice(options.onSlowRun);
  let next = 0;
  try {
    await runOnWorkers<number, SimulateTask, NonNullable<SimulateAnswer>>({
      module: simulateModule,
      threads: Math.max(1, Math.min(options.jobs, missing.length)),
      plugins,
      sharesThreads: options.backwards !== true,
      signal,
      next: () => missing[next++],
      nameOf: (seed) => `the run with seed ${seed}`,
      taskOf: (seed) => ({
        scenario,
        seed,
        timeline: seed === options.timelineSeed,
        skip: options.skip ?? true,
        contents: options.contents,
        trace: trace?.seed === seed ? trace : undefined,
        traceFullAt,
        slowRuns: slowRuns?.name,
        records: records?.has({ variant: 0, seed }) ? undefined : records?.taskOf({ variant: 0, seed }),
      }),
      onAnswer(seed, answer) {
        if ('unwritable' in answer) throw errorOf(answer);
        const { trace: traced, records: tables, ...run } = answer;
        if (tables !== undefined) records?.take({ variant: 0, seed }, tables);
        finished.set(seed, run);
        // A short run can end between two ticks.
        lookAtTrace();
        if (traced !== undefined) options.onTraced?.(traced);
        if (!known?.has(seed)) options.onRun?.(run);
        ensureRoom(`the results of ${finished.size} finished runs`);
      },
      onTick(inFlight) {
        lookAtTrace();
        let done = finished.size;
        for (const [seed, share] of inFlight) if (!finished.has(seed)) done += share;
        options.onProgress?.(done / seeds.length, finished.size);
      },
    });
  } finally {
    slowRuns?.close();
    // A thread that was ended in the middle could not clear up.
    if (trace !== undefined) rmSync(temporaryName(trace.file), { force: true });
  }
  const runs = seeds.flatMap((seed) => finished.get(seed) ?? []);
  options.onProgress?.(runs.length / seeds.length, runs.length);
  return { runs, interrupted: runs.length < seeds.length };
}
