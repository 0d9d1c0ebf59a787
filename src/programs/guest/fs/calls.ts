/** What the three forms of `node:fs` share: paths, flags, errors, and the wait for the disk. */
import type * as Fs from 'node:fs';
import type * as Url from 'node:url';
import type { OpenMode } from '../../system-calls.ts';
import { codedError, codeOf, errorText, systemError, withFramesOf } from '../errors.ts';
import { inThreadPool, keepContext, loop } from '../event-loop.ts';
import { type Callback, hostModule } from '../host.ts';
import { path } from '../path.ts';
import { files } from './package-files.ts';

export const constants = { ...hostModule<typeof Fs>('fs').constants };

export type PathLike = string | Buffer | URL;

export function nameOf(file: PathLike): string {
  if (typeof file === 'string' || Buffer.isBuffer(file)) return String(file);
  if (file instanceof URL) return hostModule<typeof Url>('url').fileURLToPath(file);
  const message = 'The "path" argument must be of type string or an instance of Buffer or URL.';
  throw codedError('ERR_INVALID_ARG_TYPE', message, TypeError);
}

export function fileError(code: string, syscall: string, names: readonly string[] = []): Error {
  const where = names.map((name) => ` '${name}'`).join(' ->');
  const fields = names.length > 1 ? { path: names[0], dest: names[1] } : names.length > 0 ? { path: names[0] } : {};
  return systemError(code, syscall, `${code}: ${errorText(code)}, ${syscall}${where}`, fields);
}

/** Makes a system call on the absolute forms of `paths`. */
export function call<T>(syscall: string, paths: readonly PathLike[], work: (...absolute: string[]) => T): T {
  const names = paths.map(nameOf);
  if (names.includes('')) throw fileError('ENOENT', syscall, names);
  try {
    return work(...names.map((name) => path.resolve(name)));
  } catch (thrown) {
    throw fileError(codeOf(thrown), syscall, names);
  }
}

/** `isSynchronous`: every write is followed by an fsync (O_SYNC). */
export function readFlags(flags: string | number): OpenMode & { readonly isSynchronous: boolean } {
  if (typeof flags === 'number') {
    const { O_WRONLY, O_RDWR, O_CREAT, O_EXCL, O_TRUNC, O_APPEND, O_DSYNC } = constants;
    const has = (bits: number): boolean => (flags & bits) !== 0;
    return {
      read: !has(O_WRONLY),
      write: has(O_WRONLY | O_RDWR),
      create: has(O_CREAT),
      exclusive: has(O_EXCL),
      truncate: has(O_TRUNC),
      append: has(O_APPEND),
      isSynchronous: has(O_DSYNC),
    };
  }
  if (!/^(?:s?r|rs|x?[wa]|[wa]x|sa|as)\+?$/.test(flags))
    throw codedError('ERR_INVALID_ARG_VALUE', `The argument 'flags' is invalid. Received '${flags}'`, TypeError);
  const has = (letter: string): boolean => flags.includes(letter);
  return {
    read: has('r') || has('+'),
    write: !has('r') || has('+'),
    create: !has('r'),
    exclusive: has('x'),
    truncate: has('w'),
    append: has('a'),
    isSynchronous: has('s'),
  };
}

/** While an asynchronous call does its work: whether that work has asked for an fsync. */
let job: { needsCommit: boolean } | undefined;

/** Blocks the process, unless an asynchronous call is waiting instead. */
export function syncFile(fd: number): void {
  files.markForSync(fd);
  if (job === undefined) files.commit();
  else job.needsCommit = true;
}

/** Runs a synchronous function of `fs` in the thread pool. */
export function inBackground(work: () => unknown, done: Callback): void {
  const origin = new Error();
  inThreadPool(() => {
    const own = { needsCommit: false };
    let result: unknown;
    let failure: Error | undefined;
    job = own;
    try {
      result = work();
    } catch (error) {
      failure = withFramesOf(origin, error as Error);
    }
    job = undefined;
    if (failure !== undefined) return void done(failure);
    if (!own.needsCommit) return void done(null, result);
    loop.references++;
    files.commit(
      keepContext((code) => {
        loop.references--;
        done(code === undefined ? null : withFramesOf(origin, fileError(code, 'fsync')), result);
      }),
    );
  });
}
