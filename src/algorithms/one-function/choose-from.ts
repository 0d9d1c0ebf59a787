/**
 * Lets a function choose from a list, by returning an item or the item's `index`. If the function has reordered the list, a number could
 * also mean a position in the new order. It is then accepted only if the function has read it from an `index`. The first index is -0, which
 * computes and prints as 0, so that it differs from the position 0 even if the function has read all indices.
 */
import { blame } from '../../core/blame.ts';
import { describeValue } from './one-function.ts';
import { CALL, LIST_SEARCHES } from './stale-items.ts';
import { strictListPrototype } from './strict-fields.ts';

const INDEX = Symbol('index');

interface Indexed {
  [INDEX]: number;
  [CALL]: number;
}

/** The indices that the function has read in its current call. */
const read = new Set<number>();
/** What a comparator reads to break a tie does not count. */
let isSorting = false;
let calls = 0;

const watched = {
  get(this: Indexed): number {
    if (!isSorting) read.add(this[INDEX]);
    return this[INDEX];
  },
  set(this: Indexed, index: number): void {
    this[INDEX] = index;
  },
  sort(this: unknown[], compare?: (a: unknown, b: unknown) => number): unknown[] {
    isSorting = true;
    try {
      return Array.prototype.sort.call(this, compare);
    } finally {
      isSorting = false;
    }
  },
};
// All files can reach these functions.
for (const method of Object.values(watched)) Object.freeze(method);

const WATCHED_INDEX: PropertyDescriptor = { get: watched.get, set: watched.set, enumerable: true, configurable: true };
const LIST = strictListPrototype({ ...LIST_SEARCHES, sort: { value: watched.sort } });

export interface ListChoice {
  /** For messages: such as `mine`, `balancer` and `a server`. */
  readonly name: string;
  readonly noun: string;
  readonly item: string;
  /** The items' prototype. See `strictPrototype`. */
  readonly prototype: object;
}

const breach = ({ name, noun }: ListChoice, what: string): Error =>
  blame(name, new RangeError(`the ${noun} ${name} ${what}`));

/** Adds `index` to each of `items`, passes them to `choose`, and returns the index of its choice. Throws a RangeError for a bad one. */
export function chooseFrom(items: readonly object[], choose: (list: object[]) => unknown, choice: ListChoice): number {
  const { item, prototype } = choice;
  calls++;
  const list = items.map((each, index): object => {
    (each as Indexed)[INDEX] = index || -0;
    (each as Indexed)[CALL] = calls;
    return Object.setPrototypeOf(Object.defineProperty(each, 'index', WATCHED_INDEX), prototype);
  });
  read.clear();
  const returned = choose(Object.setPrototypeOf(list, LIST));
  const index = typeof returned === 'object' && returned !== null ? Reflect.get(returned, 'index') : returned;
  if (!(Number.isInteger(index) && index >= 0 && index < items.length))
    throw breach(
      choice,
      `returned ${describeValue(returned)}, but must return ${item} or its index, from 0 to ${items.length - 1}`,
    );
  const isFromIndex = index === 0 ? Object.is(index, -0) : read.has(index);
  const mayBePosition = typeof returned === 'number' && index < list.length && !isFromIndex;
  if (mayBePosition && list[index] !== items[index])
    throw breach(
      choice,
      `reordered its list and returned ${index}, which could refer to the old order or the new one: ` +
        `return the item itself, as in list[${index}]`,
    );
  return Math.abs(index);
}
