/** Bounds the history of an editor. A version's worth is the text that only it has, so many small changes cannot push out real work. */
import { changeBetween } from '../text-change.ts';
import { type DraftVersion, isRemovable } from './version-store.ts';

/** With texts of 2 kB, 50 editors with full histories fit into the 5 MB that browsers allow. */
export const EARLIER_VERSIONS_MAX = 50;

/** The characters of `before` that a change to `after` overwrites or deletes. */
export function charactersLost(before: string, after: string): number {
  const [from, to] = changeBetween(before, after);
  return to - from;
}

/** The version to remove, if there are too many. `versions`: the newest first. The current text of an original is never spare. */
export function spareVersion(versions: readonly DraftVersion[]): DraftVersion | undefined {
  const earlier = versions.filter(
    (version) => isRemovable(version) && version !== versions.find(({ of }) => of === version.of),
  );
  if (earlier.length <= EARLIER_VERSIONS_MAX) return undefined;
  const worths = earlier.map((version) => {
    const others = versions.filter((other) => other !== version);
    return Math.min(...others.map(({ text = '' }) => charactersLost(version.text ?? '', text)));
  });
  return earlier[worths.lastIndexOf(Math.min(...worths))];
}
