/**
 * Compares what a user wrote with the names of the language. A key or value declares its usual words (`knownAs`): what other kinds of
 * services, other tools and plain English call it. They lead to a hint, and are never accepted.
 */
import { nearestName } from '../../core/nearest-name.ts';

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

/** Like `nameKnownAs`. It also finds a misspelt name, and the only name that one of the written words stands for. */
export function nameMeant(written: string, known: readonly KnownName[]): string | undefined {
  const names = known.map(({ name }) => name);
  const byWord = new Set(wordsOf(written).flatMap((word) => nameKnownAs(word, known) ?? []));
  return nameKnownAs(written, known) ?? nearestName(written, names) ?? (byWord.size === 1 ? [...byWord][0] : undefined);
}
