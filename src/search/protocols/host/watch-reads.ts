/** Read-only proxies that report which fields are read from data, also through lists, maps, sets and the methods of classes. */

export type FieldPath = readonly string[];

/** Stands for any member of a collection, and for any key that was computed. */
export const ANY = '[]';
/** The language and libraries look for these on any object. */
const PROTOCOL_KEYS = ['then', 'toJSON'];
/** A key that ends in a digit is taken for an id. */
const FIELD_NAME = /^(?:[a-z_$][\w$]*)?[a-z]$/i;

export const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

const isCollection = (value: unknown): value is Map<unknown, unknown> | Set<unknown> =>
  value instanceof Map || value instanceof Set;

export function hasPath(value: unknown, path: FieldPath, at = 0): boolean {
  if (at === path.length) return true;
  if (!isObject(value)) return false;
  if (path[at] !== ANY) return path[at] in value && hasPath(value[path[at]], path, at + 1);
  return (isCollection(value) ? [...value.values()] : Object.values(value)).some((each) => hasPath(each, path, at + 1));
}

type OnRead = (path: FieldPath, isPresent: boolean) => void;

/** The returned function gives the proxy of the value at a path. An object has one proxy, so identities hold. */
export function createWatcher(onRead: OnRead): (value: unknown, path: FieldPath) => unknown {
  const proxies = new Map<object, unknown>();
  /** The texts that were read from the data. As keys, they are no names of fields. */
  const texts = new Set<unknown>();

  /** The members of a collection are not read through its proxy, and a proxy must return the very fields of a frozen object. */
  function targetOf(value: object, path: FieldPath): object {
    const member = (each: unknown): unknown => proxyOf(each, [...path, ANY]);
    if (value instanceof Map) return new Map([...value].map(([key, each]) => [key, member(each)]));
    if (value instanceof Set) return new Set([...value].map(member));
    if (!Object.isFrozen(value)) return value;
    return Array.isArray(value) ? [...value] : Object.assign(Object.create(Object.getPrototypeOf(value)), value);
  }

  function get(target: object, key: string | symbol, path: FieldPath, proxy: object): unknown {
    const value: unknown = Reflect.get(target, key);
    if (typeof value === 'function' && (Array.isArray(target) || key === 'constructor')) return value;
    if (typeof key === 'symbol' && typeof value !== 'function') return value;
    const isField = typeof key === 'string' && FIELD_NAME.test(key) && !texts.has(key) && !PROTOCOL_KEYS.includes(key);
    const own = [...path, isField ? key : ANY];
    onRead(own, key in target);
    if (typeof value !== 'function') return proxyOf(value, own);
    return (...given: unknown[]): unknown => {
      try {
        return value.apply(proxy, given);
      } catch {
        // Built-in classes and private fields refuse a proxy as their receiver.
        return value.apply(target, given);
      }
    };
  }

  function proxyOf(value: unknown, path: FieldPath): unknown {
    if (typeof value === 'string') texts.add(value);
    if (!isObject(value)) return value;
    if (proxies.has(value)) return proxies.get(value);
    // A collection may contain itself.
    proxies.set(value, value);
    const proxy = new Proxy(targetOf(value, path), {
      get: (target, key, receiver) => get(target, key, path, receiver),
      ownKeys(target) {
        for (const key of Object.keys(target)) texts.add(key);
        return Reflect.ownKeys(target);
      },
      set: () => false,
      deleteProperty: () => false,
    });
    proxies.set(value, proxy);
    return proxy;
  }

  return proxyOf;
}
