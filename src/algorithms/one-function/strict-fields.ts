/** In JavaScript a misspelt field is `undefined`, and a student's function then gives a wrong result without an error. */
import { nameHint } from '../../core/nearest-name.ts';

/** `JSON.stringify` and `await` look for these on every object. */
const PROBED = new Set(['toJSON', 'then']);

/**
 * A prototype for the arguments of a function. Reading a field that the object lacks throws a TypeError with the nearest name. A number
 * is no name, so a table by id may still lack an entry. `noun` begins the message: `a server`.
 */
export const strictPrototype = (noun: string): object =>
  new Proxy(Object.freeze({}), {
    get(target, key, object) {
      if (typeof key === 'symbol' || key in target || PROBED.has(key) || /^\d/.test(key))
        return Reflect.get(target, key, object);
      throw new TypeError(`${noun} has no field "${key}": ${nameHint(key, Object.keys(object), 'it has')}`);
    },
  });

/** What a position that is out of range, or was never set, becomes as a key. */
const POSITION = /^(-?\d|-?Infinity$|NaN$|undefined$|null$)/;

/** The same for a list, such as one that is asked for its `lenght`. It has the methods of arrays, and `own` before those. */
export const strictListPrototype = (own: PropertyDescriptorMap): object =>
  new Proxy(Object.freeze(Object.create(Array.prototype, own)), {
    get(target, key, list) {
      if (typeof key === 'symbol' || key in target || PROBED.has(key) || POSITION.test(key))
        return Reflect.get(target, key, list);
      throw new TypeError(`the list has no field "${key}": ${nameHint(key, ['length'], 'it has')}`);
    },
  });
