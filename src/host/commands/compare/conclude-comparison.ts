/** The end of a comparison: its files, and its exit code. */

import type { Comparison } from '../../../simulation/compare/comparison.ts';
import { plannedTippingMap } from '../../campaigns/compare/map-tipping.ts';
import type { RanComparison } from '../../campaigns/compare/run-comparison.ts';
import { plannedComparison, writeComparison, writtenFormats } from '../../campaigns/compare/write-comparison.ts';
import type { PlannedName } from '../../files/output/output-folder.ts';
import { UsageError } from '../../process/usage-error.ts';
import { commandLine } from '../parts/command-line.ts';
import { EXIT, type ExitCode } from '../parts/exit.ts';
import { resumeHint } from '../parts/journal-notices.ts';
import { campaignNames } from '../parts/planned-names.ts';
import type { CompareCall } from './run-variants.ts';

/** What a comparison may write. */
export function namesOfComparison({ args, plan }: Pick<CompareCall, 'args' | 'plan'>): PlannedName[] {
  const { remedies, context, plots } = plan;
  const files = { page: args.page, formats: plan.chartFormats, plots };
  if (plan.tipping !== undefined) return plannedTippingMap(files);
  const content = { metrics: plan.measured, hasChanges: remedies !== undefined || context.changes !== undefined };
  return campaignNames(plan, 'runs.jsonl', [
    'comparison.json',
    'causes.jsonl',
    ...(remedies === undefined ? [] : ['remedies.jsonl']),
    ...(context.method?.name === 'incidents' ? ['samples.jsonl'] : []),
    ...plannedComparison({ ...files, formats: writtenFormats(files) }, content),
  ]);
}

/** Returns the path of what to look at, or undefined with --no-report. */
export async function writeFiles(
  { args, plan, folder, early }: CompareCall,
  comparison: Comparison,
): Promise<string | undefined> {
  await early.end();
  if (!args.report) return undefined;
  return writeComparison(folder, comparison, {
    command: args.merging?.command ?? commandLine(),
    page: args.page,
    formats: plan.chartFormats,
    plots: plan.plots,
  });
}

function concludeWithoutRuns({ label, plan }: CompareCall, { needed, failures }: RanComparison): ExitCode {
  const say = (text: string) => process.stderr.write(`${label}: ${text}\n`);
  if (failures === undefined) {
    say(`interrupted before the first of ${needed} runs was finished`);
    return EXIT.interrupted;
  }
  // Without a class to rank, a plug-in that fails is bad input.
  if (plan.handIns === undefined) throw [...failures.values()][0];
  for (const variant of plan.scenarios.keys())
    say(`${plan.handIns.students.get(variant) ?? `variant ${variant + 1}`} failed: ${failures.get(variant)?.message}`);
  say('every variant failed, so there is no ranking');
  return EXIT.found;
}

/** Reports anomalies of the outcome on standard error, each line after `prefix`, and returns the exit code. */
export function conclude(call: CompareCall, ran: RanComparison, prefix = ''): ExitCode {
  const { comparison, finished, needed } = ran;
  if (comparison === undefined) return concludeWithoutRuns(call, ran);
  const { metrics, variants, until, interrupted } = comparison;
  const say = (text: string) => process.stderr.write(`${prefix}${text}\n`);
  const failed = variants.filter(({ failure }) => failure !== undefined);
  for (const { name, failure } of failed) say(`${name} failed, and is not ranked: ${failure}`);
  if (interrupted) {
    say(`interrupted: kept ${finished} of ${needed} runs${resumeHint(call.args.report)}`);
    return EXIT.interrupted;
  }
  const missing = metrics.filter(({ asked }, metric) => asked && variants.every(({ means }) => means[metric] === null));
  // A variant that failed may have been the only one with that metric.
  if (missing.length > 0 && failed.length === 0)
    throw new UsageError(
      missing.map(({ name }) => `${prefix}${name} was measured in no run of any variant`).join('\n'),
    );
  const broken = violationNotices(comparison);
  broken.forEach(say);
  if (broken.length + failed.length > 0) return EXIT.found;
  if (until !== undefined && !until.reached) return EXIT.undecided;
  if (comparison.expectations.some(({ undecidedBy }) => undecidedBy !== undefined)) return EXIT.undecided;
  return EXIT.ok;
}

/** A line for each variant that violates an invariant. */
export function violationNotices({ metrics, variants }: Comparison): string[] {
  const violations = metrics.findIndex(({ name }) => name === 'violations');
  return variants
    .filter(({ means }) => (means[violations]?.mean ?? 0) > 0)
    .map(({ name }) => `${name}: violates an invariant; \`fivenines run\` with these values shows which`);
}
