/** The values of an axis in words. */

import { getOrCreate } from '../../core/get-or-create.ts';
import { createReporter } from '../../scenario/problems/reporter.ts';
import { sourceText } from '../../scenario/problems/source-text.ts';
import { isIndex, type PathStep, stepsOf } from '../../scenario/setting-path.ts';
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

const nestedInWords = (node: TreeNode): string =>
  node.type === 'scalar' ? withSpacedUnit(node.text) : `(${treeInWords(node)})`;

const entryInWords = ({ key, value }: MapEntry): string => `${keyInWords(key.text)} ${nestedInWords(value)}`;

function treeInWords(node: TreeNode): string {
  if (node.type === 'scalar') return node.text;
  if (node.type === 'list' && node.items.length === 1) return treeInWords(node.items[0]);
  if (node.type === 'list') return node.items.map(nestedInWords).join(', ') || 'empty';
  return node.entries.map(entryInWords).join(', ') || 'defaults';
}

/** Whether a value is a mapping, or a list of mappings, that the file gives no name. Its text is then YAML. */
export const isUnnamedMapping = ({ text, value }: AxisValue): boolean =>
  /^(\[\s*)?\{/.test(value) && /\}(\s*\])?$/.test(text);

/** The entries of an unnamed mapping, or the items of an unnamed list of them. Undefined for other values. */
function partsOf(axisValue: AxisValue): string[] | undefined {
  const tree = isUnnamedMapping(axisValue) ? readYaml(sourceText('', axisValue.value), createReporter()) : undefined;
  const node = tree?.type === 'list' && tree.items.length === 1 ? tree.items[0] : tree;
  if (node?.type === 'list') return node.items.map(nestedInWords);
  return node?.type === 'map' ? node.entries.map(entryInWords) : undefined;
}

function scalarInWords({ text, value }: AxisValue): string {
  if (text !== value) return text;
  if (text === '[]') return 'none';
  return SPELLINGS.has(text) || (/^[a-z][a-z-]+$/.test(text) && !NO_NAME.test(text))
    ? properName(text)
    : withSpacedUnit(text);
}

/** Mappings are described by what tells them apart. One with several settings beside `none` is `on`, if the axis says what it is. */
function valuesInWords(axis: Axis): string[] {
  const { values } = axis;
  const parts = values.map(partsOf);
  const mappings = parts.filter((each) => each !== undefined);
  const { isEntry, key } = stepsOf(axis.path).at(-1) as PathStep;
  const isNamedEntry = isEntry && !isIndex(key);
  const isSwitch =
    (isChoice(axis) || isNamedEntry) && values.length === 2 && values.some(({ value }) => value === 'none');
  const isCommon = (part: string): boolean => mappings.every((each) => each.includes(part));
  const differing = (own: readonly string[]): string[] => own.filter((part) => !isCommon(part));
  const canShorten = mappings.every((own) => differing(own).length > 0);
  return parts.map((own, i) => {
    if (own === undefined) return scalarInWords(values[i]);
    if (isSwitch && own.length > 1) return 'on';
    const text = (canShorten ? differing(own) : own).join(', ') || 'defaults';
    return text.replace(/^[a-z][a-z-]+(?= \(.*\)$)/, properName);
  });
}

const wordsByAxis = new WeakMap<Axis, readonly string[]>();

/**
 * The one spelling of a value: `Multi-Paxos`, `attempts 3, budget 10 %`, `Ring-hash (virtual nodes 8)`. A name that the user chose is not
 * changed. Data files keep `text`.
 */
export const valueText = (axis: Axis, index: number): string =>
  getOrCreate(wordsByAxis, axis, () => valuesInWords(axis))[index];
