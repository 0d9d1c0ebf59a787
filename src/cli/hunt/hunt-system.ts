/** `fivenines hunt` for the protocol definition of a plug-in: the search of `checkSystem` as a campaign, up to the first finding. */

import { join } from 'node:path';
import { shrinkWithPauses, withSilentChecks } from '../../host/campaigns/explore/conclude-system.ts';
import { systemSubject } from '../../host/campaigns/explore/subject.ts';
import { writeCounterexample } from '../../host/campaigns/explore/write-counterexample.ts';
import {
  collectSystemChunks,
  makeSystemChunks,
  type SystemChunksOptions,
} from '../../host/campaigns/hunt-system/make-system-chunks.ts';
import type { SystemHunt } from '../../host/campaigns/hunt-system/system-chunk.ts';
import { SYSTEM_JOURNAL, SystemJournal } from '../../host/campaigns/hunt-system/system-journal.ts';
import { digestOf } from '../../host/campaigns/journal/finished-runs.ts';
import { currentBuild } from '../../host/commands/parts/command-line.ts';
import { EXIT, type ExitCode, explainFailure } from '../../host/commands/parts/exit.ts';
import { last } from '../../host/commands/parts/options.ts';
import { labelFiles } from '../../host/commands/parts/output-folders.ts';
import { campaignNames } from '../../host/commands/parts/planned-names.ts';
import { followed, openQueue, tellCampaign, tellGathered } from '../../host/commands/parts/queueing.ts';
import { foldersOf, holdResultFolders } from '../../host/commands/parts/result-folders.ts';
import { checkFinished, checkMerging, noteShard } from '../../host/commands/parts/sharding.ts';
import type { OutputFolder } from '../../host/files/output/output-folder.ts';
import { codeDigests } from '../../host/plugins/plugin-files.ts';
import { packageVersion } from '../../host/process/package-version.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { describeSystemReport, regressionLine } from '../../search/protocols/messages.ts';
import { narrowSystem, type SystemNarrowing } from '../../search/protocols/narrow-system.ts';
import { optionsInScenario } from '../../search/protocols/registry.ts';
import { SYSTEM_CHUNK_RUNS } from '../../search/protocols/search/search-chunk.ts';
import { concludeSearch, type SystemReport } from '../../search/protocols/search/search-system.ts';
import { BadSystem, type SystemDefinition } from '../../search/protocols/system.ts';
import { exploreReplayCommand } from '../explore/replay-command.ts';
import { splitNames } from '../hunt-restrictions.ts';
import { interruptSignal } from '../interrupt.ts';
import { tellShard } from '../terminal-caller.ts';
import type { HuntArguments, HuntRequest } from './hunt-arguments.ts';
import { faultsWithScenario, scenarioNotes } from './system-in-scenario.ts';

/** The format of system-hunt.json. */
const SCHEMA = 1;
const WITHOUT_EFFECT = ['voters', 'spares', 'admin-operations', 'upgrade', 'beyond'];
const EXIT_CODES = { passed: EXIT.ok, broken: EXIT.found, inconclusive: EXIT.undecided } as const;

export interface ChosenSystemHunt extends HuntRequest {
  readonly args: HuntArguments;
  readonly scenario: Scenario;
  /** Absolute paths. */
  readonly plugins: readonly string[];
}

/** What a hunt holds while it runs. */
interface OpenSystemHunt extends Omit<ChosenSystemHunt, keyof SystemChunksOptions>, SystemChunksOptions {
  readonly system: SystemDefinition;
  readonly label: string;
  readonly folder: OutputFolder;
}

/** `narrowSystem` checks the names. */
function narrowingOf(definition: SystemDefinition, { args, scenario }: ChosenSystemHunt): SystemNarrowing {
  const transport = last(args.transport) as SystemNarrowing['transport'];
  const { faults, faultBounds } = faultsWithScenario(narrowSystem(definition, { transport }), scenario);
  return {
    faults: last(args.faults) === 'none' ? [] : (splitNames(args.faults) ?? faults),
    faultBounds,
    options: optionsInScenario(scenario.services, definition.name),
    excludeFaults: splitNames(args.excludeFaults),
    properties: splitNames(args.properties),
    ignore: splitNames(args.ignore),
    transport,
  } as SystemNarrowing;
}

export async function huntSystem(definition: SystemDefinition, request: ChosenSystemHunt): Promise<ExitCode> {
  const { args, scenario, seed, shard, queue } = request;
  const given: Record<string, unknown> = { ...args };
  const useless = WITHOUT_EFFECT.find((option) => given[option]);
  if (useless !== undefined)
    throw new UsageError(`a hunt of the protocol ${definition.name} does not take --${useless}`);
  const [label] = labelFiles([args.file]);
  const [folder] = foldersOf('hunt', [args.file], request);
  const names = campaignNames(request, SYSTEM_JOURNAL, ['system-hunt.json']);
  const signal = interruptSignal();
  const release = await holdResultFolders('hunt', [{ folder, names }], signal);
  try {
    const hunt = { system: definition.name, narrowing: narrowingOf(definition, request), seed };
    const system = narrowSystem(definition, hunt.narrowing);
    const notes = args.json ? process.stderr : process.stdout;
    for (const note of scenarioNotes(system, scenario)) notes.write(`Note: ${note}\n`);
    const journal = openJournal(hunt, request, folder);
    const open = { ...request, hunt, system, journal, label, folder, signal };
    if (queue !== undefined) return await huntThroughQueue(open, await openQueue(queue));
    if (args.merging === undefined) await makeSystemChunks(open);
    if (shard === undefined) return await printReport(open, await conclude(open));
    const failures = Object.fromEntries(
      journal.chunks.flatMap(({ violated }) =>
        violated === undefined ? [] : [[violated, journal.chunks.filter((each) => each.violated === violated).length]],
      ),
    );
    return tellShard(folder.path, shard, { runs: journal.runs, failures, interrupted: signal.aborted });
  } catch (error) {
    throw error instanceof BadSystem ? new UsageError(error.message) : explainFailure(error, folder.path);
  } finally {
    release();
  }
}

/** Also writes the manifest of a shard, and checks the shards of a merge. */
function openJournal(
  hunt: SystemHunt,
  { args, plugins, runs, seconds, shard }: ChosenSystemHunt,
  folder: OutputFolder,
): SystemJournal {
  const { merging } = args;
  const file = folder.pathOf(SYSTEM_JOURNAL);
  const key = digestOf([hunt, codeDigests(plugins)]);
  if (shard !== undefined) noteShard(folder, shard, { command: 'hunt', keys: [key], args });
  if (merging !== undefined) checkMerging(merging, args.file, [key], folder.path);
  const sources = merging?.shards.map((each) => join(each.folder, SYSTEM_JOURNAL)) ?? (args.resume ? [file] : []);
  const journal = new SystemJournal(folder, { build: currentBuild(), key, runs, sources });
  if (merging === undefined && args.resume)
    process.stderr.write(`--resume: ${file} has ${journal.runs} runs of this hunt and build\n`);
  if (merging !== undefined && runs !== undefined && seconds === undefined) {
    const needed = Array.from(
      { length: Math.min(Math.ceil(runs / SYSTEM_CHUNK_RUNS), journal.firstFailing) },
      (_, chunk) => chunk,
    );
    checkFinished(
      merging,
      needed.filter((chunk) => !journal.isFinished(chunk)),
      `chunks of ${SYSTEM_CHUNK_RUNS} runs`,
    );
  }
  return journal;
}

async function huntThroughQueue(
  open: OpenSystemHunt,
  connection: Awaited<ReturnType<typeof openQueue>>,
): Promise<ExitCode> {
  const { hunt, label, folder, plugins, args, runs, signal } = open;
  try {
    const call = {
      connection,
      label,
      folder,
      plugins,
      resume: args.resume,
      wanted: runs,
      line: () => undefined,
      commandOf: () => '',
    };
    const campaign = tellCampaign({ of: 'hunt', hunt }, call);
    const lost = await followed(campaign, collectSystemChunks(open, campaign));
    const report = await conclude(open);
    const code = await printReport(open, report, (finding) =>
      campaign.page.conclude([{ ...finding, run: `run ${report.runs}`, count: 1 }]),
    );
    await campaign.page.end(signal.aborted ? 'interrupted' : 'finished');
    return signal.aborted ? code : tellGathered({ canary: undefined, lost }, campaign, code);
  } finally {
    connection.close();
  }
}

async function conclude({
  system,
  journal,
  seed,
  shrinkSeconds = Number.POSITIVE_INFINITY,
  signal,
}: OpenSystemHunt): Promise<SystemReport> {
  const shrinkEnd = Date.now() + 1000 * shrinkSeconds;
  const shouldStop = (): boolean => signal.aborted || Date.now() >= shrinkEnd;
  const report = await shrinkWithPauses(concludeSearch(system, journal.chunks, { seed, shouldStop }));
  if (report.verdict === 'broken') return report;
  if (signal.aborted) return { ...report, verdict: 'inconclusive', reason: 'interrupted' };
  return withSilentChecks(report, system, { seed, runs: report.runs }, () => signal.aborted);
}

/** Also writes the files. `onFinding` gets a violation with the command that replays it. */
async function printReport(
  { system, args, folder, signal }: OpenSystemHunt,
  result: SystemReport,
  onFinding?: (finding: { property: string; detail: string; command: string }) => void,
): Promise<ExitCode> {
  const report = describeSystemReport(result);
  const found = result.verdict === 'broken' ? result.counterexample : undefined;
  const transcript = JSON.stringify(found?.schedule);
  const replayOf = (file: string): string => exploreReplayCommand(args, file);
  const files =
    found && (await writeCounterexample(folder, { subject: systemSubject(system), transcript, report, replayOf }));
  if (found && files)
    onFinding?.({ property: found.property, detail: found.detail, command: replayOf(files.transcript) });
  const json = `${JSON.stringify({ schema: SCHEMA, version: packageVersion(), ...result, interrupted: signal.aborted, files }, null, 2)}\n`;
  folder.write('system-hunt.json', json);
  const links = files
    ? `Diagram: ${files.page}\nReplay:  ${replayOf(files.transcript)}\nRegression test:\n${regressionLine(transcript)}\n`
    : '';
  process.stdout.write(args.json ? json : describeSystemReport(result, 'brief') + links);
  if (!signal.aborted) return EXIT_CODES[result.verdict];
  process.stderr.write('interrupted; repeat the command with --resume to continue\n');
  return EXIT.interrupted;
}
