/** Runs the built command line as a user would. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { startWarmProcess, type WarmProcess } from './warm-process.ts';

export const PROJECT = resolve(import.meta.dirname, '../..');
export const MAIN = join(PROJECT, 'dist/program/main.js');

export interface Finished {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** One thread unless a test says otherwise: what comes out is the same, and each has to warm up. */
function withOneJob(args: readonly string[]): readonly string[] {
  const [command, ...rest] = args;
  const runs = ['run', 'compare', 'hunt'].includes(command) && rest.some((word) => /^-$|\.yaml$/.test(word));
  return runs && !/--(jobs|verify-determinism)/.test(rest.join(' ')) ? [command, '--jobs', '1', ...rest] : args;
}

/** To draw a page takes longer than most runs of tests. Shards draw none, and tell their call. */
function withoutPage(args: readonly string[]): readonly string[] {
  const [command, ...rest] = args;
  const draws = ['run', 'compare'].includes(command) && rest.length > 0 && !rest.includes('--shard');
  return draws ? [command, '--no-page', ...rest] : args;
}

/** The experiments on causes take up to five million events, far more than the runs of a test. Shards tell their call. */
function withoutExperiments(args: readonly string[]): readonly string[] {
  const [command, ...rest] = args;
  const experiments = command === 'run' && rest.length > 0 && !/--(shard|cause-budget)/.test(rest.join(' '));
  return experiments ? [command, '--cause-budget', '0', ...rest] : args;
}

export interface CallOptions {
  /** Default: an empty temporary folder. */
  readonly cwd?: string;
  readonly input?: string;
  /** Whether `run` and `compare` draw their page. */
  readonly page?: boolean;
  /** Whether `run` makes its experiments on causes and deciding defaults. */
  readonly causes?: boolean;
  /** Starts a new process even if a warm one could make the call. */
  readonly fresh?: boolean;
  /**
   * Successive calls with this option and the same `--plugin` and `--algorithms` share a warm process. The files must not change
   * between the calls. Their code must not log, read the clock or keep state, because each thread loads it only once.
   */
  readonly keepsPlugins?: boolean;
}

const USAGE_ERROR = 2;

/** Windows has no `mkfifo`. */
const ALWAYS_FRESH = process.platform === 'win32';

/** Arguments of calls that run the user's programs, connect to a server, read standard input or depend on new threads. */
const NEEDS_OWN_PROCESS = /^(maelstrom|go|worker|-)$|^(--queue|--verify-determinism|\/dev\/)/;

/** Hunts have a process of their own, because they set other V8 flags. */
const warmProcesses = new Map<'hunt' | 'other', WarmProcess>();

function inWarmProcess(words: readonly string[], cwd: string): Finished {
  const kind = words[0] === 'hunt' ? 'hunt' : 'other';
  const warm = warmProcesses.get(kind) ?? startWarmProcess(MAIN);
  warmProcesses.delete(kind);
  const { hasLoadedPlugins, ...finished } = callIn(warm, words, cwd);
  if (!hasLoadedPlugins) warmProcesses.set(kind, warm);
  return finished;
}

function callIn(warm: WarmProcess, words: readonly string[], cwd: string) {
  const { status, stdout, stderr, hasLoadedPlugins } = warm.call(words, cwd);
  if (status === null) throw new Error(`fivenines ${words.join(' ')} ended its warm process\n${stdout}\n${stderr}`);
  return { status, stdout, stderr, hasLoadedPlugins };
}

/** The process of the last call with `keepsPlugins`, and the paths of its plug-ins. */
let withPlugins: { readonly paths: string; readonly warm: WarmProcess } | undefined;

function inProcessWithPlugins(words: readonly string[], cwd: string, paths: string): Finished {
  const kept = withPlugins;
  withPlugins = undefined;
  if (kept?.paths !== paths) kept?.warm.end();
  const warm = kept?.paths === paths ? kept.warm : startWarmProcess(MAIN, { keepsPlugins: true });
  const { hasLoadedPlugins, ...finished } = callIn(warm, words, cwd);
  withPlugins = { paths, warm };
  // In a new process, such a call would not know the plug-ins.
  if (!hasLoadedPlugins && finished.status !== USAGE_ERROR)
    throw new Error(`fivenines ${words.join(' ')} did not load its plug-ins`);
  return finished;
}

function inFittingProcess(words: readonly string[], cwd: string, options: CallOptions): Finished {
  const { input, fresh, keepsPlugins } = options;
  if (ALWAYS_FRESH || fresh || input !== undefined || words.some((word) => NEEDS_OWN_PROCESS.test(word)))
    return inNewProcess(words, cwd, input);
  const paths = words.flatMap((word, i) =>
    /^--(plugin|algorithms)$/.test(word) ? resolve(cwd, words[i + 1] ?? '') : [],
  );
  if (keepsPlugins && paths.length > 0) return inProcessWithPlugins(words, cwd, paths.join('\n'));
  return words.some((word) => word.startsWith('--plugin')) ? inNewProcess(words, cwd) : inWarmProcess(words, cwd);
}

function inNewProcess(words: readonly string[], cwd: string, input = ''): Finished {
  const options = { cwd, input, encoding: 'utf8', maxBuffer: 1 << 28 } as const;
  const { status, signal, error, stdout, stderr } = spawnSync(process.execPath, [MAIN, ...words], options);
  if (status === null)
    throw new Error(`fivenines ${words.join(' ')} ended by ${signal ?? error}\n${stdout}\n${stderr}`);
  return { status, stdout, stderr };
}

/** Whether a command prints these lines depends on the speed of the machine. Their tests use `start` of `background.ts`. */
const ANSWERS_SO_FAR = /^.*: So far[:,] .*\n/gm;

/** Throws, with all that is known, if the program was killed or never ran. */
export function fivenines(args: readonly string[], options: CallOptions = {}): Finished {
  const { cwd = temporaryFolder(), page, causes } = options;
  const asked = causes ? args : withoutExperiments(args);
  const words = withOneJob(page ? asked : withoutPage(asked));
  const finished = inFittingProcess(words, cwd, options);
  return { ...finished, stderr: finished.stderr.replace(ANSWERS_SO_FAR, '') };
}

export const temporaryFolder = (): string => mkdtempSync(join(tmpdir(), 'fivenines-'));

/** A scenario that takes a blink. */
export const SMALL = `name: small
duration: 20s
warmup: 5s
runs: 3
seed: 7
topology: {nodes: 3}
services:
  store: {kind: replicated-store, consensus: raft}
clients:
  probes: {kind: probe, target: store, every: 100ms, timeout: 1s}
faults:
  - {crash: leader of store, at: 5s, for: 5s}
expect:
  - violations == 0
`;

/** A folder with the small scenario in it. */
export function folderWith(files: Readonly<Record<string, string>> = { 'small.yaml': SMALL }): string {
  const folder = temporaryFolder();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}
