/**
 * A new context costs milliseconds and starts without compiled code, and a search needs about ten for each run. So a context serves one
 * process after the other, for as long as none changes a global, a prototype or a module of Node. Each process evaluates the user's
 * modules anew.
 */

import { runInContext } from 'node:vm';
import { getOrCreate } from '../../core/get-or-create.ts';
import type { ProgramCode } from '../bundle/program-code.ts';
import { NodeRealm } from '../node-realm.ts';
import type { SystemCalls } from '../system-calls.ts';

interface SeenObject {
  readonly object: Record<PropertyKey, unknown>;
  readonly keys: readonly PropertyKey[];
  readonly descriptors: readonly PropertyDescriptor[];
}

/** By program and host name. */
const idleRealms = new WeakMap<ProgramCode, Map<string, PooledRealm[]>>();

/** Objects of the host are common to all contexts anyway. A plain method has only its name and its length. */
const isWatched = (value: unknown): value is SeenObject['object'] =>
  Object(value) === value &&
  !(value instanceof Object) &&
  (typeof value !== 'function' || Reflect.ownKeys(value).length > 2);

/** All that can be reached from the roots. It calls no getter. */
function snapshotOf(roots: readonly unknown[]): SeenObject[] {
  const objects = new Set(roots.filter(isWatched));
  const seen: SeenObject[] = [];
  for (const object of objects) {
    const keys = Reflect.ownKeys(object);
    const descriptors = keys.map((key) => Object.getOwnPropertyDescriptor(object, key) as PropertyDescriptor);
    seen.push({ object, keys, descriptors });
    for (const next of [Object.getPrototypeOf(object), ...descriptors.map(({ value }) => value)])
      if (isWatched(next)) objects.add(next);
  }
  return seen;
}

function isUnchanged({ object, keys, descriptors }: SeenObject): boolean {
  if (Reflect.ownKeys(object).length !== keys.length) return false;
  for (let i = 0; i < keys.length; i++) {
    const now = Object.getOwnPropertyDescriptor(object, keys[i]);
    if (now === undefined || now.get !== descriptors[i].get || !Object.is(now.value, descriptors[i].value))
      return false;
  }
  return true;
}

export class PooledRealm extends NodeRealm {
  private pool: PooledRealm[] = [];
  private readonly roots: unknown[] = [runInContext('globalThis', this.context)];
  /** Undefined if the context cannot be used again. */
  private snapshot: readonly SeenObject[] | undefined;

  static open(code: ProgramCode, calls: SystemCalls, outOfSteps: () => never): PooledRealm {
    if (!idleRealms.has(code)) idleRealms.set(code, new Map());
    const pool = getOrCreate(idleRealms.get(code) as Map<string, PooledRealm[]>, calls.hostname, () => []);
    const used = pool.pop();
    if (used !== undefined) {
      Object.assign(used.calls, calls);
      used.outOfSteps = outOfSteps;
      used.control.reset();
      return used;
    }
    const realm = new PooledRealm(code, calls, outOfSteps);
    realm.pool = pool;
    // The hooks of AsyncLocalStorage belong to one process.
    if (!code.mayFollowPromises) realm.snapshot = snapshotOf(realm.roots);
    calls.loading = (load) => realm.loading(load);
    return realm;
  }

  /** Its process must be between events, and must get no further one. */
  release(): void {
    if (this.snapshot?.every(isUnchanged)) this.pool.push(this);
  }

  /** What the runtime loads is no change by the user's code, and is watched from now on. */
  private loading<Loaded>(load: () => Loaded): Loaded {
    const wasUnchanged = this.snapshot?.every(isUnchanged);
    this.snapshot = undefined;
    const loaded = load();
    this.roots.push(loaded);
    if (wasUnchanged) this.snapshot = snapshotOf(this.roots);
    return loaded;
  }
}
