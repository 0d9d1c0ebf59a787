/**
 * Finds misspelt fields: those that a property reads and no state ever has. Now and
 * then a property is also called with read-only proxies, which note what it reads. That call never decides a verdict.
 */
import { OCCURRENCES } from '../messages.ts';
import { PROPERTY_GROUPS } from '../properties.ts';
import type { SystemDefinition } from '../system.ts';
import type { UsageRecord } from './usage.ts';
import { ANY, createWatcher, type FieldPath, hasPath } from './watch-reads.ts';

type Property = (...given: unknown[]) => unknown;

/** The pause between two watched calls of a property, as a share of its calls so far. */
const PAUSE_SHARE = 0.05;
/** The names of the arguments in a message. That of the other groups is the view, whose fields need none. */
const ARGUMENTS: Readonly<Record<string, readonly string[]>> = {
  everyStep: ['before', 'after', 'node'],
  durable: ['sent', 'restarted'],
};

class WatchedProperty {
  /** By the text of its path: whether any state had a field that the property has read. */
  readonly fields = new Map<string, boolean>();
  lastArguments: unknown[] | undefined;
  readonly property: Property;
  private readonly missing = new Map<string, FieldPath>();
  private readonly argumentNames: readonly string[];
  private calls = 0;
  private nextWatched = 0;

  constructor(property: Property, argumentNames: readonly string[] = ['']) {
    this.property = property;
    this.argumentNames = argumentNames;
  }

  call(given: unknown[]): unknown {
    // The real call comes first, in case the property remembers what it has seen.
    const result = this.property(...given);
    if (typeof result !== 'boolean') return result;
    this.lastArguments = given;
    if (this.calls++ >= this.nextWatched) {
      this.nextWatched = this.calls + Math.floor(PAUSE_SHARE * this.calls);
      this.callWithProxies(given);
    }
    if (this.missing.size > 0) for (const [, path] of this.missing) if (hasPath(given, path)) this.note(path, true);
    return result;
  }

  private callWithProxies(given: readonly unknown[]): void {
    const proxyOf = createWatcher((path, isPresent) => {
      if (path.at(-1) !== ANY) this.note(path, isPresent);
    });
    try {
      this.property(...given.map((each, i) => proxyOf(each, [String(i)])));
    } catch {
      // What it would have read next is unknown.
    }
  }

  private note(path: FieldPath, isPresent: boolean): void {
    const text = this.textOf(path);
    const wasPresent = isPresent || this.fields.get(text) === true;
    this.fields.set(text, wasPresent);
    if (wasPresent) this.missing.delete(text);
    else this.missing.set(text, path);
  }

  /** As `nodes[].state.term`. A path begins with the number of an argument. */
  private textOf([argument, ...keys]: FieldPath): string {
    const fields = keys.map((key) => (key === ANY ? key : `.${key}`)).join('');
    return `${this.argumentNames[Number(argument)]}${fields}`.replace(/^\./, '');
  }
}

export class PropertyReads {
  /** The given system, with properties that are watched. */
  readonly system: SystemDefinition;
  private readonly watched = new Map<string, WatchedProperty>();

  constructor(system: SystemDefinition) {
    const groups = PROPERTY_GROUPS.map((group) => {
      const properties = Object.entries(system[group] ?? {}).map(([name, property]) => {
        const watched = new WatchedProperty(property as Property, ARGUMENTS[group]);
        this.watched.set(name, watched);
        return [name, (...given: unknown[]) => watched.call(given)];
      });
      return [group, Object.fromEntries(properties)];
    });
    this.system = { ...system, ...Object.fromEntries(groups) };
  }

  occurrences(): UsageRecord {
    const all: UsageRecord = {};
    for (const [name, { fields }] of this.watched) {
      for (const [field, wasPresent] of fields) all[OCCURRENCES.field(field, name)] = wasPresent;
    }
    return all;
  }

  /** Calls each property with its last arguments, and nothing else of the user's code. */
  callAgain(): void {
    for (const { property, lastArguments } of this.watched.values())
      try {
        if (lastArguments !== undefined) property(...lastArguments);
      } catch {
        // The search has its verdict already.
      }
  }
}
