/**
 * Files that are written whole or not at all: the content goes to a temporary name beside the target, which is then
 * renamed. These functions replace any file, so they serve only `output/` and the files that the user names directly.
 */
import {
  type BigIntStats,
  closeSync,
  existsSync,
  fstatSync,
  ftruncateSync,
  lstatSync,
  mkdirSync,
  openSync,
  rmSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { dirname, extname } from 'node:path';
import { renameFile } from './rename-file.ts';

/** Content that is too long for one string comes in parts. */
export type FileContent = string | Uint8Array | Iterable<string>;

/** Creates missing folders. Throws the system's error; nothing is left behind then. */
export function writeFileWhole(file: string, content: FileContent, temporary = temporaryName(file)): void {
  writeContent(temporary, content);
  try {
    renameFile(temporary, file);
  } catch (error) {
    rmSync(temporary, { force: true });
    throw error;
  }
}

/** Fills a temporary file, and removes it if that fails. Creates missing folders. */
export function writeContent(temporary: string, content: FileContent): void {
  makeFolder(dirname(temporary));
  const handle = openSync(temporary, 'w');
  try {
    try {
      if (typeof content === 'string' || content instanceof Uint8Array) writeFileSync(handle, content);
      else writeBatches(handle, content);
    } finally {
      closeSync(handle);
    }
  } catch (error) {
    rmSync(temporary, { force: true });
    throw error;
  }
}

/** Where a file is written before it gets its name. */
export const temporaryName = (file: string): string => `${file}.${process.pid}.tmp`;

/** Characters gathered before they are written. */
const BATCH = 1 << 20;

/**
 * At the end of the file, whole or not at all: what a full disk took of it is taken back. Creates a missing file. Throws the
 * system's error. `parts` is told how long the file is.
 */
export function appendParts(file: string, parts: (size: number) => Iterable<string>): void {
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

/** What has this name, without following a link. Undefined if nothing has, also if a file stands in the place of one of its folders. */
export function entryAt(path: string): BigIntStats | undefined {
  try {
    return lstatSync(path, { bigint: true, throwIfNoEntry: false });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOTDIR') return undefined;
    throw error;
  }
}

/** `runs-1.jsonl` for runs.jsonl, or the first number whose name is not taken and `isUsable`. */
export function freeName(file: string, isUsable = (_name: string): boolean => true): string {
  const ending = extname(file);
  const stem = ending === '' ? file : file.slice(0, -ending.length);
  for (let number = 1; ; number++) {
    const name = `${stem}-${number}${ending}`;
    if (entryAt(name) === undefined && isUsable(name)) return name;
  }
}
