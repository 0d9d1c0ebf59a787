/** Lays out YAML. Collections use flow style if they fit on one line, and block style otherwise. */

import { printText } from './print-text.ts';

const WIDTH = 120;
const STEP = '  ';

/** Formats a value in flow style, on one line. */
export const inBrackets = (written: Written): string => {
  if (typeof written === 'string') return written;
  if ('fields' in written) {
    return `{${written.fields.map(([key, value]) => `${printText(key)}: ${inBrackets(value)}`).join(', ')}}`;
  }
  const items = 'rows' in written ? written.rows : written;
  return `[${items.map(inBrackets).join(', ')}]`;
};

const hasRows = (written: Written): boolean => {
  if (typeof written === 'string') return false;
  if ('rows' in written) return written.rows.length > 0;
  const below = 'fields' in written ? written.fields.map(([, value]) => value) : written;
  return below.some(hasRows);
};

const linesOf = ([key, value]: WrittenField, indent: string): string[] => {
  const start = `${indent}${printText(key)}:`;
  if (!hasRows(value)) {
    const line = `${start} ${inBrackets(value)}`;
    if (typeof value === 'string' || line.length <= WIDTH) return [line];
  }
  if (typeof value === 'string') return [];
  return [start, ...linesBelow(value, indent + STEP)];
};

const linesBelow = (written: Exclude<Written, string>, indent: string): string[] => {
  if ('fields' in written) return written.fields.flatMap((entry) => linesOf(entry, indent));
  const items = 'rows' in written ? written.rows : written;
  return items.map((item) => `${indent}- ${inBrackets(item)}`);
};

/** Lines of a mapping at the top of a file. */
export const layOut = (entries: readonly WrittenField[]): string[] => entries.flatMap((entry) => linesOf(entry, ''));

/** Lines of a part of the file whose own entries each begin a line. */
export const layOutSection = (key: string, value: Exclude<Written, string>): string[] => [
  `${printText(key)}:`,
  ...linesBelow(value, STEP),
];

/** Whether two plain data values are deeply equal. An undefined key counts as absent. */
export const same = (a: unknown, b: unknown): boolean => {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return Object.is(a, b);
  if (Array.isArray(a) !== Array.isArray(b)) return false;
  const [left, right] = [a, b] as Readonly<Record<string, unknown>>[];
  return [...new Set([...Object.keys(left), ...Object.keys(right)])].every((key) => same(left[key], right[key]));
};

/** Writes `value`, or returns undefined if it equals the default, `standard`. */
export const differing = <T>(value: T, standard: T, write: (value: T) => Written): Written | undefined =>
  same(value, standard) ? undefined : write(value);

/** A file before it is laid out in lines: scalars as YAML has them, collections of them. */

/** A mapping, in order. */
export interface Mapping {
  readonly fields: readonly WrittenField[];
}

/** A list that is written with one item per line. */
export interface BlockSequence {
  readonly rows: readonly Written[];
}

/** A text is a scalar as it stands in the file, quotes included; an array is a list on one line. */
export type Written = string | readonly Written[] | Mapping | BlockSequence;

export type WrittenField = readonly [key: string, value: Written];

/** Creates a mapping, omitting undefined values. */
export const mapping = (...fields: readonly (readonly [key: string, value: Written | undefined])[]): Mapping => ({
  fields: fields.filter((entry): entry is WrittenField => entry[1] !== undefined),
});

/** Returns undefined for an empty mapping. */
export const unlessEmpty = (written: Mapping): Mapping | undefined =>
  written.fields.length === 0 ? undefined : written;

/** Writes a single item as a scalar, and several as a list. */
export const oneOrMore = (items: readonly string[]): Written => (items.length === 1 ? items[0] : items);

/** For `printRecord`, where a default is not the shape's own: undefined if `value` equals `standard`. */
export const unlessSame = <T>(value: T, standard: unknown): T | undefined =>
  same(value, standard) ? undefined : value;

/** The members of `values` that differ from those of `standard`; undefined if there are none. */
export function differences<T extends object>(values: T, standard: Partial<T>): Partial<T> | undefined {
  const changed = Object.entries(values).filter(([key, value]) => !same(value, standard[key as keyof T]));
  return changed.length === 0 ? undefined : (Object.fromEntries(changed) as Partial<T>);
}

/** A mapping from the names of `items` to their printed forms. */
export const byName = <T extends { readonly name: string }>(
  items: readonly T[],
  print: (item: T) => Written,
): Mapping => mapping(...items.map((item): WrittenField => [item.name, print(item)]));
