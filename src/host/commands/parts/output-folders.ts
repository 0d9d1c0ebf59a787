/** Names and locks the folders that a command writes to. */
import { basename, dirname, extname, resolve, sep } from 'node:path';
import { lockFolder } from '../../files/folder-lock.ts';
import { STANDARD_INPUT } from '../../files/input.ts';
import { isLocal, type LockHolder } from '../../files/lock-holder.ts';
import { UsageError } from '../../process/usage-error.ts';
import { commandLine } from './command-line.ts';
import { EXIT, explainFailure } from './exit.ts';

/** `x` for a lone x.yaml; `a-x` and `b-x` for a/x.yaml and b/x.yaml. Throws a UsageError if a file is named twice. */
export function labelFiles(files: readonly string[]): string[] {
  const paths = files.map((file) => (file === STANDARD_INPUT ? file : resolve(file)));
  const twice = files.find((_, i) => paths.indexOf(paths[i]) !== i);
  if (twice !== undefined) throw new UsageError(`${twice} is named twice`);
  const parts = paths.map((path) => (path === STANDARD_INPUT ? ['scenario'] : partsOf(path)));
  const depths = parts.map(() => 1);
  const labels = () => parts.map((part, i) => part.slice(-depths[i]).join('-'));
  for (let now = labels(); ; now = labels()) {
    const clashing = now.flatMap((label, i) => (now.indexOf(label) !== now.lastIndexOf(label) ? [i] : []));
    if (clashing.length === 0) return now;
    const deeper = clashing.filter((i) => depths[i] < parts[i].length);
    // For a.yaml and a.yml in one folder, or names with dashes that collide, append a number.
    if (deeper.length === 0) return now.map((label, i) => (clashing.includes(i) ? `${label}-${i + 1}` : label));
    for (const i of deeper) depths[i] += 1;
  }
}

const partsOf = (path: string): string[] => [
  ...dirname(path).split(sep).filter(Boolean),
  basename(path, extname(path)),
];

/**
 * Locks the folders that a command writes to, and returns the function that releases them all. Rejects with a UsageError that
 * names the holder of one of them. Ends the process if `signal` aborts a wait for a lock, or if a lock is lost later.
 */
export async function holdFolders(folders: readonly string[], signal?: AbortSignal): Promise<() => void> {
  const releases: (() => void)[] = [];
  const releaseAll = (): void => {
    for (const release of releases) release();
  };
  try {
    for (const folder of folders) releases.push(await holdFolder(folder, signal));
    return releaseAll;
  } catch (error) {
    releaseAll();
    if (signal?.aborted) process.exit(EXIT.interrupted);
    throw explainFailure(error, folders[0]);
  }
}

async function holdFolder(folder: string, signal: AbortSignal | undefined): Promise<() => void> {
  const lock = await lockFolder(folder, {
    command: commandLine(),
    signal,
    onWait(holder, remainingMs) {
      const wait = `taking over in ${Math.round(remainingMs / 1000)} s unless its heartbeat returns`;
      process.stderr.write(`${describeHolder(holder)} has locked ${folder} and is not responding: ${wait}\n`);
    },
    // Unwinding would run clean-up code that writes into the folder.
    onLost(successor) {
      const cause = successor === undefined ? 'was removed' : `now belongs to ${describeHolder(successor)}`;
      process.stderr.write(`fivenines: the lock of ${folder} ${cause}, so this process has stopped writing there\n`);
      process.exit(EXIT.usage);
    },
  });
  if (lock.ok) return lock.release;
  const { holder, file } = lock;
  const mayBeDead = !isLocal(holder) && holder.lease === undefined;
  throw new UsageError(
    `${describeHolder(holder)} is writing to ${folder}: wait for it, or choose another folder with --out` +
      (mayBeDead ? `, or delete ${file} if that process has exited` : ''),
  );
}

const describeHolder = (holder: LockHolder): string =>
  `process ${holder.process}${isLocal(holder) ? '' : ` on ${holder.host}`} (${holder.command})`;
