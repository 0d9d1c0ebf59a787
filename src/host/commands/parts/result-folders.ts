/** Where the commands with a verdict write their results, and what becomes of an earlier result there. */
import { join } from 'node:path';
import { CAMPAIGN_FILES } from '../../campaigns/queue/campaign-page.ts';
import { RECORDS_INDEX } from '../../campaigns/records/record-folder.ts';
import type { Shard } from '../../campaigns/shards/shard.ts';
import { STORED_NAMES } from '../../campaigns/stored/stored-report.ts';
import { lockFolder } from '../../files/folder-lock.ts';
import { OutputFolder } from '../../files/output/output-folder.ts';
import {
  dropReplacedResult,
  partialName,
  previousName,
  type ResultFiles,
  setResultAside,
} from '../../files/output/previous-results.ts';
import { sayAside } from '../../process/line-aside.ts';
import { commandLine } from './command-line.ts';
import { EXIT, explainFailure } from './exit.ts';
import { last } from './options.ts';
import { folderForFile, holdFolders, labelFiles, type PlannedOutput } from './output-folders.ts';
import { shardFolder } from './sharding.ts';

interface CommandOutput {
  /** Its folder without `--out`. */
  usualFolder(label: string): string;
  /** One for each of its methods. */
  readonly results: readonly ResultFiles[];
}

const OUTPUTS = {
  run: { usualFolder: (label) => join('reports', label), results: [['result.json', 'index.html', 'play.html']] },
  compare: {
    usualFolder: (label) => join('reports', 'compare', label),
    results: [
      ['comparison.json', 'index.html', 'values.csv', 'means.csv', 'changes.csv'],
      ['tipping.json', 'index.html', 'tipping.csv'],
    ],
  },
  hunt: { usualFolder: (label) => join('reports', 'hunts', label), results: [['hunt.json'], ['system-hunt.json']] },
  explore: { usualFolder: (label) => join('reports', 'explorations', label), results: [['explore.json']] },
  // Its table is built up by many commands, and stays in place until one of them has a new one.
  grade: { usualFolder: (label) => join('reports', 'grades', label), results: [] },
  maelstrom: {
    usualFolder: (workload) => join('reports', `maelstrom-${workload}`),
    results: [['results.json', 'index.html', 'operations.jsonl', 'nodes.log', 'history.jsonl', 'isolation.html']],
  },
} as const satisfies Record<string, CommandOutput>;

type JudgingCommand = keyof typeof OUTPUTS;

export const usualFolder = (command: JudgingCommand, label: string): string => OUTPUTS[command].usualFolder(label);

export interface FolderOptions {
  readonly out: string | undefined;
  readonly shard?: Shard;
}

/** The folder of each input file. Several files get a folder each within `out`. */
export function foldersOf(
  command: JudgingCommand,
  files: readonly string[],
  { out, shard }: FolderOptions,
): OutputFolder[] {
  if (out !== undefined && files.length <= 1) return [new OutputFolder(out, files[0])];
  const pathOf = (label: string): string =>
    out === undefined ? shardFolder(usualFolder(command, label), shard) : join(out, label);
  return labelFiles(files).map((label, i) => folderForFile(files[i], pathOf, label));
}

export const resultFiles = (command: Exclude<JudgingCommand, 'grade'>): ResultFiles => OUTPUTS[command].results[0];

/** Whether the current command has come as far as `holdResultFolders`. A folder that it refuses stays as it is. */
let hasBegun = false;

/** A process may carry out several command lines. */
export function beginCommandLine(): void {
  hasBegun = false;
}

/**
 * `holdFolders` for a command that is to write results. Earlier results are set aside at once. The returned function removes those that
 * have been replaced, names the others, and releases the folders. `others` are held too, and get no result of the command.
 */
export async function holdResultFolders(
  command: JudgingCommand,
  outputs: readonly PlannedOutput[],
  signal: AbortSignal,
  others: readonly PlannedOutput[] = [],
): Promise<() => void> {
  hasBegun = true;
  for (const { folder } of outputs) folder.command = command;
  const release = await holdFolders([...outputs, ...others], signal);
  const folders = outputs.map(({ folder }) => folder);
  const all = folders.flatMap((folder) => OUTPUTS[command].results.map((files) => ({ folder, files })));
  try {
    const earlier = all.map((each) => ({ ...each, renamed: setResultAside(each.folder, each.files) }));
    return () => {
      try {
        // A partial result does not replace a complete one.
        if (!signal.aborted) for (const folder of folders) completeResult(command, folder);
        for (const { folder, files, renamed } of earlier) if (!folder.has(files[0])) sayRenamed(folder, files, renamed);
      } finally {
        release();
      }
    };
  } catch (error) {
    release();
    throw explainFailure(error, folders[0].path);
  }
}

/** A command with several folders calls this after each, so that a later interrupt does not make that result count as partial. */
export function completeResult(command: JudgingCommand, folder: OutputFolder): void {
  for (const files of OUTPUTS[command].results) {
    if (!folder.has(files[0])) continue;
    dropReplacedResult(folder, files);
    for (const name of CAMPAIGN_FILES) if (!folder.hasWritten(name)) folder.remove(name);
    if (STORED_NAMES.some((name) => name === files[0])) dropDerivedFiles(folder, files[0]);
  }
}

/** Removes the records of the result that has been replaced, and what `fivenines report` has drawn of it. */
function dropDerivedFiles(folder: OutputFolder, result: string): void {
  const say = (path: string): void => sayAside(`${path} no longer has the files of the replaced result`);
  if (!folder.hasWritten(RECORDS_INDEX) && folder.removeEarlier(/^records\//)) say(folder.pathOf('records'));
  const drawn = new OutputFolder(folder.pathOf('report'));
  if (!isDrawnFrom(drawn, folder, result)) return;
  drawn.clear();
  say(drawn.path);
}

function isDrawnFrom(drawn: OutputFolder, folder: OutputFolder, result: string): boolean {
  try {
    const answers = [result, previousName(result), partialName(result)].map((name) => drawn.isOf(folder.pathOf(name)));
    if (answers[0] !== undefined) return answers.includes(true);
    // An earlier release stored no source. Only `report` writes charts without a result.
    return drawn.has('charts/captions.txt') && !STORED_NAMES.some((name) => drawn.has(name));
  } catch {
    // It is a file, or a folder that the user has closed.
    return false;
  }
}

function sayRenamed(folder: OutputFolder, [result]: ResultFiles, renamed: string | undefined): void {
  if (renamed !== undefined)
    sayAside(`${folder.pathOf(result)} was the result of an earlier command: renamed it to ${renamed}`);
}

/** What a command line says about its output, however wrong the rest of it is. */
export interface OutputArguments {
  readonly out?: string | string[];
  readonly file?: string;
  readonly more?: readonly string[];
  readonly files?: readonly string[];
  readonly workload?: string | string[];
  readonly shard?: unknown;
  /** With `--no-report` and `--replay`, no file is written. */
  readonly report?: boolean;
  readonly replay?: unknown;
}

/** The folders of the results that a command would have written. */
function intendedFolders(command: JudgingCommand, args: OutputArguments): OutputFolder[] {
  const { file, more = [], files = file === undefined ? [] : [file, ...more] } = args;
  const out = last(args.out) || undefined;
  if (args.report === false || args.replay !== undefined || args.shard !== undefined) return [];
  if (command !== 'maelstrom') return foldersOf(command, files, { out });
  return [new OutputFolder(out ?? usualFolder(command, last(args.workload) ?? ''))];
}

/** Sets aside the earlier results of a command that has failed before it held its folders. */
export async function setAsideAfterRefusal(command: unknown, args: OutputArguments): Promise<void> {
  if (hasBegun || !Object.hasOwn(OUTPUTS, String(command))) return;
  // The user has been told why the command was refused. A folder that cannot be named or changed is no second error.
  await setAsideIntended(command as JudgingCommand, args).catch(() => {});
}

async function setAsideIntended(command: JudgingCommand, args: OutputArguments): Promise<void> {
  for (const folder of intendedFolders(command, args)) {
    const { results } = OUTPUTS[command];
    if (!results.some(([result]) => folder.has(result))) continue;
    const onLost = (): never => process.exit(EXIT.usage);
    const lock = await lockFolder(folder.path, { command: commandLine(), signal: AbortSignal.abort(), onLost });
    // The result in a locked folder belongs to the process that holds it.
    if (!lock.ok) continue;
    try {
      folder.hold(lock.check);
      for (const files of results) sayRenamed(folder, files, setResultAside(folder, files));
      folder.compactList();
    } finally {
      lock.release();
    }
  }
}
