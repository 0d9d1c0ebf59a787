/**
 * Adds entries to a registry: a map from names to the algorithms or faults of one kind. A plug-in may not have been
 * type-checked, so missing members are reported here and not in the middle of a run.
 */
import { parameterFault } from './parameter-fault.ts';
import type { Parameters } from './parameters.ts';

export interface Registered {
  readonly name: string;
  readonly options?: Parameters;
  /** Faults declare their options under this name. */
  readonly parameters?: Parameters;
}

export interface RegisteredKind {
  /** The name of the kind in messages, with its article: `a balancing algorithm`. */
  readonly called: string;
  /** The required members: a function as its call, `create(options)`, and any other member as its name. */
  readonly needs: readonly string[];
  /** Its entries can record the `metrics` that they declare. Absent: a declaration is refused. */
  readonly hasMetrics?: boolean;
}

const added = new Set<string>();

/** The names that plug-ins and tests have registered, in any registry. */
export const addedNames: ReadonlySet<string> = added;

/** To be called once the built-in kinds of services have registered themselves. */
export const endBuiltInRegistration = (): void => added.clear();

/** Throws a TypeError that says what is missing, or an Error if the name is taken. */
export function addToRegistry<T extends Registered>(registry: Map<string, T>, entry: T, kind: RegisteredKind): void {
  checkMembers(entry, kind);
  const { name } = entry;
  if (registry.has(name))
    throw new Error(`${kind.called} named "${name}" is registered already: it needs another name`);
  registry.set(name, entry);
  added.add(name);
}

/** Throws a TypeError that says what is missing. */
export function checkMembers(entry: Registered, { called, needs, hasMetrics }: RegisteredKind): void {
  if (typeof entry !== 'object' || entry === null) throw new TypeError(`${called} is an object, not ${entry}`);
  const { name, options, parameters } = entry;
  if (typeof name !== 'string' || name === '')
    throw new TypeError(`${called} needs a name: a string that scenarios use to refer to it`);
  const known = `${called.replace(/^an? /, 'the ')} "${name}"`;
  for (const need of needs) {
    const [member] = need.split('(');
    const value = (entry as unknown as Readonly<Record<string, unknown>>)[member];
    const is = need === member ? typeof value === 'object' && value !== null : typeof value === 'function';
    if (!is) throw new TypeError(`${known} has no ${need}`);
  }
  if (!hasMetrics && Object.keys((entry as { metrics?: object }).metrics ?? {}).length > 0)
    throw new TypeError(`${known} declares metrics, but ${called} cannot record any: remove \`metrics\``);
  for (const [option, parameter] of Object.entries(options ?? parameters ?? {})) {
    const fault = parameterFault(parameter);
    const member = options === undefined ? 'parameter' : 'option';
    if (fault !== undefined) throw new TypeError(`${known}: its ${member} ${option} ${fault}`);
  }
}

/**
 * Calls `act` with `entry` registered, replacing any entry of that name. The registry is restored when `act` returns,
 * so asynchronous work does not see `entry`.
 */
export function whileInRegistry<T extends Registered, R>(registry: Map<string, T>, entry: T, act: () => R): R {
  const { name } = entry;
  const before = registry.get(name);
  const wasAdded = added.has(name);
  registry.set(name, entry);
  added.add(name);
  try {
    return act();
  } finally {
    if (!wasAdded) added.delete(name);
    if (before === undefined) registry.delete(name);
    else registry.set(name, before);
  }
}
