/** The guest's half of the event loop: next ticks, immediates, what keeps the process alive, and how it ends. */
import { type Callback, host } from './host.ts';

/** Unwinds the stack after the process has ended. */
const EXITED = Symbol('exited');

export interface LoopHooks {
  /** Returns whether a listener has handled the error. */
  uncaught(error: unknown, origin: 'uncaughtException' | 'unhandledRejection'): boolean;
}

/** The stores of `AsyncLocalStorage`. */
export type AsyncContext = ReadonlyMap<object, unknown> | undefined;

export const loop: { hooks: LoopHooks | undefined; hasEnded: boolean; references: number; context: AsyncContext } = {
  hooks: undefined,
  hasEnded: false,
  references: 0,
  context: undefined,
};

export function callIn(context: AsyncContext, callback: Callback, self: unknown, args: unknown[]): unknown {
  const outer = loop.context;
  loop.context = context;
  try {
    return callback.apply(self, args);
  } finally {
    loop.context = outer;
  }
}

/** For a callback that the event loop will call: it then runs in the present context. */
export function keepContext<Kept extends Callback>(callback: Kept): Kept {
  const { context } = loop;
  if (context === undefined) return callback;
  return function (this: unknown, ...args: unknown[]) {
    return callIn(context, callback, this, args);
  } as Kept;
}

/** Pairs of a callback and its arguments. */
let ticks: unknown[] = [];

export function nextTick(callback: Callback, ...args: unknown[]): void {
  requireFunction(callback);
  ticks.push(keepContext(callback), args);
}

export function runTicks(): boolean {
  if (ticks.length === 0) return false;
  while (ticks.length > 0 && !loop.hasEnded) {
    const due = ticks;
    ticks = [];
    for (let i = 0; i < due.length && !loop.hasEnded; i += 2) {
      try {
        (due[i] as Callback)(...(due[i + 1] as unknown[]));
      } catch (error) {
        uncaught(error, 'uncaughtException');
      }
      loop.context = undefined;
    }
  }
  return !loop.hasEnded;
}

export function run<A, B>(callback: (a: A, b: B) => void, a: A, b: B): void {
  try {
    callback(a, b);
  } catch (error) {
    uncaught(error, 'uncaughtException');
  }
  loop.context = undefined;
  if (ticks.length > 0) runTicks();
}

export function uncaught(error: unknown, origin: 'uncaughtException' | 'unhandledRejection'): void {
  if (loop.hasEnded) return;
  let fatal = error;
  try {
    if (loop.hooks?.uncaught(error, origin)) return;
  } catch (second) {
    fatal = second;
  }
  host.fail(origin === 'uncaughtException' ? 'uncaught-exception' : 'unhandled-rejection', fatal);
  loop.hasEnded = true;
}

export function exitNow(code: number): never {
  host.exit(code);
  loop.hasEnded = true;
  throw EXITED;
}

/** Ends the process, because a program that caught the error would go on differently than on the real Node. */
export function refuse(what: string, importer?: string): never {
  host.refuse(what, importer);
  loop.hasEnded = true;
  throw EXITED;
}

/** Keeps the process alive while it is both active and referenced, as a libuv handle does. */
export class Handle {
  #isActive = false;
  #isReferenced = true;

  setActive(isActive: boolean): void {
    if (this.#isReferenced) loop.references += Number(isActive) - Number(this.#isActive);
    this.#isActive = isActive;
  }

  ref(): this {
    if (this.#isActive && !this.#isReferenced) loop.references++;
    this.#isReferenced = true;
    return this;
  }

  unref(): this {
    if (this.#isActive && this.#isReferenced) loop.references--;
    this.#isReferenced = false;
    return this;
  }

  hasRef(): boolean {
    return this.#isReferenced;
  }
}

/** An assumption: the time that a short job spends in libuv's thread pool. It varies, so that concurrent jobs end in any order. */
const POOL_MICROS = { min: 20, max: 200 };

/** Calls back as an event of its own, like a job of the thread pool. */
export function inThreadPool(callback: () => void): void {
  const kept = keepContext(callback);
  loop.references++;
  host.setTimer(POOL_MICROS.min + Math.floor(host.random() * (POOL_MICROS.max - POOL_MICROS.min)), () => {
    loop.references--;
    kept();
  });
}

/** The callback form of a synchronous function. It does the work in the thread pool. */
export const withCallback =
  (work: Callback) =>
  (...args: unknown[]): void => {
    const callback = args.pop();
    requireFunction(callback);
    inThreadPool(() => {
      let result: unknown;
      try {
        result = work(...args);
      } catch (error) {
        return void callback(error);
      }
      callback(null, result);
    });
  };

export function requireFunction(callback: unknown): asserts callback is Callback {
  if (typeof callback === 'function') return;
  const error = new TypeError(`The "callback" argument must be of type function. Received ${typeof callback}`);
  throw Object.assign(error, { code: 'ERR_INVALID_ARG_TYPE' });
}
