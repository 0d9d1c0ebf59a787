/** The axes of a comparison and its metrics in words. */

import { faultKinds } from '../../engine/faults/registry.ts';
import { quantityOf } from '../../scenario/axis-quantity.ts';
import { isIndex, keysOf, type SettingStep, stepsOf } from '../../scenario/setting-path.ts';
import { axisQuantity, variedAxes } from '../../simulation/compare/axes.ts';
import { CHANGES_PATH } from '../../simulation/compare/changes.ts';
import type { Axis, Comparison } from '../../simulation/compare/comparison.ts';
import { capitalized, inWords, metricTitle } from '../metric-title.ts';
import type { Quantity } from '../pictures/picture.ts';
import { plain } from '../text/typeset.ts';
import { COMBINED } from './picture-view.ts';
import { isUnnamedMapping, keyInWords, NO_NAME, valueText } from './value-words.ts';

/** Keys that mean the same in every part of a file, and are no nouns. */
const KEY_NOUNS = new Map([
  ['every', 'interval'],
  ['at', 'start'],
  ['for', 'length'],
  ['after', 'delay'],
  ['min', 'minimum'],
  ['max', 'maximum'],
]);

const titleOfStep = ({ key, title }: SettingStep): string =>
  title ?? KEY_NOUNS.get(key) ?? keyInWords(key).replace(/\b(cpu|ttl)\b/, (word) => word.toUpperCase());

const singular = (noun: string): string => noun.replace(/(?<![is])s$/, '');

const isWorded = ({ isEntry, title }: SettingStep): boolean => !isEntry && title !== '';

/** The declared title, or else the key in words. A key of one word follows the setting that it is a part of: `fault length`. */
function settingName(steps: readonly SettingStep[]): string | undefined {
  const worded = steps.filter(isWorded);
  const own = worded.at(-1);
  const parent = worded.at(-2);
  if (own === undefined) return undefined;
  const isClear = own.title !== undefined || /[A-Z]/.test(own.key);
  if (parent === undefined || isClear) return titleOfStep(own);
  const isCollection = steps[steps.indexOf(parent) + 1].isEntry;
  return `${isCollection ? singular(titleOfStep(parent)) : titleOfStep(parent)} ${titleOfStep(own)}`;
}

/** What titles and tables call the axis: the label of the file, or else the name of its setting. */
export function axisName({ path, label }: Pick<Axis, 'path' | 'label'>): string {
  if (!`.${path}`.endsWith(`.${label}`) || (label === 'change' && path === CHANGES_PATH)) return label;
  const steps = stepsOf(path);
  // The key of a fault's kind holds its target.
  if (steps[0].key === 'faults' && steps.length > 2 && faultKinds.has(label)) return `target of the ${inWords(label)}`;
  const name = settingName(steps);
  if (name === undefined) return steps.at(-1)?.isEntry ? `settings of ${label}` : label;
  // An entry is named if it is the setting itself, such as one of several faults, or if the label needs it to tell two axes apart.
  // A bare "latency" would read as a result.
  const entry = steps
    .slice(-Math.max(keysOf(label).length, name === 'latency' ? 2 : 1))
    .find(({ isEntry, key }) => isEntry && key !== '*');
  if (entry === undefined) return name;
  const noun = entry === steps.at(-1) ? singular(name) : name;
  return isIndex(entry.key) ? `${noun} #${Number(entry.key) + 1}` : `${entry.key} ${noun}`;
}

export const isCountAxis = (axis: Axis): boolean =>
  /[^s]s$/.test(axisName(axis)) && axis.values.every(({ text }) => /^\d+$/.test(text));

export const axisTitle = (axis: Axis): string => capitalized(axisName(axis));

/** Undefined if the values are not different quantities. */
export function quantityOfAxis(axis: Axis): Quantity | undefined {
  const { numbers, unit = 'number' } = axisQuantity(axis) ?? {};
  if (numbers === undefined || new Set(numbers).size < axis.values.length) return undefined;
  return {
    title: axisTitle(axis),
    unit: unit === 'ppm' || unit === 'bytes per second' ? 'number' : unit,
    settings: numbers.map((number, i) => [number, valueText(axis, i)]),
  };
}

/** A value that explains itself: `Multi-Paxos`, `3 regions`, `Pre-vote: yes`. */
export function valueLabel(axis: Axis, index: number, joiner = ': '): string {
  const text = valueText(axis, index);
  const label = axisName(axis);
  if (/^\d+$/.test(text) && /^([a-z]+ )?[a-z]+[^s]s$/.test(label))
    return `${text} ${text === '1' ? label.slice(0, -1) : label}`;
  const value = axis.values[index];
  const isUnnamed = value.text === value.value || isUnnamedMapping(value);
  // Beside `none`, a value turns something on, and only the axis says what.
  const isSwitch = isUnnamed && axis.values.some((each) => each.text === 'none');
  const isBare = NO_NAME.test(text) && (quantityOf([text]) !== undefined || !/^\S+ .*[a-z]{3}/.test(text));
  // A key such as `options` adds nothing to the settings in it.
  const onlyGroups = stepsOf(axis.path).at(-1)?.title === '';
  const needsAxis =
    axis.path !== CHANGES_PATH &&
    (isBare || isSwitch || (isUnnamedMapping(value) && /^[a-z]/.test(text) && !onlyGroups));
  return needsAxis ? `${capitalized(label)}${text.includes(' = ') ? ': ' : joiner}${text}` : text;
}

/** The labels of its values on some axes. Default: on those that are varied. */
export const variantLabel = (
  { axes, variants }: Pick<Comparison, 'axes' | 'variants'>,
  variant: number,
  some = variedAxes(axes),
): string => some.map((axis) => valueLabel(axes[axis], variants[variant].at[axis])).join(COMBINED);

const QUOTED_MAX = 120;

/** A name as a label in a sentence. */
export const quoted = (name: string): string => `“${plain(name, QUOTED_MAX)}”`;

export const titleOfMetric = ({ metrics }: Pick<Comparison, 'metrics'>, name: string): string =>
  metricTitle(
    name,
    metrics.map((each) => each.name),
  );
