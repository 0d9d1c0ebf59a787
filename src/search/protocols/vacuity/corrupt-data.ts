/**
 * Damages a copy of what a check sees, as a bug might. Texts come only from the same place in other data, so a check that looks for a
 * text which never occurs stays silent.
 */

import { getOrCreate } from '../../../core/get-or-create.ts';
import { type RandomStream, randomInteger } from '../../../core/random/random-stream.ts';
import { isObject } from '../host/watch-reads.ts';
import { copyOf, withoutNumbers } from '../plain-data.ts';
import { oneOf } from '../search/listed-faults.ts';

/** A value within the data. Values with the same `path` play the same part, as the terms of all nodes do. */
export interface DataSlot {
  readonly path: string;
  readonly value: unknown;
  set(value: unknown): void;
}

/** So many values are remembered for each path. */
const SEEN_MAX = 40;
/** Beyond most limits that a property may set on a number, and on the length of a list. */
const LARGE = { number: 1_000_000, length: 200 };

/** All values within `data`, at any depth. The empty path is that of a list of arguments, which play different parts. */
export function slotsOf(data: unknown, path: string): DataSlot[] {
  if (!isObject(data) || data instanceof Set || ArrayBuffer.isView(data)) return [];
  const own: DataSlot[] =
    data instanceof Map
      ? [...data].map(([key, value]) => ({ path: `${path}.`, value, set: (other) => data.set(key, other) }))
      : Object.entries(data).map(([key, value]) => ({
          path: `${path}.${path === '' ? key : withoutNumbers(key)}`,
          value,
          set: (other) => Reflect.set(data, key, other),
        }));
  return own.flatMap((slot) => [slot, ...slotsOf(slot.value, slot.path)]);
}

export class DataCorrupter {
  private readonly seen = new Map<string, unknown[]>();
  /** A check may use them as keys. */
  private readonly texts: string[] = [];
  private readonly random: RandomStream;
  private readonly invents: boolean;

  /** `invents`: it also makes up values. Otherwise it only moves those that it has seen. */
  constructor(random: RandomStream, invents: boolean) {
    this.random = random;
    this.invents = invents;
  }

  learn(slots: readonly DataSlot[]): void {
    for (const { path, value } of slots) {
      const values = getOrCreate(this.seen, path, (): unknown[] => []);
      if (values.includes(value)) continue;
      if (typeof value === 'string' && this.texts.length < SEEN_MAX) this.texts.push(value);
      values[values.length < SEEN_MAX ? values.length : randomInteger(this.random, SEEN_MAX)] = value;
    }
  }

  /** Changes a few values while `judge` runs. `groups`: the slots by path, so that a long log does not hide a single term. */
  corrupt(groups: readonly (readonly DataSlot[])[], judge: () => boolean): boolean {
    const { random } = this;
    const changes = Array.from({ length: oneOf(random, [1, 1, 2, 4]) }, () => {
      const group = oneOf(random, groups);
      const slot = oneOf(random, group);
      return { slots: oneOf(random, [[slot], [slot], group]), value: this.otherValue(slot) };
    });
    for (const { slots, value } of changes) for (const slot of slots) slot.set(copyOf(value));
    try {
      return judge();
    } catch {
      // A check that cannot read the damaged data has not objected to it.
      return false;
    } finally {
      for (const { slots } of changes) for (const slot of slots) slot.set(slot.value);
    }
  }

  private otherValue({ path, value }: DataSlot): unknown {
    const { random } = this;
    const seenAt = (place: string): unknown => copyOf(oneOf(random, this.seen.get(place) ?? [1]));
    if (!this.invents || random() < 0.5) return seenAt(path);
    if (typeof value === 'boolean') return !value;
    if (typeof value === 'string') return `${value}?`;
    if (typeof value === 'number')
      return oneOf(random, [value + 1, value - 1, value + 0.5, -1, 2 * value + LARGE.number]);
    if (typeof value === 'bigint') return oneOf(random, [value + 1n, -1n]);
    if (!isObject(value)) return oneOf(random, [1, 2]);
    const member = seenAt(`${path}.`);
    if (Array.isArray(value)) return this.otherList(value, () => member);
    if (value instanceof Set) return new Set(this.otherList([...value], (i) => i));
    if (value instanceof Map) return new Map(this.otherList([...value], (i) => [i, member]));
    // An object keeps its fields: even `a.term >= a.term` would object to a missing one.
    const keys = this.otherList([], (i) => this.texts[i] ?? String(i));
    return Object.assign(
      Object.create(Object.getPrototypeOf(value)),
      Object.fromEntries(keys.map((key) => [key, member])),
      value,
    );
  }

  private otherList<T>(list: readonly T[], memberAt: (index: number) => T): T[] {
    const longer = (count: number): T[] => [
      ...list,
      ...Array.from({ length: count }, (_, i) => memberAt(list.length + i)),
    ];
    return oneOf(this.random, [[], list.slice(1), list.toReversed(), longer(1), longer(LARGE.length)]);
  }
}
