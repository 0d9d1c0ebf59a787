/** What lies over the disk: the standard streams, and the read-only files of the program's packages. A file on the disk hides theirs. */
import type { FileCalls, FileStatus, PackageFile } from '../../system-calls.ts';
import { codeOf } from '../errors.ts';
import { refuse } from '../event-loop.ts';
import { host } from '../host.ts';

/** Above the descriptors of the disk. */
const FIRST_DESCRIPTOR = 1 << 20;

const opened = new Map<number, { readonly file: PackageFile; position: number }>();
let nextDescriptor = FIRST_DESCRIPTOR;

/** Maelstrom nodes, async nodes and client machines have no disk. An asynchronous call has lost its stack, so the path names it. */
const disk = (path?: string | number): FileCalls =>
  host.files ?? refuse(`node:fs${typeof path === 'string' ? ` (${path})` : ''} on this kind of node`);
const isStandard = (fd: unknown): boolean => fd === 0 || fd === 1 || fd === 2;

function fail(errorCode: string): never {
  throw { errorCode };
}

function packageFile(path: string): PackageFile | undefined {
  const file = host.packageFile(path);
  if (file === undefined || host.files === undefined) return file;
  try {
    host.files.status(path);
    return undefined;
  } catch (thrown) {
    return codeOf(thrown) === 'ENOENT' ? file : undefined;
  }
}

function statusOf(file: PackageFile): FileStatus {
  const isDirectory = !(file instanceof Uint8Array);
  return { inode: 0, isDirectory, size: isDirectory ? 4096 : file.length, modified: 0 };
}

export const files: FileCalls = {
  open(path, mode) {
    const file = mode.truncate ? undefined : packageFile(path);
    if (file === undefined) return disk(path).open(path, mode);
    if (mode.write) refuse(`changing ${path}, which is a file of the program,`);
    opened.set(nextDescriptor, { file, position: 0 });
    return nextDescriptor++;
  },
  close(fd) {
    if (!opened.delete(fd) && !isStandard(fd)) disk().close(fd);
  },
  read(fd, into, position) {
    if (fd === 0) refuse('reading standard input with node:fs');
    const open = opened.get(fd);
    if (open === undefined) return disk().read(fd, into, position);
    if (!(open.file instanceof Uint8Array)) return fail('EISDIR');
    const start = position < 0 ? open.position : position;
    const found = open.file.subarray(start, start + into.length);
    into.set(found);
    if (position < 0) open.position += found.length;
    return found.length;
  },
  write(fd, data, position) {
    if (fd === 1 || fd === 2) host.write(fd === 1 ? 'stdout' : 'stderr', data.toString());
    else disk().write(fd, data, position);
  },
  status(at) {
    if (isStandard(at)) return statusOf(new Uint8Array(0));
    const file = typeof at === 'number' ? opened.get(at)?.file : packageFile(at);
    return file === undefined ? disk(at).status(at) : statusOf(file);
  },
  list(path) {
    const file = packageFile(path);
    if (file === undefined) return disk(path).list(path);
    return file instanceof Uint8Array ? fail('ENOTDIR') : file;
  },
  markForSync: (fd) => (isStandard(fd) ? fail('EINVAL') : disk().markForSync(fd)),
  truncate: (fd, size) => disk().truncate(fd, size),
  makeDirectory: (path) => disk(path).makeDirectory(path),
  removeDirectory: (path) => disk(path).removeDirectory(path),
  unlink: (path) => disk(path).unlink(path),
  rename: (from, to) => disk(from).rename(from, to),
  commit: (done) => disk().commit(done),
};
