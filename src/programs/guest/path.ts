/** `node:path` for POSIX, relative to the simulated working directory. */
import type * as Path from 'node:path';
import { hostModule } from './host.ts';
import { process } from './process.ts';

const { posix, win32 } = hostModule<typeof Path>('path');

const resolve = (...parts: string[]): string => posix.resolve(process.cwd(), ...parts);

export const path = {
  ...posix,
  resolve,
  relative: (from: string, to: string): string => posix.relative(resolve(from), resolve(to)),
  win32,
  get posix(): object {
    return path;
  },
};
