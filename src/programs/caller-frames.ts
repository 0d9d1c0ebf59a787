import { runInNewContext } from 'node:vm';

const CAPTURE = `Error.stackTraceLimit = 32;
Error.prepareStackTrace = (_, frames) => frames.slice(2).map(String);
() => new Error().stack`;

let capture: (() => string[]) | undefined;

/** The innermost 30 frames of the caller. They come from a context of their own, because the `Error` of this one may be frozen. */
export function callerFrames(): string[] {
  capture ??= runInNewContext(CAPTURE) as () => string[];
  return [...capture()];
}
