/** Runs the variants of a planned comparison through the journal: in this process, as one shard, or on a queue. */

import { join } from 'node:path';
import { variantNames } from '../../../simulation/compare/assemble-comparison.ts';
import { type ComparedAll, compareAll } from '../../campaigns/compare/compare-all.ts';
import {
  type JournaledRun,
  type RanComparison,
  runComparison,
  throughJournal,
} from '../../campaigns/compare/run-comparison.ts';
import { type FinishedRuns, openFinishedRuns, scenarioKeys } from '../../campaigns/journal/finished-runs.ts';
import { collectVariants } from '../../campaigns/queue/collect-results.ts';
import type { QueueConnection } from '../../campaigns/queue/connection.ts';
import type { RecordFolder, RunOfVariant } from '../../campaigns/records/record-folder.ts';
import { isOwn, pieceOf, type Shard } from '../../campaigns/shards/shard.ts';
import type { OutputFolder } from '../../files/output/output-folder.ts';
import { commandText } from '../../process/command-text.ts';
import { currentBuild } from '../parts/command-line.ts';
import type { EarlyReports } from '../parts/early-reports.ts';
import type { ExitCode } from '../parts/exit.ts';
import { reportJournaledRuns } from '../parts/journal-notices.ts';
import { watchRunTime } from '../parts/long-run-notice.ts';
import { PORTIONS, type ProgressBar, type ProgressLine, trackProgress } from '../parts/progress.ts';
import { followed, tellCampaign } from '../parts/queueing.ts';
import { withRecords } from '../parts/record-options.ts';
import { checkFinished, checkMerging, endShard, noteShard } from '../parts/sharding.ts';
import type { CompareArguments } from './compare-arguments.ts';
import type { CompareCaller } from './compare-output.ts';
import { earlyComparison } from './early-comparisons.ts';
import { oneFunctionVariants } from './hand-ins.ts';
import type { ComparisonPlan } from './plan-comparison.ts';

/** One call of `compare`, once it holds its output folder. */
export interface CompareCall {
  readonly args: CompareArguments;
  readonly caller: CompareCaller;
  readonly plan: ComparisonPlan;
  readonly label: string;
  readonly folder: OutputFolder;
  readonly signal: AbortSignal;
  readonly progress: ProgressBar;
  readonly early: EarlyReports;
}

/** For a search that works in rounds. `stage`: its name in the progress line. */
export const workerOptions = (
  { args, plan: { jobs, plugins }, label, folder, signal, progress }: CompareCall,
  stage: string,
) => ({
  ...currentBuild(),
  jobs,
  plugins,
  signal,
  skip: args.skip,
  ...(args.report && { journal: { folder, resume: args.resume } }),
  onProgress: progress.inRounds(`${label}, ${stage}`),
});

interface OpenJournal {
  readonly journal: FinishedRuns<JournaledRun>;
  readonly records: RecordFolder | undefined;
  /** By variant. */
  readonly keys: readonly string[];
  readonly seeds: readonly number[];
  /** The number of runs that this call is responsible for. */
  readonly wanted: number;
}

/** Does the work with the journal and the records of the call. Also writes the manifest of a shard, and checks the shards of a merge. */
function withJournal<Ran extends { readonly runs?: readonly RunOfVariant[] }>(
  call: CompareCall,
  work: (opened: OpenJournal) => Promise<Ran>,
  isInterrupted: (ran: Ran) => boolean,
): Promise<Ran> {
  const { args, plan, label, folder } = call;
  const { scenarios, plugins, shard } = plan;
  const keys = scenarioKeys(scenarios, { ...currentBuild(), plugins, skip: args.skip });
  if (shard !== undefined) noteShard(folder, shard, { command: 'compare', keys, args });
  if (args.merging !== undefined) checkMerging(args.merging, args.file, keys, folder.path);
  return withRecords(
    { label, folder, args, request: plan.records, names: variantNames(plan.context), keys },
    async (records) => work(openJournal(call, keys, records)),
    (ran) => ({ runs: ran.runs ?? [], isComplete: !isInterrupted(ran) }),
  );
}

/** Says which runs are finished already. For `merge`, throws a UsageError unless all are. */
function openJournal(
  { args, plan, folder }: CompareCall,
  keys: readonly string[],
  records: RecordFolder | undefined,
): OpenJournal {
  const { scenarios, shard } = plan;
  const { resume, merging } = args;
  const name = 'runs.jsonl';
  const build = currentBuild();
  const journal = openFinishedRuns<JournaledRun>({
    folder: args.report ? folder : undefined,
    name,
    keys,
    resume,
    shards: merging?.shards.map((each) => join(each.folder, name)),
    about: { fivenines: 'compare', ...build },
    nameOf: ({ seed }) => seed,
  });
  const seeds = Array.from({ length: scenarios[0].runs }, (_, i) => scenarios[0].seed + i);
  const wanted = seeds.flatMap((seed, i) =>
    keys.flatMap((key, variant) => {
      const piece = pieceOf(i, variant, keys.length);
      return isOwn(shard, piece)
        ? [{ piece, isThere: journal.has(key, seed) && records?.has({ variant, seed }) !== false }]
        : [];
    }),
  );
  const missing = wanted.filter(({ isThere }) => !isThere).map(({ piece }) => piece);
  if (merging !== undefined) checkFinished(merging, missing, 'runs');
  else {
    const there = wanted.length - missing.length;
    reportJournaledRuns({ ...journal, file: folder.pathOf(name), there, wanted: wanted.length }, build, resume);
  }
  return { journal, records, keys, seeds, wanted: wanted.length };
}

export async function runShard(call: CompareCall, shard: Shard): Promise<ExitCode> {
  const { args, plan, label, folder, signal } = call;
  const { scenarios, jobs, plugins } = plan;
  const work = ({ journal, records, keys, seeds, wanted }: OpenJournal): Promise<ComparedAll> => {
    const progress = trackProgress(label, wanted, call.caller.progress);
    return compareAll({
      scenarios,
      seeds,
      shard,
      jobs,
      plugins,
      skip: args.skip,
      records,
      signal,
      ...throughJournal(journal, keys),
      onProgress: withRunTime(call, wanted, progress),
    }).finally(progress.end);
  };
  const { runs, needed, interrupted } = await withJournal(call, work, (ran) => ran.interrupted);
  return endShard(folder.path, shard, { runs: runs.length, of: needed, interrupted }, call.caller.onShard);
}

/** Updates the progress, and tells the user if the runs will take long. */
function withRunTime({ args, plan }: CompareCall, runs: number, progress: ProgressLine): ProgressLine['update'] {
  const noteWork = watchRunTime(
    { scenarios: plan.scenarios, runs, skip: args.skip, method: plan.context.method },
    (notice) => {
      progress.end();
      process.stderr.write(`${notice}\n`);
    },
  );
  return (share, finished) => {
    noteWork(share);
    progress.update(share, finished);
  };
}

export interface RanVariants extends RanComparison {
  /** Whether workers of the queue gave different results for the same run. */
  readonly workersDiffer: boolean;
}

export const runVariants = (call: CompareCall, connection: QueueConnection | undefined): Promise<RanVariants> =>
  withJournal(
    call,
    (opened) => runAllVariants(call, connection, opened),
    (ran) => ran.comparison?.interrupted !== false,
  );

async function runAllVariants(
  call: CompareCall,
  connection: QueueConnection | undefined,
  { journal, records, keys, wanted }: OpenJournal,
): Promise<RanVariants> {
  const { args, plan, label, folder, signal, progress, early } = call;
  const { scenarios, context, jobs, plugins } = plan;
  const { skip, resume } = args;
  const isFixed = context.until === undefined && !context.isStaged;
  let update: ProgressLine['update'] | undefined;
  const campaign =
    connection &&
    tellCampaign(
      { of: 'compare', scenarios, skip },
      {
        connection,
        label,
        folder,
        plugins,
        resume,
        line: () => progress,
        ...(isFixed && { wanted }),
        commandOf({ by }) {
          const { seed = scenarios[0].seed, variant = 0 } = 'seed' in by ? by : {};
          return commandOfRun(call, variant, seed);
        },
      },
    );
  const ran = await runComparison({
    ...(campaign && { all: (options) => followed(campaign, collectVariants(options, campaign)) }),
    scenarios,
    context,
    failures: new Map(plan.handIns?.failures),
    handedIn: new Set([...(plan.handIns?.students.keys() ?? []), ...oneFunctionVariants(plan.overrides)]),
    keys,
    journal,
    records,
    jobs,
    plugins,
    skip,
    signal,
    onLook(needed) {
      progress.nextStage(label, needed, isFixed ? 1 : PORTIONS.ofLook);
      update = connection === undefined ? withRunTime(call, needed, progress) : progress.update;
    },
    onProgress: (share, finished) => update?.(share, finished),
    // A short scenario has no method, and its runs are soon over.
    onPart:
      context.method && args.merging === undefined
        ? (soFar) => early.offer(() => earlyComparison(call, soFar()))
        : undefined,
  }).finally(() => progress.end());
  if (ran.comparison !== undefined) await campaign?.page.end(ran.comparison.interrupted ? 'interrupted' : 'finished');
  return { ...ran, workersDiffer: campaign !== undefined && campaign.repeats.differing.length > 0 };
}

/** The command that repeats one run of a variant. */
function commandOfRun({ args, plan }: CompareCall, variant: number, seed: number): string {
  const values = plan.overrides[variant].map(([path, value]) => `${path}=${value}`);
  const settings = [...args.set, ...values].flatMap((value) => ['--set', value]);
  const plugins = args.plugin.flatMap((each) => ['--plugin', each]);
  return commandText(['run', args.file, ...settings, ...plugins, '--seed', String(seed), '--runs', '1']);
}
