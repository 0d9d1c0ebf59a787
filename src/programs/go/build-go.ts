/** Builds a Go package for WebAssembly. The result is kept, and the go command itself decides whether it is still up to date. */
import { createHash } from 'node:crypto';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, join, sep } from 'node:path';
import { ProgramError } from '../messages.ts';
import { goMessages } from './messages.ts';
import { PatchMisfit } from './patch-library.ts';
import { type GoToolchain, runGo } from './toolchain.ts';
import { type SourceChanges, writeOverlay } from './write-overlay.ts';

/** How a program communicates. Only `network` depends on the internals of Go's package net. */
export type ProgramIo = 'stdio' | 'network';

const NOTICE_AFTER_MS = 5000;
const OUTPUT_LINES_MAX = 20;
const PATCHED_PACKAGE =
  /^# (?:net|syscall|runtime|sync\/atomic|internal\/fmtsort|os\/exec|os|time|fmt|log|testing)$|runtime\.point/m;

/** One call of the go command that writes a module. */
export interface GoBuild {
  /** What is built: an absolute path. */
  readonly path: string;
  readonly io: ProgramIo;
  /** Such as `build`, with its own flags. */
  readonly command: readonly string[];
  /** The working directory, and the package as it is named there. */
  readonly folder: string;
  readonly target: string;
  readonly sources?: SourceChanges;
  /** The message for what the go command has printed, if the overlay is not at fault. */
  explain(stderr: string): string;
}

/** `path`: a package's folder, or one Go file. Rejects with a `ProgramError`. */
export function buildGo(path: string, toolchain: GoToolchain, io: ProgramIo): Promise<Buffer> {
  const [folder, target] = isGoFile(path) ? [dirname(path), `./${basename(path)}`] : [path, '.'];
  const explain = (stderr: string): string => goMessages.cannotBuild(path, withSuspect(firstLines(stderr)));
  return buildModule({ path, io, command: ['build'], folder, target, explain }, toolchain);
}

/** Rejects with a `ProgramError`. */
export async function buildModule(build: GoBuild, toolchain: GoToolchain): Promise<Buffer> {
  const { path, io, command, folder, target } = build;
  const { version } = toolchain;
  const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'fivenines', 'go');
  const key = createHash('sha256').update(`${path} ${version} ${io} ${command}`).digest('hex').slice(0, 16);
  const kept = join(cache, `${basename(path)}-${key}.wasm`);
  // Several processes may build at once, so each has a folder of its own.
  const work = makeWorkFolder(cache);
  const notice = setTimeout(
    () => process.stderr.isTTY && process.stderr.write(goMessages.building(path)),
    NOTICE_AFTER_MS,
  );
  try {
    const file = join(work, 'main.wasm');
    const root = rootForOverlay(toolchain, work);
    if (existsSync(kept)) copyFileSync(kept, file);
    const overlay = writeOverlay(root, io === 'network', work, build.sources);
    const flags = ['-trimpath', '-buildvcs=false', '-overlay', overlay, '-o', file];
    const built = await runGo([...command, ...flags, target], folder, root);
    if (built === undefined) throw new ProgramError(goMessages.missing(path));
    if (!built.isOk && PATCHED_PACKAGE.test(built.stderr)) throw new PatchMisfit(firstLines(built.stderr));
    if (!built.isOk) throw new ProgramError(build.explain(built.stderr));
    const module = readFileSync(file);
    if (module[0] !== 0) throw new ProgramError(goMessages.notMain(path));
    keepInCache(file, kept);
    return module;
  } catch (error) {
    throw error instanceof PatchMisfit ? new ProgramError(goMessages.overlayMisfit(version, error.message)) : error;
  } finally {
    clearTimeout(notice);
    rmSync(work, { recursive: true, force: true });
  }
}

function keepInCache(file: string, kept: string): void {
  try {
    renameSync(file, kept);
  } catch {
    // Windows refuses this while another build copies the cached module. The next build then only takes longer.
  }
}

export const isGoFile = (path: string): boolean => path.endsWith('.go') && !existsSync(`${path}${sep}`);

function makeWorkFolder(cache: string): string {
  try {
    mkdirSync(cache, { recursive: true });
    return mkdtempSync(join(cache, 'build-'));
  } catch (error) {
    throw new ProgramError(goMessages.noCache(cache, (error as Error).message));
  }
}

/** A toolchain that Go has downloaded lies in the module cache, where overlays are refused. */
function rootForOverlay({ root, moduleCache }: GoToolchain, work: string): string {
  if (moduleCache === '' || !root.startsWith(moduleCache + sep)) return root;
  symlinkSync(root, join(work, 'root'), 'junction');
  return join(work, 'root');
}

const firstLines = (text: string): string => text.split('\n').slice(0, OUTPUT_LINES_MAX).join('\n');

/** Adds a hint if a package does not seem to support WebAssembly. `isInPackage`: go ran in the folder of the built package. */
export function withSuspect(stderr: string, isInPackage = true): string {
  const [, excluded] = /(\S+): build constraints exclude all Go files/.exec(stderr) ?? [];
  const [, lacking] = /^# (\S+)\n(?:[^#].*\n)*?.*undefined: (?:syscall|unix|C)\./m.exec(stderr) ?? [];
  // Errors in the package itself have paths that begin with ./ and are the user's own.
  const [, dependency] = /^# (\S+)\n(?!\.[\\/])/m.exec(stderr) ?? [];
  const suspect = excluded ?? lacking ?? (isInPackage ? dependency : undefined);
  return suspect === undefined ? stderr : `${stderr}\n${goMessages.notPortable(suspect)}`;
}
