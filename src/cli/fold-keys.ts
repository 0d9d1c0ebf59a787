/** Shortens a list of keys in which a large group, such as the policy of a call, occurs in several places. */
import type { FileKey } from '../scenario/json-schema.ts';

/** Smaller groups are easier to read again than to look up. */
const FOLDED_FROM = 20;

const parentOf = ({ path }: FileKey): string => path.slice(0, path.lastIndexOf('.') + 1);
const lineOf = ({ path, doc }: FileKey, prefix: string): string => `${path.slice(prefix.length)} ${doc}`;

/** The group stays at its shortest path. Each other place gets one line that refers to it. */
export function foldKeys(keys: readonly FileKey[]): readonly FileKey[] {
  const prefixes = [...new Set(keys.map(parentOf))]
    .filter((prefix) => prefix !== '')
    .sort((a, b) => a.length - b.length);
  let left = keys;
  const below = (prefix: string): FileKey[] => left.filter(({ path }) => path.startsWith(prefix));
  for (const [index, prefix] of prefixes.entries()) {
    for (const first of below(prefix).length < FOLDED_FROM ? [] : prefixes.slice(0, index)) {
      const known = new Set(keys.filter(({ path }) => path.startsWith(first)).map((key) => lineOf(key, first)));
      const repeated = below(prefix).filter((key) => known.has(lineOf(key, prefix)));
      if (repeated.length < FOLDED_FROM) continue;
      const names = new Set(repeated.map(({ path }) => path.slice(prefix.length).split('.')[0]));
      const doc = `${[...names].join(', ')}: as in ${first.slice(0, -1)}`;
      const reference = { path: `${prefix}…`, required: false, doc };
      left = left.flatMap((key) => (key === repeated[0] ? [reference] : repeated.includes(key) ? [] : [key]));
    }
  }
  return left;
}
