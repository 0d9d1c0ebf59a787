/** Values for the example in a hint, as YAML text. They are candidates: the decoder of the key decides which is valid. */

import { printText, printTree } from '../print/print-text.ts';
import { isNothing, type MapEntry, type MapNode, type TreeNode } from '../yaml/tree.ts';
import { ANY_INDEX, ANY_NAME, formsOf, isEntry, type KeyStep, stepsInto } from './key-paths.ts';
import { rangeOf } from './quantity.ts';
import { declarationOf } from './setting.ts';
import type { JsonSchema, JsonValue } from './shape.ts';
import { type KnownName, nameKnownAs, stemOf, unitOf } from './usual-words.ts';

/** The name of an entry that an example adds. */
export const EXAMPLE_NAME = 'main';
/** A longer value is not repeated in a hint. */
const VALUE_LENGTH_MAX = 160;
/** What a bare number may lack. */
const UNITS = ['s', '/s', '%'];

export const printMapping = (entries: Iterable<readonly [string, string]>): string =>
  `{${[...entries].map(([key, value]) => `${printText(key)}: ${value}`).join(', ')}}`;

function printJson(value: JsonValue): string {
  if (typeof value !== 'object' || value === null) return typeof value === 'string' ? printText(value) : String(value);
  if (Array.isArray(value)) return `[${value.map(printJson).join(', ')}]`;
  return printMapping(Object.entries(value).map(([key, each]) => [key, printJson(each)]));
}

/** The keys that a mapping of this form needs, with examples. */
export const requiredEntries = (form: JsonSchema, { definitions }: KeyStep): [string, string][] =>
  stepsInto(form, definitions)
    .filter(({ key }) => ((form.required ?? []) as readonly string[]).includes(key))
    .map((step) => [step.key, standardValues(step)[0] ?? '']);

function valuesOfForm(form: JsonSchema, step: KeyStep): string[] {
  const listed = [form.const ?? [], form.enum ?? [], form.examples ?? []].flat() as JsonValue[];
  if (listed.length > 0) return listed.map(printJson);
  const types = [form.type].flat();
  if (types.includes('boolean')) return types.length === 1 ? ['true'] : [];
  if (form.pattern !== undefined) return [String(Math.max(2, Number(form.minimum ?? 0))), '1'];
  if (form.required !== undefined) return [printMapping(requiredEntries(form, step))];
  const [first] = stepsInto(form, step.definitions);
  if (first === undefined) return [];
  const key = first.key === ANY_NAME ? EXAMPLE_NAME : first.key;
  return standardValues(first).map((value) => (key === ANY_INDEX ? `[${value}]` : printMapping([[key, value]])));
}

/** Values that do not depend on what the user wrote: the declared example, the default, and one of each form. */
export function standardValues(step: KeyStep): string[] {
  const declared = step.forms.flatMap((form) => declarationOf(form).example ?? []);
  if (declared.length > 0) return declared;
  const defaults = step.forms.flatMap((form) => (form.default === undefined ? [] : printJson(form.default)));
  // A distribution contains itself, and its first form is enough.
  const end = step.forms.some((form) => '$ref' in form)
    ? step.forms.findIndex((form) => 'pattern' in form) + 1
    : undefined;
  const values = [...defaults, ...step.forms.slice(0, end).flatMap((form) => valuesOfForm(form, step).slice(0, 2))];
  return values.filter((value) => !['none', 'off', 'unlimited', '{}', '[]'].includes(value));
}

const namesOf = (form: JsonSchema): KnownName[] => {
  const { knownAs, valuesKnownAs } = declarationOf(form);
  if (typeof form.const === 'string') return [{ name: form.const, knownAs }];
  return ((form.enum ?? []) as readonly string[]).map((name) => ({
    name: String(name),
    knownAs: valuesKnownAs?.[name],
  }));
};

/** A written value as it is, and in the units and words of the key. */
function spellingsOf({ key, value }: MapEntry, { forms, definitions }: KeyStep): string[] {
  const written = printTree(value);
  if (isNothing(value) || written.length > VALUE_LENGTH_MAX) return [];
  const items = forms.flatMap((form) =>
    form.items === undefined ? [] : formsOf(form.items as JsonSchema, definitions),
  );
  const names = [...forms, ...items].flatMap(namesOf);
  const converted = (text: string): string[] =>
    forms.flatMap((form) => declarationOf(form).convert?.(key.text, text) ?? []);
  const renamed = (node: TreeNode): string =>
    (node.type === 'scalar' ? (converted(node.text)[0] ?? nameKnownAs(node.text, names)) : undefined) ??
    printTree(node);
  const asList = `[${(value.type === 'list' ? value.items : [value]).map(renamed).join(', ')}]`;
  if (value.type !== 'scalar') return [written, ...converted(written), asList, ...[rangeOf(value) ?? []].flat()];
  const isBare = /^\d+(\.\d+)?$/.test(value.text);
  const unit = unitOf(key.text);
  const units =
    isBare && forms.some((form) => 'pattern' in form || 'oneOf' in form) ? (unit === undefined ? UNITS : [unit]) : [];
  const withUnits = units.map((each) => written + each);
  const scalars = unit === undefined ? [written, ...withUnits] : [...withUnits, written];
  // A quantity may be all that the first form needs, as in {poisson: 5/s}.
  const [needed, further] = (forms.find((form) => 'required' in form)?.required ?? []) as readonly string[];
  const nested = needed && !further && /^\d/.test(written) ? scalars.map((each) => printMapping([[needed, each]])) : [];
  return [...converted(value.text), ...scalars, ...nested, ...(isBare ? [] : [renamed(value), asList])];
}

type Accepts = (value: string) => boolean;

/** The entries of `written` that the mapping of `step` has under some name. */
function translate(written: MapNode, step: KeyStep, accepts: Accepts): string | undefined {
  for (const form of step.forms) {
    const keys = stepsInto(form, step.definitions).filter((each) => !isEntry(each));
    const entries = new Map(requiredEntries(form, step));
    let translated: string | undefined;
    for (const entry of written.entries.slice(0, keys.length)) {
      const inner = keys.find(({ stems }) => stems.includes(stemOf(entry.key.text)));
      if (inner === undefined) continue;
      const value = ownValue(entry, inner, (each) => accepts(printMapping(new Map(entries).set(inner.key, each))));
      if (value !== undefined) translated = printMapping(entries.set(inner.key, value));
    }
    if (translated !== undefined) return translated;
  }
  return undefined;
}

/** The value of `entry` as the key of `step` takes it. Undefined if it does not fit. */
export function ownValue(entry: MapEntry, step: KeyStep, accepts: Accepts): string | undefined {
  const spelt = spellingsOf(entry, step).find(accepts);
  const { value } = entry;
  if (spelt !== undefined || value.type !== 'map') return spelt;
  // A key with a declared example has a syntax of its own, which its decoder may not check.
  const isPlain = step.forms.every((form) => declarationOf(form).example === undefined);
  const [only] = isPlain && value.entries.length === 1 ? value.entries : [];
  return translate(value, step, accepts) ?? (only && ownValue(only, step, accepts));
}
