/** Runs a hunt: on this machine, as a shard, as a merge of shards, or through a queue. */

import { join } from 'node:path';
import { huntAll } from '../../host/campaigns/hunt/hunt-all.ts';
import { CHUNK_RUNS, type HuntedChunk } from '../../host/campaigns/hunt/hunt-chunk.ts';
import { type HuntResult, huntResult, openFindingFiles, writeFound } from '../../host/campaigns/hunt/hunt-files.ts';
import {
  type ChunksOptions,
  concludeChunks,
  huntShard,
  runsOfChunk,
} from '../../host/campaigns/hunt/hunt-in-chunks.ts';
import { hangTimeoutOf, learnSpace, openHuntThreads } from '../../host/campaigns/hunt/hunt-threads.ts';
import { openReplayer } from '../../host/campaigns/hunt/replay-finding.ts';
import { HUNT_JOURNAL, huntName, openHuntJournal } from '../../host/campaigns/journal/hunt-journal.ts';
import { collectChunks } from '../../host/campaigns/queue/collect-results.ts';
import type { QueueConnection } from '../../host/campaigns/queue/connection.ts';
import { currentBuild } from '../../host/commands/parts/command-line.ts';
import { EXIT, type ExitCode, explainFailure } from '../../host/commands/parts/exit.ts';
import { reportJournaledHunt } from '../../host/commands/parts/journal-notices.ts';
import { labelFiles } from '../../host/commands/parts/output-folders.ts';
import { campaignNames } from '../../host/commands/parts/planned-names.ts';
import { followed, openQueue, tellCampaign, tellGathered } from '../../host/commands/parts/queueing.ts';
import { foldersOf, holdResultFolders } from '../../host/commands/parts/result-folders.ts';
import { checkFinished, checkMerging, type Merging, noteShard } from '../../host/commands/parts/sharding.ts';
import type { OutputFolder } from '../../host/files/output/output-folder.ts';
import { codeDigests, type usedPlugins } from '../../host/plugins/plugin-files.ts';
import type { Build } from '../../host/process/build.ts';
import { replayCommand } from '../../host/process/command-text.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import type { DiscoveredMessages } from '../../search/hunt/discover-message-kinds.ts';
import { CannotHunt } from '../../search/hunt/general/hunted-scenario.ts';
import type { HuntSpace } from '../../search/hunt/hunt-space.ts';
import { huntedRunOptions } from '../../search/hunt/restrictions.ts';
import { hasNoSuccess } from '../../search/hunt/tried.ts';
import { huntSummary, missingPlaygrounds } from '../hunt-summary.ts';
import { interruptSignal } from '../interrupt.ts';
import { createHuntTicker } from '../terminal.ts';
import { tellShard } from '../terminal-caller.ts';
import type { HuntArguments, HuntRequest } from './hunt-arguments.ts';

export interface ChosenHunt extends HuntRequest {
  readonly args: HuntArguments;
  /** The name of the scenario. */
  readonly scenario: string;
  readonly known: Omit<HuntSpace, keyof DiscoveredMessages>;
  /** As absolute paths, and as they were typed. */
  readonly plugins: readonly string[];
  readonly used: ReturnType<typeof usedPlugins>;
}

/** What a hunt holds while it runs. */
interface OpenHunt extends ChosenHunt {
  readonly build: Build;
  readonly label: string;
  readonly folder: OutputFolder;
  readonly ticker: ReturnType<typeof createHuntTicker>;
  readonly replayer: ReturnType<typeof openReplayer>;
  readonly connection: QueueConnection | undefined;
}

export async function runHunt(request: ChosenHunt): Promise<ExitCode> {
  const { args, known, plugins, seed, runs, seconds, shrinkSeconds, jobs, out, shard, queue } = request;
  const signal = interruptSignal();
  const [label] = labelFiles([args.file]);
  const [folder] = foldersOf('hunt', [args.file], { out, shard });
  const names = campaignNames(request, HUNT_JOURNAL, ['hunt.json']);
  const build = currentBuild();
  const ticker = createHuntTicker(label);
  const release = await holdResultFolders('hunt', [{ folder, names }], signal);
  const threads = openHuntThreads({ threads: jobs, plugins });
  const replayer = openReplayer(plugins, { hangTimeoutMs: hangTimeoutOf(known), threads: jobs });
  let connection: QueueConnection | undefined;
  try {
    if (queue !== undefined) connection = await openQueue(queue);
    const space = await learnSpace(threads, known, signal);
    // Half a space has another key: the journal of an earlier call would be lost.
    if (signal.aborted) return EXIT.interrupted;
    const hunt: OpenHunt = { ...request, build, label, folder, ticker, replayer, connection };
    const journal = openJournal(hunt, space);
    const how = {
      space,
      seed,
      runs,
      seconds,
      shrinkSeconds,
      finishesShrinking: args.time === undefined,
      jobs,
      threads,
      plugins,
      journal,
      onProgress: ticker.update,
      signal,
    };
    if (shard === undefined) return await huntToEnd(hunt, how);
    const made = await huntShard({ ...how, shard });
    ticker.end();
    return tellShard(folder.path, shard, { ...made, interrupted: signal.aborted });
  } catch (error) {
    ticker.end();
    throw error instanceof CannotHunt ? new UsageError(error.message) : explainFailure(error, folder.path);
  } finally {
    release();
    connection?.close();
    await Promise.all([threads.close(), replayer.close()]);
  }
}

const isInChunks = ({ shard, queue, args }: ChosenHunt): boolean =>
  shard !== undefined || args.merging !== undefined || queue !== undefined;

/** Also writes the manifest of a shard, and checks the shards of a merge. */
function openJournal(hunt: OpenHunt, space: HuntSpace): ChunksOptions['journal'] {
  const { args, plugins, seed, shard, build, folder } = hunt;
  const { merging } = args;
  // Chunks are other runs, and their journal is of use to shards alone.
  const settings = JSON.stringify(isInChunks(hunt) ? [space, { chunk: CHUNK_RUNS }] : [space, plugins]);
  const key = { ...build, protocol: space.protocol, settings, seed, code: codeDigests(plugins).join(' ') };
  const keys = [huntName(key)];
  if (shard !== undefined) noteShard(folder, shard, { command: 'hunt', keys, args });
  if (merging !== undefined) checkMerging(merging, args.file, keys, folder.path);
  const shards = merging?.shards.map((each) => join(each.folder, HUNT_JOURNAL));
  const journal = openHuntJournal(folder, key, args.resume, shards);
  if (merging === undefined) reportJournaledHunt(folder.pathOf(HUNT_JOURNAL), journal, build, args.resume);
  return journal;
}

/** Makes or collects the runs, shrinks the findings and reports them. */
async function huntToEnd(hunt: OpenHunt, how: ChunksOptions): Promise<ExitCode> {
  const { args, plugins, used, seed, runs, stopAfter, build, label, folder, ticker, replayer, connection } = hunt;
  const { space, journal } = how;
  const { version } = build;
  const files = openFindingFiles(folder, {
    version,
    plugins: args.plugin,
    isOfOthers: journal.isOfOthers,
    replayer,
    run: huntedRunOptions(space.restrictions),
    onMoved(from, to) {
      ticker.end();
      process.stderr.write(`${from} belongs to another hunt: renamed it to ${to}\n`);
    },
  });
  const campaign =
    connection &&
    tellCampaign(
      { of: 'hunt', space, seed },
      {
        connection,
        label,
        folder,
        plugins,
        resume: args.resume,
        line: () => ticker,
        ...(runs === undefined ? {} : { wanted: runs }),
        commandOf: ({ by }) =>
          'plan' in by ? replayCommand(writeFound(folder, by, version, args.plugin), args.plugin) : '',
      },
    );
  const gathered = campaign && (await followed(campaign, collectChunks(how, campaign)));
  const hunted = isInChunks(hunt)
    ? await concludeChunks(chunksOf(how, args.merging), { ...how, onGroup: files.write })
    : await huntAll({ ...how, plugins, stopAfter, onGroup: files.write });
  await files.complete(hunted.groups);
  ticker.end();
  const about = {
    ...build,
    scenario: hunt.scenario,
    protocol: space.protocol,
    ...(space.upgrade === undefined ? {} : { upgrade: space.upgrade }),
    seed,
    plugins: used,
    ...(space.restrictions === undefined ? {} : { restrictions: space.restrictions }),
    ...(space.scenario && {
      undecided: hunted.undecided ?? 0,
      fingerprint: (hunted.digest ?? 0).toString(16).padStart(8, '0'),
    }),
  };
  const result = huntResult(hunted, about, files);
  campaign?.page.conclude(
    result.findings.map(({ property, shape, detail, run, file }) => ({
      property,
      shape,
      detail,
      run: `run ${run}`,
      count: hunted.failures[property],
      command: replayCommand(file, args.plugin),
    })),
  );
  await campaign?.page.end(hunted.interrupted ? 'interrupted' : 'finished');
  await printResult(result, folder, args, space);
  if (hunted.interrupted) return EXIT.interrupted;
  const verdict = result.findings.length > 0 ? EXIT.found : hasNoSuccess(result.tried) ? EXIT.undecided : EXIT.ok;
  return gathered ? tellGathered(gathered, campaign, verdict) : verdict;
}

async function printResult(
  result: HuntResult,
  folder: OutputFolder,
  args: HuntArguments,
  space: HuntSpace,
): Promise<void> {
  const text = `${JSON.stringify(result, null, 2)}\n`;
  folder.write('hunt.json', text);
  if (args.json) process.stderr.write(await missingPlaygrounds(result, args.plugin, space));
  process.stdout.write(args.json ? text : await huntSummary(result, args.plugin, space));
  if (result.interrupted) process.stderr.write('interrupted; repeat the command with --resume to continue\n');
}

/** Throws a UsageError if shards lack some that `--runs` asks for. With `--time` their number is unknown. */
function chunksOf({ runs, seconds, journal }: ChunksOptions, merging: Merging | undefined): readonly HuntedChunk[] {
  const chunks = journal.chunks().filter(({ chunk, ...made }) => made.runs === runsOfChunk(chunk, runs));
  if (merging === undefined || runs === undefined || seconds !== undefined) return chunks;
  const there = new Set(chunks.map(({ chunk }) => chunk));
  const all = Array.from({ length: Math.ceil(runs / CHUNK_RUNS) }, (_, chunk) => chunk);
  const missing = all.filter((chunk) => !there.has(chunk));
  checkFinished(merging, missing, `chunks of ${CHUNK_RUNS} runs`);
  return chunks;
}
