/** `structuredClone`. Node's own would return objects of the host's classes, for which `instanceof` fails in the guest. */
import { DOMException } from './abort.ts';
import { host } from './host.ts';

export const structuredClone = (value: unknown): unknown => clone(value, new Map());

function clone(value: unknown, seen: Map<unknown, unknown>): unknown {
  if (typeof value === 'function' || typeof value === 'symbol')
    throw new DOMException(`${String(value)} could not be cloned.`, 'DataCloneError');
  if (typeof value !== 'object' || value === null) return value;
  if (seen.has(value)) return seen.get(value);
  const leaf = cloneLeaf(value);
  const copy = leaf ?? (value instanceof Map ? new Map() : value instanceof Set ? new Set() : emptyLike(value));
  seen.set(value, copy);
  if (leaf !== undefined) return leaf;
  if (copy instanceof Map) for (const [k, v] of value as typeof copy) copy.set(clone(k, seen), clone(v, seen));
  else if (copy instanceof Set) for (const each of value as typeof copy) copy.add(clone(each, seen));
  else for (const [key, each] of Object.entries(value)) (copy as Record<string, unknown>)[key] = clone(each, seen);
  return copy;
}

const emptyLike = (value: object): object => (Array.isArray(value) ? new Array(value.length) : {});

function cloneLeaf(value: object): object | undefined {
  if (value instanceof Date) return new Date(value.getTime());
  if (value instanceof RegExp) return new RegExp(value);
  if (value instanceof ArrayBuffer) return value.slice(0);
  if (value instanceof DataView)
    return new DataView(value.buffer.slice(value.byteOffset, value.byteOffset + value.byteLength));
  if (ArrayBuffer.isView(value))
    return new (host.shared[(value as Uint8Array)[Symbol.toStringTag]] as typeof Uint8Array)(value as Uint8Array);
  if (!(value instanceof Error)) return undefined;
  const Type = value.name in host.errors ? (globalThis as unknown as typeof host.errors)[value.name] : Error;
  return Object.assign(new Type(value.message), { stack: value.stack });
}
