/** Where the commands with a verdict write their results, and what becomes of an earlier result there. */
import { join } from 'node:path';
import { lockFolder } from '../../files/folder-lock.ts';
import { dropReplacedResult, hasResult, type ResultFiles, setResultAside } from '../../files/previous-results.ts';
import { sayAside } from '../../process/line-aside.ts';
import { commandLine } from './command-line.ts';
import { EXIT, explainFailure } from './exit.ts';
import { last } from './options.ts';
import { holdFolders, labelFiles } from './output-folders.ts';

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

export const resultFiles = (command: Exclude<JudgingCommand, 'grade'>): ResultFiles => OUTPUTS[command].results[0];

/** Whether the current command has come as far as `holdResultFolders`. */
let hasBegun = false;

/** A process may carry out several command lines. */
export function beginCommandLine(): void {
  hasBegun = false;
}

/**
 * `holdFolders` for a command that is to write results. Earlier results are set aside at once. The returned function removes those that
 * have been replaced, names the others, and releases the folders.
 */
export async function holdResultFolders(
  command: JudgingCommand,
  folders: readonly string[],
  signal: AbortSignal,
): Promise<() => void> {
  hasBegun = true;
  const release = await holdFolders(folders, signal);
  const all = folders.flatMap((folder) => OUTPUTS[command].results.map((files) => ({ folder, files })));
  try {
    const earlier = all.map((each) => ({ ...each, renamed: setResultAside(each.folder, each.files) }));
    return () => {
      try {
        // A partial result does not replace a complete one.
        if (!signal.aborted) for (const folder of folders) completeResult(command, folder);
        for (const { folder, files, renamed } of earlier)
          if (!hasResult(folder, files)) sayRenamed(folder, files, renamed);
      } finally {
        release();
      }
    };
  } catch (error) {
    release();
    throw explainFailure(error, folders[0]);
  }
}

/** A command with several folders calls this after each, so that a later interrupt does not make that result count as partial. */
export function completeResult(command: JudgingCommand, folder: string): void {
  for (const files of OUTPUTS[command].results) dropReplacedResult(folder, files);
}

function sayRenamed(folder: string, [result]: ResultFiles, renamed: string | undefined): void {
  if (renamed !== undefined)
    sayAside(`${join(folder, result)} was the result of an earlier command: renamed it to ${renamed}`);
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
function intendedFolders(command: JudgingCommand, args: OutputArguments): string[] {
  const { file, more = [], files = file === undefined ? [] : [file, ...more] } = args;
  const out = last(args.out);
  if (args.report === false || args.replay !== undefined || args.shard !== undefined) return [];
  const labels = command === 'maelstrom' ? [last(args.workload) ?? ''] : labelFiles(files);
  if (!out) return labels.map((label) => usualFolder(command, label));
  return labels.length > 1 ? labels.map((label) => join(out, label)) : [out];
}

/** Sets aside the earlier results of a command that has failed before it held its folders. */
export async function setAsideAfterRefusal(command: unknown, args: OutputArguments): Promise<void> {
  if (hasBegun || !Object.hasOwn(OUTPUTS, String(command))) return;
  // The user has been told why the command was refused. A folder that cannot be named or changed is no second error.
  await setAsideIntended(command as JudgingCommand, args).catch(() => {});
}

async function setAsideIntended(command: JudgingCommand, args: OutputArguments): Promise<void> {
  for (const folder of intendedFolders(command, args)) {
    const earlier = OUTPUTS[command].results.filter((files) => hasResult(folder, files));
    if (earlier.length === 0) continue;
    const onLost = (): never => process.exit(EXIT.usage);
    const lock = await lockFolder(folder, { command: commandLine(), signal: AbortSignal.abort(), onLost });
    // The result in a locked folder belongs to the process that holds it.
    if (!lock.ok) continue;
    try {
      for (const files of earlier) sayRenamed(folder, files, setResultAside(folder, files));
    } finally {
      lock.release();
    }
  }
}
