/** `fivenines explore FILE`: tries every order of events within bounds, on the protocol's own code. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CommandModule } from 'yargs';
import type { ConsensusProtocol } from '../../algorithms/consensus/consensus.ts';
import { consensusProtocols } from '../../algorithms/consensus/registry.ts';
import { nearestName } from '../../core/nearest-name.ts';
import { formatBytes, formatCount } from '../../core/units/format-quantity.ts';
import { replayTranscript } from '../../explore/counterexample/replay-transcript.ts';
import { CannotExplore, type Exploration } from '../../explore/exploration.ts';
import type { ExplorationRequest } from '../../explore/explore.ts';
import { describeExploration, describeReplay } from '../../explore/messages.ts';
import { fixedOptions } from '../../hunt/fixed-options.ts';
import { isStore } from '../../kinds/replicated-store/store-spec.ts';
import { asPath, commandText } from '../../node/command-text.ts';
import { defaultMemoryBytes, type ExplorationLimits, runExploration } from '../../node/explore/run-exploration.ts';
import { writeCounterexample } from '../../node/explore/write-counterexample.ts';
import { explain } from '../../node/input.ts';
import { loadScenario } from '../../node/load-scenario.ts';
import { packageVersion } from '../../node/package-version.ts';
import { writeFileWhole } from '../../node/write-file.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { TranscriptError } from '../../transcript/transcript-options.ts';
import { EXIT, type ExitCode, explainFailure, interruptSignal, UsageError } from '../exit.ts';
import { EXPLORE_OPTIONS, type ExploreArguments, readExploreOptions } from '../explore/explore-arguments.ts';
import { last, loadNamedPlugins, oneWord } from '../options.ts';
import { holdFolders, labelFiles } from '../output-folders.ts';
import { reportProblems, reportWarnings } from '../report-problems.ts';
import { createStatusLine } from '../terminal.ts';

/** The format of explore.json. */
const SCHEMA = 1;

export const exploreCommand: CommandModule<object, ExploreArguments> = {
  command: 'explore <file>',
  describe:
    'Model-check a consensus protocol: try every order of deliveries, timeouts, syncs and crashes within bounds',
  builder: (yargs) =>
    yargs
      .positional(
        'file',
        oneWord('Scenario file. Its first replicated store selects the protocol, the options and the transport'),
      )
      .options(EXPLORE_OPTIONS)
      .example('$0 explore scenarios/hunt/raft.yaml --terms 2 --writes 1', 'Check Raft for two terms and one write')
      .example(
        '$0 explore scenarios/hunt/raft.yaml --plugin ./my-raft.js --protocol my-raft',
        'Check your own protocol within wider and wider bounds, for a minute',
      ) as never,
  handler: exploreFile,
};

/**
 * Chooses the protocol to explore, and its options, from the scenario file and `--protocol`. Describes the first replicated store of the
 * scenario. `wanted` replaces its protocol. Throws a UsageError.
 */
function exploredStore(scenario: Scenario, file: string, wanted: string | undefined): ExplorationRequest {
  const store = scenario.services.find(isStore);
  if (store === undefined) throw new UsageError(`${file} has nothing to explore: it needs a replicated-store service`);
  const name = wanted ?? store.consensus;
  const protocol = consensusProtocols.get(name);
  if (protocol === undefined) {
    const names = [...consensusProtocols.keys()];
    const nearest = nearestName(name, names);
    const hint =
      nearest === undefined ? `explore takes ${names.join(', ')}, or one from --plugin` : `did you mean ${nearest}?`;
    throw new UsageError(`"${name}" is not a consensus protocol: ${hint}`);
  }
  const options = fixedOptions(readFileSync(file, 'utf8'), store, protocol);
  return { protocol, options, transport: store.transport, bounds: { replicas: store.voters.length } };
}

async function exploreFile(args: ExploreArguments): Promise<void> {
  const { bounds, transport, limits, out, replay } = readExploreOptions(args);
  await loadNamedPlugins(args);
  const loaded = loadScenario(args.file, {});
  if (!loaded.ok) {
    reportProblems(loaded);
    process.exitCode = EXIT.usage;
    return;
  }
  reportWarnings(loaded.warnings);
  const store = exploredStore(loaded.scenario, args.file, last(args.protocol));
  if (replay !== undefined) {
    process.exitCode = replayFile(replay, store.protocol, args.json);
    return;
  }
  const request = { ...store, transport: transport ?? store.transport, bounds: { ...store.bounds, ...bounds } };
  const folder = out ?? join('reports', 'explorations', labelFiles([args.file])[0]);
  const signal = interruptSignal();
  const release = await holdFolders([folder], signal);
  try {
    const memoryBytes = limits.memoryBytes ?? defaultMemoryBytes();
    const exploration = await searchWithProgress(request, { ...limits, memoryBytes }, signal);
    await report(exploration, store.protocol, folder, memoryBytes, args);
    process.exitCode = exitCodeOf(exploration);
  } catch (error) {
    throw error instanceof CannotExplore ? new UsageError(error.message) : explainFailure(error, folder);
  } finally {
    release();
  }
}

async function searchWithProgress(
  request: ExplorationRequest,
  limits: ExplorationLimits & { readonly memoryBytes: number },
  signal: AbortSignal,
): Promise<Exploration> {
  const line = createStatusLine();
  try {
    return await runExploration(request, limits, {
      signal,
      onProgress({ states, depth }, rate) {
        const memory = `${formatBytes(process.memoryUsage.rss())} of ${formatBytes(limits.memoryBytes)}`;
        line.update(`${formatCount(states)} states · depth ${depth} · ${formatCount(rate)}/s · ${memory}`);
      },
    });
  } finally {
    line.end();
  }
}

/** Writes the files, and prints the report or explore.json. */
async function report(
  exploration: Exploration,
  protocol: ConsensusProtocol,
  folder: string,
  memoryBytes: number,
  args: ExploreArguments,
): Promise<void> {
  const version = packageVersion();
  const text = describeExploration(exploration);
  const replayOf = (transcript: string): string =>
    commandText([
      ...['explore', asPath(args.file), ...args.plugin.flatMap((plugin) => ['--plugin', asPath(plugin)])],
      ...(args.protocol === undefined ? [] : ['--protocol', protocol.name]),
      ...['--replay', asPath(transcript)],
    ]);
  const files =
    exploration.verdict === 'broken'
      ? await writeCounterexample(folder, {
          counterexample: exploration.counterexample,
          protocol,
          report: text,
          version,
          replayOf,
        })
      : undefined;
  const json = `${JSON.stringify({ schema: SCHEMA, version, ...exploration, files }, null, 2)}\n`;
  writeFileWhole(join(folder, 'explore.json'), json);
  if (args.json) {
    process.stdout.write(json);
    return;
  }
  process.stdout.write(text);
  if (files !== undefined) process.stdout.write(`\nDiagram: ${files.page}\nReplay:  ${replayOf(files.transcript)}\n`);
  if (exploration.verdict === 'stopped' && exploration.reason === 'memory')
    process.stdout.write(
      `The memory limit is ${formatBytes(memoryBytes)}: raise it with --memory, or narrow the bounds.\n`,
    );
}

function exitCodeOf(exploration: Exploration): ExitCode {
  if (exploration.verdict === 'holds') return EXIT.ok;
  if (exploration.verdict === 'broken') return EXIT.found;
  return exploration.reason === 'interrupt' ? EXIT.interrupted : EXIT.undecided;
}

function replayFile(file: string, protocol: ConsensusProtocol, asJson: boolean): ExitCode {
  let text: string;
  try {
    text = readFileSync(file, 'utf8');
  } catch (error) {
    throw new UsageError(`cannot read ${file}: ${explain(error)}`);
  }
  try {
    const replay = replayTranscript(text, protocol);
    const { violation = null, skipped } = replay;
    const json = {
      schema: SCHEMA,
      protocol: protocol.name,
      violation,
      steps: replay.steps.map((step) => step.text),
      skipped,
    };
    process.stdout.write(asJson ? `${JSON.stringify(json, null, 2)}\n` : describeReplay(protocol.name, replay));
    return violation === null ? EXIT.ok : EXIT.found;
  } catch (error) {
    throw error instanceof TranscriptError || error instanceof CannotExplore
      ? new UsageError(`${file}: ${error.message}`)
      : error;
  }
}
