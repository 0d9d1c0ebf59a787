/** The keys inside a part of the file, read from its JSON Schema, and which of them a written name stands for. */
import { declarationOf } from './setting.ts';
import type { Definitions, JsonSchema } from './shape.ts';
import { lettersOf, stemOf, stemsOf } from './usual-words.ts';

type Schemas = Readonly<Record<string, JsonSchema>>;

/** The keys of the steps into a mapping of names that the user chooses, and into a list. */
export const ANY_NAME = '<name>';
export const ANY_INDEX = '<index>';

export interface KeyStep {
  readonly key: string;
  /** The stem of the key, followed by those of its usual words. */
  readonly stems: readonly string[];
  /** The forms that its value may have. */
  readonly forms: readonly JsonSchema[];
  /** The form of the mapping that has the key. */
  readonly parent: JsonSchema;
  readonly definitions: Definitions;
}

export type KeyPath = readonly KeyStep[];

/** The schema itself, and all that it refers to or offers as alternatives. */
export function formsOf(schema: JsonSchema, definitions: Definitions): JsonSchema[] {
  const referred =
    typeof schema.$ref === 'string' ? definitions.get(schema.$ref.replace('#/definitions/', '')) : undefined;
  const alternatives = [schema.allOf, schema.anyOf, schema.oneOf].flatMap((list) => (list ?? []) as JsonSchema[]);
  return [schema, ...[...(referred ? [referred] : []), ...alternatives].flatMap((each) => formsOf(each, definitions))];
}

export const isNumber = ({ type }: JsonSchema): boolean =>
  Array.isArray(type) && ['integer', 'number'].includes(type[0]);

export const isEntry = ({ key }: KeyStep): boolean => key === ANY_NAME || key === ANY_INDEX;

/** The keys, names and items directly inside one form. */
export function stepsInto(parent: JsonSchema, definitions: Definitions): KeyStep[] {
  const children = {
    ...(parent.properties as Schemas | undefined),
    [ANY_NAME]: parent.additionalProperties,
    [ANY_INDEX]: parent.items,
  };
  return Object.entries(children).flatMap(([key, schema]) => {
    if (typeof schema !== 'object') return [];
    const forms = formsOf(schema as JsonSchema, definitions);
    // The words of an alternative that is a constant belong to that value.
    const words = forms.flatMap((form, i) => (i > 0 && 'const' in form ? [] : stemsOf(declarationOf(form).knownAs)));
    return { key, stems: [stemOf(key), ...words], forms, parent, definitions };
  });
}

/** The most keys in a path, as in `releases.<index>.strategy.rolling.surge`. Names and indexes do not count. */
const DEPTH_MAX = 4;

export const depthOf = (path: KeyPath): number => path.filter((step) => !isEntry(step)).length;

/** Every key of a mapping, and the keys inside them. Shared definitions, which are the distributions, are not entered. */
export function keyPathsOf(schema: JsonSchema, definitions: Definitions, above: KeyPath = []): KeyPath[] {
  const inside = formsOf(schema, new Map()).flatMap((form) => stepsInto(form, definitions));
  return inside.flatMap((step) => {
    const path = [...above, step];
    const below = depthOf(path) < DEPTH_MAX ? keyPathsOf(step.forms[0], definitions, path) : [];
    return isEntry(step) ? below : [path, ...below];
  });
}

/** What makes a key less likely to be meant, in levels of nesting. */
const DISTANCES = { joinedName: -0.25, usualWord: 0.25, nestedPlural: 1.1 };

/** How far `name` is from the last key of a path; undefined if it does not stand for that key. `queueLimit` joins two keys of a path. */
export function distanceTo(path: KeyPath, name: string, stem = stemOf(name)): number | undefined {
  const { key, stems } = path[path.length - 1];
  const levels = depthOf(path) - 1;
  const joins = (outer: string): boolean =>
    (stem.startsWith(outer) && stems.includes(stem.slice(outer.length))) ||
    (stem.endsWith(outer) && stems.includes(stem.slice(0, -outer.length)));
  if (path.slice(0, -1).some((step) => step.stems.some(joins))) return levels + DISTANCES.joinedName;
  if (!stems.includes(stem)) return undefined;
  if (stems[0] !== stem) return levels + DISTANCES.usualWord;
  const isPlural = lettersOf(key).endsWith('s') && !lettersOf(name).endsWith('s');
  return levels > 0 && isPlural ? levels + DISTANCES.nestedPlural : levels;
}

export const printPath = (path: KeyPath): string => path.map(({ key }) => key).join('.');
