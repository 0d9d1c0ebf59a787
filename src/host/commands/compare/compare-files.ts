/** `compare`, for the command line and the library. */

import type { Comparison } from '../../../simulation/compare/comparison.ts';
import { afterObstacle } from '../../../simulation/shortcuts/choose-method.ts';
import type { QueueConnection } from '../../campaigns/queue/connection.ts';
import { UsageError } from '../../process/usage-error.ts';
import { EarlyReports } from '../parts/early-reports.ts';
import { EXIT, type ExitCode, explainFailure } from '../parts/exit.ts';
import { resumeHint } from '../parts/journal-notices.ts';
import { announceMethod } from '../parts/method-option.ts';
import { labelFiles } from '../parts/output-folders.ts';
import { trackProgress } from '../parts/progress.ts';
import { openQueue } from '../parts/queueing.ts';
import { withoutSkippingForRecords } from '../parts/record-options.ts';
import { foldersOf, holdResultFolders, resultFiles } from '../parts/result-folders.ts';
import { warnOfUnusedInput } from '../parts/unused-input.ts';
import type { CompareArguments } from './compare-arguments.ts';
import type { CompareCaller } from './compare-output.ts';
import { conclude, namesOfComparison, writeFiles } from './conclude-comparison.ts';
import { estimateVariants } from './estimate-variants.ts';
import { findRemedies } from './find-remedies.ts';
import { loadCode, planComparison, subjectsOfPlan } from './plan-comparison.ts';
import { rankOverScenarios } from './rank-over-scenarios.ts';
import { runTipping } from './run-tipping.ts';
import { type CompareCall, type RanVariants, runShard, runVariants } from './run-variants.ts';
import { searchRange } from './search-range.ts';
import { withDefaultsOfRuns } from './test-defaults.ts';

/** Throws a UsageError for bad input. */
export async function compareFiles(given: CompareArguments, caller: CompareCaller): Promise<ExitCode> {
  const args = withoutSkippingForRecords(given);
  if (args.more?.length) return rankOverScenarios(args, [args.file, ...args.more], caller);
  const plan = await planComparison(args, await loadCode(args), caller.text);
  const signal = caller.signal();
  const [label] = labelFiles([args.file]);
  const [folder] = foldersOf('compare', [args.file], plan);
  const outputs = args.report ? [{ folder, names: namesOfComparison({ args, plan }) }] : [];
  const release = await holdResultFolders('compare', outputs, signal);
  const early = new EarlyReports(label, folder, resultFiles('compare'));
  const call = { args, caller, plan, label, folder, signal, early, progress: trackProgress(label, 0, caller.progress) };
  let connection: QueueConnection | undefined;
  try {
    if (plan.tipping !== undefined) return await runTipping(call, plan.tipping);
    if (plan.remedies !== undefined) return await reportRemedies(call, await findRemedies(call, plan.remedies));
    if (plan.queue !== undefined) connection = await openQueue(plan.queue);
    return await (plan.shard === undefined ? compareHere(call, connection) : runShard(call, plan.shard));
  } catch (error) {
    await early.withdraw();
    throw explainFailure(error, args.report ? folder.path : undefined);
  } finally {
    await early.end();
    release();
    connection?.close();
  }
}

async function compareHere(call: CompareCall, connection: QueueConnection | undefined): Promise<ExitCode> {
  const { plan } = call;
  if (plan.context.method !== undefined) announceMethod(call.label, plan.scenarios, plan.context.method);
  if (plan.context.axes.some(({ isSearched }) => isSearched)) return reportSearch(call, await searchRange(call));
  if (plan.context.method?.name !== 'incidents')
    return report(call, await withTestedDefaults(call, await runVariants(call, connection)));
  const estimated = await estimateVariants(call);
  if (estimated === undefined) return EXIT.interrupted;
  if ('variants' in estimated) {
    if (!estimated.interrupted)
      return report(call, { comparison: estimated, finished: 0, needed: 0, workersDiffer: false });
    await present(call, estimated);
    return EXIT.interrupted;
  }
  await call.early.withdraw();
  const scenarios = plan.scenarios.map((scenario) => afterObstacle(scenario, estimated));
  return compareHere(
    { ...call, plan: { ...plan, scenarios, context: { ...plan.context, method: estimated } } },
    connection,
  );
}

async function withTestedDefaults(call: CompareCall, ran: RanVariants): Promise<RanVariants> {
  const { comparison, runs = [] } = ran;
  return {
    ...ran,
    comparison: comparison && (await withDefaultsOfRuns(call, comparison, subjectsOfPlan(call.plan), runs)),
  };
}

async function reportSearch(call: CompareCall, comparison: Comparison | undefined): Promise<ExitCode> {
  if (comparison !== undefined) await present(call, comparison);
  if (comparison?.interrupted === false) return conclude(call, { comparison, finished: 0, needed: 0 });
  process.stderr.write(`${call.label}: interrupted${resumeHint(call.args.report)}\n`);
  return EXIT.interrupted;
}

/** Only the unchanged scenario decides the exit code: a candidate that violates an invariant is reported as harm. */
async function reportRemedies(call: CompareCall, comparison: Comparison | undefined): Promise<ExitCode> {
  const say = (text: string) => process.stderr.write(`${call.label}: ${text}\n`);
  if (comparison !== undefined) await present(call, comparison);
  if (comparison === undefined || comparison.interrupted) {
    say(`interrupted${resumeHint(call.args.report)}`);
    return EXIT.interrupted;
  }
  const { metrics, variants } = comparison;
  if (variants[0].means[0] === null) throw new UsageError(`${metrics[0].name} was measured in no run`);
  if (!variants[0].means[metrics.findIndex(({ name }) => name === 'violations')]?.mean) return EXIT.ok;
  say('the unchanged scenario violates an invariant; `fivenines run` shows which');
  return EXIT.found;
}

async function report(call: CompareCall, ran: RanVariants): Promise<ExitCode> {
  if (ran.comparison === undefined) return conclude(call, ran);
  await present(call, ran.comparison);
  return ran.workersDiffer ? EXIT.internal : conclude(call, ran);
}

/** Writes the files and hands the result to the caller. */
async function present(call: CompareCall, comparison: Comparison): Promise<void> {
  await call.caller.onAnswer({ kind: 'comparison', comparison }, await writeFiles(call, comparison));
  warnOfUnusedInput(comparison.unusedInput ?? []);
}
