/**
 * Files that are written whole or not at all: the content goes to a temporary name beside the target, which is then
 * renamed.
 */
import {
  closeSync,
  existsSync,
  fstatSync,
  ftruncateSync,
  mkdirSync,
  openSync,
  rmSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { dirname, extname, join, resolve, sep } from 'node:path';
import { renameFile } from './rename-file.ts';

const guards = new Set<{ readonly prefix: string; readonly check: () => void }>();

/** Runs `check` before each write below `folder`; it refuses the write by throwing. Returns the function that removes it. */
export function guardWrites(folder: string, check: () => void): () => void {
  const guard = { prefix: join(resolve(folder), sep), check };
  guards.add(guard);
  return () => void guards.delete(guard);
}

/** The functions of this module call it themselves. Other changes to a guarded folder must call it first. */
export function checkGuards(file: string): void {
  for (const { prefix, check } of guards) if (resolve(file).startsWith(prefix)) check();
}

/** Creates missing folders. Throws the system's error; nothing is left behind then. */
export const writeFileWhole = (file: string, content: string | Uint8Array): void =>
  writeWhole(file, (handle) => writeFileSync(handle, content));

function writeWhole(file: string, write: (handle: number) => void): void {
  makeFolder(dirname(file));
  const temporary = temporaryName(file);
  try {
    const handle = openSync(temporary, 'w');
    try {
      write(handle);
    } finally {
      closeSync(handle);
    }
    renameFile(temporary, file, () => checkGuards(file));
  } catch (error) {
    rmSync(temporary, { force: true });
    throw error;
  }
}

/** Where a file is written before it gets its name. */
export const temporaryName = (file: string): string => `${file}.${process.pid}.tmp`;

/** Characters gathered before they are written. */
const BATCH = 1 << 20;

/** As `writeFileWhole`, of content that is too long for one string. */
export const writeParts = (file: string, parts: Iterable<string>): void =>
  writeWhole(file, (handle) => writeBatches(handle, parts));

/**
 * At the end of the file, whole or not at all: what a full disk took of it is taken back. Creates a missing file. Throws the
 * system's error. `parts` is told how long the file is.
 */
export function appendParts(file: string, parts: (size: number) => Iterable<string>): void {
  checkGuards(file);
  const handle = openSync(file, 'a');
  try {
    const { size } = fstatSync(handle);
    try {
      writeBatches(handle, parts(size));
    } catch (error) {
      ftruncateSync(handle, size);
      throw error;
    }
  } finally {
    closeSync(handle);
  }
}

/** Joins the parts to texts of about `BATCH` characters. The last one may be empty. */
export function* batchesOf(parts: Iterable<string>): Generator<string> {
  let batch = '';
  for (const part of parts) {
    batch += part;
    if (batch.length < BATCH) continue;
    yield batch;
    batch = '';
  }
  yield batch;
}

/** A single write may take less than it was given. */
function writeBatches(handle: number, parts: Iterable<string>): void {
  for (const batch of batchesOf(parts)) {
    let rest = Buffer.from(batch);
    while (rest.length > 0) rest = rest.subarray(writeSync(handle, rest));
  }
}

/**
 * Makes the folder and those above it that are missing. Throws what the system says where it cannot: `mkdirSync` with
 * `recursive` tries for ever where a folder exists and takes no others, as /proc does.
 */
export function makeFolder(path: string): void {
  if (existsSync(path)) return;
  const parent = dirname(path);
  if (parent !== path) makeFolder(parent);
  try {
    mkdirSync(path);
  } catch (error) {
    // Another process may have been faster.
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  }
}

/** `runs-1.jsonl` for runs.jsonl, or the first number that is not taken. */
export function freeName(file: string): string {
  const ending = extname(file);
  const stem = ending === '' ? file : file.slice(0, -ending.length);
  for (let number = 1; ; number++) {
    const name = `${stem}-${number}${ending}`;
    if (!existsSync(name)) return name;
  }
}
