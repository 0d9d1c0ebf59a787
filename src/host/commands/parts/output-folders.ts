/** Names and locks the folders that a command writes to. */
import { basename, dirname, extname, resolve, sep } from 'node:path';
import { type HeldLock, lockFolder } from '../../files/folder-lock.ts';
import { STANDARD_INPUT } from '../../files/input.ts';
import { isLocal, type LockHolder } from '../../files/lock-holder.ts';
import { OutputFolder, type PlannedName } from '../../files/output/output-folder.ts';
import { sayAside } from '../../process/line-aside.ts';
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
  // `.` and `..` would name other folders.
  basename(path, extname(path)).replace(/^\.\.?$/, basename(path)),
];

/** A folder that is named after the input file whose output it gets. */
class NamedFolder extends OutputFolder {
  /** The folder that it stands in for, which has the output of another file of that name. */
  taken: string | undefined;
}

/**
 * The folder for the output of `file`: `pathOf(label)`, unless that has the output of another file. The label then starts with the name of the
 * file's own folder, as in `b-x` for b/x.yaml, and gets a number if that is taken too.
 */
export function folderForFile(
  file: string,
  pathOf: (label: string) => string,
  label = labelFiles([file])[0],
): OutputFolder {
  const longer = `${file === STANDARD_INPUT ? 'input' : basename(dirname(resolve(file)))}-${label}`;
  for (let number = 0; ; number++) {
    const folder = new NamedFolder(pathOf([label, longer][number] ?? `${longer}-${number}`), file);
    if (isOfAnother(folder, file)) continue;
    if (number > 0) folder.taken = pathOf(label);
    return folder;
  }
}

function isOfAnother(folder: OutputFolder, file: string): boolean {
  try {
    return folder.isOf(file) === false;
  } catch {
    // `holdFolders` meets the same error, and explains it.
    return false;
  }
}

export interface PlannedOutput {
  readonly folder: OutputFolder;
  /** What the command may write. A file that takes the next free name instead, as a finding does, need not be among them. */
  readonly names: readonly PlannedName[];
}

/**
 * Locks the folders that a command writes to, and returns the function that releases them all. Rejects with a UsageError that names
 * the holder of one of them, or the user's files that are in the way. Ends the process if `signal` aborts a wait for a lock, or if a lock is lost later.
 */
export async function holdFolders(outputs: readonly PlannedOutput[], signal?: AbortSignal): Promise<() => void> {
  const locks: HeldLock[] = [];
  const unlock = (): void => {
    for (const lock of locks) lock.release();
  };
  try {
    for (const { folder, names } of outputs) {
      const lock = await lockOrRefuse(folder.path, signal);
      locks.push(lock);
      folder.hold(lock.check);
      folder.requireWritable(names);
    }
    for (const { folder } of outputs) {
      folder.begin();
      if (folder instanceof NamedFolder && folder.taken !== undefined)
        sayAside(
          `${folder.taken} has the output of another file of that name, so this command writes to ${folder.path}`,
        );
    }
  } catch (error) {
    unlock();
    if (signal?.aborted) process.exit(EXIT.interrupted);
    throw explainFailure(error, outputs[0].folder.path);
  }
  return () => {
    for (const { folder } of outputs) folder.compactList();
    unlock();
  };
}

async function lockOrRefuse(folder: string, signal: AbortSignal | undefined): Promise<HeldLock> {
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
  if (lock.ok) return lock;
  const { holder, file } = lock;
  const mayBeDead = !isLocal(holder) && holder.lease === undefined;
  throw new UsageError(
    `${describeHolder(holder)} is writing to ${folder}: wait for it, or choose another folder with --out` +
      (mayBeDead ? `, or delete ${file} if that process has exited` : ''),
  );
}

const describeHolder = (holder: LockHolder): string =>
  `process ${holder.process}${isLocal(holder) ? '' : ` on ${holder.host}`} (${holder.command})`;
