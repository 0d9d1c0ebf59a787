/** The comparison of a scenario as a page carries it. */
import { kindAtPath } from '../../algorithms/one-function/kinds.ts';
import type { FunctionName } from '../../algorithms/one-function/one-function.ts';
import { axisTitle } from '../../report/comparison/axis-words.ts';
import { valueText } from '../../report/comparison/value-words.ts';
import { quantityOf } from '../../scenario/axis-quantity.ts';
import type { CompareAxis, CompareSpec } from '../../scenario/compare-spec.ts';
import type { ScenarioSource } from '../../scenario/files/scenario-source.ts';
import { joinedTree } from '../../scenario/joined-tree.ts';
import { printTree } from '../../scenario/print/print-text.ts';
import { childrenOf, nodeAt, segmentsOf } from '../../scenario/yaml/paths.ts';
import type { TreeNode } from '../../scenario/yaml/tree.ts';
import { describeAxes } from '../../simulation/compare/axes.ts';
import { axesOf } from './lab-state.ts';

interface LabControl extends CompareAxis {
  /** The index of the value that the file has; −1 if it has none of them. */
  readonly initial: number;
}

/** An axis as the page shows it. The words come with the lab, because making them needs a YAML parser. */
export interface ShownAxis {
  readonly title: string;
  readonly values: readonly string[];
  readonly isNumeric: boolean;
}

export interface LabSpec extends CompareSpec {
  readonly controls?: readonly LabControl[];
  readonly shown: { readonly controls: readonly ShownAxis[]; readonly axes: readonly ShownAxis[] };
  /** The first axis that varies an algorithm which the reader can write. */
  readonly own?: { readonly axis: number; readonly functionName: FunctionName };
}

/** Empty if the file has no value there, or different ones for the names that a `*` matches. */
function valueAt(node: TreeNode | undefined, [segment, ...rest]: readonly string[]): string {
  if (node === undefined) return '';
  if (segment === undefined) return printTree(node);
  const children = segment === '*' ? childrenOf(node).map(([, child]) => child) : [nodeAt(node, [segment])];
  const values = [...new Set(children.map((child) => valueAt(child, rest)))];
  return values.length === 1 ? values[0] : '';
}

/** A slider gets a further step for the value of the file, in the order of its other steps. */
function withValueOfFile(axis: CompareAxis, own: string): LabControl {
  const quantity = quantityOf([own, ...axis.values]);
  if (quantity === undefined) return { ...axis, initial: -1 };
  const [number, ...steps] = quantity.numbers;
  const isDescending = steps[0] > steps[steps.length - 1];
  const initial = steps.filter((step) => (isDescending ? step > number : step < number)).length;
  const withOwn = (all: readonly string[]): string[] => all.toSpliced(initial, 0, own);
  return { ...axis, values: withOwn(axis.values), names: axis.names && withOwn(axis.names), initial };
}

/** The rate of one client among several is not the offered load. */
function withClientNamed(axis: CompareAxis, tree: TreeNode): CompareAxis {
  const [section, client, key] = segmentsOf(axis.path) ?? [];
  const clients = nodeAt(tree, ['clients']);
  const isOneOfSeveral =
    section === 'clients' && client !== '*' && clients !== undefined && childrenOf(clients).length > 1;
  const isRate = key === 'arrivals' && /\.(arrivals|poisson|constant)$/.test(axis.path);
  return axis.label === undefined && isOneOfSeveral && isRate ? { ...axis, label: `load from ${client}` } : axis;
}

const shownAxes = (axes: readonly CompareAxis[]): ShownAxis[] =>
  describeAxes(axes).map((axis) => ({
    title: axisTitle(axis),
    values: axis.values.map((_, i) => valueText(axis, i)),
    isNumeric: axis.values[0].number !== null,
  }));

/** A control starts at the value of the file, so that a lab first shows what `fivenines compare` does. */
export function labSpecOf(source: ScenarioSource, spec: CompareSpec): LabSpec {
  const controls = spec.controls?.map((control) => {
    const axis = withClientNamed(control, joinedTree(source));
    const own = valueAt(joinedTree(source), segmentsOf(axis.path) ?? []);
    const isOwn = (value: string): boolean => value === own || new Set(quantityOf([value, own])?.numbers).size === 1;
    const initial = axis.values.findIndex(isOwn);
    return initial >= 0 ? { ...axis, initial } : withValueOfFile(axis, own);
  });
  const [own] = spec.vary.flatMap(({ path }, axis) => {
    const kind = kindAtPath(path);
    return kind === undefined ? [] : { axis, functionName: kind.functionName };
  });
  const shown = { controls: shownAxes(controls ?? []), axes: shownAxes(axesOf(spec)) };
  return { ...spec, controls, shown, own };
}
