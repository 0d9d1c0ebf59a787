/** Makes the runs of one job, on this machine or through a queue, and shows their progress. */

import { join } from 'node:path';
import type { FinishedRun } from '../../../simulation/assemble-result.ts';
import { verifyDeterminism } from '../../campaigns/determinism/verify-determinism.ts';
import { scenarioKeys } from '../../campaigns/journal/finished-runs.ts';
import { openRunJournal } from '../../campaigns/journal/run-journal.ts';
import { collectRuns } from '../../campaigns/queue/collect-results.ts';
import type { QueueConnection } from '../../campaigns/queue/connection.ts';
import type { RecordFolder } from '../../campaigns/records/record-folder.ts';
import { type Simulated, type SimulateOptions, seedsOf, simulateAll } from '../../campaigns/run/simulate-all.ts';
import {
  type PreciseRuns,
  type PrecisionGoal,
  simulateToPrecision,
} from '../../campaigns/run/simulate-to-precision.ts';
import { isOwn } from '../../campaigns/shards/shard.ts';
import type { TraceOutcome } from '../../files/trace-file.ts';
import { commandText, wordsWithout } from '../../process/command-text.ts';
import { currentBuild } from '../parts/command-line.ts';
import { reportJournaledRuns } from '../parts/journal-notices.ts';
import { watchRunTime } from '../parts/long-run-notice.ts';
import { sayLook } from '../parts/precision-options.ts';
import { PORTIONS } from '../parts/progress.ts';
import { followed, tellCampaign } from '../parts/queueing.ts';
import { withRecords } from '../parts/record-options.ts';
import { describeSlowRun } from '../parts/report-problems.ts';
import { checkFinished, checkMerging, noteShard } from '../parts/sharding.ts';
import { sayFilling } from '../parts/trace-options.ts';
import type { Job } from './plan-jobs.ts';

export interface MadeRuns {
  readonly simulated: Simulated & Partial<PreciseRuns>;
  /** How many runs this command was to make: all, or those of its shard. */
  readonly wanted: number;
  /** Defined if the runs were repeated on this machine. */
  readonly determinism: Awaited<ReturnType<typeof verifyDeterminism>> | undefined;
  /** Defined if workers made the runs. */
  readonly repeats: ReturnType<typeof tellCampaign>['repeats'] | undefined;
  readonly traced: TraceOutcome | undefined;
}

/** `isResumed`: the run comes from the journal. */
type OnRun = (run: FinishedRun, isResumed: boolean) => void;

/** `connection`: to the workers' queue; undefined if this machine makes the runs. */
export function makeRuns(job: Job, connection: QueueConnection | undefined, onRun: OnRun): Promise<MadeRuns> {
  const { scenario, args, label, folder, plugins, shard } = job;
  const keys = scenarioKeys([scenario], { ...currentBuild(), plugins, skip: args.skip });
  if (shard !== undefined) noteShard(folder, shard, { command: 'run', keys, args });
  if (args.merging !== undefined) checkMerging(args.merging, args.files[0], keys, folder.path);
  return withRecords(
    { label, folder, args, request: job.records, names: [label], keys },
    (records) => simulateRuns(job, connection, records, onRun),
    ({ simulated: { runs, interrupted } }) => ({
      runs: runs.map(({ result }) => ({ variant: 0, seed: result.seed })),
      isComplete: !interrupted,
    }),
  );
}

async function simulateRuns(
  job: Job,
  connection: QueueConnection | undefined,
  records: RecordFolder | undefined,
  onRun: OnRun,
): Promise<MadeRuns> {
  const { scenario, args, timelineSeed, shard, progress } = job;
  const seeds = seedsOf(scenario).filter((_, i) => isOwn(shard, i));
  const passes = args.verifyDeterminism && connection === undefined ? 2 : 1;
  progress.nextStage(job.label, seeds.length * passes, job.precision ? PORTIONS.ofLook : PORTIONS.ofRuns);
  const warn = (text: string) => {
    progress.end();
    process.stderr.write(`${job.label}: ${text}\n`);
  };
  let traced: TraceOutcome | undefined;
  try {
    const journal = openJournal(job, seeds, records);
    const known = seeds.filter((seed) => journal?.known.has(seed)).length;
    for (const run of journal?.known.values() ?? []) onRun(run, true);
    const toMake = seeds.length * passes - known;
    const noteWork = watchRunTime({ scenarios: [scenario], runs: toMake, skip: args.skip, method: job.method }, warn);
    const options: SimulateOptions = {
      seeds,
      jobs: job.jobs,
      plugins: job.plugins,
      skip: args.skip,
      contents: args.verifyDeterminism,
      timelineSeed,
      trace: job.trace && { ...job.trace, seed: timelineSeed },
      onTraceFilling: (fullAt) => job.trace && warn(sayFilling(job.trace, fullAt)),
      onTraced: (outcome) => {
        traced = outcome;
      },
      onSlowRun: (notice) => warn(describeSlowRun(notice)),
      records,
      known: journal?.known,
      onRun(run) {
        journal?.append(run);
        onRun(run, false);
      },
      onProgress(share, finished) {
        if (connection === undefined && toMake > 0) noteWork((share * seeds.length - known) / toMake);
        progress.update(share / passes, finished);
      },
      signal: job.signal,
    };
    const campaign =
      connection &&
      tellCampaign(
        { of: 'run', scenarios: [scenario], skip: args.skip, ...(args.verifyDeterminism && { contents: true }) },
        {
          ...job,
          connection,
          resume: args.resume,
          twice: args.verifyDeterminism,
          wanted: seeds.length,
          commandOf: ({ by }) => commandOfRun('seed' in by ? by.seed : scenario.seed),
          line: () => progress,
        },
      );
    const onLook: PrecisionGoal['onLook'] = (made, achieved, next) => {
      warn(sayLook(made, achieved, next));
      progress.nextStage(job.label, next, PORTIONS.ofLook);
    };
    const simulated: Simulated & Partial<PreciseRuns> = campaign
      ? await followed(campaign, collectRuns(scenario, options, campaign))
      : await (job.precision
          ? simulateToPrecision(scenario, options, { ...job.precision, onLook })
          : simulateAll(scenario, options));
    const { runs, interrupted } = simulated;
    await campaign?.page.end(interrupted ? 'interrupted' : 'finished');
    const determinism =
      args.verifyDeterminism && !interrupted && campaign === undefined
        ? await verifyDeterminism(scenario, runs, {
            ...options,
            onProgress: (share, finished) => progress.update((1 + share) / passes, runs.length + finished),
          })
        : undefined;
    return { simulated, wanted: seeds.length, determinism, repeats: campaign?.repeats, traced };
  } finally {
    progress.end();
  }
}

/** Undefined with --no-report. For `merge`, throws a UsageError unless all runs are finished. */
function openJournal(
  job: Job,
  seeds: readonly number[],
  records: RecordFolder | undefined,
): ReturnType<typeof openRunJournal> | undefined {
  const { scenario, args } = job;
  const { merging } = args;
  const build = currentBuild();
  const shards = merging?.shards.map((each) => join(each.folder, 'runs.jsonl'));
  const possible = job.precision ? seedsOf({ ...scenario, runs: job.precision.maxRuns }) : seeds;
  // A run whose records are missing has to be made again.
  const possibleSeeds = possible.filter((seed) => records?.has({ variant: 0, seed }) !== false);
  const journal = args.report
    ? openRunJournal({ ...job, ...build, skip: args.skip, resume: args.resume, seeds: possibleSeeds, shards })
    : undefined;
  if (merging !== undefined) {
    const missing = seeds.flatMap((seed, i) => (journal?.known.has(seed) ? [] : [i]));
    checkFinished(merging, missing, 'runs');
  } else if (journal !== undefined)
    reportJournaledRuns({ ...journal, wanted: Math.max(seeds.length, journal.there) }, build, args.resume);
  return journal;
}

/** This call, for one of its runs. */
const commandOfRun = (seed: number): string => {
  const options = { queue: true, seed: true, runs: true, jobs: true, out: true, resume: false };
  return commandText([...wordsWithout(process.argv.slice(2), options), '--seed', String(seed), '--runs', '1']);
};
