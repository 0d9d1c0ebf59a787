/** What the real Node's modules and classes export. A guest refuses by name each member that it does not implement. */
import { createRequire } from 'node:module';
import { getOrCreate } from '../core/get-or-create.ts';
import type { NodeMember } from './system-calls.ts';

const require = createRequire(import.meta.url);
const modules = new Map<string, unknown>();
const known = new WeakMap<object, ReadonlyMap<string, NodeMember>>();

/** The public members of `real`, own and inherited. Reads no getter, because some of them load modules or print warnings. */
export const membersOf = (real: object): ReadonlyMap<string, NodeMember> =>
  known.get(real) ?? (known.set(real, readMembers(real)).get(real) as ReadonlyMap<string, NodeMember>);

/** The guest could do this itself, but its code is never warm. */
export function forEachMissing(own: object, real: object, visit: (key: string, kind: NodeMember) => void): void {
  for (const [key, kind] of membersOf(real)) if (!(key in own)) visit(key, kind);
}

export const hasGlobal = (name: string): boolean => name in globalThis;

/** Newer versions of Node load some members on first use, and abort if a guest's code is what uses them. These two load them here. */
export const realGlobal = (name: string): unknown => Reflect.get(globalThis, name);

export const builtin = (name: string): unknown =>
  getOrCreate(modules, name, () => {
    const module = require(name);
    membersOf(module);
    return module;
  });

function readMembers(real: object): Map<string, NodeMember> {
  const members = new Map<string, NodeMember>();
  const isRoot = (each: object | null): boolean => [null, Object.prototype, Function.prototype].includes(each);
  for (let each = real; !isRoot(each); each = Object.getPrototypeOf(each)) {
    for (const [key, descriptor] of Object.entries(Object.getOwnPropertyDescriptors(each)))
      if (!key.startsWith('_')) getOrCreate(members, key, () => kindOf(key, descriptor));
  }
  return members;
}

function kindOf(key: string, { value, get }: PropertyDescriptor): NodeMember {
  const isClassName = /^[A-Z].*[a-z]/.test(key);
  if (typeof value === 'function' || (get !== undefined && isClassName)) return 'function';
  if (get === undefined && /^(?:[A-Z][A-Z\d_]*|k[A-Z]\w*|constants|codes)$/.test(key)) return 'constant';
  return typeof value === 'symbol' ? 'constant' : 'value';
}
