/** Tells the user's code from this package's, in stack traces and in coverage. */

const FRAME = /^\s+at (?:(.+?) \()?(.+?)(:\d+:\d+)\)?$/gm;

const framesOf = (error: unknown): RegExpExecArray[] => [...String(Object(error).stack ?? '').matchAll(FRAME)];

const asPath = (file: string): string => file.replace(/^file:\/\//, '').replaceAll('\\', '/');

/** The folder of this package. Undefined in a page, which has no files. */
const PACKAGE = /^(.*\/)(?:dist|src)\//.exec(asPath(framesOf(new Error())[0]?.[2] ?? ''))?.[1];

/** `file`: a path or a URL. Installed packages do not count. */
export function isUsersFile(file: string): boolean {
  const path = asPath(file);
  const isOwn = path.startsWith(`${PACKAGE}dist/`) || path.startsWith(`${PACKAGE}src/`);
  return /^(?:\/|\w:\/)/.test(path) && !path.includes('/node_modules/') && !isOwn;
}

/** What ended an async node. Its frames are those of the bundled sources, installed packages included. */
export class GuestError extends Error {
  readonly frames: readonly string[];

  constructor(problem: string, frames: readonly string[]) {
    super(problem);
    // The problem begins with the name of the user's error.
    this.name = '';
    this.frames = frames;
    this.stack = [problem, ...frames].join('\n    at ');
  }
}

/** The innermost comes first, as `lastTerm (raft.js:5:38)`. They have no folders, so a result is the same on every machine. */
export const userFrames = (error: unknown): readonly string[] =>
  error instanceof GuestError
    ? error.frames
    : framesOf(error).flatMap(([, name, file, position]) => {
        const place = asPath(file).replace(/.*\//, '') + position;
        if (!isUsersFile(file)) return [];
        return name === undefined ? place : `${name} (${place})`;
      });
