/** `node:util` and `node:assert`: Node's own, except for the functions that use promises or the process. */
import type * as Assert from 'node:assert';
import type * as Util from 'node:util';
import { nextTick, requireFunction } from './event-loop.ts';
import { type Callback, host, hostModule } from './host.ts';
import { pick } from './pick.ts';
import { process } from './process.ts';
import { inGuestRealm } from './same-realm.ts';

const CUSTOM = Symbol.for('nodejs.util.promisify.custom');

export function promisify(original: Callback): Callback {
  requireFunction(original);
  const custom = (original as unknown as Record<symbol, Callback | undefined>)[CUSTOM];
  if (custom !== undefined) return custom;
  return function (this: unknown, ...args: unknown[]) {
    return new Promise((resolve, reject) => {
      original.call(this, ...args, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value)));
    });
  };
}
promisify.custom = CUSTOM;

const callbackify = (original: Callback) =>
  function (this: unknown, ...args: unknown[]): void {
    const callback = (args.pop() as Callback).bind(this);
    (original.apply(this, args) as Promise<unknown>).then(
      (value) => nextTick(callback, null, value),
      (error) => nextTick(callback, error),
    );
  };

const parseArgs = (config: Util.ParseArgsConfig = {}) =>
  hostModule<typeof Util>('util').parseArgs({ args: process.argv.slice(2), ...config });

const comparing =
  (compare: Callback) =>
  (a: unknown, b: unknown, ...rest: unknown[]): unknown => {
    const seen = new Map();
    return compare(inGuestRealm(a, seen), inGuestRealm(b, seen), ...rest);
  };

/** Always with positions in the source files. pino calls it whenever it exists. */
function getCallSites(count?: unknown): object[] {
  const { prepareStackTrace, stackTraceLimit } = Error;
  Error.stackTraceLimit = 200;
  Error.prepareStackTrace = (_, frames) => host.mapFrames(frames.map(String));
  const { stack = '' } = new Error();
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  return [...stack.matchAll(/at (?:(.*) \()?(.*):(\d+):(\d+)/g)]
    .slice(0, typeof count === 'number' ? count : 10)
    .map(([, functionName = '', file, line, column]) => ({
      functionName,
      scriptId: '0',
      scriptName: require('./path.ts').path.resolve(host.entry, '..', file),
      lineNumber: Number(line),
      column: Number(column),
      columnNumber: Number(column),
    }));
}

export const util = {
  ...Object.fromEntries(Object.keys(pick('util', 'getCallSite getCallSites')).map((name) => [name, getCallSites])),
  ...pick('util', 'format formatWithOptions inspect inherits types TextEncoder TextDecoder _extend'),
  ...pick('util', 'stripVTControlCharacters toUSVString getSystemErrorName isArray isBoolean isBuffer isDate isError'),
  ...pick('util', 'isFunction isNull isNullOrUndefined isNumber isObject isPrimitive isRegExp isString isUndefined'),
  ...pick('util', 'isSymbol getSystemErrorMap MIMEType MIMEParams parseEnv'),
  promisify,
  callbackify,
  parseArgs,
  isDeepStrictEqual: comparing(hostModule<typeof Util>('util').isDeepStrictEqual),
  deprecate: (original: Callback) => original,
  debuglog: () => Object.assign(() => {}, { enabled: false }),
  styleText: (_: unknown, text: string) => text,
};

export function createAssert(name: 'assert' | 'assert/strict'): object {
  const real = hostModule<typeof Assert>(name);
  const awaiting =
    (check: Callback) =>
    async (work: unknown, ...expected: unknown[]): Promise<void> => {
      const outcome = await Promise.resolve(typeof work === 'function' ? work() : work).then(
        () => () => {},
        (error) => () => {
          throw error;
        },
      );
      check(outcome, ...expected);
    };
  // Without a message, Node would read the caller's source file.
  const ok = (value: unknown, message: string | Error = 'The expression evaluated to a falsy value'): void => {
    if (!value) (real.ok as Callback)(value, message);
  };
  const own = { ok, rejects: awaiting(real.throws), doesNotReject: awaiting(real.doesNotThrow) };
  Object.assign(ok, real, own);
  for (const deep of ['deepEqual', 'notDeepEqual', 'deepStrictEqual', 'notDeepStrictEqual'] as const)
    Object.assign(ok, { [deep]: comparing(real[deep]) });
  return Object.defineProperty(ok, 'strict', { get: () => createAssert('assert/strict') });
}
