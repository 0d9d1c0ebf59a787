/**
 * The items of a function's list are new objects in each call, so that a kept one is a snapshot. A search for an item among those of
 * another call would silently find nothing, so the lists and collections of a file refuse it. `===` cannot be watched.
 */

/** The number of the call that an item was made for. */
export const CALL = Symbol('call');

const callOf = (value: unknown): number | undefined =>
  typeof value === 'object' && value !== null ? Reflect.get(value, CALL) : undefined;

function requireSameCall(call: number | undefined, other: number | undefined): void {
  if (call !== undefined && other !== undefined && call !== other)
    throw new TypeError(
      'servers and entries are new objects in each call, so one of an earlier call is never found again: remember its name or its key instead',
    );
}

type Method = (this: never, ...given: unknown[]) => unknown;

/** For the prototype of a function's list. */
export const LIST_SEARCHES: PropertyDescriptorMap = Object.fromEntries(
  (['indexOf', 'lastIndexOf', 'includes'] as const).map((name) => {
    function value(this: unknown[], ...given: unknown[]): unknown {
      requireSameCall(callOf(given[0]), callOf(this[0]));
      return Reflect.apply(Array.prototype[name], this, given);
    }
    return [name, { value: Object.freeze(value) }];
  }),
);

/** By collection: the call of the last item that became one of its keys. */
const lastAdded = new WeakMap<object, number>();

function watchedCollection(Base: new () => object): object {
  const Watched = class extends Base {};
  for (const name of ['get', 'has', 'set', 'add']) {
    const method: Method | undefined = Reflect.get(Base.prototype, name);
    if (method === undefined) continue;
    const isAdding = name === 'set' || name === 'add';
    function value(this: { size?: number }, key: unknown, entry: unknown): unknown {
      const call = callOf(key);
      if (call !== undefined && isAdding) lastAdded.set(this, call);
      else if (call !== undefined && this.size !== 0) requireSameCall(call, lastAdded.get(this));
      return Reflect.apply(method as Method, this, [key, entry]);
    }
    Object.defineProperty(Watched.prototype, name, { value: Object.freeze(value) });
  }
  Object.freeze(Watched.prototype);
  const isInstance = Object.freeze((value: unknown) => value instanceof Base);
  return Object.freeze(
    Object.defineProperties(Watched, { name: { value: Base.name }, [Symbol.hasInstance]: { value: isInstance } }),
  );
}

/** What a file gets under these names. */
export const COLLECTIONS: Readonly<Record<string, object>> = Object.fromEntries(
  [Map, Set, WeakMap, WeakSet].map((Base) => [Base.name, watchedCollection(Base)]),
);
