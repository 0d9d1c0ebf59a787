/**
 * Compares what a user wrote with the names of the language. A key or value declares its usual words (`knownAs`): what other kinds of
 * services, other tools and plain English call it. They lead to a hint, and are never accepted.
 */

import { nearestName } from '../../core/nearest-name.ts';
import type { MapEntry } from '../yaml/tree.ts';

/** Other tools put the unit into the key, as in `periodSeconds`. */
const UNIT_WORDS: ReadonlyMap<string, string> = new Map([
  ['second', 's'],
  ['sec', 's'],
  ['ms', 'ms'],
  ['milli', 'ms'],
  ['millisecond', 'ms'],
  ['minute', 'min'],
  ['percent', '%'],
  ['percentage', '%'],
]);

const singular = (word: string): string => word.replace(/ies$/, 'y').replace(/(?<=\w[^s])s$/, '');

const split = (name: string): string[] =>
  name
    .replace(/([a-z\d])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .split(/[\s_.-]+/)
    .map(singular);

/** The unit in which a name ends: `s` for `periodSeconds`. */
export const unitOf = (name: string): string | undefined => UNIT_WORDS.get(split(name).slice(1).at(-1) ?? '');

/** The words of a name in camelCase, snake_case or kebab-case: in the singular, and without a unit at the end. */
export const wordsOf = (name: string): string[] => split(name).slice(0, unitOf(name) === undefined ? undefined : -1);

/** The same for all spellings of a name. */
export const stemOf = (name: string): string => wordsOf(name).join('');

/** Like `stemOf`, but a plural stays one. */
export const lettersOf = (name: string): string => name.toLowerCase().replace(/[\s_.-]/g, '');

/** `knownAs`: usual words, separated by spaces. */
export const stemsOf = (knownAs: string | undefined): string[] => knownAs?.split(' ').map(stemOf) ?? [];

export interface KnownName {
  readonly name: string;
  readonly knownAs?: string;
}

/** The name of which `written` is another spelling or a usual word. */
export function nameKnownAs(written: string, known: readonly KnownName[]): string | undefined {
  const stem = stemOf(written);
  const found =
    known.find(({ name }) => stemOf(name) === stem) ?? known.find(({ knownAs }) => stemsOf(knownAs).includes(stem));
  return found?.name;
}

/** Only the end of a longer name is searched. */
const WORDS_MAX = 6;

/** Runs of the words of a name, the longest first, and among equals the last: `timeout` is the noun in `requestTimeout`. */
export function partsOf(name: string): string[][] {
  const words = wordsOf(name).slice(-WORDS_MAX);
  const runs = (length: number): string[][] =>
    words.slice(length - 1).map((_, start) => words.slice(start, start + length));
  return words.slice(1).flatMap((_, dropped) => runs(words.length - 1 - dropped).reverse());
}

/** Like `nameKnownAs`. It also finds a misspelt name, and one that a part of `written` stands for. */
export function nameMeant(written: string, known: readonly KnownName[]): string | undefined {
  const names = known.map(({ name }) => name);
  const [byPart] = partsOf(written).flatMap((part) => nameKnownAs(part.join('-'), known) ?? []);
  return nameKnownAs(written, known) ?? nearestName(written, names) ?? byPart;
}

/** Other tools say what a mapping is in a value, as in `{type: crash}`. */
export const isKindEntry = ({ key }: MapEntry): boolean =>
  ['type', 'kind', 'action', 'algorithm', 'distribution'].includes(key.text);
