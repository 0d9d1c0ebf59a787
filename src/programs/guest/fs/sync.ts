/** The synchronous functions of `node:fs`. The callback and promise forms are made from them. */
import { type CodedError, codedError } from '../errors.ts';
import { host } from '../host.ts';
import { path } from '../path.ts';
import { call, constants, nameOf, type PathLike, readFlags, syncFile } from './calls.ts';
import { files } from './package-files.ts';
import { Dirent, Stats } from './stats.ts';

type File = PathLike | number | { readonly fd: number };
type Data = string | ArrayBufferView;

interface FileOptions {
  readonly encoding?: BufferEncoding | null;
  readonly flag?: string | number;
  readonly flush?: boolean;
}

interface Span {
  readonly offset?: number;
  readonly length?: number;
  readonly position?: number | bigint | null;
}

/** The descriptors that were opened with O_SYNC. */
const synchronous = new Set<number>();

const optionsOf = (options?: FileOptions | BufferEncoding | null): FileOptions =>
  typeof options === 'string' ? { encoding: options } : (options ?? {});

const positionOf = (position: unknown): number => (position == null ? -1 : Number(position));

function bytesOf(data: Data, encoding?: BufferEncoding | null): Buffer {
  if (typeof data === 'string') return Buffer.from(data, encoding ?? undefined);
  if (ArrayBuffer.isView(data)) return Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  const message = 'The "data" argument must be of type string or an instance of Buffer, TypedArray, or DataView.';
  throw codedError('ERR_INVALID_ARG_TYPE', message, TypeError);
}

/** Reads `(offset, length, position)`, or an object of the three. */
function spanOf(data: ArrayBufferView, [first, second, third]: readonly unknown[]): [Buffer, number] {
  const given =
    typeof first === 'object' && first !== null ? first : { offset: first, length: second, position: third };
  const { offset, length, position } = given as Span;
  const start = offset ?? 0;
  const end = length == null ? data.byteLength : start + length;
  if (start < 0 || end > data.byteLength)
    throw codedError('ERR_OUT_OF_RANGE', 'The value of "length" is out of range.', RangeError);
  return [bytesOf(data).subarray(start, end), positionOf(position)];
}

function withFile<T>(file: File, flags: string | number, use: (fd: number) => T): T {
  if (typeof file === 'number') return use(file);
  if (typeof file === 'object' && file !== null && 'fd' in file) return use(file.fd);
  const fd = openSync(file, flags);
  try {
    return use(fd);
  } finally {
    closeSync(fd);
  }
}

export function openSync(file: PathLike, flags?: string | number | null): number {
  const mode = readFlags(flags ?? 'r');
  const fd = call('open', [file], (at) => files.open(at, mode));
  if (mode.isSynchronous) synchronous.add(fd);
  return fd;
}

export function closeSync(fd: number): void {
  call('close', [], () => files.close(fd));
  synchronous.delete(fd);
}

export function readSync(fd: number, buffer: ArrayBufferView, ...span: unknown[]): number {
  const [into, position] = spanOf(buffer, span);
  return call('read', [], () => files.read(fd, into, position));
}

export function writeSync(fd: number, data: Data, ...rest: unknown[]): number {
  const [bytes, position] = ArrayBuffer.isView(data)
    ? spanOf(data, rest)
    : [bytesOf(data, rest[1] as BufferEncoding), typeof rest[0] === 'number' ? rest[0] : -1];
  call('write', [], () => files.write(fd, bytes, position));
  if (synchronous.has(fd)) syncFile(fd);
  return bytes.length;
}

export const writevSync = (fd: number, parts: readonly ArrayBufferView[], position?: number): number =>
  writeSync(fd, Buffer.concat(parts.map((part) => bytesOf(part))), { position });

export const fsyncSync = (fd: number): void => call('fsync', [], () => syncFile(fd));
export const fdatasyncSync = (fd: number): void => call('fdatasync', [], () => syncFile(fd));
export const ftruncateSync = (fd: number, size = 0): void => call('ftruncate', [], () => files.truncate(fd, size));
export const truncateSync = (file: PathLike, size = 0): void => withFile(file, 'r+', (fd) => ftruncateSync(fd, size));
export const fstatSync = (fd: number): Stats => new Stats(call('fstat', [], () => files.status(fd)));

const statAs =
  (syscall: string) =>
  (file: PathLike, options?: { throwIfNoEntry?: boolean }): Stats | undefined =>
    options?.throwIfNoEntry === false && !existsSync(file)
      ? undefined
      : new Stats(call(syscall, [file], (at) => files.status(at)));

export const statSync = statAs('stat');
export const lstatSync = statAs('lstat');
export const accessSync = (file: PathLike): void => void call('access', [file], (at) => files.status(at));
/** There are no permissions. */
export const chmodSync = (file: PathLike): void => void call('chmod', [file], (at) => files.status(at));
export const realpathSync = (file: PathLike): string => call('lstat', [file], (at) => files.status(at) && at);
export const unlinkSync = (file: PathLike): void => call('unlink', [file], (at) => files.unlink(at));
export const rmdirSync = (file: PathLike): void => call('rmdir', [file], (at) => files.removeDirectory(at));
export const renameSync = (from: PathLike, to: PathLike): void =>
  call('rename', [from, to], (a, b) => files.rename(a, b));

export function existsSync(file: PathLike): boolean {
  try {
    return file !== '' && files.status(path.resolve(nameOf(file))) !== undefined;
  } catch {
    return false;
  }
}

export function readFileSync(file: File, options?: FileOptions | BufferEncoding | null): Buffer | string {
  const { encoding, flag = 'r' } = optionsOf(options);
  const bytes = withFile(file, flag, (fd) => {
    const buffer = Buffer.alloc(call('fstat', [], () => files.status(fd)).size);
    return buffer.subarray(0, readSync(fd, buffer));
  });
  return encoding ? bytes.toString(encoding) : bytes;
}

export function writeFileSync(file: File, data: Data, options?: FileOptions | BufferEncoding | null): void {
  const { encoding, flag = 'w', flush } = optionsOf(options);
  const bytes = bytesOf(data, encoding);
  withFile(file, flag, (fd) => {
    writeSync(fd, bytes);
    if (flush) fsyncSync(fd);
  });
}

export const appendFileSync = (file: File, data: Data, options?: FileOptions | BufferEncoding | null): void =>
  writeFileSync(file, data, { flag: 'a', ...optionsOf(options) });

export function copyFileSync(from: PathLike, to: PathLike, mode = 0): void {
  call('copyfile', [from, to], (source) => files.status(source));
  writeFileSync(to, readFileSync(from), { flag: mode & constants.COPYFILE_EXCL ? 'wx' : 'w' });
}

/** With `recursive`, returns the first directory that it created. */
export function mkdirSync(file: PathLike, options?: { recursive?: boolean }): string | undefined {
  const name = path.resolve(nameOf(file));
  if (options?.recursive && existsSync(name) && files.status(name).isDirectory) return undefined;
  const parent = path.dirname(name);
  const first = options?.recursive && !existsSync(parent) ? mkdirSync(parent, options) : undefined;
  call('mkdir', [file], (at) => files.makeDirectory(at));
  return options?.recursive ? (first ?? name) : undefined;
}

export function mkdtempSync(prefix: string): string {
  const name =
    prefix +
    Math.floor(36 ** 6 * (1 + host.random()))
      .toString(36)
      .slice(1);
  call('mkdtemp', [name], (at) => files.makeDirectory(at));
  return name;
}

export function readdirSync(file: PathLike, options?: { withFileTypes?: boolean; recursive?: boolean }): unknown[] {
  const folder = nameOf(file);
  const names = [...call('scandir', [file], (at) => files.list(at))];
  const isDirectory = (name: string): boolean => files.status(path.resolve(folder, name)).isDirectory;
  // The loop also visits the names that it appends.
  for (const name of options?.recursive ? names : [])
    if (isDirectory(name)) names.push(...files.list(path.resolve(folder, name)).map((child) => `${name}/${child}`));
  if (!options?.withFileTypes) return names;
  return names.map((name) => new Dirent(path.basename(name), path.dirname(path.join(folder, name)), isDirectory(name)));
}

export function rmSync(file: PathLike, options?: { recursive?: boolean; force?: boolean }): void {
  if (options?.force && !existsSync(file)) return;
  const name = nameOf(file);
  if (lstatSync(name)?.isFile()) {
    unlinkSync(name);
    return;
  }
  if (!options?.recursive) throw directoryError(name);
  for (const child of readdirSync(name)) rmSync(`${name}/${child}`, options);
  rmdirSync(name);
}

const directoryError = (name: string): CodedError =>
  Object.assign(codedError('ERR_FS_EISDIR', `Path is a directory: rm returned EISDIR (is a directory) ${name}`), {
    name: 'SystemError',
    syscall: 'rm',
    errno: 21,
    path: name,
  });
