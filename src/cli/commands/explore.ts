/** `fivenines explore FILE`: tries every order of events within bounds, on the protocol's own code. */

import { readFileSync } from 'node:fs';
import type { CommandModule } from 'yargs';
import { consensusProtocols } from '../../algorithms/consensus/registry.ts';
import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import { nearestName } from '../../core/nearest-name.ts';
import { formatBytes, formatCount } from '../../core/units/format-quantity.ts';
import { nodesOf } from '../../engine/service-runtime/registry.ts';
import {
  defaultMemoryBytes,
  type ExplorationLimits,
  runExploration,
} from '../../host/campaigns/explore/run-exploration.ts';
import { type ExplorationSubject, storeSubject, systemSubject } from '../../host/campaigns/explore/subject.ts';
import { writeCounterexample } from '../../host/campaigns/explore/write-counterexample.ts';
import { EXIT, type ExitCode, explainFailure } from '../../host/commands/parts/exit.ts';
import { last, loadNamedPlugins, oneWord } from '../../host/commands/parts/options.ts';
import { reportProblems, reportWarnings } from '../../host/commands/parts/report-problems.ts';
import { foldersOf, holdResultFolders } from '../../host/commands/parts/result-folders.ts';
import { warnOfUnusedPlugins } from '../../host/commands/parts/unused-input.ts';
import { explain } from '../../host/files/input.ts';
import { loadScenario } from '../../host/files/load-scenario.ts';
import type { OutputFolder } from '../../host/files/output/output-folder.ts';
import { packageVersion } from '../../host/process/package-version.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { CannotExplore, type Exploration } from '../../search/explore/exploration.ts';
import { describeExploration } from '../../search/explore/messages.ts';
import { fixedOptions } from '../../search/hunt/fixed-options.ts';
import { narrowSystem } from '../../search/protocols/narrow-system.ts';
import { chosenSystem, optionsInScenario, registeredSystems, systemService } from '../../search/protocols/registry.ts';
import { BadSystem } from '../../search/protocols/system.ts';
import { TranscriptError } from '../../search/transcript/transcript-options.ts';
import { isStore } from '../../service-kinds/replicated-store/store-spec.ts';
import {
  EXPLORE_OPTIONS,
  type ExploreArguments,
  type ExploreOptionValues,
  readExploreOptions,
} from '../explore/explore-arguments.ts';
import { exploreReplayCommand } from '../explore/replay-command.ts';
import { interruptSignal } from '../interrupt.ts';
import { createStatusLine } from '../terminal.ts';

/** The format of explore.json. */
const SCHEMA = 1;

export const exploreCommand: CommandModule<object, ExploreArguments> = {
  command: 'explore <file>',
  describe: 'Model-check a protocol: try every order of deliveries, timeouts, syncs and crashes within bounds',
  builder: (yargs) =>
    yargs
      .positional(
        'file',
        oneWord(
          'Scenario file. Its first system or replicated store selects the protocol, the options and the transport',
        ),
      )
      .options(EXPLORE_OPTIONS)
      .example('$0 explore scenarios/hunt/raft.yaml --terms 2 --writes 1', 'Check Raft for two terms and one write')
      .example(
        '$0 explore scenarios/hunt/raft.yaml --plugin ./my-raft.js --protocol my-raft',
        'Check your own protocol within wider and wider bounds, for a minute',
      ) as never,
  handler: (args) =>
    exploreFile(args).catch((error) => {
      throw isRefusal(error) ? new UsageError(error.message) : error;
    }),
};

const isRefusal = (error: unknown): error is Error =>
  error instanceof CannotExplore || error instanceof BadSystem || error instanceof TranscriptError;

/** The scenario's first system, or else its first replicated store. `--protocol` replaces either. Throws a UsageError. */
function subjectOf(
  { services }: Scenario,
  args: ExploreArguments,
  { bounds, transport }: ExploreOptionValues,
): ExplorationSubject {
  const { file } = args;
  const wanted = last(args.protocol);
  const system = chosenSystem(services, wanted);
  if (system !== undefined) {
    const service = systemService(services, system.name);
    return systemSubject(narrowSystem(system, { transport, options: optionsInScenario(services, system.name) }), {
      replicas: service && nodesOf(service).length,
      ...bounds,
    });
  }
  const store = services.find(isStore);
  const nothing = new UsageError(
    `${file} has nothing to explore: it needs a replicated-store service, or the protocol definition of a plug-in`,
  );
  const name = wanted ?? store?.consensus;
  if (name === undefined) throw nothing;
  const protocol = consensusProtocols.get(name) ?? replicationSchemes.get(name);
  if (protocol === undefined) {
    const names = [...consensusProtocols.keys(), ...replicationSchemes.keys(), ...registeredSystems.keys()];
    const nearest = nearestName(name, names);
    const hint =
      nearest === undefined ? `explore takes ${names.join(', ')}, or one from --plugin` : `did you mean ${nearest}?`;
    throw new UsageError(
      `"${name}" is not a consensus protocol, a replication scheme or a protocol definition: ${hint}`,
    );
  }
  if (store === undefined) throw nothing;
  const options = fixedOptions(readFileSync(file, 'utf8'), store, protocol);
  return storeSubject(protocol, {
    options,
    transport: transport ?? store.transport,
    bounds: { replicas: store.voters.length, ...bounds },
  });
}

async function exploreFile(args: ExploreArguments): Promise<void> {
  const given = readExploreOptions(args);
  const { limits, out, replay } = given;
  await loadNamedPlugins(args);
  const loaded = loadScenario(args.file, {});
  if (!loaded.ok) {
    reportProblems(loaded);
    process.exitCode = EXIT.usage;
    return;
  }
  reportWarnings(loaded.warnings);
  const subject = subjectOf(loaded.scenario, args, given);
  await warnOfUnusedPlugins(args, { named: subject.name });
  if (replay !== undefined) {
    process.exitCode = replayFile(replay, subject, args.json);
    return;
  }
  const [folder] = foldersOf('explore', [args.file], { out });
  const signal = interruptSignal();
  const release = await holdResultFolders('explore', [{ folder, names: ['explore.json'] }], signal);
  try {
    const memoryBytes = limits.memoryBytes ?? defaultMemoryBytes();
    const exploration = await searchWithProgress(subject, { ...limits, memoryBytes }, signal);
    await report(exploration, subject, folder, memoryBytes, args);
    process.exitCode = exitCodeOf(exploration);
  } catch (error) {
    throw isRefusal(error) ? error : explainFailure(error, folder.path);
  } finally {
    release();
  }
}

async function searchWithProgress(
  subject: ExplorationSubject,
  limits: ExplorationLimits & { readonly memoryBytes: number },
  signal: AbortSignal,
): Promise<Exploration> {
  const line = createStatusLine();
  try {
    return await runExploration(subject, limits, {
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
  subject: ExplorationSubject,
  folder: OutputFolder,
  memoryBytes: number,
  args: ExploreArguments,
): Promise<void> {
  const version = packageVersion();
  const text = describeExploration(exploration);
  const replayOf = (transcript: string): string => exploreReplayCommand(args, transcript);
  const files =
    exploration.verdict === 'broken'
      ? await writeCounterexample(folder, {
          subject,
          transcript: exploration.counterexample.transcript,
          isShortest: true,
          report: text,
          replayOf,
        })
      : undefined;
  const json = `${JSON.stringify({ schema: SCHEMA, version, ...exploration, files }, null, 2)}\n`;
  folder.write('explore.json', json);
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

function replayFile(file: string, subject: ExplorationSubject, asJson: boolean): ExitCode {
  let text: string;
  try {
    text = readFileSync(file, 'utf8');
  } catch (error) {
    throw new UsageError(`cannot read ${file}: ${explain(error)}`);
  }
  try {
    const replay = subject.replay(text);
    const { violation = null, skipped } = replay;
    const json = {
      schema: SCHEMA,
      protocol: subject.name,
      violation,
      steps: replay.steps,
      skipped,
    };
    process.stdout.write(asJson ? `${JSON.stringify(json, null, 2)}\n` : replay.report);
    return violation === null ? EXIT.ok : EXIT.found;
  } catch (error) {
    throw isRefusal(error) ? new UsageError(`${file}: ${error.message}`) : error;
  }
}
