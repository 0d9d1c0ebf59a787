/**
 * `fivenines play [FILE]`: a page in which a run can be played, rewound and branched. Without a file, it offers a
 * choice of scenes.
 */

import { join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { CommandModule } from 'yargs';
import { parseSignedDuration } from '../../core/units/parse-duration.ts';
import { EXIT, explainFailure } from '../../host/commands/parts/exit.ts';
import type { ArgumentsOf } from '../../host/commands/parts/options.ts';
import {
  last,
  loadNamedPlugins,
  PLUGIN_OPTION,
  quantityOption,
  wholeNumber,
} from '../../host/commands/parts/options.ts';
import { folderForFile, holdFolders } from '../../host/commands/parts/output-folders.ts';
import { reportProblems, reportWarnings } from '../../host/commands/parts/report-problems.ts';
import { useOfFiles, warnOfUnusedPlugins } from '../../host/commands/parts/unused-input.ts';
import { BundleError } from '../../host/files/bundle-engine.ts';
import { readSource } from '../../host/files/load-scenario.ts';
import { OutputFolder } from '../../host/files/output/output-folder.ts';
import { type ReadScene, readScene, readScenes, writePlayground } from '../../host/files/write-playground.ts';
import { loadLab, namesLab, SHIPPED_LABS } from '../../host/plugins/load-lab.ts';
import { packagePlace, packageVersion } from '../../host/process/package-version.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import type { Scene } from '../../playground/embedded-data.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';

const PAGE = 'index.html';
const SCENES = ['scenarios/scenes', 'scenarios/labs'];

const OPTIONS = {
  seed: { string: true, describe: 'Seed of the run [from the scenario]' },
  at: { string: true, describe: 'Open the page at this simulated time, such as 12.5s [the start]' },
  ...PLUGIN_OPTION,
  out: { string: true, describe: 'Output folder [reports/play/<file name>]' },
} as const;

type PlayArguments = ArgumentsOf<typeof OPTIONS> & { file?: string };

export const playCommand: CommandModule<object, PlayArguments> = {
  command: 'play [file]',
  describe: 'Write an interactive page that runs a scenario: watch it, step back and inject faults',
  builder: (yargs) =>
    yargs
      .positional('file', {
        type: 'string',
        describe:
          'Scenario file, such as one that `fivenines hunt` has written for a bug, or a protocol lab as for `grade` [a menu of examples]',
      })
      .options(OPTIONS)
      .example('$0 play', 'Guided lessons on Raft, Paxos and autoscaling, labs, and example scenes')
      .example('$0 play scenarios/labs/8-retry-storm.yaml', 'One lab as an offline file')
      .example('$0 play raft-vote', "A lab in which the search attacks a student's rule")
      .example('$0 play scenarios/leader-crash.yaml --at 2min', 'Open at the first leader crash') as never,
  handler: play,
};

async function play(args: PlayArguments): Promise<void> {
  const seed = wholeNumber('seed', last(args.seed), 0, Number.MAX_SAFE_INTEGER);
  const time = quantityOption('at', args.at, parseSignedDuration);
  const { file } = args;
  const plugins = await loadNamedPlugins(args);
  const isLab = file !== undefined && namesLab(file);
  if ((file === undefined || isLab) && (seed !== undefined || time !== undefined))
    throw new UsageError(`--${seed === undefined ? 'at' : 'seed'} requires a scenario file`);
  if (isLab && plugins.length > 0)
    throw new UsageError('a protocol lab takes no --plugin: its file imports what it needs');
  const protocolLabs = await Promise.all((file === undefined ? SHIPPED_LABS : isLab ? [file] : []).map(loadLab));
  const scenes = isLab ? [] : await (file === undefined ? readShipped() : readOne(file, args));
  if (scenes === undefined) {
    process.exitCode = EXIT.usage;
    return;
  }
  if (file === undefined) await warnOfUnusedPlugins(args, { takesAll: true });
  const out = last(args.out);
  if (out === '') throw new UsageError('--out takes a folder name');
  const folder =
    out === undefined
      ? folderForFile(file ?? 'scenes', (label) => join('reports', 'play', label))
      : new OutputFolder(out, file);
  const release = await holdFolders([{ folder, names: [PAGE] }]);
  try {
    const page = folder.pathOf(PAGE);
    await writePlayground(folder, PAGE, {
      version: packageVersion(),
      scenes,
      start: { seed, time },
      plugins,
      protocolLabs,
      isEditable: true,
    });
    process.stdout.write(`Written   ${page}\nOpen      ${pathToFileURL(resolve(page)).href}\n`);
  } catch (error) {
    throw error instanceof BundleError ? new UsageError(error.message) : explainFailure(error, folder.path);
  } finally {
    release();
  }
}

const readShipped = (): Scene[] | undefined =>
  scenesOf(SCENES.flatMap((folder) => readScenes(fileURLToPath(packagePlace(folder)))));

/** undefined after problems were reported. */
async function readOne(file: string, args: PlayArguments): Promise<Scene[] | undefined> {
  const read = readSource(file);
  if (!read.ok) return void reportProblems(read);
  const parsed = args.plugin.length === 0 ? undefined : parseScenario(read.source);
  if (parsed?.ok) await warnOfUnusedPlugins(args, useOfFiles([parsed]));
  return scenesOf([readScene(read.source, { lesson: true })]);
}

function scenesOf(all: readonly ReadScene[]): Scene[] | undefined {
  for (const { warnings } of all) reportWarnings(warnings);
  const wrong = all.filter((read) => !read.ok);
  wrong.forEach(reportProblems);
  return wrong.length > 0 ? undefined : all.flatMap((read) => (read.ok ? [read.scene] : []));
}
