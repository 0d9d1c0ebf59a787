/** `compare A B --algorithms FOLDER`: a comparison for each scenario, and one ranking of the submissions over all of them. */

import { metricInfo } from '../../../engine/measure/metric-info.ts';
import { classRankingToCsv } from '../../../report/text/class-ranking.ts';
import { type ClassScenario, rankClass } from '../../../simulation/compare/class-ranking.ts';
import { OutputFolder } from '../../files/output/output-folder.ts';
import { dropReplacedResult, setResultAside } from '../../files/output/previous-results.ts';
import { UsageError } from '../../process/usage-error.ts';
import { EarlyReports } from '../parts/early-reports.ts';
import { EXIT, type ExitCode, explainFailure } from '../parts/exit.ts';
import { announceMethod } from '../parts/method-option.ts';
import { labelFiles } from '../parts/output-folders.ts';
import { trackProgress } from '../parts/progress.ts';
import { completeResult, foldersOf, holdResultFolders, resultFiles, usualFolder } from '../parts/result-folders.ts';
import { warnOfUnusedInput } from '../parts/unused-input.ts';
import type { CompareArguments } from './compare-arguments.ts';
import type { CompareCaller } from './compare-output.ts';
import { conclude, namesOfComparison, writeFiles } from './conclude-comparison.ts';
import type { HandInVariants } from './hand-ins.ts';
import { type ComparisonPlan, loadCode, planComparison } from './plan-comparison.ts';
import { type CompareCall, runVariants } from './run-variants.ts';

const RANKING_FILE = 'ranking.csv';

const messages = {
  needsAlgorithms: 'compare takes one scenario, unless --algorithms ranks a class over several',
  noDirection: (file: string, metric: string) =>
    `${file}: neither more nor less of ${metric} is better, so it cannot rank a class: put another metric first`,
};

/** The command ends with the first of these that a scenario has. */
const EXIT_ORDER: readonly ExitCode[] = [EXIT.found, EXIT.undecided];

async function planAll(args: CompareArguments, files: readonly string[]): Promise<ComparisonPlan[]> {
  const code = await loadCode(args);
  const plans: ComparisonPlan[] = [];
  for (const file of files) {
    const plan = await planComparison({ ...args, file }, code);
    const [metric] = plan.context.metrics;
    if (metric !== undefined && metricInfo(metric).better === 'neither')
      throw new UsageError(messages.noDirection(file, metric));
    plans.push(plan);
  }
  return plans;
}

async function runScenario(call: CompareCall): Promise<ClassScenario & { readonly exitCode: ExitCode }> {
  const { plan, label, early, folder } = call;
  try {
    if (plan.context.method !== undefined) announceMethod(label, plan.scenarios, plan.context.method);
    const ran = await runVariants(call, undefined);
    const { comparison } = ran;
    if (comparison !== undefined) await writeFiles(call, comparison);
    warnOfUnusedInput(comparison?.unusedInput ?? []);
    const { axis, students } = plan.handIns as HandInVariants;
    return { label, comparison, axis, students, exitCode: conclude(call, ran, `${label}: `) };
  } catch (error) {
    await early.withdraw();
    throw explainFailure(error, folder.path);
  } finally {
    await early.end();
  }
}

export async function rankOverScenarios(
  args: CompareArguments,
  files: readonly string[],
  caller: CompareCaller,
): Promise<ExitCode> {
  if (args.algorithms === undefined) throw new UsageError(messages.needsAlgorithms);
  const labels = labelFiles(files);
  const plans = await planAll(args, files);
  const signal = caller.signal();
  const out = new OutputFolder(plans[0].out ?? usualFolder('compare', ''));
  const folders = foldersOf('compare', files, { out: out.path });
  const outputs = plans.map((plan, i) => ({ folder: folders[i], names: namesOfComparison({ args, plan }) }));
  const ofRanking = { folder: out, names: [RANKING_FILE] };
  const release = await holdResultFolders(
    'compare',
    args.report ? outputs : [],
    signal,
    args.report ? [ofRanking] : [],
  );
  try {
    const file = args.report ? out.pathOf(RANKING_FILE) : undefined;
    // The ranking of an earlier command would not match the new comparisons.
    if (file !== undefined) setResultAside(out, [RANKING_FILE]);
    const done = [];
    for (const [i, plan] of plans.entries()) {
      const label = labels[i];
      const folder = folders[i];
      const early = new EarlyReports(label, folder, resultFiles('compare'));
      const progress = trackProgress(label, 0, caller.progress);
      const ran = await runScenario({
        args: { ...args, file: files[i] },
        caller,
        plan,
        label,
        folder,
        signal,
        early,
        progress,
      });
      if (ran.exitCode !== EXIT.ok && !EXIT_ORDER.includes(ran.exitCode)) return ran.exitCode;
      if (args.report && !signal.aborted) completeResult('compare', folder);
      done.push(ran);
    }
    const ranking = rankClass(done);
    if (file !== undefined) out.write(RANKING_FILE, classRankingToCsv(ranking));
    if (file !== undefined && !signal.aborted) dropReplacedResult(out, [RANKING_FILE]);
    await caller.onAnswer({ kind: 'class ranking', ranking }, file);
    const codes = done.map(({ exitCode }) => exitCode);
    return EXIT_ORDER.find((code) => codes.includes(code)) ?? EXIT.ok;
  } catch (error) {
    throw explainFailure(error, out.path);
  } finally {
    release();
  }
}
