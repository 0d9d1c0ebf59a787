/** `node:fs`, on the simulated disk. */
import { requireFunction } from '../event-loop.ts';
import type { Callback } from '../host.ts';
import { moduleLoader } from '../modules.ts';
import { constants, inBackground } from './calls.ts';
import { Dirent, Stats } from './stats.ts';
import * as sync from './sync.ts';

const PROMISIFIED = Symbol.for('nodejs.util.promisify.custom');

/** `count`: for `read` and `write`, the name of their result. They also pass their buffer on. */
function withCallback(work: Callback, count?: string): Callback {
  const start = (...args: unknown[]): void => {
    const callback = args.pop();
    requireFunction(callback);
    inBackground(
      () => work(...args),
      (error, result) => {
        if (error || result === undefined) callback(error);
        else callback(null, result, ...(count === undefined ? [] : [args[1]]));
      },
    );
  };
  if (count === undefined) return start;
  const promised = (...args: unknown[]) =>
    new Promise((resolve, reject) =>
      start(...args, (error: unknown, bytes: number) =>
        error ? reject(error) : resolve({ [count]: bytes, buffer: args[1] }),
      ),
    );
  return Object.assign(start, { [PROMISIFIED]: promised });
}

const streams = () => require('./streams.ts');
const callbacks = Object.entries(sync).map(([name, work]) => [name.replace(/Sync$/, ''), withCallback(work)]);

export const fs = {
  ...sync,
  ...Object.fromEntries(callbacks),
  constants,
  Stats,
  Dirent,
  F_OK: 0,
  R_OK: 4,
  W_OK: 2,
  X_OK: 1,
  read: withCallback(sync.readSync, 'bytesRead'),
  write: withCallback(sync.writeSync, 'bytesWritten'),
  writev: withCallback(sync.writevSync, 'bytesWritten'),
  close: (fd: number, callback: Callback = () => {}) => withCallback(sync.closeSync)(fd, callback),
  exists: (file: string, callback: Callback) =>
    inBackground(
      () => sync.existsSync(file),
      (_, exists) => callback(exists),
    ),
  createReadStream: (file: string, options?: object) => new (streams().ReadStream)(file, options),
  createWriteStream: (file: string, options?: object) => new (streams().WriteStream)(file, options),
};

Object.assign(fs.realpathSync, { native: sync.realpathSync });
Object.assign(fs.realpath, { native: fs.realpath });
for (const name of ['ReadStream', 'WriteStream'])
  Object.defineProperty(fs, name, { enumerable: true, configurable: true, get: () => streams()[name] });
Object.defineProperty(fs, 'promises', { enumerable: true, get: () => moduleLoader.builtin('fs/promises') });
