/**
 * Catches handlers and properties that use real time, real randomness or real timers. The globals are replaced only during synchronous
 * work, and the replacements refuse only the user's code. A reference that was taken earlier escapes; `recorded-node.ts` finds its effects.
 */
import { MISUSE } from '../messages.ts';
import { BadSystem } from '../system.ts';

type Callable = (...given: unknown[]) => unknown;
type Owner = Record<string, Callable>;

const ENVIRONMENT_CALLS: Readonly<Record<string, readonly string[]>> = {
  'env.random()': ['Math.random', 'crypto.getRandomValues', 'crypto.randomUUID'],
  'env.now()': ['Date.now', 'Date', 'performance.now', 'process.hrtime', 'process.uptime'],
  'env.setTimer()': ['setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask'],
};
/** Test runners read the clock when they capture output. */
const EXEMPT = ['log', 'info', 'warn', 'error', 'debug', 'dir', 'table', 'trace']
  .map((name) => `console.${name}`)
  .concat('process.stdout.write', 'process.stderr.write');

/** The user's code that is running, and its first forbidden call, which it may have caught. */
let running: string | undefined;
let refusal: BadSystem | undefined;
let isWatching = false;

function forbid(path: string, instead: string): ProxyHandler<Callable> {
  const check = (): void => {
    if (running === undefined) return;
    refusal ??= new BadSystem(MISUSE.realWorld(running, path, instead));
    throw refusal;
  };
  return {
    apply(target, self, given) {
      check();
      return Reflect.apply(target, self, given);
    },
    construct(target, given, subclass) {
      // `new Date(time)` reads no clock.
      if (given.length === 0) check();
      return Reflect.construct(target, given, subclass);
    },
  };
}

const UNWATCHED: ProxyHandler<Callable> = {
  apply: (target, self, given) => runUnwatched(() => Reflect.apply(target, self, given)),
};

const TRAPS = [
  ...Object.entries(ENVIRONMENT_CALLS).flatMap(([instead, paths]) =>
    paths.map((path) => [path, forbid(path, instead)] as const),
  ),
  ...EXEMPT.map((path) => [path, UNWATCHED] as const),
].map(([path, handler]) => {
  const owners = path.split('.');
  return { key: owners.pop() as string, owners, handler };
});

/** Replacing the globals takes microseconds, so a loop over many handlers does it once, with this function. */
export function watchingGlobals<T>(work: () => T): T {
  if (isWatching) return work();
  const replaced: [Owner, string, Callable][] = [];
  for (const { key, owners, handler } of TRAPS) {
    const owner = owners.reduce<Owner | undefined>(
      (object, name) => object && (Reflect.get(object, name) as never),
      globalThis as never,
    );
    const real = owner?.[key];
    if (owner && real && Reflect.set(owner, key, new Proxy(real, handler))) replaced.push([owner, key, real]);
  }
  isWatching = true;
  try {
    return work();
  } finally {
    isWatching = false;
    for (const [owner, key, real] of replaced) owner[key] = real;
  }
}

/** The promises that the running user code has created. */
let promises: Promise<unknown>[] = [];

/** A host that can watch the creation of promises calls this for each. It must not throw there, so `runUserCode` does. */
export function notePromise(promise: Promise<unknown>): void {
  if (running !== undefined) promises.push(promise);
}

/** The same for other work that is left for later, however the user's code has got the function. */
export function noteDeferredWork(call: string): void {
  if (running !== undefined) refusal ??= new BadSystem(MISUSE.realWorld(running, call, 'env.setTimer()'));
}

/** A promise that the code returns is left to the caller, which has a more exact message. */
function refusePromises(who: string, result: unknown): void {
  const created = promises;
  promises = [];
  // A rejection would end the process before the message is read.
  runUnwatched(() => {
    for (const promise of created) promise.catch(() => {});
  });
  if (!(result instanceof Promise)) throw new BadSystem(MISUSE.promisedWork(who));
}

function runAs<T>(who: string | undefined, code: () => T): T {
  const outer = running;
  running = who;
  try {
    return code();
  } finally {
    running = outer;
  }
}

export const runUnwatched = <T>(code: () => T): T => runAs(undefined, code);

/** `who` names the node or the property. Throws BadSystem, or what the code throws. */
export function runUserCode<T>(who: string, code: () => T): T {
  if (!isWatching) return watchingGlobals(() => runUserCode(who, code));
  if (running === undefined) {
    refusal = undefined;
    if (promises.length > 0) promises = [];
  }
  const result = runAs(who, code);
  if (refusal !== undefined) throw refusal;
  if (promises.length > 0) refusePromises(who, result);
  return result;
}
