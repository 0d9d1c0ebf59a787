/** `fivenines compare FILE`: variants of one scenario over the same seeds, and which of their differences are real. */

import type { CommandModule } from 'yargs';
import type { QueueConnection } from '../../host/campaigns/queue/connection.ts';
import { comparisonToJson, valuesToCsv } from '../../report/comparison/comparison-files.ts';
import { renderComparison } from '../../report/text/comparison.ts';
import type { Comparison } from '../../simulation/compare/comparison.ts';
import { afterObstacle } from '../../simulation/shortcuts/choose-method.ts';
import { COMPARE_OPTIONS, type CompareArguments } from '../compare/compare-arguments.ts';
import { conclude, writeFiles } from '../compare/conclude-comparison.ts';
import { estimateVariants } from '../compare/estimate-variants.ts';
import { findRemedies } from '../compare/find-remedies.ts';
import { loadCode, planComparison } from '../compare/plan-comparison.ts';
import { rankOverScenarios } from '../compare/rank-over-scenarios.ts';
import { runTipping } from '../compare/run-tipping.ts';
import { type CompareCall, type RanVariants, runShard, runVariants } from '../compare/run-variants.ts';
import { EarlyReports } from '../early-reports.ts';
import { EXIT, type ExitCode, explainFailure, interruptSignalAfterReading, UsageError } from '../exit.ts';
import { announceMethod } from '../method-option.ts';
import { oneWord } from '../options.ts';
import { labelFiles } from '../output-folders.ts';
import { openQueue } from '../queueing.ts';
import { holdResultFolders, resultFiles, usualFolder } from '../result-folders.ts';
import { shardFolder } from '../sharding.ts';
import { colorWanted, createProgress, printParts, widthOf } from '../terminal.ts';
import { warnOfUnusedInput } from '../unused-input.ts';

export const compareCommand: CommandModule<object, CompareArguments> = {
  command: 'compare <file> [more..]',
  describe: 'Compare variants of a scenario over the same seeds; without any, find remedies for its losses',
  builder: (yargs) =>
    yargs
      .positional('file', oneWord('Scenario file (- for standard input)'))
      .positional('more', {
        type: 'string',
        array: true,
        describe: 'With --algorithms: further scenarios, for one ranking over all',
      })
      .options(COMPARE_OPTIONS)
      .example('$0 compare a.yaml', 'Find remedies, if the file has no `compare:`')
      .example(
        "$0 compare a.yaml --change 'pre-vote:services.store.options.preVote=true'",
        'Measure what one change buys',
      )
      .example('$0 compare a.yaml --vary services.store.consensus=raft,multi-paxos', 'Compare two protocols')
      .example(
        "$0 compare a.yaml --vary 'clients.web.arrivals={poisson: 100/s},{poisson: 200/s}'",
        'Vary any YAML value',
      )
      .example(
        '$0 compare a.yaml --vary services.store.options.heartbeatInterval=50ms..250ms:5',
        'Vary over evenly spaced values',
      )
      .example('$0 compare lab.yaml --algorithms hand-ins', 'Rank the algorithms that a class has written')
      .example('$0 compare a.yaml b.yaml --algorithms hand-ins', 'Rank them over several scenarios')
      .epilogue(
        '--until stops adding seeds when the spread happens to look small, so its 95 % intervals contain the true mean slightly less often (93.6 % in the worst measured case). It checks the intervals after 10 seeds, and again each time the number of seeds has grown by 50 %.',
      ) as never,
  handler: compare,
};

async function compare(args: CompareArguments): Promise<void> {
  if (args.more?.length) {
    process.exitCode = await rankOverScenarios(args, [args.file, ...args.more]);
    return;
  }
  const afterReading = interruptSignalAfterReading([args.file]);
  const plan = await planComparison(args, await loadCode(args));
  const signal = afterReading();
  if (plan === undefined) {
    process.exitCode = EXIT.usage;
    return;
  }
  const [label] = labelFiles([args.file]);
  const folder = plan.out ?? shardFolder(usualFolder('compare', label), plan.shard);
  const release = await holdResultFolders('compare', [folder], signal);
  const early = new EarlyReports(label, folder, resultFiles('compare'));
  const call = { args, plan, label, folder, signal, early, progress: createProgress(label, 0) };
  let connection: QueueConnection | undefined;
  try {
    if (plan.tipping !== undefined) {
      process.exitCode = await runTipping(call, plan.tipping);
      return;
    }
    if (plan.remedies !== undefined) {
      process.exitCode = await reportRemedies(call, await findRemedies(call, plan.remedies));
      return;
    }
    if (plan.queue !== undefined) connection = await openQueue(plan.queue);
    process.exitCode =
      plan.shard === undefined ? await compareHere(call, connection) : await runShard(call, plan.shard);
  } catch (error) {
    await early.withdraw();
    throw explainFailure(error, folder);
  } finally {
    await early.end();
    release();
    connection?.close();
  }
}

async function compareHere(call: CompareCall, connection: QueueConnection | undefined): Promise<ExitCode> {
  const { plan } = call;
  if (plan.context.method !== undefined) announceMethod(call.label, plan.scenarios, plan.context.method);
  if (plan.context.method?.name !== 'incidents') return report(call, await runVariants(call, connection));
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

/** Only the unchanged scenario decides the exit code: a candidate that violates an invariant is reported as harm. */
async function reportRemedies(call: CompareCall, comparison: Comparison | undefined): Promise<ExitCode> {
  const say = (text: string) => process.stderr.write(`${call.label}: ${text}\n`);
  if (comparison !== undefined) await present(call, comparison);
  if (comparison === undefined || comparison.interrupted) {
    say('interrupted; repeat the command with --resume to continue');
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

/** Writes the files and prints the result. */
async function present(call: CompareCall, comparison: Comparison): Promise<void> {
  const { args } = call;
  const page = await writeFiles(call, comparison);
  if (args.json) await printParts(comparisonToJson(comparison));
  else if (args.csv) await printParts(valuesToCsv(comparison));
  else {
    const style = { color: colorWanted(process.stdout), width: widthOf(process.stdout) };
    process.stdout.write(`${renderComparison(comparison, style)}\nReport    ${page}\n`);
  }
  warnOfUnusedInput(comparison.unusedInput ?? []);
}
