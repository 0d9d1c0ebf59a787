/** The axes of a comparison and its metrics in words. */

import { faultKinds } from '../../engine/faults/registry.ts';
import { createReporter } from '../../scenario/problems/reporter.ts';
import { sourceText } from '../../scenario/problems/source-text.ts';
import { readYaml } from '../../scenario/yaml/read-yaml.ts';
import type { TreeNode } from '../../scenario/yaml/tree.ts';
import { axisQuantity, variedAxes } from '../../simulation/compare/axes.ts';
import { CHANGES_PATH } from '../../simulation/compare/changes.ts';
import type { Axis, AxisValue, Comparison } from '../../simulation/compare/comparison.ts';
import { capitalized, inWords, metricTitle } from '../metric-title.ts';
import type { Quantity } from '../pictures/picture.ts';
import { plain } from '../text/typeset.ts';

/** The parts of algorithms' names that are not written in lower case. */
const PROPER_NAMES = /\b(paxos|raft)\b/g;
const ACRONYMS = /\b(craq|ewma|swim|fifo|lifo|drf|lru|lfu|cpu)\b/g;

const SPELLINGS = new Map([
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
const NO_NAME = /^([-+.\d]|(true|false|none|unlimited)$)/;

/** The form of a quantity, which says nothing about what it is: `serviceTime.exponential`, `arrivals.poisson`. */
const FORM = /^(constant|uniform|exponential|normal|lognormal|pareto|weibull|gamma|poisson|options|\d+)$/;
/** The keys whose entries users name. Such a name stands in a label only where two axes need it. */
const NAMED_ENTRIES = /^(services|clients|jobs|compression|backups|endpoints|zones|regions)$/;

/** Keys that are no nouns, or not the usual ones. */
const KEY_NAMES = new Map([
  ['arrivals', 'offered load'],
  ['errors', 'error rate'],
  ['every', 'interval'],
  ['at', 'start'],
  ['for', 'length'],
  ['after', 'delay'],
  ['min', 'minimum'],
  ['max', 'maximum'],
  ['healthChecks', 'health-check'],
  ['faults', 'fault'],
  ['topology', ''],
  ['links', ''],
]);

/**
 * What titles and tables call the axis: the label of the file, or else its key in words. A key of one word follows the setting
 * that it is a part of, as in `health-check interval` and `service time median`.
 */
export function axisName({ path, label }: Pick<Axis, 'path' | 'label'>): string {
  if (!`.${path}`.endsWith(`.${label}`) || (label === 'change' && path === CHANGES_PATH)) return label;
  const all = path.replace(/\[\d+\]/g, '').split('.');
  // The key of a fault's kind holds its target.
  if (all[0] === 'faults' && faultKinds.has(label)) return `target of the ${inWords(label)}`;
  const needed = all.length - label.split('.').length;
  const keys = all.filter((key, i) => {
    const isName = NAMED_ENTRIES.test(all[i - 1] ?? '');
    return isName ? i >= needed : !FORM.test(key) && (!NAMED_ENTRIES.test(key) || i === all.length - 1);
  });
  const own = all.slice(needed).filter((key) => keys.includes(key)).length;
  const isWhole = /[A-Z]|^(arrivals|attempts|balancer|autoscaler)$/.test(keys.at(-1) ?? '');
  const words = keys
    .slice(-Math.max(own, isWhole ? 1 : 2))
    .map((key) => KEY_NAMES.get(key) ?? (key.includes('-') ? key : inWords(key)));
  return (
    words
      .join(' ')
      .replace(/^health-check$/, 'health checks')
      .replace(/\b(cpu|ttl)\b/, (word) => word.toUpperCase())
      .trim() || label
  );
}

export const axisTitle = (axis: Axis): string => capitalized(axisName(axis));

/** Undefined if the values are not different quantities. */
export function quantityOfAxis(axis: Axis): Quantity | undefined {
  const numbers = axisQuantity(axis)?.numbers;
  if (numbers === undefined || new Set(numbers).size < axis.values.length) return undefined;
  return {
    title: axisTitle(axis),
    unit: 'number',
    settings: axis.values.map((value, i) => [numbers[i], valueText(value)]),
  };
}

function treeInWords(node: TreeNode): string {
  if (node.type === 'scalar') return node.text;
  const nested = (inner: TreeNode): string => (inner.type === 'scalar' ? inner.text : `(${treeInWords(inner)})`);
  if (node.type === 'list') return node.items.map(nested).join(', ') || 'empty';
  // The key of a mapping may be the name of an algorithm, which keeps its hyphens.
  const entries = node.entries.map(
    ({ key, value }) => `${key.text.includes('-') ? key.text : inWords(key.text)} ${nested(value)}`,
  );
  return entries.join(', ') || 'defaults';
}

/** Whether a value is a mapping that the file gives no name. Its text is then YAML. */
export const isUnnamedMapping = ({ text, value }: AxisValue): boolean => value.startsWith('{') && text.endsWith('}');

/**
 * The one spelling of a value: `Multi-Paxos`, `attempts 3, budget 10%`, `Ring-hash (virtual nodes 8)`. A name that the user chose is not
 * changed. Data files keep `text`.
 */
export function valueText(axisValue: AxisValue): string {
  const { text, value } = axisValue;
  const tree = isUnnamedMapping(axisValue) ? readYaml(sourceText('', value), createReporter()) : undefined;
  if (tree !== undefined) return treeInWords(tree).replace(/^[a-z][a-z-]+(?= \(.*\)$)/, properName);
  if (text === value && /^[\d.]+[a-zA-Zµ%]+(\/s)?$/.test(text)) return text.replace(/^[\d.]+(?![\d.]|e\d)/, '$& ');
  return text === value && (/^[a-z][a-z-]+$/.test(text) || SPELLINGS.has(text)) && !NO_NAME.test(text)
    ? properName(text)
    : text;
}

const properName = (name: string): string =>
  SPELLINGS.get(name) ??
  capitalized(name.replace(PROPER_NAMES, capitalized).replace(ACRONYMS, (word) => word.toUpperCase()));

/** A value that explains itself: `Multi-Paxos`, `3 regions`, `Pre vote: true`. */
export function valueLabel(axis: Axis, index: number): string {
  const text = valueText(axis.values[index]);
  const label = axisName(axis);
  if (/^\d+$/.test(text) && /^([a-z]+ )?[a-z]+[^s]s$/.test(label))
    return `${text} ${text === '1' ? label.slice(0, -1) : label}`;
  const value = axis.values[index];
  const isUnnamed = value.text === value.value || isUnnamedMapping(value);
  // Beside `none`, a value turns something on, and only the axis says what.
  const isSwitch = isUnnamed && axis.values.some((each) => each.text === 'none');
  const isBare = NO_NAME.test(text) && !/^\S+ .*[a-z]{3}/.test(text);
  const needsAxis =
    axis.path !== CHANGES_PATH &&
    (isBare || isSwitch || (isUnnamed && value.value.startsWith('{') && /^[a-z]/.test(text)));
  return needsAxis ? `${capitalized(label)}: ${text}` : text;
}

/** The labels of its values on some axes. Default: on those that are varied. */
export const variantLabel = (
  { axes, variants }: Pick<Comparison, 'axes' | 'variants'>,
  variant: number,
  some = variedAxes(axes),
): string => some.map((axis) => valueLabel(axes[axis], variants[variant].at[axis])).join(', ');

const QUOTED_MAX = 120;

/** A name as a label in a sentence. */
export const quoted = (name: string): string => `“${plain(name, QUOTED_MAX)}”`;

export const titleOfMetric = ({ metrics }: Pick<Comparison, 'metrics'>, name: string): string =>
  metricTitle(
    name,
    metrics.map((each) => each.name),
  );
