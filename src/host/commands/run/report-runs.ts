/** Turns the runs of one job into its result, report and exit code. */

import type { Result } from '../../../engine/measure/result.ts';
import { verdictOf } from '../../../report/verdict.ts';
import { printScenario } from '../../../scenario/print/print-scenario.ts';
import { assembleResult, type FinishedRun } from '../../../simulation/assemble-result.ts';
import { planCycles } from '../../../simulation/shortcuts/rare-events/plan-cycles.ts';
import { formatDifference } from '../../campaigns/determinism/format-difference.ts';
import { addRareEvents } from '../../campaigns/run/add-rare-events.ts';
import type { Simulated } from '../../campaigns/run/simulate-all.ts';
import type { PreciseRuns } from '../../campaigns/run/simulate-to-precision.ts';
import { type ReportOptions, writeReport } from '../../files/write-report.ts';
import type { Build } from '../../process/build.ts';
import { commandLine, currentBuild } from '../parts/command-line.ts';
import { EXIT, type ExitCode } from '../parts/exit.ts';
import { resumeHint } from '../parts/journal-notices.ts';
import { PORTIONS } from '../parts/progress.ts';
import { endShard } from '../parts/sharding.ts';
import { sayOutcome } from '../parts/trace-options.ts';
import type { MadeRuns } from './make-runs.ts';
import type { Job } from './plan-jobs.ts';
import { withCauses } from './with-causes.ts';

export interface JobOutcome {
  /** Absent for a shard, for runs that are not deterministic, and if no run was finished. */
  readonly result?: Result;
  readonly exit: ExitCode;
}

export async function reportRuns(job: Job, made: MadeRuns): Promise<JobOutcome> {
  const { scenario, args, folder, shard } = job;
  const { simulated, wanted, determinism, repeats, traced } = made;
  const { runs, interrupted, planned = scenario.runs } = simulated;
  if (determinism?.verdict === 'differs') {
    const names = scenario.topology.nodes.map(({ name }) => name);
    process.stderr.write(formatDifference(job.label, determinism, names));
    return { exit: EXIT.internal };
  }
  if (repeats !== undefined && repeats.differing.length > 0) return { exit: EXIT.internal };
  if (shard !== undefined)
    return { exit: endShard(folder.path, shard, { runs: runs.length, of: wanted, interrupted }, job.caller.onShard) };
  if (runs.length === 0) {
    process.stderr.write(`${job.label}: interrupted before the first of ${scenario.runs} runs was finished\n`);
    return { exit: EXIT.interrupted };
  }
  const result = await withCauses(job, simulated, await resultOf(job, simulated, currentBuild()));
  await deliverResult(job, result, made);
  // The summary for people has this note in its line about the trace.
  const note = args.json && job.trace && traced && sayOutcome(job.trace, traced);
  if (note) process.stderr.write(`${job.label}: the trace ${note}\n`);
  if (determinism?.verdict === 'interrupted') {
    process.stderr.write('interrupted while the runs were repeated: determinism is not verified\n');
    return { result, exit: EXIT.interrupted };
  }
  if (interrupted) {
    process.stderr.write(`interrupted: kept ${runs.length} of ${planned} runs${resumeHint(args.report)}\n`);
    return { result, exit: EXIT.interrupted };
  }
  return { result, exit: exitOf(result) };
}

/** Hands the result to the caller, and writes the report. `made` is absent for an estimate. */
export async function deliverResult(job: Job, result: Result, made?: MadeRuns): Promise<void> {
  const { args, folder, formats, caller } = job;
  caller.onResult?.(result);
  const runs = made?.simulated.runs.map((run) => run.result) ?? [];
  const options = {
    command: args.merging?.command ?? commandLine(),
    formats,
    page: args.page,
    play: made && playable(job),
  };
  const path = args.report ? await writeReport(folder, result, runs, options) : undefined;
  caller.onReport?.({ job, result, made, path });
}

export function exitOf(result: Result): ExitCode {
  const verdict = verdictOf(result);
  return verdict === 'failed' ? EXIT.found : verdict === 'undecided' ? EXIT.undecided : EXIT.ok;
}

/** The result of the runs, with a rare-event estimate if they missed a dominant outage state and one can be made cheaply. */
async function resultOf(job: Job, simulated: Simulated & Partial<PreciseRuns>, build: Build): Promise<Result> {
  const { scenario, args, jobs, plugins, signal } = job;
  const { runs, interrupted, precision, planned = scenario.runs } = simulated;
  const overrides = precision
    ? [...job.values.filter((value) => !value.startsWith('runs=')), `runs=${planned}`]
    : job.values;
  const context = { ...build, text: job.source.text, overrides, plugins: job.used, warnings: job.warnings };
  // The check of determinism and the rare events come after the runs, and can be interrupted too.
  const assemble = (finished: readonly FinishedRun[]): Result => ({
    ...assembleResult({ ...scenario, runs: planned }, finished, {
      ...context,
      interrupted: interrupted || signal.aborted,
    }),
    ...(job.method && { method: job.method }),
    ...(precision && { precision }),
  });
  const result = assemble(runs);
  const plan = args.autoRareEvents !== false && args.skip && !interrupted ? planCycles(scenario, result) : undefined;
  if (plan === undefined) return result;
  const { progress } = job;
  progress.nextStage(`${job.label}, rare events`, plan.seeds.length, PORTIONS.ofRuns);
  const options = { jobs, plugins, signal, onProgress: progress.update };
  return assemble(await addRareEvents(runs, scenario, plan, options).finally(progress.end));
}

/** What a page can run by itself: the file, or how it was understood where the command line has changed it. */
function playable({ scenario, source, overrides, plugins, timelineSeed }: Job): ReportOptions['play'] {
  if (plugins.length > 0) return undefined;
  const text = overrides.length === 0 ? source.text : printScenario(scenario);
  return { source: { ...source, text }, seed: timelineSeed };
}
