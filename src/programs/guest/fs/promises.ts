/** `node:fs/promises`. */
import { codedError } from '../errors.ts';
import type { Callback } from '../host.ts';
import { constants, inBackground, type PathLike } from './calls.ts';
import type { FileStreamOptions } from './streams.ts';
import * as sync from './sync.ts';

const BY_PATH = [
  ...(['access', 'appendFile', 'chmod', 'copyFile', 'lstat', 'mkdir', 'mkdtemp', 'readdir', 'readFile'] as const),
  ...(['realpath', 'rename', 'rm', 'rmdir', 'stat', 'truncate', 'unlink', 'writeFile'] as const),
];

const SYNC = { ...sync };

const promised = <T>(work: () => T): Promise<T> =>
  new Promise((resolve, reject) => inBackground(work, (error, result) => (error ? reject(error) : resolve(result))));

class FileHandle {
  fd: number;
  /** `close` waits for the calls in flight. */
  readonly #inFlight = new Set<Promise<unknown>>();

  constructor(fd: number) {
    this.fd = fd;
  }

  #call<T>(work: (fd: number, ...args: never[]) => T, args: readonly unknown[] = []): Promise<T> {
    const { fd } = this;
    if (fd < 0) return Promise.reject(codedError('EBADF', 'file closed'));
    const result = promised(() => work(fd, ...(args as never[]))).finally(() => this.#inFlight.delete(result));
    this.#inFlight.add(result);
    return result;
  }

  async read(first?: ArrayBufferView | { buffer?: ArrayBufferView }, ...rest: unknown[]) {
    const isView = ArrayBuffer.isView(first);
    const buffer = isView ? first : (first?.buffer ?? Buffer.alloc(16_384));
    return { bytesRead: await this.#call(sync.readSync, [buffer, ...(isView ? rest : [first])]), buffer };
  }

  async write(buffer: unknown, ...rest: unknown[]) {
    return { bytesWritten: await this.#call(sync.writeSync, [buffer, ...rest]), buffer };
  }

  async writev(buffers: unknown, position?: number) {
    return { bytesWritten: await this.#call(sync.writevSync, [buffers, position]), buffers };
  }

  readFile = (...args: unknown[]) => this.#call(sync.readFileSync, args);
  writeFile = (...args: unknown[]) => this.#call(sync.writeFileSync, args);
  appendFile = this.writeFile;
  truncate = (size?: number) => this.#call(sync.ftruncateSync, [size]);
  stat = () => this.#call(sync.fstatSync);
  sync = () => this.#call(sync.fsyncSync);
  datasync = () => this.#call(sync.fdatasyncSync);
  chmod = async () => {};

  createReadStream(options?: FileStreamOptions) {
    return this.#stream('ReadStream', options);
  }

  createWriteStream(options?: FileStreamOptions) {
    return this.#stream('WriteStream', options);
  }

  readLines(options?: FileStreamOptions) {
    return require('../readline.ts').readline.createInterface({ input: this.createReadStream(options) });
  }

  #stream(type: string, options?: FileStreamOptions) {
    const stream = new (require('./streams.ts')[type])(undefined, { ...options, fd: this.fd });
    return stream.once('close', () => Object.assign(this, { fd: -1 }));
  }

  async close(): Promise<void> {
    const { fd } = this;
    if (fd < 0) return;
    this.fd = -1;
    await Promise.allSettled(this.#inFlight);
    await promised(() => sync.closeSync(fd));
  }
}

export const promises = {
  ...Object.fromEntries(
    BY_PATH.map((name) => [name, (...args: unknown[]) => promised(() => (SYNC[`${name}Sync`] as Callback)(...args))]),
  ),
  constants,
  open: (file: PathLike, flags?: string | number) => promised(() => new FileHandle(sync.openSync(file, flags))),
};
