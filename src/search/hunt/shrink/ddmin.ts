/**
 * Delta debugging: a sublist of `items` that still fails and from which no single item can be left out.
 * Zeller & Hildebrandt, Simplifying and Isolating Failure-Inducing Input (IEEE TSE 28(2), 2002), Figure 4; subsets alone
 * are tried only in halves, where they are worth it: what remains of a failure is seldom within one small chunk. After a
 * chunk was left out the next one is tried, not the first again, which would take n² attempts where many can go.
 *
 * `fails` is never asked about `items` itself. It may answer false for lack of budget: the result still fails.
 */
export function ddmin<T>(items: readonly T[], fails: (subset: readonly T[]) => boolean): readonly T[] {
  if (items.length === 0) return items;
  if (fails([])) return [];
  let current = items;
  let parts = 2;
  let next = 0;
  while (current.length > 1) {
    const chunks = split(current, parts);
    const alone = parts === 2 ? chunks.find((chunk) => fails(chunk)) : undefined;
    if (alone !== undefined) {
      current = alone;
      continue;
    }
    const gone = chunks.length === 2 ? undefined : from(next, chunks).find((chunk) => fails(without(chunk, chunks)));
    if (gone !== undefined) {
      current = without(gone, chunks);
      parts = Math.max(parts - 1, 2);
      next = chunks.indexOf(gone) % parts;
    } else if (parts < current.length) {
      parts = Math.min(2 * parts, current.length);
      next = 0;
    } else break;
  }
  return current;
}

/** Into `parts` runs of nearly equal length. */
function split<T>(items: readonly T[], parts: number): (readonly T[])[] {
  const cut = (part: number): number => Math.floor((part * items.length) / parts);
  return Array.from({ length: parts }, (_, part) => items.slice(cut(part), cut(part + 1)));
}

/** All of them, beginning with `place`. */
const from = <T>(place: number, list: readonly T[]): readonly T[] => [...list.slice(place), ...list.slice(0, place)];

const without = <T>(gone: readonly T[], chunks: readonly (readonly T[])[]): readonly T[] =>
  chunks.filter((chunk) => chunk !== gone).flat();
