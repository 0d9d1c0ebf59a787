/** `fivenines hunt FILE`: draw runs, check everything, shrink what breaks. */

import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import type { CommandModule } from 'yargs';
import { consensusProtocols } from '../../algorithms/consensus/registry.ts';
import { detectionAlgorithms } from '../../algorithms/detection/registry.ts';
import { electionRecipes } from '../../algorithms/election/registry.ts';
import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import { deepEqual } from '../../core/deep-equal.ts';
import { nearestName } from '../../core/nearest-name.ts';
import { defaultValues, type ParameterValues } from '../../core/parameters.ts';
import { formatCount } from '../../core/units/format-quantity.ts';
import { parseDuration } from '../../core/units/parse-duration.ts';
import type { HuntSpace } from '../../hunt/hunt-space.ts';
import { findHunted, isDetector } from '../../hunt/hunted-algorithm.ts';
import { replayCommand } from '../../node/command-text.ts';
import { electionSpace } from '../../node/hunt/election-space.ts';
import { fixedOptions } from '../../node/hunt/fixed-options.ts';
import { huntAll } from '../../node/hunt/hunt-all.ts';
import { CHUNK_RUNS, type HuntedChunk } from '../../node/hunt/hunt-chunk.ts';
import { type HuntResult, huntResult, openFindingFiles, writeFound } from '../../node/hunt/hunt-files.ts';
import { type ChunksOptions, concludeChunks, huntShard, runsOfChunk } from '../../node/hunt/hunt-in-chunks.ts';
import { learnInThread, openHuntThreads } from '../../node/hunt/hunt-threads.ts';
import { STANDARD_INPUT } from '../../node/input.ts';
import { huntName, openHuntJournal } from '../../node/journal/hunt-journal.ts';
import { loadScenario } from '../../node/load-scenario.ts';
import { codeDigests, usedPlugins } from '../../node/plugins/plugin-files.ts';
import { collectChunks } from '../../node/queue/collect-results.ts';
import type { QueueConnection } from '../../node/queue/connection.ts';
import { writeFileWhole } from '../../node/write-file.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { isMembership } from '../../services/membership/membership.ts';
import { isStore } from '../../services/replicated-store/store-spec.ts';
import { currentBuild } from '../command-line.ts';
import { EXIT, explainFailure, interruptSignal, UsageError } from '../exit.ts';
import { reportJournaledHunt } from '../journal-notices.ts';
import { last, loadNamedPlugins, PLUGIN_OPTION, type PluginArguments, wholeNumber } from '../options.ts';
import { holdFolders, labelFiles } from '../output-folders.ts';
import {
  followed,
  openQueue,
  QUEUE_OPTION,
  type QueueArguments,
  readQueue,
  tellCampaign,
  tellGathered,
} from '../queueing.ts';
import { readUpgrade } from '../read-upgrade.ts';
import { reportProblems, reportWarnings } from '../report-problems.ts';
import {
  checkFinished,
  checkMerging,
  type Merging,
  noteShard,
  readShard,
  SHARD_OPTION,
  type ShardArguments,
  shardFolder,
  tellShard,
} from '../sharding.ts';
import { createHuntTicker } from '../terminal.ts';

interface HuntArguments extends PluginArguments, ShardArguments, QueueArguments {
  file: string;
  runs?: string | string[];
  time?: string | string[];
  jobs?: string | string[];
  seed?: string | string[];
  protocol?: string | string[];
  upgrade?: string | string[];
  out?: string | string[];
  stopAfter?: string | string[];
  beyond: boolean;
  resume: boolean;
  json: boolean;
}

const JOBS_MAX = 512;
const RUNS_MAX = 1e9;
const USUAL_TIME = '60s';

export const huntCommand: CommandModule<object, HuntArguments> = {
  command: 'hunt <file>',
  describe: 'Look for runs that break a protocol, and shrink them',
  builder: (yargs) =>
    yargs
      .positional('file', {
        type: 'string',
        demandOption: true,
        describe:
          'Scenario file: says which protocol, state machine and client library, or which failure detector or election recipe, and which options are fixed',
      })
      .options({
        runs: { string: true, describe: 'How many runs to make: the same ones every time' },
        time: { string: true, describe: `How long to look [${USUAL_TIME}, unless --runs says how many]` },
        jobs: { string: true, describe: 'Worker threads [all cores]; what the runs are does not depend on it' },
        seed: { string: true, default: '1', describe: 'Of the campaign' },
        protocol: { string: true, describe: 'Another protocol than the scenario has' },
        upgrade: {
          string: true,
          describe:
            'Two versions of a protocol, such as raft..raft-2: machines get the next one, and go back, in every run',
        },
        ...PLUGIN_OPTION,
        out: { string: true, describe: 'Folder to write to [reports/hunts/<name of the file>]' },
        'stop-after': { string: true, describe: 'Stop once so many different bugs are found' },
        beyond: {
          boolean: true,
          default: false,
          describe: 'Draw disks that lie, rot or are replaced, too, which no protocol bears',
        },
        resume: { boolean: true, default: false, describe: 'Go on from where an earlier call with this seed ended' },
        ...SHARD_OPTION,
        ...QUEUE_OPTION,
        json: { boolean: true, default: false, describe: 'hunt.json on standard output' },
      })
      .example('$0 hunt scenarios/hunt/raft.yaml --time 10min', 'two threads, ten minutes')
      .example(
        '$0 hunt scenarios/hunt/raft.yaml --plugin ./my-raft.js --protocol my-raft --stop-after 1',
        'your own',
      ) as never,
  handler: hunt,
};

async function hunt(args: HuntArguments): Promise<void> {
  const runs = wholeNumber('runs', last(args.runs), 1, RUNS_MAX);
  const seconds = secondsOf(last(args.time) ?? (runs === undefined ? USUAL_TIME : undefined));
  const jobs = wholeNumber('jobs', last(args.jobs), 1, JOBS_MAX) ?? availableParallelism();
  const seed = wholeNumber('seed', last(args.seed), 0, Number.MAX_SAFE_INTEGER) ?? 1;
  const stopAfter = wholeNumber('stop-after', last(args.stopAfter), 1, RUNS_MAX);
  const out = last(args.out);
  if (out === '') throw new UsageError('--out takes the name of a folder');
  if (args.file === STANDARD_INPUT) throw new UsageError('hunt takes a scenario from a file');
  const shard = readShard(args, {
    '--stop-after: no shard knows what the others find': stopAfter !== undefined,
    '--json: merge has the result': args.json,
  });
  const queue = readQueue(args, {
    '--shard: a queue deals by itself': shard !== undefined,
    '--stop-after: bugs are told apart once all chunks are there': stopAfter !== undefined,
  });
  const { merging } = args;
  const plugins = await loadNamedPlugins(args);
  // As they are now: somebody may go on writing them.
  const used = usedPlugins(args.plugin);
  const loaded = loadScenario(args.file, {});
  if (!loaded.ok) {
    reportProblems(loaded);
    process.exitCode = EXIT.usage;
    return;
  }
  reportWarnings(loaded.warnings);
  const known = spaceOf(loaded.scenario, args);

  const signal = interruptSignal();

  const [label] = labelFiles([args.file]);
  const folder = out ?? shardFolder(join('reports', 'hunts', label), shard);
  const build = currentBuild();
  const { version } = build;
  const ticker = createHuntTicker(label);
  const release = await holdFolders([folder], signal);
  const threads = openHuntThreads({ threads: jobs, plugins });
  let connection: QueueConnection | undefined;
  try {
    if (queue !== undefined) connection = await openQueue(queue);
    const space: HuntSpace = { ...known, ...(await learnInThread(threads, known, signal)) };
    // Half a space has another key: the journal of an earlier call would be lost.
    if (signal.aborted) {
      process.exitCode = EXIT.interrupted;
      return;
    }
    const inChunks = shard !== undefined || merging !== undefined || queue !== undefined;
    // Chunks are other runs, and their journal is of use to shards alone.
    const settings = JSON.stringify(inChunks ? [space, { chunk: CHUNK_RUNS }] : [space, plugins]);
    const key = { ...build, protocol: space.protocol, settings, seed, code: codeDigests(plugins).join(' ') };
    const file = join(folder, 'hunt.jsonl');
    const keys = [huntName(key)];
    if (shard !== undefined) noteShard(folder, shard, { command: 'hunt', keys, args });
    if (merging !== undefined) checkMerging(merging, args.file, keys, folder);
    const shards = merging?.shards.map((each) => join(each.folder, 'hunt.jsonl'));
    const journal = openHuntJournal(file, key, args.resume, shards);
    if (merging === undefined) reportJournaledHunt(file, journal, build, args.resume);
    const how = { space, seed, runs, seconds, jobs, threads, plugins, journal, onProgress: ticker.update, signal };
    if (shard !== undefined) {
      const made = await huntShard({ ...how, shard });
      ticker.end();
      process.exitCode = tellShard(folder, shard, { ...made, interrupted: signal.aborted });
      return;
    }
    const files = openFindingFiles(folder, {
      ...{ version, plugins: args.plugin, isOfOthers: journal.isOfOthers },
      onMoved(from, to) {
        ticker.end();
        process.stderr.write(`${from} was found by another hunt: it is called ${to} now\n`);
      },
    });
    const campaign =
      connection &&
      tellCampaign(
        { of: 'hunt', space, seed },
        {
          ...{ connection, label, folder, plugins, resume: args.resume, line: () => ticker },
          ...(runs === undefined ? {} : { wanted: runs }),
          commandOf: ({ by }) => ('plan' in by ? replayCommand(writeFound(folder, by, version), args.plugin) : ''),
        },
      );
    const gathered = campaign && (await followed(campaign, collectChunks(how, campaign)));
    const hunted = inChunks
      ? await concludeChunks(chunksOf(how, merging), { ...how, onGroup: files.write })
      : await huntAll({ ...how, stopAfter, onGroup: files.write });
    await files.complete(hunted.groups);
    ticker.end();
    const about = {
      ...build,
      scenario: loaded.scenario.name,
      protocol: space.protocol,
      ...(space.upgrade === undefined ? {} : { upgrade: space.upgrade }),
      seed,
      plugins: used,
    };
    const result = huntResult(hunted, about, folder);
    campaign?.page.conclude(
      result.findings.map(({ property, shape, detail, run, file }) => ({
        ...{ property, shape, detail },
        ...{ run: `run ${run}`, count: hunted.failures[property], command: replayCommand(file, args.plugin) },
      })),
    );
    await campaign?.page.end(hunted.interrupted ? 'interrupted' : 'finished');
    const text = `${JSON.stringify(result, null, 2)}\n`;
    writeFileWhole(join(folder, 'hunt.json'), text);
    process.stdout.write(args.json ? text : summary(result, args.plugin));
    if (hunted.interrupted) process.stderr.write('interrupted; the same call with --resume goes on from there\n');
    const verdict = result.findings.length > 0 ? EXIT.found : EXIT.ok;
    process.exitCode = hunted.interrupted
      ? EXIT.interrupted
      : gathered
        ? tellGathered(gathered, campaign, verdict)
        : verdict;
  } catch (error) {
    ticker.end();
    throw explainFailure(error, folder);
  } finally {
    release();
    connection?.close();
    await threads.close();
  }
}

/** Throws a UsageError if shards lack some that `--runs` asks for. How many there are to be by `--time`, nobody knows. */
function chunksOf({ runs, seconds, journal }: ChunksOptions, merging: Merging | undefined): readonly HuntedChunk[] {
  const chunks = journal.chunks().filter(({ chunk, ...made }) => made.runs === runsOfChunk(chunk, runs));
  if (merging === undefined || runs === undefined || seconds !== undefined) return chunks;
  const there = new Set(chunks.map(({ chunk }) => chunk));
  const all = Array.from({ length: Math.ceil(runs / CHUNK_RUNS) }, (_, chunk) => chunk);
  const missing = all.filter((chunk) => !there.has(chunk));
  checkFinished(merging, missing, `chunks of ${CHUNK_RUNS} runs`);
  return chunks;
}

function secondsOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const parsed = parseDuration(text);
  if (!parsed.ok) throw new UsageError(`--time: ${parsed.message}`);
  return parsed.value / 1e6;
}

/**
 * The protocol, the state machine and the client library of the first service, and what the file sets of the protocol's options. Where
 * there is no store, the failure detector of the first group of members; where only workers call it, their recipe.
 */
function spaceOf(scenario: Scenario, { file, beyond, ...args }: HuntArguments) {
  const [service] = scenario.services.filter(isStore);
  const [members] = scenario.services.filter(isMembership);
  const upgrade = readUpgrade(last(args.upgrade));
  const wanted = last(args.protocol);
  if (upgrade !== undefined && wanted !== undefined && wanted !== upgrade[0])
    throw new UsageError(`--upgrade begins with ${upgrade[0]}, and --protocol says ${wanted}: one of them is enough`);
  const election = electionSpace(scenario, () => readFileSync(file, 'utf8'), upgrade?.[0] ?? wanted);
  if (election !== undefined) return { ...election, beyond };
  const name = upgrade?.[0] ?? wanted ?? service?.consensus ?? members?.detector;
  if (name === undefined) throw new UsageError(`${file} has neither a replicated store nor members to hunt in`);
  const protocol = findHunted(name);
  if (protocol !== undefined && (isDetector(name) || service === undefined)) {
    if (!isDetector(name)) throw new UsageError(`${file} has no replicated store to hunt ${name} in`);
    const usual = defaultValues(protocol.options);
    const written = Object.entries(members?.detector === name ? members.options : {});
    return {
      protocol: name,
      options: Object.fromEntries(written.filter(([key, value]) => !deepEqual(value, usual[key]))),
      beyond,
    };
  }
  if (protocol === undefined || service === undefined) {
    const names = [
      ...consensusProtocols.keys(),
      ...replicationSchemes.keys(),
      ...detectionAlgorithms.keys(),
      ...electionRecipes.keys(),
    ];
    const nearest = nearestName(name, names);
    const hint = nearest === undefined ? `protocols are ${names.join(', ')}` : `did you mean ${nearest}?`;
    throw new UsageError(`no protocol is called "${name}": ${hint}`);
  }
  const fixed = fixedOptions(readFileSync(file, 'utf8'), service.name).filter((option) => option in protocol.options);
  const options: ParameterValues = Object.fromEntries(fixed.map((option) => [option, service.options[option]]));
  const { stateMachine, clientLibrary } = service;
  return {
    ...{ protocol: name, options, beyond },
    ...(upgrade === undefined ? {} : { upgrade }),
    ...(stateMachine === undefined ? {} : { stateMachine }),
    ...(clientLibrary === undefined ? {} : { clientLibrary }),
  };
}

function summary(result: HuntResult, plugins: readonly string[]): string {
  const { runs, seconds, runsPerSecond, states, protocol, upgrade = [protocol], failures, findings } = result;
  const pace = `${formatCount(runs)} runs of ${upgrade.join(' to ')} in ${Math.round(seconds)} s (${Math.round(runsPerSecond)} a second)`;
  const lines = [`${pace}, ${formatCount(states)} states`];
  if (findings.length === 0) lines.push('Nothing found');
  for (const { property, detail, file, decisions, shape } of findings) {
    const [first] = detail.split('\n');
    lines.push(
      '',
      `${property}  ${first}`,
      `  shape   ${shape}; ${decisions} decision${decisions === 1 ? '' : 's'}`,
      `  replay  ${replayCommand(file, plugins)}`,
    );
  }
  const broken = Object.entries(failures).map(([property, count]) => `${property} in ${formatCount(count)}`);
  if (broken.length > 0) lines.push('', `Runs that broke a property: ${broken.join(', ')}`);
  return `${lines.join('\n')}\n`;
}
