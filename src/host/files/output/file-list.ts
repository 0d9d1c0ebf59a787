/**
 * The list of the files that fivenines has written to a folder. It is a write-ahead log with a line of JSON for each version of a file:
 *
 *     {"fivenines":"files","format":1}
 *     {"source":"5c0e…"}                               the input that the folder was last used for
 *     {"file":"result.json.412.tmp"}                   a temporary file or a journal, whose content changes
 *     {"file":"result.json","sha256":"861a…","command":"run"}
 *
 * A line is appended before its file gets that name or content, so a kill or a full disk leaves no file of ours unlisted.
 * A line whose change never happened claims nothing, because no file has its checksum.
 */
import { createHash } from 'node:crypto';
import { closeSync, openSync, readFileSync, readSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../process/usage-error.ts';
import { appendParts, entryAt, makeFolder, writeFileWhole } from '../write-file.ts';
import { messages } from './messages.ts';

export const LIST_FILE = '.fivenines.files';
const FORMAT = 1;
const HEADER = `${JSON.stringify({ fivenines: 'files', format: FORMAT })}\n`;

export interface ListedFile {
  /** The path within the folder, with forward slashes. */
  readonly file: string;
  /** Absent for a journal and for a temporary file. */
  readonly sha256?: string;
  /** The command whose output it is, where several may share a folder. */
  readonly command?: string;
  /** The name under which it was recognised in a folder without a list. Such a file may have been edited before. */
  readonly foundAs?: string;
}

type ListLine = Partial<ListedFile> & {
  readonly source?: string;
  readonly fivenines?: string;
  readonly format?: number;
};

const CHUNK_BYTES = 1 << 16;

/** Carriage returns do not count, because Git converts the ends of lines. It reads in chunks, because records can be larger than the memory. */
export function checksumOfFile(file: string): string {
  const hash = createHash('sha256');
  const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
  const handle = openSync(file, 'r');
  try {
    for (let read = readSync(handle, chunk); read > 0; read = readSync(handle, chunk))
      hash.update(chunk.toString('latin1', 0, read).replaceAll('\r', ''), 'latin1');
  } finally {
    closeSync(handle);
  }
  return hash.digest('hex');
}

/** Undefined for a line that a kill has cut off. */
function parseLine(line: string): ListLine | undefined {
  try {
    return { ...JSON.parse(line) };
  } catch {
    return undefined;
  }
}

/** A list may come with a downloaded folder, and must not name a file outside it. */
export const staysInFolder = (name: unknown): name is string =>
  typeof name === 'string' && name.split(/[/\\]/).every((part) => part !== '' && part !== '..');

const linesOf = (lines: readonly ListLine[]): string => lines.map((line) => `${JSON.stringify(line)}\n`).join('');

export class FileList {
  /** False until the list is on disk. */
  isStored = false;
  source: string | undefined;
  private readonly folder: string;
  private readonly path: string;
  /** By name: the versions that the file may have. There are several only after a kill. */
  private readonly versions = new Map<string, readonly ListedFile[]>();
  private endsMidLine = false;

  /** Throws a UsageError if another file has the list's name, or if the list is from a later version. */
  constructor(folder: string) {
    this.folder = folder;
    this.path = join(folder, LIST_FILE);
    const text = entryAt(this.path) ? readFileSync(this.path, 'utf8') : '';
    // A kill or a full disk can leave less than the header.
    this.endsMidLine = text !== '' && !text.endsWith('\n');
    if (HEADER.slice(0, -1).startsWith(text)) return;
    const [header, ...lines] = text.split('\n').map(parseLine);
    if (header?.fivenines !== 'files') throw new UsageError(messages.inTheWay([{ path: this.path, isEdited: false }]));
    if (header.format !== FORMAT) throw new UsageError(messages.newerList(this.path));
    for (const line of lines) {
      this.source = line?.source ?? this.source;
      if (staysInFolder(line?.file) && staysInFolder(line.foundAs ?? line.file)) this.remember(line as ListedFile);
    }
    this.isStored = true;
  }

  get names(): string[] {
    return [...this.versions.keys()];
  }

  versionsOf(name: string): readonly ListedFile[] {
    return this.versions.get(name) ?? [];
  }

  /** Adds a version in memory. A list that is not on disk yet stores it with its first line. */
  remember(version: ListedFile): void {
    this.versions.set(version.file, [version, ...this.versionsOf(version.file)]);
  }

  /** Throws the system's error, and the list is then unchanged. */
  add(version: ListedFile): void {
    const [last] = this.versionsOf(version.file);
    if (!this.isStored || JSON.stringify(last) !== JSON.stringify(version)) this.append(version);
    this.remember(version);
  }

  setSource(source: string): void {
    if (source !== this.source || !this.isStored) this.append({ source });
    this.source = source;
  }

  /** The change is complete: the file has only the version that was added last. */
  confirm(name: string): void {
    this.versions.set(name, this.versionsOf(name).slice(0, 1));
  }

  forget(name: string): void {
    this.versions.delete(name);
  }

  /** Rewrites the log without outdated lines, or removes it if no file is left. No other process may be adding to it, so its temporary name is fixed, and a kill leaves at most one. */
  compact(): void {
    if (!this.isStored) return;
    for (const name of this.names) if (entryAt(join(this.folder, name)) === undefined) this.forget(name);
    const names = this.names.sort();
    if (names.length > 0) writeFileWhole(this.path, this.textWith(names), `${this.path}.tmp`);
    else rmSync(this.path, { force: true });
    this.isStored = names.length > 0;
    this.endsMidLine = false;
  }

  private textWith(names: readonly string[]): string {
    const source = this.source === undefined ? [] : [{ source: this.source }];
    return HEADER + linesOf([...source, ...names.flatMap((name) => this.versionsOf(name).toReversed())]);
  }

  private append(line: ListLine): void {
    makeFolder(this.folder);
    if (!this.isStored && this.endsMidLine) rmSync(this.path, { force: true });
    const before = this.isStored ? (this.endsMidLine ? '\n' : '') : this.textWith(this.names);
    appendParts(this.path, () => [before + linesOf([line])]);
    this.isStored = true;
    this.endsMidLine = false;
  }
}
