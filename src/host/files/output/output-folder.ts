/**
 * The owner of an output folder. Commands and library calls write, rename and remove their files only through it.
 *
 * A file is *ours* if the folder's list has its name and checksum, or if it is a journal. Every other file is the user's, including one of ours
 * that has been edited, and no method changes it. Names are paths within the folder, with forward slashes. Methods throw the system's errors.
 */
import { createHash } from 'node:crypto';
import { closeSync, openSync, readdirSync, realpathSync, rmdirSync, rmSync, statSync, truncateSync } from 'node:fs';
import { dirname, join, posix, relative, resolve } from 'node:path';
import { sayAside } from '../../process/line-aside.ts';
import { UsageError } from '../../process/usage-error.ts';
import { renameFile } from '../rename-file.ts';
import {
  appendParts,
  entryAt,
  type FileContent,
  freeName,
  makeFolder,
  temporaryName,
  writeContent,
} from '../write-file.ts';
import { checksumOfFile, FileList, type ListedFile } from './file-list.ts';
import { hidePaths } from './hide-paths.ts';
import { type FileInTheWay, messages } from './messages.ts';
import { isJournal, recogniseFiles } from './recognise-files.ts';

/** A name that a command may write, or the names of its files directly in a subfolder (`.` for the folder itself). */
export type PlannedName = string | { readonly subfolder: string; readonly files: Pick<RegExp, 'test'> };

/** Pages, and the methods paragraph for a paper. */
const PASSED_ON = /\.html$|^charts\/methods\.txt$/;
const TEMPORARY = /\.\d+\.tmp$/;
/** It gets the recognised files that a command replaces. No checksum tells whether the user has edited them. */
const EARLIER_FILES = 'earlier-report';

export class OutputFolder {
  readonly path: string;
  /** The file, or the name, of the input whose output this is. */
  readonly source: string | undefined;
  /** Paths that pages must not show, besides those of the command line. */
  inputPaths: readonly string[] = [];
  /** The command that writes. `removeEarlier` leaves the output of other commands, whose results are still there. */
  command: string | undefined;
  private loaded: FileList | undefined;
  private checkLock: (() => void) | undefined;
  private earlierFiles: string | undefined;
  private readonly written = new Set<string>();
  /** By name. A checksum holds as long as the file's `stamp` does, which spares reading large files again. */
  private readonly checksums = new Map<string, { readonly stamp: string; readonly sha256: string }>();

  /** It touches no file until it is used. */
  constructor(path: string, source?: string) {
    this.path = path;
    this.source = source;
  }

  pathOf(name: string): string {
    return join(this.path, name);
  }

  /** The process has locked the folder. `checkLock` runs before each change, and throws if the lock is lost. */
  hold(checkLock: () => void): void {
    this.checkLock = checkLock;
    this.loaded = undefined;
  }

  /** Call it before the first write. It records the source, and removes the temporary files of a killed command. */
  begin(): void {
    this.removeEarlier(TEMPORARY);
    // The new list is another file, so a copy of the folder that was made with hard links keeps its own.
    this.compactList();
    if (this.source !== undefined) this.list.setSource(this.digestOf(this.source));
  }

  /** Shortens the list. Call it before the lock is released. */
  compactList(): void {
    this.checkLock?.();
    try {
      this.loaded?.compact();
    } catch {
      // A full disk has no room for a second list. The longer one says the same.
    }
  }

  /** Whether its files are the output of `source`. Undefined if that is unknown. */
  isOf(source: string): boolean | undefined {
    const stored = new FileList(this.path).source;
    return stored === undefined ? undefined : stored === this.digestOf(source);
  }

  /** Whether a file of ours has this name. */
  has(name: string): boolean {
    return this.versionAt(name) !== undefined;
  }

  /** Whether this object has written it. */
  hasWritten(name: string): boolean {
    return this.written.has(name);
  }

  /** Whether fivenines has written a file of this name, which the user may have edited since. */
  lists(name: string): boolean {
    return this.list.versionsOf(name).length > 0;
  }

  canWrite(name: string): boolean {
    return this.obstacleTo(name) === undefined;
  }

  /** Throws a UsageError that names the user's files among these. */
  requireWritable(planned: readonly PlannedName[]): void {
    const obstacles = planned.flatMap((each) =>
      typeof each === 'string' ? (this.obstacleTo(each) ?? []) : this.obstaclesIn(each.subfolder, each.files),
    );
    const distinct = new Map(obstacles.map((obstacle) => [obstacle.path, obstacle]));
    if (distinct.size > 0) throw new UsageError(messages.inTheWay([...distinct.values()]));
  }

  /** Writes the file whole or not at all. Throws a UsageError if the user has a file of that name. */
  write(name: string, content: FileContent): void {
    const isPassedOn = typeof content === 'string' && PASSED_ON.test(name);
    this.stage(name, isPassedOn ? hidePaths(content, [this.path, ...this.inputPaths]) : content);
    this.commit(name);
  }

  /** As `write`, unless a file has the name. Of several processes without a lock, only one gets true. */
  create(name: string, content: FileContent): boolean {
    if (entryAt(this.pathOf(name)) !== undefined) return false;
    const temporary = this.stage(name, content);
    try {
      this.list.add({ file: name, sha256: this.checksumAt(temporaryName(name)) });
      closeSync(openSync(this.pathOf(name), 'wx'));
      this.move(temporaryName(name), name);
      return true;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
      throw error;
    } finally {
      rmSync(temporary, { force: true });
    }
  }

  /** Returns the temporary path to which the caller, or one of its threads, may write the file. `commit` gives it its name. */
  reserve(name: string): string {
    const temporary = temporaryName(name);
    this.requireWritable([name]);
    // Only the holder of the lock can tell that a temporary file is left over.
    if (this.checkLock !== undefined) {
      this.requireWritable([temporary]);
      this.checkLock();
      this.list.add({ file: temporary });
    }
    return this.pathOf(temporary);
  }

  commit(name: string): void {
    const temporary = temporaryName(name);
    try {
      this.replace(temporary, { file: name, sha256: this.checksumAt(temporary), command: this.command });
    } catch (error) {
      rmSync(this.pathOf(temporary), { force: true });
      throw error;
    }
  }

  /** Adds to a journal, as `appendParts` does. `length`: the number of bytes to keep, if the journal ends with half a line. */
  append(name: string, parts: (size: number) => Iterable<string>, length?: number): void {
    this.checkLock?.();
    if (!this.written.has(name)) {
      this.requireWritable([name]);
      this.list.add({ file: name, command: this.command });
      this.list.confirm(name);
      this.written.add(name);
    }
    if (length !== undefined) truncateSync(this.pathOf(name), length);
    appendParts(this.pathOf(name), parts);
  }

  /** Does nothing unless `from` is ours. */
  rename(from: string, to: string): void {
    const version = this.versionAt(from);
    if (version !== undefined) this.replace(from, { ...version, file: to });
  }

  /** Does nothing unless the file is ours. Subfolders go with their last file. */
  remove(name: string): void {
    const version = this.versionAt(name);
    if (version === undefined) return;
    this.checkLock?.();
    if (version.foundAs === undefined) rmSync(this.pathOf(name), { force: true });
    else this.keepEarlier(name, version.foundAs);
    this.list.forget(name);
    this.written.delete(name);
    for (let parent = posix.dirname(name); parent !== '.'; parent = posix.dirname(parent))
      if (!removeIfEmpty(this.pathOf(parent))) break;
  }

  /** The listed names that match. Their files may be gone or edited. */
  listed(names: RegExp): string[] {
    return this.list.names.filter((name) => names.test(name));
  }

  /** Removes the matching files that earlier calls of this command have written. Returns whether there were any. */
  removeEarlier(names: RegExp): boolean {
    const earlier = this.listed(names).filter((name) => {
      const [{ command = this.command }] = this.list.versionsOf(name);
      return !this.written.has(name) && command === (this.command ?? command) && this.has(name);
    });
    for (const name of earlier) this.remove(name);
    return earlier.length > 0;
  }

  /** Removes all files of ours, and the folder if the user has none in it. */
  clear(): void {
    this.removeEarlier(/./);
    this.compactList();
    removeIfEmpty(this.path);
  }

  /** Makes the file ours as it is now. The caller has saved all that the user added to it. */
  takeBack(name: string): void {
    this.checkLock?.();
    if (!this.has(name)) this.list.add({ file: name, sha256: this.checksumAt(name) });
  }

  private get list(): FileList {
    if (this.loaded !== undefined) return this.loaded;
    const list = new FileList(this.path);
    for (const file of list.isStored ? [] : recogniseFiles(this.path))
      list.remember({ file, sha256: this.checksumAt(file), foundAs: file });
    this.loaded = list;
    return list;
  }

  /** Stands for a path in the list, which users publish. The folder must exist. A project that is moved as a whole keeps its digests. */
  digestOf(source: string): string {
    const file = statSync(source, { throwIfNoEntry: false })?.isFile() ? realpathSync(source) : resolve(source);
    return createHash('sha256')
      .update(relative(realpathSync(this.path), file))
      .digest('hex')
      .slice(0, 16);
  }

  private checksumAt(name: string): string {
    const stats = entryAt(this.pathOf(name));
    const stamp = `${stats?.ino} ${stats?.size} ${stats?.ctimeNs}`;
    const known = this.checksums.get(name);
    if (known?.stamp === stamp) return known.sha256;
    const sha256 = checksumOfFile(this.pathOf(name));
    if (!TEMPORARY.test(name)) this.checksums.set(name, { stamp, sha256 });
    return sha256;
  }

  /** Undefined unless a file of ours has this name. */
  private versionAt(name: string): ListedFile | undefined {
    const versions = this.list.versionsOf(name);
    const isFile = entryAt(this.pathOf(name))?.isFile() === true;
    if (isFile && TEMPORARY.test(name)) return versions[0];
    const sha256 = isFile && versions.some((version) => version.sha256) ? this.checksumAt(name) : undefined;
    const same = sha256 && versions.find((version) => version.sha256 === sha256);
    return same || (isJournal(this.pathOf(name)) ? { file: name } : undefined);
  }

  private obstacleTo(name: string): FileInTheWay | undefined {
    const above = this.obstacleToFolder(posix.dirname(name));
    if (above !== undefined || entryAt(this.pathOf(name)) === undefined) return above;
    // Without a lock, another process may have added the file to the list.
    if (this.checkLock === undefined) this.loaded = undefined;
    return this.has(name) ? undefined : { path: this.pathOf(name), isEdited: this.lists(name) };
  }

  private obstacleToFolder(name: string): FileInTheWay | undefined {
    if (name === '.') return undefined;
    const path = this.pathOf(name);
    const above = this.obstacleToFolder(posix.dirname(name));
    if (above !== undefined || entryAt(path) === undefined) return above;
    return statSync(path, { throwIfNoEntry: false })?.isDirectory() ? undefined : { path, isEdited: false };
  }

  private obstaclesIn(subfolder: string, files: Pick<RegExp, 'test'>): FileInTheWay[] {
    const above = this.obstacleToFolder(subfolder);
    if (above !== undefined) return [above];
    const names = entryAt(this.pathOf(subfolder)) === undefined ? [] : readdirSync(this.pathOf(subfolder));
    return names.flatMap((name) => (files.test(name) && this.obstacleTo(posix.join(subfolder, name))) || []);
  }

  private stage(name: string, content: FileContent): string {
    const temporary = this.reserve(name);
    writeContent(temporary, content);
    return temporary;
  }

  /** Gives the file `from` the name of `version`. The user may have put a file there while the command ran, so it looks again. */
  private replace(from: string, version: ListedFile): void {
    const { file } = version;
    this.requireWritable([file]);
    this.checkLock?.();
    const foundAs = this.versionAt(file)?.foundAs;
    if (foundAs !== undefined) this.keepEarlier(file, foundAs);
    this.list.add(version);
    this.move(from, file);
  }

  private move(from: string, to: string): void {
    renameFile(this.pathOf(from), this.pathOf(to), this.checkLock);
    this.list.confirm(to);
    this.list.forget(from);
    this.checksums.delete(to);
    this.written.add(to);
  }

  private keepEarlier(name: string, foundAs: string): void {
    if (this.earlierFiles === undefined) {
      const usual = this.pathOf(EARLIER_FILES);
      this.earlierFiles = entryAt(usual) === undefined ? usual : freeName(usual);
      sayAside(messages.keptEarlier(this.path, this.earlierFiles));
    }
    const kept = join(this.earlierFiles, foundAs);
    makeFolder(dirname(kept));
    renameFile(this.pathOf(name), kept, this.checkLock);
  }
}

function removeIfEmpty(folder: string): boolean {
  try {
    rmdirSync(folder);
    return true;
  } catch {
    return false;
  }
}
