/**
 * Delta debugging where a failure needs luck as well: without something that does not matter it may still fail to show.
 * Each item has a probability of being needed, which rises with every attempt without it that shows no failure. Left out
 * next are those that promise most: few that are hardly needed, or many that are unlikely to be.
 *
 * Source: Wang, Shen, Chen, Xiong & Zhang, Probabilistic Delta Debugging (ESEC/FSE 2021), Algorithm 2, which takes a
 * failure to show whenever everything needed is there; here it does so with probability `REPRODUCTION_RATE`.
 */
interface Item<T> {
  readonly item: T;
  readonly needed: number;
}

/** Before anything is known. */
const NEEDED = 0.15;
/** Low enough for one that shows under a few seeds of a dozen; lower costs attempts for every item that is needed. */
const REPRODUCTION_RATE = 0.2;
/** Items that an attempt must be expected to leave out, to be worth it. */
const WORTH = 0.06;

/** A sublist that fails. `fails` is never asked about all items, and may answer otherwise when it is asked again. */
export function probabilisticDdmin<T>(items: readonly T[], fails: (subset: readonly T[]) => boolean): readonly T[] {
  let current = items.map((item): Item<T> => ({ item, needed: NEEDED }));
  for (;;) {
    const { left, unneeded } = mostPromising(current);
    if (REPRODUCTION_RATE * left.size * unneeded < WORTH) return current.map(({ item }) => item);
    const rest = current.filter((each) => !left.has(each));
    if (fails(rest.map(({ item }) => item))) current = rest;
    else {
      const raise = ({ item, needed }: Item<T>): Item<T> => ({
        item,
        needed: needed / (1 - REPRODUCTION_RATE * unneeded),
      });
      current = current.map((each) => (left.has(each) ? raise(each) : each));
    }
  }
}

/** What to leave out next, and how probable it is that none of it is needed. */
function mostPromising<T>(items: readonly Item<T>[]): { left: ReadonlySet<Item<T>>; unneeded: number } {
  const sorted = [...items].sort((a, b) => a.needed - b.needed);
  let [size, best, unneeded] = [0, 0, 1];
  for (let count = 1, none = 1; count <= sorted.length; count++) {
    none *= 1 - sorted[count - 1].needed;
    if (count * none <= best) continue;
    [size, best, unneeded] = [count, count * none, none];
  }
  return { left: new Set(sorted.slice(0, size)), unneeded };
}
