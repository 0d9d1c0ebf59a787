/** Shared functions, such as `URLSearchParams.getAll`, return the host's arrays and objects. A program must not be able to tell. */
import { host } from './host.ts';

const HostObject = host.constructor as ObjectConstructor;

/** A deep copy in which the host's arrays and plain objects have the guest's prototypes. For comparisons. */
export function inGuestRealm(value: unknown, seen = new Map<unknown, unknown>()): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (seen.has(value)) return seen.get(value);
  const copy = emptyLike(value);
  if (copy === undefined) return value;
  seen.set(value, copy);
  const inner = (each: unknown): unknown => inGuestRealm(each, seen);
  if (copy instanceof Map) for (const [key, each] of value as typeof copy) copy.set(inner(key), inner(each));
  if (copy instanceof Set) for (const each of value as typeof copy) copy.add(inner(each));
  for (const key of Reflect.ownKeys(value)) {
    if (Object.prototype.propertyIsEnumerable.call(value, key))
      Object.defineProperty(copy, key, { value: inner(Reflect.get(value, key)), enumerable: true, writable: true });
  }
  return copy;
}

/** Undefined if the value may have hidden state. */
function emptyLike(value: object): object | undefined {
  const prototype = Object.getPrototypeOf(value);
  if (prototype === Map.prototype) return new Map();
  if (prototype === Set.prototype) return new Set();
  if (Array.isArray(value)) return Array.isArray(prototype) ? new Array(value.length) : undefined;
  if (Object.prototype.toString.call(value) !== '[object Object]') return undefined;
  return Object.create(prototype === HostObject.prototype ? Object.prototype : prototype);
}

export function shareInstanceOf(): void {
  const isInstance = Function.prototype[Symbol.hasInstance];
  for (const [own, theirs] of [
    [Object, HostObject],
    [Array, HostObject.keys({}).constructor],
  ]) {
    Object.defineProperty(own, Symbol.hasInstance, {
      configurable: true,
      value(this: unknown, value: unknown): boolean {
        return isInstance.call(this, value) || (this === own && isInstance.call(theirs, value));
      },
    });
  }
}
