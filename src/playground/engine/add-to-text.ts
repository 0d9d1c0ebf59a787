/**
 * Inserts into a YAML text and leaves the rest unchanged, including comments. Returns undefined if the place is
 * unclear.
 */
import { isMap, isSeq, type Pair, parseDocument, type YAMLMap, type YAMLSeq } from 'yaml';

type Collection = YAMLMap | YAMLSeq;
type Ranged = { readonly range?: readonly [number, number, number] | null } | null | undefined;

/** At the end of the list at `path`, which is made if it is not there. */
export function addItem(text: string, path: readonly string[], item: string): string | undefined {
  const list: unknown = parseDocument(text).getIn(path, true);
  if (isSeq(list)) return intoCollection(text, list, item, '- ');
  if (list !== undefined) return undefined;
  if (path.length === 1) return `${withEnd(text)}\n${path[0]}:\n  - ${item}\n`;
  return addPair(text, path.slice(0, -1), `${path[path.length - 1]}: [${item}]`);
}

/** At the end of the mapping at `path`, which is made if it is not there and belongs to the top. */
export function addPair(text: string, path: readonly string[], pair: string): string | undefined {
  const map: unknown = parseDocument(text).getIn(path, true);
  if (isMap(map)) return intoCollection(text, map, pair, '');
  return map === undefined && path.length === 1 ? `${withEnd(text)}\n${path[0]}:\n  ${pair}\n` : undefined;
}

/** Another value in place of the one that stands at `range`. */
export const replaceValue = (text: string, [from, to]: readonly number[], value: string): string =>
  text.slice(0, from) + value + text.slice(to);

/** The text with this `seed`, or unchanged if it has no place for one. */
export function withSeed(text: string, seed: number): string {
  const written = parseDocument(text).get('seed', true) as Ranged;
  return written?.range ? replaceValue(text, written.range, `${seed}`) : (addPair(text, [], `seed: ${seed}`) ?? text);
}

const withEnd = (text: string): string => (text.endsWith('\n') ? text : `${text}\n`);

function intoCollection(text: string, collection: Collection, entry: string, mark: string): string | undefined {
  const { range, items, flow } = collection;
  if (!range) return undefined;
  if (flow === true) {
    const close = range[1] - 1;
    const before = text.slice(0, close).trimEnd();
    const comma = items.length === 0 || before.endsWith(',') ? '' : ', ';
    return `${before}${comma}${entry}${text.slice(close)}`;
  }
  const end = endOf(items[items.length - 1] as Pair | Ranged);
  if (end === undefined) return undefined;
  // A block scalar ends where the next line begins.
  const newline = text.indexOf('\n', text[end - 1] === '\n' ? end - 1 : end);
  const place = newline < 0 ? text.length : newline + 1;
  const indent = text.slice(text.lastIndexOf('\n', range[0] - 1) + 1, range[0]);
  return `${withEnd(text.slice(0, place))}${indent}${mark}${entry}\n${text.slice(place)}`;
}

function endOf(last: Pair | Ranged): number | undefined {
  const node = last && 'key' in last ? ((last.value ?? last.key) as Ranged) : (last as Ranged);
  return node?.range?.[1];
}
