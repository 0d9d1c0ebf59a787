/** The example in a hint: a key with a value, which the decoder has accepted at its place in the file. */
import { printTree } from '../print/print-text.ts';
import { sourceText } from '../problems/source-text.ts';
import { TreeEditor } from '../yaml/apply-overrides.ts';
import { readYaml } from '../yaml/read-yaml.ts';
import { entryOf, type MapEntry, type MapNode, type TreeNode } from '../yaml/tree.ts';
import { EXAMPLE_NAME, ownValue, printMapping, requiredEntries, standardValues } from './example-values.ts';
import { ANY_INDEX, ANY_NAME, type KeyPath } from './key-paths.ts';
import { type RecordScope, tryDecoding } from './scope.ts';

/** A key in the file, which may not be there yet. */
export interface ExamplePlace {
  readonly scope: RecordScope;
  /** The keys, names and indexes from the scope to `holder`. */
  readonly via: readonly string[];
  /** The mapping into which the example is pasted. */
  readonly holder: MapNode;
  /** From `holder` on. */
  readonly path: KeyPath;
}

const TRIAL_FILE = '<example>';
/** An example does not repeat what the file has at its key if that is longer than this. */
const REPEATED_MAX = 120;

/** The value of the first key of `path`, with `value` at its end. It keeps the other entries of `present`. */
function nest([, next, ...rest]: KeyPath, value: string, present: TreeNode | undefined): string {
  if (next === undefined) return value;
  const entries = present?.type === 'map' ? present.entries : [];
  const inner = nest([next, ...rest], value, entries.find(({ key }) => key.text === next.key)?.value);
  if (next.key === ANY_INDEX) return `[${inner}]`;
  const kept = entries.map((entry): [string, string] => [entry.key.text, printTree(entry.value)]);
  const all = new Map([...requiredEntries(next.parent, next), ...kept]);
  return printMapping(all.set(next.key === ANY_NAME ? EXAMPLE_NAME : next.key, inner));
}

function isValid({ scope: { map, fields }, via }: ExamplePlace, example: string): boolean {
  const problems = tryDecoding((reporter) => {
    const parsed = readYaml(sourceText(TRIAL_FILE, example), reporter);
    if (parsed?.type !== 'map') return;
    const [{ key, value }] = parsed.entries;
    const keys = [...via, key.text];
    const editor = new TreeEditor(map, reporter);
    editor.set(key, value, keys);
    const field = fields[keys[0]];
    (field.within?.(map) ?? field).decode(entryOf(editor.tree as MapNode, keys[0])?.value, reporter);
  });
  return problems.every(({ file }) => file !== TRIAL_FILE);
}

function exampleWith(place: ExamplePlace, value: string): string | undefined {
  const { holder, path } = place;
  const present = path.length > 1 ? entryOf(holder, path[0].key)?.value : undefined;
  const bases = present !== undefined && printTree(present).length <= REPEATED_MAX ? [present, undefined] : [undefined];
  return bases.map((base) => `${path[0].key}: ${nest(path, value, base)}`).find((example) => isValid(place, example));
}

/** With the value of `written`. Undefined if that does not fit. */
export function ownExample(place: ExamplePlace, written: MapEntry): string | undefined {
  const value = ownValue(written, place.path.at(-1)!, (each) => exampleWith(place, each) !== undefined);
  return value && exampleWith(place, value);
}

/** Undefined for a key whose value is a name from the rest of the file. */
export function standardExample(place: ExamplePlace): string | undefined {
  const value = standardValues(place.path.at(-1)!).find((each) => exampleWith(place, each) !== undefined);
  return value && exampleWith(place, value);
}
