/** Whether an axis is a choice or a condition, from the declarations of the settings that it varies. */
import { getOrCreate } from '../../core/get-or-create.ts';
import type { AxisRole } from '../../scenario/compare-spec.ts';
import { createReporter } from '../../scenario/problems/reporter.ts';
import { sourceText } from '../../scenario/problems/source-text.ts';
import { stepsOf } from '../../scenario/setting-path.ts';
import { readYaml } from '../../scenario/yaml/read-yaml.ts';
import type { TreeNode } from '../../scenario/yaml/tree.ts';
import type { Axis } from './comparison.ts';

type VariedSetting = Pick<Axis, 'path' | 'role' | 'values'>;

/** The innermost declaration holds. */
const roleAt = (path: string): AxisRole => stepsOf(path).findLast(({ role }) => role !== undefined)?.role ?? 'choice';

function scalarsOf(node: TreeNode, path: string): [path: string, text: string][] {
  if (node.type === 'scalar') return [[path, node.text]];
  if (node.type === 'list') return node.items.flatMap((item, index) => scalarsOf(item, `${path}.${index}`));
  return node.entries.flatMap(({ key, value }) => scalarsOf(value, `${path}.${key.text}`));
}

/** The paths in which the values differ. They lie below that of the axis if its values are mappings, such as whole services. */
function differingPaths({ path, values }: VariedSetting): string[] {
  const settings = values.map(({ value }) => {
    const tree = /^[[{]/.test(value) ? readYaml(sourceText('', value), createReporter()) : undefined;
    return new Map(tree === undefined ? [[path, value]] : scalarsOf(tree, path));
  });
  const paths = new Set(settings.flatMap((own) => [...own.keys()]));
  return [...paths].filter((each) => settings.some((own) => own.get(each) !== settings[0].get(each)));
}

/** That of the settings in which the values differ. If those have both roles, that of the axis's own setting. */
function defaultRole(axis: VariedSetting): AxisRole {
  const roles = new Set(differingPaths(axis).map(roleAt));
  return roles.size === 1 ? [...roles][0] : roleAt(axis.path);
}

const defaultRoles = new WeakMap<VariedSetting, AxisRole>();

/** Whether the reader decides the value of an axis. Otherwise the axis is a condition. */
export const isChoice = (axis: VariedSetting): boolean =>
  (axis.role ?? getOrCreate(defaultRoles, axis, () => defaultRole(axis))) === 'choice';
