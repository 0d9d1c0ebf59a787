/** The callers of a pool mostly know the same backends, so they share what is computed from that list alone. */
import type { Backend } from '../balancer.ts';

/** Callers learn of changes at different times, so a few lists of each pool are in use at once. */
const KEPT = 16;

type BuildTable<Table> = (backends: readonly Backend[], size: number, salt?: number) => Table;

interface Built<Table> {
  readonly backends: readonly Backend[];
  readonly size: number;
  readonly salt: number;
  readonly table: Table;
}

const areAlike = (a: readonly Backend[], b: readonly Backend[]): boolean =>
  a.length === b.length && a.every(({ name, weight }, i) => name === b[i].name && weight === b[i].weight);

/** `build` may read only the names and weights. Callers must not change its tables. */
export function sharedTables<Table>(build: BuildTable<Table>): BuildTable<Table> {
  /** The last one used is first. */
  const kept: Built<Table>[] = [];
  return (backends, size, salt = 0) => {
    const at = kept.findIndex((each) => each.size === size && each.salt === salt && areAlike(each.backends, backends));
    const [built] =
      at >= 0
        ? kept.splice(at, 1)
        : [{ table: build(backends, size, salt), backends: backends.map((each) => ({ ...each })), size, salt }];
    if (kept.unshift(built) > KEPT) kept.pop();
    return built.table;
  };
}
