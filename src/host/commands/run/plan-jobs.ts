/** Loads the plug-ins and scenario files of `fivenines run`, and makes one job of each file. */

import type { ChosenMethod } from '../../../engine/measure/estimate-result.ts';
import type { ScenarioSource } from '../../../scenario/files/scenario-source.ts';
import { learningWarnings } from '../../../scenario/memory/learning-warnings.ts';
import type { Override } from '../../../scenario/parse-scenario.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { RemedySubject } from '../../../simulation/compare/remedies/subject.ts';
import type { RecordsRequest } from '../../campaigns/records/record-folder.ts';
import type { PrecisionGoal } from '../../campaigns/run/simulate-to-precision.ts';
import type { Shard } from '../../campaigns/shards/shard.ts';
import { loadScenario } from '../../files/load-scenario.ts';
import type { OutputFolder, PlannedName } from '../../files/output/output-folder.ts';
import type { TraceRequest } from '../../files/trace-file.ts';
import type { ChartFormat } from '../../files/write-charts.ts';
import { PLANNED_INCIDENTS } from '../../files/write-incidents.ts';
import { plannedDrawing } from '../../files/write-report.ts';
import { usedPlugins } from '../../plugins/plugin-files.ts';
import { UsageError } from '../../process/usage-error.ts';
import {
  asksForIncidents,
  readMethod,
  warningsFor,
  warnOfSkippedNeeds,
  withChosenFastForward,
} from '../parts/method-option.ts';
import { loadNamedPlugins } from '../parts/options.ts';
import { labelFiles } from '../parts/output-folders.ts';
import { campaignNames } from '../parts/planned-names.ts';
import type { ProgressBar } from '../parts/progress.ts';
import { checkSizeOfRecords } from '../parts/record-options.ts';
import { invalidScenario, reportWarnings } from '../parts/report-problems.ts';
import { foldersOf } from '../parts/result-folders.ts';
import { checkWindow } from '../parts/trace-options.ts';
import { unusedPlugins, useOfRuns, warnOfUnusedInput } from '../parts/unused-input.ts';
import type { RunArguments, RunRequest } from './run-arguments.ts';
import type { RunCaller } from './run-files.ts';

export interface Job {
  readonly scenario: Scenario;
  readonly source: ScenarioSource;
  readonly label: string;
  readonly folder: OutputFolder;
  readonly timelineSeed: number;
  readonly jobs: number;
  readonly plugins: readonly string[];
  readonly used: ReturnType<typeof usedPlugins>;
  /** About the plug-ins that no file of the command uses. */
  readonly warnings: readonly string[];
  /** From the command line. `values` has them as `path=value`, including those that select the seeds. */
  readonly overrides: readonly Override[];
  readonly values: readonly string[];
  readonly trace: TraceRequest | undefined;
  readonly records: RecordsRequest | undefined;
  readonly args: RunArguments;
  readonly caller: RunCaller;
  readonly formats: readonly ChartFormat[];
  readonly signal: AbortSignal;
  readonly progress: ProgressBar;
  readonly shard: Shard | undefined;
  readonly precision: PrecisionGoal | undefined;
  readonly method: ChosenMethod | undefined;
  readonly causeBudget: number | undefined;
}

type PlannedJob = Omit<Job, 'signal' | 'progress'>;

/** Throws a UsageError for bad input. */
export async function planJobs(args: RunArguments, request: RunRequest, caller: RunCaller): Promise<PlannedJob[]> {
  const { runs, seed, jobs, chosenSeed, formats, out, trace, records, overrides, precision, shard } = request;
  const plugins = await loadNamedPlugins(args);
  // Hashed now, because the files may be edited during the runs.
  const used = usedPlugins(args.plugin);

  // All files are read before the first one runs: a typo in the last should not cost an hour.
  const numbers: [string, string][] = [];
  if (runs !== undefined) numbers.push(['runs', String(runs)]);
  if (seed !== undefined) numbers.push(['seed', String(seed)]);
  const options = { overrides: [...overrides, ...numbers], force: args.force };
  const labels = labelFiles(args.files);
  const loaded = args.files.map((file, i) => ({ label: labels[i], loaded: loadScenario(file, options, caller.text) }));
  const wrong = loaded.flatMap((each) => (each.loaded.ok ? [] : [each.loaded]));
  if (wrong.length > 0) throw invalidScenario(...wrong);

  const warnings = await unusedPlugins(args, useOfRuns(loaded.flatMap((each) => (each.loaded.ok ? each.loaded : []))));
  // A result has its warnings at the top.
  if (shard !== undefined) warnOfUnusedInput(warnings);

  const folders = foldersOf('run', args.files, { out, shard });
  return loaded.flatMap(({ label, loaded: each }, i): PlannedJob[] => {
    if (!each.ok) return [];
    const { source } = each;
    // A trace and records show every request.
    const scenario = (trace ?? records) ? each.scenario : withChosenFastForward(each.scenario, args);
    if (trace !== undefined) checkWindow(trace, scenario);
    if (records !== undefined && args.merging === undefined)
      checkSizeOfRecords(records, [{ name: label, scenario }], shard?.of);
    if (precision !== undefined && scenario.clients.length === 0) {
      throw new UsageError(`--precision needs an availability, and ${label} has no client: add a probe`);
    }
    const timelineSeed = chosenSeed ?? scenario.seed;
    if (timelineSeed < scenario.seed || timelineSeed >= scenario.seed + scenario.runs) {
      const range = `${scenario.seed} to ${scenario.seed + scenario.runs - 1}`;
      throw new UsageError(`--timeline-seed ${timelineSeed} is outside the seed range, ${range}`);
    }
    const values = options.overrides.map(([path, value]) => `${path}=${value}`);
    const method = readMethod(args, [scenario], {
      '--runs': runs !== undefined && !asksForIncidents(args),
      '--records': records !== undefined,
      '--no-skip': !args.skip,
      '--trace': trace !== undefined,
      '--timeline-seed': chosenSeed !== undefined,
      '--verify-determinism': args.verifyDeterminism,
      '--shard': shard !== undefined || args.merging !== undefined,
      '--queue': request.queue !== undefined,
    });
    if (args.skip) warnOfSkippedNeeds([scenario]);
    const inResult = shard === undefined ? learningWarnings(scenario).map(({ message }) => message) : [];
    const hasShortcut = method?.name === 'incidents' || scenario !== each.scenario;
    reportWarnings(warningsFor(hasShortcut, each.warnings).filter(({ message }) => !inResult.includes(message)));
    return [
      {
        scenario,
        source,
        label,
        folder: folders[i],
        timelineSeed,
        causeBudget: request.causeBudget,
        jobs,
        plugins,
        used,
        warnings,
        overrides,
        values,
        trace,
        records,
        args,
        caller,
        formats,
        shard,
        precision,
        method,
      },
    ];
  });
}

/** What a job may write. */
export function namesOfJob({ args, formats, method, shard, records }: PlannedJob): PlannedName[] {
  return campaignNames({ shard, queue: args.queue, records }, 'runs.jsonl', [
    'result.json',
    'causes.jsonl',
    ...(args.page ? ['play.html'] : []),
    ...plannedDrawing({ formats, page: args.page }),
    ...(method?.name === 'incidents' ? ['samples.jsonl', PLANNED_INCIDENTS] : []),
  ]);
}

/** What experiments change. They are as costly as the job itself, which has been accepted. */
export const subjectOfJob = ({ source, overrides, scenario }: Job): RemedySubject => ({
  source,
  options: { overrides, force: true },
  scenario,
});
