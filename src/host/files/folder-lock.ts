/**
 * One process at a time writes into a folder. The lock is a file that names its holder.
 *
 * - A holder on this machine is looked up in the process table.
 * - A holder elsewhere counts heartbeats in the file. Its lock expires once a contender has watched the count stand still for
 *   the lock's timeout. Clocks of different machines are never compared, so their skew does not matter.
 * - A holder that was only suspended may have lost its lock. It checks the lock before each write into the folder.
 */
import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { Worker } from 'node:worker_threads';
import { takeThread } from '../process/idle-threads.ts';
import { UsageError } from '../process/usage-error.ts';
import type { HeartbeatOrder } from './lock-heartbeat.ts';
import { describeSelf, isLocal, isRunning, type LockHolder, parseHolder } from './lock-holder.ts';
import { messages } from './output/messages.ts';
import { makeFolder } from './write-file.ts';

export interface LockOptions {
  /** What other processes are told is running here. */
  readonly command: string;
  /** Called in place of a write into the folder once the lock is gone. It must throw or end the process. */
  readonly onLost: (successor: LockHolder | undefined) => never;
  /** Called when a holder on another machine has missed heartbeats, with the time left until its lock expires. */
  readonly onWait?: (holder: LockHolder, remainingMs: number) => void;
  /** Aborting it ends the wait for another holder with an `AbortError`. */
  readonly signal?: AbortSignal;
  /** How long others must see no heartbeat before they take this lock. Default: 30 s. */
  readonly timeoutMs?: number;
}

export interface HeldLock {
  readonly ok: true;
  /** Calls `onLost` unless the process still has the lock. */
  check(): void;
  release(): void;
}

export type FolderLock = HeldLock | { readonly ok: false; readonly holder: LockHolder; readonly file: string };

const LOCK_FILE = '.fivenines.lock';
const LOCK_START = '{"process":';
const TIMEOUT_MS = 30_000;
const BEATS_PER_TIMEOUT = 15;
/** A lock without a heartbeat expires when nothing in its folder has changed for this long: far more than clocks differ. */
const IDLE_FOLDER_MS = 3_600_000;
/** A lock file is empty between its creation and its first write. */
const WRITTEN_WITHIN_MS = 500;

let heartbeat: Worker | undefined;

/** Creates missing folders. Rejects with the system's error, or with a UsageError if the user has a file of the lock's name. */
export async function lockFolder(folder: string, options: LockOptions): Promise<FolderLock> {
  const { command, onLost, timeoutMs = TIMEOUT_MS } = options;
  makeFolder(folder);
  const file = join(folder, LOCK_FILE);
  const token = randomUUID();
  const holder = await take(file, describeSelf(command, { token, timeoutMs, beats: 0 }), options);
  if (holder !== undefined) return { ok: false, holder, file };

  // If the thread fails, the lock can expire, which `check` notices.
  heartbeat ??= takeThread(new URL('./lock-heartbeat.js', import.meta.url)).on('error', () => {});
  heartbeat.unref();
  heartbeat.postMessage({ file, token, intervalMs: timeoutMs / BEATS_PER_TIMEOUT } satisfies HeartbeatOrder);
  const isHeld = (): boolean => read(file)?.includes(token) === true;
  const check = (): void => {
    if (!isHeld()) onLost(parseHolder(read(file) ?? ''));
  };
  const release = (): void => {
    process.off('exit', release);
    if (isHeld()) rmSync(file, { force: true });
  };
  process.on('exit', release);
  return { ok: true, check, release };
}

/** undefined once the lock is taken; otherwise its live holder. */
async function take(file: string, self: LockHolder, options: LockOptions): Promise<LockHolder | undefined> {
  while (!create(file, self)) {
    const text = read(file);
    if (text === undefined) continue;
    const state = await examine(file, text, options);
    if (state === 'changed') continue;
    if (state !== 'stale') return state;
    // A second lock keeps a slower contender from removing the lock that a faster one has just created.
    const removal = `${file}~`;
    const faster = await take(removal, self, options);
    if (faster !== undefined) return faster;
    try {
      if (read(file) === text) rmSync(file, { force: true });
    } finally {
      rmSync(removal, { force: true });
    }
  }
  return undefined;
}

/** Returns the holder that `text` names if it is alive; `changed` if the lock was released or replaced meanwhile. */
async function examine(file: string, text: string, options: LockOptions): Promise<LockHolder | 'stale' | 'changed'> {
  const { signal, onWait } = options;
  const holder = parseHolder(text);
  // A kill can leave the start of a lock, and a crash of the machine can leave zeros. Any other text is the user's.
  if (holder === undefined && !LOCK_START.startsWith(text.replaceAll('\0', '').slice(0, LOCK_START.length)))
    throw new UsageError(messages.inTheWay([{ path: file, isEdited: false }]));
  if (holder === undefined) return (await staysFor(WRITTEN_WITHIN_MS, file, text, signal)) ? 'stale' : 'changed';
  if (isLocal(holder)) return isRunning(holder) ? holder : 'stale';
  const { lease } = holder;
  if (lease === undefined) return Date.now() - lastChangeIn(dirname(file)) > IDLE_FOLDER_MS ? 'stale' : holder;

  const twoBeatsMs = (2 * lease.timeoutMs) / BEATS_PER_TIMEOUT;
  if (await staysFor(twoBeatsMs, file, text, signal)) {
    onWait?.(holder, lease.timeoutMs - twoBeatsMs);
    if (await staysFor(lease.timeoutMs - twoBeatsMs, file, text, signal)) return 'stale';
  }
  return read(file)?.includes(lease.token) ? holder : 'changed';
}

const POLL_MS = 100;

/** Counts polls, not elapsed time: a stall of this process or of the file system does not count against the holder. */
async function staysFor(ms: number, file: string, text: string, signal?: AbortSignal): Promise<boolean> {
  for (let waited = 0; waited < ms; waited += POLL_MS) {
    await setTimeout(POLL_MS, undefined, { signal });
    if (read(file) !== text) return false;
  }
  return true;
}

const lastChangeIn = (folder: string): number =>
  readdirSync(folder)
    .map((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.mtimeMs ?? 0)
    .reduce((a, b) => Math.max(a, b), 0);

function create(file: string, self: LockHolder): boolean {
  try {
    writeFileSync(file, JSON.stringify(self), { flag: 'wx' });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    // A full disk has room for the name, but not for what is in it.
    if ((error as NodeJS.ErrnoException).syscall === 'write') rmSync(file, { force: true });
    throw error;
  }
}

/** undefined if there is no such file. NFS reports ESTALE for one that another machine has just removed. */
function read(file: string): string | undefined {
  try {
    return readFileSync(file, 'utf8');
  } catch (error) {
    if (['ENOENT', 'ESTALE'].includes((error as NodeJS.ErrnoException).code ?? '')) return undefined;
    throw error;
  }
}
