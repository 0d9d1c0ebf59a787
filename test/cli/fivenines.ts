/** Runs the built command line as a user would. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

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

export interface CallOptions {
  /** Default: an empty temporary folder. */
  readonly cwd?: string;
  readonly input?: string;
  /** Whether `run` and `compare` draw their page. */
  readonly page?: boolean;
}

/** Throws, with all that is known, if the program was killed or never ran. */
export function fivenines(args: readonly string[], options: CallOptions = {}): Finished {
  const words = withOneJob(options.page ? args : withoutPage(args));
  const { status, signal, error, stdout, stderr } = spawnSync(process.execPath, [MAIN, ...words], {
    cwd: options.cwd ?? temporaryFolder(),
    input: options.input ?? '',
    encoding: 'utf8',
    maxBuffer: 1 << 28,
  });
  if (status === null) throw new Error(`fivenines ${args.join(' ')} ended by ${signal ?? error}\n${stdout}\n${stderr}`);
  return { status, stdout, stderr };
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
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}
