/** Errors with the codes, messages and fields of Node's on Linux. */
import type { SystemFailure } from '../system-calls.ts';
import { host } from './host.ts';

const ERRNO: Readonly<Record<string, readonly [number, string]>> = {
  EPERM: [1, 'operation not permitted'],
  ENOENT: [2, 'no such file or directory'],
  EBADF: [9, 'bad file descriptor'],
  EBUSY: [16, 'resource busy or locked'],
  EEXIST: [17, 'file already exists'],
  ENOTDIR: [20, 'not a directory'],
  EISDIR: [21, 'illegal operation on a directory'],
  EINVAL: [22, 'invalid argument'],
  EFBIG: [27, 'file too large'],
  ENOSPC: [28, 'no space left on device'],
  EPIPE: [32, 'broken pipe'],
  ENOTEMPTY: [39, 'directory not empty'],
  EMSGSIZE: [90, 'message too long'],
  EADDRINUSE: [98, 'address already in use'],
  EADDRNOTAVAIL: [99, 'address not available'],
  ECONNRESET: [104, 'connection reset by peer'],
  ETIMEDOUT: [110, 'connection timed out'],
  ECONNREFUSED: [111, 'connection refused'],
  EHOSTUNREACH: [113, 'host is unreachable'],
  ENOTFOUND: [3008, 'unknown node or service'],
};

export type CodedError = Error & { code: string };

export const codedError = (code: string, message: string, Type: ErrorConstructor = Error): CodedError =>
  Object.assign(new Type(message), { code });

export const errorText = (code: string): string => ERRNO[code][1];

export const systemError = (code: string, syscall: string, message: string, fields: object = {}): CodedError =>
  Object.assign(new Error(message), { errno: -ERRNO[code][0], code, syscall }, fields);

/** `connect ECONNREFUSED 10.0.0.2:80`, or `read ECONNRESET` without an address. */
export const socketError = (code: string, syscall: string, at?: { address: string; port: number }): CodedError =>
  systemError(code, syscall, `${syscall} ${code}${at === undefined ? '' : ` ${at.address}:${at.port}`}`, at);

/** The code of a failed system call. Rethrows anything else. */
export function codeOf(thrown: unknown): string {
  const code = (thrown as SystemFailure | undefined)?.errorCode;
  if (code === undefined) throw thrown;
  return code;
}

export const abortError = (cause: unknown): CodedError =>
  Object.assign(new Error('The operation was aborted', { cause }), { code: 'ABORT_ERR', name: 'AbortError' });

/** An error that arrives as an event has no frames in the program. This gives it those of the call that started the work. */
export function withFramesOf<E extends Error>(origin: Error | undefined, error: E): E {
  if (origin !== undefined) error.stack = `${error}${String(origin.stack).replace(/^.*/, '')}`;
  return error;
}

/** Stack traces show the program's source, and errors of shared functions count as instances of the guest's classes. */
export function installErrors(): void {
  Error.stackTraceLimit = 20;
  Error.prepareStackTrace = (error, frames) =>
    Error.prototype.toString.call(error) + host.mapFrames(frames.map(String));
  const isInstance = Function.prototype[Symbol.hasInstance];
  const globals = globalThis as unknown as Record<string, unknown>;
  Object.defineProperty(Error, Symbol.hasInstance, {
    configurable: true,
    value(this: ErrorConstructor, value: unknown): boolean {
      if (isInstance.call(this, value)) return true;
      return globals[this.name] === this && this.name in host.errors && value instanceof host.errors[this.name];
    },
  });
}
