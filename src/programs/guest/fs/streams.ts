/** `fs.ReadStream` and `fs.WriteStream`. */
import type * as Fs from 'node:fs';
import { Readable, Writable } from 'node:stream';
import { hostModule } from '../host.ts';
import { completeClasses } from '../refusals.ts';
import { inBackground, type PathLike } from './calls.ts';
import { closeSync, fsyncSync, openSync, readSync, writeSync } from './sync.ts';

export interface FileStreamOptions {
  readonly flags?: string;
  readonly encoding?: BufferEncoding;
  readonly fd?: number | { readonly fd: number };
  readonly start?: number;
  readonly end?: number;
  readonly highWaterMark?: number;
  readonly autoClose?: boolean;
  readonly flush?: boolean;
}

type Done = (error?: Error | null) => void;
type FileStream = (Readable | Writable) & { fd: number | null };

const optionsOf = (options: FileStreamOptions | BufferEncoding = {}): FileStreamOptions =>
  typeof options === 'string' ? { encoding: options } : options;

/** The options of a stream that opens and closes its file. */
function openAndClose(
  path: PathLike | undefined,
  { fd, flags, autoClose = true, flush }: FileStreamOptions,
  usual: string,
) {
  return {
    autoDestroy: autoClose,
    construct(this: Readable | Writable, done: Done): void {
      if (fd !== undefined) {
        done();
        return;
      }
      inBackground(
        () => openSync(path as PathLike, flags ?? usual),
        (error, opened) => {
          if (error) return done(error);
          (this as FileStream).fd = opened;
          done();
          this.emit('open', opened);
          this.emit('ready');
        },
      );
    },
    destroy(this: Readable | Writable, error: Error | null, done: Done): void {
      const { fd: open } = this as FileStream;
      if (open === null) {
        done(error);
        return;
      }
      (this as FileStream).fd = null;
      const close = (): void => {
        if (flush) fsyncSync(open);
        closeSync(open);
      };
      inBackground(close, (failure) => done(error ?? failure));
    },
  };
}

const descriptorOf = ({ fd }: FileStreamOptions): number | null => (typeof fd === 'object' ? fd.fd : (fd ?? null));

export class ReadStream extends Readable {
  fd: number | null;
  bytesRead = 0;
  readonly path: PathLike | undefined;
  readonly #options: FileStreamOptions;

  constructor(path: PathLike | undefined, given?: FileStreamOptions | BufferEncoding) {
    const options = optionsOf(given);
    const { encoding, highWaterMark = 65_536 } = options;
    super({ encoding, highWaterMark, ...openAndClose(path, options, 'r') });
    this.path = path;
    this.fd = descriptorOf(options);
    this.#options = options;
  }

  get pending(): boolean {
    return this.fd === null;
  }

  override _read(size: number): void {
    const { start, end = Number.POSITIVE_INFINITY } = this.#options;
    const buffer = Buffer.alloc(Math.max(0, Math.min(size, end + 1 - (start ?? 0) - this.bytesRead)));
    const position = start === undefined ? null : start + this.bytesRead;
    inBackground(
      () => readSync(this.fd ?? -1, buffer, { position }),
      (error, count: number) => {
        if (error) return this.destroy(error);
        this.bytesRead += count;
        return this.push(count === 0 ? null : buffer.subarray(0, count));
      },
    );
  }

  close(callback?: () => void): void {
    if (callback !== undefined) this.once('close', callback);
    this.destroy();
  }
}

export class WriteStream extends Writable {
  fd: number | null;
  bytesWritten = 0;
  readonly path: PathLike | undefined;
  readonly #start: number | undefined;

  constructor(path: PathLike | undefined, given?: FileStreamOptions | BufferEncoding) {
    const options = optionsOf(given);
    super({
      defaultEncoding: options.encoding,
      highWaterMark: options.highWaterMark,
      ...openAndClose(path, options, 'w'),
    });
    this.path = path;
    this.fd = descriptorOf(options);
    this.#start = options.start;
  }

  get pending(): boolean {
    return this.fd === null;
  }

  destroySoon(): void {
    this.end();
  }

  override _write(chunk: Buffer, _encoding: string, done: Done): void {
    const position = this.#start === undefined ? null : this.#start + this.bytesWritten;
    const write = (): void => {
      this.bytesWritten += writeSync(this.fd ?? -1, chunk, { position });
    };
    inBackground(write, (error) => done(error));
  }

  close(callback?: () => void): void {
    if (callback !== undefined) this.once('close', callback);
    this.end();
  }
}

completeClasses({ ReadStream, WriteStream }, hostModule<typeof Fs>('fs'));
