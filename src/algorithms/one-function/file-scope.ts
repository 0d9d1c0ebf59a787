/**
 * The globals of a one-function file. It shares `SHARED_GLOBALS`, has its own `Math`, `console` and `globalThis` in each evaluation, and
 * finds all others undefined. After `freezeBuiltIns`, no evaluation can therefore leave anything to another.
 */
import { inertConstructor, SHARED_GLOBALS } from './freeze-built-ins.ts';
import { COLLECTIONS } from './stale-items.ts';

export type FileScope = Readonly<Record<string, unknown>>;

/** Gets what the file passes to `console.log`. It calls `line` only if it has room for it. */
export type FileLog = (line: () => string) => void;

const CLOCKS = ['Date', 'performance'];
const TIMERS = ['setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask'];
/** A script that is made in Node may run in a browser. */
const OWN_GLOBALS = ['Math', 'console', 'globalThis', 'self', ...Object.keys(COLLECTIONS), ...CLOCKS, ...TIMERS];
/** They cannot be redeclared, or need not be. */
const CONSTANTS = ['undefined', 'NaN', 'Infinity', 'eval'];

/** The globals that a file takes from its scope. */
export function scopedGlobals(): string[] {
  const names = new Set(OWN_GLOBALS);
  for (let owner: object | null = globalThis; owner !== null; owner = Object.getPrototypeOf(owner))
    for (const name of Object.getOwnPropertyNames(owner)) names.add(name);
  return [...names].filter(
    (name) => /^[a-z_$][\w$]*$/i.test(name) && !SHARED_GLOBALS.includes(name) && !CONSTANTS.includes(name),
  );
}

const printed = (value: unknown): string =>
  typeof value === 'object' && value !== null ? JSON.stringify(value) : String(value);

/** A new scope for one evaluation. `random` becomes `Math.random`. */
export function fileScope(random: () => number, log: FileLog): FileScope {
  function refuseClock(): never {
    throw new Error('the real clock would give other results in every run: use the time that the function is given');
  }
  function refuseTimer(): never {
    throw new Error('a timer would fire after the run: the function must do its work before it returns');
  }
  const write = (...values: readonly unknown[]): void => log(() => values.map(printed).join(' '));
  const scope: Record<string, unknown> = {
    Math: Object.assign(copyOfMath(), { random }),
    Function: inertConstructor(Function.prototype),
    ...COLLECTIONS,
    console: { log: write, info: write, warn: write, error: write, debug: write, table: write },
  };
  for (const name of SHARED_GLOBALS) scope[name] = Reflect.get(globalThis, name);
  for (const name of CLOCKS) scope[name] = Object.assign(refuseClock, { now: refuseClock });
  for (const name of TIMERS) scope[name] = refuseTimer;
  return Object.assign(scope, { globalThis: scope });
}

const copyOfMath = (): object =>
  Object.fromEntries(Object.getOwnPropertyNames(Math).map((name) => [name, Reflect.get(Math, name)]));
