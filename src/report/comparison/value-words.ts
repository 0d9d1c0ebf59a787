/** The values of an axis in words. */

import { getOrCreate } from '../../core/get-or-create.ts';
import { faultKinds } from '../../engine/faults/registry.ts';
import { createReporter } from '../../scenario/problems/reporter.ts';
import { sourceText } from '../../scenario/problems/source-text.ts';
import { isIndex, type SettingStep, stepsOf } from '../../scenario/setting-path.ts';
import { readYaml } from '../../scenario/yaml/read-yaml.ts';
import type { MapEntry, TreeNode } from '../../scenario/yaml/tree.ts';
import { isChoice } from '../../simulation/compare/axis-role.ts';
import type { Axis, AxisValue } from '../../simulation/compare/comparison.ts';
import { capitalized, inWords } from '../metric-title.ts';

/** The parts of algorithms' names that are not written in lower case. */
const PROPER_NAMES = /\b(paxos|raft)\b/g;
const ACRONYMS = /\b(craq|ewma|swim|fifo|lifo|drf|lru|lfu|cpu)\b/g;

const SPELLINGS = new Map([
  ['true', 'yes'],
  ['false', 'no'],
  ['epaxos', 'EPaxos'],
  ['codel', 'CoDel'],
  ['sieve', 'SIEVE'],
  ['w-tinylfu', 'W-TinyLFU'],
  ['s3-fifo', 'S3-FIFO'],
  ['lz4', 'LZ4'],
  ['zlib', 'zlib'],
  ['zstd', 'zstd'],
]);

/** A value that says nothing without the name of its axis. */
export const NO_NAME = /^([-+.\d]|(yes|no|on|off|true|false|none|unlimited)$)/;

/** The name of an algorithm keeps its hyphens. */
export const keyInWords = (key: string): string => (key.includes('-') ? key : inWords(key));

const properName = (name: string): string =>
  SPELLINGS.get(name) ??
  capitalized(name.replace(PROPER_NAMES, capitalized).replace(ACRONYMS, (word) => word.toUpperCase()));

const withSpacedUnit = (text: string): string => text.replace(/^[\d.]+(?=[a-zA-Zµ%]+(\/s)?$)/, '$& ');

/** Keys that read as English before their value: `at 5 s`. So does the kind of a fault: `crash n1`. */
const PREPOSITIONS = ['at', 'for', 'after', 'every', 'until', 'within'];

const nestedInWords = (node: TreeNode, path: string): string =>
  node.type === 'scalar' ? withSpacedUnit(node.text) : `(${treeInWords(node, path)})`;

/** `path`: that of the mapping. */
function entryInWords({ key, value }: MapEntry, path: string): string {
  const own = `${path}.${key.text}`;
  const name = stepsOf(own).at(-1)?.title || keyInWords(key.text);
  const isPhrase = value.type !== 'scalar' || PREPOSITIONS.includes(key.text) || faultKinds.has(key.text);
  return isPhrase ? `${keyInWords(key.text)} ${nestedInWords(value, own)}` : `${name} = ${nestedInWords(value, own)}`;
}

function treeInWords(node: TreeNode, path: string): string {
  if (node.type === 'scalar') return node.text;
  if (node.type === 'map') return node.entries.map((entry) => entryInWords(entry, path)).join(', ') || 'defaults';
  if (node.items.length === 1) return treeInWords(node.items[0], `${path}.0`);
  return node.items.map((item) => nestedInWords(item, `${path}.0`)).join(', ') || 'empty';
}

/** Whether a value is a mapping, or a list of mappings, that the file gives no name. Its text is then YAML. */
export const isUnnamedMapping = ({ text, value }: AxisValue): boolean =>
  /^(\[\s*)?\{/.test(value) && /\}(\s*\])?$/.test(text);

interface Part {
  readonly text: string;
  /** It has settings of its own, such as the times of outages. */
  readonly isNested: boolean;
}

/** The entries of an unnamed mapping, or the items of an unnamed list of them. Undefined for other values. */
function partsOf(axisValue: AxisValue, path: string): Part[] | undefined {
  const tree = isUnnamedMapping(axisValue) ? readYaml(sourceText('', axisValue.value), createReporter()) : undefined;
  if (tree?.type === 'list' && tree.items.length > 1)
    return tree.items.map((item) => ({ text: nestedInWords(item, `${path}.0`), isNested: false }));
  const node = tree?.type === 'list' ? tree.items[0] : tree;
  if (node?.type !== 'map') return undefined;
  const own = node === tree ? path : `${path}.0`;
  return node.entries.map((entry) => ({ text: entryInWords(entry, own), isNested: entry.value.type !== 'scalar' }));
}

const textOf = (parts: readonly Part[]): string => parts.map(({ text }) => text).join(', ');

/** Leaves out the parts that all mappings share, and then the nested ones, as long as each mapping keeps a text of its own. */
function shortened(mappings: readonly (readonly Part[])[]): (readonly Part[])[] {
  const isOwn = ({ text }: Part): boolean => !mappings.every((parts) => parts.some((part) => part.text === text));
  const isPlain = ({ isNested }: Part): boolean => !isNested;
  return [isOwn, isPlain].reduce(
    (longer, keeps) => {
      const shorter = longer.map((parts) => parts.filter(keeps));
      const texts = new Set(shorter.map(textOf));
      return texts.size === mappings.length && !texts.has('') ? shorter : longer;
    },
    [...mappings],
  );
}

function scalarInWords({ text, value }: AxisValue): string {
  if (text !== value) return text;
  if (text === '[]') return 'none';
  return SPELLINGS.has(text) || (/^[a-z][a-z-]+$/.test(text) && !NO_NAME.test(text))
    ? properName(text)
    : withSpacedUnit(text);
}

/** Mappings are described by the settings in which they differ. One with several settings beside `none` is `on`, if the axis says what it is. */
function valuesInWords(axis: Axis): string[] {
  const { values } = axis;
  const parts = values.map((value) => partsOf(value, axis.path));
  const mappings = parts.filter((each) => each !== undefined);
  const short = shortened(mappings);
  const { isEntry, key } = stepsOf(axis.path).at(-1) as SettingStep;
  const isNamedEntry = isEntry && !isIndex(key);
  const isSwitch =
    (isChoice(axis) || isNamedEntry) && values.length === 2 && values.some(({ value }) => value === 'none');
  return parts.map((own, i) => {
    if (own === undefined) return scalarInWords(values[i]);
    if (isSwitch && own.length > 1) return 'on';
    const text = textOf(short[mappings.indexOf(own)]) || 'defaults';
    return text.replace(/^[a-z][a-z-]+(?= \(.*\)$)/, properName);
  });
}

const wordsByAxis = new WeakMap<Axis, readonly string[]>();

/**
 * The one spelling of a value: `Multi-Paxos`, `attempts = 3, budget = 10 %`, `Ring-hash (virtual nodes = 8)`. A name that the user chose is not
 * changed. Data files keep `text`.
 */
export const valueText = (axis: Axis, index: number): string =>
  getOrCreate(wordsByAxis, axis, () => valuesInWords(axis))[index];
