/** Stand-ins for the parts of Node that are not simulated. Using one ends the process with a message that names it. */
import { refuse } from './event-loop.ts';
import { host } from './host.ts';

type Members = Record<string, unknown>;

/** Not an arrow function: programs also call it with `new`, and extend it. */
export function refusing(what: string, importer?: string): () => never {
  function refused(): never {
    return refuse(what, importer);
  }
  return refused;
}

/** A member that is not a function is refused when it is read. A program may replace it. */
export function refuseValue(target: object, key: string, what: string): void {
  Object.defineProperty(target, key, {
    configurable: true,
    get: refusing(what),
    set(value) {
      Object.defineProperty(this, key, { value, writable: true, enumerable: true, configurable: true });
    },
  });
}

/** Gives `own` every public member of `real` that it lacks: constants as they are, and all others as refusals. */
export function withRefusals<Own extends object>(own: Own, real: object, owner: string): Own {
  host.forEachMissing(own, real, (key, kind) => {
    if (kind === 'value') refuseValue(own, key, `${key} of ${owner}`);
    else (own as Members)[key] = kind === 'constant' ? (real as Members)[key] : refusing(`${key} of ${owner}`);
  });
  return own;
}

/** The same for the static members and the methods of classes, which have the same names in `real`. List subclasses first. */
export function completeClasses(classes: Readonly<Record<string, { prototype: object }>>, real: object): void {
  for (const [name, type] of Object.entries(classes)) {
    const realType = (real as typeof classes)[name];
    if (realType === undefined) continue;
    withRefusals(type, realType, name);
    host.forEachMissing(type.prototype, realType.prototype, (key, kind) => {
      // Not enumerable, like the methods of a class.
      if (kind !== 'function') refuseValue(type.prototype, key, `${key} of ${name}`);
      else {
        const value = refusing(`${key} of ${name}`);
        Object.defineProperty(type.prototype, key, { value, writable: true, configurable: true });
      }
    });
  }
}
